#!/usr/bin/env bash
# How long an erasure among a million records takes, and whether resets wait for it.
#
#   ops/bench/erasure.sh [--quick] [--markdown]       as root, for Samba; --quick: 20,000 records
#
# Four users reset their passwords, first alone and then while others are erased one after another. A failed reset ends the run.
# The records are writes of labels, in the embedded stores. reports.sh times both kinds of store with a note in every record.
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
source "$root/ops/bench/proxied.sh"
source "$root/ops/bench/domain.sh"
records=1000000 seconds=60
if [ -n "$quick" ]; then records=20000 seconds=8; fi

start_domain 40 40
start_served_realm
people register --people 1-32 --fate registered "${service[@]}"
token=$(pq 1 token create --api --name bench --scope read,labels --json | jq -r .token)
our_endpoints=https://127.0.0.1:24601

has_stored() { # node, entries
  pq "$1" history status --json | jq -e ".embedded.extent.entries >= $2"
}
# In steps smaller than the audit window, so that no store misses a record.
for ((written = 5000; written <= records; written += 5000)); do
  bench passquorum writes --clients 64 --requests 5000 >/dev/null
  for n in 1 2 3; do wait_for "node $n has $written records" has_stored "$n" "$written"; done
done

resets() { # what else is going on
  people resets --people 1-4 --at-once 4 --seconds "$seconds" |
    jq -c --arg during "$1" '{measure: "resets", during: $during, resets, whole_p50_ms, whole_p99_ms, step_p50_ms, step_p99_ms}' | row
}
resets nothing
resets erasures &
load_pid=$!
turn=0
until is_gone "$load_pid"; do
  begin=$(date +%s%3N)
  pq 1 user erase "crowd$((5 + turn % 28))" --yes >/dev/null
  echo $(($(date +%s%3N) - begin)) >> "$work/erasures"
  turn=$((turn + 1))
done
wait "$load_pid"
jq -sc --argjson records "$records" \
  '{measure: "erasure", records: $records, erasures: length, p50_ms: (sort | .[length / 2 | floor]), max_ms: max}' "$work/erasures" | row
print_markdown
