//! One open connection to a peer: writes calls, reads responses and sends probes.

use super::{CALL_QUEUED, CALL_SENT, CallError, PeerConnection, QueuedCall, ResponseSender, parse_refusal};
use crate::transport::frame::{self, FrameTag};
use crate::transport::request::{MAX_RESPONSE_BYTES, PeerRequestKind};
use passquorum_domain::state::instance::NodeRole;
use std::collections::BTreeMap;
use std::io;
use std::sync::atomic::Ordering;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite, AsyncWriteExt};
use tokio::sync::mpsc;
use tokio::time::{MissedTickBehavior, interval, timeout};
use zeroize::Zeroize;

/// How often a connection with unanswered calls is probed.
const PROBE_INTERVAL: Duration = Duration::from_millis(500);
/// A connection with an unanswered call is closed after twice this time without any data.
const IO_TIMEOUT: Duration = Duration::from_millis(1500);
/// The time limit for the bytes of one message. A new TCP connection needs about seven round trips for a megabyte.
const TRANSFER_TIMEOUT: Duration = Duration::from_secs(5);
/// After this many probe intervals without a call, a connection is closed.
const MAX_IDLE_TICKS: u32 = 120;
/// After this many probe intervals without a call, a connection that a voter opened for this node is probed, so that
/// the voter knows that the node is up.
const REVERSE_KEEPALIVE_TICKS: u32 = 10;
/// How many bytes are combined into one write.
pub(super) const WRITE_BATCH_BYTES: usize = 64 * 1024;

/// What happens to a connection without calls.
#[derive(Debug, Clone, Copy)]
pub(super) enum IdlePolicy {
    /// It is closed, and can be opened again.
    Close,
    /// It is probed, because the voter opened it for this node.
    KeepAlive,
}

/// One connection.
pub(super) struct PeerSession {
    stream: PeerConnection,
    idle: IdlePolicy,
    waiting: PendingCalls,
}

/// The calls that were sent and are not answered yet.
#[derive(Default)]
struct PendingCalls(Mutex<BTreeMap<u64, ResponseSender>>);

impl PendingCalls {
    fn lock(&self) -> MutexGuard<'_, BTreeMap<u64, ResponseSender>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn is_empty(&self) -> bool {
        self.lock().is_empty()
    }
}

impl PeerSession {
    pub(super) fn new(stream: PeerConnection, idle: IdlePolicy) -> Self {
        Self { stream, idle, waiting: PendingCalls::default() }
    }

    pub(super) async fn run(self, first: Option<QueuedCall>, calls: &mut mpsc::Receiver<QueuedCall>) {
        let Self { stream: PeerConnection { peer, mut reader, mut writer }, idle, waiting } = self;
        let ended = tokio::select! {
            biased;
            ended = read_responses(&mut reader, peer.role, &waiting) => ended,
            ended = write_calls(&mut writer, first, calls, &waiting, idle) => ended,
        };
        if let Err(error) = ended {
            tracing::debug!(%error, "the connection to a peer ended");
        }
        for (_, reply) in std::mem::take(&mut *waiting.lock()) {
            drop(reply.send(Err(CallError::Lost)));
        }
    }
}

async fn read_responses(
    reader: &mut (impl AsyncRead + Unpin),
    peer: NodeRole,
    waiting: &PendingCalls,
) -> io::Result<()> {
    loop {
        let head = {
            let reading = frame::read_header(reader);
            tokio::pin!(reading);
            let mut had_pending = false;
            loop {
                match timeout(IO_TIMEOUT, &mut reading).await {
                    Ok(head) => break head?,
                    Err(_) if had_pending => return Err(io::ErrorKind::TimedOut.into()),
                    Err(_) => had_pending = !waiting.is_empty(),
                }
            }
        };
        let payload =
            timeout(TRANSFER_TIMEOUT, frame::read_payload(reader, head, MAX_RESPONSE_BYTES)).await??;
        let response = match head.tag {
            FrameTag::Response => Ok(payload),
            FrameTag::Refused => Err(CallError::Refused(parse_refusal(&payload, peer))),
            other => return Err(frame::invalid_data(format!("{other:?} is not an answer"))),
        };
        if let Some(reply) = waiting.lock().remove(&head.id) {
            drop(reply.send(response));
        }
    }
}

async fn write_calls(
    writer: &mut (impl AsyncWrite + Unpin),
    first: Option<QueuedCall>,
    calls: &mut mpsc::Receiver<QueuedCall>,
    waiting: &PendingCalls,
    idle: IdlePolicy,
) -> io::Result<()> {
    let mut buffer = Vec::with_capacity(WRITE_BATCH_BYTES);
    let mut id = 0;
    let mut next = first;
    let mut probes = interval(PROBE_INTERVAL);
    probes.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut idle_probes: u32 = 0;
    let mut has_user_input = false;
    loop {
        let in_flight = waiting.lock().len();
        frame::yield_if_busy(in_flight).await;
        while let Some(call) = next {
            id += 1;
            has_user_input |= matches!(call.request, PeerRequestKind::Gateway | PeerRequestKind::ForwardStep);
            enqueue(&mut buffer, id, call, waiting);
            next = if buffer.len() < WRITE_BATCH_BYTES { calls.try_recv().ok() } else { None };
        }
        if !buffer.is_empty() {
            timeout(TRANSFER_TIMEOUT, async {
                writer.write_all(&buffer).await?;
                writer.flush().await
            })
            .await??;
            if std::mem::take(&mut has_user_input) {
                // The buffer may contain what a user typed.
                buffer.zeroize();
            }
            buffer.clear();
            buffer.shrink_to(WRITE_BATCH_BYTES);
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
                    IdlePolicy::Close if idle_probes > MAX_IDLE_TICKS => return Ok(()),
                    IdlePolicy::Close => idle_probes == 0,
                    IdlePolicy::KeepAlive => idle_probes.is_multiple_of(REVERSE_KEEPALIVE_TICKS),
                };
                if probe {
                    frame::encode(&mut buffer, 0, FrameTag::Request(PeerRequestKind::Ping), &[]);
                }
                None
            }
        };
    }
}

/// Adds a call to the buffer, unless its caller has gone. Nobody would read the answer, and openraft may already have
/// sent the same request again.
fn enqueue(buffer: &mut Vec<u8>, id: u64, call: QueuedCall, waiting: &PendingCalls) {
    let QueuedCall { request, payload, state, reply } = call;
    let is_awaited = !reply.is_closed();
    if is_awaited
        && state.compare_exchange(CALL_QUEUED, CALL_SENT, Ordering::SeqCst, Ordering::SeqCst).is_ok()
    {
        waiting.lock().insert(id, reply);
        frame::encode(buffer, id, FrameTag::Request(request), &payload);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transport::client::CALL_ABANDONED;
    use bytes::Bytes;
    use std::sync::Arc;
    use std::sync::atomic::AtomicU8;
    use tokio::sync::oneshot;

    #[test]
    fn a_call_is_sent_only_while_somebody_waits_for_its_answer() {
        let sent = |fate: u8, gone: bool| {
            let (reply, response) = oneshot::channel();
            let fate = Arc::new(AtomicU8::new(fate));
            let call = QueuedCall {
                request: PeerRequestKind::Ping,
                payload: Bytes::new(),
                state: Arc::clone(&fate),
                reply,
            };
            let _answer = (!gone).then_some(response);
            let mut buffer = Vec::new();
            let waiting = PendingCalls::default();
            enqueue(&mut buffer, 1, call, &waiting);
            assert_eq!(fate.load(Ordering::SeqCst) == CALL_SENT, !waiting.is_empty());
            !buffer.is_empty()
        };
        assert!(sent(CALL_QUEUED, false));
        assert!(!sent(CALL_QUEUED, true));
        assert!(!sent(CALL_ABANDONED, false));
    }
}
