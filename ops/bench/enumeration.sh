#!/usr/bin/env bash
# Can a stranger tell who exists? Forgot my password for names of six kinds, judged by statistical tests.
#
#   ops/bench/enumeration.sh [--quick] [--methods [--standard | --migration]] [--keep FILE]   as root, for Samba
#   ops/bench/enumeration.sh [--quick] --methods (--inside | --outside) [--call | --closed] [--keep FILE]
#   ROUND_TRIP_MS=150 ops/bench/enumeration.sh ...                                            with nodes that far apart
#
# Three nodes behind HAProxy. Each of 60 names of a kind is tried seven times with wrong answers, in random order, each time
# from another address: five tries until the name is locked, and two more. told_apart.py compares what came back.
# With --methods each name is tried once with each other method, and registered users have every factor.
# --standard then gives the policy that preset. With --migration questions still work, and some users have nothing else.
# --inside and --outside add rules by location to the preset standard. --call then tries five wrong numbers on the page for callers.
# With --closed the users' policy closes the reset outside, while a second policy leaves it open.
location='' variant='' preset='' keep='' rounds=(--tries 7) at_once=8
options=()
while (($# > 0)); do
  case $1 in
    --keep) keep=$(realpath --canonicalize-missing "$2"); shift ;;
    --standard | --migration) preset=${1#--} ;;
    --inside | --outside) location=${1#--} ;;
    --call | --closed) variant=${1#--} ;;
    --methods) rounds=(--methods) at_once=16 ;;
    *) options+=("$1") ;;
  esac
  shift
done
if [ -n "$location$variant" ]; then
  if [ -z "$location" ] || [ "${rounds[*]}" != --methods ] || [ "$preset" = migration ]; then
    echo 'use --methods (--inside | --outside) [--call | --closed], without --migration' >&2
    exit 64
  fi
  preset=standard
fi
source "$(dirname "${BASH_SOURCE[0]}")/common.sh" "${options[@]}"
source "$root/ops/bench/proxied.sh"
source "$root/ops/bench/domain.sh"
last=${quick:+07}; last=${last:-59}

start_domain 599 499
start_served_realm
if [ "${rounds[*]}" = --methods ]; then
  source "$root/ops/bench/factors.sh"
  give_numbers $(seq 100 1$last) $(seq 300 3$last) $(seq 400 4$last) $(seq 500 5$last)
  if [ "$preset" = migration ]; then
    people register --people "10-$((10 + 10#$last))" --fate registered "${service[@]}"
    more=",questions-only=crowd:10-$((10 + 10#$last))"
  fi
  offer_factors
fi
people register --people 100-1$last --fate registered "${service[@]}"
people register --people 300-3$last --fate locked "${service[@]}"
people register --people 400-4$last --fate disabled "${service[@]}"
if [ "${rounds[*]}" = --methods ]; then
  if [ -n "$preset" ]; then apply_preset "$preset"; else reset_by_every_method; fi
  rounds+=("$(joined "${methods[@]}")")
fi
[ -z "$location" ] || place_visitors "$location" "$variant"
[ "$variant" != call ] || rounds=(--numbers 5)
people visits "${rounds[@]}" --at-once "$at_once" --kinds "registered=crowd:100-1$last,unregistered=crowd:200-2$last,locked=crowd:300-3$last,\
disabled=crowd:400-4$last,unserved=crowd:500-5$last,unknown=ghost:100-1$last${more:-}" > "$work/visits.jsonl"
[ -z "$keep" ] || cp "$work/visits.jsonl" "$keep"
ops/bench/told_apart.py "$work/visits.jsonl"
