#!/usr/bin/env bash
# Reports over 1,000,000 entries of 100,000 users, embedded and in PostgreSQL, beside one query of psql that counts the same.
#
#   ops/bench/reports.sh [ENTRIES]          PROFILE=release builds faster than the packaged program's profile
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
profile=${PROFILE:-dist}
# The date is that of ops/package/build.sh, whose libraries would otherwise be compiled again.
SOURCE_DATE_EPOCH=0 cargo build --quiet --profile "$profile" --locked -p passquorum-history --example fill

# PostgreSQL's own user has to reach its folder.
work=$(mktemp --directory)
chmod 755 "$work"
export RIG_LISTEN=127.0.0.1:24732 RIG_SECRET=Bench-Passw0rd-1 RIG_DATABASE=one
trap 'ops/rig/postgres.sh down "$work/postgres"; rm -rf "$work"' EXIT
ops/rig/postgres.sh up "$work/postgres"

PGPASSWORD=$RIG_SECRET "${CARGO_TARGET_DIR:-target}/$profile/examples/fill" "$work/history.sqlite" "${1:-1000000}" \
  $RIG_LISTEN one passquorum "$work/postgres/ca.crt"
TIMEFORMAT='psql: the most helped users of all days in %R s'
time RIG_SQL="SELECT subject, count(*) FROM passquorum_entries WHERE actor = 'helpdesk' AND outcome = 'success'
  AND event IN ('password.reset', 'account.unlock') GROUP BY subject ORDER BY 2 DESC LIMIT 100" \
  ops/rig/postgres.sh sql "$work/postgres" | wc --lines
du -m --summarize "$work/history.sqlite" "$work/postgres/data/base"
