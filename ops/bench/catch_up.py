#!/usr/bin/env python3
"""How soon a site learner 150 ms away catches up with a burst of writes that it missed, from the leader's log.

`ms` runs from the learner's start until the leader knows that it has every entry. `transfer_ms` runs from the first acknowledged entries,
so it leaves out starting and connecting. relay.py limits no bandwidth. PROGRAMS=FOLDER measures programs that are built already.
"""

import argparse
import json
import subprocess
import time
from contextlib import ExitStack, closing
from pathlib import Path

from distance import ROOT, Browser, Realm, Row
from relay import HOST

LEADER, LEARNER = 1, 2
ROUND_TRIP_MS = 150
# Fewer than the log keeps behind a snapshot.
WRITES = 9000
TIMEOUT_SECONDS = 60


def wait_for_entry(browser: Browser, index: int) -> int:
    """Returns the learner's last index, once that is at least `index`."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while time.monotonic() < deadline:
        browser.request("/status")
        reached = next(int(member["applied"] or 0) for member in json.loads(browser.page)["members"] if member["id"] == LEARNER)
        if reached >= index:
            return reached
        time.sleep(0.01)
    raise SystemExit(f"the learner has not reached entry {index}")


def log_position(browser: Browser, name: str) -> int:
    browser.request("/status")
    return int(json.loads(browser.page)["log"][name] or 0)


def measure(realm: Realm, bench: Path) -> Row:
    realm.processes[LEARNER].kill()
    realm.processes[LEARNER].wait()
    target = ["--endpoints", f"https://{HOST}:{realm.port(LEADER)}", "--ca", realm.demo["authority"], "--token", realm.demo["api_token"]]
    subprocess.check_output([bench, "writes", "--system", "passquorum", *target, "--clients", "16", "--requests", str(WRITES)])
    realm.relay.round_trip_ms = ROUND_TRIP_MS
    with closing(Browser(realm.port(LEADER), realm.demo["authority"])) as browser:
        before, last = wait_for_entry(browser, 1), log_position(browser, "last")
        started_at = time.monotonic()
        realm.run(LEARNER)
        wait_for_entry(browser, before + 1)
        first_at = time.monotonic()
        wait_for_entry(browser, last)
        ended_at = time.monotonic()
        if log_position(browser, "purged") > before:
            raise SystemExit("the learner may have received a snapshot: lower WRITES")
    return {
        "measure": "catch_up",
        "entries": last - before,
        "ms": round((ended_at - started_at) * 1000),
        "transfer_ms": round((ended_at - first_at) * 1000),
    }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--quick", action="store_true", help="for all.sh; the benchmark is always quick")
    parser.parse_args()
    programs = Path(subprocess.check_output([ROOT / "ops/bench/programs.sh", "passquorum", "bench"], text=True).strip())
    with ExitStack() as cleanup:
        realm = Realm(programs / "passquorum", cleanup, voters=1, base_port=24410)
        realm.add_learner(LEARNER)
        print(json.dumps(measure(realm, programs / "bench")))


if __name__ == "__main__":
    main()
