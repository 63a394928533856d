//! The events of a run, in order. The same seed gives the same trace, byte for byte, and the hash of the trace shows it.
//!
//! The trace only has decisions of the code under test, with simulated times. It never has a memory address, the order of a hash map
//! or a byte of a ciphertext.

use crate::time;
use data_encoding::HEXLOWER;
use passquorum_domain::ports::Fence;
use passquorum_domain::types::ids::NodeId;
use sha2::{Digest as _, Sha256};
use std::fmt;
use std::sync::{Mutex, MutexGuard, PoisonError};

#[derive(Debug, Clone)]
pub struct TraceEvent {
    /// The simulated time, in microseconds.
    pub at: u64,
    pub what: TraceEventKind,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TraceEventKind {
    /// A node's process started, with the number of its starts so far.
    Up(NodeId, u32),
    /// A node's process ended, or did not start.
    Down(NodeId, String),
    /// A node became leader of a term.
    BecameLeader(NodeId, u64),
    /// A node entered a term.
    Term(NodeId, u64),
    /// A node lost its leadership.
    BecameFollower(NodeId),
    /// A node has applied this index, and its state has this digest.
    Applied(NodeId, u64, u64),
    /// A fault started. The number identifies it.
    FaultStarted(u32, String),
    /// A fault has ended.
    FaultEnded(u32),
    /// A node's write into the directory's container took effect.
    Mirrored(NodeId, Fence),
    /// A learner that an attacker took over sent a request to a node. Has the request and its result.
    RogueRequest(NodeId, NodeId, String),
    /// A client's operation started or ended.
    Client(u32, String),
    /// The operator begins a step.
    Operator(String),
    /// The run enters another phase.
    Phase(&'static str),
}

impl fmt::Display for TraceEventKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Up(node, boot) => write!(f, "node {node} up {boot}"),
            Self::Down(node, why) => write!(f, "node {node} down: {why}"),
            Self::BecameLeader(node, term) => write!(f, "node {node} leads {term}"),
            Self::Term(node, term) => write!(f, "node {node} in term {term}"),
            Self::BecameFollower(node) => write!(f, "node {node} leads no more"),
            Self::Applied(node, index, digest) => write!(f, "node {node} at {index} {digest:x}"),
            Self::FaultStarted(id, what) => write!(f, "fault {id} {what}"),
            Self::FaultEnded(id) => write!(f, "fault {id} mended"),
            Self::Mirrored(node, fence) => write!(f, "node {node} mirrored {fence}"),
            Self::RogueRequest(node, of, what) => write!(f, "node {node} demands of {of}: {what}"),
            Self::Client(client, what) => write!(f, "client {client} {what}"),
            Self::Operator(step) => write!(f, "operator: {step}"),
            Self::Phase(phase) => write!(f, "phase {phase}"),
        }
    }
}

#[derive(Default)]
pub struct Trace(Mutex<TraceState>);

#[derive(Default)]
struct TraceState {
    events: Vec<TraceEvent>,
    hash: Sha256,
}

impl Trace {
    pub fn record(&self, what: TraceEventKind) {
        let at = time::stamp();
        let mut inner = self.inner();
        inner.hash.update(format!("{at} {what}\n"));
        inner.events.push(TraceEvent { at, what });
    }

    /// The hash of the events so far.
    #[must_use]
    pub fn hash(&self) -> String {
        let hash: [u8; 32] = self.inner().hash.clone().finalize().into();
        HEXLOWER.encode(&hash[..16])
    }

    /// The events so far.
    #[must_use]
    pub fn events(&self) -> Vec<TraceEvent> {
        self.inner().events.clone()
    }

    fn inner(&self) -> MutexGuard<'_, TraceState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
