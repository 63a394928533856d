#!/usr/bin/python3
"""Holds the OpenAPI document of the operators' API against OpenAPI 3.1, and a running realm against the document.

    openapi.py check DOCUMENT
    PASSQUORUM_API_TOKEN=TOKEN openapi.py drive DOCUMENT RELEASED-DOCUMENT NODE-URL...

The token has every scope. The realm is a throw-away one with the embedded directory, such as `passquorum demo` makes: its
key is rotated, its leader moved, its mail set. For each operation what can be asked of it is asked, and what must be
refused is sent: no token, one of another scope, broken and unknown fields, too much, wrong parameters. Each answer must have
a status that the document names for the operation, and the headers and body that it names for that status. One line is
printed for each operation. The first untruth ends it, with the operation, what was sent, what was documented and what came.
An open enum may have only the values that it lists. Each answer must also fit the released document, apart from fields that it lacks.

A node that cannot be reached is left for the next one, and 503 is repeated after Retry-After, as any client does: the
leader may be killed meanwhile. Certificates are not checked.
"""

import base64
import http.client
import json
import os
import re
import socket
import ssl
import sys
import time
import urllib.parse

import yaml
from jsonschema import Draft202012Validator, FormatChecker, RefResolver
from jsonschema.exceptions import RefResolutionError, SchemaError

PATIENCE = 60  # seconds for a leader to be found
NOBODY = "00000000-0000-4000-8000-00000000abcd"
NO_NODE = 999999
METHODS = ("get", "put", "post", "patch", "delete")
KEYS = {
    "document": {"openapi", "info", "servers", "security", "tags", "paths", "webhooks", "components"},
    "operation": {"operationId", "tags", "summary", "description", "security", "x-body-limit", "parameters",
                  "requestBody", "responses"},
    "parameter": {"name", "in", "required", "description", "schema"},
    "response": {"description", "headers", "content"},
    "media": {"schema", "x-line"},
    "components": {"securitySchemes", "headers", "parameters", "responses", "schemas"},
}


class Untrue(Exception):
    """The document and what it is about differ."""


class Operation:
    """One method of one path."""

    def __init__(self, document, path, method):
        item = document.raw["paths"][path]
        self.path, self.method, self.raw = path, method.upper(), item[method]
        self.id = self.raw.get("operationId")
        declared = item.get("parameters", []) + self.raw.get("parameters", [])
        self.parameters = [document.resolved(parameter) for parameter in declared]
        self.responses = {int(status): document.resolved(told) for status, told in self.raw["responses"].items()}
        body = self.raw.get("requestBody")
        self.body = next(iter(body["content"])) if body else None
        self.body_schema = body["content"][self.body].get("schema") if body else None
        self.scope = next((needs["token"][0] for needs in self.raw["security"] if "token" in needs), None)
        self.open_to_some = {} in self.raw["security"]

    def of(self, place):
        return [parameter for parameter in self.parameters if parameter["in"] == place]

    def __str__(self):
        return f"{self.id} ({self.method} {self.path})"


class StrictLoader(yaml.SafeLoader):
    """Refuses a key that occurs twice, as generators of clients do."""

    def construct_mapping(self, node: yaml.MappingNode, deep: bool = False) -> dict:
        keys = [key.value for key, _ in node.value]
        if len(keys) != len(set(keys)):
            raise yaml.constructor.ConstructorError(None, None, "a key occurs twice", node.start_mark)
        return super().construct_mapping(node, deep)


def with_closed_enums(text: str) -> str:
    return text.replace("x-extensible-", "")


def with_open_objects(text: str) -> str:
    """Two alternatives can then both fit."""
    return text.replace("Properties: false", "Properties: true").replace("oneOf:", "anyOf:")


class Document:
    """The document, its references followed."""

    def __init__(self, text):
        self.raw = yaml.load(text, StrictLoader)
        self.resolver = RefResolver("", self.raw)
        self.operations = {}
        for path, item in self.raw["paths"].items():
            for method in item:
                if method in METHODS:
                    operation = Operation(self, path, method)
                    if operation.id in self.operations or not operation.id:
                        raise Untrue(f"{operation}: the operationId is missing or another's too")
                    self.operations[operation.id] = operation

    def resolved(self, value):
        return self.resolver.resolve(value["$ref"])[1] if "$ref" in value else value

    def problem(self, schema, value):
        """What is wrong with a value, in words."""
        validator = Draft202012Validator(schema, resolver=self.resolver, format_checker=FormatChecker())
        error = next(iter(sorted(validator.iter_errors(value), key=lambda error: len(error.path))), None)
        if error is None:
            return None
        within = "; ".join(inner.message[:200] for inner in (error.context or [])[:4])
        return f"at {error.json_path}: {error.message[:400]}" + (f" ({within})" if within else "")

    def check(self):
        """Against OpenAPI 3.1, as far as this document uses it."""
        only(self.raw, "document", "the document")
        if not str(self.raw["openapi"]).startswith("3.1."):
            raise Untrue(f"openapi: {self.raw['openapi']} is not 3.1")
        if not all(self.raw["info"].get(field) for field in ("title", "version")):
            raise Untrue("info: a title and a version are needed")
        only(self.raw["components"], "components", "components")
        self.check_references()
        tags = {tag["name"] for tag in self.raw["tags"]}
        schemes = self.raw["components"]["securitySchemes"]
        for path, item in self.raw["paths"].items():
            if strange := set(item) - set(METHODS) - {"parameters"}:
                raise Untrue(f"{path}: {strange} is nothing that a path has")
        for operation in self.operations.values():
            only(operation.raw, "operation", operation)
            if not operation.raw.get("summary") or not set(operation.raw["tags"]) <= tags:
                raise Untrue(f"{operation}: a summary and known tags are needed")
            if any(set(needs) - set(schemes) for needs in operation.raw["security"]):
                raise Untrue(f"{operation}: security names an unknown scheme")
            self.check_parameters(operation)
            if not operation.responses:
                raise Untrue(f"{operation}: no answer is documented")
            for status, response in operation.responses.items():
                only(response, "response", f"{operation}, {status}")
                if not response.get("description"):
                    raise Untrue(f"{operation}, {status}: a description is needed")
                for media in response.get("content", {}).values():
                    only(media, "media", f"{operation}, {status}")
        for where, schema in schemas(self.raw):
            try:
                Draft202012Validator.check_schema(schema)
            except SchemaError as error:
                raise Untrue(f"{where}: {error.message}") from error
            for example in schema.get("examples", []):
                if problem := self.problem(schema, example):
                    raise Untrue(f"{where}: an example is none, {problem}")

    def check_parameters(self, operation):
        for parameter in operation.parameters:
            only(parameter, "parameter", operation)
            if parameter["in"] not in ("path", "query", "header") or "schema" not in parameter:
                raise Untrue(f"{operation}: the parameter {parameter['name']} is not whole")
            if parameter["in"] == "path" and not parameter.get("required"):
                raise Untrue(f"{operation}: {parameter['name']} is in the path and must be required")
        declared = sorted(parameter["name"] for parameter in operation.of("path"))
        if declared != sorted(re.findall(r"{(\w+)}", operation.path)):
            raise Untrue(f"{operation}: the path's parameters are not those that are declared")

    def check_references(self):
        used = set(references(self.raw))
        for reference in used:
            self.resolver.resolve(reference)
        for kind, named in self.raw["components"].items():
            for name in named if kind != "securitySchemes" else []:
                if f"#/components/{kind}/{name}" not in used:
                    raise Untrue(f"components/{kind}/{name} is used by nothing")


def only(value, kind, where):
    if strange := set(value) - KEYS[kind]:
        raise Untrue(f"{where}: unknown fields {sorted(strange)}")


def references(value):
    for inner in value.values() if isinstance(value, dict) else value if isinstance(value, list) else []:
        yield from references(inner)
    if isinstance(value, dict) and isinstance(value.get("$ref"), str):
        yield value["$ref"]


def schemas(document):
    for name, schema in document["components"]["schemas"].items():
        yield f"components/schemas/{name}", schema
    stack = [("", document["paths"]), ("", {k: v for k, v in document["components"].items() if k != "schemas"})]
    while stack:
        where, value = stack.pop()
        for key, inner in value.items() if isinstance(value, dict) else enumerate(value):
            if key in ("schema", "x-line"):
                yield f"{where}/{key}", inner
            elif isinstance(inner, (dict, list)):
                stack.append((f"{where}/{key}", inner))


class Answer:
    def __init__(self, status, headers, body):
        self.status, self.headers, self.body = status, headers, body

    def json(self):
        return json.loads(self.body)

    def __str__(self):
        return f"{self.status} {self.headers.get('Content-Type')}: {self.body[:600]!r}"


class Nodes:
    """The nodes' HTTPS ports."""

    def __init__(self, urls):
        self.urls = [urllib.parse.urlsplit(url) for url in urls]
        self.context = ssl.create_default_context()
        self.context.check_hostname = False
        self.context.verify_mode = ssl.CERT_NONE

    def send(self, method, target, headers, body, first=0):
        """The answer of the first node that gives one, and whether one before it may have carried the request out."""
        unsure, last = False, None
        for turn in range(len(self.urls)):
            url = self.urls[(first + turn) % len(self.urls)]
            connection = http.client.HTTPSConnection(url.hostname, url.port, timeout=30, context=self.context)
            try:
                connection.connect()
                try:
                    connection.request(method, target, body=body, headers=headers)
                except (BrokenPipeError, ConnectionResetError):
                    pass  # refused before all was sent: the answer is there to be read
                response = connection.getresponse()
                return Answer(response.status, response.headers, response.read()), unsure
            except ConnectionRefusedError as error:
                last = error
            except (OSError, http.client.HTTPException) as error:
                unsure, last = True, error
            finally:
                connection.close()
        raise Untrue(f"no node answers {method} {target}: {last}")


class Driver:
    def __init__(self, document, released, urls, token):
        self.document, self.released, self.nodes, self.token = document, released, Nodes(urls), token
        self.seen = {name: [] for name in document.operations}

    def send(self, operation, path=None, query=None, headers=None, body=None, token=None, node=0, target=None):
        """Sends one request and holds the answer against the document."""
        target = target or operation.path.partition("#")[0]
        for name, value in (path or {}).items():
            target = target.replace("{%s}" % name, urllib.parse.quote(str(value), safe=""))
        if query:
            target += "?" + urllib.parse.urlencode(query)
        headers = dict(headers or {})
        token = self.token if token is None else token
        if token:
            headers["Authorization"] = f"Bearer {token}"
        raw = json.dumps(body).encode() if isinstance(body, (dict, list)) else body
        if raw is not None:
            headers.setdefault("Content-Type", operation.body or "application/json")
        answer, unsure = self.nodes.send(operation.method, target, headers, raw, node)
        shown = {name: value for name, value in headers.items() if name != "Authorization"}
        sent = f"{operation.method} {target} {shown} {(raw or b'')[:300]!r}"
        self.judge(self.document, operation, answer, sent)
        released = self.released.operations.get(operation.id)
        # Its clients send no body to an operation that had none.
        if released and (raw is None or released.body or not operation.body):
            self.judge(self.released, released, answer, f"{sent}, by a client of the release")
        self.seen[operation.id].append(answer.status)
        return answer, unsure, sent

    @staticmethod
    def judge(document, operation, answer, sent):
        def untrue(documented):
            raise Untrue(f"{operation}\n  sent:       {sent}\n  documented: {documented}\n  came:       {answer}")

        told = operation.responses.get(answer.status)
        if told is None:
            untrue(f"one of {sorted(operation.responses)}")
        for name, header in told.get("headers", {}).items():
            header, value = document.resolved(header), answer.headers.get(name)
            if value is None and header.get("required") is False:
                continue
            if value is None or document.problem(header["schema"], value):
                untrue(f"the header {name} as {header['schema']}, and it is {value}")
        content = told.get("content")
        kind = (answer.headers.get("Content-Type") or "").split(";")[0]
        if content is None:
            if answer.body:
                untrue("no body")
            return
        if kind not in content:
            untrue(f"a body of {list(content)}")
        media = content[kind]
        if "x-line" in media:
            lines = [json.loads(line) for line in answer.body.splitlines()]
            wrong = next((problem for line in lines if (problem := document.problem(media["x-line"], line))), None)
            if wrong or not lines or not (lines[-1].get("done") or "problem" in lines[-1]):
                untrue(f"lines of {media['x-line']}, the last of which ends it: {wrong}")
        elif "schema" in media:
            value = answer.json() if kind.endswith("json") else answer.body.decode()
            if problem := document.problem(media["schema"], value):
                untrue(problem)

    def ask(self, name, expect, make=dict):
        """Sends what a caller may send, until the answer is one that is expected. `make` gives the parts anew each time."""
        operation = self.document.operations[name]
        end, unknown = time.monotonic() + PATIENCE, False
        while True:
            parts = make()
            body = parts.get("body")
            if isinstance(body, dict) and (problem := self.document.problem(operation.body_schema, body)):
                raise Untrue(f"{operation}: the document does not allow what is to be sent: {problem}")
            answer, unsure, sent = self.send(operation, **parts)
            unknown = unknown or unsure or answer.status == 504
            # What was done by a request whose answer was lost cannot be done again.
            if answer.status in expect or (unknown and answer.status in (404, 409, 410, 412)):
                return answer
            if answer.status not in (503, 504) or time.monotonic() > end:
                raise Untrue(f"{operation}\n  sent:       {sent}\n  expected:   {expect}\n  came:       {answer}")
            time.sleep(int(answer.headers.get("Retry-After", 1)))

    def refuse(self, operation, expect, **parts):
        """Sends what must be refused."""
        answer, _, sent = self.send(operation, **parts)
        # No leader can be asked about a token; or the address has sent too many wrong ones where each may hold one.
        late = [503] if operation.scope else [429]
        if answer.status not in expect + late:
            raise Untrue(f"{operation}\n  sent:       {sent}\n  expected:   {expect}, refused\n  came:       {answer}")

    def run(self):
        served, _ = self.nodes.send("GET", "/api/v1/openapi.yaml", {}, None)
        if yaml.safe_load(with_closed_enums(served.body.decode())) != self.document.raw:
            raise Untrue("the node serves another document")
        recipes = Recipes(self)
        if missing := set(self.document.operations) - set(dir(recipes)):
            raise Untrue(f"nothing is known to ask of {sorted(missing)}")
        self.small = {scope: self.small_token(scope) for scope in ("read", "labels", "nodes")}
        for turn, operation in enumerate(self.document.operations.values()):
            getattr(recipes, operation.id)()
            self.refusals(operation, turn)
            asked = self.seen[operation.id]
            count = " ".join(f"{status}*{asked.count(status)}" for status in sorted(set(asked)))
            print(f"{operation.id:20} {operation.method:6} {operation.path:40} {count}", flush=True)
        self.strangers()
        print(f"{len(self.seen)} operations, {sum(map(len, self.seen.values()))} answers, all as documented")

    def small_token(self, scope):
        """A token of one scope, known to each node that answers before wrong tokens are sent to it."""
        token = self.ask("createApiToken", [201], lambda: {"body": {"name": f"only {scope}", "scopes": [scope]}})
        token = token.json()["token"]
        for node in range(len(self.nodes.urls)):
            # Whatever the answer: the node has looked the token up when it is not 401.
            self.ask("getLabel", [403, 404], lambda: {"token": token, "node": node, "path": {"key": "nothing"}})
        return token

    def refusals(self, operation, turn):
        path = {parameter["name"]: self.harmless(parameter) for parameter in operation.of("path")}
        needed = [parameter["name"] for parameter in operation.of("header") if parameter.get("required")]
        headers = {name: '"0"' for name in needed}
        parts = {"path": path, "headers": headers}
        if operation.scope and not operation.open_to_some:
            self.refuse(operation, [401, 429], token="", node=turn, **parts)
            other = self.small["read" if operation.scope == "labels" else "labels"]
            self.refuse(operation, [403], token=other, **parts)
        for name in path:
            self.refuse(operation, [400], path={**path, name: " "}, headers=headers)
        for parameter in operation.of("query"):
            self.refuse(operation, [400], query={parameter["name"]: "no good"}, **parts)
        empty = {"body": {}} if operation.body == "application/json" else {}
        for parameter in operation.of("header"):
            if parameter["name"] == "Prefer":
                continue  # RFC 7240: unknown preferences are ignored
            bad = {**headers, parameter["name"]: "no good"}
            self.refuse(operation, [400], path=path, headers=bad, **empty)
        for name in needed:
            left = {kept: value for kept, value in headers.items() if kept != name}
            self.refuse(operation, [428], path=path, headers=left, **empty)
        if operation.body:
            self.refuse(operation, [413], body=b" " * (operation.raw["x-body-limit"] + 1), **parts)
        if operation.body == "application/json":
            for body in (b'{"', b"[]", b'"text"', b'{"nonsense": 1}', b"\xff\xfe"):
                self.refuse(operation, [400], body=body, **parts)
            typed = {**headers, "Content-Type": "text/xml"}
            self.refuse(operation, [400], path=path, headers=typed, body=b"<nonsense/>")

    @staticmethod
    def harmless(parameter):
        """A value that names nothing."""
        kind = parameter["schema"]
        return NO_NODE if kind["type"] == "integer" else NOBODY if kind.get("format") == "uuid" else "nothing"

    def strangers(self):
        """Paths and methods that the document does not have."""
        for path in ("/api/v1/nothing", "/api/v2/status", "/api/"):
            self.problem("GET", path, 404)
        for path, item in self.document.raw["paths"].items():
            if path.startswith("/api/") and "#" not in path:
                concrete = re.sub("{.*}", "2", path)
                answer = self.problem("TRACE", concrete, 405)
                allowed = {method.lower() for method in (answer.headers.get("Allow") or "").split(",")} - {"head"}
                if allowed != set(item) & set(METHODS):
                    raise Untrue(f"TRACE {path} answers Allow: {answer.headers.get('Allow')}")

    def problem(self, method, target, status):
        answer, _ = self.nodes.send(method, target, {"Authorization": f"Bearer {self.token}"}, None)
        kind = answer.headers.get("Content-Type")
        schema = {"$ref": "#/components/schemas/Problem"}
        if answer.status != status or kind != "application/problem+json" or self.document.problem(schema, answer.json()):
            raise Untrue(f"{method} {target} must be a problem with {status}, and is {answer}")
        return answer


class Recipes:
    """What is asked of each operation, by its id."""

    RECIPIENT = {"recipient": "pqr1." + base64.urlsafe_b64encode(bytes([9]) + bytes(31)).decode().rstrip("=")}
    # The nodes dial each server that is saved. This one does not listen, so they are refused.
    SERVER = socket.socket()
    SERVER.bind(("127.0.0.1", 0))
    PORT = SERVER.getsockname()[1]
    MAIL = {"servers": [{"host": "127.0.0.1", "port": PORT, "security": "starttls"}],
            "sender": "passwords@corp.example", "sender_name": "Passwords"}
    # People of the demonstration.
    OPERATOR = {"name": "hugo", "password": "Velvet-Anchor-6"}
    ANSWERS = {"What was the name of your first school?": "Northside Primary",
               "In which town did your parents meet?": "Lakeford"}
    HELP = {"id": "00000000-0000-4000-8000-00000000beef", "name": "Back to work", "enabled": True,
            "tasks": ["reset-password", "assign-passcode"],
            "first": {"name": "Which ticket?", "instruction": "", "controls": [
                {"id": "note", "label": "Ticket", "required": True, "kind": {"Text": {"least": 1, "most": 40}}}]}}

    def __init__(self, driver):
        self.ask = driver.ask
        self.driver = driver

    def get(self, name, expect=(200,), **parts):
        return self.ask(name, expect, lambda: parts)

    def config(self):
        answer = self.get("getConfig")
        return answer.json(), answer.headers["ETag"]

    def on_top(self, name, expect, body, path=None):
        """A change on top of the revision in force."""
        def make():
            config, tag = self.config()
            return {"headers": {"If-Match": tag}, "body": body(config), "path": path and path(config)}
        self.ask(name, expect, make)

    def live(self): self.get("live")
    def ready(self): self.get("ready")
    def nodeStatus(self): self.get("nodeStatus")
    def metrics(self): self.get("metrics")
    def document(self): self.get("document", token="")
    def status(self): self.get("status")
    def showKeys(self): self.get("showKeys")
    def upgradeStatus(self): self.get("upgradeStatus")
    def listPoints(self): self.get("listPoints")
    def showMirror(self): self.get("showMirror")
    def countUsers(self): self.get("countUsers", query={"names": "true"})
    def dailyTasks(self): self.get("dailyTasks")
    def directoryRights(self): self.get("directoryRights")
    def scriptRuns(self): self.get("scriptRuns")

    def auditRecords(self):
        self.get("auditRecords", query={"form": "flat"})
        after, last = 0, 1
        while after < last:
            page = self.get("auditRecords", query={"after": after, "limit": 50}).json()
            if not page["records"]:
                break
            after, last = page["records"][-1]["seq"], page["last"]

    def beginWatch(self):
        self.get("beginWatch", [200])

    def recordDrill(self):
        self.get("recordDrill", [204], body={"event": "begun", "drill": "openapi"})
        self.get("recordDrill", [204], body={"event": "ended", "drill": "openapi", "ok": True})

    def putLabel(self):
        key, once = {"key": "openapi"}, {"Idempotency-Key": f"openapi-{os.getpid()}"}
        first = self.get("putLabel", path=key, headers=once, body=b"one").headers.get("ETag")
        again = self.get("putLabel", path=key, headers=once, body=b"one").headers.get("ETag")
        if first != again:
            raise Untrue(f"putLabel: the same Idempotency-Key was carried out twice, {first} and {again}")
        self.get("putLabel", path=key, headers={"If-Match": first}, body=b"two")
        self.get("putLabel", [412], path=key, headers={"If-None-Match": "*"}, body=b"x")
        self.get("putLabel", path=key, body=b"")
        self.get("putLabel", [400], path=key, headers={"If-Match": '"1"', "If-None-Match": "*"}, body=b"x")

    def getLabel(self):
        self.get("putLabel", path={"key": "openapi/read"}, body=b"\x00\xff")
        for consistency in ("linearizable", "local"):
            self.get("getLabel", [200, 404], path={"key": "openapi/read"}, query={"consistency": consistency})
        self.get("getLabel", [404], path={"key": "openapi-none"})

    def removeLabel(self):
        self.get("putLabel", path={"key": "openapi"}, body=b"x")
        self.get("removeLabel", [412], path={"key": "openapi"}, headers={"If-Match": '"1"'})
        self.get("removeLabel", path={"key": "openapi"}, headers={"Idempotency-Key": f"gone-{os.getpid()}"})

    def getConfig(self):
        self.config()
        self.get("getConfig", query={"consistency": "local"})

    def replaceConfig(self):
        self.on_top("replaceConfig", [200], lambda config: config)
        self.get("replaceConfig", [412], headers={"If-Match": '"0"'}, body=self.config()[0])
        broken = self.config()[0]
        broken["general"]["organisation"] = ""
        self.on_top("replaceConfig", [422], lambda _: broken)

    def patchConfig(self):
        self.on_top("patchConfig", [200], lambda config: {"general": {"session": config["general"]["session"]}})
        self.get("patchConfig", query={"dry_run": "true"}, body={"general": {"session": "20m"}})
        self.on_top("patchConfig", [422], lambda _: {"general": {"organisation": ""}})

    def changeConfig(self):
        def make():
            config, _ = self.config()
            return {"body": {"base": config["revision"], "change": {"SetHelpdesk": config["helpdesk"]}, "comment": "as it was"}}
        self.ask("changeConfig", [200], make)
        self.get("changeConfig", [412], body={"base": 0, "change": {"SetHelpdesk": []}})

    def listSafeguards(self): self.get("listSafeguards")

    def turnOnSafeguards(self):
        self.ask("turnOnSafeguards", [200], lambda: {"body": {"base": self.config()[0]["revision"], "dry_run": True}})
        self.get("turnOnSafeguards", [400], body={"base": 0, "only": ["unknown"]})

    def exportConfig(self):
        self.get("exportConfig", body=self.RECIPIENT)
        self.get("exportConfig", [400], body={"recipient": "pqr1.nobody"})

    def importConfig(self):
        self.on_top("importConfig", [200], lambda config: {"config": config, "passwords": {}})

    def bundle(self):
        """A policy's id, and its workflows as they were signed."""
        policy = self.config()[0]["policies"][0]
        chosen = [workflow["id"] for workflow in policy["workflows"]]
        answer = self.get("exportWorkflows", body={"policy": policy["id"], "workflows": chosen})
        return policy["id"], answer.body.decode()

    def exportWorkflows(self):
        policy, _ = self.bundle()
        self.get("exportWorkflows", [404], body={"policy": NOBODY, "workflows": [NOBODY]})
        self.get("exportWorkflows", [404], body={"policy": policy, "workflows": [NOBODY]})

    def planWorkflows(self):
        policy, text = self.bundle()
        plan = self.get("planWorkflows", body={"policy": policy, "bundle": text}).json()
        if plan["differences"]:
            raise Untrue(f"planWorkflows: a policy's own workflows would change it: {plan['differences']}")
        self.get("planWorkflows", [400], body={"policy": policy, "bundle": text.replace("enabled", "enable")})
        self.get("planWorkflows", [404], body={"policy": NOBODY, "bundle": text, "trust": None})

    def beginWorkflow(self):
        steps = [self.get("beginWorkflow", body={"workflow": "forgot-password", "name": name}).json()["step"]
                 for name in ("alice", "nobody-at-all")]
        if steps[0]["kind"] != steps[1]["kind"]:
            raise Untrue(f"beginWorkflow: who is somebody can be told: {steps}")
        self.get("beginWorkflow", [404], body={"workflow": "nothing", "name": "alice"})
        self.get("beginWorkflow", [400], body={"workflow": "register", "name": " "})

    def takeStep(self):
        begun = {"workflow": "change-password", "name": "alice", "language": "de"}
        run = self.get("beginWorkflow", body=begun).json()["run"]
        fields = {"current": "one", "new": "another", "confirm": "a third"}
        turn = self.get("takeStep", body={"run": run, "fields": fields}).json()
        if not turn.get("problems"):
            raise Untrue(f"takeStep: two different new passwords are no problem: {turn}")
        self.get("takeStep", body={"run": turn["run"]})
        self.get("takeStep", [410], body={"run": "nothing"})

    def desk(self, name, how="operator-types"):
        """The session of an operator who may do everything for verified callers, and somebody as they see them."""
        def make():
            config, _ = self.config()
            policy = config["policies"][0]
            policy["qa"]["keep_mandatory_answers"] = True
            policy["helpdesk"] = {"tasks": ["reset-password", "assign-passcode"], "workflows": [self.HELP],
                                  "verification": {"questions": 1, "valid_for": 600_000, "how": how}}
            return {"body": {"base": config["revision"], "change": {"PutPolicy": policy}}}
        self.ask("changeConfig", [200], make)
        session = self.get("signInOperator", body=self.OPERATOR).json()["session"]
        return session, self.get("lookUpPerson", body={"session": session, "name": name}).json()

    def verified(self):
        """What a request about alice holds once she is verified."""
        session, person = self.desk("alice")
        seen, caller = {"name": person["name"], "guid": person["guid"]}, person["caller"]
        answers = {question["name"]: self.ANSWERS[question["label"]] for question in caller["questions"]}
        said = {"session": session, "person": seen, "day": caller["day"], "answers": answers}
        return {"session": session, "person": {**seen, "proof": self.get("verifyCaller", body=said).json()["proof"]}}

    def signInOperator(self):
        self.get("signInOperator", body={**self.OPERATOR, "language": "de"})
        wrong = [self.get("signInOperator", [400], body={"name": name, "password": "wrong"}).json()
                 for name in ("hugo", "nobody-at-all")]
        if wrong[0] != wrong[1]:
            raise Untrue(f"signInOperator: who is somebody can be told: {wrong}")

    def passOperatorFactor(self):
        self.get("passOperatorFactor", [410], body={"run": "nothing"})

    def signOutOperator(self):
        session = self.get("signInOperator", body=self.OPERATOR).json()["session"]
        self.get("signOutOperator", [204], body={"session": session})
        self.get("signOutOperator", [410], body={"session": session})

    def lookUpPerson(self):
        session, _ = self.desk("alice")
        self.get("lookUpPerson", [404], body={"session": session, "name": "nobody-at-all"})
        self.get("lookUpPerson", [410], body={"session": "nothing", "name": "alice"})

    def showAnswers(self):
        session, alice = self.desk("alice", how="operator-sees")
        # Hers were registered before any were kept.
        who = {"session": session, "person": {"name": alice["name"], "guid": alice["guid"]}}
        self.get("showAnswers", [400], body=who)
        run = self.get("beginWorkflow", body={"workflow": "register", "name": "bob"}).json()["run"]
        turn = self.get("takeStep", body={"run": run, "fields": {"password": "Amber-Bridge-2"}}).json()
        fields = {field["name"]: field["options"][0]["value"] if field["type"] == "choice" else f"Bob's {field['name']}"
                  for field in turn["step"]["fields"]}
        self.get("takeStep", body={"run": turn["run"], "fields": fields})
        bob = self.get("lookUpPerson", body={"session": session, "name": "bob"}).json()
        who["person"] = {"name": bob["name"], "guid": bob["guid"]}
        told = self.get("showAnswers", body=who).json()
        if told["person"]["caller"]["answers"][0]["answer"] not in fields.values():
            raise Untrue(f"showAnswers: this is not what bob registered: {told}")
        who["person"]["proof"] = told["proof"]
        self.get("verifyCaller", body={**who, "knows": True})

    def verifyCaller(self):
        who = self.verified()
        proof = who["person"].pop("proof")
        seen = self.get("lookUpPerson", body={"session": who["session"], "name": "alice", "proof": proof}).json()
        if not seen["tasks"]:
            raise Untrue("verifyCaller: nothing may be done for a verified caller")
        self.get("verifyCaller", [400], body={**who, "answers": {"answer-0": "wrong"}})

    def reviewApprovals(self):
        session, _ = self.desk("alice")
        self.get("reviewApprovals", body={"session": session})
        self.get("reviewApprovals", [404], body={"session": session, "decide": {"id": NOBODY, "decision": "approve"}})

    def doHelpdeskTask(self):
        who, once = self.verified(), {"Idempotency-Key": f"openapi-{os.getpid()}"}
        passcode = {**who, "task": "assign-passcode", "fields": {"length": 12}}
        if "passcode" not in self.get("doHelpdeskTask", headers=once, body=passcode).json():
            raise Untrue("doHelpdeskTask: the passcode is not told")
        self.get("doHelpdeskTask", [409], headers=once, body=passcode)
        self.get("doHelpdeskTask", [422], body={**who, "task": "reset-password", "fields": {"new": "short"}})
        self.get("doHelpdeskTask", [403], body={**who, "task": "unlock-account"})

    def runHelpdeskWorkflow(self):
        who = self.verified()
        asked = {**who, "workflow": self.HELP["id"]}
        self.get("runHelpdeskWorkflow", [400], body=asked)
        told = self.get("runHelpdeskWorkflow", body={**asked, "first": {"own-note": "INC-4711"}}).json()
        if told["outcome"] != "done" or not told["password"] or not told["passcode"]:
            raise Untrue(f"runHelpdeskWorkflow: not all of it is done: {told}")
        self.get("runHelpdeskWorkflow", [403], body={**who, "workflow": NOBODY})

    def listRevisions(self):
        self.get("listRevisions")
        self.get("listRevisions", query={"after": 1})

    def getRevision(self):
        page = self.get("listRevisions").json()
        for entry in page["revisions"][:3]:
            self.get("getRevision", path={"id": entry["revision"]})
        self.get("getRevision", [404], path={"id": page["current"] + 1000})

    def rollBack(self):
        def make():
            page = self.get("listRevisions").json()
            # The one before, which differs in its number alone.
            return {"body": {"base": page["current"], "revision": page["revisions"][1]["revision"]}}
        self.changeConfig()
        self.ask("rollBack", [200], make)
        self.get("rollBack", [404], body={"base": 0, "revision": NO_NODE})

    def connection(self):
        return self.config()[0]["connections"][0]

    def putConnection(self):
        kept = lambda config: {"alias": config["connections"][0]["alias"], "endpoint": "embedded",
                               "profile_attribute": config["connections"][0]["profile_attribute"]}
        self.on_top("putConnection", [200], kept, lambda config: {"id": config["connections"][0]["id"]})
        self.on_top("putConnection", [422], kept, lambda _: {"id": NOBODY})

    def putAccount(self):
        account = lambda _: {"bind_name": "svc@corp.example", "bind_password": "never-used-77"}
        self.on_top("putAccount", [400], account, lambda config: {"id": config["connections"][0]["id"]})
        self.on_top("putAccount", [404], account, lambda _: {"id": NOBODY})

    def listRenames(self):
        self.get("listRenames", [200])

    def adoptObjects(self):
        path = {"id": self.connection()["id"]}
        self.get("adoptObjects", [200], path=path, body={"all": True})
        self.get("adoptObjects", [400], path=path, body={})
        self.get("adoptObjects", [404], path=path, body={"dn": "CN=nothing,DC=corp"})

    def checkRights(self):
        self.get("checkRights", [400], path={"id": self.connection()["id"]}, body={"users": ["alice"]})
        self.get("checkRights", [404], path={"id": NOBODY}, body={})

    def selfTestDirectory(self):
        asked = {"ou": "OU=Test,DC=corp,DC=example", "account": "ada", "password": "never-used-77"}
        self.get("selfTestDirectory", [400], path={"id": self.connection()["id"]}, body=asked)
        self.get("selfTestDirectory", [404], path={"id": NOBODY}, body=asked)

    def nodes(self):
        return self.get("listNodes").json()

    def listNodes(self):
        self.nodes()
        self.get("listNodes", query={"consistency": "local"})

    def removeNode(self):
        for force in ("false", "true"):
            self.get("removeNode", [404], path={"id": NO_NODE}, query={"force": force})

    def promoteNode(self):
        self.get("promoteNode", [404], path={"id": NO_NODE})
        self.get("promoteNode", [204, 409], path={"id": self.nodes()[0]["id"]})

    def setNodeRole(self):
        self.get("setNodeRole", [404], path={"id": NO_NODE}, body={"role": "voter"})
        self.get("setNodeRole", [204], path={"id": self.nodes()[0]["id"]}, body={"role": "voter"})

    def switchVoter(self):
        self.get("switchVoter", [404], path={"id": NO_NODE})

    def moveNode(self):
        self.get("moveNode", [404], path={"id": NO_NODE}, body={"cluster_address": "127.0.0.1:7400"})
        self.get("moveNode", [400], path={"id": NO_NODE}, body={"cluster_address": "nowhere"})

    def setZone(self):
        self.get("setZone", [204], path={"id": 1}, body={"zone": "berlin"})
        self.get("setZone", [404], path={"id": NO_NODE}, body={"zone": "berlin"})

    def removeZone(self):
        self.get("removeZone", [204], path={"id": 1})
        self.get("removeZone", [404], path={"id": NO_NODE})

    def setStandby(self):
        self.get("setStandby", [204], path={"id": 1}, body={"standby": False})
        self.get("setStandby", [409], path={"id": 1}, body={"standby": True})
        self.get("setStandby", [404], path={"id": NO_NODE}, body={"standby": True})

    def setTieBreaker(self):
        self.get("setTieBreaker", [204], path={"id": 1}, body={"tie_breaker": False})
        self.get("setTieBreaker", [404], path={"id": NO_NODE}, body={"tie_breaker": True})

    def setSiteUrl(self):
        node = self.nodes()[0]
        self.get("setSiteUrl", [204], path={"id": node["id"]}, body={"url": node["site_url"]})
        self.get("setSiteUrl", [404], path={"id": NO_NODE}, body={"url": node["site_url"]})

    def transferLeader(self):
        self.get("transferLeader", [200, 409], body={})
        self.get("transferLeader", [404, 409], body={"to": NO_NODE})

    def createJoinToken(self):
        self.get("createJoinToken", [201], body={"role": "voter", "life_seconds": 60})
        self.get("createJoinToken", [400], body={"role": "voter", "replaces": 1, "life_seconds": 60})

    def listJoinTokens(self):
        self.get("listJoinTokens")

    def revokeJoinToken(self):
        made = self.get("createJoinToken", [201], body={"role": "voter", "life_seconds": 60}).json()["token"]
        self.get("revokeJoinToken", [204], path={"id": made.split(".")[1]})
        self.get("revokeJoinToken", [404], path={"id": NOBODY})

    def listApiTokens(self):
        self.get("listApiTokens")

    def createApiToken(self):
        self.get("createApiToken", [201], body={"name": "short", "scopes": ["read"], "life_seconds": 60})
        self.get("createApiToken", [403], token=self.driver.small["nodes"], body={"name": "more", "scopes": ["read"]})

    def revokeApiToken(self):
        made = self.get("createApiToken", [201], body={"name": "gone", "scopes": ["read"]}).json()["token"]
        self.get("revokeApiToken", [204], path={"id": made.split(".")[1]})
        self.get("revokeApiToken", [404], path={"id": NOBODY})

    def revokeApiTokenAndListDescendants(self):
        made = self.get("createApiToken", [201], body={"name": "parent", "scopes": ["nodes"]}).json()["token"]
        self.get("createApiToken", [201], token=made, body={"name": "child", "scopes": ["nodes"]})
        body = {"with_descendants": True}
        self.get("revokeApiTokenAndListDescendants", path={"id": made.split(".")[1]}, body=body)
        self.get("revokeApiTokenAndListDescendants", [404], path={"id": NOBODY}, body=body)

    def join(self):
        node = {"name": "stranger", "cluster_address": "127.0.0.1:7499", "site_url": "https://127.0.0.1:8499",
                "wrap_key": [9] + [0] * 31}
        self.get("join", [403, 429], token="", body={"token": f"pq1.{NOBODY}.guess", "node": node, "csr": "none"})
        self.get("join", [400, 403, 429], token="", body={"token": "guess", "node": node, "csr": "none"})

    def makeBackup(self):
        self.get("makeBackup", body=self.RECIPIENT)
        self.get("makeBackup", [400], body={"recipient": "pqr1.nobody"})

    def showBackups(self): self.get("showBackups")

    def putBackupSchedule(self):
        schedule = {**self.RECIPIENT, "folder": "/dev/null/backups", "every": 86400000, "keep": 1}
        self.get("putBackupSchedule", [400], body={**schedule, "folder": "relative"})
        self.get("putBackupSchedule", [400], body=schedule)
        self.get("putBackupSchedule", body=schedule, query={"force": "true"})
        self.get("runBackups", [202])

    def removeBackupSchedule(self): self.get("removeBackupSchedule")

    def runBackups(self): self.get("runBackups", [404])

    def recordBackup(self):
        keys = self.get("showBackups").json()["keys"]
        self.get("recordBackup", [204], body={"path": "realm.backup", "bytes": 1, "history": False, "keys": keys})
        self.get("showBackups")

    def rotateCa(self):
        self.get("rotateCa", [400], body={"action": "begin", "authority": {"certificate": "none", "key": "none"}})
        self.get("rotateCa", [204], body={"action": "begin"})
        self.get("showKeys")
        self.get("rotateCa", [204], body={"action": "cancel"})

    def rotateKey(self):
        self.get("rotateKey", [202, 409])

    def retireKey(self):
        self.get("retireKey", [404], path={"id": NO_NODE})
        keys = self.get("showKeys").json()
        for older in keys["older"]:
            self.get("retireKey", [409], path={"id": older["generation"]})
        self.get("retireKey", [404, 409], path={"id": keys["sealing"]})

    def showOffline(self):
        self.get("showOffline")

    def rotateOfflineKey(self):
        self.get("rotateOfflineKey", [201, 409])

    def retireOfflineKey(self):
        self.rotateOfflineKey()
        self.rotateOfflineKey()
        *older, offered = self.get("showOffline").json()["keys"]
        self.get("retireOfflineKey", [204], path={"id": older[0]["fingerprint"]})
        self.get("retireOfflineKey", [409], path={"id": offered["fingerprint"]})
        self.get("retireOfflineKey", [404], path={"id": older[0]["fingerprint"]})

    def listComputers(self):
        self.get("listComputers", [200, 404])

    def setComputerRevoked(self):
        self.get("setComputerRevoked", [404], body={"name": "NOWHERE", "revoked": True})
        self.get("setComputerRevoked", [400], body={"name": "*", "revoked": True})

    def renewCertificate(self):
        self.get("renewCertificate")

    def finaliseUpgrade(self):
        self.get("finaliseUpgrade", [200, 409])
        self.get("finaliseUpgrade", body={"dry_run": True})

    def removePoint(self):
        self.get("removePoint", [404], body={"dn": "CN=nothing,CN=One Identity,CN=System,DC=corp"})

    def rebuildMirror(self):
        self.get("rebuildMirror", [204, 404])

    def makeSetupLink(self): self.get("makeSetupLink", [404])

    def listLeavers(self): self.get("listLeavers")

    def confirmLeavers(self):
        self.get("confirmLeavers", [202], body={"id": self.get("listLeavers").json()["id"]})

    def runDailyTask(self):
        self.get("runDailyTask", [202], body={"task": "statistics"})
        self.get("runDailyTask", [404], body={"task": "registration", "domain": "NOWHERE"})

    def putMail(self):
        self.on_top("putMail", [200], lambda _: self.MAIL)
        unknown = {"host": "other.invalid", "login": {"user": "svc"}}
        self.on_top("putMail", [422], lambda _: {**self.MAIL, "servers": [unknown]})

    def testMail(self):
        self.putMail()
        self.get("testMail", [202], body={"to": "alice@corp.example"})
        self.get("testMail", [400], body={"to": "nobody"})

    def mailQueue(self):
        queue = self.get("mailQueue").json()
        if not queue["mails"]:
            raise Untrue("mailQueue: the test mail is not in it")

    def retryMail(self):
        self.testMail()
        waiting = [mail["id"] for mail in self.get("mailQueue").json()["mails"] if mail["state"] == "waiting"]
        # One that is being tried just now is left to that.
        self.get("retryMail", [204, 412], path={"id": waiting[0]})
        self.get("retryMail", [404], path={"id": NOBODY})

    def listWebhooks(self):
        self.get("listWebhooks")
        self.get("listWebhooks", query={"consistency": "local"})

    def putWebhook(self):
        webhook = {"name": "SIEM", "url": f"https://127.0.0.1:{self.PORT}/in", "events": ["nodes"]}
        secret = {"secret": "whsec_" + base64.b64encode(bytes(32)).decode()}
        self.on_top("putWebhook", [422], lambda _: webhook, lambda _: {"id": NOBODY})
        self.on_top("putWebhook", [200], lambda _: {**webhook, **secret}, lambda _: {"id": NOBODY})
        self.on_top("putWebhook", [200], lambda _: webhook, lambda _: {"id": NOBODY})
        if self.get("listWebhooks").json()[0]["name"] != "SIEM":
            raise Untrue("listWebhooks: the webhook is not in it")

    def removeWebhook(self):
        self.on_top("removeWebhook", [200], lambda _: None, lambda _: {"id": NOBODY})
        self.on_top("removeWebhook", [404], lambda _: None, lambda _: {"id": NOBODY})

    def putConnectedSystem(self):
        def system(**token):
            return {"label": "Wiki", "target": {"scim": {"url": f"https://127.0.0.1:{self.PORT}/v2", "excluded_groups": ["admins"], **token}}}

        self.on_top("putConnectedSystem", [422], lambda _: system(), lambda _: {"name": "wiki"})
        self.on_top("putConnectedSystem", [200], lambda _: system(token="a token of the rig"), lambda _: {"name": "wiki"})
        self.on_top("putConnectedSystem", [200], lambda _: system(), lambda _: {"name": "wiki"})

    def removeConnectedSystem(self):
        self.on_top("removeConnectedSystem", [200], lambda _: None, lambda _: {"name": "wiki"})
        self.on_top("removeConnectedSystem", [404], lambda _: None, lambda _: {"name": "wiki"})

    def checkConnectedSystem(self):
        path = {"name": "own"}
        system = {"label": "Own", "target": {"ldap": {"connection": self.connection()["id"], "excluded_groups": []}}}
        self.get("checkConnectedSystem", [404], path=path, body={})
        self.on_top("putConnectedSystem", [200], lambda _: system, lambda _: path)
        self.get("checkConnectedSystem", path=path, body={"user": "alice"})
        self.on_top("removeConnectedSystem", [200], lambda _: None, lambda _: path)

    def getFactors(self):
        self.get("getFactors")
        self.get("getFactors", query={"consistency": "local"})

    def putFactors(self):
        def factors(**secret):
            server = {"address": f"127.0.0.1:{self.PORT}", "timeout": 5000, **secret}
            return {"radius": {"label": "Token", "user_attribute": "mail", "nas_identifier": "rig", "servers": [server]}}

        self.on_top("putFactors", [422], lambda _: factors(), lambda _: {})
        self.on_top("putFactors", [200], lambda _: factors(secret="a secret of the rig"), lambda _: {})
        shown = self.get("getFactors").json()
        if "secret" in shown["radius"]["servers"][0]:
            raise Untrue("getFactors: it shows a secret")
        self.on_top("putFactors", [200], lambda _: shown, lambda _: {})
        self.on_top("putFactors", [200], lambda _: {}, lambda _: {})

    def showHistory(self): self.get("showHistory")

    def expireHistory(self): self.get("expireHistory")

    def verifyHistory(self):
        if any(store["faults"] for store in self.get("verifyHistory").json()["stores"]):
            raise Untrue("verifyHistory: a store has faults")

    def eraseFromHistory(self):
        self.get("eraseFromHistory", body={"name": "bob"})
        self.get("eraseFromHistory", [404], body={"name": "nobody-at-all"})

    def showPersonalData(self):
        self.get("showPersonalData", body={"name": "alice"})

    def erasePerson(self):
        self.get("erasePerson", [404], body={"name": "cd" * 32})
        # This leaves a record with the subject, so no user of later checks has to be erased.
        self.get("eraseFromHistory", body={"name": "ab" * 32})
        self.get("erasePerson", body={"name": "ab" * 32})
        self.get("erasePerson", [404], body={"name": "nobody-at-all"})

    def moveHistory(self):
        self.get("moveHistory", body={"database": None})
        database = {"address": "db.invalid:5432", "name": "one", "user": "rig", "password": "of the rig", "clear_text": True}
        self.get("moveHistory", [422], body={"database": database})
        self.get("moveHistory", [502], body={"database": {**database, "address": f"127.0.0.1:{self.PORT}"}})

    def listMethods(self): self.get("listMethods", body={"name": "alice"})

    def removeMethods(self): self.get("removeMethods", body={"name": "bob", "all": True})

    def assignPasscode(self):
        self.get("assignPasscode", body={"name": "alice", "hours": 2})
        self.get("assignPasscode", [404], body={"name": "nobody-at-all"})

    def sendFirstPasswordLink(self):
        self.get("sendFirstPasswordLink", [403], body={"name": "alice", "to": "alice@home.example"})

    def clearObjection(self): self.get("clearObjection", [404], body={"name": "alice"})

    def withdrawPasscode(self): self.get("withdrawPasscode", body={"name": "alice"})

    def withdrawPasscodeAsOperator(self):
        session, alice = self.desk("alice")
        self.get("withdrawPasscodeAsOperator", body={"session": session, "person": {"name": alice["name"], "guid": alice["guid"]}})

    def reportMethods(self): self.get("reportMethods")

    def listReports(self): self.get("listReports")

    def runReport(self):
        for report in self.get("listReports").json()["reports"]:
            self.get("runReport", body={"report": report["name"]})
        self.get("runReport", body={"report": "audit", "action": "configuration", "file": "csv"})
        self.get("runReport", [400], body={"report": "resets", "policy": "No such policy"})

    def downloadReport(self): self.get("downloadReport", body={"report": "audit", "file": "csv"})

    def remindUsers(self):
        self.putMail()
        self.get("remindUsers", [202], body={"report": "must-register", "name": "alice"})
        self.get("remindUsers", [400], body={"report": "audit"})

    def listNotices(self): self.get("listNotices")

    def forgetClaim(self): self.get("forgetClaim", [404], body={"name": "alice"})
    def unlockAccount(self): self.get("unlockAccount", [404], body={"name": "nobody-at-all", "ticket": "INC-1"})

    def explainUser(self):
        found = [self.get("explainUser", body={"name": name}).json()["found"] for name in ("alice", "nobody-at-all")]
        if found != ["one", "nobody"]:
            raise Untrue(f"explainUser: alice and nobody-at-all are {found}")
        self.get("explainUser", body={"name": "alice"}, headers={"Content-Type": "text/xml"})

    def getControllers(self): self.get("getControllers")

    def importContacts(self):
        self.get("importContacts", body={"rows": [{"name": "nobody-at-all", "contact": "nobody@home.example"}], "dry_run": True})

    def explainPasswordRules(self):
        if not self.get("explainPasswordRules", body={"name": "alice"}).json()["rules"]:
            raise Untrue("explainPasswordRules: alice has no rule")
        self.get("explainPasswordRules", body={"name": "nobody-at-all"})

    def whatIfPasswordRules(self):
        config = self.config()[0]
        self.get("whatIfPasswordRules", body={"group": config["administrators"][0]["group"], "config": config})

    def domain(self):
        return self.connection()["alias"]

    def migrateProfiles(self):
        self.get("migrateProfiles", body={"domain": self.domain(), "dry_run": True})
        self.get("migrateProfiles", [404], body={"domain": "none of that name"})

    def unregisterProfiles(self):
        who = {"users": ["alice", "nobody-at-all"]}
        self.get("unregisterProfiles", body={"domain": self.domain(), "who": who, "dry_run": True})

    def importProfiles(self):
        people = [{"user": name, "answers": [{"question": "?", "answer": "!"}]} for name in ("alice", "nobody-at-all")]
        self.get("importProfiles", body={"people": people, "dry_run": True})


def main():
    match sys.argv[1:]:
        case ["check", path]:
            action = None
        case ["drive", path, released_path, *urls] if urls:
            action = urls
        case _:
            sys.exit(__doc__)
    try:
        with open(path, encoding="utf-8") as file:
            document = Document(with_closed_enums(file.read()))
        document.check()
        if action:
            with open(released_path, encoding="utf-8") as file:
                released = Document(with_open_objects(file.read()))
            Driver(document, released, action, os.environ["PASSQUORUM_API_TOKEN"]).run()
        else:
            print(f"{len(document.operations)} operations, well formed")
    except (Untrue, RefResolutionError) as untrue:
        sys.exit(f"untrue: {untrue}")


main()
