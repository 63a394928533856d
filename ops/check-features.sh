#!/usr/bin/env bash
# Type-checks what no test builds: the Linux programs with the features that they ship with, and the fuzz targets.
set -euo pipefail

# As cargo's RUSTC_WRAPPER. RUSTFLAGS would also reach the dependencies, which both checks could then not share.
if (($# > 0)); then
    # Without a package, cargo asks for the cfgs by which it chooses dependencies.
    if [[ ${CARGO_PKG_NAME:-passquorum} == passquorum* ]]; then exec "$@" --cfg fuzzing; fi
    exec "$@"
fi

script=$(realpath "${BASH_SOURCE[0]}")
cd "$(dirname "$script")/.."
unset RUSTC_WORKSPACE_WRAPPER
# A folder of its own, so that the tests do not wait for its lock.
export CARGO_TARGET_DIR=$PWD/target/features
# The macros and the C code of dependencies are taken from the tests' build.
if [[ ! -d target/features && -d target/debug ]]; then
    mkdir -p target/features/debug
    cp --archive --link target/debug/build target/features/debug
    rm -rf target/features/debug/build/passquorum*
fi

cargo check --quiet --locked --package=passquorum{,-agent,-check,-linux,-pam,-window}
# Nothing is linked, so libFuzzer need not be compiled.
CUSTOM_LIBFUZZER_PATH=$script RUSTC_WRAPPER=$script cargo check --quiet --locked --manifest-path tests/fuzz/Cargo.toml
