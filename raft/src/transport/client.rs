//! The client side: one connection for each peer and class, which all callers share.
//!
//! A task for each connection connects when there is something to send, so that a caller's deadline does not
//! interrupt a handshake. If a caller goes away, the connection stays usable: the answer is read and dropped. A
//! connection that stays silent although a call is waiting is closed.
//!
//! A node in the perimeter opens no connections. Each voter opens one to it, and the node sends its requests over that. It
//! cannot reach a voter without such a connection.

use super::frame::{self, Refusal, Tag};
use super::gate::Gate;
use super::identity::PeerIdentity;
use super::refuse::refuse;
use super::request::{Class, MAX_ANSWER, Request};
use super::tls::{PeerTls, peer_of};
use crate::net::{BoxStream, Net};
use bytes::Bytes;
use passquorum_domain::rate_limit::{Limit, Refusals};
use passquorum_domain::state::instance::Role;
use passquorum_domain::types::ids::NodeId;
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::atomic::{AtomicU8, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite, AsyncWriteExt, BufReader};
use tokio::sync::mpsc::error::TrySendError;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::{MissedTickBehavior, interval, timeout};
use tokio_rustls::TlsStream;
use zeroize::Zeroize;

/// The time limit for connecting, the handshake and the server's welcome together.
const DIAL: Duration = Duration::from_secs(3);
/// How often a connection with unanswered calls is probed.
const PROBE: Duration = Duration::from_millis(500);
/// A connection with an unanswered call is closed after twice this time without any data.
const SILENCE: Duration = Duration::from_millis(1500);
/// After this many probe intervals without a call, a connection is closed.
const IDLE_PROBES: u32 = 120;
/// After this many probe intervals without a call, a connection that a voter opened for this node is probed, so that
/// the voter knows that the node is up.
const LENT_PROBES: u32 = 10;
/// The most calls that wait for the connection. Further ones are refused at once.
const QUEUE: usize = 1024;
/// How many bytes are combined into one write.
const BATCH: usize = 64 * 1024;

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
    Refused(#[from] Refusal),
}

const QUEUED: u8 = 0;
const SENT: u8 = 1;
const ABANDONED: u8 = 2;

struct Call {
    request: Request,
    payload: Bytes,
    fate: Arc<AtomicU8>,
    reply: Reply,
}

type Reply = oneshot::Sender<Result<Vec<u8>, CallError>>;

struct Link {
    address: String,
    calls: mpsc::Sender<Call>,
}

/// All peers that this node calls.
pub(crate) struct Peers {
    net: Arc<dyn Net>,
    tls: Arc<PeerTls>,
    links: Mutex<BTreeMap<(NodeId, Class), Link>>,
    outcast: watch::Sender<bool>,
    /// The voters whose connections this node uses, if it opens none itself.
    lenders: watch::Sender<BTreeSet<NodeId>>,
    refusals: Arc<Refusals>,
    pub(crate) gate: Gate,
}

impl Peers {
    pub(crate) fn new(net: Arc<dyn Net>, tls: Arc<PeerTls>, refusals: Arc<Refusals>) -> Self {
        let outcast = watch::Sender::new(false);
        let lenders = watch::Sender::new(BTreeSet::new());
        Self { net, tls, links: Mutex::default(), outcast, lenders, refusals, gate: Gate::default() }
    }

    /// Sends a request to a peer and waits for the answer for at most `within`. May be cancelled at any time.
    pub(crate) async fn call(
        &self,
        peer: NodeId,
        address: &str,
        request: Request,
        payload: Bytes,
        within: Duration,
    ) -> Result<Vec<u8>, CallError> {
        if payload.len() > request.limit() {
            return Err(CallError::NotSent(format!("{request:?} is over its size limit")));
        }
        if !self.gate.lets(peer, request) {
            return Err(CallError::NotSent(format!("node {peer} has not confirmed this node's data yet")));
        }
        let (reply, answer) = oneshot::channel();
        let fate = Arc::new(AtomicU8::new(QUEUED));
        let call = Call { request, payload, fate: Arc::clone(&fate), reply };
        let Some(queue) = self.queue(peer, address, request.class()) else {
            return Err(CallError::NotSent(format!("node {peer} has not connected to this node")));
        };
        match queue.try_send(call) {
            Ok(()) => {}
            Err(TrySendError::Full(_)) => {
                refuse(&self.refusals, Limit::PeerCalls);
                return Err(CallError::Busy);
            }
            Err(TrySendError::Closed(_)) => return Err(CallError::NotSent("the node is stopping".into())),
        }
        match timeout(within, answer).await {
            Ok(answer) => {
                let answer = answer.unwrap_or(Err(CallError::Lost));
                if answer == Err(CallError::Refused(Refusal::Removed)) {
                    self.outcast.send_if_modified(|outcast| !std::mem::replace(outcast, true));
                }
                answer
            }
            Err(_) if fate.swap(ABANDONED, Ordering::SeqCst) == SENT => Err(CallError::Lost),
            Err(_) => Err(CallError::NotSent(format!("node {peer} at {address} was not reached in time"))),
        }
    }

    /// The voters that this node in the perimeter can reach.
    pub(crate) fn lenders(&self) -> watch::Receiver<BTreeSet<NodeId>> {
        self.lenders.subscribe()
    }

    /// Becomes true when a member of the realm reports that this node was removed.
    pub(crate) fn outcast(&self) -> watch::Receiver<bool> {
        self.outcast.subscribe()
    }

    /// Whether the host at an address refuses connections, because no program listens there.
    pub(crate) async fn refuses(&self, address: &str) -> bool {
        let dialed = self.net.dial(address).await;
        let kind = dialed.err().map(|error| error.kind());
        matches!(kind, Some(io::ErrorKind::ConnectionRefused | io::ErrorKind::ConnectionReset))
    }

    fn links(&self) -> MutexGuard<'_, BTreeMap<(NodeId, Class), Link>> {
        self.links.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Whether this node opens connections.
    fn dials(&self) -> bool {
        self.tls.identity().role != Role::DmzLearner
    }

    /// The queue for calls to a peer, or `None` if the peer cannot be reached.
    fn queue(&self, peer: NodeId, address: &str, class: Class) -> Option<mpsc::Sender<Call>> {
        let mut links = self.links();
        if !self.dials() {
            return links.get(&(peer, LENT)).map(|link| link.calls.clone());
        }
        if let Some(link) = links.get(&(peer, class)).filter(|link| link.address == address) {
            return Some(link.calls.clone());
        }
        let (calls, queue) = mpsc::channel(QUEUE);
        tokio::spawn(self.dialer(peer, address).run(queue));
        links.insert((peer, class), Link { address: address.to_owned(), calls: calls.clone() });
        Some(calls)
    }

    fn dialer(&self, peer: NodeId, address: &str) -> Dialer {
        let net = Arc::clone(&self.net);
        let tls = Arc::clone(&self.tls);
        Dialer { peer, address: address.to_owned(), net, tls }
    }

    /// Opens a connection that a node in the perimeter will use for its requests.
    pub(crate) async fn open(&self, peer: NodeId, address: &str) -> Result<Connected, CallError> {
        let dialed = timeout(DIAL, self.dialer(peer, address).dial()).await;
        dialed.unwrap_or_else(|_| Err(CallError::NotSent("connecting took too long".into())))
    }

    /// Sends requests over a connection that a voter has opened, until it ends.
    pub(crate) async fn borrow(&self, stream: Connected) -> io::Result<()> {
        let lender = stream.peer.node;
        // Dropped after the queue, so that it sees the closed queue.
        let _loan = ReverseStreamGuard(self);
        let (calls, mut queue) = mpsc::channel(QUEUE);
        // This ends the earlier connection from the same voter.
        self.links().insert((lender, LENT), Link { address: String::new(), calls });
        self.count_lenders();
        Session::new(stream, Idle::Probed).run(None, &mut queue).await;
        queue.close();
        let error = CallError::NotSent(format!("the connection from node {lender} has ended"));
        refuse_all(&mut queue, &error);
        Ok(())
    }

    fn count_lenders(&self) {
        let lenders = self.links().keys().filter(|key| key.1 == LENT).map(|key| key.0).collect();
        self.lenders.send_replace(lenders);
    }

    /// Closes every connection.
    pub(crate) fn close(&self) {
        self.links().clear();
    }
}

/// Connections from voters have only one class, and all requests of the node use it.
const LENT: Class = Class::Forward;

/// Removes a voter's connection from the list when it ends.
struct ReverseStreamGuard<'a>(&'a Peers);

impl Drop for ReverseStreamGuard<'_> {
    fn drop(&mut self) {
        self.0.links().retain(|_, link| !link.calls.is_closed());
        self.0.count_lenders();
    }
}

/// Refuses all calls in a queue that were not sent.
fn refuse_all(calls: &mut mpsc::Receiver<Call>, error: &CallError) {
    while let Ok(call) = calls.try_recv() {
        drop(call.reply.send(Err(error.clone())));
    }
}

struct Dialer {
    peer: NodeId,
    address: String,
    net: Arc<dyn Net>,
    tls: Arc<PeerTls>,
}

impl Dialer {
    async fn run(self, mut calls: mpsc::Receiver<Call>) {
        while let Some(first) = calls.recv().await {
            let dialed = timeout(DIAL, self.dial()).await;
            let error = match dialed {
                Ok(Ok(stream)) => {
                    Session::new(stream, Idle::Closes).run(Some(first), &mut calls).await;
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

    async fn dial(&self) -> Result<Connected, CallError> {
        let not_sent = |e: io::Error| CallError::NotSent(e.to_string());
        let stream = self.net.dial(&self.address).await.map_err(not_sent)?;
        let stream = self.tls.connect(self.peer, stream).await.map_err(not_sent)?;
        let identity = peer_of(&stream).map_err(not_sent)?;
        if identity.node != self.peer || !self.tls.is_kin(&identity) {
            return Err(CallError::NotSent(format!("{identity} answers at {}", self.address)));
        }
        let (reader, writer) = tokio::io::split(stream);
        let mut reader = BufReader::with_capacity(BATCH, reader);
        let head = frame::read_head(&mut reader).await.map_err(not_sent)?;
        let payload = frame::read_payload(&mut reader, head, 1).await.map_err(not_sent)?;
        match head.tag {
            Tag::Welcome => Ok(Connected { peer: identity, reader, writer }),
            Tag::Refused => Err(CallError::Refused(believed(&payload, identity.role))),
            other => Err(CallError::NotSent(format!("the peer began with {other:?}"))),
        }
    }
}

/// Reads a refusal. Only a voter is believed when it says that this node was removed. Otherwise an attacker with a
/// learner's certificate could make voters leave.
fn believed(payload: &[u8], peer: Role) -> Refusal {
    match Refusal::of(payload) {
        Refusal::Removed if peer != Role::Voter => Refusal::NotRunning,
        refusal => refusal,
    }
}

/// A connection to a known peer, after the welcome.
pub(crate) struct Connected {
    pub(crate) peer: PeerIdentity,
    pub(crate) reader: BufReader<tokio::io::ReadHalf<TlsStream<BoxStream>>>,
    pub(crate) writer: tokio::io::WriteHalf<TlsStream<BoxStream>>,
}

/// What happens to a connection without calls.
#[derive(Debug, Clone, Copy)]
enum Idle {
    /// It is closed, and can be opened again.
    Closes,
    /// It is probed, because the voter opened it for this node.
    Probed,
}

/// One connection.
struct Session {
    stream: Connected,
    idle: Idle,
    waiting: Waiting,
}

/// The calls that were sent and are not answered yet.
#[derive(Default)]
struct Waiting(Mutex<BTreeMap<u64, Reply>>);

impl Waiting {
    fn replies(&self) -> MutexGuard<'_, BTreeMap<u64, Reply>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn is_empty(&self) -> bool {
        self.replies().is_empty()
    }
}

impl Session {
    fn new(stream: Connected, idle: Idle) -> Self {
        Self { stream, idle, waiting: Waiting::default() }
    }

    async fn run(self, first: Option<Call>, calls: &mut mpsc::Receiver<Call>) {
        let Self { stream: Connected { peer, mut reader, mut writer }, idle, waiting } = self;
        let ended = tokio::select! {
            biased;
            ended = read_answers(&mut reader, peer.role, &waiting) => ended,
            ended = write_calls(&mut writer, first, calls, &waiting, idle) => ended,
        };
        if let Err(error) = ended {
            tracing::debug!(%error, "the connection to a peer ended");
        }
        for (_, reply) in std::mem::take(&mut *waiting.replies()) {
            drop(reply.send(Err(CallError::Lost)));
        }
    }
}

async fn read_answers(
    reader: &mut (impl AsyncRead + Unpin),
    peer: Role,
    waiting: &Waiting,
) -> io::Result<()> {
    loop {
        let head = {
            let reading = frame::read_head(reader);
            tokio::pin!(reading);
            let mut asked = false;
            loop {
                match timeout(SILENCE, &mut reading).await {
                    Ok(head) => break head?,
                    Err(_) if asked => return Err(io::ErrorKind::TimedOut.into()),
                    Err(_) => asked = !waiting.is_empty(),
                }
            }
        };
        let payload = timeout(SILENCE, frame::read_payload(reader, head, MAX_ANSWER)).await??;
        let answer = match head.tag {
            Tag::Answer => Ok(payload),
            Tag::Refused => Err(CallError::Refused(believed(&payload, peer))),
            other => return Err(frame::invalid(format!("{other:?} is not an answer"))),
        };
        if let Some(reply) = waiting.replies().remove(&head.id) {
            drop(reply.send(answer));
        }
    }
}

async fn write_calls(
    writer: &mut (impl AsyncWrite + Unpin),
    first: Option<Call>,
    calls: &mut mpsc::Receiver<Call>,
    waiting: &Waiting,
    idle: Idle,
) -> io::Result<()> {
    let mut buffer = Vec::with_capacity(BATCH);
    let mut id = 0;
    let mut next = first;
    let mut probes = interval(PROBE);
    probes.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut idle_probes: u32 = 0;
    let mut holds_a_step = false;
    loop {
        let under_way = waiting.replies().len();
        frame::gather(under_way).await;
        while let Some(call) = next {
            id += 1;
            holds_a_step |= call.request == Request::Gateway;
            enqueue(&mut buffer, id, call, waiting);
            next = if buffer.len() < BATCH { calls.try_recv().ok() } else { None };
        }
        if !buffer.is_empty() {
            timeout(SILENCE, async {
                writer.write_all(&buffer).await?;
                writer.flush().await
            })
            .await??;
            if std::mem::take(&mut holds_a_step) {
                // The buffer may contain what a user typed.
                buffer.zeroize();
            }
            buffer.clear();
            buffer.shrink_to(BATCH);
        }
        next = tokio::select! {
            biased;
            call = calls.recv() => match call {
                Some(call) => { idle_probes = 0; Some(call) }
                None => return Ok(()),
            },
            _ = probes.tick() => {
                idle_probes = if waiting.is_empty() { idle_probes + 1 } else { 0 };
                let probe = match idle {
                    Idle::Closes if idle_probes > IDLE_PROBES => return Ok(()),
                    Idle::Closes => idle_probes == 0,
                    Idle::Probed => idle_probes.is_multiple_of(LENT_PROBES),
                };
                if probe {
                    frame::put(&mut buffer, 0, Tag::Request(Request::Ping), &[]);
                }
                None
            }
        };
    }
}

/// Adds a call to the buffer, unless its caller has gone. Nobody would read the answer, and openraft may already have
/// sent the same request again.
fn enqueue(buffer: &mut Vec<u8>, id: u64, call: Call, waiting: &Waiting) {
    let Call { request, payload, fate, reply } = call;
    let is_wanted = !reply.is_closed();
    if is_wanted && fate.compare_exchange(QUEUED, SENT, Ordering::SeqCst, Ordering::SeqCst).is_ok() {
        waiting.replies().insert(id, reply);
        frame::put(buffer, id, Tag::Request(request), &payload);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_call_is_sent_only_while_somebody_waits_for_its_answer() {
        let sent = |fate: u8, gone: bool| {
            let (reply, answer) = oneshot::channel();
            let fate = Arc::new(AtomicU8::new(fate));
            let call = Call { request: Request::Ping, payload: Bytes::new(), fate: Arc::clone(&fate), reply };
            let _answer = (!gone).then_some(answer);
            let mut buffer = Vec::new();
            let waiting = Waiting::default();
            enqueue(&mut buffer, 1, call, &waiting);
            assert_eq!(fate.load(Ordering::SeqCst) == SENT, !waiting.is_empty());
            !buffer.is_empty()
        };
        assert!(sent(QUEUED, false));
        assert!(!sent(QUEUED, true));
        assert!(!sent(ABANDONED, false));
    }

    #[test]
    fn only_a_voter_is_believed_that_this_node_was_removed() {
        let removed = Refusal::Removed.payload();
        assert_eq!(believed(&removed, Role::Voter), Refusal::Removed);
        assert_eq!(believed(&removed, Role::DmzLearner), Refusal::NotRunning);
        assert_eq!(believed(&removed, Role::SiteLearner), Refusal::NotRunning);
        assert_eq!(believed(&Refusal::Forbidden.payload(), Role::DmzLearner), Refusal::Forbidden);
    }
}
