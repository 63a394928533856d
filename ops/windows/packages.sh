# shellcheck shell=bash disable=SC2154
# Sourced by ops/windows/test.sh, whose variables it uses: the MSI packages with the real programs. The other tests use what these
# leave installed.

readonly lsa='HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Control\Lsa' with_ours='rassfm\0scecli\0passquorum_filter'
readonly installed_settings='HKLM\SOFTWARE\passquorum\SPE'

# The second release is signed, which also gives its programs other bytes.
prepare_packages() {
    local name
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=test -addext extendedKeyUsage=codeSigning \
        -keyout "$work/code.key" -out "$work/code.crt" 2>/dev/null
    PASSQUORUM_MSI_VERSION=1.0.0 "$top/ops/package/msi.sh" "$work/shipped" "$drive/1" >/dev/null
    PASSQUORUM_MSI_VERSION=1.1.0 "$top/ops/package/msi.sh" "$work/shipped" "$drive/2" \
        -certs "$work/code.crt" -key "$work/code.key" >/dev/null 2>&1
    for name in client controller; do
        mv "$drive"/1/*$name* "$drive/1/$name.msi"
        mv "$drive"/2/*$name* "$drive/2/$name.msi"
        # The same package, with a step that fails after our own, in an installation and in a removal. It then stops no
        # service: wine would start that again before our rollback, and not after it as Windows does.
        for release in 1 2; do
            cp "$drive/$release/$name.msi" "$drive/$release/failing-$name.msi"
            msibuild "$drive/$release/failing-$name.msi" \
                -q "INSERT INTO CustomAction (Action, Type, Source, Target) VALUES ('Fail', 3106, 'TARGETDIR', 'cmd.exe /c exit 1')" \
                -q "INSERT INTO CustomAction (Action, Type, Source, Target) VALUES ('FailRemoval', 3106, 'TARGETDIR', 'cmd.exe /c exit 1')" \
                -q "INSERT INTO InstallExecuteSequence (Action, Condition, Sequence) VALUES ('Fail', 'FAIL', 5850)" \
                -q "INSERT INTO InstallExecuteSequence (Action, Condition, Sequence) VALUES ('FailRemoval', 'FAIL AND REMOVE', 1950)" \
                -q "UPDATE InstallExecuteSequence SET Condition='NOT FAIL' WHERE Action='StopServices'"
        done
    done
    printf '%s\n' "realm = '0a0a0a0a-1111-2222-3333-444444444444'" "container = 'CN=rules'" "socket = '$relay_address'" \
        "realm_key = '$(head -c 65 /dev/zero | tr '\0' '\4' | base64 -w0)'" >"$drive/agent.toml"
    windows reg add "$lsa" /v 'Notification Packages' /t REG_MULTI_SZ /d 'rassfm\0scecli' /f >/dev/null
    prepare_doubles
}

# Through a pipe it would wait for the services that it starts.
msi() { wine msiexec "$@" /qn </dev/null >>"$events" 2>&1; }
installs() { msi "$@" || fail "msiexec $* ended with $?"; }

# Wine does not wait for a service to stop. It then replaces the program at the next start, and says so with 3010.
replaces() {
    msi "$@" || (($? == 3010 % 256)) || fail "msiexec $* failed"
    shut_down
    wineserver --persistent
    wine wineboot </dev/null >>"$events" 2>&1
}

has_ended() {
    windows sc stop "$1" >/dev/null || true
    ! grep --quiet --no-messages --fixed-strings -- "$2" /proc/[0-9]*/maps
}

# stop_now SERVICE PROGRAM: wine would leave a program that still runs.
stop_now() { wait_until 60 "$1 has ended" has_ended "$@"; }

is_refused() { if msi "$@" || (($? == 3010 % 256)); then fail "msiexec $* succeeded"; fi; }
value() { windows reg query "$1" /v "$2" | tr -d '\r' | sed -n 's/.*REG_[A-Z_]* *//p' || true; }
lsa_lists() { same "$(value "$lsa" 'Notification Packages')" <<<"$1"; }
has_service() { windows sc query "$1" | grep STATE >/dev/null; }
is_signed() { osslsigncode verify -CAfile "$work/code.crt" -in "$1" >/dev/null 2>&1; }
is_first() { cmp "$1" "$work/shipped/$2" >&2 || fail "$1 is not of the first release"; }
is_second() { is_signed "$1" || fail "$1 is not of the second release"; }
products() { windows reg query 'HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\Uninstall' /s | grep --count "DisplayName.*$1" || true; }

# has_notices FOLDER PROGRAM...
has_notices() {
    local notices=$1/THIRD-PARTY-NOTICES.txt
    grep --quiet 'MinGW-w64 runtime' "$notices" || fail "$notices is missing, or lacks the C runtime"
    "$top/ops/package/check-notices.sh" "$notices" "${@:2}" >&2 || fail "$notices lacks a crate"
}

has_no_filter() {
    lsa_lists 'rassfm\0scecli'
    if has_service passquorum-agent; then fail 'the service is left'; fi
    [[ ! -e $installed_filter && ! -e $installed_agent && ! -e $folder/agent.toml ]] || fail 'a file is left'
    same "$(products 'password filter')" <<<0
}

has_no_client() {
    same "$(logon_screen 1)" <<<"$plain_tile"
    if has_service passquorum-client; then fail 'the service is left'; fi
    [[ ! -e $programs/passquorum_provider.dll && ! -e $programs/passquorum-windows-client.exe ]] || fail 'a program is left'
    [[ -z $(value "$microsoft\\Windows\\CurrentVersion\\Run" passquorum-client) ]] || fail 'the reminders are left'
    same "$(products 'passquorum client')" <<<0
}

a_failed_installation_of_the_filter_says_why_and_is_rolled_back() {
    is_refused /i 'C:\1\controller.msi'
    logged 230 'agent.toml is missing'
    has_no_filter
    is_refused /i 'C:\1\failing-controller.msi' 'SETTINGS=C:\agent.toml' FAIL=1
    has_no_filter
}

the_filter_is_installed_upgraded_and_removed() {
    touch "$drive/protected"
    installs /i 'C:\1\controller.msi' 'SETTINGS=C:\agent.toml'
    lsa_lists "$with_ours"
    logged 231 'LSA protection is on'
    has "$(windows "$installed_agent" selftest || true)" 'fix: have Microsoft sign the filter'
    rm "$drive/protected"
    has "$(windows "$installed_agent" selftest || true)" 'fix: restart Windows'
    is_first "$installed_filter" passquorum_filter.dll
    has_notices "${installed_agent%/*}" "$installed_agent" "$installed_filter"
    is_signed "$drive/2/controller.msi" || fail 'the package has no valid signature'
    sed s/CN=rules/CN=other/ "$drive/agent.toml" >"$drive/2/agent.toml"
    replaces /i 'C:\2\controller.msi'
    is_second "$installed_filter"
    is_second "$installed_agent"
    lsa_lists "$with_ours"
    cmp "$drive/2/agent.toml" "$folder/agent.toml"
    rm "$drive/2/agent.toml"
    wait_until 60 'the service runs' service_is RUNNING
    same "$(products 'password filter')" <<<1
    stop_now passquorum-agent "$installed_agent"
    installs /x 'C:\2\controller.msi'
    has_no_filter
    [[ ! -e $folder ]] || fail 'the folder is left'
}

# It begins with what install.ps1 of the earlier releases did. The downgrade is tried here, since wine forgets the upgrade code of a
# package that has replaced another.
the_package_takes_over_a_filter_from_the_script_and_refuses_a_downgrade() {
    mkdir -p "${installed_agent%/*}"
    mkdir --mode 700 "$folder"
    cp "$work/shipped/passquorum-agent.exe" "$installed_agent"
    cp "$work/shipped/passquorum_filter.dll" "$installed_filter"
    cp "$drive/agent.toml" "$folder"
    windows sc create passquorum-agent binPath= '"C:\Program Files\passquorum-controller\passquorum-agent.exe" run' start= auto >/dev/null
    windows sc start passquorum-agent >/dev/null
    windows reg add "$lsa" /v 'Notification Packages' /t REG_MULTI_SZ /d "$with_ours" /f >/dev/null
    replaces /i 'C:\2\controller.msi'
    is_refused /i 'C:\1\controller.msi'
    is_second "$installed_filter"
    is_second "$installed_agent"
    lsa_lists "$with_ours"
    cmp "$drive/agent.toml" "$folder/agent.toml"
}

a_failed_installation_of_the_client_is_rolled_back() {
    is_refused /i 'C:\1\client.msi' SELFSERVICEURL=pw.example.test
    is_refused /i 'C:\1\client.msi' OFFLINERESETBUTTON=yes
    is_refused /i 'C:\1\failing-client.msi' FAIL=1
    has_no_client
}

the_client_is_installed_beside_the_provider_of_windows_and_keeps_its_settings() {
    local tiles="$plain_tile
$separate_tile
  field 2, type 3, state 1, options 0: Reset my password offline"
    installs /i 'C:\1\client.msi' SELFSERVICEURL=https://pw.example.test/logon/ OFFLINERESETBUTTON=1
    same "$(logon_screen 1)" <<<"$tiles"
    wait_until 60 'the service logs' grep --quiet --no-messages 'in no Active Directory domain' "$state/sync.log"
    touch "$state/kept"
    is_first "$programs/passquorum_provider.dll" client/passquorum_provider.dll
    has_notices "$programs" "$programs"/{passquorum_provider.dll,passquorum-windows-client.exe}
    replaces /i 'C:\2\client.msi'
    is_second "$programs/passquorum_provider.dll"
    is_second "$programs/passquorum-windows-client.exe"
    same "$(logon_screen 1)" <<<"$tiles"
    has "$(client status)" 'site: https://pw.example.test/logon/'
    [[ -e $state/kept ]] || fail 'the upgrade has removed the keys'
    same "$(products 'passquorum client')" <<<1
    stop_now passquorum-client "$programs/passquorum-windows-client.exe"
    installs /x 'C:\2\client.msi'
    has_no_client
    [[ ! -e $state && ! -e $programs ]] || fail 'a folder is left'
}

the_package_takes_over_a_client_from_the_script_and_refuses_a_downgrade() {
    local lines=() class list task=$drive/windows/system32/tasks/passquorum-client
    mkdir "$programs"
    cp "$work"/shipped/client/passquorum* "$programs"
    for class in '1 Credential Providers' '2 Credential Providers' '3 Credential Provider Filters'; do
        list=${class#* } class="{7b0f6c52-3d1e-4a8b-9c47-51e2a6d0f30${class%% *}}"
        lines+=("[$microsoft\\Windows\\CurrentVersion\\Authentication\\$list\\$class]")
        mapfile -t -O ${#lines[@]} lines < <(server "$class" 'C:\\Program Files\\passquorum-client\\passquorum_provider.dll')
    done
    registry "${lines[@]}"
    echo '<Task version="1.2" xmlns="http://schemas.microsoft.com/windows/2004/02/mit/task"><Actions><Exec><Command>run</Command></Exec></Actions></Task>' >"$drive/task.xml"
    windows schtasks /create /xml 'C:\task.xml' /tn passquorum-client
    [[ -e $task ]] || fail 'the test has made no task'
    logon_screen 1 >"$work/before"
    has "$(<"$work/before")" 'field 8, type 3'
    replaces /i 'C:\2\client.msi'
    is_refused /i 'C:\1\client.msi'
    is_second "$programs/passquorum_provider.dll"
    same "$(logon_screen 1)" <"$work/before"
    same "$(value "$installed_settings" SeparateTileOnly)" <<<0x0
    [[ ! -e $task ]] || fail 'the task is left'
    # Its syncs would run between those of the tests.
    stop_now passquorum-client "$programs/passquorum-windows-client.exe"
}

both_packages_remove_what_was_made_in_use() {
    set_policy '"DesktopShortcut"=dword:1'
    windows "$unbound" sync "$relay_address" >/dev/null
    rm "$unbound"
    stop_now passquorum-client "$programs/passquorum-windows-client.exe"
    installs /x 'C:\2\client.msi'
    has_no_client
    [[ ! -e $state && ! -e $programs && -z $(ls "$drive/users/Public/Desktop") ]] || fail 'a file is left'
    stop_now passquorum-agent "$installed_agent"
    installs /x 'C:\2\controller.msi'
    has_no_filter
    # A filter that LSA has loaded still reads this folder.
    [[ -d $folder && -z $(ls "$folder") ]] || fail 'the folder is gone, or not empty'
}

# Windows Installer also puts the former files back. Wine keeps no copy of them, and loses track of the package: so this comes last.
a_failed_upgrade_or_removal_of_the_filter_leaves_its_entry_and_its_settings() {
    local failing
    installs /i 'C:\1\failing-controller.msi' 'SETTINGS=C:\agent.toml'
    sed "s/CN=rules/CN=other/" "$drive/agent.toml" >"$drive/2/agent.toml"
    for failing in '/x C:\1\failing-controller.msi' '/i C:\2\failing-controller.msi'; do
        stop_now passquorum-agent "$installed_agent"
        is_refused "${failing% *}" "${failing#* }" FAIL=1
        lsa_lists "$with_ours"
        cmp "$drive/agent.toml" "$folder/agent.toml"
    done
}

# shellcheck disable=SC2034
readonly removal_tests=(
    both_packages_remove_what_was_made_in_use
    a_failed_upgrade_or_removal_of_the_filter_leaves_its_entry_and_its_settings
) package_tests=(
    a_failed_installation_of_the_filter_says_why_and_is_rolled_back
    the_filter_is_installed_upgraded_and_removed
    the_package_takes_over_a_filter_from_the_script_and_refuses_a_downgrade
    a_failed_installation_of_the_client_is_rolled_back
    the_client_is_installed_beside_the_provider_of_windows_and_keeps_its_settings
    the_package_takes_over_a_client_from_the_script_and_refuses_a_downgrade
)
