#!/usr/bin/env bash
# Builds the MSI packages of the client and of the controller's filter, with wixl and msitools.
#
#   ops/package/msi.sh FOLDER OUTDIR [OPTION...]     prints the packages' paths
#
# FOLDER is that of `ops/windows.sh build`. With options, osslsigncode signs the programs and the packages by them, for example:
#   -pkcs12 code.p12 -readpass password.txt -ts http://timestamp.corp.example
# PASSQUORUM_MSI_VERSION replaces the project's version.
set -euo pipefail

if (($# < 2)); then
    sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//;p}' "${BASH_SOURCE[0]}" >&2
    exit 64
fi
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
programs=$1 out=$2 signing=("${@:3}")
version=${PASSQUORUM_MSI_VERSION:-$(sed -n 's/^version = "\(.*\)"$/\1/p' "$here/../../Cargo.toml")}
# Bits of a custom action's type.
readonly from_installed_file=16 in_rollback=256
work=$(mktemp --directory)
trap 'rm -rf "$work"' EXIT

# copy_signed FILE TARGET: a signature that the file has stays, such as Microsoft's on the filter.
copy_signed() {
    rm -f "$2"
    if ((${#signing[@]} == 0)) || osslsigncode extract-signature -in "$1" -out "$work/signature-${1##*/}" >/dev/null 2>&1; then
        cp "$1" "$2"
    else
        osslsigncode sign -h sha256 "${signing[@]}" -in "$1" -out "$2" >&2
    fi
}

# package NAME PROPERTIES: those that an installation by a user without rights may pass on to the part that runs as SYSTEM.
package() {
    local unsigned=$work/$1.msi target=$out/passquorum-$1-$version-x64.msi action type
    "$here/notices.py" "windows-$1" >"$work/THIRD-PARTY-NOTICES.txt"
    (cd "$work" && wixl --arch x64 --define "Version=$version" --output "$unsigned" "$1.wxs")
    # wixl has no syntax for these two.
    msibuild "$unsigned" -q "DELETE FROM Property WHERE Property='SecureCustomProperties'" \
        -q "INSERT INTO Property (Property, Value) VALUES ('SecureCustomProperties', 'OLDER;NEWER;$2')"
    while IFS=$'\t' read -r action type _; do
        if [[ $action == Undo* ]]; then
            msibuild "$unsigned" -q "UPDATE CustomAction SET Type=$((type & ~from_installed_file | in_rollback)) WHERE Action='$action'"
        fi
    done < <(msiinfo export "$unsigned" CustomAction)
    copy_signed "$unsigned" "$target"
    echo "$target"
}

mkdir -p "$out"
cp "$here"/windows/*.wx? "$work"
for program in passquorum-agent.exe passquorum_filter.dll client/passquorum-windows-client.exe client/passquorum_provider.dll; do
    copy_signed "$programs/$program" "$work/${program#client/}"
done
package client 'SELFSERVICEURL;REALMAFFINITY;OFFLINERESETBUTTON;SEPARATETILEONLY;FORMERURL;FORMERAFFINITY;FORMEROFFLINE;FORMERTILE;REGISTERED'
package controller SETTINGS
