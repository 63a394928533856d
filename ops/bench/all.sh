#!/usr/bin/env bash
# Runs the benchmarks of docs/benchmarks.md on one build of the packaged program, and prints their tables as Markdown.
#
#   ops/bench/all.sh [--quick] [NAME...]     as root, after ops/rig/install.sh; needs 10 GB of memory and 20 GB of disk
#
# After a benchmark fails it runs the others, and then exits with 1. README.md explains PROGRAMS=FOLDER.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
readonly benchmarks=(etcd failover handover catch_up users resets sites rush flood distance)

options=() selected=() failed=() time_limit=45m
for argument in "$@"; do
    if [[ $argument == --quick ]]; then
        options=(--quick) time_limit=10m
    elif [[ " ${benchmarks[*]} " == *" $argument "* ]]; then
        selected+=("$argument")
    else
        echo "$argument: use --quick or any of: ${benchmarks[*]}" >&2
        exit 64
    fi
done
((${#selected[@]} > 0)) || selected=("${benchmarks[@]}")

origin="commit $(git describe --always --dirty --abbrev=8 --exclude '*' || echo unknown)"
if [[ -n ${PROGRAMS:-} ]]; then
    origin="from \`PROGRAMS\`, with the scripts of $origin"
    PROGRAMS=$(ops/bench/programs.sh passquorum)
else
    PROGRAMS=$(ops/bench/programs.sh passquorum bench fill-users)
fi
export PROGRAMS
results=$(mktemp --directory target/benchmarks.XXXXXX)
SECONDS=0

cat <<TEXT
**Program:** $("$PROGRAMS/passquorum" --version), $origin${options[*]:+, measured with \`--quick\`}.

**Machine:** $(nproc) cores ($(LC_ALL=C lscpu | sed -n 's/^Model name: *//p')), \
$(awk '/^MemTotal/ {printf "%.0f", $2 / 1048576}' /proc/meminfo) GB of memory, \
$(sed -n 's/^PRETTY_NAME="\(.*\)"/\1/p' /etc/os-release).
TEXT

for name in "${selected[@]}"; do
    script=ops/bench/$name.sh
    [[ -e $script ]] || script=ops/bench/$name.py
    echo "$SECONDS s: $script runs; its rows and log are in $results" >&2
    status=0
    timeout --foreground --kill-after 1m "$time_limit" "$script" "${options[@]}" \
        </dev/null >"$results/$name.jsonl" 2>"$results/$name.log" || status=$?
    ((status != 124)) || echo "stopped after $time_limit" >>"$results/$name.log"
    printf '\n## %s\n\n' "$name"
    if ! jq --raw-input --raw-output --slurp --arg name "$name" --from-file ops/bench/tables.jq "$results/$name.jsonl" || ((status != 0)); then
        failed+=("$name")
        printf '\n**Failed**, so figures may be missing. See %s.\n' "$results/$name.log"
        tail --lines 5 "$results/$name.log" >&2
    fi
done

printf '\nThe run took %d minutes, without the build.\n' $(((SECONDS + 30) / 60))
if ((${#failed[@]} > 0)); then
    echo "benchmarks failed: read their logs in $results, then repeat them with: ops/bench/all.sh" "${options[@]}" "${failed[@]}" >&2
    exit 1
fi
