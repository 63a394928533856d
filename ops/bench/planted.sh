#!/usr/bin/env bash
# How much proof does the simulation give for its processor time? Prints JSON lines: the seeds per processor hour, and for each planted
# bug the median processor time until a seed catches it. Each trial begins at another seed. A time of null means no catch.
#
#   ops/bench/planted.sh [--trials N] [--seeds N] [--rate-seeds N] [BUG...]
#
# By default: every bug, 5 trials of at most 60 seeds each, and 60 seeds for the rate. PROGRAMS=FOLDER measures a `simulate` that is
# built already; otherwise it is built as for the tests.
set -euo pipefail

trials=5 seeds=60 rate_seeds=60
while [[ ${1:-} == --* ]]; do
    [[ ${2:-} =~ ^(0|[1-9][0-9]*)$ ]] || { echo "$1 takes a number" >&2; exit 64; }
    case $1 in
        --trials) trials=$2 ;;
        --seeds) seeds=$2 ;;
        --rate-seeds) rate_seeds=$2 ;;
        *) echo "$1: use --trials, --seeds or --rate-seeds" >&2; exit 64 ;;
    esac
    shift 2
done

if [[ -z ${PROGRAMS:-} ]]; then
    cd "$(dirname "${BASH_SOURCE[0]}")/../.."
    cargo build --quiet --profile test -p passquorum-simulation --bin simulate
fi
readonly simulate=${PROGRAMS:-${CARGO_TARGET_DIR:-target}/debug}/simulate
[[ -x $simulate ]] || { echo "$simulate is no program" >&2; exit 1; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Runs seeds, and prints how many ran, how many failed and their processor time.
measure() {
    local LC_ALL=C TIMEFORMAT='%U %S' user system summary
    { time "$simulate" --jobs 1 --out "$work" "$@" >"$work/said" 2>&1 || true; } 2>"$work/time"
    read -r user system <"$work/time"
    summary=$(tail --lines=1 "$work/said")
    [[ $summary =~ ([0-9]+)\ seeds,\ ([0-9]+)\ failed ]] || { cat "$work/said" >&2; return 1; }
    jq --null-input --compact-output "{seeds: ${BASH_REMATCH[1]}, failed: ${BASH_REMATCH[2]}, seconds: ((($user + $system) * 10 | round) / 10)}"
}

if ((rate_seeds > 0)); then
    measure --keep-going --seeds "1000..$((1000 + rate_seeds))" |
        jq --compact-output '. + {seeds_per_hour: (.seeds * 3600 / .seconds | round)}'
fi
((trials > 0)) || exit 0

bugs=("$@")
# The program names its bugs when it refuses another name.
((${#bugs[@]})) || read -ra bugs < <("$simulate" --plant '?' 2>&1 | sed --quiet 's/,//g; s/.*one of //p')
for bug in "${bugs[@]}"; do
    for ((first = 1000; first <= trials * 1000; first += 1000)); do
        measure --plant "$bug" --seeds "$first..$((first + seeds))"
    done | jq --slurp --compact-output --arg bug "$bug" '
        map(if .failed > 0 then .seconds else null end) as $times
        | {bug: $bug, median_seconds: ($times | sort_by(. // infinite) | .[length / 2 | floor]), seconds: $times, seeds: map(.seeds)}'
done
