#!/usr/bin/env bash
# Three nodes take 100 writes a second for an hour, while operators and faults do their work. One row for each minute.
#
#   ops/bench/soak.sh [--quick] [--markdown]        --quick: each event once, 20 seconds each
#
# The realm begins with the release before and is upgraded. Then six events take turns. The clients avoid a node that is about to end,
# as a load balancer would. Memory and disk are those of the largest node. The history grows until its retention ends.
# Node 3 never ends after its upgrade, so that a slow leak shows in `steady_mb`.
. "$(dirname "$0")/common.sh"
. "$root/ops/bench/nodes.sh"
seconds=60 turns=10
if [ -n "$quick" ]; then seconds=20 turns=1; fi

ops/previous-release.sh >&2
stop_nodes() { kill "${our_pid[@]}" 2>/dev/null; }
at_end+=(stop_nodes)
pq() { "$bin/passquorum" "$@" --dir "$work/realm/node-$(our_leader)" >&2; }
restart() { # signal, id
  kill "-$1" "${our_pid[$2]}"
  wait_for 'the node has ended' is_gone "${our_pid[$2]}"
  our_pid[$2]=$("$bin/passquorum" run --dir "$work/realm/node-$2" >> "$work/restart.log" 2>&1 & echo $!)
  wait_for 'the node is ready' is_ready "$2"
}

quiet() { :; }
upgrade_node() { restart TERM "$1"; }
finalise() { wait_for 'the upgrade is finished' pq upgrade finalise; }
restart_follower() { restart TERM "$1"; }
kill_leader() { restart KILL "$1"; }
join_a_node() { join_and_leave "$(our_leader)"; }
rotate_keys() { pq key rotate; }
slow_disk() {
  timeout $((seconds / 2)) bash -c 'while :; do dd if=/dev/zero of="$0" bs=8M count=32 oflag=dsync status=none; done' "$work/ballast" || true
  rm -f "$work/ballast"
}

mortal_follower() { if [ "$(our_leader)" = 1 ]; then echo 2; else echo 1; fi; }
mortal_leader() {
  [ "$(our_leader)" != 3 ] || pq node transfer-leader --to 1
  wait_for 'every node has caught up' our_leader
  our_leader
}

largest() { local id; for id in "${!our_pid[@]}"; do "$1" "$id"; done | sort -n | tail -1; }
memory() { rss_mb "${our_pid[$1]}"; }
raft_disk() { disk_mb "$(store "$1")"; }
history_disk() { disk_mb "$work/realm/node-$1/history" 2>/dev/null || echo 0; }
begin=$SECONDS
during() { # event, the node that it ends
  local urls load
  urls=$(demo "[.nodes[] | select(.id != ${2:-0}) | .health] | join(\",\")")
  bench passquorum writes --clients 4 --every-ms 40 --seconds $seconds --endpoints "$urls" --pids '' > "$work/load" &
  load=$!
  sleep 2
  "$@"
  wait $load
  wait_for 'every node has caught up' our_leader
  jq -c --argjson second $((SECONDS - begin)) --arg event "$1" --argjson resident_mb "$(largest memory)" \
    --argjson steady_mb "$(memory 3)" --argjson raft_mb "$(largest raft_disk)" --argjson history_mb "$(largest history_disk)" \
    '{measure: "soak"} + $ARGS.named + {p50_ms, p99_ms, max_ms, errors}' "$work/load" | row
}

bin=$root/target/previous start_realm
for id in 1 2 3; do seconds=10 during upgrade_node $id; done
seconds=10 during finalise
for _ in $(seq 1 $turns); do
  during quiet
  during restart_follower "$(mortal_follower)"
  during kill_leader "$(mortal_leader)"
  during join_a_node
  during rotate_keys
  during slow_disk
done
print_markdown
