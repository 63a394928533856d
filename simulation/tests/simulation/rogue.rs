//! Tests of the invariant that learners are refused.

use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent, Site};
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::{NodeId, RequestId};
use passquorum_domain::types::time::Timestamp;
use passquorum_raft::rogue::RogueResponse;
use passquorum_simulation::invariant::learners_refused::{actor, check, check_state};
use uuid::Uuid;

#[test]
fn an_answer_other_than_a_refusal_is_noticed() {
    let became = |reply| check(NodeId(4), NodeRole::DmzLearner, "Vote", &reply);
    assert_eq!(became(RogueResponse::Refused), Ok(()));
    assert_eq!(became(RogueResponse::NoResponse), Ok(()));
    let broken = became(RogueResponse::Served("granted".to_owned())).unwrap_err();
    assert_eq!(broken.to_string(), "learners-refused: node 4, a dmz-learner, was served: Vote: granted");
}

#[test]
fn a_record_in_its_name_is_noticed_though_no_answer_came() {
    let record = |number, actor| Command {
        request: RequestId::Internal(Uuid::from_u128(number)),
        at: Timestamp(1_000),
        actor,
        detail: None,
        action: Action::Record { event: AuditEvent::NotServed(Site::SelfService), subject: None },
    };
    let mut state = RealmState::default();
    drop(state.apply(record(1, Actor::Realm)));
    assert_eq!(check_state(&state), Ok(()));
    drop(state.apply(record(2, actor(NodeId(4)))));
    assert!(check_state(&state).unwrap_err().to_string().contains("record 2 of the audit"));
}
