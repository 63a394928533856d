#!/usr/bin/env bash
# Builds the programs that a benchmark needs, and prints their folder. With PROGRAMS=FOLDER it only checks that they are there.
#
#   ops/bench/programs.sh (passquorum | bench | fill-users)...
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
mkdir -p target
folder=$(realpath --canonicalize-missing "${PROGRAMS:-target/dist}")

for program in "$@"; do
    case $program in
        passquorum) selection=(--package passquorum) ;;
        # In one build with the node, it would add features to hyper-util, tower and cookie, and so change the node.
        bench) selection=(--package passquorum-tests --bin bench) ;;
        # It adds no feature to the node's dependencies, so it links the crates that are compiled already.
        fill-users) selection=(--package passquorum --package passquorum-fill-users) ;;
        *) echo "$program: use passquorum, bench or fill-users" >&2; exit 64 ;;
    esac
    [[ -n ${PROGRAMS:-} ]] || ops/package/build.sh "${selection[@]}" >&2
    [[ -x $folder/$program ]] || { echo "$folder/$program is missing: put it there, or unset PROGRAMS to build it" >&2; exit 1; }
done
echo "$folder"
