//! Tracks whether this member still has the correct state and everything that it confirmed to others.
//!
//! This module stores what a member knows about itself, and [`verdict`] decides by majority which member is wrong.
//! `tasks` asks the other members. A member that finds itself wrong records this durably, keeps the evidence and
//! leaves for good. Nothing here repairs a state or knows rules of the domain.

pub(crate) mod clock;
pub(crate) mod evidence;
pub(crate) mod store;
pub(crate) mod superseded;
pub(crate) mod verdict;

use crate::integrity::clock::ClockStatus;
use crate::integrity::evidence::DivergenceEvidence;
use crate::integrity::superseded::SupersededError;
use crate::replication::witness::WitnessTable;
use crate::transport::client::PeerPool;
use crate::transport::gate::PeerGate;
use crate::transport::request::PeerRequestKind;
use passquorum_domain::types::ids::NodeId;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};
use store::{ExpulsionReason, IntegrityStore};
use tokio::sync::watch;

/// What a member knows about its own correctness.
pub(crate) struct IntegrityMonitor {
    pub(crate) store: IntegrityStore,
    peers: Arc<PeerPool>,
    witnesses: Arc<WitnessTable>,
    /// Cleared as soon as a problem is found. From then on this member proposes and reads nothing, and does not lead.
    is_serving: AtomicBool,
    /// Set on a learner that holds entries that the voters have lost. It keeps running only to report that.
    is_ahead: AtomicBool,
    /// The highest log index at which a majority had the same state.
    pub(crate) verified_index: watch::Sender<Option<u64>>,
    /// The members that were asked in the last round, including this one, and whether they answered.
    pub(crate) responsive: watch::Sender<BTreeMap<NodeId, bool>>,
    pub(crate) evidence: watch::Sender<Option<Arc<DivergenceEvidence>>>,
    pub(crate) clock: watch::Sender<ClockStatus>,
    /// Set when a member has done everything that is necessary before it leaves for good.
    pub(crate) expulsion: watch::Sender<Option<ExpulsionReason>>,
    /// Set when a newer epoch has stopped this member.
    pub(crate) supersession: OnceLock<SupersededError>,
}

impl IntegrityMonitor {
    pub(crate) fn new(store: IntegrityStore, peers: Arc<PeerPool>, witnesses: Arc<WitnessTable>) -> Self {
        Self {
            store,
            peers,
            witnesses,
            is_serving: AtomicBool::new(true),
            is_ahead: AtomicBool::new(false),
            verified_index: watch::Sender::new(None),
            responsive: watch::Sender::new(BTreeMap::new()),
            evidence: watch::Sender::new(None),
            clock: watch::Sender::new(ClockStatus::default()),
            expulsion: watch::Sender::new(None),
            supersession: OnceLock::new(),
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
    pub(crate) fn is_serving(&self) -> bool {
        self.is_serving.load(Ordering::SeqCst)
    }

    /// Whether this member answers such a request of a peer.
    pub(crate) fn answers(&self, request: PeerRequestKind) -> bool {
        self.is_serving()
            || self.is_ahead()
                && matches!(
                    request,
                    PeerRequestKind::Health | PeerRequestKind::Level | PeerRequestKind::Position
                )
    }

    pub(crate) fn is_ahead(&self) -> bool {
        self.is_ahead.load(Ordering::SeqCst)
    }

    pub(crate) fn mark_ahead(&self) {
        self.is_ahead.store(true, Ordering::SeqCst);
        self.stop_serving();
    }

    pub(crate) fn clock_allows_leading(&self) -> bool {
        self.clock.borrow().allows_leading()
    }

    pub(crate) fn stop_serving(&self) {
        self.is_serving.store(false, Ordering::SeqCst);
    }
}
