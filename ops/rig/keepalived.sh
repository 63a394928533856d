#!/usr/bin/env bash
# Tests failover between two load balancers, with ops/keepalived/keepalived.conf and ops/haproxy/haproxy.cfg unchanged.
# Each runs in its own network namespace with one node behind it. One holds the virtual address. If its node or its
# HAProxy stops, the other takes the address over, and keeps it when the first returns. While neither has a ready node,
# visitors see the outage page.
#
#   keepalived.sh DIR       try it; what the programs say is in DIR
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/process.sh"

if (($# != 1)); then
    sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//;p}' "${BASH_SOURCE[0]}" >&2
    exit 64
fi
dir=$(realpath --canonicalize-missing "$1")
mkdir -p "$dir"
readonly address=10.0.0.10 mark=pqka$$

namespace() { echo "$mark-$1"; }

finish() {
    local place
    for place in 1 2; do
        stop_group "$dir/keepalived-$place.pid" keepalived
        stop_group "$dir/haproxy-$place.pid" haproxy
        stop_group "$dir/node-$place.pid" openssl
        ip netns delete "$(namespace "$place")" 2>/dev/null || true
    done
}
trap finish EXIT

# inside PLACE PROGRAM FILES ARGUMENTS...: starts a program in a namespace; FILES.pid and FILES.log are its files.
inside() {
    local place=$1 program=$2 files=$3
    shift 3
    setsid ip netns exec "$(namespace "$place")" "$program" "$@" </dev/null >>"$files.log" 2>&1 &
    echo $! >"$files.pid"
    wait_until 10 "$program runs" runs "$files.pid" "$program"
}

# A stand-in for a node. It answers 200 to every request, as a ready node does to /ready.
start_node() {
    inside "$1" openssl "$dir/node-$1" s_server -quiet -accept 8443 -www -cert "$dir/node.crt" -key "$dir/node.key"
}

start_haproxy() {
    PASSQUORUM_STATS=$dir/stats-$1.sock inside "$1" haproxy "$dir/haproxy-$1" -db -f "$here/../haproxy/haproxy.cfg"
}

has_address() { ip netns exec "$(namespace "$1")" ip -brief address show dev eth0 | grep --quiet "$address/"; }
only_has_address() { has_address "$1" && ! has_address "$((3 - $1))"; }
one_has_address() { only_has_address 1 || only_has_address 2; }

# says PLACE STATUS: whether the site there answers with this status.
says() {
    [[ $(ip netns exec "$(namespace "$1")" curl --silent --insecure --max-time 5 --output "$dir/answer" --write-out '%{http_code}' \
        https://127.0.0.1/ready) == "$2" ]]
}

# found PLACE RESULT: whether keepalived's last check of the node in PLACE had this result (failed or succeeded).
found() { grep --only-matching 'node_is_ready) [a-z]*' "$dir/keepalived-$1.log" | tail -n 1 | grep --quiet "$2"; }

openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj /CN=node \
    -addext subjectAltName=DNS:node.passquorum -keyout "$dir/node.key" -out "$dir/node.crt" 2>/dev/null
cat "$dir/node.crt" "$dir/node.key" >"$dir/site.pem"
export PASSQUORUM_SITE_CERTIFICATE=$dir/site.pem PASSQUORUM_NODES_AUTHORITY=$dir/node.crt PASSQUORUM_LOG=stdout
export PASSQUORUM_ERROR_PAGES=$here/../haproxy/errors PASSQUORUM_CONNECTIONS=200
export PASSQUORUM_NODE_1=127.0.0.1:8443 PASSQUORUM_NODE_2=127.0.0.1:8444 PASSQUORUM_NODE_3=127.0.0.1:8445

for place in 1 2; do ip netns add "$(namespace $place)"; done
ip -netns "$(namespace 1)" link add eth0 type veth peer name eth0 netns "$(namespace 2)"
for place in 1 2; do
    name=$(namespace $place)
    ip -netns "$name" link set lo up
    ip -netns "$name" address add "10.0.0.$place/24" dev eth0
    ip -netns "$name" link set eth0 up
    start_node $place
    start_haproxy $place
    wait_until 30 "the site of $place is ready" says $place 200
done
for place in 1 2; do
    inside $place keepalived "$dir/keepalived-$place" --dont-fork --log-console --vrrp --pid "$dir/$place.main" \
        --vrrp_pid "$dir/$place.vrrp" --use-file "$here/../keepalived/keepalived.conf"
done

wait_until 30 "one of the two has the address" one_has_address
first=1
if has_address 2; then first=2; fi
second=$((3 - first))
stop_group "$dir/node-$first.pid" openssl
wait_until 30 "the other one has the address" only_has_address $second
start_node $first
wait_until 30 "the first site is ready again" says $first 200
wait_until 30 "keepalived sees it" found $first succeeded
only_has_address $second
echo "the address went from $first to $second, and stays there"

for place in 1 2; do stop_group "$dir/node-$place.pid" openssl; done
for place in 1 2; do
    wait_until 30 "keepalived of $place sees that no node is ready" found $place failed
done
wait_until 10 "one of the two keeps the address" one_has_address
holder=1
if has_address 2; then holder=2; fi
ip netns exec "$(namespace $((3 - holder)))" curl --silent --insecure --max-time 5 --output "$dir/page" "https://$address/self-service/"
grep --quiet PQ-NO-NODE "$dir/page"
echo "without a node that is ready $holder has the address, and shows why nothing is done"

stop_group "$dir/haproxy-$holder.pid" haproxy
wait_until 30 "the one whose HAProxy runs has the address" only_has_address $((3 - holder))
echo "without HAProxy on $holder, $((3 - holder)) has it"
