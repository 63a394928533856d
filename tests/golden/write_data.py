#!/usr/bin/env python3
"""Lets a release's program write `data/` of its golden files: write_data.py PROGRAM FOLDER"""

import base64
import hmac
import http.client
import json
import re
import shutil
import socket
import struct
import subprocess
import sys
import tempfile
import time
from pathlib import Path

program, golden = sys.argv[1], Path(sys.argv[2])
temporary = tempfile.TemporaryDirectory()
demo = Path(temporary.name) / "demo"
node = demo / "node-1"


def run(*words, text=None):
    return subprocess.run([program, *words, "--dir", node], input=text, check=True, text=True, stdout=subprocess.PIPE).stdout


def ask(method, path, body=None):
    connection = http.client.HTTPConnection("node")
    connection.sock = socket.socket(socket.AF_UNIX)
    connection.sock.connect(str(node / "admin.sock"))
    connection.request(method, "/api/v1/" + path, json.dumps(body) if isinstance(body, dict) else body)
    answer = connection.getresponse()
    text = answer.read()
    assert answer.status == 200, text
    return json.loads(text)


def until(condition):
    end = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < end
        time.sleep(0.2)


def configure():
    config = json.loads(run("config", "show"))
    connection = config["connections"][0]["id"]
    register = next(one for one in config["policies"][0]["workflows"] if one["kind"] == "register")
    register["activities"][1] = {"RegisterMethods": {"offered": ["app"], "least": 1}}
    passwords = json.loads((golden / "config/config.json").read_text())["general"]["passwords"]
    del passwords["controllers"]
    for policy in passwords["policies"]:
        policy["scope"] = [{"connection": connection}]
        policy["rules"] = [rule for rule in policy["rules"] if "Breached" not in rule["rule"]]
    config["general"]["passwords"] = passwords
    config["general"]["offline"] = {"computers": ["CN=SSPR-Users,OU=Groups,DC=demo,DC=example"], "address": "https://pw.example"}
    (demo / "config.json").write_text(json.dumps(config))
    run("config", "import", demo / "config.json")


def register_app():
    turn = ask("POST", "workflows/run", {"workflow": "register", "name": "bob"})
    step = lambda fields: ask("POST", "workflows/step", {"run": turn["run"], "fields": fields})
    turn = step({"password": "Amber-Bridge-2"})
    turn = step({"add-app": "on"})
    key = re.search(r'"((?:[A-Z2-7]{4} ?){8})"', json.dumps(turn["step"]))[1]
    mac = hmac.digest(base64.b32decode(key.replace(" ", "")), struct.pack(">Q", int(time.time()) // 30), "sha1")
    code = (struct.unpack_from(">I", mac, mac[-1] & 15)[0] & 0x7FFFFFFF) % 10**6
    step({"code": f"{code:06}", "name": "Work phone"})


def is_ready():
    return subprocess.run([program, "history", "verify", "--dir", node], check=False, capture_output=True).returncode == 0


def extent():
    return json.loads(run("history", "status", "--json"))["embedded"]["extent"]


def while_running(words, work):
    process = subprocess.Popen([program, *words], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
    try:
        process.stdout.readline() if words[0] == "demo" else until(is_ready)
        work()
        until(lambda: (extent()["last"] or {}).get("seq") == ask("GET", "audit?limit=1000")["records"][-1]["seq"])
    finally:
        process.terminate()
        process.wait()


def before_the_snapshot():
    configure()
    register_app()
    ask("PUT", "labels/in-snapshot", "one")


def after_the_snapshot():
    ask("PUT", "labels/in-log", "two")
    run("tasks", "run", "statistics")
    until(lambda: extent()["users"] > 0 and "DailyTaskEnded" in str(ask("GET", "audit?limit=1000")["records"][-1]))
    run("backup", golden / "data/realm.backup", "--passphrase-file", "-", text="a long enough passphrase\n")
    answers = {"audit": ask("GET", "audit?limit=1000")["records"], "config": json.loads(run("config", "show"))}
    answers.update(users=extent()["users"], written=int(time.time() * 1000))
    (golden / "data/held.json").write_text(json.dumps(answers) + "\n")


(golden / "data").mkdir()
while_running(["demo", "--nodes", "1", "--json", "--dir", demo], before_the_snapshot)
# A recovery writes a snapshot. Otherwise that takes 5,000 entries.
run("recover", "--yes-i-accept-data-loss")
while_running(["run", "--dir", node], after_the_snapshot)

for part in ["keys", "store", "history"]:
    shutil.copytree(node / part, golden / "data/node" / part, ignore=shutil.ignore_patterns("*-shm"))
shutil.copy(demo / "directory.json", golden / "data")
