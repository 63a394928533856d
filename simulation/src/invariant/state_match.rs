//! Invariant: all nodes have the same entry at a log index (log matching), and the same state after they applied it (Raft, section
//! 5.4: state machine safety).

use super::InvariantError;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{AppliedLogId, MemberProgress};
use std::collections::BTreeMap;
use std::sync::Arc;

/// At every index that is a multiple of this, whole states are compared. At the others only digests are.
const FULL_COMPARE_INTERVAL: u64 = 64;

struct StateObservation {
    leader: (u64, NodeId),
    digest: u64,
    state: Option<Arc<RealmState>>,
    by: NodeId,
}

/// The first observation at each index.
#[derive(Default)]
pub struct StateMatchChecker(BTreeMap<u64, StateObservation>);

impl StateMatchChecker {
    /// Checks the state of one node. Returns its index and digest.
    pub fn observe(
        &mut self,
        node: NodeId,
        progress: &MemberProgress,
    ) -> Result<Option<(u64, u64)>, InvariantError> {
        let Some(AppliedLogId { term, leader, index }) = progress.applied else { return Ok(None) };
        let digest = digest(progress);
        let in_full = index.is_multiple_of(FULL_COMPARE_INTERVAL);
        let first = self.0.entry(index).or_insert_with(|| StateObservation {
            leader: (term, leader),
            digest,
            state: in_full.then(|| Arc::clone(&progress.state)),
            by: node,
        });
        let broken = |what: &str| {
            let what = format!("at index {index}, nodes {} and {node} have different {what}", first.by);
            InvariantError::new("state-match", what)
        };
        if first.leader != (term, leader) {
            return Err(broken("entries"));
        }
        if first.digest != digest || first.state.as_ref().is_some_and(|state| *state != progress.state) {
            return Err(broken("states"));
        }
        Ok(Some((index, digest)))
    }
}

/// A digest of the totals and the membership. Every change shows in the totals, which include the head of the audit chain. FNV-1a
/// gives the same digest in every run.
fn digest(progress: &MemberProgress) -> u64 {
    let totals = progress.state.totals();
    let numbers = [
        totals.last_node,
        totals.label_revision,
        totals.audit_seq,
        totals.latest.0,
        totals.forgotten_before.0,
    ];
    let head = totals.audit_head.iter().copied();
    let members = progress.voters.iter().chain(&progress.members).map(|node| node.0);
    let bytes = numbers.into_iter().chain(members).flat_map(u64::to_le_bytes).chain(head);
    bytes.fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3))
}
