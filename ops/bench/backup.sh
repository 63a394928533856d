#!/usr/bin/env bash
# What the leader's scheduled backup costs the writes of three voters with 500,000 users.
#
#   ops/bench/backup.sh [--quick] [--markdown]     needs 8 GB of memory and 8 GB of disk; --quick: 50,000 users
#
# The users are those of users.sh, without their history. Eight clients write up to 400 labels a second, in rounds of three seconds:
# before, during and after the backup. A p99 is the median of the rounds' own, and the worst is their maximum.
# PROGRAMS=FOLDER needs `passquorum` and `fill-users` optimised, and any build of `bench`.
# shellcheck source-path=SCRIPTDIR
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
source "$root/ops/bench/nodes.sh"
ops/bench/programs.sh fill-users >/dev/null

users=500000
[[ -z $quick ]] || users=50000
tries=3000

pq() { PASSQUORUM_DIR=$work/realm/node-1 "$bin/passquorum" "$@"; }
progress() { echo "$SECONDS s: $1" >&2; }
fail() { progress "$1" && exit 1; }

stop_nodes() {
    local id
    for id in "${!our_pid[@]}"; do is_gone "${our_pid[$id]}" || kill_node "$id"; done
}
at_end+=(stop_nodes)

fill() {
    # Without this rule the realm deletes the earlier passwords.
    pq config export "$work/config.json"
    jq '.general.passwords.policies = [{ id: "00000000-0000-4000-8000-000000000001", name: "History", mode: "on",
        scope: [{ connection: .connections[0].id }], rules: [{ rule: { History: { remembered: 24 } } }] }]
        ' "$work/config.json" >"$work/edited.json"
    pq config import "$work/edited.json"
    kill_node 1
    "$bin/fill-users" --alone "$work/realm/node-1" 1 "$users"
    start_node 1
    wait_for 'the filled node is ready' is_ready 1
}

add_voter() { # id
    local dir=$work/realm/node-$1 site=127.0.0.1:$((24490 + $1))
    pq token create --role voter | "$bin/passquorum" join --token - --server "$(endpoint 1)" --dir "$dir" --name "node-$1" \
        --cluster-address "127.0.0.1:$((24590 + $1))" --site-address "$site"
    sed -n '/^\[demo\]/,$p' "$work/realm/node-1/node.toml" >>"$dir/node.toml"
    our_pid[$1]=$("$bin/passquorum" run --dir "$dir" >"$work/node-$1.log" 2>&1 & echo $!)
    our_endpoints+=,https://$site
}
all_vote() { sleep 0.5 && our_leader; }

write_round() { bench passquorum writes --clients 8 --every-ms 20 --seconds 3; }
measure_usual() { for _ in 1 2 3 4; do write_round; done >>"$work/usual"; }
snapshots() { find "$work"/realm/node-*/store/snapshots -type f | sort; }

measure_backup() {
    local id begin=$SECONDS backups='{"round": 0}'
    mkdir "$work/backups"
    # A file in place of their folder keeps the other nodes from taking a backup.
    for id in 1 2 3; do [[ $id == "$leader" ]] || touch "$work/backups/node-$id"; done
    pq backup schedule set --recipient "$(pq backup keygen "$work/backup.key")" --folder "$work/backups" --every 30d --history >&2
    while [[ $(jq .round <<<"$backups") == 0 ]]; do
        ((SECONDS - begin < 600)) || fail 'the backup does not end'
        write_round >>"$work/during"
        backups=$(api "$(endpoint 1)" /api/v1/backups/schedule | jq -c ".nodes[] | select(.node == $leader) | .backups")
    done
    backup_s=$((SECONDS - begin))
    bytes=$(jq '.scheduled.file.bytes // 0' <<<"$backups")
    ((bytes > users * 1500)) || fail "the backup failed or lacks users: $backups"
}

start_realm 1
fill >&2
progress "one node has $users users"
for voter in 2 3; do add_voter $voter >&2; done
wait_for 'three nodes vote' all_vote
progress 'three nodes vote'
write_round >/dev/null
leader=$(our_leader)
first_snapshots=$(snapshots)
measure_usual
measure_backup
measure_usual
[[ $(snapshots) == "$first_snapshots" ]] || progress 'warning: the figures include a snapshot'

jq -nc --argjson users "$users" --argjson file_mb $((bytes >> 20)) --argjson backup_s "$backup_s" \
    --slurpfile usual "$work/usual" --slurpfile during "$work/during" '
    def median(f): map(f) | sort | .[length / 2 | floor];
    ({backup: false, rounds: $usual}, {backup: true, rounds: $during, $file_mb, $backup_s})
    | {measure: "backup", $users, backup, file_mb, backup_s} + (.rounds | {
        rounds: length, per_second: median(.per_second), p50_ms: median(.p50_ms), p99_ms: median(.p99_ms),
        p99_ratio: (median(.p99_ms) / ($usual | median(.p99_ms)) * 100 | round / 100),
        worst_p99_ms: (map(.p99_ms) | max), max_ms: (map(.max_ms) | max), errors: (map(.errors) | add)})' | row
print_markdown
