# Sourced by ops/windows/test.sh: the client, in the same Windows and against the same Samba.

readonly drive=$WINEPREFIX/drive_c here=$top/ops/windows/client
readonly state=$drive/ProgramData/passquorum-client programs="$drive/Program Files/passquorum-client"
readonly program='C:\Program Files\passquorum-client\passquorum-windows-client.exe' unbound=$programs/unbound.exe
readonly policy='HKEY_LOCAL_MACHINE\SOFTWARE\Policies\passquorum\SPE' microsoft='HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft'
readonly passwords='{60b78e88-ead8-445c-9cfd-0b87f74ea6cd}' carol=S-1-5-21-1-2-3-1104
readonly carols_guid=01020304-0506-0708-090a-0b0c0d0e0f10 clients_realm=0b0b0b0b-1111-2222-3333-444444444444

# Each argument is a line of a .reg file.
registry() {
    printf '%s\r\n' $'\xef\xbb\xbfWindows Registry Editor Version 5.00' "$@" | iconv -f UTF-8 -t UTF-16LE >"$drive/change.reg"
    windows reg import 'C:\change.reg' >/dev/null
}

set_policy() { registry "[-$policy]" "[$policy]" '"OfflineResetButton"=dword:1' '"LogLevel"="All"' "$@"; }
client() { wine "$program" "$@" 2>&1; }
logon_screen() { windows 'C:\logonui.exe' "$@" | tr -d '\r'; }
has() { grep --quiet --fixed-strings -- "$2" <<<"$1" || fail "expected '$2' in: $1"; }
same() { diff <(echo "$1") - >&2 || fail 'expected the lines with >, and got those with <'; }

# Debian 12's MinGW does not have credentialprovider.h yet.
provider_header() {
    local prefix=$top/target/mingw-headers-12
    if [[ ! -f $prefix/credentialprovider.h ]]; then
        micromamba create --yes --quiet --prefix "$work/headers-12" --override-channels --channel conda-forge --no-deps \
            'mingw-w64-ucrt-x86_64-headers-git=12' >&2
        install -D --target-directory "$prefix" "$work/headers-12/x86_64-w64-mingw32/sysroot/usr/include/credentialprovider.h"
    fi
    echo "$prefix"
}

# Wine's desktop takes its display from the first program that it runs.
start_screen() {
    Xvfb -displayfd 3 -screen 0 1024x768x24 -nolisten tcp -noreset 3>"$work/display" 2>/dev/null &
    screen=$!
    wait_until 60 'the screen is there' test -s "$work/display"
    DISPLAY=:$(<"$work/display")
    export DISPLAY LC_ALL=C.UTF-8
}

# server CLASS LIBRARY
server() {
    printf '%s\n' "[HKEY_LOCAL_MACHINE\\SOFTWARE\\Classes\\CLSID\\$1\\InprocServer32]" "@=\"$2\"" '"ThreadingModel"="Apartment"'
}

# profile SID GUID NAME LOADED
profile() {
    printf '%s\n' "[$microsoft\\Windows NT\\CurrentVersion\\ProfileList\\$1]" "\"Guid\"=\"{$2}\"" \
        "\"LocalProfileLoadTimeHigh\"=dword:$4" '"LocalProfileLoadTimeLow"=dword:0' \
        "[$microsoft\\Windows\\CurrentVersion\\Group Policy\\DataStore\\$1\\0]" "\"szName\"=\"CORP\\\\$3\""
}

prepare_doubles() {
    local compile=(x86_64-w64-mingw32-gcc -Wall -Werror -idirafter "$(provider_header)") lines=()
    "${compile[@]}" -municode -o "$drive/logonui.exe" "$here/logonui.c" -lole32
    "${compile[@]}" -shared -o "$drive/windows/system32/doubles.dll" "$here/doubles.c" -lole32 -loleaut32 -lshlwapi -luuid
    mapfile -t lines < <(server "$passwords" doubles.dll && profile $carol $carols_guid carol 5)
    registry "${lines[@]}" "[$microsoft\\Windows\\CurrentVersion\\Authentication\\Credential Providers\\$passwords]" \
        '[HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Control\Lsa\doubles]'
}

the_provider_needs_no_library_for_networks() {
    local libraries
    libraries=$(x86_64-w64-mingw32-objdump --private-headers "$programs/passquorum_provider.dll" | grep 'DLL Name')
    if grep -Ei 'ws2_32|wldap32|wininet|winhttp|netapi32' <<<"$libraries"; then fail 'the provider needs these'; fi
}

readonly plain_tile="tile of $carol
  field 7, type 5, state 1, options 1: Password
  logs on with typed
  event: field 7 of this tile is cleared
  event: field 7 of this tile has options 8"

readonly separate_tile="tile of nobody
  field 0, type 1, state 3, options 0: Forgot My Password
  field 1, type 3, state 1, options 0: Forgot My Password"

# The tests from here on use an installation that wraps.
one_policy_value_leaves_the_provider_of_windows_alone() {
    registry "[-$policy]" "[$policy]" '"SeparateTileOnly"=dword:1'
    same "$(logon_screen 1)" <<<"$plain_tile"$'\n'"$separate_tile"
}

the_links_are_on_the_wrapped_tile_which_still_logs_on() {
    set_policy '"separatetile"=dword:1' "[$policy\\LinkTexts]" '"de"="Hilfe"' '"en"="Help Ü"' "[$policy\\TileTexts]" '"en-GB"="Tile"'
    same "$(logon_screen 2)" <<END
tile of $carol
  field 7, type 5, state 1, options 1: Password
  field 8, type 3, state 1, options 0: Help Ü
  field 9, type 3, state 1, options 0: Reset my password offline
  logs on with typed
  event: field 7 of this tile is cleared
  event: field 7 of this tile has options 8
tile of nobody
  field 0, type 1, state 3, options 0: Tile
  field 1, type 3, state 1, options 0: Help Ü
  field 2, type 3, state 1, options 0: Reset my password offline
END
    same "$(logon_screen 3)" <<<"$plain_tile"
}

the_ordinary_tile_stays_if_wrapping_fails_or_the_logon_screen_keeps_crashing() {
    local fallback=$plain_tile$'\n'$separate_tile
    registry "[-$policy]" "[$policy]" "\"CredentialProviderGuid\"=\"{$carols_guid}\""
    same "$(logon_screen 1)" <<<"$fallback"
    has "$(<"$state/logon-screen.log")" 'check CredentialProviderGuid'
    registry "[-$policy]" "[$microsoft\\Windows\\CurrentVersion\\Policies\\System]" "\"ExcludedCredentialProviders\"=\"${passwords^^}\""
    same "$(logon_screen 1)" <<<"$fallback"
    registry "[$microsoft\\Windows\\CurrentVersion\\Policies\\System]" '"ExcludedCredentialProviders"=-'
    for _ in 1 2 3; do logon_screen 1 crash; done
    same "$(logon_screen 1)" <<<"$fallback"
    has "$(<"$state/logon-screen.log")" 'error the logon screen did not show the link'
    registry '[-HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Control\passquorum-client]'
}

# point NAME AGE URLS
point() {
    printf '%s\n' "dn: CN=$1,CN=One Identity,CN=System,$base" 'objectClass: serviceConnectionPoint' \
        "keywords: CONFIGURATION.SERVER_URLS=$3" "keywords: CONFIGURATION.TIME_STAMP=$(date -u -d "$2 ago" +%FT%TZ)" \
        "keywords: passquorum.realm=$clients_realm" "keywords: passquorum.offline-key=$("$here/realm.py")" \
        'keywords: passquorum.offline-url=https://pw.example.test' ''
}

# attribute DN NAME
attribute() { directory search --scope base --basedn "$1" "$2" | sed --null-data 's/\n //g' | sed -n "s/^$2: //p"; }

the_client_chooses_its_urls_enrols_and_keeps_its_shortcuts() {
    local status shortcut='Password self-service.url'
    local shortcuts=("$drive/users/Public/Desktop/$shortcut" "$drive/ProgramData/Microsoft/Windows/Start Menu/Programs/$shortcut")
    computer=$(windows hostname | tr -d '\r')
    account="CN=laptop,CN=Computers,$base"
    {
        printf '%s\n' "dn: $account" 'objectClass: computer' "sAMAccountName: $computer\$" ''
        point new '1 minute' https://down.example.test/logon/
        point older '1 hour' https://pw.example.test/logon/
        point stale '2 days' https://stale.example.test/logon/
    } | directory add >/dev/null
    set_policy '"DesktopShortcut"=dword:1' '"StartMenuShortcut"=dword:1' '"RefreshIntervalMinutes"="often"' \
        "[$policy\\SharedSecretReaders]" '"Reader1"="CORP\\svc"'
    # Wine can neither sign nor seal LDAP.
    has "$(client sync "$RIG_DC_IP" || true)" 'demanding s'
    cp "$work/planted/client/passquorum-windows-client.exe" "$unbound"
    has "$(windows "$unbound" sync $relay_address)" 'enrolled for offline reset'
    has "$(attribute "CN=passquorum-offline,$account" keywords)" 'passquorum.client=windows '
    status=$(client status)
    has "$status" 'domain: this computer is in no Active Directory domain'
    has "$status" 'site: https://down.example.test/logon/ https://pw.example.test/logon/'
    has "$status" "enrolled as $computer with realm $clients_realm"
    has "$status" 'RefreshIntervalMinutes: use a number'
    [[ $status != *stale* && $status != *SharedSecretReaders* ]] || fail "unexpected: $status"
    for shortcut in "${shortcuts[@]}"; do has "$(<"$shortcut")" 'URL=https://down.example.test/logon/'; done
    set_policy
    directory del "CN=passquorum-offline,$account" >/dev/null
    has "$(windows "$unbound" sync $relay_address)" 'repaired the enrolment'
    [[ ! -e ${shortcuts[0]} && ! -e ${shortcuts[1]} ]] || fail 'a shortcut is left'
}

a_folder_that_others_can_open_is_refused() {
    chmod o+rwx "$state"
    has "$(client sync $relay_address || true)" 'passquorum-client is open to the account S-1-1-0'
    chmod o-rwx "$state"
}

# Each step of a dialog is a new window. Sets `window`.
is_new_window() {
    local found
    found=$(xdotool search --onlyvisible --name "$1") && [[ $found != "${window:-}" ]] && window=$found
}
next_window() { wait_until 60 "the next window '$1' opens" is_new_window "$1"; }
has_no_window() { ! xdotool search --onlyvisible --name "$1"; }
enter() { xdotool windowfocus --sync "$window" type --delay 0 -- "$1" && xdotool key Return; }

# scan NAME: takes a picture of the window, and reads its QR code into `link`.
scan() {
    xwd -silent -id "$window" | xwdtopnm 2>/dev/null | pnmtopng >"$top/target/screenshots/$1.png" &&
        link=$(zbarimg --quiet --raw --nodbus "$top/target/screenshots/$1.png") || return 1
}

the_link_opens_a_dialog_that_changes_the_cached_logon() {
    local title='Reset my password offline' key response link input
    key=$(attribute "CN=passquorum-offline,$account" keywords | sed -n 's/^passquorum.keys=1;\([^;]*\);.*/\1/p')
    mkdir -p "$top/target/screenshots"
    exec {input}> >(windows 'C:\logonui.exe' 1 click "$title" >"$work/logon-screen")
    next_window "$title"
    wait_until 60 'the logon screen owns the dialog' grep --quiet 'owns a window' "$work/logon-screen"
    enter ivan
    next_window "$title"
    enter 'corp\Carol'
    next_window "$title"
    wait_until 60 'the QR code can be read' scan windows-offline-reset
    wait_until 60 'the dialog has its labels' grep --quiet '^  Challenge' "$work/logon-screen"
    same "$(grep '^  C[oh][ma]' "$work/logon-screen" | tr -d '\r')" <<<$'  Computer:\n  Challenge:'
    has "$link" "https://pw.example.test/self-service/offline?computer=$computer&challenge="
    response=$("$here/realm.py" "$(attribute "$account" objectGUID)" "$key" $carols_guid "${link##*=}" 'Glacier Owl-7')
    enter "${response,,}"
    next_window "$title"
    enter Another-Owl-7
    next_window "$title"
    [[ ! -e $drive/seen ]] || fail 'another password was cached'
    enter 'Glacier Owl-7'
    next_window "$title"
    same "$(<"$drive/seen")" <<<'cached CORP|carol|Glacier Owl-7'
    has "$(<"$state/offline.log")" 'This user has never logged on'
    has "$(<"$state/offline.log")" 'This is not the password'
    if grep --quiet --ignore-case "Owl-7\|$response" "$state"/*; then fail 'a file has a secret'; fi
    exec {input}>&-
    wait_until 60 'the dialog ends with the logon screen' has_no_window "$title"
}

has_inputs() { (($(grep --count input "$work/logon-screen") >= $1)); }

the_window_keeps_the_logon_screen_awake_and_is_owned_by_it() {
    local input lines
    mapfile -t lines < <(server '{8856f961-340a-11d0-a96b-00c04fd705a2}' doubles.dll)
    set_policy '"OverrideUrl"="https://stay.example.test/"' "${lines[@]}"
    exec {input}> >(windows 'C:\logonui.exe' 1 click 'Forgot My Password' 30 >"$work/logon-screen")
    next_window 'Forgot My Password'
    wait_until 60 'the logon screen owns the window' grep --quiet 'owns a window' "$work/logon-screen"
    # WINDOWS_TEST_INPUTS=50 waits four minutes.
    wait_until 600 'the logon screen gets input' has_inputs "${WINDOWS_TEST_INPUTS:-2}"
    [[ $(xdotool search --onlyvisible --name 'Forgot My Password') == "$window" ]] || fail 'the window is gone'
    exec {input}>&-
    wait_until 60 'the window ends with the logon screen' has_no_window 'Forgot My Password'
}

# offline_answer NAME PICTURE TEXT: the dialog logs this text for this name.
offline_answer() {
    local title='Reset my password offline' dialog
    rm -f "$state/offline.log"
    wine "$program" offline 2>>"$events" &
    dialog=$!
    next_window "$title"
    enter "$1"
    next_window "$title"
    xwd -silent -id "$window" | xwdtopnm 2>/dev/null | pnmtopng >"$top/target/screenshots/windows-offline-$2.png"
    xdotool windowfocus --sync "$window" key Escape
    wait "$dialog"
    has "$(<"$state/offline.log")" "$3"
}

only_a_user_whose_logon_is_cached_gets_a_challenge_also_by_a_upn() {
    local lines guid winlogon="[$microsoft\\Windows NT\\CurrentVersion\\Winlogon]"
    printf '%s\n' "dn: CN=u1234,CN=Users,$base" 'objectClass: user' 'sAMAccountName: u1234' \
        'userPrincipalName: First.Last@corp.example' | directory add >/dev/null
    guid=$(attribute "CN=u1234,CN=Users,$base" objectGUID)
    mapfile -t lines < <(profile S-1-5-21-1-2-3-1105 "$guid" u1234 6 && profile S-1-5-21-1-2-3-1106 "${carols_guid/01/06}" oldest 4 &&
        profile S-1-5-21-1-2-3-1107 "${carols_guid/01/07}" guarded 7)
    set_policy "${lines[@]}" "$winlogon" '"CachedLogonsCount"="2"' \
        "[$microsoft\\Windows\\CurrentVersion\\Group Policy\\S-1-5-21-1-2-3-1107\\GroupMembership]" '"Group0"="S-1-5-21-1-2-3-525"'
    offline_answer first.last@corp.example unknown-upn 'never logged on'
    windows "$unbound" sync $relay_address >/dev/null
    offline_answer first.last@corp.example upn 'showed a challenge'
    offline_answer carol second 'showed a challenge'
    offline_answer oldest displaced 'no longer lets this user log on'
    offline_answer guarded protected 'no longer lets this user log on'
}

selftest_says() { has "$(client selftest || true)" "$1"; }

# The site is a TLS server on loopback, whose certificate Windows trusts only after a while.
the_self_test_names_each_fault_with_its_fix() {
    local site=$relay_address:8443 said certificate filter part
    openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=$relay_address -keyout "$work/site.key" -out "$work/site.crt" 2>/dev/null
    set_policy "\"OverrideUrl\"=\"https://$site/\"" '"ToastEnabled"="yes"' \
        "[$microsoft\\Windows NT\\CurrentVersion\\Winlogon]" '"CachedLogonsCount"="0"'
    said=$(client selftest) && fail "it passed: $said"
    for part in 'ok       registration' 'FAILED   service' 'FAILED   settings: ToastEnabled' 'FAILED   domain' 'hybrid join' \
        'fix: check the firewall' 'skipped  certificate' 'ok       enrolment' 'FAILED   cached logon'; do
        has "$said" "$part"
    done
    openssl s_server -quiet -www -accept $site -key "$work/site.key" -cert "$work/site.crt" >/dev/null 2>&1 </dev/null &
    site_server=$!
    wait_until 60 'the site answers' curl --silent --insecure --noproxy '*' --output /dev/null https://$site/
    selftest_says 'fix: add its CA'
    openssl x509 -in "$work/site.crt" -outform DER -out "$work/site.der"
    # A certificate in the registry: property 32, a 1, its length, and its bytes.
    certificate=$(printf '2000000001000000%02x%02x0000' $(($(wc -c <"$work/site.der") % 256)) $(($(wc -c <"$work/site.der") / 256)))
    certificate+=$(od -An -v -tx1 "$work/site.der" | tr -d ' \n')
    registry "[-$policy]" "[$policy]" "\"OverrideUrl\"=\"https://$site/\"" \
        "[$microsoft\\SystemCertificates\\Root\\Certificates\\$(sha1sum "$work/site.der" | cut -c1-40 | tr a-f A-F)]" \
        "\"Blob\"=hex:$(sed 's/../&,/g; s/,$//' <<<"$certificate")"
    windows sc start passquorum-client >/dev/null
    said=$(client selftest) || fail "it failed: $said"
    has "$said" "ok       site: https://$site/ answers with 200"
    has "$said" '6 passed, 0 failed, 3 skipped'
    filter="[$microsoft\\Windows\\CurrentVersion\\Authentication\\Credential Provider Filters\\{7b0f6c52-3d1e-4a8b-9c47-51e2a6d0f303}]"
    registry "$filter" '"Disabled"=dword:1'
    selftest_says 'FAILED   logon screen'
    registry "$filter" '"Disabled"=-'
}

the_dialog_runs_from_right_to_left_in_arabic() {
    local link dialog
    set_policy "[$policy\\OfflineResetTexts]" '"ar"="offline in Arabic"'
    env LC_ALL=ar_EG.UTF-8 wine "$program" offline $carol 2>>"$events" &
    dialog=$!
    next_window 'offline in Arabic'
    enter ''
    next_window 'offline in Arabic'
    wait_until 60 'the QR code can be read' scan windows-offline-reset-arabic
    xdotool windowfocus --sync "$window" key Escape
    wait "$dialog"
}

the_window_tries_each_url_and_way_and_stays_at_the_site() {
    local lines
    rm -f "$drive/seen"
    mapfile -t lines < <(server '{8856f961-340a-11d0-a96b-00c04fd705a2}' doubles.dll)
    set_policy '"EnableProxy"=dword:1' '"ProxyServer"="proxy.example.test:8080"' '"ProxyBypass"="pw.*"' \
        '"ProxyDirectFallback"=dword:1' "${lines[@]}"
    timeout 120 wine "$program" window 2>>"$events"
    same "$(<"$drive/seen")" <<END
allowed https://down.example.test/logon/
refused the page for errors
allowed https://down.example.test/logon/
refused the page for errors
allowed https://pw.example.test/logon/
allowed https://pw.example.test/other?a#b
refused http://pw.example.test/
refused https://pw.example.test:8/
refused https://pw.example.test@other.test/
refused file:///C:/
refused res://ieframe.dll/
refused javascript:x
refused a window
refused a window with a URL
refused a download
refused a menu
refused unseen redirects
refused scripts
refused a dialog
END
    same "$(sed -n 's/.* detail opening //p' "$state/logon-screen.log")" <<END
https://down.example.test/logon/ through proxy.example.test:8080
https://down.example.test/logon/ directly
https://pw.example.test/logon/ directly
END
}

# Without a taskbar, wine shows icons in a window of its own.
has_balloon() { xdotool search --onlyvisible --class explorer.exe; }

has_logged() { [[ -f $1 ]] && grep --quiet "$2" "$1"; }

# reminder_logs USER TEXT: starts the reminder over a connection of this user. Sets `reminder`.
reminder_logs() {
    local address=127.0.0.74 log=$drive/users/$(id -un)/AppData/Local/passquorum-client/reminders.log
    rm -f "$log"
    python3 "$top/ops/windows/relay.py" $address "$RIG_DC_IP" "$work/dc/tls/ca.crt" "$1@corp.example.test" "Start-Passw0rd-${1}1" &
    user_relay=$!
    wait_until 60 'the relay answers' ldapsearch -x -H ldap://$address -s base -b ''
    USERDNSDOMAIN=corp.example.test wine "$unbound" remind $address 2>>"$events" &
    reminder=$!
    wait_until 60 "the reminder logs: $2" has_logged "$log" "$2"
    kill "$user_relay"
    wait "$user_relay" || true
    user_relay=''
}

only_a_user_whom_a_marker_lists_is_reminded() {
    local reminder
    printf '%s\n' "dn: CN=marker,CN=One Identity,CN=System,$base" 'objectClass: serviceConnectionPoint' \
        'keywords: passquorum.reminder' "keywords: passquorum.realm=$clients_realm" \
        "nTSecurityDescriptor: D:P(A;;RP;;;$(attribute "CN=alice,OU=People,$base" objectSid))" | directory add >/dev/null
    reminder_logs bob 'no current marker lists the user'
    if has_balloon; then fail 'a registered user is reminded'; fi
    kill "$reminder"
    reminder_logs alice 'the user must register'
    wait_until 60 'the reminder is shown' has_balloon
    kill "$reminder"
}

readonly client_tests=(
    the_provider_needs_no_library_for_networks
    one_policy_value_leaves_the_provider_of_windows_alone
    the_links_are_on_the_wrapped_tile_which_still_logs_on
    the_ordinary_tile_stays_if_wrapping_fails_or_the_logon_screen_keeps_crashing
    the_client_chooses_its_urls_enrols_and_keeps_its_shortcuts
    a_folder_that_others_can_open_is_refused
    the_link_opens_a_dialog_that_changes_the_cached_logon
    the_dialog_runs_from_right_to_left_in_arabic
    the_window_tries_each_url_and_way_and_stays_at_the_site
    the_window_keeps_the_logon_screen_awake_and_is_owned_by_it
    only_a_user_whose_logon_is_cached_gets_a_challenge_also_by_a_upn
    only_a_user_whom_a_marker_lists_is_reminded
    the_self_test_names_each_fault_with_its_fix
)
