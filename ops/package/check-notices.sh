#!/usr/bin/env bash
# Fails if the programs contain a crate that the notices do not list.
#
#   ops/package/check-notices.sh NOTICES PROGRAM...
#
# It does not ask cargo, as notices.py does. It reads the source paths that the compiler leaves in a program for panics and backtraces.
set -euo pipefail

if (($# < 2)); then
    sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//;p}' "${BASH_SOURCE[0]}" >&2
    exit 64
fi
export LC_ALL=C
listed=$(awk '$1 == "Component:" { print $2 }' "$1" | sort --unique)
# /rust/deps has the dependencies of the standard library.
if ! linked=$(grep --text --only-matching --no-filename --perl-regexp \
    '/(registry/src/[\w.-]+|rust/deps)/\K[\w-]+?(?=-\d+\.\d+\.\d+)' "${@:2}" | sort --unique); then
    echo "check-notices: found no crate in ${*:2}; name programs that cargo has built" >&2
    exit 1
fi
missing=$(comm -23 <(echo "$linked") <(echo "$listed"))
if [[ -n $missing ]]; then
    echo "check-notices: the notices lack these crates of ${*:2}; correct ops/package/notices.py or notices.toml" >&2
    echo "$missing"
    exit 1
fi
