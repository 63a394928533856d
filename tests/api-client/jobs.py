"""Generates a client from the OpenAPI document, does jobs with it in a demo realm, and lets it parse what a demo lacks.

    jobs.py DOCUMENT FOLDER URL

PASSQUORUM_API_TOKEN has the token.
"""

import importlib
import json
import os
import re
import subprocess
import sys
from pathlib import Path

document, folder, url = sys.argv[1:]
Path(folder, "settings.yaml").write_text("post_hooks: []\n")
generator = Path(sys.executable).with_name("openapi-python-client")
options = ["--path", document, "--meta", "none", "--config", f"{folder}/settings.yaml", "--output-path", f"{folder}/generated"]
run = subprocess.run([generator, "generate", *options], text=True, capture_output=True, check=True)

# The generator reads only JSON, text and bytes: it gives the caller streams of JSON lines, YAML and TOML unparsed.
warnings = (run.stdout + run.stderr).split("WARNING")[1:]
assert not [warning for warning in warnings if not re.search("application/(x-ndjson|yaml|toml)", warning)], warnings
files = [file for file in Path(folder, "generated/api").glob("*/*.py") if file.stem != "__init__"]
paths = Path(document).read_text().split("\nwebhooks:")[0]
assert len(files) == paths.count("operationId:"), len(files)

sys.path.insert(0, folder)
sys.dont_write_bytecode = True
api = {file.stem: importlib.import_module(f"generated.api.{file.parent.name}.{file.stem}") for file in files}
models = importlib.import_module("generated.models")
client = importlib.import_module("generated").AuthenticatedClient(url, os.environ["PASSQUORUM_API_TOKEN"], verify_ssl=False)


def call(operation, model=None, **body):
    arguments = {"body": getattr(models, model).from_dict(body)} if model else {}
    return api[operation].sync(client=client, **arguments)


def read_the_realm():
    assert len(call("status").members) == 3
    assert call("get_config").policies[0].workflows
    assert call("audit_records").records


def assign_a_passcode_as_an_operator():
    refused = call("sign_in_operator", "OperatorSignIn", name="hugo", password="wrong")
    assert (refused.status, refused.code) == (400, "PQ-WRONG-CREDENTIALS"), refused
    session = call("sign_in_operator", "OperatorSignIn", name="hugo", password="Velvet-Anchor-6").session
    bob = call("look_up_person", "PersonSearch", session=session, name="bob")
    person = {"name": bob.name, "guid": str(bob.guid)}
    told = call("do_helpdesk_task", "TaskAsked", session=session, person=person, task="assign-passcode", fields={"length": 12})
    assert len(re.sub(r"\W", "", told.passcode.text)) == 12, told


def reset_a_password_by_a_workflow():
    answers = {"school?": "Northside Primary", "meet?": "Lakeford", "pet?": "Biscuit the cat"}
    turn = call("begin_workflow", "Beginning", workflow="forgot-password", name="alice")
    turn = call("take_step", "StepTaken", run=turn.run, fields={field.name: answers[field.label.split()[-1]] for field in turn.step.fields})
    turn = call("take_step", "StepTaken", run=turn.run, fields=dict.fromkeys(["new", "confirm"], "Generated-Client-Phrase-77"))
    assert turn.end.outcome == "done", turn


def explain_a_user_and_read_a_report() -> None:
    assert call("explain_user", "Asked", name="bob").policies[0].decision.allowed
    columns = call("run_report", "ReportRequest", report="policies").columns
    assert columns[0] in call("download_report", "ReportRequest", report="policies", file="csv").splitlines()[0]


def parse_the_configurations_of_the_releases() -> None:
    golden = list(Path(__file__).parents[1].glob("golden/*/config/config.json"))
    assert golden
    for file in golden:
        config = json.loads(file.read_text())
        parsed = models.RealmConfig.from_dict(config)
        assert parsed.to_dict() == config, file
        assert [one.endpoint.ldaps.servers for one in parsed.connections if one.endpoint != "Embedded"], file


def parse_values_of_a_later_release() -> None:
    reports = call("list_reports").to_dict()
    reports["reports"][0]["name"] = "later"
    assert models.ReportList.from_dict(reports).reports[0].name == "later"
    config = call("get_config").to_dict()
    config["connections"][0]["endpoint"] = {"Later": {}}
    assert models.RealmConfig.from_dict(config).to_dict() == config
    system = {"name": "later", "label": "Later", "target": {"later": {}}}
    assert models.ConnectedSystem.from_dict(system).to_dict() == system


read_the_realm()
assign_a_passcode_as_an_operator()
reset_a_password_by_a_workflow()
explain_a_user_and_read_a_report()
parse_the_configurations_of_the_releases()
parse_values_of_a_later_release()
