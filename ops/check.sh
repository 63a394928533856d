#!/usr/bin/env bash
# Formats, lints and tests one crate. It needs no root.
#
#   ops/check.sh CRATE         the tests that run in one process; the other suites are compiled, and named at the end
#   ops/check.sh CRATE NAME    the tests of all its suites whose name contains NAME; these may need root and ops/rig/install.sh
#
# CRATE is a folder (domain) or a package (passquorum-domain).
set -euo pipefail

script=$(realpath "${BASH_SOURCE[0]}")
cd "$(dirname "$script")/.."
# These start servers or nodes, or take minutes.
readonly system_suites=' cli e2e failover failures faults laptop operations processes rig seeds simulation window '

if (($# < 1 || $# > 2)) || [[ $1 == -* ]]; then
    sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//;p}' "$script" >&2
    exit 64
fi

# One line for each crate: its package and its folder.
crates=$(cargo tree --locked --workspace --depth 0 --prefix none | sed -n "s|^\([^ ]*\) .*($PWD/\(.*\))\$|\1 \2|p")
crate=${1#./}
if ! read -r package folder < <(awk -v crate="${crate%/}" '$1 == crate || $2 == crate' <<<"$crates"); then
    echo "check: there is no crate $1. Name one of these: $(cut -d ' ' -f 2 <<<"$crates" | sort | xargs)" >&2
    exit 64
fi

suites=() left_out=() tested=()
for path in "$folder"/tests/*.rs "$folder"/tests/*/main.rs; do
    [[ -f $path ]] || continue
    suite=$(basename "${path%/main.rs}" .rs)
    suites+=(--test "$suite")
    if (($# == 1)) && [[ $system_suites == *" $suite "* ]]; then left_out+=("$suite"); else tested+=(--test "$suite"); fi
done
units=()
# --lib would compile a library a second time, also one that has no unit tests.
if [[ -f $folder/src/lib.rs ]] && ! sed -n '/^\[lib\]/,/^$/p' "$folder/Cargo.toml" | grep --quiet '^test = false'; then units+=(--lib); fi
if [[ -f $folder/src/main.rs || -d $folder/src/bin ]]; then units+=(--bins); fi

export RUSTC_WORKSPACE_WRAPPER=$PWD/ops/lint-and-compile.sh
cargo fmt --package "$package"
cargo test --locked --package "$package" "${units[@]}" "${suites[@]}" --no-run
cargo test --locked --package "$package" "${units[@]}" "${tested[@]}" --no-fail-fast --quiet -- "${@:2}"
echo "check: $folder passed in $SECONDS s${left_out[*]:+; compiled but not run: ${left_out[*]}}"
