#!/usr/bin/env bash
# How many milliseconds the check adds to a password reset on Samba. Three domains take turns: one without a check, one whose
# check only reads the password, and one with passquorum-check and its agent. That one has 2,000 users, and a policy with the
# rules of the corpus and a list of 45,000 words. Needs root, for Samba; the domains get 127.0.0.61 to 127.0.0.63.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

ops/package/build.sh --package=passquorum-{agent,check,linux,pam,window}
bin=$PWD/target/dist
work=$(mktemp -d)
readonly base=DC=corp,DC=example,DC=test rounds=7 resets=20
readonly container="CN=passquorum-rules,CN=One Identity,CN=System,$base"
readonly names=('no check' 'a check that only reads' 'passquorum-check')
readonly settings=('' 'check password script = cat >/dev/null' "check password script = PASSQUORUM_SYSLOG=$work/syslog $bin/passquorum-check --folder $work/local")

rig() { RIG_DC_IP=127.0.0.6$(($2 + 1)) RIG_MADE_AT=127.0.0.11 RIG_SETTINGS=${settings[$2]} ops/rig/samba.sh "$1" "$work/dc$2"; }
modify() {
    LDAPTLS_CACERT=$work/dc$1/tls/ca.crt ldapmodify -x -H "ldaps://127.0.0.6$(($1 + 1))" \
        -D Administrator@corp.example.test -w Adm1n-Passw0rd-rig1 >/dev/null
}
trap 'for dc in 0 1 2; do rig down $dc; done; rm -rf "$work"' EXIT
for dc in 0 1 2; do
    rig restore $dc
    ops/rig/crowd.py 2000 "$work/dc$dc" >/dev/null
    rig up $dc
done

# What a leader would write, signed with a key of this run.
openssl genpkey -algorithm ec -pkeyopt ec_paramgen_curve:P-256 -out "$work/key"
seq -f 'word%05g' 45000 >"$work/words"
jq --compact-output --join-output --arg container "$container" --rawfile words "$work/words" '{
    realm: "00000000-0000-0000-0000-000000000001", container: $container, on_failure: "closed", breaches: null,
    lists: (.lists | .common += $words),
    policies: [{name: "All", shadow: false, scope: {both: {ous: ["OU=People,DC=corp,DC=example,DC=test", "OU=Crowd,DC=corp,DC=example,DC=test"], groups: []}},
                rules: [.groups[].rules[] | select(has("Breached") | not)]}]}' libs/rules/corpus.json >"$work/rules"
signature=$({ printf 'passquorum: password rules\0%s\n' 1; cat "$work/rules"; } | openssl dgst -sha256 -sign "$work/key" | base64 -w0)
modify 2 <<LDIF
dn: $container
changetype: add
objectClass: serviceConnectionPoint
serviceBindingInformation:: $({ echo "pq-rules-1 1 $signature"; cat "$work/rules"; } | base64 -w0)
LDIF
cat >"$work/agent.toml" <<TOML
realm = "00000000-0000-0000-0000-000000000001"
realm_key = "$(openssl pkey -in "$work/key" -pubout -outform der | tail -c 65 | base64 -w0)"
container = "$container"
folder = "$work/local"
socket = "$work/dc2/private/ldap_priv/ldapi"
TOML
PASSQUORUM_SYSLOG=$work/syslog "$bin/passquorum-agent" --config "$work/agent.toml" once >&2 || true

reset() { # password
    printf 'dn: CN=alice,OU=People,%s\nchangetype: modify\nreplace: unicodePwd\nunicodePwd:: %s\n\n' "$base" \
        "$(printf '"%s"' "$1" | iconv -t utf-16le | base64 -w0)"
}
if reset 'Word31999-Ox4!' | modify 2 2>/dev/null; then echo 'the check does not enforce the rules' >&2; exit 1; fi
for ((n = 0; n < resets; n++)); do reset "Maple-Fox-$((n + 30))!"; done >"$work/resets"
for ((round = 0; round < rounds; round++)); do
    for dc in 0 1 2; do
        begun=${EPOCHREALTIME/./}
        modify $dc <"$work/resets"
        echo $(((${EPOCHREALTIME/./} - begun) / resets)) >>"$work/times$dc"
    done
done
echo '| check password script | median ms for a reset | least | most |'
echo '|---|---|---|---|'
for dc in 0 1 2; do
    sort -n "$work/times$dc" | awk -v name="${names[$dc]}" '{ ms[NR] = $1 / 1000 }
        END { printf "| %s | %.1f | %.1f | %.1f |\n", name, ms[(NR + 1) / 2], ms[1], ms[NR] }'
done
