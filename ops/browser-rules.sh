#!/usr/bin/env bash
# Builds sites/static/rules.wasm from the crate rules, and lists the checksums by which a test notices a later change of either.
# The module is checked in, so that building the node needs no second target.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
readonly target=wasm32-unknown-unknown

# The module must not name this machine's folders in its panic messages.
export CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS="--remap-path-prefix=$PWD=. --remap-path-prefix=${CARGO_HOME:-$HOME/.cargo}=cargo"
ops/cross.sh "$target" build --locked --profile browser --package passquorum-rules-browser
install --mode 644 "${CARGO_TARGET_DIR:-target}/$target/browser/passquorum_rules_browser.wasm" sites/static/rules.wasm
ops/static-files.mjs
sha256sum libs/rules/src/*.rs libs/text/src/fold.rs libs/rules/browser/src/lib.rs sites/static/rules.wasm >libs/rules/browser/built-from.sha256
