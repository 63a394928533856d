//! Invariant: a node does for a peer only what the peer's role allows. A learner's request that only voters may send is refused before
//! it is read, and has no effect.

use super::InvariantError;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::rogue::RogueResponse;

const INVARIANT_NAME: &str = "learners-refused";

/// The actor in the commands of a learner that an attacker took over. No other command in such a run has such an actor.
#[must_use]
pub fn actor(node: NodeId) -> Actor {
    Actor::LocalOperator(node)
}

/// Checks the reply to a forbidden request.
pub fn check(node: NodeId, role: NodeRole, what: &str, reply: &RogueResponse) -> Result<(), InvariantError> {
    match reply {
        RogueResponse::Refused | RogueResponse::NoResponse => Ok(()),
        RogueResponse::Served(answer) => Err(InvariantError::new(
            INVARIANT_NAME,
            format!("node {node}, a {role}, was served: {what}: {answer}"),
        )),
    }
}

/// Checks that no forbidden request changed the state, including those without an answer.
pub fn check_state(state: &RealmState) -> Result<(), InvariantError> {
    let done = state.audit().find(|record| matches!(record.actor, Actor::LocalOperator(_)));
    done.map_or(Ok(()), |record| {
        let what = format!("record {} of the audit was caused by a learner: {:?}", record.seq, record.event);
        Err(InvariantError::new(INVARIANT_NAME, what))
    })
}
