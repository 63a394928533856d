#!/usr/bin/env bash
# Runs the project's checks, from a fresh Debian 12 machine with Rust and Node.js. Ends with the time of each step, the slowest tests
# and the failed ones. Needs root for the rig. docs/testing.md describes the suites.
#
#   ops/test.sh             the standard suites, as continuous integration does
#   ops/test.sh --all       those and the slow ones
#   ops/test.sh SUITE...    only these
#
# Cargo.lock is held against RustSec's advisories. They come from GitHub, or else from ADVISORY_DB: a folder with a copy of that
# database (github.com/RustSec/advisory-db), a clone or only its files. Without either the end says that it was left out.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
readonly deny_version=0.19.0
readonly fresh_seeds=25
readonly test_log=target/test.log

# The suite NAME is the function suite_NAME.
readonly standard_suites=(lints quick cli journeys failures grid upgrade licences advisories)
readonly slow_suites=(faults e2e proxies operations rig laptop window windows full-size large-domain year features seeds slow-failures slow-grid)
# The tests of tests/tests/e2e that make up `journeys`. The suite `e2e` has the rest.
readonly journeys=(
    attempts:: backup::a_scheduled factors:: first_password:: helpdesk_methods:: impostor:: journey:: mail_code::
    api_examples::curl mirror::the_container perimeter:: registration:: replaced_passwords:: setup:: staff_sign_in:: tour::
)

# contains WORD LIST...
contains() {
    local item
    for item in "${@:2}"; do
        if [[ $item == "$1" ]]; then return 0; fi
    done
    return 1
}

case $#:${1:-} in
    0:) chosen=("${standard_suites[@]}") ;;
    1:--all) chosen=("${standard_suites[@]}" "${slow_suites[@]}") ;;
    *) chosen=("$@") ;;
esac
for suite in "${chosen[@]}"; do
    if ! contains "$suite" "${standard_suites[@]}" "${slow_suites[@]}"; then
        printf '%s\n' "ops/test.sh: there is no suite '$suite'" "usage: ops/test.sh [--all | SUITE...]" \
            "standard suites: ${standard_suites[*]}" "slow suites: ${slow_suites[*]}" >&2
        exit 64
    fi
done
is_chosen() { contains "$1" "${chosen[@]}"; }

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
        echo "== all passed in $SECONDS s (${chosen[*]})${without_upgrade:+, WITHOUT the test of an upgrade}${without_advisories:+, WITHOUT a look at advisories}"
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

declare -A background
# aside NAME COMMAND...: starts work that a later suite needs, while earlier ones wait for their servers.
aside() {
    "${@:2}" >"target/$1.log" 2>&1 &
    background[$1]=$!
}

# Prints the output of that work, and returns its status.
await() {
    local code=0
    wait "${background[$1]}" || code=$?
    tee --append "$test_log" <"target/$1.log"
    return "$code"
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

suite_licences() {
    await deny
    "$deny_tool" --locked check bans licenses sources
}

# cargo-deny clones the database from GitHub, and knows no other place: so git is told to take the given copy instead. Files without a
# history get one for that.
suite_advisories() {
    local at=$PWD/target/advisories copy
    local -a instead=()
    await deny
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

# All is built at once, and so each dependency once. The simulation needs bugs that it can plant, so the other programs have their
# places too, where nobody plants any. What ships is built without them.
export RUSTC_WORKSPACE_WRAPPER=$PWD/ops/lint-and-compile.sh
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

# A failed test does not keep the later suites from running.
run_tests() { cargo_test "$@" | tee --append "$test_log" || failed+=("$current"); }

run_unprivileged() {
    local runner="$runner, '$PWD/ops/unprivileged.sh'"
    run_tests "$@"
}

suite_lints() {
    cargo fmt --all --check
    ops/lint-scripts.sh
    env --unset=RUSTC_WORKSPACE_WRAPPER ops/book.py
}

suite_quick() { run_unprivileged --; }
suite_cli() { run_unprivileged --test cli --test processes --; }

# These tests wait most of their time, so more of them are begun than there are processors.
suite_journeys() { run_tests --test e2e -- --test-threads 4 "${journeys[@]}"; }
suite_e2e() { run_tests --test e2e -- --test-threads 4 "${journeys[@]/#/--skip=}" --skip=large_domain::; }
suite_large-domain() { run_tests --test e2e -- --show-output large_domain::; }

suite_faults() {
    run_tests --test faults -- --test-threads 4 --skip upgrade::
    run_upgrade_tests faults
}

suite_failures() {
    # The grid's quick cells have networks of their own, and mostly wait once their realms are up.
    if is_chosen grid && [[ -z ${PASSQUORUM_GRID:-}${PASSQUORUM_GRID_PREVIOUS:-} ]]; then
        aside grid cargo_test --test failures -- --show-output grid::
    fi
    run_tests --test failures -- --show-output --skip grid::
}

suite_operations() { run_tests --test operations -- --skip upgrade::; }
suite_rig() { run_tests --test rig --; }
suite_laptop() { run_tests --test laptop --; }
suite_window() { run_tests --test window --; }
suite_full-size() {
    PASSQUORUM_FULL_SIZE=yes PROPTEST_CASES=256 run_tests --
    PASSQUORUM_FULL_SIZE=yes run_unprivileged --test cli -- mistakes::no_short
}
suite_year() { PASSQUORUM_FULL_YEAR=vouching PASSQUORUM_EMPLOYEES=200 run_tests --test sites -- --show-output company_year::; }
suite_features() { await features || failed+=("$current"); }
suite_seeds() { await seeds || failed+=("$current"); }

suite_upgrade() { run_upgrade_tests operations; }

# run_upgrade_tests TARGET
run_upgrade_tests() {
    local code=0
    await previous || code=$?
    if ((code == 2)); then
        without_upgrade=yes
        echo "== !!! THE TEST OF AN UPGRADE IS LEFT OUT: this clone does not hold the release before (git fetch --unshallow)" >&2
        return 0
    elif ((code != 0)); then
        return "$code"
    fi
    run_tests --test "$1" -- upgrade::
}

suite_slow-failures() {
    PASSQUORUM_FAILURES=${PASSQUORUM_FAILURES:-all} run_tests --test failures -- --show-output --skip grid::
}

suite_grid() {
    if [[ -n ${background[grid]:-} ]]; then await grid || failed+=("$current"); else run_grid; fi
}
suite_slow-grid() { PASSQUORUM_GRID=all run_grid; }

run_grid() {
    if [[ ${PASSQUORUM_GRID_PREVIOUS:-} == yes ]]; then ops/previous-release.sh; fi
    run_tests --test failures -- --show-output grid::
}

# The suite `e2e` takes the same journey behind nginx.
suite_proxies() {
    local proxy
    ops/rig/install.sh apache2-bin caddy
    for proxy in apache2 caddy haproxy; do
        PASSQUORUM_TEST_PROXY=$proxy run_tests --test e2e -- proxies::
    done
}

# If the early build has failed, the test builds the programs again and shows why.
suite_windows() {
    await windows >/dev/null || true
    ops/windows.sh test || failed+=("$current")
}

# No delay changes a simulated run. Besides the fixed seeds, each commit tries others, and the same ones each time.
run_seeds() {
    local runner="$runner, '$PWD/ops/aside.sh'" commit first code=0
    commit=$(git rev-parse HEAD 2>/dev/null || sha1sum Cargo.lock)
    first=$((16#${commit:0:8}))
    cargo_test --test seeds -- || code=$?
    echo "== fresh seeds of this commit; again with:" \
        "cargo run -p passquorum-simulation --bin simulate -- --seeds $first..$((first + fresh_seeds))"
    ops/aside.sh target/debug/simulate --keep-going --seeds "$first..$((first + fresh_seeds))"
    return "$code"
}

run_chosen() {
    local suite
    for suite in "$@"; do
        if is_chosen "$suite"; then step "$suite" "suite_$suite"; fi
    done
}

step 'install the rig' ops/rig/install.sh
# A wrong format shows before the long build.
run_chosen lints
for suite in "${chosen[@]}"; do
    if ! contains "$suite" lints features licences advisories; then
        step 'build with Clippy' build
        break
    fi
done
if is_chosen upgrade || is_chosen faults; then aside previous ops/aside.sh ops/previous-release.sh; fi
if is_chosen licences || is_chosen advisories; then aside deny prepare_deny; fi
run_chosen "${standard_suites[@]:1}"
if is_chosen features; then aside features ops/aside.sh ops/check-features.sh; fi
if is_chosen windows; then aside windows env CROSS_LINT=yes ops/aside.sh ops/windows.sh build target/windows/early; fi
if is_chosen seeds; then aside seeds run_seeds; fi
run_chosen "${slow_suites[@]}"
completed=yes
