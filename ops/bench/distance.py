#!/usr/bin/env python3
"""The requests of a reset when the nodes are far apart, beside the minimum that their commits need.

Each node listens behind a relay on loopback that delays every byte. `leader` and `follower` are two of three voters at three sites;
`learner` is a site learner far from the only voter. `ms` is the median of three resets by questions. `commits_ms` is the time without
a delay plus the round trips of the commits, rounded up to the time grid where that applies. `with_reads_ms` also allows for the reads of
docs/data-centres.md. PROGRAMS=FOLDER measures a program that is built already.
"""

import argparse
import html
import http.client
import json
import queue
import re
import secrets
import socket
import ssl
import statistics
import subprocess
import tempfile
import threading
import time
from collections.abc import Iterator
from contextlib import ExitStack, closing, suppress
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import urlencode

ROOT = Path(__file__).resolve().parents[2]
HOST = "127.0.0.1"
CLUSTER_PORT_OFFSET = 100
LISTEN_PORT_OFFSET = 150
GRID_MS = 250
START_PATH = "/self-service/start/forgot-password"
STEP_PATH = "/self-service/step"

Row = dict[str, str | float]


class Step(NamedTuple):
    name: str
    commits: int = 0
    reads: int = 0
    is_on_grid: bool = False
    reads_on_grid: int = 0

    def minimum_ms(self, near_ms: float, round_ms: int, *, with_reads: bool) -> float:
        wait = (self.commits + self.reads_on_grid * with_reads) * round_ms
        if self.is_on_grid:
            wait -= wait % GRID_MS
        return near_ms + wait + self.reads * with_reads * round_ms


STEPS = [
    Step("name", is_on_grid=True, reads_on_grid=1),
    Step("questions page", reads=1, is_on_grid=True),
    Step("answers", commits=2, is_on_grid=True),
    Step("password page"),
    Step("password", commits=2),
    Step("last page"),
]


class Relay:
    """Delays the connections to the nodes."""

    round_trip_ms = 0

    def serve(self, listener: socket.socket, port: int) -> None:
        while True:
            caller, _ = listener.accept()
            threading.Thread(target=self.connect, args=(caller, port), daemon=True).start()

    def connect(self, caller: socket.socket, port: int) -> None:
        with suppress(OSError), caller, socket.create_connection((HOST, port)) as node:
            threading.Thread(target=self.copy, args=(caller, node), daemon=True).start()
            self.copy(node, caller)

    def copy(self, source: socket.socket, target: socket.socket) -> None:
        chunks: queue.SimpleQueue[tuple[float, bytes] | None] = queue.SimpleQueue()

        def receive() -> None:
            with suppress(OSError):
                while data := source.recv(65536):
                    chunks.put((time.monotonic() + self.round_trip_ms / 2000, data))
            chunks.put(None)

        threading.Thread(target=receive, daemon=True).start()
        with suppress(OSError):
            target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while chunk := chunks.get():
                arrival, data = chunk
                time.sleep(max(0, arrival - time.monotonic()))
                target.sendall(data)
            target.shutdown(socket.SHUT_WR)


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
        for node in range(1, voters + 1):
            self.start(node)
        for node in range(1, voters + 1):
            self.wait_until_ready(node)

    def port(self, node: int) -> int:
        return self.base_port + node - 1

    def command(self, node: int, *arguments: str) -> list[str]:
        return [str(self.program), *arguments, f"--dir={self.folder}/node-{node}"]

    def start(self, node: int) -> None:
        port = self.port(node) + LISTEN_PORT_OFFSET
        settings = self.folder / f"node-{node}/node.toml"
        settings.write_text(settings.read_text().replace("\n[cluster]\n", f'\n[cluster]\nlisten = "{HOST}:{port}"\n'))
        listener = socket.create_server((HOST, self.port(node) + CLUSTER_PORT_OFFSET))
        threading.Thread(target=self.relay.serve, args=(listener, port), daemon=True).start()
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

    def reset(self, node: int) -> list[float]:
        """The milliseconds of each of STEPS."""
        account = self.demo["accounts"][0]
        password = f"Zq-{secrets.token_hex(8)}-7K"
        with closing(Browser(self.port(node), self.demo["authority"])) as browser:
            browser.request(START_PATH)
            times = [browser.request(START_PATH, {"name": account["user"]}), browser.request(STEP_PATH)]
            questions = re.findall(r'<label for="(answer-\d+)"[^>]*>([^<]*)', browser.page)
            answers = {field: account["answers"][html.unescape(text)] for field, text in questions}
            for form in (answers, {"new": password, "confirm": password}):
                times += [browser.request(STEP_PATH, form), browser.request(STEP_PATH)]
            if "Your password has been changed" not in browser.page:
                raise SystemExit(f"the reset did not succeed:\n{browser.page}")
        return times

    def median_times(self, node: int, round_trip_ms: int) -> list[float]:
        self.relay.round_trip_ms = round_trip_ms
        return [statistics.median(times) for times in zip(*(self.reset(node) for _ in range(3)), strict=True)]


def measure(realm: Realm, place: str, node: int, distances: list[int]) -> Iterator[Row]:
    leader = realm.leader()
    near = realm.median_times(node, 0)
    for distance in [0, *distances]:
        times = realm.median_times(node, distance) if distance else near
        if realm.leader() != leader:
            raise SystemExit("the leader has changed: run the benchmark again on an idle host")
        round_ms = distance * (2 if place == "follower" else 1)
        figures = {
            step.name: [ms, step.minimum_ms(near_ms, round_ms, with_reads=False), step.minimum_ms(near_ms, round_ms, with_reads=True)]
            for step, ms, near_ms in zip(STEPS, times, near, strict=True)
        }
        figures["whole"] = [sum(column) for column in zip(*figures.values(), strict=True)]
        for name, (ms, commits_ms, with_reads_ms) in figures.items():
            yield {
                "at": place,
                "round_trip_ms": distance,
                "step": name,
                "ms": round(ms),
                "commits_ms": round(commits_ms),
                "ratio": round(ms / commits_ms, 2),
                "with_reads_ms": round(with_reads_ms),
                "ratio_with_reads": round(ms / with_reads_ms, 2),
            }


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
