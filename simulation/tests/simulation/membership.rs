//! The invariant on the votes of nodes that leave.

use passquorum_domain::state::RealmState;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{AppliedLogId, MemberProgress};
use passquorum_simulation::domain_run::workload::CommandGenerator;
use passquorum_simulation::invariant::membership::RemovalChecker;
use rand::SeedableRng as _;
use rand::rngs::SmallRng;
use std::sync::Arc;

const LEAVER: NodeId = NodeId(1);

/// A realm whose first node is leaving, or removed.
fn state(removed: bool) -> Arc<RealmState> {
    let first = CommandGenerator::new(SmallRng::seed_from_u64(1)).first();
    let request = |number| passquorum_domain::types::ids::RequestId::Internal(uuid::Uuid::from_u128(number));
    let next = |number, action| Command { request: request(number), action, ..first.clone() };
    let mut state = RealmState::default();
    state.apply(first.clone()).outcome.unwrap();
    state.apply(next(1, Action::BeginRemoval(LEAVER))).outcome.unwrap();
    if removed {
        state.apply(next(2, Action::RemoveNode(LEAVER))).outcome.unwrap();
    }
    Arc::new(state)
}

fn seen(state: &Arc<RealmState>, index: u64, votes: bool) -> MemberProgress {
    let voters = if votes { [LEAVER, NodeId(2)].into() } else { [NodeId(2)].into() };
    let applied = Some(AppliedLogId { term: 1, leader: NodeId(2), index });
    MemberProgress { state: Arc::clone(state), applied, voters, members: [LEAVER, NodeId(2)].into() }
}

#[test]
fn a_leaving_node_loses_its_vote_once_in_whatever_order_nodes_tell_of_it() {
    let state = state(false);
    let verdict = |order: &[(u64, bool)]| {
        let mut leavers = RemovalChecker::default();
        order.iter().try_for_each(|(index, votes)| leavers.observe(NodeId(2), &seen(&state, *index, *votes)))
    };
    assert_eq!(verdict(&[(5, true), (7, false), (6, true), (9, false)]), Ok(()));
    assert!(verdict(&[(5, true), (7, false), (9, true)]).is_err());
    assert!(verdict(&[(9, true), (7, false)]).is_err(), "told by a node that is behind");
}

#[test]
fn a_removed_node_never_votes() {
    let state = state(true);
    let mut leavers = RemovalChecker::default();
    assert_eq!(leavers.observe(NodeId(2), &seen(&state, 5, false)), Ok(()));
    assert!(RemovalChecker::default().observe(NodeId(2), &seen(&state, 6, true)).is_err());
    assert!(leavers.observe(NodeId(2), &seen(&state, 4, true)).is_err());
}
