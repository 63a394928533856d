//! A fixed sequence with every action and audit event that feature level 8 added, and with the older actions whose effect
//! it changed. All are written as JSON, since their types gain fields.

use super::commands::{START, sealed};
use super::mails::id;
use super::seventh::{
    ALICE, BOB, CAROL, CONNECTION, HOUR, Step, WEBHOOK, add, after_sixth_level, done, hash, refused,
    spend_passcode,
};
use passquorum_domain::state::command::Command;
use passquorum_domain::types::ids::KeyedHash;
use serde_json::{Value, json};

/// Every setting of the level.
pub(crate) const CONFIG: &str = include_str!("../../../tests/golden/8474ecdc/config/config.json");
pub(crate) const POLICY: &str = "00000000-0000-4000-8000-000000000002";
/// The policy's maximum of failures in a row.
const MAX_FAILURES: u8 = 10;

fn realm() -> Vec<Step> {
    let config: Value = serde_json::from_str(CONFIG).unwrap();
    let mut invalid = config.clone();
    let mistakes = [
        ("/policies/0/methods/offered", json!(["app", "app"])),
        ("/policies/0/connected_systems", json!(["unknown"])),
        ("/policies/0/helpdesk/passcode_hours", json!(0)),
        ("/policies/0/first_password/provider", json!("push")),
        ("/general/passwords/controllers/0/connection", config.pointer("/connections/3/id").unwrap().clone()),
        ("/general/passwords/connected_systems/1/name", json!("unix")),
        ("/general/webhooks/0/token_client", json!("")),
    ];
    for (pointer, value) in mistakes {
        *invalid.pointer_mut(pointer).unwrap() = value;
    }
    let token =
        json!({ "id": id(1), "secret": hash(9), "name": "hr", "scopes": ["first-password", "reports"] });
    vec![
        done(json!({ "RaiseLevel": { "from": 6, "to": 7, "asked": [1] } })),
        done(json!({ "RaiseLevel": { "from": 7, "to": 8, "asked": [1] } })),
        done(json!({ "EditConfig": { "base": 0, "change": { "Replace": config } } })),
        refused(json!({ "EditConfig": { "base": 1, "change": { "Replace": invalid } } })),
        done(json!({ "CreateApiToken": token })),
        done(
            json!({ "SetSiteUrl": { "node": 1, "seen": "https://one", "url": "https://corp.example/password" } }),
        ),
    ]
}

pub(crate) fn email(number: u128) -> Value {
    json!({ "id": id(number), "content": sealed(1) })
}

fn issue_passcode(subject: KeyedHash) -> Step {
    done(
        json!({ "IssuePasscode": { "subject": subject, "secret": hash(9), "life": HOUR, "password": { "set": START } } }),
    )
}

fn open_and_close_ticket(number: u128, kind: &str) -> Vec<Step> {
    let open = json!({ "ticket": id(number), "subject": ALICE, "kind": kind, "node": 1, "life": 60_000 });
    vec![
        done(json!({ "OpenTicket": open })),
        done(json!({ "CloseTicket": { "ticket": id(number), "result": "Done" } })),
    ]
}

/// Each of these ends a passcode.
fn revocations() -> Vec<Step> {
    let change = |number, change: Value| {
        done(
            json!({ "ChangeCredential": { "subject": ALICE, "by": hash(10), "change": change, "mails": [email(number)] } }),
        )
    };
    let bulk = |step: Value| done(json!({ "BulkTask": { "id": id(1), "step": step } }));
    let measures =
        json!({ "force_change": false, "lock": { "Lock": HOUR }, "end_methods": false, "unregister": false });
    let plan = json!({ "connection": CONNECTION, "measures": measures, "users": 1 });
    let causes = [
        vec![done(json!({ "WithdrawPasscode": ALICE }))],
        vec![done(json!({ "RevokeProofs": { "subject": ALICE, "by": null } }))],
        vec![
            change(1, json!({ "Add": add(ALICE, 1, "app").pointer("/AddCredential/credential") })),
            change(2, json!({ "Remove": id(1) })),
        ],
        vec![
            done(add(ALICE, 2, "phone")),
            done(json!({ "RemoveCredential": { "subject": ALICE, "id": id(2) } })),
        ],
        vec![
            bulk(json!({ "Request": { "plan": plan, "users": sealed(1) } })),
            bulk(json!("Approve")),
            bulk(json!({ "Take": { "from": 0, "subjects": [ALICE] } })),
        ],
    ];
    causes
        .map(|cause| [vec![issue_passcode(ALICE)], cause, vec![refused(spend_passcode(ALICE))]].concat())
        .concat()
}

fn proofs() -> Vec<Step> {
    let link = json!({ "subject": CAROL, "secret": hash(9), "terms": { "connection": CONNECTION, "from": START },
        "until": START + HOUR, "password": { "set": null }, "mail": email(3) });
    let code = json!({ "subject": BOB, "secret": hash(9), "life": 600_000, "mail": email(4) });
    let spend_code = || json!({ "SpendMailCodeAfterProof": { "subject": BOB, "secret": hash(9) } });
    let cookie = json!({ "content": sealed(1), "until": START + HOUR });
    vec![
        done(json!({ "RevokeProofs": { "subject": BOB, "by": hash(10) } })),
        issue_passcode(BOB),
        done(json!({ "IssueFirstPasswordLink": link })),
        done(json!({ "SendMailCodeAfterProof": code })),
        done(spend_code()),
        refused(spend_code()),
        done(
            json!({ "BeginExchange": { "subject": BOB, "id": id(1), "kind": "message-after-proof", "life": 60_000 } }),
        ),
        done(json!({ "FinishRun": { "run": hash(11), "until": START + HOUR } })),
        done(json!({ "StoreCookie": { "id": vec![7; 16], "cookie": cookie } })),
    ]
}

fn attempts() -> Vec<Step> {
    let limit = json!({ "threshold": 5, "duration": HOUR, "reset_after": HOUR });
    // Each has a counter of its own, so that no lock comes before the end of a streak.
    let attempt = |number: u8, location: &str, method: Option<&str>, browser: Option<KeyedHash>| {
        json!({ "id": id(number.into()), "subject": BOB, "counter": hash(number), "policy": (location != "SignIn").then_some(POLICY),
            "place": location, "method": method, "dialogue": hash(12), "browser": browser,
            "password_limit": (method == Some("password")).then_some(&limit) })
    };
    let methods = ["password", "questions", "email-code", "app", "radius", "provider", "short-passcode"];
    let mut steps =
        vec![done(json!({ "RememberBrowser": { "subject": BOB, "browser": hash(13), "methods": methods } }))];
    let decided = [
        (attempt(50, "SelfService", Some("app"), Some(hash(13))), false),
        (attempt(51, "SelfService", Some("questions"), Some(hash(14))), true),
        (attempt(52, "SelfService", None, None), false),
        (attempt(53, "SignIn", Some("password"), None), false),
        (attempt(54, "Call", Some("radius"), None), true),
    ];
    for (attempt, right) in decided {
        steps.push(done(json!({ "CountMethodAttempt": attempt })));
        steps.push(done(json!({ "DecideMethodAttempt": { "attempt": attempt, "right": right } })));
    }
    let guess =
        |number: u8| json!({ "CountMethodAttempt": attempt(60 + number, "SelfService", Some("app"), None) });
    steps.extend((0..MAX_FAILURES).map(guess).map(done));
    steps.push(refused(guess(MAX_FAILURES)));
    steps.push(done(json!({ "TakeBackAttempts": { "source": hash(15), "attempts": [id(51)] } })));
    steps
}

fn services_and_tasks() -> Vec<Step> {
    let radius = |fails_open: bool| {
        done(json!({ "NoteRadiusServer": { "address": "nps.corp.example:1812", "fails_open": fails_open } }))
    };
    let census = |step: Value| done(json!({ "DailyTask": { "task": "statistics", "step": step } }));
    let policy = json!({ "policy": POLICY, "users": 3, "registered": 2, "can_reset": 1, "must_update": 0, "locked": 0 });
    let statistics = json!({ "counted_at": START, "users": 3, "unserved": 0, "policies": [policy], "left_out": [],
        "with_questions": 1, "with_credentials": { "app": 1, "passkey": 2 } });
    let counted = json!({ "people": 3, "without_address": 0, "failed": 0 });
    vec![
        radius(true),
        radius(false),
        radius(true),
        // A webhook begins at the audit record of the edit that added it.
        done(json!({ "MoveWebhook": { "webhook": WEBHOOK, "from": 9, "step": { "Failed": "no-token" } } })),
        census(json!({ "Begin": { "number": 1, "after": START - HOUR, "until": START, "rounds": {} } })),
        census(json!({ "End": { "run": 1, "counted": counted, "statistics": statistics } })),
    ]
}

/// The events that no action above writes by itself.
fn events() -> Vec<Step> {
    let events = [
        json!("EarlierPasswordTyped"),
        json!("FirstPasswordLinkUsed"),
        json!("SelfTestBegun"),
        json!({ "SelfTestEnded": { "ok": true } }),
        json!({ "Refused": "RealmFull" }),
    ];
    events.map(|event| done(json!({ "Record": { "event": event, "subject": CAROL } }))).to_vec()
}

/// All commands, each with whether the realm accepts it.
pub(crate) fn all() -> Vec<(Command, bool)> {
    after_sixth_level(&[
        realm(),
        open_and_close_ticket(1, "Reset"),
        open_and_close_ticket(2, "ConnectedPassword"),
        revocations(),
        proofs(),
        attempts(),
        services_and_tasks(),
        events(),
    ])
}
