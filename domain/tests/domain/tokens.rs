//! Which tokens an objection revokes, at feature level 11 and when a realm reaches it.

use crate::commands::{START, command, user};
use crate::ninth_level::at_level_9;
use crate::properties::{restored, stored};
use passquorum_domain::authentication::objection::{NewObjection, Objection};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::state::token::{ApiToken, JoinToken};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{ApiTokenId, JoinTokenId, NodeId};
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::Timestamp;
use uuid::Uuid;

const PERIOD_START: u64 = START + 1;
const NOTIFIED_AT: u64 = PERIOD_START + Objection::TASK_DURATION.0;

fn id(number: u128) -> ApiTokenId {
    ApiTokenId(Uuid::from_u128(number))
}

fn create(number: u128, at: u64, actor: Actor) -> Command {
    let token = ApiToken {
        id: id(number),
        secret: user(9),
        name: number.to_string(),
        scopes: [].into(),
        expires_at: None,
    };
    Command { actor, ..command(100 + number, at, Action::CreateApiToken(token)) }
}

fn raise(from: u32, at: u64) -> Command {
    let action =
        Action::RaiseLevel { from: from.into(), to: (from + 1).into(), confirmed_nodes: vec![NodeId(1)] };
    command(200 + u128::from(from), at, action)
}

fn object() -> Command {
    let objection = NewObjection {
        subject: user(1),
        notified_at: Timestamp(NOTIFIED_AT),
        is_staff: true,
        alerts: Vec::new(),
    };
    let detail = Some(Sealed(Blob::from(&b"name"[..])));
    Command { detail, ..command(300, NOTIFIED_AT, Action::Object(Box::new(objection))) }
}

/// At level 10. Only the tokens 2 and 3, and the join token, come from the disputed period of user 1.
fn after_tokens(later: Vec<Command>) -> RealmState {
    let join = JoinToken {
        id: JoinTokenId(Uuid::nil()),
        secret: user(9),
        role: NodeRole::Voter,
        expires_at: Timestamp(u64::MAX),
        used_by: None,
    };
    let tokens = vec![
        raise(9, START),
        create(1, START, Actor::Administrator(user(1))),
        create(2, PERIOD_START, Actor::Administrator(user(1))),
        create(3, PERIOD_START, Actor::ApiToken(id(2))),
        create(4, PERIOD_START, Actor::ApiToken(id(1))),
        create(5, PERIOD_START, Actor::Administrator(user(2))),
        Command {
            actor: Actor::ApiToken(id(3)),
            ..command(400, PERIOD_START, Action::CreateJoinToken(join))
        },
    ];
    let (state, disk) = stored(&[at_level_9(Vec::new()), tokens, later].concat());
    assert_eq!(restored(&disk), state);
    state
}

fn remaining(state: &RealmState) -> (Vec<u128>, usize) {
    (state.api_tokens().map(|token| token.id.0.as_u128()).collect(), state.join_tokens().count())
}

#[test]
fn an_objection_from_level_10_revokes_its_tokens_when_the_level_rises() {
    assert_eq!(remaining(&after_tokens(vec![object()])), (vec![1, 2, 3, 4, 5], 1));
    assert_eq!(remaining(&after_tokens(vec![object(), raise(10, NOTIFIED_AT)])), (vec![1, 4, 5], 0));
}

#[test]
fn a_token_from_level_10_is_disputed_although_its_maker_is_gone() {
    let revoke = command(500, PERIOD_START, Action::RevokeApiToken(id(2)));
    let state = after_tokens(vec![raise(10, PERIOD_START), revoke, object()]);
    assert_eq!(remaining(&state), (vec![1, 4, 5], 0));
    assert_eq!(state.disputed_tokens(user(1)), ["3"]);
    let record = state.audit().find(|record| record.event == AuditEvent::ApiTokenRevoked(id(3))).unwrap();
    assert_eq!(record.detail, None, "an erasure would miss the name");
}

#[test]
fn a_request_that_was_under_way_makes_nothing_with_a_revoked_token() {
    let mut state = after_tokens(vec![raise(10, PERIOD_START), object()]);
    let late = create(6, NOTIFIED_AT, Actor::ApiToken(id(2)));
    assert_eq!(state.apply(late).outcome, Err(Rejection::TokenInvalid));
    assert_eq!(remaining(&state).0, [1, 4, 5]);
}
