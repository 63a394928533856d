//! Invariant: along the log, the leaders of the entries never go back (Raft, section 5.2). openraft identifies a leader by term and
//! node id and lets a higher id take a term over, so the pair of both grows.
//!
//! Also, a node's term never goes back, not even after a crash, since a node stores its term before it sends it (Raft, figure 2: persistent
//! state).

use super::InvariantError;
use passquorum_domain::types::ids::NodeId;
use std::collections::BTreeMap;

/// The observed leaders and terms.
#[derive(Default)]
pub struct ElectionSafetyChecker {
    /// The leader of each log entry, as term and node.
    entries: BTreeMap<u64, (u64, NodeId)>,
    terms: BTreeMap<NodeId, u64>,
}

impl ElectionSafetyChecker {
    /// Checks the present term of a node.
    pub fn observe_term(&mut self, node: NodeId, term: u64) -> Result<(), InvariantError> {
        let highest = self.terms.entry(node).or_default();
        // A starting process is in term 0 until it has read its stored vote.
        if term != 0 && term < *highest {
            let what = format!("node {node} is in term {term} and was in term {highest} before");
            return Err(InvariantError::new("election-safety", what));
        }
        *highest = term.max(*highest);
        Ok(())
    }

    /// Checks the leader of an entry that a node has applied.
    pub fn observe_entry(
        &mut self,
        node: NodeId,
        index: u64,
        leader: (u64, NodeId),
    ) -> Result<(), InvariantError> {
        let before = self.entries.range(..=index).next_back();
        let after = self.entries.range(index..).next();
        let goes_back = before.is_some_and(|(_, before)| *before > leader);
        if goes_back || after.is_some_and(|(_, after)| *after < leader) {
            let what = format!(
                "node {node} has entry {index} of leader {leader:?}, between those of {before:?} and {after:?}"
            );
            return Err(InvariantError::new("election-safety", what));
        }
        self.entries.insert(index, leader);
        Ok(())
    }
}
