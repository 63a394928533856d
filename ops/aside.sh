#!/usr/bin/env bash
# Runs a command in what time the tests leave of the processors. Linux shares them among sessions first, and only within each by
# niceness (sched(7), "The autogroup feature"): so it gets a session of its own, which is as nice as it.
#
#   ops/aside.sh PROGRAM [ARGUMENT...]
set -euo pipefail

exec setsid --wait nice -n 19 bash -c '{ echo 19 >/proc/self/autogroup; } 2>/dev/null || true; exec "$@"' aside "$@"
