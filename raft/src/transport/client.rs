//! The client side: one connection for each peer and class, which all callers share.
//!
//! A task for each connection connects when there is something to send, so that a caller's deadline does not
//! interrupt a handshake. If a caller goes away, the connection stays usable: the answer is read and dropped. A
//! connection that stays silent although a call is waiting is closed.
//!
//! A DMZ node opens no connections. Each voter opens one to it, and the node sends its requests over that. It
//! cannot reach a voter without such a connection.

mod session;

use super::address_overrides::AddressOverrides;
use super::frame::{self, FrameTag, PeerRefusal};
use super::gate::PeerGate;
use super::identity::PeerIdentity;
use super::refuse::record_refusal;
use super::request::{ConnectionClass, PeerRequestKind};
use super::tls::{PeerTls, peer_identity};
use crate::net::{BoxStream, Net};
use bytes::Bytes;
use passquorum_domain::rate_limit::{LimitKind, RefusalCounters};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use session::{IdlePolicy, PeerSession, WRITE_BATCH_BYTES};
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::atomic::{AtomicBool, AtomicU8, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::io::BufReader;
use tokio::sync::mpsc::error::TrySendError;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::{Instant, timeout};
use tokio_rustls::TlsStream;

/// The time limit for connecting, the handshake and the server's welcome together.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(3);
/// The most calls that wait for the connection. Further ones are refused at once.
const MAX_QUEUED_CALLS: usize = 1024;

/// Why a call has no answer.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub(crate) enum CallError {
    /// Nothing was sent.
    #[error("not sent: {0}")]
    NotSent(String),
    /// Nothing was sent, because too many calls are waiting for the connection.
    #[error("not sent: too many requests already wait for this connection")]
    Busy,
    /// The request was sent, but its outcome is unknown.
    #[error("sent, but not answered")]
    Lost,
    #[error("refused: {0}")]
    Refused(#[from] PeerRefusal),
}

const CALL_QUEUED: u8 = 0;
const CALL_SENT: u8 = 1;
const CALL_ABANDONED: u8 = 2;

struct QueuedCall {
    request: PeerRequestKind,
    payload: Bytes,
    state: Arc<AtomicU8>,
    reply: ResponseSender,
}

type ResponseSender = oneshot::Sender<Result<Vec<u8>, CallError>>;

struct PeerLink {
    address: String,
    calls: mpsc::Sender<QueuedCall>,
    /// On a DMZ node: whether the voter has said over this connection that it is ready.
    is_ready: Arc<AtomicBool>,
}

impl PeerLink {
    fn new(address: &str, calls: mpsc::Sender<QueuedCall>) -> Self {
        Self { address: address.to_owned(), calls, is_ready: Arc::default() }
    }
}

/// A node that was dialled, and answered under its expected id with a newer epoch of this realm.
#[derive(Clone)]
pub(crate) struct NewerPeer {
    pub(crate) address: String,
    pub(crate) epoch: u32,
}

/// All peers that this node calls.
pub(crate) struct PeerPool {
    net: Arc<dyn Net>,
    tls: Arc<PeerTls>,
    links: Mutex<BTreeMap<(NodeId, ConnectionClass), PeerLink>>,
    removed: watch::Sender<BTreeSet<NodeId>>,
    newer_peers: watch::Sender<BTreeMap<NodeId, NewerPeer>>,
    /// The voters whose connections this node uses, if it opens none itself.
    connected_voters: watch::Sender<BTreeSet<NodeId>>,
    refusals: Arc<RefusalCounters>,
    pub(crate) gate: PeerGate,
    /// When each peer's last answer to this node's replication arrived.
    pub(crate) acknowledged_at: watch::Sender<BTreeMap<NodeId, Instant>>,
    pub(crate) overrides: watch::Sender<AddressOverrides>,
}

impl PeerPool {
    pub(crate) fn new(net: Arc<dyn Net>, tls: Arc<PeerTls>, refusals: Arc<RefusalCounters>) -> Self {
        let removed = watch::Sender::default();
        let connected_voters = watch::Sender::new(BTreeSet::new());
        Self {
            net,
            tls,
            links: Mutex::default(),
            newer_peers: watch::Sender::default(),
            removed,
            connected_voters,
            refusals,
            gate: PeerGate::default(),
            acknowledged_at: watch::Sender::default(),
            overrides: watch::Sender::default(),
        }
    }

    /// Sends a request to a peer and waits for the answer for at most `time_limit`. May be cancelled at any time.
    pub(crate) async fn call(
        &self,
        peer: NodeId,
        address: &str,
        request: PeerRequestKind,
        payload: Bytes,
        time_limit: Duration,
    ) -> Result<Vec<u8>, CallError> {
        if payload.len() > request.max_payload_bytes() {
            return Err(CallError::NotSent(format!("{request:?} is over its size limit")));
        }
        if !self.gate.allows(peer, request) {
            return Err(CallError::NotSent(format!("node {peer} has not confirmed this node's data yet")));
        }
        let (reply, response) = oneshot::channel();
        let fate = Arc::new(AtomicU8::new(CALL_QUEUED));
        let call = QueuedCall { request, payload, state: Arc::clone(&fate), reply };
        let Some(queue) = self.queue(peer, address, request.class()) else {
            return Err(CallError::NotSent(format!("node {peer} has not connected to this node")));
        };
        match queue.try_send(call) {
            Ok(()) => {}
            Err(TrySendError::Full(_)) => {
                record_refusal(&self.refusals, LimitKind::PeerCalls);
                return Err(CallError::Busy);
            }
            Err(TrySendError::Closed(_)) => return Err(CallError::NotSent("the node is stopping".into())),
        }
        match timeout(time_limit, response).await {
            Ok(response) => {
                let response = response.unwrap_or(Err(CallError::Lost));
                if response == Err(CallError::Refused(PeerRefusal::Removed)) {
                    self.removed.send_if_modified(|removed| removed.insert(peer));
                }
                response
            }
            Err(_) if fate.swap(CALL_ABANDONED, Ordering::SeqCst) == CALL_SENT => Err(CallError::Lost),
            Err(_) => Err(CallError::NotSent(format!("node {peer} at {address} was not reached in time"))),
        }
    }

    /// The voters that this DMZ node can reach.
    pub(crate) fn connected_voters(&self) -> watch::Receiver<BTreeSet<NodeId>> {
        self.connected_voters.subscribe()
    }

    /// Whether each connected voter is ready. A flag ends with its connection, so a restarted voter begins as not ready.
    pub(crate) fn ready_flags(&self) -> Vec<(NodeId, Arc<AtomicBool>)> {
        self.lock_links().iter().map(|((voter, _), link)| (*voter, Arc::clone(&link.is_ready))).collect()
    }

    /// The peers with a voter's certificate that have reported that this node was removed.
    pub(crate) fn watch_removed(&self) -> watch::Receiver<BTreeSet<NodeId>> {
        self.removed.subscribe()
    }

    /// Waits for peers of a newer epoch, and returns those that were dialled since the last call.
    pub(crate) async fn take_newer_peers(&self) -> BTreeMap<NodeId, NewerPeer> {
        let mut seen = self.newer_peers.subscribe();
        drop(seen.wait_for(|peers| !peers.is_empty()).await);
        self.drain_newer_peers()
    }

    /// Does the same without waiting.
    pub(crate) fn drain_newer_peers(&self) -> BTreeMap<NodeId, NewerPeer> {
        self.newer_peers.send_replace(BTreeMap::new())
    }

    /// Whether the host at an address refuses connections, because no program listens there.
    pub(crate) async fn is_connection_refused(&self, address: &str) -> bool {
        let dialed = self.net.dial(address).await;
        let kind = dialed.err().map(|error| error.kind());
        matches!(kind, Some(io::ErrorKind::ConnectionRefused | io::ErrorKind::ConnectionReset))
    }

    fn lock_links(&self) -> MutexGuard<'_, BTreeMap<(NodeId, ConnectionClass), PeerLink>> {
        self.links.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Whether this node opens connections.
    fn can_dial(&self) -> bool {
        self.tls.identity().role != NodeRole::DmzLearner
    }

    /// The queue for calls to a peer, or `None` if the peer cannot be reached.
    fn queue(&self, peer: NodeId, address: &str, class: ConnectionClass) -> Option<mpsc::Sender<QueuedCall>> {
        let mut links = self.lock_links();
        if !self.can_dial() {
            return links.get(&(peer, REVERSE_STREAM_CLASS)).map(|link| link.calls.clone());
        }
        if let Some(link) = links.get(&(peer, class)).filter(|link| link.address == address) {
            return Some(link.calls.clone());
        }
        let (calls, queue) = mpsc::channel(MAX_QUEUED_CALLS);
        tokio::spawn(self.dialer(peer, address).run(queue));
        links.insert((peer, class), PeerLink::new(address, calls.clone()));
        Some(calls)
    }

    fn dialer(&self, peer: NodeId, address: &str) -> PeerDialer {
        let net = Arc::clone(&self.net);
        let tls = Arc::clone(&self.tls);
        PeerDialer {
            peer,
            address: address.to_owned(),
            net,
            tls,
            newer_peers: self.newer_peers.clone(),
            overrides: self.overrides.subscribe(),
        }
    }

    /// Opens a connection that a DMZ node will use for its requests.
    pub(crate) async fn connect(&self, peer: NodeId, address: &str) -> Result<PeerConnection, CallError> {
        let dialed = timeout(CONNECT_TIMEOUT, self.dialer(peer, address).dial()).await;
        dialed.unwrap_or_else(|_| Err(CallError::NotSent("connecting took too long".into())))
    }

    /// Whether a peer presents its certificate at this very address. It may then refuse this node's role.
    pub(crate) async fn answers_at(&self, peer: NodeId, address: &str) -> bool {
        let (_, overrides) = watch::channel(AddressOverrides::default());
        let dialer = PeerDialer { overrides, ..self.dialer(peer, address) };
        let dialed = timeout(CONNECT_TIMEOUT, dialer.dial()).await;
        matches!(dialed, Ok(Ok(_) | Err(CallError::Refused(PeerRefusal::Forbidden))))
    }

    /// Sends requests over a connection that a voter has opened, until it ends.
    pub(crate) async fn use_reverse_stream(&self, stream: PeerConnection) -> io::Result<()> {
        let voter = stream.peer.node;
        // Dropped after the queue, so that it sees the closed queue.
        let _guard = ReverseStreamGuard(self);
        let (calls, mut queue) = mpsc::channel(MAX_QUEUED_CALLS);
        // This ends the earlier connection from the same voter.
        self.lock_links().insert((voter, REVERSE_STREAM_CLASS), PeerLink::new("", calls));
        self.publish_connected_voters();
        PeerSession::new(stream, IdlePolicy::KeepAlive).run(None, &mut queue).await;
        queue.close();
        let error = CallError::NotSent(format!("the connection from node {voter} has ended"));
        refuse_all(&mut queue, &error);
        Ok(())
    }

    fn publish_connected_voters(&self) {
        // Locked until the end, or an older list could replace a newer one.
        let links = self.lock_links();
        let voters = links.keys().filter(|key| key.1 == REVERSE_STREAM_CLASS).map(|key| key.0).collect();
        self.connected_voters.send_replace(voters);
    }

    /// Closes every connection.
    pub(crate) fn close(&self) {
        self.lock_links().clear();
    }
}

/// Connections from voters have only one class, and all requests of the node use it.
const REVERSE_STREAM_CLASS: ConnectionClass = ConnectionClass::Forward;

/// Removes a voter's connection from the list when it ends.
struct ReverseStreamGuard<'a>(&'a PeerPool);

impl Drop for ReverseStreamGuard<'_> {
    fn drop(&mut self) {
        self.0.lock_links().retain(|_, link| !link.calls.is_closed());
        self.0.publish_connected_voters();
    }
}

/// Refuses all calls in a queue that were not sent.
fn refuse_all(calls: &mut mpsc::Receiver<QueuedCall>, error: &CallError) {
    while let Ok(call) = calls.try_recv() {
        drop(call.reply.send(Err(error.clone())));
    }
}

struct PeerDialer {
    overrides: watch::Receiver<AddressOverrides>,
    peer: NodeId,
    address: String,
    net: Arc<dyn Net>,
    tls: Arc<PeerTls>,
    newer_peers: watch::Sender<BTreeMap<NodeId, NewerPeer>>,
}

impl PeerDialer {
    async fn run(self, mut calls: mpsc::Receiver<QueuedCall>) {
        while let Some(first) = calls.recv().await {
            let dialed = timeout(CONNECT_TIMEOUT, self.dial()).await;
            let error = match dialed {
                Ok(Ok(stream)) => {
                    PeerSession::new(stream, IdlePolicy::Close).run(Some(first), &mut calls).await;
                    continue;
                }
                Ok(Err(error)) => error,
                Err(_) => CallError::NotSent("connecting took too long".into()),
            };
            tracing::debug!(peer = %self.peer, address = %self.address, %error, "cannot reach a peer");
            drop(first.reply.send(Err(error.clone())));
            refuse_all(&mut calls, &error);
        }
    }

    async fn dial(&self) -> Result<PeerConnection, CallError> {
        let not_sent = |e: io::Error| CallError::NotSent(e.to_string());
        let address = self.overrides.borrow().resolve(self.peer, &self.address);
        let stream = self.net.dial(&address).await.map_err(not_sent)?;
        let stream = self.tls.connect(self.peer, stream).await.map_err(not_sent)?;
        let identity = peer_identity(&stream).map_err(not_sent)?;
        if identity.node == self.peer
            && self.tls.compare_epoch(&identity) == Some(std::cmp::Ordering::Greater)
        {
            let newer = NewerPeer { address: self.address.clone(), epoch: identity.epoch };
            self.newer_peers.send_modify(|peers| drop(peers.insert(self.peer, newer)));
        }
        if identity.node != self.peer || !self.tls.is_same_realm(&identity) {
            return Err(CallError::NotSent(format!("{identity} answers at {address}")));
        }
        let (reader, writer) = tokio::io::split(stream);
        let mut reader = BufReader::with_capacity(WRITE_BATCH_BYTES, reader);
        let head = frame::read_header(&mut reader).await.map_err(not_sent)?;
        let payload = frame::read_payload(&mut reader, head, 1).await.map_err(not_sent)?;
        match head.tag {
            FrameTag::Welcome => Ok(PeerConnection { peer: identity, reader, writer }),
            FrameTag::Refused => Err(CallError::Refused(parse_refusal(&payload, identity.role))),
            other => Err(CallError::NotSent(format!("the peer began with {other:?}"))),
        }
    }
}

/// Reads a refusal. Only a voter is believed when it says that this node was removed. Otherwise an attacker with a
/// learner's certificate could make voters leave.
fn parse_refusal(payload: &[u8], peer: NodeRole) -> PeerRefusal {
    match PeerRefusal::from_payload(payload) {
        PeerRefusal::Removed if peer != NodeRole::Voter => PeerRefusal::NotRunning,
        refusal => refusal,
    }
}

/// A connection to a known peer, after the welcome.
pub(crate) struct PeerConnection {
    pub(crate) peer: PeerIdentity,
    pub(crate) reader: BufReader<tokio::io::ReadHalf<TlsStream<BoxStream>>>,
    pub(crate) writer: tokio::io::WriteHalf<TlsStream<BoxStream>>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_voter_is_believed_that_this_node_was_removed() {
        let removed = PeerRefusal::Removed.payload();
        assert_eq!(parse_refusal(&removed, NodeRole::Voter), PeerRefusal::Removed);
        assert_eq!(parse_refusal(&removed, NodeRole::DmzLearner), PeerRefusal::NotRunning);
        assert_eq!(parse_refusal(&removed, NodeRole::SiteLearner), PeerRefusal::NotRunning);
        assert_eq!(
            parse_refusal(&PeerRefusal::Forbidden.payload(), NodeRole::DmzLearner),
            PeerRefusal::Forbidden
        );
    }
}
