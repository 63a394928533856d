//! A refused edit for every possible reason, since the state stores the text of each refusal.

use super::commands::sealed;
use super::mails::{edit, id};
use passquorum_domain::state::command::Action;
use serde_json::{Value, json};

/// A connection that the earlier commands created, and one that does not exist.
const KNOWN: u128 = 61;
const NOWHERE: u128 = 1;

fn lockout() -> Value {
    json!({ "threshold": 5, "duration": 60_000, "reset_after": 60_000 })
}

fn with(mut value: Value, fields: Value) -> Value {
    let (Value::Object(all), Value::Object(more)) = (&mut value, fields) else { panic!("these are objects") };
    all.extend(more);
    value
}

fn scope(connection: u128, fields: Value) -> Value {
    let empty = json!({ "connection": id(connection), "allowed_groups": [], "allowed_ous": [], "denied_groups": [],
        "denied_ous": [] });
    with(empty, fields)
}

fn general(fields: Value) -> Value {
    let base = json!({ "organisation": "Corp", "session": 900_000, "source_limit": lockout() });
    json!({ "SetGeneral": with(base, fields) })
}

fn of_the_realm() -> Vec<Value> {
    let webhook = |number, name: &str| {
        json!({ "id": id(number), "name": name, "url": "https://siem.example", "secret": sealed(2), "events": [],
            "authorities": "none" })
    };
    let text = |template: &str, subject: &str, body: &str| json!({ "template": template, "language": "de", "subject": subject, "body": body });
    let server = json!({ "host": "mail.example:25", "port": 0, "security": "none", "authorities": "none",
        "login": { "user": "", "password": sealed(9) } });
    let mail = |servers: Value, texts: Value| {
        json!({ "servers": servers, "sender": "realm@corp.example", "sender_name": "", "administrators": [],
            "language": "de", "texts": texts })
    };
    let texts =
        json!([text("test", "", ""), text("test", "{code}", "{"), text("test", "One", "{user_name}")]);
    let plain = json!({ "host": "mail.example", "port": 25, "security": "tls",
        "login": { "user": "realm", "password": sealed(9) } });
    let many = vec![text("test", "One", "Two"); 501];
    vec![
        general(json!({
            "organisation": "", "session": 1, "certificate_life": 1, "monitors": vec!["10.0.0.0/8"; 101],
            "source_limit": { "threshold": 0, "duration": 0, "reset_after": 0 },
            "mirror": { "connection": id(NOWHERE), "container": "OU=Mirror,DC=corp,DC=example" },
            "personal_data": "hidden",
            "logon": { "identifier": { "attribute": "1st", "label": "" }, "search": { "most": 0 } },
            "looks": { "product": "x".repeat(61), "footer": "x".repeat(201), "help": "help", "logo": "R0lGODlh",
                "accent": { "light": "#ffdd00", "dark": "#0f5c63" } },
            "webhooks": [webhook(95, "SIEM"), webhook(95, "siem")],
            "leavers": [scope(KNOWN, json!({})), scope(KNOWN, json!({}))],
            "mail": mail(json!([server]), texts),
        })),
        general(
            json!({ "looks": { "logo": "PHN2ZyB4bWxucz0iaHR0cDovL3d3dy53My5vcmcvMjAwMC9zdmciPjxzY3JpcHQvPjwvc3ZnPg==" },
            "webhooks": vec![webhook(95, "SIEM"); 9], "mail": mail(json!([]), json!([])) }),
        ),
        general(json!({ "mail": mail(json!([plain]), json!(many)) })),
        general(
            json!({ "mail": with(mail(json!([plain]), json!([])), json!({ "sender_name": "Passwords" })) }),
        ),
        json!({ "SetAdministrators": [{ "connection": id(NOWHERE), "group": "CN=A,DC=x", "role": "auditor" }] }),
        json!({ "SetAdministrators": [{ "connection": id(KNOWN), "group": "CN=A,DC=x" },
            { "connection": id(KNOWN), "group": "CN=B,DC=x", "role": { "policy-administrator": [] } },
            { "connection": id(KNOWN), "group": "CN=C,DC=x", "role": { "policy-administrator": [id(NOWHERE)] } }] }),
        json!({ "RemoveConnection": id(NOWHERE) }),
        json!({ "RemovePolicy": id(NOWHERE) }),
    ]
}

fn of_connections() -> Vec<Value> {
    let connection = |fields: Value, ldaps: Value| {
        let base = json!({ "servers": ["ldaps://dc1"], "base": "OU=People", "authorities": "-----BEGIN CERTIFICATE-----",
            "bind_name": "svc", "bind_password": sealed(2) });
        let own = json!({ "id": id(62), "alias": "NEW", "profile_attribute": "comment",
            "endpoint": { "Ldaps": with(base, ldaps) } });
        json!({ "PutConnection": with(own, fields) })
    };
    let sites: Vec<String> = (0..17).map(|number| format!("S{number}")).collect();
    vec![
        connection(
            json!({ "alias": "", "profile_attribute": "a b" }),
            json!({ "servers": [], "bind_name": "", "authorities": "" }),
        ),
        connection(json!({ "former_profile_attribute": "Comment" }), json!({ "servers": ["client"] })),
        connection(json!({ "alias": "push" }), json!({ "servers": ["default", "dc1"], "push_sites": sites })),
        connection(json!({}), json!({ "push_sites": ["Berlin", "berlin"], "bind_password": sealed(9) })),
    ]
}

fn policy(fields: Value) -> Value {
    let qa = json!({ "questions": [{ "id": id(91), "kind": "helpdesk", "text": "Who?" },
            { "id": id(92), "kind": "mandatory", "text": "Where?" }],
        "optional_to_register": 0, "user_defined_to_register": 0, "min_question_length": 1, "min_answer_length": 3,
        "reject_same_answer": true, "reject_answer_in_question": true });
    let base = json!({ "id": id(78), "name": "Refused", "scope": [], "password_rules": [], "workflows": [],
        "lockout": lockout(), "qa": qa });
    json!({ "PutPolicy": with(base, fields) })
}

fn of_policies() -> Vec<Value> {
    let question = |number, text: &str| json!({ "id": id(number), "kind": "mandatory", "text": text });
    let qa = |questions: Value, own: u32| {
        json!({ "qa": { "questions": questions, "optional_to_register": own, "user_defined_to_register": own,
            "min_question_length": 0, "min_answer_length": 0, "reject_same_answer": true,
            "reject_answer_in_question": true } })
    };
    let rules = json!([
        { "Length": { "min": 0, "max": 300 } },
        { "Complexity": { "min_kinds": 5, "forbid_names": true } },
        { "Repetition": { "case_sensitive": true } },
        { "Repetition": { "in_a_row": 0, "anywhere": 300, "case_sensitive": true } },
        { "Sequence": { "longest": 1 } },
        { "Symmetry": { "refuse_whole": false } },
        { "Dictionary": { "words": [], "anywhere": true } },
        { "Dictionary": { "words": ["ab"], "anywhere": true } },
        { "Properties": { "properties": [], "shortest": 0 } },
    ]);
    let groups = vec![json!({ "connection": id(NOWHERE), "group": "CN=\"Open,DC=x" }); 101];
    let caller = |from: &str, how: Value| {
        let verification = json!({ "questions": 9, "valid_for": 0, "from": from, "how": how });
        policy(json!({ "helpdesk": { "tasks": [], "verification": verification } }))
    };
    let languages: serde_json::Map<String, Value> = (b'a'..=b'z')
        .flat_map(|first| b"ab".map(|second| String::from_utf8(vec![first, second]).unwrap()))
        .map(|tag| (tag, json!("Where?")))
        .collect();
    let translated = with(question(92, "Where?"), json!({ "texts": languages }));
    vec![
        policy(json!({ "name": "", "password_rules": rules,
            "scope": [scope(NOWHERE, json!({ "allowed_groups": ["CN=\"Open,DC=x"] }))],
            "enforcement": { "registration": { "days": [0] }, "password_expiry": { "days": [] } } })),
        policy(
            json!({ "name": "FIVE", "enforcement": { "registration": { "days": [1], "except": groups } } }),
        ),
        policy(qa(json!([question(92, "Where?"), question(92, "")]), 21)),
        policy(qa(json!([]), 0)),
        policy(qa(json!((0..501).map(|number| question(1000 + number, "Where?")).collect::<Vec<_>>()), 0)),
        policy(qa(json!([translated]), 0)),
        caller("mandatory", json!("operator-types")),
        caller("helpdesk", json!("operator-sees")),
        caller("both", json!({ "characters": 9 })),
    ]
}

fn of_workflows() -> Vec<Value> {
    let workflow = |number, kind: &str, activities: Value| {
        json!({ "id": id(number), "kind": kind, "name": "One", "description": "", "enabled": true,
            "activities": activities })
    };
    let password = || json!({ "AuthenticateWithPassword": {} });
    let unlock = || json!({ "UnlockAccount": {} });
    let questions = |ask: Value| json!({ "AuthenticateWithQuestions": { "ask": ask, "from": ["own"] } });
    let hooks = json!({ "script": "", "reads": [] });
    let own = |fields: Value| json!({ "Custom": with(json!({ "name": "Own", "instruction": "" }), fields) });
    let text = |id: &str, kind: Value| json!({ "id": id, "label": "Text", "kind": kind });
    let bounds = |min: u16| json!({ "Text": { "least": min, "most": 9 } });
    let translated = with(text("a", bounds(1)), json!({ "options": { "de": ["Eins"] } }));
    let choice =
        with(text("b", json!({ "Choice": ["One", "Two"] })), json!({ "options": { "de": ["Eins"] } }));
    let customs = [
        json!({ "name": "" }),
        json!({ "instruction": "x".repeat(5_001) }),
        json!({ "script": "x".repeat(20_001) }),
        json!({ "controls": vec![text("a", bounds(1)); 13] }),
        json!({ "controls": [text("a", bounds(1)), text("a", bounds(1))] }),
        json!({ "controls": [{ "id": "a", "label": "", "kind": "Label" }] }),
        json!({ "controls": [text("a", bounds(0))] }),
        json!({ "controls": [text("a", json!({ "Choice": ["One"] }))] }),
        json!({ "controls": [text("a", json!({ "Secret": { "least": 1, "most": 9 } }))] }),
        json!({ "instructions": { "de": "x".repeat(5_001) }, "controls": [translated, choice] }),
    ];
    let activities = [
        json!([]),
        json!([unlock()]),
        json!([questions(json!({ "Random": 0 })), { "ChangePassword": {} }]),
        json!([password(), { "AcceptAgreement": { "text": "" } }]),
        json!([password(), unlock(), { "RestartOnError": {} }]),
        json!([{ "Captcha": { "difficulty": 1, "pause": 0 } }, password(), unlock()]),
        json!([{ "AuthenticationMethods": { "offered": [{ "Password": {} }] } }, unlock()]),
        json!([{ "AuthenticateWithMailCode": { "digits": 1, "life": 0 } }, unlock()]),
        json!([password(), { "SubscribeToNotifications": { "offered": [] } }]),
        json!([password(), { "UnlockAccount": { "around": hooks } }]),
        json!([questions(json!({ "These": [id(NOWHERE), id(91), id(91)] })), unlock()]),
    ];
    let customs = customs.into_iter().map(|fields| json!([password(), own(fields), unlock()]));
    let all =
        activities.into_iter().chain(customs).map(|activities| workflow(88, "unlock-account", activities));
    let first = with(json!({ "name": "Own", "instruction": "" }), json!({ "name": "" }));
    let helpdesk =
        json!({ "id": id(89), "name": "", "enabled": true, "tasks": ["unlock-account"], "first": first });
    vec![
        policy(json!({ "workflows": all.collect::<Vec<_>>() })),
        policy(json!({ "helpdesk": { "tasks": [], "workflows": vec![helpdesk; 21] } })),
    ]
}

/// An edit with duplicates. Only replacing the whole configuration can introduce them.
fn of_a_whole() -> Value {
    let connection =
        json!({ "id": id(KNOWN), "alias": "ONE", "profile_attribute": "comment", "endpoint": "Embedded" });
    let Value::Object(mut policy) = policy(json!({})) else { panic!("it is an edit") };
    let policy = policy.remove("PutPolicy").unwrap();
    let Value::Object(mut general) = general(json!({})) else { panic!("it is an edit") };
    json!({ "Replace": { "revision": 0, "connections": [connection, connection], "policies": [policy, policy],
        "administrators": [], "helpdesk": [{ "connection": id(NOWHERE), "group": "CN=A,DC=x" }],
        "general": general.remove("SetGeneral").unwrap() } })
}

/// Each edit is based on `revision`, the result of the earlier commands.
pub(crate) fn actions(revision: u64) -> Vec<Action> {
    let changes =
        [of_the_realm(), of_connections(), of_policies(), of_workflows(), vec![of_a_whole()]].concat();
    changes.into_iter().map(|change| edit(revision, change)).collect()
}
