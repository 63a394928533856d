#!/bin/bash
# Takes a user through the example on a demo node, with real PowerShell. Needs pwsh, curl and jq.
# Usage: test.sh PASSQUORUM [PORT]
set -euo pipefail

program=${1:?name the passquorum program, such as target/debug/passquorum}
port=${2:-18443}
pwsh=$(command -v pwsh) || { echo "$0: pwsh is not on the PATH; install PowerShell 7" >&2; exit 2; }
example=$(dirname "$(realpath "$0")")
work=$(mktemp -d)
node=$work/demo/node-1
site=https://127.0.0.1:$port
demo=

start_demo() {
    "$program" demo --nodes 1 --json --dir "$work/demo" --base-port "$port" >"$work/ready" &
    demo=$!
    read -r report <"$work/ready"
}

stop_demo() {
    if [[ -n $demo ]] && kill "$demo"; then wait "$demo" || true; fi
    demo=
}

request() {
    page=$(curl --silent --show-error --location --noproxy '*' --max-time 60 --cacert "$node/keys/authority.crt" \
        --cookie "$work/cookies" --cookie-jar "$work/cookies" "${@:2}" "$site$1")
}

# Sends the page's first form with its hidden fields and one more.
submit() {
    local form=${page#*<main} fields=() field
    form=${form#*<form*action=\"}
    form=${form%%</form>*}
    while read -r field; do
        fields+=(--data-urlencode "$field")
    done < <(grep -o 'type="hidden" name="[^"]*" value="[^"]*"' <<<"$form" | cut -d '"' -f 4,6 --output-delimiter =)
    request "${form%%\"*}" "${fields[@]}" --data-urlencode "$1"
}

# check BADGE EXPECTED
check() {
    request "/self-service/start/$(sed -n 's/^id = "\(.*\)"/\1/p' "$example/check-badge.toml")"
    submit name=alice
    submit "password=$password"
    submit "$(grep -o 'name="[^"]*badge"' <<<"$page" | cut -d '"' -f 2)=$1"
    if [[ $page != *"$2"* ]]; then
        printf '%s\n' "$page" "FAILED: the page for badge $1 lacks: $2" >&2
        exit 1
    fi
    echo "ok: $1: $2"
}

trap 'stop_demo; rm -rf "$work"' EXIT
mkfifo "$work/ready"
start_demo
password=$(jq -r '.accounts[] | select(.user == "alice").password' <<<"$report")
stop_demo
cat >>"$node/node.toml" <<END

[commands]
check_badge = ["/usr/bin/env", "HOME=$work", "POWERSHELL_TELEMETRY_OPTOUT=1", "$pwsh", "-NoProfile", "-NonInteractive",
    "-File", "$example/check-badge.ps1", "-Badges", "$work/badges.csv"]
END
start_demo

"$program" config export --dir "$node" --tree "$work/tree" >/dev/null
cp "$example/check-badge.toml" "$work/tree/policies/everyone/workflows"
sed -i '0,/^workflows = \[/s//&"check-badge",/' "$work/tree/policies/everyone/policy.toml"
"$program" config apply --dir "$node" "$work/tree" >/dev/null

printf '%s\n' Account,Badge alice,B1207 alice,Köln-7 bob,B1300 >"$work/badges.csv"
check b1207 'Badge B1207 is yours.'
check Köln-7 'Badge Köln-7 is yours.'
check B1300 'This badge is not yours.'
rm "$work/badges.csv"
check B1207 PQ-COMMAND-FAILED
