//! A fixed sequence with every action and audit event that feature level 7 added, and with the older actions that end
//! or replace a proof. All are written as JSON, since their types gain fields.

use super::commands::{self, START, sealed};
use super::mails::id;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Command;
use passquorum_domain::types::ids::{KeyedHash, RequestId};
use passquorum_domain::types::time::Timestamp;
use serde_json::{Value, json};
use uuid::Uuid;

/// Every setting of the level.
const CONFIG: &str = include_str!("../../../tests/golden/13072faf/config/config.json");
pub(crate) const CONNECTION: &str = "00000000-0000-4000-8000-000000000001";
pub(crate) const WEBHOOK: &str = "00000000-0000-4000-8000-000000000101";
pub(crate) const ALICE: KeyedHash = KeyedHash([1; 32]);
pub(crate) const BOB: KeyedHash = KeyedHash([2; 32]);
pub(crate) const CAROL: KeyedHash = KeyedHash([3; 32]);
pub(crate) const HOUR: u64 = 3_600_000;

/// An action, and whether the realm accepts it.
pub(crate) type Step = (Value, bool);

pub(crate) fn done(action: Value) -> Step {
    (action, true)
}

pub(crate) fn refused(action: Value) -> Step {
    (action, false)
}

pub(crate) fn hash(byte: u8) -> KeyedHash {
    KeyedHash([byte; 32])
}

fn realm() -> Vec<Step> {
    let config: Value = serde_json::from_str(CONFIG).unwrap();
    let nameless =
        json!({ "organisation": "", "session": 1, "source_limit": config.pointer("/general/source_limit") });
    let join = json!({ "id": id(1), "secret": hash(9), "role": passquorum_domain::state::instance::NodeRole::Voter,
        "expires_at": START + HOUR, "used_by": null });
    let api =
        json!({ "id": id(2), "secret": hash(9), "name": "api", "scopes": ["read"], "expires_at": null });
    let end = |session, site: &str| json!({ "EndSession": { "session": hash(session), "site": site, "subject": ALICE, "until": START + HOUR } });
    vec![
        done(json!({ "RaiseLevel": { "from": 6, "to": 7, "asked": [1] } })),
        done(json!({ "EditConfig": { "base": 0, "change": { "Replace": config } } })),
        refused(json!({ "EditConfig": { "base": 1, "change": { "SetGeneral": nameless } } })),
        done(json!({ "CreateJoinToken": join })),
        done(json!({ "RevokeJoinToken": id(1) })),
        done(json!({ "CreateApiToken": api })),
        done(json!({ "NoteTokenUse": id(2) })),
        done(end(10, "SelfService")),
        done(end(11, "Helpdesk")),
        done(end(12, "Admin")),
        done(end(12, "Admin")),
    ]
}

pub(crate) fn add(subject: KeyedHash, number: u128, kind: &str) -> Value {
    let codes = if kind == "recovery-codes" { vec![hash(20), hash(21)] } else { Vec::new() };
    json!({ "AddCredential": { "subject": subject, "credential": { "id": id(number), "kind": kind,
        "content": sealed(1), "added": START, "last_used": null, "counter": 0, "drift": 0, "codes": codes } } })
}

fn assign_passcode(subject: KeyedHash) -> Step {
    done(json!({ "AssignPasscode": { "subject": subject, "secret": hash(9), "life": HOUR } }))
}

pub(crate) fn spend_passcode(subject: KeyedHash) -> Value {
    json!({ "SpendPasscode": { "subject": subject, "secret": hash(9) } })
}

/// At this level a passcode outlives the removal of a credential, a new password and a lock.
fn proofs() -> Vec<Step> {
    let using = |number, used: Value| json!({ "UseCredential": { "subject": ALICE, "id": id(number), "used": used } });
    let code = |byte| json!({ "RecoveryCode": hash(byte) });
    let time_step = || json!({ "TimeStep": { "step": 5, "drift": -1 } });
    let remove = |number| json!({ "RemoveCredential": { "subject": ALICE, "id": id(number) } });
    let mut steps = vec![
        assign_passcode(ALICE),
        done(add(ALICE, 1, "app")),
        done(add(ALICE, 2, "passkey")),
        done(add(ALICE, 3, "phone")),
        done(add(ALICE, 4, "recovery-codes")),
        done(using(1, time_step())),
        refused(using(1, time_step())),
        done(using(2, json!({ "Signature": { "counter": 7 } }))),
        done(using(3, json!("Message"))),
        done(using(4, code(20))),
        done(using(4, code(21))),
        refused(using(4, code(21))),
        done(add(ALICE, 5, "recovery-codes")),
        done(add(ALICE, 6, "phone")),
        done(json!({ "ResealCredentials": [{ "subject": ALICE, "id": id(1), "content": sealed(1) }] })),
        done(remove(2)),
        refused(remove(2)),
        done(add(CAROL, 7, "recovery-codes")),
        done(json!({ "RemoveCredential": { "subject": CAROL, "id": id(7) } })),
        done(json!({ "RememberPasswords": { "subject": ALICE, "newest": [hash(30), hash(31)], "keep": 5,
            "long": { "set": START, "at_least": 16 } } })),
    ];
    let failed = json!({ "Failed": { "code": "PQ-INTERNAL" } });
    let good = json!("Done");
    let unknown = json!("Unknown");
    let tickets = [("Reset", &good), ("Reset", &failed), ("Reset", &unknown), ("Change", &good)];
    let others = ["WriteProfile", "WritePrivateAddress", "HelpdeskWorkflow"].map(|kind| (kind, &good));
    for (number, (kind, result)) in (1..).zip(tickets.into_iter().chain(others)) {
        let open = json!({ "ticket": id(number), "subject": ALICE, "kind": kind, "node": 1, "life": 60_000 });
        steps.push(done(json!({ "OpenTicket": open })));
        steps.push(done(json!({ "CloseTicket": { "ticket": id(number), "result": result } })));
    }
    steps.extend([done(spend_passcode(ALICE)), refused(spend_passcode(ALICE)), assign_passcode(ALICE)]);
    steps
}

fn exchanges() -> Vec<Step> {
    let begin = |(number, kind): (u128, &str)| json!({ "BeginExchange": { "subject": ALICE, "id": id(number), "kind": kind, "life": 60_000 } });
    let end = || json!({ "EndExchange": { "subject": ALICE, "id": id(1), "result": sealed(1) } });
    let kinds = ["radius", "message", "code-check", "identity", "sign-in"];
    let mut steps: Vec<_> = (1..).zip(kinds).map(begin).map(done).collect();
    steps.extend([refused(begin((1, "radius"))), done(end()), refused(end())]);
    steps
}

fn bulk_tasks() -> Vec<Step> {
    let step = |number, step: Value| json!({ "BulkTask": { "id": id(number), "step": step } });
    let plan = |lock: Value, all: bool| {
        let measures = json!({ "force_change": all, "lock": lock, "end_methods": all, "unregister": all });
        json!({ "plan": { "connection": CONNECTION, "measures": measures, "users": 1 }, "users": sealed(1) })
    };
    let take = || json!({ "Take": { "from": 0, "subjects": [BOB] } });
    let result = json!({ "subject": BOB, "forced_change": "Done", "unregistered": "Unknown", "problem": "PQ-INTERNAL" });
    vec![
        done(add(BOB, 8, "app")),
        assign_passcode(BOB),
        done(step(1, json!({ "Request": plan(json!({ "Lock": HOUR }), false) }))),
        refused(step(1, take())),
        done(step(1, json!("Approve"))),
        done(step(1, take())),
        refused(add(BOB, 9, "passkey")),
        done(step(2, json!({ "Propose": plan(json!("Unlock"), false) }))),
        done(step(2, json!("Approve"))),
        done(step(2, take())),
        done(spend_passcode(BOB)),
        assign_passcode(BOB),
        done(step(3, json!({ "Request": plan(json!({ "Lock": HOUR }), true) }))),
        done(step(3, json!("Approve"))),
        done(step(3, json!({ "Hold": { "code": "PQ-INTERNAL" } }))),
        done(step(3, take())),
        done(step(3, json!({ "Finish": { "from": 0, "results": [result] } }))),
        refused(spend_passcode(BOB)),
        done(step(4, json!({ "Request": plan(Value::Null, true) }))),
        done(step(4, json!("Stop"))),
    ]
}

fn offline_reset() -> Vec<Step> {
    let [old, new] = ["B", "C"].map(|letter| letter.repeat(42) + "A");
    let computer = passquorum_domain::directory::ObjectGuid([7; 16]);
    let answer = |key: &str, byte| {
        json!({ "Answer": { "challenge": { "computer": computer, "key": key, "hash": hash(byte) },
            "subject": ALICE, "run": hash(byte + 1), "response": sealed(1) } })
    };
    let changes = [
        done(json!({ "AddKey": { "after": null, "public": old, "secret": sealed(1) } })),
        done(answer(&old, 40)),
        refused(answer(&old, 40)),
        done(json!({ "AddKey": { "after": old, "public": new, "secret": sealed(1) } })),
        done(json!({ "RetireKey": old })),
        done(json!({ "Revoke": computer })),
        done(json!({ "Reinstate": computer })),
        done(answer(&new, 42)),
        done(json!({ "Revoke": computer })),
    ];
    changes.map(|(change, accepted)| (json!({ "Offline": change }), accepted)).to_vec()
}

/// Emails, webhooks, daily tasks and controllers.
fn work_of_the_leader() -> Vec<Step> {
    let claim = |until| json!({ "term": 1, "until": START + until });
    // A webhook begins at the audit record of the edit that added it.
    let webhook =
        |step: Value| done(json!({ "MoveWebhook": { "webhook": WEBHOOK, "from": 8, "step": step } }));
    let controllers = ["enforces", "old-rules", "does-not-enforce", "refuses-everything", "not-proved"].map(
        |state| json!({ "name": state, "enforcement": state, "agent_runs": true, "problems": ["One."] }),
    );
    let status = json!({ "container": "CN=rules,DC=corp", "version": "0123456789ab", "issued": START,
        "trouble": "Two.", "controllers": controllers });
    let mut steps = vec![
        done(
            json!({ "QueueMail": { "id": id(1), "subject": ALICE, "content": sealed(1), "not_after": START + HOUR } }),
        ),
        done(json!({ "ClaimMail": { "id": id(1), "claim": claim(60_000) } })),
        done(json!({ "ClaimMail": { "id": id(1), "claim": claim(600_000) } })),
        done(
            json!({ "PutOffMail": { "id": id(1), "trouble": { "put-off": 451 }, "prolonged": claim(600_000) } }),
        ),
        done(json!({ "ReleaseMail": id(1) })),
        webhook(json!("TakenUp")),
        webhook(json!({ "Failed": "set-aside" })),
        webhook(json!({ "Failed": "unconfirmed" })),
        done(json!({ "RecordControllers": { "connection": CONNECTION, "status": null } })),
        done(json!({ "RecordControllers": { "connection": CONNECTION, "status": status } })),
    ];
    for task in [json!({ "password-age": CONNECTION }), json!("reports")] {
        steps.push(done(json!({ "DailyTask": { "task": task, "step": "Ask" } })));
    }
    steps
}

/// The events that no action above writes by itself.
fn events() -> Vec<Step> {
    let events = [
        json!({ "ExchangeFailed": "radius" }),
        json!({ "CallerVerifiedAnotherWay": { "until": START } }),
        json!({ "PasswordWouldBeRefused": id(1) }),
        json!("ChallengeRefused"),
        json!("ReportRead"),
        json!("PersonErased"),
        json!("HistoryMoved"),
        json!({ "WebhookTested": WEBHOOK }),
        json!("SetupLinkMade"),
    ];
    events.map(|event| done(json!({ "Record": { "event": event, "subject": CAROL } }))).to_vec()
}

/// All commands, each with whether the realm accepts it.
pub(crate) fn all() -> Vec<(Command, bool)> {
    after_sixth_level(&[
        realm(),
        proofs(),
        exchanges(),
        bulk_tasks(),
        offline_reset(),
        work_of_the_leader(),
        events(),
    ])
}

/// The commands that create a realm, these steps, and a sweep. The actors take turns, so nobody approves their own request.
pub(crate) fn after_sixth_level(parts: &[Vec<Step>]) -> Vec<(Command, bool)> {
    let to_sixth_level = commands::all().into_iter().take(6).map(|command| (command, true));
    let steps = parts.concat().into_iter().chain([done(json!("Sweep"))]);
    let actors = [Actor::Administrator(hash(5)), Actor::Helpdesk(hash(6)), Actor::User(ALICE)];
    let command = |((number, (action, accepted)), actor): ((u64, Step), Actor)| {
        let at = Timestamp(START + number * 10);
        let request = RequestId::internal(at, Uuid::from_u128(number.into()));
        let action =
            serde_json::from_value(action.clone()).unwrap_or_else(|error| panic!("{error}: {action}"));
        (Command { request, at, actor, detail: (number % 4 == 1).then(|| sealed(1)), action }, accepted)
    };
    to_sixth_level.chain((10..).zip(steps).zip(actors.into_iter().cycle()).map(command)).collect()
}
