//! A fixed sequence with every action and audit event that feature level 10 added, and with the older actions whose effect
//! it changed. All are written as JSON, since their types gain fields.

use super::commands::{START, sealed};
use super::eighth::{POLICY, email};
use super::mails::id;
use super::ninth::{self, MANAGER, OPERATOR, issue_passcode, open_call, request_approval};
use super::seventh::{
    ALICE, BOB, CAROL, CONNECTION, HOUR, Step, add, after_sixth_level, done, hash, refused, spend_passcode,
};
use passquorum_domain::authentication::grant::GrantKind;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command, GrantStep, TrustChange};
use passquorum_domain::state::daily_task::DailyTask;
use passquorum_domain::state::invitation::InvitationStatus;
use passquorum_domain::types::ids::{ApiTokenId, KeyedHash, NodeId};
use passquorum_domain::types::time::{Span, Timestamp};
use serde_json::{Value, json};
use uuid::Uuid;

/// Every setting of the level.
pub(crate) const CONFIG: &str = include_str!("../../../tests/golden/0e2f6011/config/config.json");
const ADMINS: &str = "CN=SSPR-Admins,OU=Groups,DC=demo,DC=example";
/// The first of the users who have an invitation and an absence.
const FIRST_INVITEE: u8 = 70;

pub(crate) fn replace(base: u64, config: &str, changes: &[(&str, Value)]) -> Value {
    let mut config: Value = serde_json::from_str(config).unwrap();
    for (pointer, value) in changes {
        *config.pointer_mut(pointer).unwrap() = value.clone();
    }
    json!({ "EditConfig": { "base": base, "change": { "Replace": config } } })
}

pub(crate) fn objection(subject: KeyedHash, alert: u128) -> Value {
    json!({ "subject": subject, "notified_at": START, "is_staff": false, "alerts": [email(alert)] })
}

fn use_app(subject: KeyedHash, number: u128) -> Value {
    let used = json!({ "TimeStep": { "step": 5, "drift": 0 } });
    json!({ "UseCredential": { "subject": subject, "id": id(number), "used": used } })
}

/// The realm has an objection and a passcode before the level rises.
fn realm() -> Vec<Step> {
    let raise = |from: u32| done(json!({ "RaiseLevel": { "from": from, "to": from + 1, "asked": [1] } }));
    let mistakes = [
        "/general/leaver_days",
        "/general/mail/max_per_minute",
        "/general/mail/max_per_day",
        "/policies/0/safeguards/registration_days",
    ];
    let shorten = |base, days: u16| {
        let domain = ("/general/factors/passkey_domain", json!("password.corp.example"));
        done(replace(base, CONFIG, &[domain, ("/general/history/retention_days", json!(days))]))
    };
    vec![
        raise(6),
        raise(7),
        raise(8),
        done(replace(0, ninth::CONFIG, &[])),
        done(add(CAROL, 1, "app")),
        done(json!({ "Object": objection(CAROL, 1) })),
        issue_passcode(ALICE, false),
        raise(9),
        refused(use_app(CAROL, 1)),
        done(spend_passcode(ALICE)),
        done(replace(1, CONFIG, &[])),
        refused(replace(2, CONFIG, &mistakes.map(|pointer| (pointer, json!(0))))),
        done(add(BOB, 2, "passkey")),
        shorten(2, 200),
        done(json!({ "Record": { "event": "RetentionHoldEnded", "subject": null } })),
        shorten(3, 100),
    ]
}

pub(crate) fn masked_account() -> Value {
    json!({ "connection": CONNECTION, "masked_guid": vec![4; 16] })
}

fn each_method(credential: u128) -> Value {
    json!([{ "Credential": ["app", id(credential)] }, "DirectoryNumber", { "External": "radius" },
        "Answers", "PrivateAddress", "WorkAddress"])
}

/// A grant that rests on a sponsor of each kind. The number names its user, and that number plus 100 the last sponsor.
fn grant(number: u8, step: Value) -> Value {
    let party = |person, methods: Value| json!({ "person": person, "mark": 0, "methods": methods });
    let staff = |is_claimed: bool| json!({ "account": masked_account(), "is_claimed": is_claimed });
    let sponsors = json!([
        { "party": party(OPERATOR, each_method(3)), "role": { "Operator": [staff(false), POLICY] } },
        { "party": party(hash(5), json!([])), "role": { "Administrator": staff(true) } },
        { "party": party(MANAGER, json!([])), "role": "Manager" },
        { "party": party(hash(number + 100), json!([])), "role": null },
    ]);
    let basis = json!({ "user": party(hash(number), json!([])), "sponsors": sponsors, "was_enabled": true });
    json!({ "Trust": [hash(number), { "Grant": [step, basis] }] })
}

fn grant_passcode(number: u8, is_approved: bool) -> Value {
    let (issue, _) = issue_passcode(hash(number), is_approved);
    grant(number, json!({ "Passcode": issue.pointer("/IssueHelpdeskPasscode") }))
}

fn grants() -> Vec<Step> {
    let link = |number: u8, is_limited: bool| {
        let link = json!({ "subject": hash(number), "secret": hash(9), "terms": { "connection": CONNECTION, "from": START },
            "until": START + HOUR, "password": { "set": null }, "mail": email(number.into()) });
        done(grant(number, json!({ "Link": { "link": link, "is_limited": is_limited } })))
    };
    let revoke = |subject| done(json!({ "RevokeProofs": { "subject": subject, "by": null } }));
    let (request, _) = request_approval(45);
    let (open, _) = open_call(hash(44));
    let enter = json!({ "Enter": { "secret": hash(9), "run": hash(10) } });
    let confirm = json!({ "Confirm": { "run": hash(10), "valid_for": 600_000 } });
    vec![
        done(grant_passcode(40, false)),
        done(grant_passcode(41, true)),
        done(spend_passcode(hash(41))),
        link(42, false),
        link(43, true),
        done(grant(44, json!({ "Call": open.pointer("/Call/1") }))),
        done(json!({ "Call": [hash(44), enter] })),
        done(grant(44, json!({ "Call": confirm }))),
        done(grant(45, request)),
        done(grant(45, json!({ "Approval": { "Grant": id(45) } }))),
        done(grant_passcode(46, false)),
        revoke(hash(146)),
        refused(spend_passcode(hash(46))),
        refused(grant_passcode(46, false)),
        issue_passcode(hash(47), false),
        request_approval(48),
        open_call(hash(49)),
    ]
}

/// A removal is a loss of trust, and a replacement is none.
fn method_changes() -> Vec<Step> {
    let change = |change: Value| {
        done(
            json!({ "ChangeCredential": { "subject": ALICE, "by": hash(10), "change": change, "mails": [] } }),
        )
    };
    let added = |number, kind| {
        change(json!({ "Add": add(ALICE, number, kind).pointer("/AddCredential/credential") }))
    };
    vec![
        added(4, "recovery-codes"),
        added(5, "recovery-codes"),
        added(6, "app"),
        change(json!({ "Remove": id(6) })),
    ]
}

fn suspensions() -> Vec<Step> {
    let trust = |number, change: Value| json!({ "Trust": [hash(number), change] });
    let mut steps = Vec::new();
    for number in [60, 61] {
        let subject = hash(number);
        let object = json!({ "Object": { "objection": objection(subject, number.into()), "account": masked_account(),
            "methods": each_method(number.into()) } });
        steps.extend([
            done(add(subject, number.into(), "app")),
            issue_passcode(subject, true),
            done(trust(number, object.clone())),
            refused(trust(number, object)),
            refused(spend_passcode(subject)),
            refused(use_app(subject, number.into())),
        ]);
    }
    steps.extend([
        done(trust(60, json!({ "Release": "Answers" }))),
        issue_passcode(hash(60), true),
        done(trust(61, json!("ClearObjection"))),
        refused(trust(61, json!("ClearObjection"))),
        done(use_app(hash(61), 61)),
        done(json!({ "Object": objection(hash(62), 62) })),
    ]);
    steps
}

fn objects() -> Vec<Step> {
    let track = |name: &str, change: Value| json!({ "TrackObject": [CONNECTION, name, change] });
    let group = |byte: u8| {
        json!({ "id": ObjectGuid([byte; 16]), "name": "CN=Renamed,DC=demo,DC=example", "is_deleted": false, "has_namesake": true,
            "members": [ObjectGuid([8; 16]), ObjectGuid([9; 16])], "foreign_members": [[1, 1, 0, 0, 0, 0, 0, 5, 11, 0, 0, 0]] })
    };
    let ou = "OU=Service,DC=demo,DC=example";
    let deleted = json!({ "id": ObjectGuid([3; 16]), "name": ou, "is_deleted": true, "has_namesake": false, "members": null });
    vec![
        done(track(ADMINS, json!({ "Observe": group(1) }))),
        refused(track(ADMINS, json!({ "Observe": group(2) }))),
        done(track(ADMINS, json!({ "Adopt": group(2) }))),
        done(track(ou, json!({ "Observe": deleted }))),
        done(track("CN=Guests,DC=demo,DC=example", json!({ "Observe": group(4) }))),
        done(track("CN=Guests,DC=demo,DC=example", json!("Forget"))),
    ]
}

pub(crate) fn begin_run() -> Value {
    json!({ "Begin": { "number": 1, "after": START - HOUR, "until": START, "rounds": {} } })
}

/// The mail server refuses the first user's invitation.
fn invitations() -> Vec<Step> {
    let task: DailyTask = serde_json::from_value(json!({ "registration": CONNECTION })).unwrap();
    let step = |step: Value| json!({ "DailyTask": { "task": task, "step": step } });
    let statuses = ["Sent", "Sent", "NotInvited", "Held", "Unreachable", "NotNeeded", "Closed"];
    let invitation = |(number, status): (u8, &str)| {
        let is_sent = status == "Sent";
        json!([hash(number), { "status": status, "period_start": START, "was_due": is_sent,
            "sent_at": is_sent.then_some(START), "can_reset_inside": number % 2 == 1 }])
    };
    let invitations: Vec<_> = (FIRST_INVITEE..).zip(statuses).map(invitation).collect();
    let counted = json!({ "people": 1, "without_address": 1, "failed": 0 });
    let first = hash(FIRST_INVITEE);
    let advance = json!({ "run": 1, "from": null, "to": hash(99), "counted": counted,
        "mails": [{ "subject": first, "content": sealed(1), "not_after": START + HOUR }] });
    let invite = step(json!({ "Invite": [advance, invitations] }));
    let selection =
        json!({ "expires": { "start": START, "end": START }, "only_held": true, "restart_period": true });
    vec![
        done(step(begin_run())),
        done(invite.clone()),
        refused(invite),
        done(
            json!({ "CloseMail": { "id": task.email_id(1, first), "result": { "refused": { "code": 550 } } } }),
        ),
        done(step(json!({ "End": { "run": 1, "counted": counted, "statistics": null } }))),
        done(step(json!({ "Remind": selection }))),
    ]
}

fn leavers() -> Vec<Step> {
    let step = |task: &str, step: Value| done(json!({ "DailyTask": { "task": task, "step": step } }));
    let absence = |kind: &str, stage: &str| json!({ "kind": kind, "since": START, "stage": stage });
    let change = |offset: u8, from: &Value, to: &Value| json!({ "subject": hash(FIRST_INVITEE + offset), "from": from, "to": to });
    let observed = absence("disabled", "Observed");
    let first: Vec<_> = (0..4).map(|offset| change(offset, &Value::Null, &observed)).collect();
    let second = [
        change(0, &Value::Null, &absence("missing", "Observed")),
        change(1, &observed, &absence("missing", "NeedsConfirmation")),
        change(2, &observed, &absence("disabled", "Confirmed")),
        change(3, &observed, &Value::Null),
    ];
    let policy = json!({ "policy": POLICY, "users": 3, "registered": 2, "can_reset": 1, "inside_only": 1,
        "must_update": 0, "locked": 0 });
    let statistics =
        json!({ "counted_at": START, "users": 3, "unserved": 0, "policies": [policy], "left_out": [] });
    let counted = json!({ "people": 3, "without_address": 0, "failed": 0 });
    vec![
        step("absent-accounts", begin_run()),
        step("absent-accounts", json!({ "UpdateAbsences": first })),
        step("absent-accounts", json!({ "UpdateAbsences": second })),
        done(
            json!({ "CreateApiToken": { "id": id(1), "secret": hash(9), "name": "api", "scopes": ["read"] } }),
        ),
        step("statistics", begin_run()),
        step("statistics", json!({ "MarkToken": { "id": id(1), "creator_left": true } })),
        step("statistics", json!({ "End": { "run": 1, "counted": counted, "statistics": statistics } })),
    ]
}

/// Each kind of removal takes one of the invited users. The last one was a member of a group.
fn removals() -> Vec<Step> {
    let mut steps = Vec::new();
    for (offset, removal) in [(3, "Methods"), (4, "Registration"), (5, "Leaver"), (6, "Erasure")] {
        let number: u8 = FIRST_INVITEE + offset;
        let is_deleted = removal == "Erasure";
        let member = is_deleted.then(|| json!([CONNECTION, ObjectGuid([9; 16])]));
        let person = json!({ "subject": hash(number), "removal": removal, "is_deleted": is_deleted, "sign_in_keys": [hash(11)],
            "member_ids": Vec::from_iter(member), "emails": [email(number.into())] });
        steps.extend([
            done(add(hash(number), number.into(), "app")),
            issue_passcode(hash(number), false),
            done(json!({ "RemovePersonalData": person })),
            refused(spend_passcode(hash(number))),
        ]);
    }
    let events = [json!("UserRenamed"), json!("PersonErased"), json!({ "NotesErased": [[9, START + 130]] })];
    steps.extend(
        events.map(|event| done(json!({ "Record": { "event": event, "subject": hash(FIRST_INVITEE + 6) } }))),
    );
    steps
}

/// Browsers that know only the password evict no other, and a new code drops the undelivered email of the last one.
fn browsers_and_codes() -> Vec<Step> {
    let remember = |number, method: &str| {
        done(json!({ "RememberBrowser": { "subject": BOB, "browser": hash(number), "methods": [method] } }))
    };
    let send = |number| {
        done(
            json!({ "SendMailCode": { "subject": BOB, "secret": hash(9), "life": 600_000, "mail": email(number) } }),
        )
    };
    let mut steps = vec![remember(20, "app")];
    steps.extend((21..=26).map(|number| remember(number, "password")));
    steps.extend([
        send(2),
        done(json!({ "PutOffMail": { "id": id(2), "trouble": { "put-off": 451 }, "prolonged": null } })),
        send(3),
    ]);
    steps
}

/// The voter switches to its standby, and so becomes the standby.
fn nodes() -> Vec<Step> {
    let token = json!({ "id": id(2), "secret": hash(9), "role": "site-learner", "expires_at": START + HOUR });
    let node = json!({ "name": "two", "cluster_address": "two:1", "site_url": "https://two", "wrap_key": vec![2; 32] });
    let wrap = json!({ "generation": 1, "wrapped": sealed(1) });
    let place = |node: u64, change: Value| json!({ "PlaceNode": [node, change] });
    vec![
        done(json!({ "CreateJoinToken": token })),
        done(json!({ "AdmitNode": { "token": id(2), "secret": hash(9), "node": node, "wrap": wrap } })),
        done(place(2, json!({ "Zone": "berlin" }))),
        done(place(2, json!("NoZone"))),
        refused(place(1, json!({ "Standby": true }))),
        done(place(2, json!({ "Standby": true }))),
        done(json!({ "SetNodeRole": [2, "voter"] })),
        done(json!({ "SetNodeRole": [1, "site-learner"] })),
    ]
}

/// The actor of an action whose outcome depends on it.
fn required_actor(action: &Action) -> Option<Actor> {
    match action {
        Action::Trust(_, change) => match &**change {
            TrustChange::Grant(GrantStep::Approval(change), _) => {
                ninth::required_actor(&Action::Approval(change.clone()))
            }
            _ => Some(Actor::Helpdesk(OPERATOR)),
        },
        Action::RevokeProofs { .. } => Some(Actor::Helpdesk(OPERATOR)),
        _ => ninth::required_actor(action),
    }
}

/// All commands, each with whether the realm accepts it.
pub(crate) fn all() -> Vec<(Command, bool)> {
    let mut steps = after_sixth_level(&[
        realm(),
        grants(),
        method_changes(),
        suspensions(),
        objects(),
        invitations(),
        leavers(),
        removals(),
        browsers_and_codes(),
        nodes(),
    ]);
    for (command, _) in &mut steps {
        if let Some(actor) = required_actor(&command.action) {
            command.actor = actor;
        }
    }
    // A second code is refused so soon after the first.
    let second_code =
        steps.iter().rposition(|(command, _)| matches!(command.action, Action::SendMailCode(_)));
    for (command, _) in steps.iter_mut().skip(second_code.unwrap()) {
        command.at = command.at.plus(Span::minutes(1));
    }
    steps
}

#[tokio::test]
async fn the_snapshot_of_the_tenth_level_fills_each_of_its_tables() {
    let commands: Vec<_> = all().into_iter().map(|(command, _)| command).collect();
    let state = super::read_released(10, &commands).await;
    let connection = serde_json::from_value(json!(CONNECTION)).unwrap();
    let admins = state.object_record(connection, &serde_json::from_value(json!(ADMINS)).unwrap()).unwrap();
    assert_eq!((admins.id, &admins.members), (ObjectGuid([2; 16]), &Some([ObjectGuid([8; 16])].into())));
    assert_eq!(state.basis_of(GrantKind::Passcode, hash(40)).sponsors.len(), 4);
    assert_eq!([CAROL, hash(60), hash(61)].map(|user| state.suspended_methods(user).len()), [1, 5, 0]);
    assert_eq!(state.invitation(hash(FIRST_INVITEE)).unwrap().status, InvitationStatus::Unreachable);
    assert_eq!((state.absences().count(), state.unconfirmed_absences().count()), (3, 1));
    assert!(state.is_void_passkey(state.credentials(BOB).next().unwrap()));
    assert_eq!(state.retention_days(Timestamp(START + HOUR)), Some(200));
    assert!(state.has_creator_left(ApiTokenId(Uuid::from_u128(1))));
    assert_eq!(state.standby(), Some(NodeId(1)));
}
