#!/usr/bin/env bash
# The processor time of three idle nodes of the demo, with their heartbeats, probes and rehearsals, beside three servers of etcd.
#
#   ops/bench/idle.sh [--quick] [--markdown]     two minutes; --quick: ten seconds
# shellcheck source-path=SCRIPTDIR
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
seconds=120
[[ -z $quick ]] || seconds=10

# Linux counts 100 ticks a second, so ticks per second are percent of a core.
ticks() {
    local pid
    for pid in "${our_pid[@]}" "${etcd_pid[@]}"; do sed 's/.*) //' "/proc/$pid/stat"; done | awk '{print $12 + $13}' | jq -sc .
}

start_etcd_cluster
start_realm 3
sleep 15
before=$(ticks)
sleep "$seconds"
ticks | jq -c --argjson before "$before" --argjson seconds "$seconds" '
    [., $before] | transpose | map(100 * (.[0] - .[1]) / $seconds | round / 100) | {passquorum: .[:3], etcd: .[3:]} | to_entries[]
    | {measure: "idle", system: .key, min_percent: (.value | min), max_percent: (.value | max)}' | row
print_markdown
