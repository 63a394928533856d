#!/usr/bin/env bash
# Fuzzes one target after another: ops/fuzz.sh [--minutes M] [TARGET...]; all targets, one minute each, by default.
# Needs a C++ compiler. Prints a JSON line per target; exits 1 when one of them found something.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
# Exceeding a limit is a finding too: allocated memory (MiB), time for one input (seconds).
readonly memory=2048 patience=10
host=$(rustc --print host-tuple)
readonly built=target/fuzz/$host/release

minutes=1
if [[ ${1:-} == --minutes ]]; then
    minutes=${2:?'--minutes takes a number'}
    shift 2
fi
mapfile -t known < <(basename --suffix=.rs tests/fuzz/fuzz_targets/*.rs)
targets=("$@")
((${#targets[@]})) || targets=("${known[@]}")
for target in "${targets[@]}"; do
    if [[ ! -f tests/fuzz/fuzz_targets/$target.rs ]]; then
        echo "$target is no target; there are: ${known[*]}" >&2
        exit 2
    fi
done

# A comparison that cannot fail would find nothing, and its tests are outside the main workspace.
if [[ ${targets[*]} == *_verdicts* ]]; then
    cargo test --manifest-path tests/fuzz/Cargo.toml --target-dir target/fuzz --package passquorum-verdicts >&2
fi

# The counters that guide libFuzzer. With --target, build scripts and macros get none.
coverage=(level=4 inline-8bit-counters pc-table trace-compares)
RUSTFLAGS="--cfg fuzzing -Cpasses=sancov-module ${coverage[*]/#/-Cllvm-args=-sanitizer-coverage-}" \
    cargo build --release --manifest-path tests/fuzz/Cargo.toml --target "$host" --target-dir target/fuzz "${targets[@]/#/--bin=}" >&2

# Without a sanitizer libFuzzer sees only the memory that is touched. So the kernel refuses a larger allocation.
ulimit -d $((memory * 1024))

# The number after the last NAME in a log, or 0.
last() {
    grep --only-matching --extended-regexp "$1 *[0-9]+" "$2" | tail --lines=1 | grep --only-matching '[0-9]*$' || echo 0
}

all=0
for target in "${targets[@]}"; do
    found=target/fuzz/findings/$target
    grown=target/fuzz/corpus/$target
    log=target/fuzz/$target.log
    rm -rf "$found"
    mkdir -p "$found" "$grown"
    start=$SECONDS
    nice -n 19 "$built/$target" -max_total_time=$((minutes * 60)) -rss_limit_mb=$memory \
        -timeout=$patience -print_final_stats=1 -artifact_prefix="$found/" \
        "$grown" "tests/fuzz/corpus/$target" >"$log" 2>&1 || echo "$target stopped early: see $log and $found" >&2
    findings=$(find "$found" -type f | wc -l)
    all=$((all + findings))
    printf '{"target":"%s","seconds":%d,"executions":%d,"coverage":%d,"findings":%d}\n' "$target" \
        $((SECONDS - start)) "$(last 'stat::number_of_executed_units:' "$log")" "$(last 'cov:' "$log")" "$findings"
done
((all == 0))
