//! Tracks whether this member still has the correct state and everything that it confirmed to others.
//!
//! This module stores what a member knows about itself, and [`verdict`] decides by majority which member is wrong.
//! `duties` asks the other members. A member that finds itself wrong records this durably, keeps the evidence and
//! leaves for good. Nothing here repairs a state or knows rules of the domain.

pub(crate) mod clock;
pub(crate) mod evidence;
pub(crate) mod store;
pub(crate) mod verdict;

use crate::integrity::clock::ClockStatus;
use crate::integrity::evidence::DivergenceEvidence;
use crate::replication::witness::WitnessTable;
use crate::transport::client::PeerPool;
use crate::transport::gate::PeerGate;
use passquorum_domain::types::ids::NodeId;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use store::{ExpulsionReason, IntegrityStore};
use tokio::sync::watch;

/// What a member knows about its own correctness.
pub(crate) struct IntegrityMonitor {
    pub(crate) books: IntegrityStore,
    peers: Arc<PeerPool>,
    witnesses: Arc<WitnessTable>,
    /// Cleared as soon as a problem is found. From then on this member proposes and reads nothing, and does not lead.
    serves: AtomicBool,
    /// The highest log index at which a majority had the same state.
    pub(crate) checked: watch::Sender<Option<u64>>,
    /// The members that were asked in the last round, including this one, and whether they answered.
    pub(crate) answers: watch::Sender<BTreeMap<NodeId, bool>>,
    pub(crate) evidence: watch::Sender<Option<Arc<DivergenceEvidence>>>,
    pub(crate) clock: watch::Sender<ClockStatus>,
    /// Set when a member has done everything that is necessary before it leaves for good.
    pub(crate) condemned: watch::Sender<Option<ExpulsionReason>>,
}

impl IntegrityMonitor {
    pub(crate) fn new(books: IntegrityStore, peers: Arc<PeerPool>, witnesses: Arc<WitnessTable>) -> Self {
        Self {
            books,
            peers,
            witnesses,
            serves: AtomicBool::new(true),
            checked: watch::Sender::new(None),
            answers: watch::Sender::new(BTreeMap::new()),
            evidence: watch::Sender::new(None),
            clock: watch::Sender::new(ClockStatus::default()),
            condemned: watch::Sender::new(None),
        }
    }

    /// The peers with which this member exchanges messages.
    pub(crate) fn gate(&self) -> &PeerGate {
        &self.peers.gate
    }

    /// What this member remembers about the others.
    pub(crate) fn witnesses(&self) -> &WitnessTable {
        &self.witnesses
    }

    /// Whether this member may answer requests.
    pub(crate) fn serves(&self) -> bool {
        self.serves.load(Ordering::SeqCst)
    }

    pub(crate) fn clock_lets_lead(&self) -> bool {
        self.clock.borrow().lets_lead()
    }

    pub(crate) fn stop_serving(&self) {
        self.serves.store(false, Ordering::SeqCst);
    }
}
