#!/usr/bin/env bash
# The helpdesk's search and a bulk task in a large domain, beside ldapsearch and ldapmodify. Needs root, for Samba.
#
#   ops/bench/staff.sh [USERS]              100,000 by default; PROGRAMS=FOLDER measures a program that is built already
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
users=${1:-100000}
bin=$(ops/bench/programs.sh passquorum)/passquorum

work=$(mktemp -d "$PWD/target/bench.XXXXXX")
base=DC=corp,DC=example,DC=test site=https://127.0.0.1:24700 node_pid=''
rig() { RIG_DC_IP=127.0.0.61 RIG_DC_NAME=dc1 ops/rig/samba.sh "$1" "$work/domain"; }
cleanup() {
  [ -z "$node_pid" ] || { kill "$node_pid" && wait "$node_pid" || true; }
  rig down || true
  rm -rf "$work"
}
trap cleanup EXIT
rig restore
ops/rig/crowd.py "$users" "$work/domain"
rig up

pq() { PASSQUORUM_DIR=$work/node "$bin" "$@" >/dev/null; }
pq init --name node-1 --site-address "${site#https://}" --cluster-address 127.0.0.1:24701
"$bin" run --dir "$work/node" >"$work/node.log" 2>&1 &
node_pid=$!
curl -sfk --retry 30 --retry-all-errors --retry-delay 1 "$site/ready" >/dev/null
pq connection set --domain CORP --server ldaps://127.0.0.61 --base $base --authorities "$work/domain/tls/ca.crt" \
  --account svc-sspr@corp.example.test <<<Svc-Passw0rd-sspr1
pq policy add --name Everyone --domain CORP --ou $base
pq config set general.factors.staff.second_factor_roles '[]'
pq access set --site helpdesk --domain CORP --group "CN=SSPR-Helpdesk,OU=Svc,$base"
pq access set --site admin --domain CORP --group "CN=SSPR-Admins,OU=Svc,$base"

page=$work/page
field() { grep -o "name=\"$1\" value=\"[^\"]*" "$page" | head -1 | sed 's/.*value="//'; }
visit() { # path, fields...; prints milliseconds
  local path=$1 form=() one
  shift
  (($# == 0)) || for one in "csrf=$(field csrf)" "$@"; do form+=(--data-urlencode "$one"); done
  curl -skL -b "$work/jar" -c "$work/jar" -o "$page" -w '%{time_total}' "${form[@]}" "$site$path" | awk '{printf "%d\n", $1 * 1000}'
}
sign_in() { { visit "/$1/sign-in" && visit "/$1/sign-in" "name=$2" "password=Start-Passw0rd-${2}1"; } >/dev/null; }
peer() { # program, arguments...; prints milliseconds
  local begin
  begin=$(date +%s%3N)
  # A search ends with an error at its limits of time and size.
  LDAPTLS_CACERT=$work/domain/tls/ca.crt "$1" -x -H ldaps://127.0.0.61 -D svc-sspr@corp.example.test -w Svc-Passw0rd-sspr1 \
    "${@:2}" >/dev/null 2>&1 || [ "$1" = ldapsearch ]
  echo $(($(date +%s%3N) - begin))
}
spread() { sort -n | awk '{v[NR] = $1} END {printf "%s (%s–%s)", v[int((NR + 1) / 2)], v[1], v[NR]}'; }

sign_in helpdesk hugo
search() { # what, typed, filter of the peer
  local _
  : >"$work/ours" >"$work/peer"
  for _ in 1 2 3 4 5; do
    visit /helpdesk/find "name=$2" >>"$work/ours"
    peer ldapsearch -b $base -z 100 -l 5 "(&(sAMAccountType=805306368)$3)" sAMAccountName >>"$work/peer"
  done
  echo "| $1 | $(grep -c 'href="/helpdesk/user/' "$page") | $(spread <"$work/ours") | $(spread <"$work/peer") |"
}
beginning() { echo "(|(givenName=$1*)(sn=$1*)(displayName=$1*)(sAMAccountName=$1*)(mail=$1*))"; }
echo "the first search after a start: $(visit /helpdesk/find name=ali) ms"
begin=$SECONDS before=$(awk '/^RssAnon/ {print $2}' /proc/$node_pid/status)
until visit /helpdesk/find name=ali >/dev/null && grep -q 'new and renamed' "$page"; do
  ((SECONDS - begin < 600)) || { echo 'the node has no address book after ten minutes' >&2; exit 1; }
  sleep 10
done
echo "address book: after at most $((SECONDS - begin)) s, $((($(awk '/^RssAnon/ {print $2}' /proc/$node_pid/status) - before) / 1024)) MB"
echo '| typed | users listed | ours, ms | ldapsearch, ms |'
search 'a logon name' crowd777 '(sAMAccountName=crowd777)'
search 'the beginning of a name' 'ali' "$(beginning ali)"
search 'the beginning of all names' 'cro' "$(beginning cro)"
search 'a part inside a name' 'wd7777' '(|(displayName=*wd7777*)(sAMAccountName=*wd7777*))'
search 'what no user has' 'qqq' '(|(displayName=*qqq*)(sAMAccountName=*qqq*))'

sign_in admin ada
visit /admin/breach >/dev/null
task=("users=$(seq -f 'crowd%g' 1 500)" force_change=on lock=lock 'lock_for=1 day' reason=Benchmark)
echo "dry run for 500 names: $(visit /admin/breach "${task[@]}") ms"
begin=$SECONDS
visit /admin/breach "${task[@]}" "task=$(field task)" "seen=$(field seen)" do=start >/dev/null
id=$(grep -o '/admin/breach/[0-9a-f-]\{36\}' "$page" | head -1 | sed 's|.*/||')
until visit "/admin/breach/$id/progress" >/dev/null && grep -q '500 of 500' "$page"; do
  ((SECONDS - begin < 600)) || { echo 'the task has not ended after ten minutes' >&2; exit 1; }
  sleep 0.5
done
echo "forced change and lock for 500 users: $((SECONDS - begin)) s; $(grep -o 'badge [^<]*' "$page" | sed 's/.*>//')"
for n in $(seq 501 1000); do
  printf 'dn: CN=crowd%d,OU=Crowd,%s\nchangetype: modify\nreplace: pwdLastSet\npwdLastSet: 0\n\n' "$n" $base
done >"$work/changes"
echo "the same change by ldapmodify: $(peer ldapmodify -f "$work/changes") ms"
visit /admin/breach >/dev/null
echo "dry run for an OU of all users: $(visit /admin/breach "ous=OU=Crowd,$base" force_change=on reason=Benchmark) ms;" \
  "$(grep -o 'These are more than[^.]*\|[0-9]*, of whom' "$page")"
