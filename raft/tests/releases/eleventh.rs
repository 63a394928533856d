//! A fixed sequence with everything that feature level 11 added to the state, and with the older actions whose effect it changed.
//! All are written as JSON, since their types gain fields.

use super::commands::{START, sealed};
use super::eighth::{POLICY, email};
use super::mails::id;
use super::ninth::{OPERATOR, issue_passcode};
use super::seventh::{
    ALICE, BOB, CAROL, CONNECTION, HOUR, Step, add, after_sixth_level, done, hash, refused, spend_passcode,
};
use super::tenth::{self, begin_run, masked_account, objection, replace};
use passquorum_domain::authentication::grant::{GrantKind, MethodId};
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command, TrustChange};
use passquorum_domain::state::daily_task::DailyTask;
use passquorum_domain::types::ids::{ApiTokenId, KeyedHash};
use passquorum_domain::types::time::Timestamp;
use serde_json::{Value, json};
use uuid::Uuid;

/// Every setting of the level.
const CONFIG: &str = include_str!("../../../tests/golden/66eb5fee/config/config.json");
/// The user to whom an operator gives a passcode.
const CALLER: u8 = 90;
/// The first of the users who have tried a wrong password.
const FIRST_GUESSER: u8 = 60;
/// The first of the users who have an invitation.
const FIRST_INVITEE: u8 = 70;
/// The start of a registration period that has not started. A paused one lies as far after it as it has run.
const NOT_STARTED: u64 = 221_845_392_000_000;

fn token_id(number: u128) -> ApiTokenId {
    ApiTokenId(Uuid::from_u128(number))
}

/// The administrator who makes the token with this number.
fn administrator(number: u8) -> KeyedHash {
    hash(50 + number)
}

/// The number of a token, or of a grant's user, names its maker: token 2 makes 20 and 21, and token 20 makes 200.
fn maker(number: u128) -> Actor {
    match number / 10 {
        0 => Actor::Administrator(administrator(number.try_into().unwrap())),
        token => Actor::ApiToken(token_id(token)),
    }
}

fn api_token(number: u128) -> Value {
    json!({ "CreateApiToken": { "id": id(number), "secret": hash(9), "name": number.to_string(), "scopes": ["read"] } })
}

fn join_token(number: u128) -> Value {
    json!({ "CreateJoinToken": { "id": id(number), "secret": hash(9), "role": "voter", "expires_at": START + HOUR } })
}

fn object(subject: KeyedHash, alert: u128) -> Step {
    let object =
        json!({ "objection": objection(subject, alert), "account": masked_account(), "methods": [] });
    done(json!({ "Trust": [subject, { "Object": object }] }))
}

fn raise(from: u32) -> Step {
    done(json!({ "RaiseLevel": { "from": from, "to": from + 1, "asked": [1] } }))
}

/// The realm has two chains of tokens before the level rises. The administrator of the first has objected.
fn realm() -> Vec<Step> {
    let mut steps: Vec<_> = (6..10).map(raise).collect();
    steps.push(done(replace(0, tenth::CONFIG, &[])));
    steps.extend([1, 10, 2, 20].map(api_token).map(done));
    steps.extend([
        done(join_token(11)),
        object(administrator(1), 1),
        raise(10),
        refused(json!({ "RevokeApiToken": id(10) })),
        refused(json!({ "RevokeJoinToken": id(11) })),
        done(replace(1, CONFIG, &[])),
        done(json!({ "VoidAfterRollback": { "keep_api_tokens": true } })),
    ]);
    steps
}

fn party(person: KeyedHash) -> Value {
    json!({ "person": person, "mark": 0, "methods": [] })
}

fn grant(number: u8, step: Value, sponsors: Value) -> Step {
    let basis = json!({ "user": party(hash(number)), "sponsors": sponsors, "was_enabled": true });
    done(json!({ "Trust": [hash(number), { "Grant": [step, basis] }] }))
}

fn grant_passcode(number: u8, sponsors: Value) -> Step {
    let (issue, _) = issue_passcode(hash(number), false);
    grant(number, json!({ "Passcode": issue.pointer("/IssueHelpdeskPasscode") }), sponsors)
}

fn grant_link(number: u8) -> Step {
    let link = json!({ "subject": hash(number), "secret": hash(9), "terms": { "connection": CONNECTION, "from": START },
        "until": START + HOUR, "password": { "set": null }, "mail": email(number.into()) });
    grant(number, json!({ "Link": { "link": link, "is_limited": false } }), json!([]))
}

/// What token 20 makes keeps its root, although token 2 is revoked. An objection ends all that came from token 3.
fn tokens() -> Vec<Step> {
    vec![
        done(json!({ "RevokeApiToken": id(2) })),
        done(api_token(200)),
        done(api_token(2000)),
        done(join_token(201)),
        grant_passcode(202, json!([])),
        grant_passcode(203, json!([])),
        done(spend_passcode(hash(203))),
        grant_link(204),
        done(api_token(3)),
        done(api_token(30)),
        done(join_token(31)),
        grant_passcode(32, json!([])),
        grant_link(33),
        object(administrator(3), 2),
        refused(spend_passcode(hash(32))),
        refused(api_token(300)),
    ]
}

/// The second sponsor has yet to change a first password.
fn sponsors() -> Vec<Step> {
    let staff = json!({ "account": masked_account(), "is_claimed": false });
    let sponsor = |person, set: Option<u64>, role: Value| {
        let party = json!({ "person": person, "mark": 0, "methods": [], "password": { "set": set } });
        json!({ "party": party, "role": role })
    };
    let sponsors = json!([
        sponsor(OPERATOR, Some(START), json!({ "Operator": [staff, POLICY] })),
        sponsor(hash(5), None, json!({ "Administrator": staff })),
    ]);
    vec![grant_passcode(CALLER, sponsors)]
}

/// Alice replaces and uses hers, Bob disputes his, and Carol's is removed.
fn private_addresses() -> Vec<Step> {
    let address = |subject, number| add(subject, number, "private-address");
    let replacement = json!({ "Add": address(ALICE, 3).pointer("/AddCredential/credential") });
    let using =
        |number| json!({ "UseCredential": { "subject": ALICE, "id": id(number), "used": "Message" } });
    vec![
        done(add(ALICE, 1, "app")),
        done(address(ALICE, 2)),
        done(
            json!({ "ChangeCredential": { "subject": ALICE, "by": hash(10), "change": replacement, "mails": [] } }),
        ),
        refused(using(2)),
        done(using(3)),
        done(address(BOB, 4)),
        object(BOB, 3),
        done(address(CAROL, 5)),
        done(json!({ "RemoveCredential": { "subject": CAROL, "id": id(5) } })),
    ]
}

/// Only the first two tickets clear the counter of wrong passwords.
fn unlocks() -> Vec<Step> {
    let limit = json!({ "threshold": 5, "duration": HOUR, "reset_after": HOUR });
    let tickets = [("Unlock", "Done"), ("Reset", "Done"), ("Unlock", "Unknown"), ("Change", "Done")];
    let mut steps = Vec::new();
    for (number, (kind, result)) in (FIRST_GUESSER..).zip(tickets) {
        let (subject, id) = (hash(number), id(number.into()));
        let attempt = json!({ "id": id, "subject": subject, "counter": subject, "policy": POLICY, "place": "SelfService",
            "method": "password", "dialogue": hash(12), "browser": null, "password_limit": limit });
        steps.extend([
            done(json!({ "CountMethodAttempt": attempt })),
            done(json!({ "DecideMethodAttempt": { "attempt": attempt, "right": false } })),
            done(
                json!({ "OpenTicket": { "ticket": id, "subject": subject, "kind": kind, "node": 1, "life": 60_000 } }),
            ),
            done(json!({ "CloseTicket": { "ticket": id, "result": result } })),
        ]);
    }
    steps
}

/// An email keeps the server's refusal when it expires.
fn refused_email() -> Vec<Step> {
    let email = json!({ "id": id(4), "subject": ALICE, "content": sealed(1), "not_after": START + HOUR });
    vec![
        done(json!({ "QueueMail": email })),
        done(json!({ "ClaimMail": { "id": id(4), "claim": { "term": 1, "until": START + 60_000 } } })),
        done(json!({ "PutOffMail": { "id": id(4), "trouble": { "relay": 554 }, "prolonged": null } })),
        done(json!({ "CloseMail": { "id": id(4), "result": "expired" } })),
    ]
}

fn registration_task() -> DailyTask {
    serde_json::from_value(json!({ "registration": CONNECTION })).unwrap()
}

/// A period that has not started, a paused one, and two that run. An erasure takes only that of a deleted account.
fn invitations() -> Vec<Step> {
    let step = |step: Value| done(json!({ "DailyTask": { "task": registration_task(), "step": step } }));
    let periods = [("Held", NOT_STARTED), ("Closed", NOT_STARTED + HOUR), ("Sent", START), ("Sent", START)];
    let invitation = |(number, (status, start)): (u8, (&str, u64))| {
        let is_sent = status == "Sent";
        json!([hash(number), { "status": status, "period_start": start, "was_due": is_sent,
            "sent_at": is_sent.then_some(START), "can_reset_inside": false }])
    };
    let invitations: Vec<_> = (FIRST_INVITEE..).zip(periods).map(invitation).collect();
    let counted = json!({ "people": 0, "without_address": 0, "failed": 0 });
    let advance = json!({ "run": 1, "from": null, "to": hash(99), "counted": counted, "mails": [] });
    let erase = |offset: u8, is_deleted: bool| {
        done(json!({ "RemovePersonalData": { "subject": hash(FIRST_INVITEE + offset), "removal": "Erasure",
            "is_deleted": is_deleted, "sign_in_keys": [], "member_ids": [], "emails": [] } }))
    };
    vec![
        step(begin_run()),
        step(json!({ "Invite": [advance, invitations] })),
        step(json!({ "End": { "run": 1, "counted": counted, "statistics": null } })),
        erase(2, false),
        erase(3, true),
    ]
}

/// The actor of an action whose outcome depends on it.
fn required_actor(action: &Action) -> Option<Actor> {
    match action {
        Action::CreateApiToken(token) => Some(maker(token.id.0.as_u128())),
        Action::CreateJoinToken(token) => Some(maker(token.id.0.as_u128())),
        Action::Trust(user, change) if matches!(**change, TrustChange::Grant(..)) => {
            let KeyedHash([number, ..]) = *user;
            Some(if number == CALLER { Actor::Helpdesk(OPERATOR) } else { maker(number.into()) })
        }
        _ => None,
    }
}

/// All commands, each with whether the realm accepts it.
pub(crate) fn all() -> Vec<(Command, bool)> {
    let mut steps = after_sixth_level(&[
        realm(),
        tokens(),
        sponsors(),
        private_addresses(),
        unlocks(),
        refused_email(),
        invitations(),
    ]);
    for (command, _) in &mut steps {
        if let Some(actor) = required_actor(&command.action) {
            command.actor = actor;
        }
    }
    steps
}

#[tokio::test]
async fn the_snapshot_of_the_eleventh_level_has_each_of_its_additions() {
    let commands: Vec<_> = all().into_iter().map(|(command, _)| command).collect();
    let state = super::read_released(11, &commands).await;
    assert!(state.rollback_accepted_at().is_some());

    assert_eq!(Vec::from_iter(state.api_tokens().map(|token| token.id)), [20, 200, 2000].map(token_id));
    assert_eq!(state.join_tokens().count(), 1);
    assert_eq!(state.token_creator(token_id(2000)), Some(administrator(2)));
    assert_eq!(state.api_token_record(token_id(2000)).unwrap().ancestors, [20, 200].map(token_id).into());
    assert_eq!(state.disputed_tokens(administrator(1)), ["1", "10"]);
    assert_eq!(state.disputed_tokens(administrator(3)), ["3", "30"]);
    for (kind, user) in [(GrantKind::Passcode, 202), (GrantKind::Run, 203), (GrantKind::Link, 204)] {
        assert_eq!(state.basis_of(kind, hash(user)).token_root.unwrap().person, administrator(2));
    }
    let sponsors = state.basis_of(GrantKind::Passcode, hash(CALLER)).sponsors;
    let dates: Vec<_> = sponsors.iter().map(|sponsor| sponsor.party.password.unwrap().set).collect();
    assert_eq!(dates, [Some(Timestamp(START)), None]);

    assert_eq!([ALICE, BOB, CAROL].map(|user| state.private_address(user).is_some()), [true, true, false]);
    assert!(state.is_suspended(BOB, &MethodId::PrivateAddress));
    let has_counter = |offset| state.counter(AttemptTarget::Password(hash(FIRST_GUESSER + offset))).is_some();
    assert_eq!([0, 1, 2, 3].map(has_counter), [false, false, true, true]);
    assert_eq!(state.outbox().filter(|email| email.refused_at().is_some()).count(), 1);
    let start = |offset| state.invitation(hash(FIRST_INVITEE + offset)).map(|stored| stored.period_start.0);
    assert_eq!([0, 1, 2, 3].map(start), [Some(NOT_STARTED), Some(NOT_STARTED + HOUR), Some(START), None]);
    assert!(state.task(registration_task()).unwrap().run.as_ref().unwrap().mailbox_ignored_since.is_some());
}
