#!/usr/bin/env bash
# The resident memory of three nodes: at rest with 10,000 audit records, and after a million writes.
#
#   ops/bench/memory.sh [--quick] [--markdown]      8 minutes; --quick: 100,000 writes
#
# Each figure is that of the largest of the three, in MB. `own` leaves out the program's code, which the kernel can drop and read again.
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
writes=${quick:+100000}; writes=${writes:-1000000}

largest() { # field
  local pid
  for pid in "${our_pid[@]}"; do awk -v field="$1:" '$1 == field {printf "%d\n", $2 / 1024}' "/proc/$pid/status"; done | sort -n | tail -1
}
look() {
  jq -nc --arg when "$1" --argjson resident_mb "$(largest VmRSS)" --argjson own_mb "$(largest RssAnon)" \
    '{measure: "memory"} + $ARGS.named' | row
}
start_realm
look 'a new realm'
bench passquorum writes --clients 16 --requests 10000 > /dev/null
sleep 60; look 'a minute after 10,000 writes'
bench passquorum writes --clients 256 --requests "$writes" > /dev/null
look "after $writes more"
sleep 60; look 'a minute later'
sleep 180; look 'four minutes later'
stop_realm; continue_realm; sleep 10; look 'after a restart'
print_markdown
