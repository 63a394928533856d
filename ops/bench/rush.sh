#!/usr/bin/env bash
# 1,000 visitors open a new TLS connection at the same moment, and each asks for the front page.
#
#   ops/bench/rush.sh [--quick] [--markdown]        as root, since HAProxy changes its user
#
# They go to one node, to one server of etcd (for its version), and through HAProxy to three nodes. Each row is the median of five rounds,
# and `failed` is their sum. HAProxy starts anew for each round, so that it has no connections to the nodes yet.
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
source "$root/ops/bench/proxied.sh"
rounds=${quick:+1}; rounds=${rounds:-5}

start_proxied_realm
start_etcd_cluster
rush() { local system=$1; shift; bench "$system" rush --clients 1000 "$@"; }
one_node() { rush passquorum --path /self-service/ --endpoints "$(endpoint 1)"; }
one_etcd() { rush etcd --path /version --endpoints "${etcd_endpoints%%,*}"; }
through_haproxy() {
  { stop_balancer && start_balancer $(demo '.nodes[].health | ltrimstr("https://")'); } >&2
  rush passquorum --path /self-service/ --endpoints "$site" --ca "$haproxy_dir/ca.crt" --pids "$(joined "${our_pid[@]}" "$haproxy_pid")"
}
for server in one_node one_etcd through_haproxy; do
  for _ in $(seq 1 "$rounds"); do $server; done > "$work/rounds"
  jq -sc --arg server $server '(map(.failed) | add) as $failed | sort_by(.last_ms) | {measure: "rush", server: $server}
    + .[length / 2 | floor] + {failed: $failed, slowest_round_ms: last.last_ms}' "$work/rounds" | row
done
print_markdown
