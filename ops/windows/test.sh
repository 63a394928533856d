# Sourced by ops/windows.sh: filter, agent and client under wine, in a Windows of their own that is removed afterwards.

# Debian's wine cannot start when its randomly placed heap covers the fixed address of Windows' shared user data.
if [[ -z ${WITHOUT_ASLR:-} ]]; then WITHOUT_ASLR=yes exec setarch --addr-no-randomize "$top/ops/windows.sh" test; fi

source "$top/ops/rig/process.sh"
work=$(mktemp --directory)
export WINEPREFIX=$work/wine WINEDLLOVERRIDES='mscoree,mshtml=;wevtutil.exe=n' WINEDEBUG=-all,err+all,+eventlog,fixme+advapi
export RIG_DC_IP=127.0.0.72 RIG_MADE_AT=127.0.0.11
unset DISPLAY WAYLAND_DISPLAY
readonly relay_address=127.0.0.73 base=DC=corp,DC=example,DC=test
# More users than one page of a search holds.
readonly crowd=1100
readonly probe=Zq7-Xv4_Kw9.Jh2-Yg8_Bn5.Tc3-Rm6_Ld1.Fs0-Wp7_Hx4.
readonly folder=$WINEPREFIX/drive_c/ProgramData/passquorum-controller
readonly installed_filter=$WINEPREFIX/drive_c/windows/system32/passquorum_filter.dll
readonly installed_agent="$WINEPREFIX/drive_c/Program Files/passquorum-controller/passquorum-agent.exe"
# Wine has no event log: it prints each event to the standard error of the process.
readonly events=$work/events

# Ends the processes of our Windows. One that was just starting can outlive wine's server.
shut_down() {
    local process
    wineserver --kill || true
    wineserver --wait
    for process in /proc/[0-9]*; do
        if grep --quiet --no-messages --null-data --line-regexp --fixed-strings "WINEPREFIX=$WINEPREFIX" "$process/environ" &&
            [[ $(readlink "$process/exe") == */wine* ]]; then
            kill -KILL "${process#/proc/}" 2>/dev/null || true
        fi
    done
}

finish() {
    local code=$?
    if ((code != 0)); then
        tail -n 30 "$events" >&2 || true
        echo "windows: the last command was: $BASH_COMMAND" >&2
    fi
    if [[ -d $WINEPREFIX ]]; then shut_down; fi
    if [[ -n ${relay:-} ]]; then kill "$relay" || true; wait "$relay" || true; fi
    if [[ -n ${user_relay:-} ]]; then kill "$user_relay" || true; wait "$user_relay" || true; fi
    if [[ -n ${site_server:-} ]]; then kill "$site_server" || true; wait "$site_server" || true; fi
    if [[ -n ${screen:-} ]]; then kill "$screen" || true; wait "$screen" || true; fi
    if [[ -d $work/dc ]]; then "$top/ops/rig/samba.sh" down "$work/dc"; fi
    rm -rf "$work"
    exit "$code"
}
trap finish EXIT

fail() { echo "windows: FAILED: $*" >&2; exit 1; }
windows() { wine "$@" 2>>"$events"; }

# logged NUMBER TEXT
logged() {
    wait_until 60 "event $1 is logged" grep --quiet "ReportEventW.*,0x$(printf %08x "$1")," "$events"
    wait_until 60 "an event says: $2" grep --quiet "eventlog:.*$2" "$events"
}

# The host ends with its input. A daemon that was started after it would hold that open.
unload() {
    if [[ -n ${host:-} ]]; then exec {to_host}>&- {from_host}<&-; wait "$host"; fi
    host=''
}

# load DLL: starts a new host with this filter.
load() {
    unload
    rm -f "$work"/{in,out}
    mkfifo "$work"/{in,out}
    windows "$work/host.exe" "Z:$1" <"$work/in" >"$work/out" &
    host=$!
    exec {to_host}>"$work/in" {from_host}<"$work/out"
}

# answers VERDICT ACCOUNT FULL-NAME PASSWORD [CALLS]: sets `micros`, `heap` and `handle`.
answers() {
    local verdict
    echo "${5:-1}|$2|$3|$4" >&"$to_host"
    read -r -t 300 verdict micros heap handle _ <&"$from_host" || return 2
    [[ $verdict == "$1" ]]
}

expect() { answers "$@" || fail "expected that the filter $1 '$4' for '$2'"; }

# The filter sees a changed file a moment later.
expect_soon() { wait_until 60 "the filter $1 '$4' for '$2'" answers "$@"; }

machines_pass() {
    local account
    for account in '' krbtgt krbtgt_31337 'PC1$'; do expect accepts "$account" '' "$1"; done
}

prepare() {
    export CROSS_LINT=yes
    build "$work/shipped"
    build "$work/planted" --examples --features passquorum-filter/planted-panic,passquorum-agent/without-bind
    x86_64-w64-mingw32-gcc -O2 -Wall -Werror -o "$work/host.exe" "$top/ops/windows/host.c"
    x86_64-w64-mingw32-gcc -O2 -Wall -Werror -shared -static -o "$work/plain.dll" "$top/ops/windows/plain.c"
    mkdir "$WINEPREFIX"
    windows wineboot --init
    # After its first start, wine forgets new services until it is restarted.
    shut_down
    start_screen
    wineserver --persistent
    x86_64-w64-mingw32-gcc -O2 -Wall -Werror -shared -o "$WINEPREFIX/drive_c/windows/system32/bcryptprimitives.dll" \
        "$top/ops/windows/bcryptprimitives.c"
    x86_64-w64-mingw32-gcc -O2 -Wall -Werror -o "$WINEPREFIX/drive_c/windows/system32/wevtutil.exe" "$top/ops/windows/wevtutil.c"
    prepare_packages
}

prepare_filter() {
    stop_now passquorum-agent "$installed_agent"
    windows "$products/$target/windows/examples/corpus.exe" "Z:$folder" >"$work/cases"
    cp "$folder/rules" "$work/corpus-rules"
}

the_filter_needs_only_basic_libraries_of_windows() {
    local others
    x86_64-w64-mingw32-objdump --private-headers "$work/shipped/passquorum_filter.dll" >"$work/headers"
    others=$(sed -n 's/.*DLL Name: //p' "$work/headers" |
        grep -Evi '^(kernel32|ntdll|advapi32|msvcrt|bcryptprimitives|api-ms-win-core-.*)\.dll$' || true)
    [[ -z $others ]] || fail "the filter needs $others"
    grep --quiet 'DLL Name' "$work/headers"
}

the_filter_gives_each_case_of_the_corpus_its_verdict() {
    local verdict account name password
    load "$installed_filter"
    while IFS=$'\t' read -r verdict account name password; do
        expect "$verdict" "$account" "$name" "$password"
    done <"$work/cases"
    logged 100 'a password was refused.*c-breached.*rules: breached'
    if grep --quiet --fixed-strings --file <(cut -f4 "$work/cases") "$events"; then fail "an event has a password"; fi
    expect refuses c-symmetry '' "$(printf %030000d 0)"
    echo "windows: $(wc -l <"$work/cases") cases"
}

the_filter_leaves_no_copy_of_a_password() {
    local copies
    echo wiped >&"$to_host"
    read -r -t 300 copies _ <&"$from_host"
    [[ $copies == 0 ]] || fail "$copies copies of the password are left"
}

the_filter_follows_its_file_and_fails_open_or_closed_without_it() {
    expect accepts eva '' short
    cp "$folder/plain" "$folder/rules"
    expect_soon refuses eva '' short
    machines_pass short
    echo damage >>"$folder/rules"
    expect_soon accepts eva '' short
    logged 110 'failing open.*damaged'
    rm "$folder/rules"
    touch "$folder/fail-closed"
    expect refuses eva '' Glacier-Owl-7
    logged 110 'failing closed.*cannot be read'
    machines_pass short
    expect refuses '' '' "${probe}accept"
    cp "$folder/plain" "$folder/rules"
    expect accepts eva '' Glacier-Owl-7
    # Windows passes no names when it only validates a password.
    expect accepts '' '' "${probe}accept"
    expect refuses '' '' "${probe}refuse"
}

a_panic_fails_open_or_closed_and_the_filter_goes_on() {
    cp "$work/corpus-rules" "$folder/rules"
    expect_soon accepts eva '' planted-panic
    load "$work/planted/passquorum_filter.dll"
    expect refuses eva '' planted-panic
    machines_pass planted-panic
    rm "$folder/fail-closed"
    expect accepts c-length '' planted-panic
    logged 112 'failing open.*has a bug'
    expect refuses c-length '' short
}

many_calls_take_no_more_memory_and_no_handle() {
    local empty former_heap former_handle ours
    cp "$folder/plain" "$folder/rules"
    load "$installed_filter"
    expect accepts krbtgt '' short
    empty=$heap
    expect accepts eva 'Eva Hagen' Glacier-Owl-7 100
    ((heap > empty)) || fail "the host does not see the filter's memory"
    former_heap=$heap former_handle=$handle
    expect accepts eva 'Eva Hagen' Glacier-Owl-7 100000
    echo "windows: after 100,000 calls from $former_heap to $heap bytes, from handle $former_handle to $handle"
    # The thread for events may have started meanwhile. Handles are counted in steps of four.
    ((heap < former_heap + 10000 && handle <= former_handle + 4)) || fail "the filter grows"
    ours=$micros
    expect refuses eva 'Eva Hagen' Glacier-HAGEN-7
    load "$work/plain.dll"
    expect refuses eva 'Eva Hagen' Glacier-HAGEN-7
    expect accepts eva 'Eva Hagen' Glacier-Owl-7 100000
    echo "windows: a call takes $ours microseconds, in C $micros"
}

directory() { "ldb$1" -H "$work/dc/private/sam.ldb" --configfile="$work/dc/etc/smb.conf" "${@:2}"; }

# Starts Samba, and writes rules that the test signs: 20 characters for the group SSPR-Users.
publish() {
    local realm=0a0a0a0a-1111-2222-3333-444444444444 container="CN=rules,CN=One Identity,CN=System,$base" json signature
    "$top/ops/rig/samba.sh" restore "$work/dc"
    "$top/ops/rig/crowd.py" $crowd "$work/dc" >/dev/null
    "$top/ops/rig/samba.sh" up "$work/dc"
    python3 "$top/ops/windows/relay.py" $relay_address "$work/dc/private/ldap_priv/ldapi" &
    relay=$!
    wait_until 60 'the relay answers' ldapsearch -x -H ldap://$relay_address -s base -b ''
    json='{"realm":"'$realm'","container":"'$container'","on_failure":"open","lists":{},"breaches":null,"policies":[
        {"name":"Büro","shadow":false,"scope":{"both":{"ous":[],"groups":["CN=SSPR-Users,OU=People,'$base'"]}},
         "rules":[{"Length":{"min":20,"max":64}}]},
        {"name":"Crowd","shadow":false,"scope":{"both":{"ous":["OU=Crowd,'$base'"],"groups":[]}},"rules":[]}]}'
    openssl ecparam -name prime256v1 -genkey -noout -out "$work/key"
    signature=$(printf 'passquorum: password rules\0%s\n%s' 1 "$json" | openssl dgst -sha256 -sign "$work/key" | base64 -w0)
    printf '%s\n' "dn: $container" 'objectClass: serviceConnectionPoint' \
        "serviceBindingInformation:: $(printf 'pq-rules-1 1 %s\n%s' "$signature" "$json" | base64 -w0)" |
        directory add >/dev/null
    printf '%s\n' "realm = '$realm'" "container = '$container'" \
        "realm_key = '$(openssl pkey -in "$work/key" -pubout -outform DER | tail -c 65 | base64 -w0)'" >"$work/settings"
}

configure() { cat "$work/settings" - <<<"socket = '$1'" >"$folder/agent.toml"; }
service_is() { windows sc query passquorum-agent | grep "STATE.*$1" >/dev/null; }
status_has() { windows "$installed_agent" status | grep "$1" >/dev/null; }

report_has() {
    directory search --scope base --basedn "CN=passquorum-agent,CN=DC1,OU=Domain Controllers,$base" |
        sed --null-data 's/\n //g' | grep "^serviceBindingInformation: .*$1" >/dev/null
}

# start_service PROGRAM
start_service() {
    cp "$1" "$installed_agent"
    windows sc start passquorum-agent >/dev/null
    wait_until 60 'the service runs' service_is RUNNING
}

stop_service() {
    windows sc stop passquorum-agent >/dev/null
    wait_until 60 'the service has stopped' service_is STOPPED
    [[ ! -e $folder/heartbeat ]] || fail "the heartbeat is left"
}

# Wine can neither sign nor seal LDAP.
the_service_starts_and_stops_and_reads_nothing_unsealed() {
    unload
    publish
    configure $RIG_DC_IP
    start_service "$work/shipped/passquorum-agent.exe"
    logged 200 'the agent started'
    logged 220 'demanding s[a-z]* failed'
    [[ -e $folder/heartbeat ]] || fail "there is no heartbeat"
    stop_service
    logged 201 'the agent stopped'
}

without_the_bind_the_service_installs_the_rules_and_reports() {
    configure $relay_address
    load "$installed_filter"
    expect accepts carol '' Glacier-Owl-7
    start_service "$work/planted/passquorum-agent.exe"
    wait_until 60 'the agent reports' report_has '"runs":true,"is_samba":false,"version":".*"filter_is_active":true,"problems":\[\]'
    expect_soon refuses carol '' Glacier-Owl-7
    expect accepts ivan '' short
    (($(grep --count '^"crowd' "$folder/rules") == crowd)) || fail "the agent did not read all pages"
    # The agent writes its report to the directory first, and then the local copy that `status` reads.
    wait_until 60 'the status is good' status_has 'policy: Büro'
    has "$(windows "$installed_agent" selftest)" '7 passed, 0 failed, 0 skipped'
    stop_service
    has "$(windows "$installed_agent" selftest || true)" 'fix: run `sc.exe start passquorum-agent`'
    report_has '"runs":false'
    unload
}

source "$top/ops/windows/client/test.sh"
source "$top/ops/windows/packages.sh"

prepare
for test in \
    "${package_tests[@]}" \
    prepare_filter \
    the_filter_needs_only_basic_libraries_of_windows \
    the_filter_gives_each_case_of_the_corpus_its_verdict \
    the_filter_leaves_no_copy_of_a_password \
    the_filter_follows_its_file_and_fails_open_or_closed_without_it \
    a_panic_fails_open_or_closed_and_the_filter_goes_on \
    many_calls_take_no_more_memory_and_no_handle \
    the_service_starts_and_stops_and_reads_nothing_unsealed \
    without_the_bind_the_service_installs_the_rules_and_reports \
    "${client_tests[@]}" \
    "${removal_tests[@]}"; do
    echo "windows: ${test//_/ }"
    $test
done
echo 'windows: all passed'
