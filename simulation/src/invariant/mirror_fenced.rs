//! Invariant: a deposed leader cannot overwrite the mirror. The fence in the container only grows, and each document shows the state
//! at the index of its fence, with a leader of the fence's term. A term may have two leaders, one after the other, since openraft lets
//! a higher id take a term over.

use super::InvariantError;
use passquorum_domain::ports::{Fence, Leadership};
use passquorum_domain::projections::mirror::{MirrorDocument, has_same_projection};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::NodeId;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

const INVARIANT_NAME: &str = "mirror-fenced";
/// Replaces the leader when documents are compared, since the state does not contain the leader.
const ANY_LEADER: NodeId = NodeId(0);

#[derive(Debug)]
pub struct MirrorWrite {
    pub by: NodeId,
    pub fence: Fence,
    pub document: Blob,
}

/// All writes, in the order in which they took effect.
#[derive(Default)]
pub struct FenceChecker(Vec<MirrorWrite>);

impl FenceChecker {
    /// Checks the fence of a write.
    pub fn observe(&mut self, written: MirrorWrite) -> Result<(), InvariantError> {
        let now = written.fence;
        let by = written.by;
        let last = self.0.last().map(|last| (last.fence, last.by));
        self.0.push(written);
        match last {
            Some((fence, earlier)) if fence >= now => {
                let what =
                    format!("node {by} wrote under {now} over what node {earlier} wrote under {fence}");
                Err(InvariantError::new(INVARIANT_NAME, what))
            }
            _ => Ok(()),
        }
    }

    #[must_use]
    pub fn written(&self) -> &[MirrorWrite] {
        &self.0
    }
}

/// The documents that a correct mirror could have shown.
#[derive(Default)]
pub struct MirrorModel {
    last: Option<(Arc<RealmState>, Blob)>,
    /// The documents by log index, without the leader.
    documents: BTreeMap<u64, Blob>,
    leaders: BTreeMap<u64, BTreeSet<NodeId>>,
}

impl MirrorModel {
    /// Records which node another one believes to lead.
    pub fn believe(&mut self, belief: Leadership) {
        if let Some(leader) = belief.leader {
            self.leaders.entry(belief.term).or_default().insert(leader);
        }
    }

    /// Records the state that a node has applied or read at an index. Fails if another node had a different one.
    pub fn observe(
        &mut self,
        node: NodeId,
        index: u64,
        state: &Arc<RealmState>,
    ) -> Result<(), InvariantError> {
        let known = self.last.as_ref().filter(|(last, _)| has_same_projection(last, state));
        let document = match known {
            Some((_, document)) => document.clone(),
            None => match MirrorDocument::from_state(state, ANY_LEADER) {
                Some(projection) => projection.to_document(),
                None => return Ok(()),
            },
        };
        self.last = Some((Arc::clone(state), document.clone()));
        if *self.documents.entry(index).or_insert_with(|| document.clone()) == document {
            return Ok(());
        }
        Err(InvariantError::new(
            INVARIANT_NAME,
            format!("node {node} has another document for index {index} than an earlier node"),
        ))
    }

    /// Checks that a document shows a state that existed, and its leader.
    pub fn judge(&self, written: &MirrorWrite) -> Result<(), InvariantError> {
        let MirrorWrite { by, fence, document } = written;
        let broken =
            |what: &str| InvariantError::new(INVARIANT_NAME, format!("node {by} wrote under {fence} {what}"));
        let shown: MirrorDocument = serde_json::from_slice(document.as_bytes())
            .map_err(|error| broken(&format!("no document: {error}")))?;
        let leaders = self.leaders.get(&fence.term);
        if !leaders.is_some_and(|leaders| leaders.contains(by)) || shown.leader != *by {
            return Err(broken(&format!("as the leader, but the leaders were {leaders:?}")));
        }
        let shown = MirrorDocument { leader: ANY_LEADER, ..shown }.to_document();
        match self.documents.get(&fence.index) {
            Some(there_was) if *there_was == shown => Ok(()),
            _ => Err(broken("a state that never existed")),
        }
    }
}
