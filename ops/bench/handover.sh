#!/usr/bin/env bash
# The longest pause of writes while leadership is transferred, in a three-node realm beside a three-node etcd, in turns.
#
#   ops/bench/handover.sh [--quick] [--markdown]     15 transfers each; --quick: 3
#
# One client writes at each node. A pause is a time in which no write is acknowledged. A write that one node loses shows in `errors`.
# shellcheck source-path=SCRIPTDIR
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"

transfers=15
[[ -z $quick ]] || transfers=3

under_load() { # system, command...
    local load
    bench "$1" writes --clients 3 --seconds 3 >>"$work/$1" &
    load=$!
    sleep 0.5
    "${@:2}" >&2
    if is_gone "$load"; then echo "$1: the writes ended before the transfer" >&2 && exit 1; fi
    wait "$load"
}

start_etcd_cluster
start_realm 3
for _ in $(seq $transfers); do
    wait_for 'all three nodes of the realm have caught up' our_leader
    leader=$(our_leader)
    under_load passquorum "$bin/passquorum" node transfer-leader --dir "$work/realm/node-$leader" --to $((leader % 3 + 1))

    wait_for 'etcd is healthy' ctl endpoint health
    follower=$(ctl endpoint status | awk -F ', ' '$5 == "false" {id = $2} END {print id}')
    under_load etcd ctl move-leader "$follower"
done
for system in passquorum etcd; do
    jq -sc --arg system $system '(map(.max_pause_ms // error("bench is too old: build it again")) | sort) as $pauses
        | {measure: "handover_pause_ms", $system, transfers: length, min: $pauses[0], median: $pauses[length / 2 | floor],
           max: $pauses[-1], slowest_write_ms: (map(.max_ms) | max), errors: (map(.errors) | add)}' "$work/$system" | row
done
print_markdown
