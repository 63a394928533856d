#!/usr/bin/env bash
# Runs PowerShell 7 with these arguments. A machine that has none gets conda-forge's, in target/powershell.
set -euo pipefail

prefix=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)/target/powershell
export PATH=$PATH:$prefix/bin POWERSHELL_TELEMETRY_OPTOUT=1 POWERSHELL_UPDATECHECK=Off
if ! command -v pwsh >/dev/null; then
    micromamba create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge 'powershell=7' >&2
fi
exec pwsh -NoProfile -NonInteractive "$@"
