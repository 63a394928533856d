#!/usr/bin/env bash
# Two replicating controllers of the domain of samba.sh, from a cache: a join takes much longer than a copy.
#
#   samba-pair.sh restore DIR    put the controllers in DIR/dc1 and DIR/dc2; makes the cache when there is none
#
# RIG_FIRST_DC_IP and RIG_SECOND_DC_IP are their addresses. The domain's DNS has them, so each pair of addresses has a
# cache of its own. Start and stop each controller with samba.sh. They already know each other as partners, so they
# can run without the services kcc and dnsupdate, which start a Python program every few seconds.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/process.sh"

if (($# != 2)) || [[ $1 != restore ]]; then
    sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//;p}' "${BASH_SOURCE[0]}" >&2
    exit 64
fi
dir=$(realpath --canonicalize-missing "$2")
first_ip=${RIG_FIRST_DC_IP:?the address of dc1}
second_ip=${RIG_SECOND_DC_IP:?the address of dc2}
cache=${RIG_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/passquorum-rig}
key=$(cat "$here"/{samba,seed,samba-pair}.sh <(echo "$first_ip $second_ip") | sha256sum | cut -c1-16)
file=$cache/pair-$key.tar

first() { RIG_DC_IP=$first_ip "$here/samba.sh" "$1" "$work/dc1"; }
second() { RIG_DC_IP=$second_ip RIG_DC_NAME=dc2 RIG_FIRST_DC=$work/dc1 "$here/samba.sh" "$1" "$work/dc2"; }

# has_partner NAME: whether that controller fetches the domain's changes from the other one, and notifies it of its own.
has_partner() {
    local found
    found=$(ldbsearch -H "$work/$1/private/sam.ldb" -s base repsFrom repsTo) || return 1
    [[ $found == *repsFrom:* && $found == *repsTo:* ]]
}

make_cache() (
    work=$(mktemp --directory)
    trap 'second down; first down; rm -rf "$work"' EXIT
    first restore
    first up
    second join
    wait_until 180 "dc1 replicates with dc2" has_partner dc1
    wait_until 180 "dc2 replicates with dc1" has_partner dc2
    second down
    first down
    tar --create --directory "$work" --exclude './dc?/run' --exclude './dc?/log' --warning no-file-ignored \
        --file "$file.$$" ./dc1 ./dc2
    mv "$file.$$" "$file"
)

if [[ -e $dir/dc1 || -e $dir/dc2 ]]; then
    echo "rig: $dir holds controllers already: stop and remove them first" >&2
    exit 1
fi
mkdir -p "$cache" "$dir"
# Only one process builds the cache. The others wait and then use it.
exec {lock}>"$file.lock"
flock "$lock"
[[ -e $file ]] || make_cache
flock --unlock "$lock"
tar --extract --directory "$dir" --file "$file"
