#!/usr/bin/env bash
# Builds the archive of a bare passquorum binary, with the licence texts that must accompany it.
#
#   ops/package/tarball.sh BINARY OUTDIR     prints the archive's path
#
# The same binary gives the same bytes; SOURCE_DATE_EPOCH sets the files' date (default: 0).
set -euo pipefail

if (($# != 2)); then
    sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//;p}' "${BASH_SOURCE[0]}" >&2
    exit 64
fi
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
binary=$(realpath "$1") out=$2
version=$("$binary" --version)
name=passquorum-${version#passquorum }-linux-$(uname --machine)
work=$(mktemp --directory)
trap 'rm -rf "$work"' EXIT

mkdir -p "$work/$name" "$out"
strip --strip-debug -o "$work/$name/passquorum" "$binary"
cp "$here/../../LICENSE" "$work/$name"
"$here/notices.py" passquorum >"$work/$name/THIRD-PARTY-NOTICES.txt"
tar --format=ustar --sort=name --mtime="@${SOURCE_DATE_EPOCH:-0}" --numeric-owner --owner=0 --group=0 --mode=u=rwX,go=rX \
    --create --directory "$work" "$name" | gzip --no-name >"$out/$name.tar.gz"
echo "$out/$name.tar.gz"
