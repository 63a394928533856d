#!/usr/bin/env bash
# Runs every check of the project, from a fresh Debian 12 machine with a Rust toolchain to the end-to-end tests
# on the real rig. Ends with the time of each step, the slowest tests and the failed ones. Needs root for the rig.
#
#   ops/test.sh               everything
#   ops/test.sh --since REV   skips the slow suites whose inputs are as at REV (ops/changed-inputs.sh), and names them
#
# Cargo.lock is held against RustSec's advisories. They come from GitHub, or else from ADVISORY_DB: a folder with a copy of that
# database (github.com/RustSec/advisory-db), a clone or only its files. Without either the end says that it was left out.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
readonly deny_version=0.19.0
readonly fresh_seeds=25
readonly test_log=target/test.log

skipped=()
if (($# == 2)) && [[ $1 == --since ]]; then
    if ! git rev-parse --verify --quiet "$2^{commit}" >/dev/null; then
        echo "ops/test.sh: this clone has no revision $2; name a commit or a branch, such as main" >&2
        exit 64
    fi
    for suite in windows laptop login-screen planted-bugs; do
        changed=$(ops/changed-inputs.sh "$2" "$suite")
        if [[ -z $changed ]]; then skipped+=("$suite"); fi
    done
    echo "== skipped, since their inputs are as at $2: ${skipped[*]:-nothing}"
elif (($# != 0)); then
    echo "usage: ops/test.sh [--since REV]" >&2
    exit 64
fi
is_skipped() { [[ " ${skipped[*]} " == *" $1 "* ]]; }

# Every process that descends from this run carries the mark in its environment, daemons too.
export PASSQUORUM_TEST_RUN="$$-$RANDOM$RANDOM"

# Prints the id and name of each process of this run other than this shell.
leftovers() {
    local process pid
    for process in /proc/[0-9]*; do
        pid=${process#/proc/}
        if [[ $pid != "$$" && $pid != "$BASHPID" ]] &&
            grep --quiet --null-data --fixed-strings "PASSQUORUM_TEST_RUN=$PASSQUORUM_TEST_RUN" \
                "$process/environ" 2>/dev/null; then
            echo "$pid $(cat "$process/comm" 2>/dev/null)"
        fi
    done
}

steps=() failed=()
summary() {
    echo "== steps: seconds, and seconds of processor time. Work in the background counts for the step in which it ends"
    printf '%s\n' "${steps[@]}"
    echo "== slowest tests, in seconds"
    sed -n 's/^test \([^ ]*\) \.\.\. .*<\([0-9]*\)\.[0-9]*s>$/\2 \1/p' "$test_log" | sort --numeric-sort --reverse |
        awk 'NR <= 20 { printf "%6d  %s\n", $1, $2 }'
    # Repeated here, since a CI service may keep only the end of the output.
    awk '/^(successes|failures):$/ { in_failures = /^failures/; lines = 0; next }
        /^test result: / { in_failures = 0 }
        in_failures && /^---- .* stdout ----$/ { print "== failed test: " $2; next }
        in_failures && /panicked at|^Error: / { lines = 10 }
        /^stack backtrace:|^note: run with|^$/ { lines = 0 }
        in_failures && lines-- > 0 { print substr($0, 1, 500) }' "$test_log"
}

finish() {
    local code=$? left
    summary
    if [[ -n ${current:-} ]]; then failed+=("$current"); fi
    if ((${#failed[@]} > 0 && code == 0)); then code=1; fi
    # An end by a signal comes here with the status of whatever ran last.
    if [[ -z ${completed:-} ]] && ((code == 0)); then code=1; fi
    left=$(leftovers)
    if [[ -n $left ]]; then
        echo "== these processes were left running, and are ended now:" >&2
        echo "$left" >&2
        awk '{ print $1 }' <<<"$left" | xargs --no-run-if-empty kill -KILL 2>/dev/null || true
        ((code != 0)) || code=1
    fi
    if ((code == 0)); then
        echo "== all passed in $SECONDS s${skipped[*]:+, WITHOUT: ${skipped[*]}}${without_upgrade:+, WITHOUT the test of an upgrade}${without_advisories:+, WITHOUT a look at advisories}"
    else
        echo "== FAILED ${failed[*]:+in: $(printf '%s, ' "${failed[@]}")}after $SECONDS s" >&2
    fi
    exit "$code"
}
mkdir -p target
: >"$test_log"
trap finish EXIT

# Prints how many seconds of processor time the processes took that this shell has waited for.
processor_time() {
    local -a stat
    read -ra stat <"/proc/$$/stat"
    echo $(((stat[15] + stat[16]) / $(getconf CLK_TCK)))
}

current=''
# step NAME COMMAND...
step() {
    current=$1
    local start=$SECONDS processor
    processor=$(processor_time)
    shift
    echo "== $current"
    "$@"
    steps+=("$(printf '%6d %6d  %s' $((SECONDS - start)) $(($(processor_time) - processor)) "$current")")
    current=''
}

# cargo-deny comes from conda-forge, or else is built once: its seconds of work are not worth minutes of optimising.
deny_tool=target/deny/bin/cargo-deny
prepare_deny() {
    if [[ $("$deny_tool" --version 2>/dev/null) == "cargo-deny $deny_version" ]]; then return 0; fi
    rm -rf target/deny
    if ! micromamba create --yes --quiet --prefix "$PWD/target/deny" --override-channels --channel conda-forge \
        "cargo-deny=$deny_version" >/dev/null 2>&1; then
        ops/aside.sh env --unset=RUSTC_WORKSPACE_WRAPPER CARGO_PROFILE_DEV_DEBUG=false \
            cargo install cargo-deny --version "=$deny_version" --locked --debug --quiet --root target/deny
    fi
}

deny() {
    wait "$deny_prepared"
    "$deny_tool" --locked check bans licenses sources
}

# cargo-deny clones the database from GitHub, and knows no other place: so git is told to take the given copy instead. Files without a
# history get one for that.
advisories() {
    local at=$PWD/target/advisories copy
    local -a instead=()
    mkdir -p "$at"
    if [[ -n ${ADVISORY_DB:-} ]]; then
        rm -rf "$at"
        mkdir -p "$at"
        copy=$(realpath "$ADVISORY_DB")
        if [[ ! -e $copy/.git ]]; then
            cp -r "$copy" "$at/copy"
            copy=$at/copy
            git -C "$copy" init --quiet --initial-branch main
            git -C "$copy" add --all --force
            git -C "$copy" -c user.name=copy -c user.email=copy@localhost commit --quiet --message copy
        fi
        instead=(GIT_CONFIG_COUNT=1 "GIT_CONFIG_KEY_0=url.file://$copy.insteadOf"
            GIT_CONFIG_VALUE_0=https://github.com/RustSec/advisory-db)
    fi
    sed "s|^\[advisories\]|&\ndb-path = \"$at\"\ngit-fetch-with-cli = true|" deny.toml >"$at/deny.toml"
    if ! env "${instead[@]}" "$deny_tool" --locked fetch --config "$at/deny.toml" db; then
        if [[ -n ${ADVISORY_DB:-} ]]; then return 1; fi
        without_advisories=yes
        echo "== !!! CARGO.LOCK IS HELD AGAINST NO ADVISORIES: GitHub is not reached; name a copy of the database in ADVISORY_DB" >&2
        return 0
    fi
    env "${instead[@]}" "$deny_tool" --locked check --config "$at/deny.toml" advisories
}

# Besides the seeds that the tests always run, each commit tries others, and the same ones each time.
prepare_seeds() {
    local commit first
    commit=$(git rev-parse HEAD 2>/dev/null || sha1sum Cargo.lock)
    first=$((16#${commit:0:8}))
    echo "== fresh seeds of this commit; again with:" \
        "cargo run -p passquorum-simulation --bin simulate -- --seeds $first..$((first + fresh_seeds))"
    ops/aside.sh target/debug/simulate --keep-going --seeds "$first..$((first + fresh_seeds))"
}

seeds() {
    local code=0
    wait "$seeds_tried" || code=$?
    cat target/fresh-seeds.log
    return "$code"
}

# The test of an upgrade starts the program of the release before too. That is built from the history while the other tests
# run, which leave processor time where they wait.
upgrade_test=a_realm_is_upgraded_
upgrade() {
    local code=0
    wait "$previous_built" || code=$?
    if ((code == 2)); then
        without_upgrade=yes
        echo "== !!! THE TEST OF AN UPGRADE IS LEFT OUT: this clone does not hold the release before (git fetch --unshallow)" >&2
        return 0
    elif ((code != 0)); then
        return "$code"
    fi
    run_tests --test operations -- "$upgrade_test"
}

step 'install the rig' ops/rig/install.sh
step 'format' cargo fmt --all --check
step 'lint the scripts' ops/lint-scripts.sh
step 'build the book' ops/book.py
export RUSTC_WORKSPACE_WRAPPER=$PWD/ops/lint-and-compile.sh
# All is built at once, and so each dependency once. The simulation needs bugs that it can plant, so the other programs have their
# places too, where nobody plants any. What ships is built without them.
tested=(--workspace --locked)
build() {
    cargo test "${tested[@]}" --no-run --timings
    cargo test "${tested[@]}" --test '*' --no-run
}

# The test harness reports times only if it takes the toolchain for a nightly one. The compiler must not, so the runner says it.
runner="'env', 'RUSTC_BOOTSTRAP=1'"
cargo_test() {
    cargo --config "target.'cfg(unix)'.runner = [$runner]" test "${tested[@]}" --no-fail-fast "$@" -Zunstable-options --report-time
}

# A failed test does not keep the later steps from running.
run_tests() {
    cargo_test "$@" | tee --append "$test_log" || failed+=("$current")
}

# The README's first test command. It has a network of its own, so it can run beside the suites that mostly wait. With a session of its
# own it leaves them half of the processors.
run_quick_tests() {
    local runner="$runner, 'setsid', '--wait', '$PWD/ops/unprivileged.sh'"
    cargo_test -- --skip fixed_seeds:: --skip planted_bugs::
}

# The rest of that command. No delay changes a simulated run, so these tests take whatever time the others leave.
run_simulation_tests() {
    local runner="$runner, '$PWD/ops/aside.sh', '$PWD/ops/unprivileged.sh'"
    local -a modules=(fixed_seeds::)
    is_skipped planted-bugs || modules+=(planted_bugs::)
    cargo_test --test simulation -- "${modules[@]}"
}

# await_tests PID LOG
await_tests() {
    wait "$1" || failed+=("$current")
    tee --append "$test_log" <"$2"
}

# Its programs are built while the other tests run. If that fails, the test builds them again and shows why.
windows() {
    wait "$windows_built" || true
    ops/windows.sh test
}
step 'lint and build' build
prepare_seeds >target/fresh-seeds.log 2>&1 &
seeds_tried=$!
ops/aside.sh ops/previous-release.sh &
previous_built=$!
if ! is_skipped windows; then
    CROSS_LINT=yes ops/aside.sh ops/windows.sh build target/windows/early >target/windows.log 2>&1 &
    windows_built=$!
fi
prepare_deny &
deny_prepared=$!
# Each end-to-end test waits most of its time, so more of them are begun than there are processors.
step 'end to end' run_tests --test e2e -- --test-threads 4
step 'operations' run_tests --test operations -- --skip "$upgrade_test"
step 'named failures' run_tests --test failures -- --show-output
run_simulation_tests >target/simulation.log 2>&1 &
simulation_tested=$!
step 'real faults' run_tests --test faults -- --test-threads 4
run_quick_tests >target/quick.log 2>&1 &
quick_tested=$!
step 'directories and servers' run_tests --test rig --
is_skipped laptop || step 'laptop' run_tests --test laptop --
is_skipped login-screen || step 'login screen' run_tests --test window --
is_skipped windows || step 'filter, agent and client for Windows' windows
step 'cargo test, without privileges' await_tests "$quick_tested" target/quick.log
step 'upgrade from the release before' upgrade
step 'fixed seeds and planted bugs' await_tests "$simulation_tested" target/simulation.log
step 'fresh seeds of the simulation' seeds
step 'licences, bans and sources' deny
step 'advisories' advisories
completed=yes
