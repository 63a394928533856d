#!/usr/bin/env bash
# Builds the Debian package of a passquorum binary, with dpkg-deb.
#
#   ops/package/deb.sh BINARY OUTDIR     prints the package's path
#
# The package gets the version that the binary reports. PASSQUORUM_DEB_COMPRESSION=none builds faster but larger
# (default: xz). SOURCE_DATE_EPOCH makes the build reproducible.
set -euo pipefail

if (($# != 2)); then
    sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//;p}' "${BASH_SOURCE[0]}" >&2
    exit 64
fi
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/debian.sh"
source "$here/node-files.sh"
binary=$(realpath "$1") out=$2
version=$("$binary" --version)
version=${version#passquorum }
tree=$(mktemp --directory)
trap 'rm -rf "$tree"' EXIT
# It becomes the package's root directory.
chmod 755 "$tree"

install_node_files "$binary" "$tree" lib/systemd/system zsh/vendor-completions
mkdir "$tree/DEBIAN"
for script in postinst prerm postrm; do
    install --mode 755 "$here/$script" "$tree/DEBIAN/$script"
done
echo /etc/default/passquorum >"$tree/DEBIAN/conffiles"
# What the binary is linked to: `ldd` names nothing but the C library and libgcc.
build_package passquorum "$version" "$tree" "$out" <<CONTROL
Depends: libc6 (>= 2.34), libgcc-s1, systemd (>= 250) | systemd-standalone-sysusers
Description: self-service password management for Active Directory
 Users reset a forgotten password and unlock their account in a browser. Every
 instance is a member of a replicated cluster, so one can fail without an
 outage.
CONTROL
