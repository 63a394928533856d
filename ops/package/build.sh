#!/usr/bin/env bash
# Compiles programs as they are packaged, into target/dist. Releases and benchmarks share these builds.
#
#   ops/package/build.sh --package passquorum     the options are those of cargo build
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

# Whenever this date changes, cargo compiles the C libraries again, and every crate that depends on them.
SOURCE_DATE_EPOCH=0 exec cargo build --locked --profile dist --target-dir target "$@"
