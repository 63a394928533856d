#!/usr/bin/env bash
# Runs a test program as on a newcomer's machine: as the user nobody, with no network but loopback, and with only a shell, coreutils
# and the C compiler in PATH. ops/test.sh makes it cargo's runner for `cargo test --workspace`. Needs root.
#
#   ops/unprivileged.sh PROGRAM [ARGUMENT...]
set -euo pipefail

if [[ ${1:-} != --isolated ]]; then exec unshare --mount --net "$0" --isolated "$@"; fi
shift

checkout=$(realpath "$(dirname "${BASH_SOURCE[0]}")/..")
toolchain=$(realpath "$(rustc --print sysroot)")
readonly as_nobody=(setpriv --reuid nobody --regid nogroup --clear-groups --no-new-privs)

# expose FOLDER DESCRIPTOR: makes a folder reachable that is private or lies below a private one, such as root's home. In this mount
# namespace an empty folder covers the private one, whose permissions do not change.
expose() {
    local folder=$1 private='' entry
    until "${as_nobody[@]}" test -x "$folder"; do
        private=$folder
        folder=$(dirname "$folder")
    done
    [[ -n $private ]] || return 0
    if [[ -d $private ]]; then mount --types tmpfs --options mode=755 tmpfs "$private"; fi
    mkdir --parents "$1"
    for entry in "/proc/self/fd/$2"/*; do
        if [[ -d $entry ]]; then mkdir "$1/${entry##*/}"; else touch "$1/${entry##*/}"; fi
        mount --no-canonicalize --rbind "$entry" "$1/${entry##*/}"
    done
}

shopt -s dotglob
umask 022
# Fails at once where no process can become nobody.
"${as_nobody[@]}" true
ip link set lo up
exec 3<"$checkout" 4<"$toolchain"
expose "$checkout" 3
expose "$toolchain" 4
exec 3<&- 4<&-
cd "$PWD"
if ! "${as_nobody[@]}" test -r "$checkout/Cargo.toml"; then
    echo "unprivileged: only its owner can read the checkout; run: chmod -R go+rX $checkout" >&2
    exit 1
fi

# Root's TMPDIR may be private.
home=$(env --unset=TMPDIR mktemp --directory)
trap 'rm -rf "$home"' EXIT
mkdir "$home/bin"
mapfile -t programs < <(dpkg --listfiles coreutils | grep '/bin/.'; command -v sh cc as ld)
ln --symbolic "${programs[@]}" "$home/bin"
# The second is cargo's CARGO_TARGET_TMPDIR.
chown --recursive --no-dereference nobody "$home" "$checkout/target/tmp"
"${as_nobody[@]}" env --unset=CARGO_HOME --unset=RUSTC_WORKSPACE_WRAPPER HOME="$home" TMPDIR="$home" PATH="$toolchain/bin:$home/bin" "$@"
