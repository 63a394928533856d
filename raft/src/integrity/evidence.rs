//! The evidence of a diverged state, which helps to find the cause.

use crate::integrity::verdict::DigestMismatch;
use crate::replication::state_machine::Replica;
use crate::wire::digests::StateDigests;
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::state_machine::StateMachine;
use serde::Serialize;
use std::collections::BTreeMap;

#[derive(Debug, Clone)]
pub struct DivergenceEvidence {
    /// The facts for the administrator.
    pub report: EvidenceReport,
    /// The last entries of this member's log, each in its envelope.
    pub log: Vec<Vec<u8>>,
    replica: Replica,
}

/// The facts of a divergence. Digests are in hexadecimal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EvidenceReport {
    pub node: NodeId,
    /// The first log index at which a difference was found.
    pub index: u64,
    /// The digest of this member's state at that index.
    pub ours: String,
    /// The digest of the majority's state.
    pub theirs: String,
    /// The last index at which this member agreed with a majority, if there was one.
    pub agreed: Option<u64>,
    /// The digests of all members, by log index.
    pub digests: BTreeMap<u64, BTreeMap<u64, String>>,
}

impl DivergenceEvidence {
    pub(crate) fn new(
        node: NodeId,
        finding: &DigestMismatch,
        agreed: Option<u64>,
        reported: &BTreeMap<NodeId, StateDigests>,
        log: Vec<Vec<u8>>,
        replica: Replica,
    ) -> Self {
        let points = |digests: &StateDigests| {
            let all = digests.checkpoints.iter().chain([&digests.tip]);
            all.map(|checkpoint| (checkpoint.index, checkpoint.digest.to_string())).collect()
        };
        let report = EvidenceReport {
            node,
            index: finding.index,
            ours: finding.ours.to_string(),
            theirs: finding.theirs.to_string(),
            agreed,
            digests: reported.iter().map(|(node, digests)| (node.0, points(digests))).collect(),
        };
        Self { report, log, replica }
    }

    /// Every cell of the member's state in key order, with key and value in their stored form.
    pub fn cells(&self) -> impl Iterator<Item = (Vec<u8>, Vec<u8>)> + '_ {
        self.replica.cells()
    }
}
