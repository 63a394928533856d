//! Which peers Raft may exchange messages with: none before this member takes part, and afterwards only voters that have
//! welcomed it.

use super::request::{ConnectionClass, PeerRequestKind};
use passquorum_domain::types::ids::NodeId;
use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The peers with which this member exchanges Raft messages.
#[derive(Debug, Default)]
pub(crate) struct PeerGate(Mutex<GateState>);

#[derive(Debug, Default)]
struct GateState {
    open: bool,
    /// The voters that have not welcomed this member yet.
    waiting: BTreeSet<NodeId>,
}

impl PeerGate {
    fn state(&self) -> MutexGuard<'_, GateState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Lets this member take part. Returns whether it did not before.
    pub(crate) fn open(&self) -> bool {
        !std::mem::replace(&mut self.state().open, true)
    }

    /// Sets the voters that have not welcomed this member yet.
    pub(crate) fn set_waiting(&self, waiting: &BTreeSet<NodeId>) {
        self.state().waiting.clone_from(waiting);
    }

    pub(crate) fn is_open(&self) -> bool {
        self.state().open
    }

    /// Whether Raft may exchange this request with a peer.
    pub(crate) fn allows(&self, peer: NodeId, request: PeerRequestKind) -> bool {
        let is_raft = matches!(request.class(), ConnectionClass::Raft | ConnectionClass::Snapshot)
            || request == PeerRequestKind::Elect;
        let state = self.state();
        !is_raft || state.open && !state.waiting.contains(&peer)
    }
}
