//! The server side: accepts connections, verifies the peer, and passes on the requests that the peer may send.
//!
//! Before a peer is verified, only its handshake is read. rustls limits the size of the handshake, this file limits
//! its time, and [`HandshakeLimiter`] limits the number of handshakes. If a peer breaks the protocol, only its
//! connection is closed.

use super::client::PeerConnection;
use super::frame::{self, FrameHeader, FrameTag, PeerRefusal};
use super::handshake_limiter::HandshakeLimiter;
use super::identity::PeerIdentity;
use super::request::{PeerRequestKind, may_dial};
use super::tls::{PeerTls, peer_identity};
use crate::net::{BoxStream, NetListener};
use passquorum_async_methods::async_methods;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::io::{AsyncWrite, AsyncWriteExt, BufReader, ReadHalf, WriteHalf};
use tokio::sync::{Semaphore, mpsc, oneshot};
use tokio::time::timeout;

/// The time limit for the handshake and the welcome together.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(5);
/// The most concurrent requests of one connection. Further ones are read later.
const MAX_IN_FLIGHT: usize = 512;
/// The most bytes of concurrent requests of one connection. Further ones are read later. It is more than the limit of
/// any single request.
const MAX_IN_FLIGHT_BYTES: usize = 16 * 1024 * 1024;
/// The most connections of one peer. A further one closes the oldest. A peer uses one for each class, and some may
/// remain from before a network failure.
const MAX_CONNECTIONS_PER_PEER: usize = 8;
/// A connection without a request for this long is closed.
const IDLE_TIMEOUT: Duration = Duration::from_secs(90);
/// The same limit for a connection into the DMZ. The node there sends a request every few seconds, so a broken
/// connection is soon replaced.
const REVERSE_IDLE_TIMEOUT: Duration = Duration::from_secs(20);
/// The time limit for a write, and for the rest of a frame once it has started.
const IO_TIMEOUT: Duration = Duration::from_secs(5);
/// How many bytes are combined into one write.
const WRITE_BATCH_BYTES: usize = 64 * 1024;
/// The pause after a failed accept, for example when there are no free file descriptors.
const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(100);

/// What the server needs from the member.
#[async_methods]
pub(crate) trait PeerService: Send + Sync + 'static {
    /// Whether a peer is accepted, and its current role. This is checked again for each request.
    fn admit(&self, peer: &PeerIdentity) -> Result<NodeRole, PeerRefusal>;

    fn role(&self) -> NodeRole;

    /// Learns that a node of another epoch of this realm has connected. The server refuses it.
    fn report_other_epoch(&self, peer: &PeerIdentity, is_newer: bool);

    /// Unlike other answers, this one is given in every phase of the member.
    fn ping_response(&self) -> Vec<u8>;

    /// Sends this node's requests over a connection that a voter has opened, until it ends.
    async fn use_reverse_stream(&self, stream: PeerConnection) -> io::Result<()>;

    /// Carries out a request that the peer's role allows.
    async fn serve(
        &self,
        peer: &PeerIdentity,
        role: NodeRole,
        request: PeerRequestKind,
        payload: Vec<u8>,
    ) -> Result<Vec<u8>, PeerRefusal>;
}

/// Accepts connections until it is dropped.
pub(crate) async fn listen(
    mut listener: Box<dyn NetListener>,
    limiter: Arc<HandshakeLimiter>,
    tls: Arc<PeerTls>,
    service: Arc<dyn PeerService>,
) {
    let peers = Arc::new(InboundConnections::default());
    let mut streams = tokio::task::JoinSet::new();
    loop {
        let Some(slot) = limiter.acquire_slot().await else { return };
        let (stream, address) = match listener.accept().await {
            Ok(accepted) => accepted,
            Err(error) => {
                tracing::warn!(%error, "cannot accept a peer's connection");
                tokio::time::sleep(ACCEPT_RETRY_DELAY).await;
                continue;
            }
        };
        let Some(permit) = limiter.admit(slot, address) else { continue };
        let tls = Arc::clone(&tls);
        let service = Arc::clone(&service);
        let peers = Arc::clone(&peers);
        let limiter = Arc::clone(&limiter);
        streams.spawn(async move {
            let welcomed = timeout(HANDSHAKE_TIMEOUT, handshake(stream, &tls, service.as_ref())).await;
            if !matches!(welcomed, Ok(Ok(_))) {
                limiter.record_failure(&permit);
            }
            drop(permit);
            let ended = match welcomed {
                Ok(Ok((stream, peer))) => {
                    let evicted = peers.register(peer.node);
                    tokio::select! {
                        biased;
                        _ = evicted => Err(io::Error::other("the peer has since opened too many other connections")),
                        ended = serve_connection(stream, peer, service) => ended,
                    }
                }
                Ok(Err(error)) => Err(error),
                Err(_) => Err(io::ErrorKind::TimedOut.into()),
            };
            if let Err(error) = ended {
                tracing::debug!(%error, "a peer's connection ended");
            }
        });
        while streams.try_join_next().is_some() {}
    }
}

/// The connections of each peer, oldest first.
#[derive(Default)]
struct InboundConnections(Mutex<BTreeMap<NodeId, Vec<oneshot::Sender<()>>>>);

impl InboundConnections {
    /// Registers a connection. It counts until the returned receiver is dropped. The receiver fires when newer
    /// connections replace this one.
    fn register(&self, node: NodeId) -> oneshot::Receiver<()> {
        let (sender, evicted) = oneshot::channel();
        let mut peers = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let streams = peers.entry(node).or_default();
        streams.retain(|stream| !stream.is_closed());
        if streams.len() >= MAX_CONNECTIONS_PER_PEER {
            streams.remove(0);
        }
        streams.push(sender);
        evicted
    }
}

type PeerTlsStream = tokio_rustls::TlsStream<BoxStream>;

async fn handshake(
    stream: BoxStream,
    tls: &PeerTls,
    service: &dyn PeerService,
) -> io::Result<(PeerTlsStream, PeerIdentity)> {
    let mut stream = tls.accept(stream).await?;
    let peer = peer_identity(&stream)?;
    if let Some(order) = tls.compare_epoch(&peer).filter(|order| order.is_ne()) {
        service.report_other_epoch(&peer, order.is_gt());
    }
    let admitted = match tls.is_same_realm(&peer).then(|| service.admit(&peer)) {
        None => Err(PeerRefusal::ForeignRealm),
        Some(Ok(role)) if !may_dial(role, service.role()) => Err(PeerRefusal::Forbidden),
        Some(admitted) => admitted,
    };
    let mut bytes = Vec::new();
    match admitted {
        Ok(_) => frame::encode(&mut bytes, 0, FrameTag::Welcome, &[]),
        Err(refusal) => {
            tracing::warn!(%peer, %refusal, "refused a peer's connection");
            frame::encode(&mut bytes, 0, FrameTag::Refused, &refusal.payload());
        }
    }
    stream.write_all(&bytes).await?;
    stream.flush().await?;
    match admitted {
        Ok(_) => Ok((stream, peer)),
        Err(_) => {
            stream.shutdown().await?;
            Err(io::ErrorKind::PermissionDenied.into())
        }
    }
}

struct ResponseFrame {
    id: u64,
    response: Result<Vec<u8>, PeerRefusal>,
}

/// Serves a peer until its connection ends, or until the voter reverses it. Then this node sends its requests over
/// it.
async fn serve_connection(
    stream: PeerTlsStream,
    peer: PeerIdentity,
    service: Arc<dyn PeerService>,
) -> io::Result<()> {
    let (reader, mut writer) = tokio::io::split(stream);
    let reader = BufReader::with_capacity(WRITE_BATCH_BYTES, reader);
    let Some(reader) = serve_requests(reader, &mut writer, peer, &service, IDLE_TIMEOUT).await? else {
        return Ok(());
    };
    service.use_reverse_stream(PeerConnection { peer, reader, writer }).await
}

/// Reverses a connection that this node has opened, and serves the requests that arrive over it, until it ends.
pub(crate) async fn serve_reverse_stream(
    stream: PeerConnection,
    service: Arc<dyn PeerService>,
) -> io::Result<()> {
    let PeerConnection { peer, reader, mut writer } = stream;
    let mut bytes = Vec::new();
    frame::encode(&mut bytes, 0, FrameTag::Request(PeerRequestKind::ReverseStream), &[]);
    timeout(IO_TIMEOUT, async {
        writer.write_all(&bytes).await?;
        writer.flush().await
    })
    .await??;
    serve_requests(reader, &mut writer, peer, &service, REVERSE_IDLE_TIMEOUT).await.map(drop)
}

type PeerReader = BufReader<ReadHalf<PeerTlsStream>>;

/// Serves a peer's requests until the connection ends. If the peer reverses it, the reader is returned.
async fn serve_requests(
    reader: PeerReader,
    writer: &mut WriteHalf<PeerTlsStream>,
    peer: PeerIdentity,
    service: &Arc<dyn PeerService>,
    idle_timeout: Duration,
) -> io::Result<Option<PeerReader>> {
    let (responses, mut outgoing) = mpsc::channel(MAX_IN_FLIGHT);
    tokio::select! {
        biased;
        ended = write_responses(writer, &mut outgoing) => ended.map(|()| None),
        ended = read_requests(reader, peer, service, responses, idle_timeout) => ended,
    }
}

async fn read_requests(
    mut reader: PeerReader,
    peer: PeerIdentity,
    service: &Arc<dyn PeerService>,
    responses: mpsc::Sender<ResponseFrame>,
    idle_timeout: Duration,
) -> io::Result<Option<PeerReader>> {
    // Dropping it at the end of the connection cancels the requests that are still running.
    let mut in_flight = tokio::task::JoinSet::new();
    let capacity = Arc::new(Semaphore::new(MAX_IN_FLIGHT_BYTES));
    loop {
        let header = timeout(idle_timeout, frame::read_header(&mut reader)).await??;
        let FrameTag::Request(request) = header.tag else {
            return Err(frame::invalid_data(format!("{:?} is not a request", header.tag)));
        };
        let role = match service.admit(&peer) {
            Ok(role) if request.is_allowed(role, service.role()) => role,
            Ok(_) => return send_refusal(&responses, header, PeerRefusal::Forbidden, &peer).await,
            Err(refusal) => return send_refusal(&responses, header, refusal, &peer).await,
        };
        if header.length > request.max_payload_bytes() {
            return Err(frame::too_long_error(header, request.max_payload_bytes()));
        }
        if request == PeerRequestKind::ReverseStream {
            return Ok(Some(reader));
        }
        let bytes = u32::try_from(header.length).unwrap_or(u32::MAX);
        let Ok(permit) = Arc::clone(&capacity).acquire_many_owned(bytes).await else { return Ok(None) };
        let payload =
            timeout(IO_TIMEOUT, frame::read_payload(&mut reader, header, request.max_payload_bytes()))
                .await??;
        while in_flight.try_join_next().is_some() {}
        if in_flight.len() >= MAX_IN_FLIGHT {
            in_flight.join_next().await;
        }
        let service = Arc::clone(service);
        let responses = responses.clone();
        let mut task = Box::pin(async move {
            let response = match request {
                PeerRequestKind::Ping => Ok(service.ping_response()),
                _ => service.serve(&peer, role, request, payload).await,
            };
            // This fails only if the connection has ended, and then the caller knows it.
            drop(responses.send(ResponseFrame { id: header.id, response }).await);
            drop(permit);
        });
        // Tasks start in any order, and appends should reach Raft in the order in which they were sent.
        if request != PeerRequestKind::Append || futures::poll!(&mut task).is_pending() {
            in_flight.spawn(task);
        }
    }
}

/// Sends a refusal without reading the payload, and closes the connection after that.
async fn send_refusal(
    responses: &mpsc::Sender<ResponseFrame>,
    header: FrameHeader,
    refusal: PeerRefusal,
    peer: &PeerIdentity,
) -> io::Result<Option<PeerReader>> {
    tracing::warn!(%peer, request = ?header.tag, %refusal, "refused a peer's request");
    drop(responses.send(ResponseFrame { id: header.id, response: Err(refusal) }).await);
    // The writer ends the connection after a refusal.
    std::future::pending().await
}

async fn write_responses(
    writer: &mut (impl AsyncWrite + Unpin),
    outgoing: &mut mpsc::Receiver<ResponseFrame>,
) -> io::Result<()> {
    let mut buffer = Vec::with_capacity(WRITE_BATCH_BYTES);
    let mut last = false;
    while let Some(first) = outgoing.recv().await {
        // Each request under way holds a sender.
        frame::yield_if_busy(outgoing.sender_strong_count()).await;
        let mut next = Some(first);
        while let Some(ResponseFrame { id, response }) = next {
            match response {
                Ok(payload) => frame::encode(&mut buffer, id, FrameTag::Response, &payload),
                Err(refusal) => {
                    frame::encode(&mut buffer, id, FrameTag::Refused, &refusal.payload());
                    last |= matches!(
                        refusal,
                        PeerRefusal::Forbidden | PeerRefusal::Removed | PeerRefusal::ForeignRealm
                    );
                }
            }
            next = if buffer.len() < WRITE_BATCH_BYTES { outgoing.try_recv().ok() } else { None };
        }
        timeout(IO_TIMEOUT, async {
            writer.write_all(&buffer).await?;
            writer.flush().await
        })
        .await??;
        buffer.clear();
        buffer.shrink_to(WRITE_BATCH_BYTES);
        if last {
            timeout(IO_TIMEOUT, writer.shutdown()).await??;
            return Err(io::ErrorKind::PermissionDenied.into());
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_peer_that_opens_stream_after_stream_loses_its_oldest() {
        let peers = InboundConnections::default();
        let mut streams: Vec<_> = (0..MAX_CONNECTIONS_PER_PEER).map(|_| peers.register(NodeId(1))).collect();
        let _of_another = peers.register(NodeId(2));
        let mut has_ended = |at: usize| streams[at].try_recv() == Err(oneshot::error::TryRecvError::Closed);
        assert!(!has_ended(0));
        let newest = peers.register(NodeId(1));
        assert!(has_ended(0) && !has_ended(1));
        drop(newest);
        let _replacement = peers.register(NodeId(1));
        assert!(!has_ended(1), "a connection that has ended does not count");
    }

    #[test]
    fn every_request_fits_into_what_may_be_under_way() {
        let limits =
            (0..=u8::MAX).filter_map(PeerRequestKind::from_number).map(PeerRequestKind::max_payload_bytes);
        assert!(limits.max().unwrap() < MAX_IN_FLIGHT_BYTES);
    }
}
