# Sourced by ops/windows/test.sh: the client, in the same Windows and against the same Samba.

readonly drive=$WINEPREFIX/drive_c here=$top/ops/windows/client
readonly state=$drive/ProgramData/passquorum-client program='C:\client\passquorum-windows-client.exe'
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

# The classes are registered as the install script's table says.
prepare_client() {
    local compile=(x86_64-w64-mingw32-gcc -Wall -Werror -idirafter "$(provider_header)") class list lines=()
    "${compile[@]}" -municode -o "$drive/logonui.exe" "$here/logonui.c" -lole32
    "${compile[@]}" -shared -o "$drive/windows/system32/doubles.dll" "$here/doubles.c" -lole32 -loleaut32 -lshlwapi -luuid
    cp -r "$work/shipped/client" "$drive/client"
    while read -r class list; do
        lines+=("[$microsoft\\Windows\\CurrentVersion\\Authentication\\$list\\$class]")
        mapfile -t -O ${#lines[@]} lines < <(server "$class" 'C:\\client\\passquorum_provider.dll')
    done < <(sed -n "s/^ *'\({.*}\)' = '\(.*\)'$/\1 \2/p" "$here/install.ps1")
    mapfile -t -O ${#lines[@]} lines < <(server "$passwords" doubles.dll)
    registry "${lines[@]}" "[$microsoft\\Windows\\CurrentVersion\\Authentication\\Credential Providers\\$passwords]" \
        '[HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Control\Lsa\doubles]' \
        "[$microsoft\\Windows NT\\CurrentVersion\\ProfileList\\$carol]" "\"Guid\"=\"{$carols_guid}\"" \
        "[$microsoft\\Windows\\CurrentVersion\\Group Policy\\DataStore\\$carol\\0]" '"szName"="CORP\\carol"'
}

the_provider_needs_no_library_for_networks() {
    local libraries
    libraries=$(x86_64-w64-mingw32-objdump --private-headers "$drive/client/passquorum_provider.dll" | grep 'DLL Name')
    if grep -Ei 'ws2_32|wldap32|wininet|winhttp|netapi32' <<<"$libraries"; then fail 'the provider needs these'; fi
}

readonly plain_tile="tile of $carol
  field 7, type 5, state 1, options 1: Password
  logs on with typed
  event: field 7 of this tile is cleared
  event: field 7 of this tile has options 8"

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
    local fallback="$plain_tile
tile of nobody
  field 0, type 1, state 3, options 0: Forgot My Password
  field 1, type 3, state 1, options 0: Forgot My Password"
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
    cp "$work/planted/client/passquorum-windows-client.exe" "$drive/client/unbound.exe"
    has "$(windows 'C:\client\unbound.exe' sync $relay_address)" 'enrolled for offline reset'
    has "$(attribute "CN=passquorum-offline,$account" keywords)" 'passquorum.client=windows '
    status=$(client status)
    has "$status" 'site: https://down.example.test/logon/ https://pw.example.test/logon/'
    has "$status" "enrolled as $computer with realm $clients_realm"
    has "$status" 'RefreshIntervalMinutes: use a number'
    [[ $status != *stale* && $status != *SharedSecretReaders* ]] || fail "unexpected: $status"
    for shortcut in "${shortcuts[@]}"; do has "$(<"$shortcut")" 'URL=https://down.example.test/logon/'; done
    set_policy
    directory del "CN=passquorum-offline,$account" >/dev/null
    has "$(windows 'C:\client\unbound.exe' sync $relay_address)" 'repaired the enrolment'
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
    exec {input}> >(logon_screen 1 click "$title" >/dev/null)
    next_window "$title"
    enter ivan
    next_window "$title"
    enter 'corp\Carol'
    next_window "$title"
    wait_until 60 'the QR code can be read' scan windows-offline-reset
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

a_user_without_a_profile_is_reminded() {
    local reminder log=$drive/users/$(id -un)/AppData/Local/passquorum-client/reminders.log
    local scope='{"allowed_groups":[],"allowed_ous":["CN=Users,'$base'"],"denied_groups":[],"denied_ous":[],"profile_attributes":["comment"]}'
    printf '%s\n' "dn: CN=wine,CN=Users,$base" 'objectClass: user' "sAMAccountName: $(id -un)" '' \
        "dn: CN=_QPMStorageContainer,CN=System,$base" 'objectClass: serviceConnectionPoint' \
        'serviceBindingInformation: {"realm":"'$clients_realm'","policies":[{"requirements":"1","scope":['"$scope]}]}" |
        directory add >/dev/null
    USERDNSDOMAIN=corp.example.test wine 'C:\client\unbound.exe' remind $relay_address 2>>"$events" &
    reminder=$!
    wait_until 60 'the reminder is shown' has_balloon
    has "$(<"$log")" 'the user must register'
    kill "$reminder"
}

readonly client_tests=(
    prepare_client
    the_provider_needs_no_library_for_networks
    the_links_are_on_the_wrapped_tile_which_still_logs_on
    the_ordinary_tile_stays_if_wrapping_fails_or_the_logon_screen_keeps_crashing
    the_client_chooses_its_urls_enrols_and_keeps_its_shortcuts
    a_folder_that_others_can_open_is_refused
    the_link_opens_a_dialog_that_changes_the_cached_logon
    the_dialog_runs_from_right_to_left_in_arabic
    the_window_tries_each_url_and_way_and_stays_at_the_site
    a_user_without_a_profile_is_reminded
)
