#!/usr/bin/env bash
# Builds the RPM of a passquorum binary for RHEL 9 and its relatives, with rpmbuild.
#
#   ops/package/rpm.sh BINARY OUTDIR     prints the package's path
#
# It refuses a binary that needs a newer glibc than RHEL 9 has: build on Debian 12 or on RHEL 9. PASSQUORUM_RPM_COMPRESSION=none builds
# faster but larger (default: xz). SOURCE_DATE_EPOCH makes the build reproducible.
set -euo pipefail

if (($# != 2)); then
    sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//;p}' "${BASH_SOURCE[0]}" >&2
    exit 64
fi
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=ops/package/node-files.sh
source "$here/node-files.sh"
binary=$(realpath "$1") out=$2

too_new=$(objdump --dynamic-syms "$binary" | awk 'match($0, /GLIBC_2\.[0-9]+/) && substr($0, RSTART + 8, RLENGTH - 8) + 0 > 34 { print $(NF - 1), $NF }')
if [[ -n $too_new ]]; then
    printf 'rpm: %s needs a newer glibc than 2.34; build it on an older system, or add these to node/glibc:\n%s\n' "$1" "$too_new" >&2
    exit 1
fi
version=$("$binary" --version)
version=${version#passquorum }
work=$(mktemp --directory)
trap 'rm -rf "$work"' EXIT
umask 022
install_node_files "$binary" "$work/tree" usr/lib/systemd/system zsh/site-functions
install -D --mode 644 --target-directory "$work/tree/usr/share/licenses/passquorum" "$here/../../LICENSE"
"$here/notices.py" passquorum >"$work/tree/usr/share/licenses/passquorum/THIRD-PARTY-NOTICES.txt"

payload=w6.xzdio
if [[ ${PASSQUORUM_RPM_COMPRESSION:-} == none ]]; then payload=w0.gzdio; fi
rpmbuild -bb --quiet --define "_topdir $work" --define "_dbpath $work/database" --define "version $version" --define "tree $work/tree" \
    --define "_binary_payload $payload" --define '_buildhost localhost' --define 'use_source_date_epoch_as_buildtime 1' \
    --define 'clamp_mtime_to_source_date_epoch 1' "$here/passquorum.spec" >&2
mkdir -p "$out"
for package in "$work"/RPMS/*/*.rpm; do
    cp "$package" "$out"
    echo "$out/${package##*/}"
done
