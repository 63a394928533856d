#!/usr/bin/env bash
# Runs cargo for Windows or WebAssembly, with the project's own release of Rust.
#
#   ops/cross.sh x86_64-pc-windows-gnu  build --package NAME ...
#   ops/cross.sh wasm32-unknown-unknown build --package NAME ...
#
# It uses rustup's standard library for the target if that is installed or can be added. Otherwise it builds the
# library from conda-forge's copy of its source, which micromamba fetches into target/. Windows needs MinGW's gcc.
# CROSS_LINT=yes compiles our crates with Clippy and accepts no warning. Clippy optimises less: do not ship the result.
# CROSS_FROM_SOURCE=yes always builds the library from its source, so that all machines get the same bytes.
set -euo pipefail

top=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
case $#:${1:-} in
    [01]:*) sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//;p}' "${BASH_SOURCE[0]}" >&2; exit 64 ;;
    *:x86_64-pc-windows-gnu) library=std,panic_unwind ;;
    *:wasm32-unknown-unknown) library=std,panic_abort ;;
    *) echo "cross: no target $1: use x86_64-pc-windows-gnu or wasm32-unknown-unknown" >&2; exit 64 ;;
esac
target=$1 command=$2
shift 2
cd "$top"

unset RUSTC_WORKSPACE_WRAPPER
if [[ -n ${CROSS_LINT:-} ]]; then export RUSTC_WORKSPACE_WRAPPER=$top/ops/lint-and-compile.sh; fi

release=$(rustc --version | cut -d' ' -f2)
prefix=$top/target/rust-src-$release
source=$prefix/lib/rustlib/src/rust/library

has_library() {
    [[ -z ${CROSS_FROM_SOURCE:-} ]] || return 1
    [[ ! -d $(rustc --print target-libdir --target "$target") ]] || return 0
    # If the source is here, rustup has failed before.
    [[ ! -d $source ]] && timeout 120 rustup target add "$target" >/dev/null 2>&1
}

if has_library; then exec cargo "$command" --target "$target" "$@"; fi

mkdir -p "$top/target"
exec {lock}>"$prefix.lock"
flock "$lock"
if [[ ! -d $source ]]; then
    if ! command -v micromamba >/dev/null; then
        echo "cross: Rust has no library for $target: run 'rustup target add $target', or install micromamba" >&2
        exit 1
    fi
    rm -rf "$prefix.new"
    micromamba create --yes --quiet --prefix "$prefix.new" --override-channels --channel conda-forge --no-deps \
        "rust-src=$release" >&2
    mv "$prefix.new" "$prefix"
fi
exec {lock}>&-

# Cargo looks for the source in the toolchain. This variable points it elsewhere, so the toolchain stays as it is.
RUSTC_BOOTSTRAP=1 __CARGO_TESTS_ONLY_SRC_ROOT=$source \
    exec cargo "$command" -Z "build-std=$library" --target "$target" "$@"
