//! A fixed sequence with every action and audit event that feature level 9 added, and with the older actions whose effect
//! it changed. All are written as JSON, since their types gain fields.

use super::commands::{START, sealed};
use super::eighth::{POLICY, email};
use super::mails::id;
use super::seventh::{
    ALICE, BOB, CAROL, CONNECTION, HOUR, Step, add, after_sixth_level, done, hash, refused, spend_passcode,
};
use passquorum_domain::directory::{DirectoryId, ObjectGuid};
use passquorum_domain::state::approval::ApprovalChange;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::types::ids::KeyedHash;
use serde_json::{Value, json};

/// Every setting of the level.
pub(crate) const CONFIG: &str = include_str!("../../../tests/golden/0df1c4b8/config/config.json");
pub(crate) const OPERATOR: KeyedHash = KeyedHash([6; 32]);
pub(crate) const MANAGER: KeyedHash = KeyedHash([7; 32]);
/// The manager decides the requests from this number on, and an administrator the others.
const FIRST_MANAGER_REQUEST: u8 = 55;

fn config_with(changes: &[(&str, Value)]) -> Value {
    let mut config: Value = serde_json::from_str(CONFIG).unwrap();
    for (pointer, value) in changes {
        *config.pointer_mut(pointer).unwrap() = value.clone();
    }
    config
}

/// The realm has several directories and a removed method before the level rises.
fn realm() -> Vec<Step> {
    let raise = |from: u32| done(json!({ "RaiseLevel": { "from": from, "to": from + 1, "asked": [1] } }));
    let replace =
        |base: u64, config: Value| json!({ "EditConfig": { "base": base, "change": { "Replace": config } } });
    let invalid = config_with(&[
        ("/connections/3/endpoint/Ldaps/kind", json!("ad-lds")),
        ("/general/factors/staff/max_token_days", json!(0)),
        ("/policies/0/safeguards/outside_methods", json!(1)),
        ("/policies/0/safeguards/passcode_delay", json!(1)),
    ]);
    let second_directory = || ("/connections/4/endpoint/Ldaps/kind", json!("389"));
    let spanning = config_with(&[
        second_directory(),
        ("/connections/2/endpoint/Ldaps/kind", json!("389")),
        ("/connections/2/endpoint/Ldaps/base", json!("DC=example")),
        ("/connections/2/endpoint/Ldaps/passwords_only", json!(false)),
    ]);
    vec![
        raise(6),
        raise(7),
        done(replace(0, serde_json::from_str(super::eighth::CONFIG).unwrap())),
        done(add(CAROL, 1, "app")),
        done(json!({ "RemoveCredential": { "subject": CAROL, "id": id(1) } })),
        raise(8),
        done(replace(1, config_with(&[second_directory()]))),
        refused(replace(2, invalid)),
        refused(replace(2, spanning)),
        done(replace(2, config_with(&[]))),
    ]
}

fn rollback() -> Vec<Step> {
    let token = json!({ "id": id(1), "secret": hash(9), "name": "api", "scopes": ["read"] });
    vec![
        done(json!({ "CreateApiToken": token })),
        done(add(ALICE, 2, "recovery-codes")),
        issue_passcode(ALICE, false),
        open_call(ALICE),
        request_approval(50),
        done(json!({ "VoidAfterRollback": { "keep_api_tokens": true } })),
        refused(spend_passcode(ALICE)),
        done(json!({ "VoidAfterRollback": { "keep_api_tokens": false } })),
    ]
}

fn identities() -> Vec<Step> {
    let directory = DirectoryId([1; 16]);
    let default = |revision: u64| json!({ "RecordIdOwners": { "Default": { "directory": directory, "revision": revision } } });
    let shared = json!({ "guid": ObjectGuid([3; 16]), "bare_key": CAROL, "subjects": [hash(30), hash(31)] });
    let group = json!({ "connection": CONNECTION, "group": "CN=SSPR-Admins,OU=Groups,DC=demo,DC=example" });
    let claim = |subject| done(json!({ "RememberClaimedStaff": { "subject": subject, "groups": [group] } }));
    vec![
        done(json!({ "RecordIdOwners": { "Owned": { "directory": DirectoryId([2; 16]), "keys": [BOB] } } })),
        done(json!({ "RecordIdOwners": { "Shared": [shared] } })),
        refused(default(1)),
        done(default(3)),
        claim(ALICE),
        claim(BOB),
        done(json!({ "ForgetClaimedStaff": BOB })),
        refused(json!({ "ForgetClaimedStaff": BOB })),
        done(json!({ "MarkHadFactor": hash(32) })),
    ]
}

pub(crate) fn issue_passcode(subject: KeyedHash, is_approved: bool) -> Step {
    done(json!({ "IssueHelpdeskPasscode": { "subject": subject, "secret": hash(9), "lifetime": HOUR,
        "password": { "set": START }, "is_approved": is_approved } }))
}

fn passcodes_and_links() -> Vec<Step> {
    let delayed = json!({ "subject": ALICE, "secret": hash(9), "delay": HOUR, "lifetime": HOUR,
        "password": { "set": START }, "is_approved": true, "email": email(1) });
    let link = |number| {
        json!({ "IssueLimitedLink": { "subject": CAROL, "secret": hash(9), "terms": { "connection": CONNECTION, "from": START },
            "until": START + HOUR, "password": { "set": null }, "mail": email(number) } })
    };
    vec![
        done(json!({ "IssueHelpdeskPasscode": delayed })),
        refused(spend_passcode(ALICE)),
        done(link(2)),
        done(link(3)),
        done(link(4)),
        refused(link(5)),
    ]
}

pub(crate) fn open_call(subject: KeyedHash) -> Step {
    let request = json!({ "operator": OPERATOR, "binding": hash(8), "secret": hash(9), "terms": sealed(1) });
    done(json!({ "Call": [subject, { "Open": request }] }))
}

fn calls() -> Vec<Step> {
    let run = hash(10);
    let endings = [
        json!({ "Decline": { "run": run } }),
        json!({ "Grant": { "run": run, "grant": "Password" } }),
        json!({ "Grant": { "run": run, "grant": { "Passcode": sealed(1) } } }),
    ];
    let mut steps = vec![open_call(ALICE)];
    for (subject, ending) in (40..).map(hash).zip(endings) {
        steps.extend([
            open_call(subject),
            done(json!({ "Call": [subject, { "Enter": { "secret": hash(8), "run": run } }] })),
            refused(json!({ "Call": [subject, ending] })),
            done(json!({ "Call": [subject, { "Enter": { "secret": hash(9), "run": run } }] })),
            done(json!({ "Call": [subject, { "Confirm": { "run": run, "valid_for": 600_000 } }] })),
            done(json!({ "Call": [subject, ending] })),
        ]);
    }
    steps
}

/// The number names the request, its user and its email.
pub(crate) fn request_approval(number: u8) -> Step {
    let request = json!({ "id": id(number.into()), "subject": hash(number), "operator": OPERATOR, "manager": MANAGER,
        "policy": POLICY, "tasks": ["assign-passcode", "reset-password"], "details": sealed(1) });
    done(json!({ "Approval": { "Request": [request, email(number.into())] } }))
}

fn approvals() -> Vec<Step> {
    let decide = |change: &str, number| json!({ "Approval": { change: id(number) } });
    let task = |change: &str| json!({ "Approval": { change: [id(51), "reset-password"] } });
    let mut steps: Vec<_> = (51..=56).map(request_approval).collect();
    steps.extend([
        refused(task("Use")),
        done(decide("Grant", 51)),
        done(task("Use")),
        refused(task("Use")),
        done(task("Restore")),
        done(task("Use")),
        done(decide("Deny", 52)),
        done(decide("Withdraw", 53)),
        done(decide("Grant", 55)),
        issue_passcode(MANAGER, false),
        refused(decide("Grant", 56)),
    ]);
    steps
}

/// An objection ends a passcode, unless that is approved or belongs to staff.
fn objections() -> Vec<Step> {
    let mut steps = Vec::new();
    for (number, is_approved, is_staff) in [(60, false, false), (61, true, false), (62, false, true)] {
        let subject = hash(number);
        let alert = email(u128::from(number) + 10);
        let object = json!({ "Object": { "subject": subject, "notified_at": START, "is_staff": is_staff, "alerts": [alert] } });
        steps.extend([
            request_approval(number),
            issue_passcode(subject, is_approved),
            open_call(subject),
            done(object.clone()),
            refused(object),
            (spend_passcode(subject), is_approved || is_staff),
        ]);
    }
    steps.extend([done(json!({ "LiftLock": hash(60) })), done(json!({ "WithdrawPasscode": hash(62) }))]);
    steps
}

fn tasks() -> Vec<Step> {
    let bulk = |number, step: Value| json!({ "BulkTask": { "id": id(number), "step": step } });
    let measures = json!({ "force_change": false, "lock": null, "end_methods": true, "unregister": false });
    let task =
        json!({ "plan": { "connection": CONNECTION, "measures": measures, "users": 1 }, "users": sealed(1) });
    let notify = || bulk(1, json!({ "Notify": [{ "index": 0, "subject": BOB, "email": email(6) }] }));
    let daily =
        |step: Value| json!({ "DailyTask": { "task": { "registration": CONNECTION }, "step": step } });
    let selection = json!({ "policy": POLICY, "ou": "OU=People,DC=demo,DC=example", "user": BOB,
        "expires": { "start": START, "end": START + HOUR } });
    vec![
        done(add(BOB, 3, "app")),
        done(bulk(1, json!({ "Request": task }))),
        done(bulk(1, json!("Approve"))),
        done(bulk(1, json!({ "Take": { "from": 0, "subjects": [BOB] } }))),
        done(notify()),
        refused(notify()),
        done(bulk(2, json!({ "Announce": task }))),
        done(daily(json!({ "Remind": selection }))),
        refused(daily(json!({ "Remind": selection }))),
        done(daily(json!({ "Skip": { "run": 1, "too_new": 2 } }))),
        done(json!({ "Record": { "event": "OutsideChangeRepaired", "subject": null } })),
    ]
}

fn set_schedule(letter: &str) -> Step {
    let schedule = json!({ "recipient": format!("pqr1.{}A", letter.repeat(42)), "folder": "/srv/backups",
        "every": HOUR, "keep": 7, "history": true, "command": "upload" });
    done(json!({ "Backup": { "SetSchedule": schedule } }))
}

fn wrap() -> Value {
    json!({ "generation": 2, "wrapped": sealed(2) })
}

/// Leaves a stolen CA, a former one with its key, and a next one.
fn ca_rotations() -> Vec<Step> {
    let begin = |name: &str, generation| json!({ "RotateCa": { "Begin": { "certificate": name, "key": sealed(generation) } } });
    let confirm =
        |version: u64| done(json!({ "RotateCa": { "Confirm": { "node": 1, "version": version } } }));
    let switch = |version: u64| json!({ "RotateCa": { "Switch": { "version": version } } });
    vec![
        set_schedule("B"),
        done(json!({ "RotateCa": "ReportTheft" })),
        refused(begin("second", 1)),
        done(json!({ "BeginRotation": { "seen": 1, "wraps": [[1, wrap()]] } })),
        done(json!({ "ConfirmKey": { "node": 1, "generation": 2 } })),
        done(begin("second", 2)),
        refused(switch(2)),
        confirm(2),
        done(switch(2)),
        confirm(3),
        done(begin("third", 2)),
        confirm(5),
        done(switch(5)),
        confirm(6),
        done(begin("cancelled", 2)),
        done(json!({ "RotateCa": "Cancel" })),
        done(begin("fourth", 1)),
        confirm(10),
        done(json!({ "Reseal": { "old": sealed(1), "new": sealed(2) } })),
    ]
}

/// Node 2 joins again as node 3, which inherits its place and is then demoted.
fn nodes() -> Vec<Step> {
    let admit = |number| {
        let token =
            json!({ "id": id(number), "secret": hash(9), "role": "voter", "expires_at": START + HOUR });
        let node = json!({ "name": "two", "cluster_address": "two:1", "site_url": "https://two", "wrap_key": vec![number; 32] });
        vec![
            done(json!({ "CreateJoinToken": token })),
            done(
                json!({ "AdmitNode": { "token": id(number), "secret": hash(9), "node": node, "wrap": wrap() } }),
            ),
        ]
    };
    let place_and_remove = vec![
        done(json!({ "PlaceNode": [2, { "Zone": "berlin" }] })),
        done(json!({ "PlaceNode": [2, { "TieBreaker": true }] })),
        done(json!({ "RemoveNode": 2 })),
        refused(json!({ "PlaceNode": [2, { "TieBreaker": false }] })),
    ];
    [admit(2), place_and_remove, admit(3), vec![done(json!({ "SetNodeRole": [3, "site-learner"] }))]].concat()
}

fn backups() -> Vec<Step> {
    let keys = json!({ "generation": 2, "ca": "0123", "offline": "3fa4c2d1" });
    let file = json!({ "path": "/srv/backups/realm.backup", "bytes": 9, "history": true, "keys": keys });
    let report = |node: u64, file: Option<&Value>, failure: Option<&str>| json!({ "Backup": { "Scheduled": { "node": node, "round": 5, "file": file, "failure": failure } } });
    vec![
        done(json!({ "Backup": { "SetSchedule": null } })),
        refused(json!({ "Backup": "RunNow" })),
        set_schedule("C"),
        done(json!({ "Backup": "RunNow" })),
        done(json!({ "Backup": { "Manual": { "node": 1, "file": file } } })),
        done(report(1, Some(&file), None)),
        done(report(1, None, Some("the disk is full"))),
        refused(report(2, Some(&file), None)),
        done(report(3, Some(&file), Some("the command failed"))),
    ]
}

/// The actor of an action whose outcome depends on it.
pub(crate) fn required_actor(action: &Action) -> Option<Actor> {
    match action {
        Action::Approval(ApprovalChange::Grant(id) | ApprovalChange::Deny(id)) => {
            let is_for_manager = id.0.as_u128() >= u128::from(FIRST_MANAGER_REQUEST);
            Some(if is_for_manager { Actor::User(MANAGER) } else { Actor::Administrator(hash(5)) })
        }
        Action::Approval(_)
        | Action::Call(..)
        | Action::IssueHelpdeskPasscode(_)
        | Action::LiftLock(_)
        | Action::WithdrawPasscode(_) => Some(Actor::Helpdesk(OPERATOR)),
        _ => None,
    }
}

/// All commands, each with whether the realm accepts it.
pub(crate) fn all() -> Vec<(Command, bool)> {
    let mut steps = after_sixth_level(&[
        realm(),
        rollback(),
        identities(),
        passcodes_and_links(),
        calls(),
        approvals(),
        objections(),
        tasks(),
        ca_rotations(),
        nodes(),
        backups(),
    ]);
    for (command, _) in &mut steps {
        if let Some(actor) = required_actor(&command.action) {
            command.actor = actor;
        }
    }
    steps
}
