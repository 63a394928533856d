#!/usr/bin/env bash
# Runs the rows of tests/tests/failures, each on a realm of its own, and that suite's slow tests. Needs root for the rig.
#
#   ops/failures.sh             all of them
#   ops/failures.sh WORDS...    those whose name contains one of the arguments
#
# Three run at a time for each core, or PASSQUORUM_FAILURES_AT_ONCE in all.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
choice=$(IFS='|' && echo "${*:-all}")

ops/rig/install.sh
export RUSTC_WORKSPACE_WRAPPER=$PWD/ops/lint-and-compile.sh
cargo test --workspace --locked --test '*' --no-run
# Only the test of the idle cost needs this program, and it fails without it.
ops/previous-release.sh || true
PASSQUORUM_FAILURES=$choice cargo test --workspace --locked --test failures -- --nocapture
