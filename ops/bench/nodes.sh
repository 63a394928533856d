# Sourced behind common.sh: what is done to single nodes of a realm, and what is read off them.

now_ms() { date +%s%3N; }
took() { # what, command...: milliseconds until it succeeds
  local begin; begin=$(now_ms)
  wait_for "$@"
  echo $(($(now_ms) - begin))
}
rss_mb() { awk '/^VmRSS/ {printf "%d\n", $2 / 1024}' "/proc/$1/status"; }
peak_mb() { awk '/^VmHWM/ {printf "%d\n", $2 / 1024}' "/proc/$1/status"; }
disk_mb() { du -sm "$1" | cut -f1; }
store() { echo "$work/realm/node-$1/store"; }

is_ready() { curl -sfk --max-time 2 "$(endpoint "$1")/ready"; }
follower_of() { local id; for id in "${!our_pid[@]}"; do [ "$id" = "$1" ] || { echo "$id"; return; }; done; }
applied() { api "$1" /api/v1/status | jq -e '.node as $node | .members[] | select(.id == $node) | .applied'; }
has_applied() { local at; at=$(applied "$1") && [ "$at" -ge "$2" ]; }
kill_node() { kill -9 "${our_pid[$1]}"; wait_for 'the killed node is gone' is_gone "${our_pid[$1]}"; }

# A node joins, catches up, and leaves: sets joined_ms, joined_rss_mb and joined_peak_mb.
join_and_leave() { # leader
  local leader dir=$work/joiner site=https://127.0.0.1:24490 target begin id
  leader=$(endpoint "$1")
  rm -rf "$dir"
  PASSQUORUM_JOIN_TOKEN=$(api "$leader" /api/v1/join-tokens -H 'content-type: application/json' \
    -d '{"role":"site-learner","life_seconds":600}' | jq -r .token)
  export PASSQUORUM_JOIN_TOKEN
  target=$(applied "$leader")
  begin=$(now_ms)
  "$bin/passquorum" join --dir "$dir" --name joiner --cluster-address 127.0.0.1:24590 \
    --site-address "${site#https://}" --server "$leader" >> "$work/joiner.log" 2>&1
  joiner_pid=$("$bin/passquorum" run --dir "$dir" >> "$work/joiner.log" 2>&1 & echo $!)
  wait_for 'the new node has caught up' has_applied "$site" "$target"
  joined_ms=$(($(now_ms) - begin)) joined_rss_mb=$(rss_mb "$joiner_pid") joined_peak_mb=$(peak_mb "$joiner_pid")
  id=$(api "$site" /api/v1/status | jq .node)
  api "$leader" "/api/v1/nodes/$id" -X DELETE > /dev/null
  wait_for 'the new node has left' is_gone "$joiner_pid"
  joiner_pid=''
}
