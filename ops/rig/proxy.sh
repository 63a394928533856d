#!/usr/bin/env bash
# A reverse proxy in front of three nodes, under the path /pwreset/. It has the shipped configuration with other addresses and files.
# Only 127.0.0.1 counts as an inner network.
#
#   proxy.sh up DIR       write a certificate (trust DIR/ca.crt), start, wait until a node is ready behind it
#   proxy.sh down DIR     stop it, and prove that no process of it is left
#
# For both: RIG_PROXY=nginx, apache2, caddy or haproxy
# For up:   RIG_LISTEN=127.0.0.1:18443 (HAProxy takes the next port too)
#           RIG_NODES="127.0.0.1:8443 127.0.0.1:8444 127.0.0.1:8445" RIG_NODE_CA=FILE
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/process.sh"
source "$here/certificate.sh"

if (($# != 2)); then
    sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//;p}' "${BASH_SOURCE[0]}" >&2
    exit 64
fi
: "${RIG_PROXY:?set RIG_PROXY to nginx, apache2, caddy or haproxy}"
dir=$(realpath --canonicalize-missing "$2")
pid_file=$dir/proxy.pid

# shipped FILE: prints a configuration of ops/ for this rig.
shipped() {
    local nodes
    read -r -a nodes <<<"$RIG_NODES"
    sed -e "s|10.0.0.11:8443|${nodes[0]}|; s|10.0.0.12:8443|${nodes[1]}|; s|10.0.0.13:8443|${nodes[2]}|" \
        -e "s|listen 443|listen $RIG_LISTEN|; s|:443\b|:${RIG_LISTEN##*:}|; s|pw.corp.example|localhost|" \
        -e "s|/var/log/[a-z0-9]*/access.log|$dir/access.log|" \
        -e "s|/etc/ssl/passquorum|$dir|g; s|127.0.0.0/8|127.0.0.1/32|" "$here/../$1"
}

start_nginx() {
    {
        echo "daemon off; master_process off; pid $dir/pid; events {} http { access_log $dir/access.log;"
        for kind in client_body proxy fastcgi uwsgi scgi; do echo "${kind}_temp_path $dir/$kind;"; done
        shipped proxies/nginx.conf
        echo '}'
    } >"$dir/settings"
    start_group "$pid_file" "$dir/log" /usr/sbin/nginx -e stderr -c "$dir/settings"
}

start_apache2() {
    local modules
    read -r -a modules < <(sed -n '2s/^#//p' "$here/../proxies/apache.conf")
    {
        for module in mpm_event "${modules[@]}"; do echo "LoadModule ${module}_module /usr/lib/apache2/modules/mod_$module.so"; done
        printf '%s\n' "Listen $RIG_LISTEN" 'ServerName localhost' 'User nobody' 'Group nogroup' "ErrorLog $dir/log" \
            "PidFile $dir/pid" "DefaultRuntimeDir $dir"
        shipped proxies/apache.conf
    } >"$dir/settings"
    start_group "$pid_file" "$dir/log" /usr/sbin/apache2 -D FOREGROUND -d "$dir" -f "$dir/settings"
}

start_caddy() {
    shipped proxies/Caddyfile | sed "s|^{\$|{\nadmin off\nauto_https off\ndefault_bind ${RIG_LISTEN%:*}|" >"$dir/settings"
    XDG_DATA_HOME=$dir XDG_CONFIG_HOME=$dir start_group "$pid_file" "$dir/log" caddy run --adapter caddyfile --config "$dir/settings"
}

start_haproxy() {
    shipped haproxy/haproxy.cfg >"$dir/settings"
    export PASSQUORUM_HTTP=${RIG_LISTEN%:*}:$((${RIG_LISTEN##*:} + 1)) PASSQUORUM_HTTPS=$RIG_LISTEN PASSQUORUM_PATH=/pwreset/
    export PASSQUORUM_SITE_CERTIFICATE=$dir/site.pem PASSQUORUM_NODES_AUTHORITY=$dir/nodes-ca.crt PASSQUORUM_LOG=stdout
    export PASSQUORUM_ERROR_PAGES=$here/../haproxy/errors PASSQUORUM_STATS=$dir/stats.sock PASSQUORUM_CONNECTIONS=200
    export PASSQUORUM_BUFFER=73728
    start_group "$pid_file" "$dir/log" haproxy -db -f "$dir/settings"
}

serves() {
    runs "$pid_file" "$RIG_PROXY" || return 2
    curl --silent --fail --max-time 2 --cacert "$dir/ca.crt" "https://localhost:${RIG_LISTEN##*:}/pwreset/ready" || return 1
}

up() {
    : "${RIG_LISTEN:?set RIG_LISTEN to ADDRESS:PORT}" "${RIG_NODES:?set RIG_NODES}" "${RIG_NODE_CA:?set RIG_NODE_CA}"
    mkdir -p "$dir"
    issue_certificate proxy
    cp "$RIG_NODE_CA" "$dir/nodes-ca.crt"
    "start_$RIG_PROXY"
    wait_until 30 "a ready node answers behind $RIG_LISTEN" serves || {
        tail -n 5 "$dir/log" >&2
        down
        return 1
    }
}

down() { stop_group "$pid_file" "$RIG_PROXY"; }

case $1 in
    up | down) "$1" ;;
    *) echo "rig: no command $1: up or down" >&2; exit 64 ;;
esac
