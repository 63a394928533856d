#!/usr/bin/env bash
# Is the engine the limit? The log writer's pattern on the journal and on sled behind the same trait, and as plain appends with
# fdatasync to a preallocated file: the floor that the disk sets. In turns, in short rounds.
#
#   ops/bench/engines.sh [--quick] [--markdown]     45 seconds; --quick: 9
. "$(dirname "$0")/common.sh"

seconds=5
if [ -n "$quick" ]; then seconds=1; fi
ops/package/build.sh --package passquorum-storage --example engines
target/dist/examples/engines "$work" $seconds | row
print_markdown
