#!/usr/bin/env python3
"""Lets a release's program write `data/`, `data-learner/` and `data-sled/` of its golden files: write_data.py PROGRAM FOLDER"""

import base64
import copy
import email
import email.policy
import hmac
import http.client
import json
import os
import re
import shutil
import signal
import socket
import socketserver
import struct
import subprocess
import sys
import tempfile
import threading
import time
import tomllib
import uuid
from collections.abc import Callable
from pathlib import Path
from typing import Any, ClassVar

# What these print must stay when a later release opens the data.
COMMANDS = ["password connected-system list --json", "user methods bob --json", "key offline status --json", "token list --json"]
PRIVATE_ADDRESS = "bob@home.example"
# The realm stores the absolute paths of backups. This one leads each process to its own working directory, on any host.
WORKING_DIR = Path("/proc/self/cwd")

program = Path(sys.argv[1]).resolve()
golden = Path(sys.argv[2]).resolve()
temporary = tempfile.TemporaryDirectory()
demo = Path(temporary.name) / "demo"
node = demo / "node-1"
os.chdir(temporary.name)
recipient = subprocess.check_output([program, "backup", "keygen", "backup.key"], text=True).strip()


def run(*words: str | Path, text: str | None = None) -> str:
    return subprocess.run([program, *words, "--dir", node], input=text, check=True, text=True, stdout=subprocess.PIPE).stdout


def ask(method: str, path: str, body: dict[str, Any] | str | None = None) -> Any:
    connection = http.client.HTTPConnection("node")
    connection.sock = socket.socket(socket.AF_UNIX)
    connection.sock.connect(str(node / "admin.sock"))
    connection.request(method, "/api/v1/" + path, json.dumps(body) if isinstance(body, dict) else body)
    answer = connection.getresponse()
    text = answer.read()
    assert answer.status == 200, text
    return json.loads(text)


def until(condition: Callable[[], bool]) -> None:
    end = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < end
        time.sleep(0.2)


def configure() -> None:
    config = json.loads(run("config", "show"))
    connection = config["connections"][0]["id"]
    register = next(one for one in config["policies"][0]["workflows"] if one["kind"] == "register")
    register["activities"][1] = {"RegisterMethods": {"offered": ["app"], "least": 1}}
    passwords = json.loads((golden / "config/config.json").read_text())["general"]["passwords"]
    del passwords["controllers"], passwords["connected_systems"]
    for policy in passwords["policies"]:
        policy["scope"] = [{"connection": connection}]
        policy["rules"] = [rule for rule in policy["rules"] if "Breached" not in rule["rule"]]
    config["general"]["passwords"] = passwords
    config["general"]["offline"] = {"computers": ["CN=SSPR-Users,OU=Groups,DC=demo,DC=example"], "address": "https://pw.example"}
    import_config(config)


def import_config(config: dict[str, Any]) -> None:
    (demo / "config.json").write_text(json.dumps(config))
    run("config", "import", demo / "config.json")


def configure_eighth_level() -> None:
    for kind in ["openldap", "389", "ad-lds"]:
        flags = f"--domain DIR-{kind} --kind {kind} --passwords-only --server ldaps://127.0.0.1:9 --base DC={kind} --account CN=svc,DC={kind}"
        run("connection", "set", *flags.split(), "--authorities", node / "keys/authority.crt", "--json", text="a password\n")
    for flags in ["unix --label Unix --domain DIR-openldap", "wiki --label Wiki --scim-url https://127.0.0.1:9/scim"]:
        run("password", "connected-system", "set", *flags.split(), "--policy", "Everyone", text="a-token\n")
    config = json.loads(run("config", "show"))
    full = json.loads((golden / "config/config.json").read_text())
    config["general"].update({name: full["general"][name] for name in ["languages", "attempts", "looks"]})
    policy = config["policies"][0]
    policy["methods"] = {"offered": ["app", "questions"]}
    policy["safeguards"] = {"separate_counters": True, "max_failures": 10}
    workflows = {workflow["kind"]: workflow for workflow in policy["workflows"]}
    workflows["unlock-account"]["activities"][0] = {"AuthenticateWithPolicyMethods": {}}
    workflows["use-passcode"]["activities"][1] = {"RegisterPolicyMethods": {}}
    import_config(config)
    run("token", "create", "--api", "--name", "hr", "--scope", "first-password,reports")


def configure_ninth_level() -> None:
    config = json.loads(run("config", "show"))
    full = json.loads((golden / "config/config.json").read_text())
    config["general"]["inside_networks"] = full["general"]["inside_networks"]
    policy = config["policies"][0]
    policy["mail"] = full["policies"][0]["mail"]
    # Rules by location would close the workflows that the tests take.
    for name in ["approvers", "limit_links", "objection_link", "passcode_delay", "verify_by_number"]:
        policy["safeguards"][name] = full["policies"][0]["safeguards"][name]
    import_config(config)
    run("key", "rotate-ca")
    run("key", "rotate-ca", "--continue")
    run("key", "rotate-ca")
    run("backup", "schedule", "set", "--recipient", recipient, "--folder", WORKING_DIR / "backups", "--every", "30d", "--history")


def configure_tenth_level() -> None:
    config = json.loads(run("config", "show"))
    full = json.loads((golden / "config/config.json").read_text())
    config["general"]["leaver_days"] = full["general"]["leaver_days"]
    config["general"]["history"] = {"retention_days": 100}
    for name in ["allow_smart_card_passwords", "registration_days"]:
        config["policies"][0]["safeguards"][name] = full["policies"][0]["safeguards"][name]
    import_config(config)
    run("user", "passcode", "ada", "--ticket", "INC0012345")
    run("user", "erase", "ada", "--yes")
    run_task("registration")
    run_task("statistics")
    wait_for_members()


def configure_eleventh_level() -> None:
    config = json.loads(run("config", "show"))
    config["policies"][0]["safeguards"].update(outside_methods=2, outside_private_address=True, outside_change_needs_method=True)
    import_config(config)
    register_private_address()
    config = json.loads(run("config", "show"))
    everyone = config["policies"][0]
    del everyone["safeguards"]["outside_methods"], config["general"]["mail"]
    # No mail server is left, so the census has a cause for which Ada cannot reset.
    administrators = copy.deepcopy(everyone)
    for one in [administrators, *administrators["workflows"]]:
        one["id"] = str(uuid.uuid4())
    administrators["name"] = "Administrators"
    administrators["safeguards"]["require_notification"] = True
    group = config["administrators"][0]["group"]
    administrators["scope"][0].update(allowed_groups=[group], allowed_ous=[])
    everyone["scope"][0]["denied_groups"] = [group]
    config["policies"].append(administrators)
    import_config(config)
    run("realm", "accept-rollback", "--keep-api-tokens", "--yes")
    make_token_chain()
    # Only an account that has something to lose gets an absence, and an invitation no longer counts.
    rows = [f"carol,{question['text']},answer {number}\n" for number, question in enumerate(everyone["qa"]["questions"][:3])]
    (demo / "answers.csv").write_text("user,question,answer\n" + "".join(rows))
    run("user", "import-profiles", demo / "answers.csv")


class MailServer(socketserver.StreamRequestHandler):
    """Accepts every email, and keeps the codes that go to the private address."""

    codes: ClassVar[list[str]] = []

    def handle(self) -> None:
        self.wfile.write(b"220 ready\r\n")
        for line in self.rfile:
            if line == b"DATA\r\n":
                self.wfile.write(b"354 go on\r\n")
                message = email.message_from_bytes(b"".join(iter(self.rfile.readline, b".\r\n")), policy=email.policy.default)
                if message["To"] == PRIVATE_ADDRESS and (text := message.get_body(("plain",))):
                    self.codes.extend(re.findall(r"\b\d{6}\b", text.get_content()))
            self.wfile.write(b"250 done\r\n")


def register_private_address() -> None:
    """Bob's address becomes a credential only while the policy needs two methods outside."""
    MailServer.codes.clear()
    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), MailServer) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        run("mail", "set", "--server", f"127.0.0.1:{server.server_address[1]}", "--security", "none", "--sender", "it@demo.example")
        passcode = json.loads(run("user", "passcode", "bob", "--json"))["passcode"]
        turn = ask("POST", "workflows/run", {"workflow": "use-passcode", "name": "bob"})
        for fields in [{"passcode": passcode}, {"add-private-address": "on"}, {"address": PRIVATE_ADDRESS}]:
            turn = ask("POST", "workflows/step", {"run": turn["run"], "fields": fields})
        until(lambda: bool(MailServer.codes))
        ask("POST", "workflows/step", {"run": turn["run"], "fields": {"code": MailServer.codes[0]}})
        assert "private-address" in run("user", "methods", "bob", "--json")
        until(lambda: not json.loads(run("mail", "queue", "--json"))["count"]["waiting"])
        server.shutdown()


def make_token_chain() -> None:
    """A token makes another, which records its maker."""
    secret = demo / "token"
    secret.touch(0o600)
    secret.write_text(run("token", "create", "--api", "--name", "maker", "--scope", "read,nodes"))
    url = tomllib.loads((node / "node.toml").read_text())["site"]["url"]
    remote = f"--api-url {url} --api-ca-file {node}/keys/authority.crt --api-token-file {secret}"
    subprocess.run([program, *f"{remote} token create --api --name made --scope read".split()], check=True, stdout=subprocess.DEVNULL)


def run_task(name: str) -> None:
    last = audit()[-1]["seq"]
    run("realm", "task", "run", name)
    until(lambda: any(record["seq"] > last and "DailyTaskEnded" in str(record) for record in audit()))


def wait_for_members() -> None:
    """The leader records the members of groups by itself, and only `user data` tells."""
    until(lambda: "memberships" in run("user", "data", "hugo", "--json"))


def edit_directory() -> None:
    """Carol leaves, Dave is renamed, and the group of the operator Hugo is deleted."""
    directory = json.loads((demo / "directory.json").read_text())
    users = {user["account"]: user for user in directory["users"]}
    users["carol"]["disabled"] = True
    users["dave"]["account"] = "david"
    directory["groups"] = [group for group in directory["groups"] if not group["dn"].startswith("CN=SSPR-Helpdesk,")]
    (demo / "directory.json").write_text(json.dumps(directory))


def kept() -> dict[str, Any]:
    """Parts of what commands print, which also a restored or recovered realm must print."""
    assert "absence" in run("user", "data", "carol", "--json")
    rows = json.loads(run("report", "show", "must-register", "--json"))["rows"]
    return {
        "history status --json": {"hold": json.loads(run("history", "status", "--json"))["hold"]},
        "user data carol --json": {"places": [{"place": "absence", "count": 1}]},
        "user methods bob --json": {"credentials": [{"kind": "private-address"}]},
        "user policy bob --json": {"standing": {"staff": False}},
        "user policy hugo --json": {"standing": {"staff": True}},
        "report show must-register --json": {"rows": [[row[0], row[-1]] for row in rows if row[0] == "DEMO\\hugo"]},
    }


def register_app() -> None:
    turn = ask("POST", "workflows/run", {"workflow": "register", "name": "bob"})

    def step(fields: dict[str, str]) -> Any:
        return ask("POST", "workflows/step", {"run": turn["run"], "fields": fields})

    turn = step({"password": "Amber-Bridge-2"})
    turn = step({"add-app": "on"})
    key = re.findall(r'"((?:[A-Z2-7]{4} ?){8})"', json.dumps(turn["step"]))[0]
    mac = hmac.digest(base64.b32decode(key.replace(" ", "")), struct.pack(">Q", int(time.time()) // 30), "sha1")
    code = (struct.unpack_from(">I", mac, mac[-1] & 15)[0] & 0x7FFFFFFF) % 10**6
    step({"code": f"{code:06}", "name": "Work phone"})


def succeeds(*words: str) -> bool:
    return subprocess.run([program, *words, "--dir", node], check=False, capture_output=True).returncode == 0


def extent() -> Any:
    return json.loads(run("history", "status", "--json"))["embedded"]["extent"]


def while_running(words: list[str | Path], work: Callable[[], None], stop: signal.Signals = signal.SIGTERM) -> None:
    process = subprocess.Popen([program, *words], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
    try:
        if words[0] == "demo" and process.stdout:
            process.stdout.readline()
        until(lambda: succeeds("history", "verify"))
        work()
    finally:
        process.send_signal(stop)
        process.wait()


def fill_new_realm() -> None:
    configure()
    register_app()
    configure_eighth_level()
    configure_ninth_level()
    configure_tenth_level()
    configure_eleventh_level()
    ask("PUT", "labels/in-snapshot", "one")


def upgrade() -> None:
    run("upgrade", "finalise")
    configure_eighth_level()
    configure_ninth_level()
    configure_tenth_level()
    configure_eleventh_level()


def audit() -> Any:
    return ask("GET", "audit?limit=1000")["records"]


def wait_for_history() -> None:
    until(lambda: (extent()["last"] or {}).get("seq") == audit()[-1]["seq"])


def node_id() -> str:
    return str(json.loads(run("status", "--json"))["node"])


def record(target: Path, engine: str) -> None:
    ask("PUT", "labels/in-log", "two")
    run("node", "set-zone", node_id(), "berlin")
    run("backup", "schedule", "run")
    passcode = json.loads(run("user", "passcode", "bob", "--json"))["passcode"]
    run_task("leavers")
    # This pauses Carol's registration period.
    run_task("registration")
    run_task("statistics")
    until(lambda: "UserRenamed" in str(audit()))
    # This adds audit records.
    parts = kept()
    held = {
        "audit": audit(),
        "ca": json.loads(run("key", "status", "--json"))["ca"]["certificates"],
        "config": json.loads(run("config", "show")),
        "engine": engine,
        "kept": parts,
        "outputs": {command: json.loads(run(*command.split())) for command in COMMANDS},
        "passcode": passcode,
        "users": extent()["users"],
        "written": audit()[-1]["at"],
    }
    (target / "held.json").write_text(json.dumps(held) + "\n")
    if target.name == "data":
        run("backup", WORKING_DIR / "realm.backup", "--passphrase-file", "-", text="a long enough passphrase\n")
        status = json.loads(run("backup", "schedule", "run", "--json"))
        shutil.copy(status["nodes"][0]["backups"]["scheduled"]["file"]["path"], target / "scheduled.backup")
        shutil.copy("realm.backup", target)
        shutil.copy("backup.key", target)
    wait_for_history()


def save(target: Path, engine: str) -> None:
    target.mkdir()
    edit_directory()
    # A recovery writes a snapshot. Otherwise that takes 5,000 entries.
    run("realm", "recover", "--yes-i-accept-data-loss")
    while_running(["run", "--dir", node], lambda: record(target, engine))
    copy_node(target)


def copy_node(target: Path) -> None:
    for part in ["keys", "store", "history"]:
        shutil.copytree(node / part, target / "node" / part, ignore=shutil.ignore_patterns("*-shm"))
    shutil.copy(demo / "directory.json", target)


def save_learner(target: Path) -> None:
    """Lets the voter change roles with its standby, a new site learner."""
    second = demo / "node-2"
    second_id = ""

    def switch() -> None:
        until(lambda: succeeds("node", "set-standby", second_id))
        until(lambda: succeeds("node", "switch", "--to", second_id))
        wait_for_history()

    def join() -> None:
        nonlocal second_id
        second_id = str(int(node_id()) + 1)
        token = run("token", "create", "--role", "site-learner").strip()
        url = tomllib.loads((node / "node.toml").read_text())["site"]["url"]
        flags = f"--name node-2 --cluster-address 127.0.0.1:31490 --site-address 127.0.0.1:31491 --server {url} --token {token}"
        subprocess.run([program, "join", *flags.split(), "--dir", second], check=True)
        # An orderly stop would switch back.
        while_running(["run", "--dir", second], switch, signal.SIGKILL)

    while_running(["run", "--dir", node], join)
    run("node", "set-peers", f"{second_id}=127.0.0.1:9")
    copy_node(target)
    shutil.copy(golden / "data/held.json", target)


while_running(["demo", "--nodes", "1", "--json", "--base-port", "31400", "--dir", demo], fill_new_realm)
save(golden / "data", "journal")
save_learner(golden / "data-learner")

# Only a history store that 13072faf created keeps the first format.
settings = (node / "node.toml").read_text()
shutil.rmtree(demo)
shutil.copytree(golden.parent / "13072faf/data", demo)
(demo / "node").rename(node)
(node / "node.toml").write_text(settings + '\n[storage]\nengine = "sled"\n')
subprocess.run(["chmod", "-R", "go=", demo], check=True)
# This also replaces the node's certificate, which may have expired.
run("realm", "recover", "--yes-i-accept-data-loss")
while_running(["run", "--dir", node], upgrade)
save(golden / "data-sled", "sled")
