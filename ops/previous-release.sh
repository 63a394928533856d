#!/usr/bin/env bash
# Builds the program of the release before this one, which the upgrade tests start beside this one:
# target/previous/passquorum, from the commit that ops/previous-release names. Exits 2 when the repository does not hold
# that commit, as a shallow clone may not. The program is cached by its commit, so that other clones need not build it.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
readonly here=target/previous
commit=$(<ops/previous-release)
readonly cached=${XDG_CACHE_HOME:-~/.cache}/passquorum/$commit/passquorum

rm -rf "$here"
# A cache may come from a machine whose programs do not run here.
if "$cached" --version >/dev/null 2>&1; then
    echo "previous release: taken from $cached"
    install -D "$cached" "$here/passquorum"
    exit 0
fi
if ! git cat-file -e "$commit^{commit}" 2>/dev/null; then
    echo "previous release: this clone does not hold commit $commit; fetch the whole history (git fetch --unshallow)" >&2
    exit 2
fi

mkdir -p "$here/source" "$here/target/debug"
git archive "$commit" | tar --extract --directory "$here/source"
# What both releases depend on is built once. The project's own crates have the same names in both trees, so their
# files are left out: a link that was written through would change the products of this release.
if [[ -d target/debug/build ]]; then
    cp --archive --link target/debug/build "$here/target/debug"
    rm -rf "$here"/target/debug/build/passquorum*
fi
# It was looked at when it was released.
unset RUSTC_WORKSPACE_WRAPPER
# With an example among what is built, cargo gives dependencies the features that they have in tests, and takes those
# that were built for them where both releases want the same of one.
CARGO_TARGET_DIR=$PWD/$here/target cargo build --quiet --manifest-path "$here/source/Cargo.toml" --locked \
    --profile test --workspace --bin passquorum --example corpus
mv "$here/target/debug/passquorum" "$here/passquorum"
rm -rf "$here/target" "$here/source"
if ! { install -D "$here/passquorum" "$cached.$$" && mv "$cached.$$" "$cached"; }; then
    echo "previous release: cannot write $cached, so the next run builds it again; set XDG_CACHE_HOME to a writable folder" >&2
fi
