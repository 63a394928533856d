#!/usr/bin/env bash
# The resident memory of three nodes and of three servers of etcd: at rest with 10,000 audit records, and after a million writes.
#
#   ops/bench/memory.sh [--quick] [--markdown]      about 15 minutes; --quick: 100,000 writes, 6 minutes
#
# Each figure is that of the largest of the three, in MB. `own` leaves out the program's code, which the kernel can drop and read again.
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
writes=${quick:+100000}; writes=${writes:-1000000}

largest() { # field, pids...
  local field=$1 pid; shift
  for pid in "$@"; do awk -v field="$field:" '$1 == field {printf "%d\n", $2 / 1024}' "/proc/$pid/status"; done | sort -n | tail -1
}
look() { # system, when, pids...
  jq -nc --arg system "$1" --arg when "$2" --argjson resident_mb "$(largest VmRSS "${@:3}")" --argjson own_mb "$(largest RssAnon "${@:3}")" \
    '{measure: "memory"} + $ARGS.named' | row
}
measure() { # system, pids...
  bench "$1" writes --clients 16 --requests 10000 > /dev/null
  sleep 60; look "$1" 'a minute after 10,000 writes' "${@:2}"
  bench "$1" writes --clients 256 --requests "$writes" > /dev/null
  look "$1" "after $writes more" "${@:2}"
  sleep 60; look "$1" 'a minute later' "${@:2}"
  sleep 120; look "$1" 'three minutes later' "${@:2}"
}
start_realm
measure passquorum "${our_pid[@]}"
stop_realm
[ -n "$quick" ] || { start_etcd_cluster; measure etcd "${etcd_pid[@]}"; }
print_markdown
