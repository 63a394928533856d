#!/usr/bin/env bash
# Installs the Debian packages that the real test rig needs: the domain controller, the load balancer,
# the browser and the peer cluster of the benchmark. The SCIM server comes from PyPI. Does nothing when all of them are there already.
# Debian 12, as root. No service is left running by it. Arguments name further packages.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
readonly scim=/opt/passquorum-rig/scim

packages=(
    samba samba-ad-provision samba-dsdb-modules samba-vfs-modules winbind # the domain controller
    ldap-utils ldb-tools tdb-tools                                        # to seed and to question it
    slapd 389-ds-base libnss3-tools                                       # OpenLDAP, 389 and its certificates
    krb5-user                                                             # to get a ticket from it
    samba-common-bin python3-samba                                        # to change a password by SMB and SAMR
    sssd-ad sssd-krb5 libnss-sss libpam-sss adcli pamtester               # the laptop, and its login screen
    libsasl2-modules-gssapi-mit                                           # its LDAP with Kerberos
    haproxy nginx-light keepalived tinyproxy-bin curl                     # in front of the nodes
    wrk jq python3-scipy                                                  # load, and whether samples are told apart
    prometheus binutils systemd                                           # what operators are given, tried out
    skopeo umoci runc                                                     # to read, unpack and run the image
    python3-aiosmtpd                                                      # the mail server
    rsyslog rsyslog-openssl rsyslog-gnutls                                # the syslog server
    freeradius                                                            # the RADIUS server
    postgresql pgbouncer                                                  # the database of the history
    liblemonldap-ng-portal-perl lemonldap-ng-uwsgi-app starman            # the identity provider
    libcrypt-openssl-bignum-perl libio-socket-ssl-perl libio-string-perl  # its keys and its TLS
    libstring-random-perl                                                 # its codes
    python3-yaml python3-jsonschema                                       # what drives the API from its document
    chromium chromium-headless-shell chromium-driver                      # the browser and its WebDriver
    fonts-droid-fallback                                                  # its Chinese and Japanese letters
    oathtool                                                              # an authenticator app
    lightdm lightdm-gtk-greeter dbus xvfb fonts-dejavu-core               # a login screen
    dbus-x11                                                              # its session bus, as on many desktops
    libwebkit2gtk-4.1-0 bubblewrap ca-certificates                        # the locked window on it
    xauth xdotool x11-apps netpbm                                         # to click there, and for pictures
    gcc-mingw-w64-x86-64-win32 wine wine64                                # to build for Windows, and to run that
    wixl msitools osslsigncode rpm lintian                                # to build and check the packages
    zbar-tools                                                            # to read the Windows client's QR code
    python3-argon2 python3-cryptography                                   # to answer its challenge
    etcd-server etcd-client                                               # the peer of the benchmark
    iproute2 iptables e2fsprogs                                           # the networks and disks of the faults
    openssl util-linux procps gcc libc6-dev make                          # certificates, namespaces, to build C
    shellcheck python3-venv                                               # to lint the scripts
    "$@"
)

missing=()
for package in "${packages[@]}"; do
    state=$(dpkg-query --show --showformat '${db:Status-Status}' "$package" 2>/dev/null || true)
    [[ $state == installed ]] || missing+=("$package")
done
has_scim() { cmp --silent "$here/scim-requirements.txt" "$scim/installed"; }
if ((${#missing[@]} == 0)) && has_scim; then
    echo "rig: all ${#packages[@]} packages are installed"
    exit 0
fi
if ((EUID != 0)); then
    echo "rig: these packages are missing: ${missing[*]:-scim2-server}; run this script as root" >&2
    exit 1
fi

# Package scripts must not start the services: the rig starts what it needs, on its own addresses.
if [[ ! -e /usr/sbin/policy-rc.d ]]; then
    printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
    chmod 755 /usr/sbin/policy-rc.d
    trap 'rm -f /usr/sbin/policy-rc.d' EXIT
fi

if ((${#missing[@]} > 0)); then
    export DEBIAN_FRONTEND=noninteractive
    echo "rig: installing ${missing[*]}"
    apt-get update --quiet
    apt-get install --yes --quiet --no-install-recommends "${missing[@]}"
fi

if ! has_scim; then
    echo "rig: installing scim2-server into $scim"
    /usr/bin/python3 -m venv --clear "$scim"
    "$scim/bin/pip" install --quiet --disable-pip-version-check --no-deps --only-binary :all: --requirement "$here/scim-requirements.txt"
    cp "$here/scim-requirements.txt" "$scim/installed"
fi
