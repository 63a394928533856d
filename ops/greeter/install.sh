#!/usr/bin/env bash
# install.sh ROOT: copies the files that put the link on login screens into the root of a package.
# None goes to /etc, so an administrator's settings win, and removing the package removes them all.
set -euo pipefail

root=${1:?usage: install.sh ROOT}
here=$(dirname "$0")

install -D -m 755 "$here/login-link" "$root/usr/libexec/passquorum/login-link"
install -D -m 644 "$here/lightdm.conf" "$root/usr/share/lightdm/lightdm.conf.d/60-passquorum.conf"
install -D -m 644 "$here/sddm.conf" "$root/usr/lib/sddm/sddm.conf.d/60-passquorum.conf"
