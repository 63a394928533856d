#!/usr/bin/env bash
# A laptop on loopback: this machine's Debian with /etc, /usr, /var and /run, a host name and processes of its own.
# What it changes lives in memory and ends with it.
#
#   laptop.sh up DIR               start it, join it to the domain by adcli, start SSSD, install the client's package
#   laptop.sh run DIR COMMAND...   run COMMAND in it as root
#   laptop.sh online DIR           make SSSD look for the controller at once, and wait until it has found it
#   laptop.sh down DIR             stop it, and prove that no process of it is left
#
# Needs root, and for `up` a running domain of samba.sh:
#   RIG_DC_DIR=its DIR  RIG_DC_IP=127.0.0.11  RIG_CLIENT=the program  RIG_PAM=the module
# SSSD's logs are in DIR/log.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/process.sh"

if (($# < 2)); then
    sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//;p}' "${BASH_SOURCE[0]}" >&2
    exit 64
fi
command=$1
dir=$(realpath --canonicalize-missing "$2")
shift 2
dc_ip=${RIG_DC_IP:-127.0.0.11}
name=lap1
realm=CORP.EXAMPLE.TEST
domain=${realm,,}
administrator_password='Adm1n-Passw0rd-rig1'
pid_file=$dir/laptop.pid

((EUID == 0)) || { echo "rig: the laptop needs root (namespaces)" >&2; exit 1; }

# Sets `enter` to the words that run a command in the laptop.
find_laptop() {
    runs "$pid_file" unshare || { echo "rig: no laptop runs in $dir" >&2; exit 1; }
    local pid
    pid=$(cat "$pid_file")
    enter=(nsenter --target "$pid" --mount --uts "--pid=/proc/$pid/ns/pid_for_children"
        env --ignore-environment PATH=/usr/sbin:/usr/bin LANG=C.UTF-8)
}

inside() { "${enter[@]}" "$@"; }

write() { inside install -D --mode "$1" /dev/stdin "$2"; }

# The laptop's first process. When it ends, the kernel ends all others.
first_process='
    set -e
    mount -t tmpfs tmpfs "$0/memory"
    for folder in etc usr var; do
        mkdir "$0"/memory/$folder{,.work}
        mount -t overlay overlay -o "lowerdir=/$folder,upperdir=$0/memory/$folder,workdir=$0/memory/$folder.work" /$folder
    done
    mount -t tmpfs -o mode=755 tmpfs /run
    mkdir -m 1777 /run/lock /run/tickets
    rm -rf /etc/{resolv.conf,krb5.keytab,sssd/conf.d/*} /var/lib/sss/{db,mc}/*
    mount --bind "$0/log" /var/log/sssd
    hostname "$1"
    touch "$0/ready"
    sleep infinity &
    wait'

configure() {
    printf 'search %s\nnameserver %s\noptions timeout:1 attempts:1\n' "$domain" "$dc_ip" | write 644 /etc/resolv.conf
    # The DNS of a cached domain returns the address at which it was made.
    printf '%s\n' "127.0.0.1 localhost" "127.0.0.1 $name.$domain $name" "$dc_ip dc1.$domain dc1 $domain" |
        write 644 /etc/hosts
    printf '%s\n' 'passwd: files sss' 'group: files sss' 'shadow: files sss' 'hosts: files dns' 'services: files' |
        write 644 /etc/nsswitch.conf
    write 644 /etc/krb5.conf <<CONF
[libdefaults]
    default_realm = $realm
    rdns = false
[realms]
    $realm = {
        kdc = $dc_ip
        kpasswd_server = $dc_ip
    }
CONF
    write 600 /etc/sssd/sssd.conf <<CONF
[sssd]
services = nss, pam
domains = $domain

[pam]
# It then says when it has used the cached logon.
pam_verbosity = 2
offline_failed_login_attempts = 3

[domain/$domain]
id_provider = ad
access_provider = permit
ad_server = dc1.$domain
ad_enable_gc = false
cache_credentials = true
krb5_ccname_template = FILE:/run/tickets/%U
dyndns_update = false
ad_maximum_machine_account_password_age = 0
# A busy machine is no outage.
krb5_auth_timeout = 60
ldap_network_timeout = 60
ldap_opt_timeout = 60
ldap_search_timeout = 60
timeout = 60
CONF
}

install_client() {
    local window=$dir/window package
    # The laptop has no display, so a script takes the window's place.
    printf '#!/bin/sh\n' >"$window"
    package=$(PASSQUORUM_DEB_COMPRESSION=none "$here/../package/client.sh" "$RIG_CLIENT" "$RIG_PAM" "$window" "$dir")
    # Without the delay after a wrong password, which only makes tests slow.
    inside sed -i 's/pam_unix.so nullok/& nodelay/' /usr/share/pam-configs/unix
    inside sed -i '/pam_faildelay/d' /etc/pam.d/login
    inside env DEBIAN_FRONTEND=noninteractive dpkg --force-unsafe-io --no-triggers --install "$package"
    rm "$package"
}

time_stamps=/var/lib/sss/db/timestamps_$domain.ldb
probe="name=Administrator@$domain,cn=users,cn=$domain,cn=sysdb"

is_renewed() {
    inside sh -c 'kill -USR2 "$(cat /run/sssd.pid)"'
    inside env SSS_NSS_USE_MEMCACHE=NO getent passwd Administrator
    inside ldbsearch -H "$time_stamps" -s base -b "$probe" | grep '^dataExpireTimestamp: ..' || return 1
}

# Only an answer of the controller renews an entry that has expired.
online() {
    find_laptop
    printf '%s\n' "dn: $probe" 'changetype: modify' 'replace: dataExpireTimestamp' 'dataExpireTimestamp: 1' |
        inside ldbmodify -H "$time_stamps" >/dev/null
    wait_until 90 "SSSD is online (see $dir/log)" is_renewed
}

up() {
    for tool in adcli sssd pamtester; do
        command -v "$tool" >/dev/null || { echo "rig: $tool is missing: run $here/install.sh" >&2; exit 1; }
    done
    down
    mkdir -p "$dir"/{memory,log}
    start_group "$pid_file" "$dir/log/start.log" \
        unshare --mount --uts --pid --fork --kill-child --mount-proc bash -c "$first_process" "$dir" "$name.$domain"
    wait_until 30 "the laptop starts (see $dir/log/start.log)" test -e "$dir/ready"
    find_laptop
    configure
    # A controller from the cache runs without the service that registers its names for Kerberos.
    samba_spnupdate --configfile="$RIG_DC_DIR/etc/smb.conf"
    printf %s "$administrator_password" | inside adcli join --stdin-password --login-user Administrator \
        --domain "$domain" --domain-realm "$realm" --domain-controller "dc1.$domain" --host-fqdn "$name.$domain"
    inside sssd --daemon --logger=files </dev/null >>"$dir/log/start.log" 2>&1
    install_client
    wait_until 90 "SSSD knows the domain's users (see $dir/log)" knows_users
}

knows_users() { inside getent passwd Administrator || return 1; }

down() {
    local pid
    if runs "$pid_file" unshare; then
        pid=$(cat "$pid_file")
        # The first process ends last, and unshare waits for it.
        pkill -KILL --parent "$pid" || true
        wait_until 20 "the laptop's processes end" group_is_gone "$pid"
    fi
    rm -f "$pid_file" "$dir/ready"
}

case $command in
    up | down | online) "$command" ;;
    run) find_laptop; exec "${enter[@]}" "$@" ;;
    *) echo "rig: no command $command: up, run, online or down" >&2; exit 64 ;;
esac
