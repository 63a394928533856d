#!/usr/bin/env bash
# Builds every file of a release, on Debian 12 after ops/rig/install.sh.
#
#   ops/package/release.sh OUTDIR [OPTION...]
#
# OUTDIR must be empty or new. The options sign the Windows programs and packages, as in ops/package/msi.sh.
set -euo pipefail

if (($# == 0)) || [[ $1 == -* ]]; then
    sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//;p}' "${BASH_SOURCE[0]}" >&2
    exit 64
fi
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
top=$here/../..
mkdir -p "$1"
out=$(realpath "$1")
if [[ -n $(ls -A "$out") ]]; then
    echo "release: $1 is not empty; name another folder" >&2
    exit 1
fi
work=$(mktemp --directory)
trap 'rm -rf "$work"' EXIT
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git -C "$top" log -1 --format=%ct 2>/dev/null || date +%s)}
export SOURCE_DATE_EPOCH

# The node is built alone, so that it gets no feature of a library that only the others need.
"$here/build.sh" --package passquorum
"$here/build.sh" --package=passquorum-{agent,check,linux,pam,window}
"$top/ops/windows.sh" build "$work"

built=$top/target/dist
version=$("$built/passquorum" --version)
version=${version#passquorum }
check_notices() { "$here/notices.py" "$1" | "$here/check-notices.sh" /dev/stdin "${@:2}"; }
check_notices passquorum "$built/passquorum"
check_notices passquorum-controller "$built"/passquorum-{agent,check}
check_notices passquorum-client "$built"/{passquorum-client,libpam_passquorum.so,passquorum-window}
check_notices windows-controller "$work"/passquorum*
check_notices windows-client "$work"/client/passquorum*
"$here/deb.sh" "$built/passquorum" "$out"
"$here/rpm.sh" "$built/passquorum" "$out"
"$here/oci.sh" "$built/passquorum" "$out"
"$here/tarball.sh" "$built/passquorum" "$out"
"$here/controller.sh" "$built"/passquorum-{agent,check} "$out"
"$here/client.sh" "$built"/{passquorum-client,libpam_passquorum.so,passquorum-window} "$out"
lintian --fail-on error "$out"/*.deb
"$here/msi.sh" "$work" "$out" "${@:2}"
"$here/admx.sh" "$out/passquorum-admx-$version.zip"
"$here/components.py" >"$out/passquorum-$version.cdx.json"
(cd "$out" && sha256sum -- * >"$work/sums")
cp "$work/sums" "$out/SHA256SUMS"
cat "$out/SHA256SUMS"
