//! Invariant: the membership of the cluster is consistent. Learners neither vote nor lead. A removed node does not vote. A leaving
//! node gets no new vote. No snapshot or restart loses the membership.

use super::InvariantError;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{Leadership, MemberProgress};
use std::collections::BTreeMap;

/// Checks the leader and the membership from the view of one node.
pub fn check(node: NodeId, belief: Leadership, progress: &MemberProgress) -> Result<(), InvariantError> {
    let broken = |what: String| Err(InvariantError::new("membership", format!("on node {node}, {what}")));
    let Some(applied) = progress.applied else { return Ok(()) };
    let index = applied.index;
    if progress.voters.is_empty() {
        return broken(format!("there is no voter as of entry {index}"));
    }
    for voter in &progress.voters {
        let role = progress.state.instance(*voter).map(|instance| instance.role);
        if let Some(role) = role.filter(|role| *role != NodeRole::Voter) {
            return broken(format!("node {voter} votes and is a {role}, as of entry {index}"));
        }
    }
    let leads = belief.leader == Some(node);
    let role = progress.state.instance(node).map(|instance| instance.role);
    // A promoted node may lead before it has applied its promotion.
    let is_own_entry = applied.term == belief.term && applied.leader == node;
    if leads && role.is_some_and(|role| !role.holds_keys() || (role != NodeRole::Voter && is_own_entry)) {
        return broken(format!("a {} leads term {}", role.map_or("", NodeRole::as_str), belief.term));
    }
    Ok(())
}

/// Checks that a node has the role that an operator gave it last.
pub fn check_role(state: &RealmState, node: NodeId, role: NodeRole) -> Result<(), InvariantError> {
    let found = state.instance(node).map(|instance| instance.role);
    if found == Some(role) {
        return Ok(());
    }
    Err(InvariantError::new("membership", format!("node {node} should be a {role}, and is {found:?}")))
}

/// The nodes whose removal has started, and when they lost their vote.
#[derive(Default)]
pub struct RemovalChecker(BTreeMap<NodeId, RemovalObservation>);

#[derive(Default)]
struct RemovalObservation {
    /// The last observed log entry at which it still voted.
    voted: Option<u64>,
    /// The first observed log entry at which it did not vote.
    lost: Option<u64>,
}

impl RemovalChecker {
    /// Checks the state of one node. Nodes may report in any order.
    pub fn observe(&mut self, node: NodeId, progress: &MemberProgress) -> Result<(), InvariantError> {
        let Some(index) = progress.applied.map(|applied| applied.index) else { return Ok(()) };
        let broken = |what: String| Err(InvariantError::new("membership", format!("on node {node}, {what}")));
        for leaver in progress.state.instances().filter(|instance| !instance.is_active()) {
            let id = leaver.id;
            let votes = progress.voters.contains(&id);
            if votes && leaver.is_removed() {
                return broken(format!("node {id} votes and was removed, as of entry {index}"));
            }
            let seen = self.0.entry(id).or_default();
            if votes {
                seen.voted = seen.voted.max(Some(index));
            } else {
                seen.lost = Some(seen.lost.map_or(index, |lost| lost.min(index)));
            }
            if let (Some(voted), Some(lost)) = (seen.voted, seen.lost)
                && voted > lost
            {
                return broken(format!(
                    "node {id} was leaving without a vote as of entry {lost} and votes as of entry {voted}"
                ));
            }
        }
        Ok(())
    }
}

/// Whether all voters belong to the realm and no removal is unfinished. This must be so when the cluster has settled.
#[must_use]
pub fn is_settled(progress: &MemberProgress) -> bool {
    let belongs =
        |voter: &NodeId| progress.state.instance(*voter).is_some_and(|instance| instance.is_active());
    progress.voters.iter().all(belongs) && !progress.state.instances().any(|instance| instance.is_leaving())
}
