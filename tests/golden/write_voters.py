#!/usr/bin/env python3
"""Lets a release's program write `voters/` of its golden files: write_voters.py PROGRAM FOLDER

Three voters are killed under load, so that their logs end differently. The first leader dies with entries that the next term
replaces. In that term the follower dies, and then the leader, with entries that only it has.
"""

import http.client
import itertools
import json
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any

NODES = [1, 2, 3]
# Below the ports that the tests take, so that no stored address leads to another test's node.
BASE_PORT = "19400"
# By a word of the question. The demo gives Alice the same.
ANSWERS = {"school": "Northside Primary", "pet": "Biscuit the cat", "town": "Lakeford"}
WRITERS = 4

program = Path(sys.argv[1]).resolve()
golden = Path(sys.argv[2]).resolve()
temporary = tempfile.TemporaryDirectory()
demo = Path(temporary.name) / "demo"
running: dict[Path, subprocess.Popen[bytes]] = {}
numbers = itertools.count()


def folder(node: int, realm: Path = demo) -> Path:
    return realm / f"node-{node}"


def run(node: Path, *words: str | Path, text: str | None = None) -> str:
    return subprocess.run([program, *words, "--dir", node], input=text, check=True, text=True, stdout=subprocess.PIPE).stdout


def ask(node: Path, method: str, path: str, body: dict[str, Any] | str | None = None) -> Any:
    """The answer of the API, or None if the node is dead or refuses."""
    connection = http.client.HTTPConnection("node")
    connection.sock = socket.socket(socket.AF_UNIX)
    try:
        connection.sock.connect(str(node / "admin.sock"))
        connection.request(method, "/api/v1/" + path, json.dumps(body) if isinstance(body, dict) else body)
        answer = connection.getresponse()
        return json.loads(answer.read()) if answer.status == 200 else None
    except (OSError, http.client.HTTPException):
        return None
    finally:
        connection.close()


def until(probe: Callable[[], Any]) -> Any:
    end = time.monotonic() + 120
    while not (result := probe()):
        assert time.monotonic() < end
        time.sleep(0.02)
    return result


def start(node: Path) -> None:
    running[node] = subprocess.Popen([program, "run", "--dir", node], stderr=subprocess.DEVNULL)


def kill(node: Path) -> None:
    process = running.pop(node)
    process.kill()
    process.wait()


def status(node: Path) -> Any:
    return until(lambda: ask(node, "GET", "status"))


def start_all(nodes: list[int]) -> int:
    """Returns the leader."""
    for node in nodes:
        start(folder(node))
    for node in nodes:
        until(partial(ask, folder(node), "GET", "config"))
    return int(until(lambda: status(folder(nodes[0]))["leader"]))


def create_realm() -> None:
    words = ["demo", "--json", "--base-port", BASE_PORT, "--dir", str(demo)]
    with subprocess.Popen([program, *words], stdout=subprocess.PIPE) as process:
        assert process.stdout and process.stdout.readline()
        process.terminate()


def register_bob(node: Path) -> None:
    turn = until(lambda: ask(node, "POST", "workflows/run", {"workflow": "register", "name": "bob"}))
    turn = ask(node, "POST", "workflows/step", {"run": turn["run"], "fields": {"password": "Amber-Bridge-2"}})
    fields = {}
    question = ""
    for field in turn["step"]["fields"]:
        if "options" in field:
            option = next(option for option in field["options"] if "pet" in option["label"])
            fields[field["name"]], question = option["value"], option["label"]
        else:
            fields[field["name"]] = next(answer for word, answer in ANSWERS.items() if word in field["label"] + question)
    turn = ask(node, "POST", "workflows/step", {"run": turn["run"], "fields": fields})
    assert turn["end"]["outcome"] == "done", turn


@contextmanager
def load(node: Path) -> Iterator[dict[str, str]]:
    """Writes labels until the block ends, and collects those that the node acknowledged. The block begins after the first twenty."""
    acknowledged: dict[str, str] = {}
    stop = threading.Event()

    def write() -> None:
        while not stop.is_set():
            number = next(numbers)
            if ask(node, "PUT", f"labels/load-{number}", f"value {number}"):
                acknowledged[f"load-{number}"] = f"value {number}"

    writers = [threading.Thread(target=write) for _ in range(WRITERS)]
    for writer in writers:
        writer.start()
    try:
        until(lambda: len(acknowledged) >= 20)
        yield acknowledged
    finally:
        stop.set()
        for writer in writers:
            writer.join()


def crash(leader: int, followers: list[int]) -> dict[str, str]:
    """Kills the followers under load, and then the leader, once it has stored an entry that it cannot commit."""
    with load(folder(leader)) as acknowledged:
        for follower in followers:
            kill(folder(follower))
        last = status(folder(leader))["log"]["last"]
        threading.Thread(target=ask, args=(folder(leader), "PUT", f"labels/unanswered-{leader}", "no value")).start()
        until(lambda: status(folder(leader))["log"]["durable"] > last)
        kill(folder(leader))
    return acknowledged


def log_end(node: int) -> dict[str, int]:
    """A recovery says where the log ends. It runs on a copy."""
    copy = folder(node, Path(temporary.name) / "copies")
    shutil.copytree(folder(node), copy, ignore=shutil.ignore_patterns("*.sock"))
    words = ["recover", "--yes-i-accept-data-loss", "--dir", str(copy)]
    plan = subprocess.run([program, *words], check=True, text=True, capture_output=True).stderr
    index, term = re.findall(r"log index (\d+) in term (\d+)", plan)[0]
    return {"node": node, "index": int(index), "term": int(term)}


def write(target: Path) -> None:
    create_realm()
    first_leader = start_all(NODES)
    register_bob(folder(first_leader))
    others = [node for node in NODES if node != first_leader]
    labels = crash(first_leader, others)

    last_leader = start_all(others)
    node = folder(last_leader)
    held = {
        "audit": ask(node, "GET", "audit?limit=1000")["records"],
        "config": json.loads(run(node, "config", "show")),
        "labels": labels,
        "last_leader": last_leader,
        "level": status(node)["level"],
    }
    backup = Path(temporary.name) / "realm.backup"
    if not (golden / "data/realm.backup").exists():
        run(node, "backup", backup, "--passphrase-file", "-", text="a long enough passphrase\n")
    held["later_labels"] = crash(last_leader, [node for node in others if node != last_leader])
    held["written"] = time.time_ns() // 10**6
    ends = [log_end(node) for node in NODES]
    assert len({end["index"] for end in ends}) == len(NODES) and len({end["term"] for end in ends}) > 1, ends
    held["log_ends"] = ends

    target.mkdir()
    for number, part in itertools.product(NODES, ["keys", "store", "history"]):
        if (folder(number) / part).exists():
            shutil.copytree(folder(number) / part, folder(number, target) / part, ignore=shutil.ignore_patterns("*-shm"))
    for file in [demo / "directory.json", backup]:
        if file.exists():
            shutil.copy(file, target)
    (target / "held.json").write_text(json.dumps(held) + "\n")


try:
    write(golden / "voters")
finally:
    for left in list(running):
        kill(left)
