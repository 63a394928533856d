#!/usr/bin/env bash
# Builds the ZIP archive of the administrative template for Group Policy.
#
#   ops/package/admx.sh ARCHIVE
set -euo pipefail

if (($# != 1)) || [[ $1 == -* ]]; then
    sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//;p}' "${BASH_SOURCE[0]}" >&2
    exit 64
fi
here=$(dirname "${BASH_SOURCE[0]}")
work=$(mktemp --directory)
trap 'rm -rf "$work"' EXIT

cp --recursive "$here"/../admx/* "$work"
rm --recursive "$work/locales"
"$here/notices.py" admx >"$work/THIRD-PARTY-NOTICES.txt"
python3 -m zipfile --create "$1" "$work"/*
