#!/usr/bin/env bash
# How cost grows with the number of users. One realm of three nodes is filled to each size in turn, and measured there.
#
#   ops/bench/users.sh [--quick] [--markdown]     needs 10 GB of memory and 20 GB of disk; --quick: 5,000 users only
#   SIZES='5000 50000' ops/bench/users.sh         other sizes
#   ONLY='tasks pages' ops/bench/users.sh         only these of the measures at the end of this file
#   ONLY=invitations ops/bench/users.sh           only the daily tasks and the records of users who have not registered
#
# Each user has an app, a passkey, recovery codes and 24 earlier passwords, from node/fill-users. The directory is a stand-in
# that answers at once.
# shellcheck source-path=SCRIPTDIR
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
source "$root/ops/bench/nodes.sh"
need openssl oathtool
[[ ${ONLY:-} == invitations ]] || ops/bench/programs.sh fill-users >/dev/null

sizes=${SIZES:-5000 500000}
[[ -z $quick ]] || sizes=5000
tries=6000
readonly directory=127.0.0.1:24636 base=DC=corp,DC=example,DC=test app_key=A4DQOBYHA4DQOBYHA4DQOBYHA4DQOBYH
directory_pid='' peak=0 figures='{}'

pq() { PASSQUORUM_DIR=$work/realm/node-1 "$bin/passquorum" "$@"; }
note() { figures=$(jq -c --arg name "$1" --argjson value "$2" '.[$name] = $value' <<<"$figures") && echo "$size users: $1 $2" >&2; }
timed() { # name, command...
    local name=$1 begin
    begin=$(now_ms)
    "${@:2}" >/dev/null
    note "$name" $(($(now_ms) - begin))
}
middle() { jq -s 'sort | .[length / 2 | floor]'; }
note_peaks() {
    local pid mb
    for pid in "${our_pid[@]}"; do mb=$(peak_mb "$pid") && peak=$((mb > peak ? mb : peak)); done
}
leader() { wait_for 'every node has caught up' our_leader && our_leader; }
log_position() { api "$(endpoint "$1")" /api/v1/status | jq ".log.$2"; }

# Nodes fill their history and take snapshots for some time after a load.
is_quiet() {
    local before
    before=$(ticks)
    sleep 1
    (($(ticks) - before < 15))
}
ticks() { for pid in "${our_pid[@]}"; do sed 's/.*) //' "/proc/$pid/stat"; done | awk '{sum += $12 + $13} END {print sum}'; }
settle() { leader >/dev/null && tries=600 wait_for 'the nodes are quiet' is_quiet; }

stop_directory() { [[ -z $directory_pid ]] || { kill "$directory_pid" && wait_for 'the directory is gone' is_gone "$directory_pid"; }; }
start_directory() { # users
    stop_directory
    directory_pid=$("$bin/bench" directory --listen $directory --tls "$work/directory.pem" --users "$1" >&2 & echo $!)
    wait_for 'the directory listens' openssl s_client -connect $directory </dev/null
}
at_end+=(stop_directory)

set_up() {
    local certificate=(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2)
    "${certificate[@]}" -subj /CN=bench-ca -keyout "$work/ca.key" -out "$work/ca.crt" 2>/dev/null
    "${certificate[@]}" -subj /CN=directory -CA "$work/ca.crt" -CAkey "$work/ca.key" -addext basicConstraints=CA:FALSE \
        -addext subjectAltName=IP:127.0.0.1 -keyout - >"$work/directory.pem" 2>/dev/null
    start_directory 1
    start_realm 3
    pq connection set --domain CORP --server "ldaps://$directory" --base $base --authorities "$work/ca.crt" --account bench <<<any
    pq policy add --name Crowd --domain CORP --ou "OU=Crowd,$base" --preset classic
    # No user is due for an email.
    pq mail set --server 127.0.0.1:24625 --security none --sender bench@corp.example.test </dev/null
    pq config export "$work/config.json"
    jq '(.connections[] | select(.alias == "CORP") | .id) as $connection
        | (.policies[] | select(.name == "Crowd")) |= (.enforcement = { password_expiry: { days: [7] } } | .safeguards.registration_days = 30
            | (.workflows[] | select(.kind == "forgot-password") | .activities[0]) = { AuthenticateWithFactor: { factor: "app" } })
        | .general.passwords.policies = [{ id: "00000000-0000-4000-8000-000000000001", name: "History", mode: "on",
            scope: [{ connection: $connection }], rules: [{ rule: { History: { remembered: 24 } } }, { rule: { Age: { most_days: 365 } } }] }]
        ' "$work/config.json" >"$work/edited.json"
    pq config import "$work/edited.json"
    recipient=$(pq backup keygen "$work/backup.key")
}

fill() { # first, last
    start_directory "$2"
    kill_node 3
    timed fill_ms "$bin/fill-users" "$work/realm/node-3" "$1" "$2"
    start_node 3
    settle
    note resident_mb "$(resident_mb)"
}

measure_resets() { # first user
    local resets
    resets=$("$bin/bench" resets --site "$(endpoint 1)" --ca "$authority" --app-key $app_key --people "$1-$size" --at-once 4 --seconds 10)
    note reset_p50_ms "$(jq .step_p50_ms <<<"$resets")"
    note reset_p99_ms "$(jq .step_p99_ms <<<"$resets")"
}

has_run() { pq realm task show --json | jq -e --arg task "$1" 'all(.tasks[] | select(.task == $task); (.asked | not) and .run.ended_at != null)'; }
time_task() { # task, prefix of the figure
    pq realm task run "$1" >/dev/null
    until has_run "$1" >/dev/null; do sleep 1; done
    note "${2:-}${1//-/_}_ms" "$(pq realm task show --json | jq --arg task "$1" '[.tasks[] | select(.task == $task) | .run | .ended_at - .begun_at] | max')"
}
resident_mb() { for pid in "${our_pid[@]}"; do rss_mb "$pid"; done | sort -n | tail -1; }

# The first run stores a record for every user, and the second finds nothing to do.
measure_invitations() {
    local task
    start_directory "$size"
    for task in statistics password-expiry password-age; do time_task $task; done
    settle
    note without_records_mb "$(resident_mb)"
    time_task registration first_
    time_task registration
    settle
    note with_records_mb "$(resident_mb)"
}

measure_tasks() {
    local task
    for task in statistics password-expiry password-age registration; do time_task $task; done
    pq realm task show --json | jq -e --argjson size "$size" '.statistics.policies[] | select(.name == "Crowd") | .can_reset == $size' >/dev/null
}

# `policy users` takes a new listing, and counts the users of each policy.
measure_listing() {
    local before
    note listing_cpu_ms "$(for _ in 1 2 3; do
        before=$(ticks)
        pq policy users >/dev/null
        echo $((($(ticks) - before) * 10))
    done | middle)"
}

visit() { curl -sfL --cacert "$authority" -b "$work/jar" -c "$work/jar" "$@"; }
time_page() { # figure, path
    note "$1" "$(for _ in 1 2 3 4 5; do
        visit -o "$work/page" -w '[%{time_total}, %{time_appconnect}]' "$(endpoint 1)/admin/$2" | jq '(.[0] - .[1]) * 10000 | round / 10'
    done | middle)"
    grep -q '/admin/sign-out' "$work/page"
}
measure_pages() {
    local csrf
    rm -f "$work/jar"
    csrf=$(visit "$(endpoint 1)/admin/sign-in" | sed -n 's/.*name="csrf" value="\([^"]*\)".*/\1/p' | head -1)
    visit -o /dev/null --data-urlencode "csrf=$csrf" -d name=ada -d password=Marble-Lantern-5 "$(endpoint 1)/admin/sign-in"
    time_page dashboard_ms ''
    time_page empty_report_ms 'reports/show?report=most-locked'
}

snapshots() { find "$work"/realm/node-*/store/snapshots -type f | sort; }
# Writes in rounds of a second, until every node has taken a snapshot. A round counts as during one if any node worked on one.
measure_writes() {
    local first before round newest
    first=$(snapshots)
    truncate --size 0 "$work/quiet" "$work/during"
    until [[ -s $work/quiet && -s $work/during && -z $(comm -12 <(echo "$first") <(snapshots) | head -1) && $(snapshots) != *.part* ]]; do
        before=$(snapshots)
        round=$(bench passquorum writes --clients 16 --seconds 1)
        if [[ $before == *.part* || $before != "$(snapshots)" ]]; then echo "$round" >>"$work/during"; else echo "$round" >>"$work/quiet"; fi
    done
    note write_p99_ms "$(jq .p99_ms "$work/quiet" | middle)"
    note write_in_snapshot_p99_ms "$(jq .p99_ms "$work/during" | middle)"
    note slowest_write_ms "$(jq -s 'map(.max_ms) | max' "$work/quiet" "$work/during")"
    note failed_writes "$(jq -s 'map(.errors) | add' "$work/quiet" "$work/during")"
    newest=$(snapshots | head -1)
    note state_mb $(($(stat -c %s "$newest") >> 20))
    note snapshot_ms "$(stat -c '%.3W %.3Z' "$newest" | awk '{printf "%d", ($2 - $1) * 1000}')"
    note store_mb "$(disk_mb "$(store 1)")"
}

measure_failover() {
    local id others
    truncate --size 0 "$work/failovers" "$work/restarts"
    for _ in 1 2 3; do
        id=$(leader)
        others=$(tr , '\n' <<<"$our_endpoints" | grep -vxF "$(endpoint "$id")" | paste -sd,)
        note_peaks
        bench passquorum failover --endpoints "$others" --kill "${our_pid[$id]}" >>"$work/failovers"
        wait_for 'the killed node is gone' is_gone "${our_pid[$id]}"
        start_node "$id"
        took 'the node is ready' is_ready "$id" >>"$work/restarts"
    done
    note failover_ms "$(jq '.failover_ms | round' "$work/failovers" | middle)"
    note restart_ms "$(middle <"$work/restarts")"
}

# A follower is away until the leader's log no longer reaches back to it.
measure_catch_up() {
    local id away had target
    id=$(leader) away=$(follower_of "$id") had=$(log_position "$id" last)
    note_peaks
    kill_node "$away"
    until (($(log_position "$id" purged) > had + 100)); do
        bench passquorum writes --clients 32 --seconds 2 --endpoints "$(endpoint "$id")" --pids '' >/dev/null
    done
    target=$(applied "$(endpoint "$id")")
    start_node "$away"
    note catch_up_ms "$(took 'the follower has caught up' has_applied "$(endpoint "$away")" "$target")"
}

measure_backup() {
    timed backup_ms pq backup "$work/backup" --recipient "$recipient"
    timed verify_ms pq backup verify "$work/backup" --key "$work/backup.key"
    timed restore_ms pq backup restore "$work/backup" --test --key "$work/backup.key" --dir "$work/restored" --name restored \
        --cluster-address 127.0.0.1:24591 --site-address 127.0.0.1:24491 </dev/null
    rm -r "$work/backup" "$work/restored"
}

is_rotated() {
    sleep 0.2
    api "$(endpoint 1)" /api/v1/keys | jq -e --argjson before "$1" '.sealing as $now
        | $now > $before and all(.uses | to_entries[]; (.key | tonumber) == $now or .value.to_reseal == 0)'
}
# The new node has held the keys, so its removal starts a rotation.
measure_join_and_rotation() {
    local before joined_ms joined_peak_mb
    before=$(api "$(endpoint 1)" /api/v1/keys | jq .sealing)
    join_and_leave "$(leader)"
    note join_ms "$joined_ms"
    peak=$((joined_peak_mb > peak ? joined_peak_mb : peak))
    timed rotation_ms wait_for 'every credential has the new key' is_rotated "$before"
}

set_up >&2
filled=0
for size in $sizes; do
    figures=$(jq -nc --argjson size "$size" '{measure: "users", users: $size}')
    if [[ ${ONLY:-} == invitations ]]; then
        measure_invitations
        row <<<"$figures"
        continue
    fi
    fill $((filled + 1)) "$size"
    measure_resets $((filled + 1))
    filled=$size
    for measure in ${ONLY:-tasks listing pages writes failover catch_up backup join_and_rotation}; do
        settle
        "measure_$measure"
    done
    note_peaks
    note peak_mb "$peak"
    row <<<"$figures"
done
print_markdown
