#!/usr/bin/env python3
"""The requests of a reset when the nodes are far apart, beside the minimum that their commits need.

Each node listens behind a relay on loopback that delays every byte. `leader` and `follower` are two of three voters at three sites;
`learner` is a site learner far from the only voter. `ms` is the median of three resets by app. `minimum_ms` is the time without
a delay plus the rounds of docs/data-centres.md, rounded to the time grid where that applies. PROGRAMS=FOLDER measures a program that is
built already.
"""

import argparse
import base64
import hmac
import http.client
import json
import re
import ssl
import statistics
import subprocess
import tempfile
import time
import uuid
from collections.abc import Iterator
from contextlib import ExitStack, closing, suppress
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import urlencode

from relay import HOST, Relay

ROOT = Path(__file__).resolve().parents[2]
CLUSTER_PORT_OFFSET = 100
LISTEN_PORT_OFFSET = 150
GRID_MS = 250
START_PATH = "/self-service/start/"
STEP_PATH = "/self-service/step"
PEOPLE = "OU=People,DC=demo,DC=example"
NEW_PASSWORD = "Maple-Harbour-Tulip-47"
# A code works once, so each reset has a user of its own.
RESETS = 100

Row = dict[str, str | float]


class Step(NamedTuple):
    name: str
    rounds: int = 0
    is_on_grid: bool = False

    def minimum_ms(self, near_ms: float, round_ms: int) -> float:
        wait = self.rounds * round_ms
        return near_ms + (wait - wait % GRID_MS if self.is_on_grid else wait)


STEPS = [
    Step("name", rounds=1, is_on_grid=True),
    Step("code page"),
    Step("code", rounds=2, is_on_grid=True),
    Step("password page"),
    Step("password", rounds=2),
    Step("last page"),
]


def app_code(key: str, steps_ahead: int) -> str:
    digest = hmac.digest(base64.b32decode(key), (int(time.time()) // 30 + steps_ahead).to_bytes(8), "sha1")
    return f"{(int.from_bytes(digest[digest[-1] & 15 :][:4]) & 0x7FFFFFFF) % 1_000_000:06}"


class Browser:
    def __init__(self, port: int, ca: str) -> None:
        self.connection = http.client.HTTPSConnection(HOST, port, timeout=30, context=ssl.create_default_context(cafile=ca))
        self.cookies: dict[str, str] = {}
        self.page = ""

    def close(self) -> None:
        self.connection.close()

    def request(self, path: str, form: dict[str, str] | None = None) -> float:
        """Gets a page or sends its form, and returns the milliseconds."""
        hidden = dict(re.findall(r'name="(csrf|step)" value="([^"]*)"', self.page))
        headers = {"Cookie": "; ".join(self.cookies.values()), "Content-Type": "application/x-www-form-urlencoded"}
        started_at = time.monotonic()
        self.connection.request("POST" if form else "GET", path, urlencode(hidden | form) if form else None, headers)
        response = self.connection.getresponse()
        self.page = response.read().decode()
        elapsed = time.monotonic() - started_at
        if response.status >= http.HTTPStatus.BAD_REQUEST:
            raise ConnectionError(f"{path} answered {response.status} {set(re.findall('PQ-[A-Z-]+', self.page))}")
        for cookie in response.headers.get_all("Set-Cookie") or []:
            self.cookies[cookie.split("=")[0]] = cookie.split(";")[0]
        return elapsed * 1000

    def submit(self, path: str, form: dict[str, str]) -> list[float]:
        """The milliseconds of a form and of the page after it."""
        return [self.request(path, form), self.request(STEP_PATH)]

    def start(self, task: str, user: str) -> list[float]:
        self.request(START_PATH + task)
        return self.submit(START_PATH + task, {"name": user})


class Realm:
    """A demonstration realm whose nodes are started again behind the relay."""

    def __init__(self, program: Path, cleanup: ExitStack, voters: int, base_port: int) -> None:
        self.program = program
        self.cleanup = cleanup
        self.base_port = base_port
        self.relay = Relay()
        self.processes: dict[int, subprocess.Popen[bytes]] = {}
        self.folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="bench.", dir=ROOT / "target")))
        command = [str(program), "demo", f"--dir={self.folder}", f"--base-port={base_port}", f"--nodes={voters}", "--json"]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as demo:
            report = demo.stdout.readline() if demo.stdout else ""
            demo.terminate()
        if not report:
            raise SystemExit("the demonstration realm did not start")
        self.demo: dict[str, Any] = json.loads(report)
        self.users = self.add_users()
        for node in range(1, voters + 1):
            self.start(node)
        for node in range(1, voters + 1):
            self.wait_until_ready(node)
        self.use_standard_preset()

    def add_users(self) -> list[str]:
        """Copies of the first account."""
        path = self.folder / "directory.json"
        directory = json.loads(path.read_text())
        first, names = directory["users"][0], [f"user{number}" for number in range(RESETS)]
        for name in names:
            own = {"guid": str(uuid.uuid4()), "dn": f"CN={name},{PEOPLE}", "account": name, "upn": f"{name}@demo.example"}
            directory["users"].append(first | own | {"profile": None})
        path.write_text(json.dumps(directory))
        return names

    def use_standard_preset(self) -> None:
        path = self.folder / "config.json"
        subprocess.check_output(self.command(1, "policy", "add", "--name=Apps", "--domain=DEMO", f"--ou={PEOPLE}", "--preset=standard"))
        subprocess.check_output(self.command(1, "config", "export", str(path)))
        config = json.loads(path.read_text())
        config["policies"].reverse()
        path.write_text(json.dumps(config))
        subprocess.check_output(self.command(1, "config", "import", str(path)))

    def port(self, node: int) -> int:
        return self.base_port + node - 1

    def command(self, node: int, *arguments: str) -> list[str]:
        return [str(self.program), *arguments, f"--dir={self.folder}/node-{node}"]

    def start(self, node: int) -> None:
        port = self.port(node) + LISTEN_PORT_OFFSET
        settings = self.folder / f"node-{node}/node.toml"
        settings.write_text(settings.read_text().replace("\n[cluster]\n", f'\n[cluster]\nlisten = "{HOST}:{port}"\n'))
        self.relay.start(self.port(node) + CLUSTER_PORT_OFFSET, port)
        self.run(node)

    def run(self, node: int) -> None:
        with (self.folder / f"node-{node}.log").open("w") as log:
            process = self.cleanup.enter_context(subprocess.Popen(self.command(node, "run"), stdout=log, stderr=log))
        self.cleanup.callback(process.kill)
        self.processes[node] = process

    def wait_until_ready(self, node: int) -> None:
        for _ in range(300):
            with suppress(OSError), closing(Browser(self.port(node), self.demo["authority"])) as browser:
                browser.request("/ready")
                return
            time.sleep(0.1)
        raise SystemExit(f"node {node} is not ready:\n" + (self.folder / f"node-{node}.log").read_text())

    def add_learner(self, node: int) -> None:
        output = subprocess.check_output(self.command(1, "token", "create", "--role=site-learner"), text=True)
        join = self.command(node, "join", "--name=learner", f"--server=https://{HOST}:{self.port(1)}", "--token=-")
        join += [f"--site-address={HOST}:{self.port(node)}", f"--cluster-address={HOST}:{self.port(node) + CLUSTER_PORT_OFFSET}"]
        token = max(output.split(), key=len)
        subprocess.check_output(join, input=token, text=True)
        with (self.folder / f"node-{node}/node.toml").open("a") as settings:
            settings.write(f'\n[demo]\ndirectory = "{self.folder}/directory.json"\n')
        self.start(node)
        self.wait_until_ready(node)

    def leader(self) -> int:
        return int(json.loads(subprocess.check_output(self.command(1, "status", "--json")))["leader"])

    def add_app(self, node: int, user: str) -> str:
        """Returns its key."""
        with closing(Browser(self.port(node), self.demo["authority"])) as browser:
            browser.start("register", user)
            browser.submit(STEP_PATH, {"password": self.demo["accounts"][0]["password"]})
            browser.submit(STEP_PATH, {"add-app": "on"})
            key: str = re.findall(r'id="key"[^>]*>([^<]*)', browser.page)[0].replace(" ", "")
            browser.submit(STEP_PATH, {"code": app_code(key, 0)})
            browser.submit(STEP_PATH, {"kept": "on"})
        return key

    def reset(self, node: int, round_trip_ms: int) -> list[float]:
        """The milliseconds of each of STEPS."""
        user = self.users.pop()
        self.relay.round_trip_ms = 0
        key = self.add_app(node, user)
        self.relay.round_trip_ms = round_trip_ms
        with closing(Browser(self.port(node), self.demo["authority"])) as browser:
            times = browser.start("forgot-password", user)
            times += browser.submit(STEP_PATH, {"code": app_code(key, 1)})
            times += browser.submit(STEP_PATH, {"new": NEW_PASSWORD, "confirm": NEW_PASSWORD})
            if "Your password has been changed" not in browser.page:
                raise SystemExit(f"the reset did not succeed:\n{browser.page}")
        return times

    def median_times(self, node: int, round_trip_ms: int) -> list[float]:
        return [statistics.median(times) for times in zip(*(self.reset(node, round_trip_ms) for _ in range(3)), strict=True)]


def measure(realm: Realm, place: str, node: int, distances: list[int]) -> Iterator[Row]:
    leader = realm.leader()
    near = realm.median_times(node, 0)
    for distance in [0, *distances]:
        times = realm.median_times(node, distance) if distance else near
        if realm.leader() != leader:
            raise SystemExit("the leader has changed: run the benchmark again on an idle host")
        round_ms = distance * (2 if place == "follower" else 1)
        figures = {step.name: [ms, step.minimum_ms(near_ms, round_ms)] for step, ms, near_ms in zip(STEPS, times, near, strict=True)}
        figures["whole"] = [sum(column) for column in zip(*figures.values(), strict=True)]
        for name, (ms, minimum_ms) in figures.items():
            row: Row = {"at": place, "round_trip_ms": distance, "step": name}
            yield row | {"ms": round(ms), "minimum_ms": round(minimum_ms), "ratio": round(ms / minimum_ms, 2)}


def measure_all(program: Path, distances: list[int]) -> Iterator[Row]:
    with ExitStack() as cleanup:
        realm = Realm(program, cleanup, voters=3, base_port=24400)
        yield from measure(realm, "leader", realm.leader(), distances)
        yield from measure(realm, "follower", realm.leader() % 3 + 1, distances)
    with ExitStack() as cleanup:
        realm = Realm(program, cleanup, voters=1, base_port=24410)
        realm.add_learner(2)
        yield from measure(realm, "learner", 2, distances)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--markdown", action="store_true", help="print a table instead of lines of JSON")
    parser.add_argument("--round-trips", type=int, nargs="+", default=[40, 150], metavar="MS", help="besides 0 (default: 40 150)")
    parser.add_argument("--quick", action="store_const", dest="round_trips", const=[40], help="the same as --round-trips 40")
    options = parser.parse_args()
    build = subprocess.run([ROOT / "ops/bench/programs.sh", "passquorum"], stdout=subprocess.PIPE, text=True, check=False)
    if build.returncode != 0:
        raise SystemExit(build.returncode)
    try:
        for index, row in enumerate(measure_all(Path(build.stdout.strip(), "passquorum"), options.round_trips)):
            if options.markdown and index == 0:
                print(f"| {' | '.join(row)} |\n{'|---' * len(row)}|")
            print(f"| {' | '.join(map(str, row.values()))} |" if options.markdown else json.dumps(row), flush=True)
    except OSError as error:
        raise SystemExit(f"the benchmark failed: {error}") from error


if __name__ == "__main__":
    main()
