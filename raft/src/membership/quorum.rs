//! Decides whether the realm still works without a voter. The remaining voters are asked whether they are up. The
//! rule itself uses neither network nor clock.

use crate::member::Member;
use passquorum_domain::ports::{MembershipError, RemovalMode};
use passquorum_domain::types::ids::NodeId;
use std::collections::BTreeSet;

/// The voters that remain when one is removed.
struct RemainingVoters<'a> {
    /// The voter to remove.
    target: NodeId,
    /// Whether it answers.
    is_target_alive: bool,
    /// All other voters.
    remaining: &'a BTreeSet<NodeId>,
    /// The remaining voters that are also leaving.
    leaving: &'a BTreeSet<NodeId>,
    /// The remaining voters that answer and can write.
    alive: &'a BTreeSet<NodeId>,
}

impl RemainingVoters<'_> {
    /// Refuses a removal that would stop the realm. Unless forced, also refuses one after which a single failure
    /// would stop the realm, if a voter is already down.
    fn check_removal(&self, removal: RemovalMode) -> Result<(), MembershipError> {
        let node = self.target;
        let remaining = self.remaining;
        let staying: BTreeSet<NodeId> = remaining.difference(self.leaving).copied().collect();
        if staying.is_empty() {
            return Err(MembershipError::QuorumAtRisk(format!(
                "node {node} is the only voter that remains; let another node join and become a voter first"
            )));
        }
        let silent: Vec<String> = remaining.difference(self.alive).map(ToString::to_string).collect();
        let silent = match silent.as_slice() {
            [one] => format!("node {one} does not answer or cannot write"),
            many => format!("nodes {} do not answer or cannot write", many.join(", ")),
        };
        let counts = [remaining, &staying].map(|group| (group.intersection(self.alive).count(), group.len()));
        for (alive, total) in counts {
            if alive <= total / 2 {
                return Err(MembershipError::QuorumAtRisk(format!(
                    "without node {node}, {alive} of {total} voters would be up, which is no majority: {silent}; start \
                     the nodes that are down, or remove them first"
                )));
            }
        }
        for (alive, total) in counts {
            let spare = alive.saturating_sub(total / 2) > 1;
            if removal == RemovalMode::Safe && self.is_target_alive && alive < total && !spare {
                return Err(MembershipError::NoSpare(format!(
                    "without node {node}, {alive} of {total} voters would be up, and the realm would stop with the next \
                     failure: {silent}; start the nodes that are down, or remove them first; --force removes node {node} \
                     anyway"
                )));
            }
        }
        Ok(())
    }
}

impl Member {
    /// Ensures that a majority of the remaining voters is up after a removal.
    pub(super) async fn check_quorum_without(
        &self,
        target: NodeId,
        removal: RemovalMode,
    ) -> Result<(), MembershipError> {
        let state = self.state();
        let voters: BTreeSet<NodeId> = self.voters().into_iter().map(NodeId).collect();
        let probes = voters.iter().map(|voter| async { self.is_alive(*voter).await.then_some(*voter) });
        let mut alive: BTreeSet<NodeId> =
            futures::future::join_all(probes).await.into_iter().flatten().collect();
        let unwritable = self.board.unwritable_nodes();
        alive.retain(|voter| !unwritable.contains(voter));
        let is_target_alive = alive.remove(&target);
        let mut remaining = voters;
        remaining.remove(&target);
        let is_leaving = |node: &NodeId| state.instance(*node).is_some_and(|instance| !instance.is_active());
        let leaving = remaining.iter().copied().filter(is_leaving).collect();
        RemainingVoters { target, is_target_alive, remaining: &remaining, leaving: &leaving, alive: &alive }
            .check_removal(removal)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    fn nodes(ids: &[u64]) -> BTreeSet<NodeId> {
        ids.iter().copied().map(NodeId).collect()
    }

    /// The verdict on removing node 9 from these voters. Some of them are leaving or down; node 9 itself is up.
    fn check_removal(
        remaining: &[u64],
        leaving: &[u64],
        alive: &[u64],
        removal: RemovalMode,
    ) -> Result<(), MembershipError> {
        let rest = RemainingVoters {
            target: NodeId(9),
            is_target_alive: true,
            remaining: &nodes(remaining),
            leaving: &nodes(leaving),
            alive: &nodes(alive),
        };
        rest.check_removal(removal)
    }

    #[test]
    fn forced_removal_cannot_break_the_quorum() {
        for removal in [RemovalMode::Safe, RemovalMode::Forced] {
            let fatal: [(&[u64], &[u64], &[u64]); 5] = [
                (&[], &[], &[]),
                (&[1], &[1], &[1]),
                (&[1, 2], &[], &[1]),
                (&[1, 2, 3, 4], &[], &[1, 2]),
                // There is a majority now, but not among the voters that are not leaving.
                (&[1, 2, 3, 4, 5], &[4, 5], &[1, 4, 5]),
            ];
            for (remaining, leaving, alive) in fatal {
                let verdict = check_removal(remaining, leaving, alive, removal);
                assert_matches!(
                    verdict,
                    Err(MembershipError::QuorumAtRisk(_)),
                    "{remaining:?} {leaving:?} {alive:?}: {verdict:?}"
                );
            }
            assert_eq!(check_removal(&[1, 2], &[], &[1, 2], removal), Ok(()));
            assert_eq!(check_removal(&[1, 2, 3, 4, 5], &[], &[1, 2, 3, 4], removal), Ok(()));
        }
    }

    #[test]
    fn the_refusal_names_who_does_not_answer_and_what_to_do() {
        let refused = check_removal(&[1, 2, 3], &[], &[1], RemovalMode::Forced).unwrap_err();
        let text = refused.to_string();
        assert!(text.contains("1 of 3") && text.contains("nodes 2, 3 do not answer"), "{text}");
        assert!(text.contains("start the nodes that are down"), "{text}");
    }

    #[test]
    fn a_voter_that_lives_is_not_given_up_for_the_last_spare_unless_forced() {
        let careful = check_removal(&[1, 2, 3], &[], &[1, 2], RemovalMode::Safe).unwrap_err();
        assert_matches!(&careful, MembershipError::NoSpare(text) if text.contains("node 3 does not answer"));
        assert_eq!(check_removal(&[1, 2, 3], &[], &[1, 2], RemovalMode::Forced), Ok(()));
        // A voter that is down cannot replace another one.
        let remaining = nodes(&[1, 2, 3]);
        let none = nodes(&[]);
        let alive = nodes(&[1, 2]);
        let rest = RemainingVoters {
            target: NodeId(9),
            is_target_alive: false,
            remaining: &remaining,
            leaving: &none,
            alive: &alive,
        };
        assert_eq!(rest.check_removal(RemovalMode::Safe), Ok(()));
    }
}
