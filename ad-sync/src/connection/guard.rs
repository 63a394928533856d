//! Checks every answer of a domain controller before the LDAP client library reads it: its size, its grammar, and
//! whether it belongs to a request. The library trusts its input: it accepts any size and depth, and panics on
//! malformed answers.
//!
//! The guard uses a pair of local sockets, since the library accepts no stream of ours. The library speaks plain LDAP
//! to the guard, and the guard speaks TLS to the controller. An invalid answer closes the connection, and waiting
//! callers see it closed. The guard also ends when either side closes or stops reading. It follows no referral and
//! retries nothing.

pub(super) mod message;

use message::{LdapMessageError, LdapOperation};
use std::collections::BTreeMap;
use std::io;
use std::os::unix::net::UnixStream as StdUnixStream;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _, BufReader};
use tokio::net::UnixStream;

/// The largest answer. Samba accepts 16 MiB, and Windows sends less.
pub(super) const MAX_RESPONSE_BYTES: usize = 16 * 1024 * 1024;
/// The largest request. The library has the same limit, so no request reaches this one.
pub(super) const MAX_REQUEST_BYTES: usize = 64 * 1024 * 1024;
const BATCH_BYTES: usize = 32 * 1024;
/// The guard gives up on a side that reads nothing for this long.
const WRITE_TIMEOUT: Duration = Duration::from_secs(10);

/// Why the guard closes a connection.
#[derive(Debug, thiserror::Error)]
pub(super) enum LdapGuardError {
    #[error("{0}")]
    InvalidMessage(#[from] LdapMessageError),
    #[error("the domain controller sent an answer without a request")]
    Unrequested,
    #[error("the domain controller sent an answer of another kind than the request needs")]
    KindMismatch,
    #[error("the domain controller announced that it closes the connection")]
    Disconnection,
    #[error("{0}")]
    Io(#[from] io::Error),
}

/// Starts a guard for this stream, and returns the socket for the library. The guard runs until either side closes.
pub(crate) fn start<S>(controller: S) -> io::Result<StdUnixStream>
where
    S: AsyncRead + AsyncWrite + Send + 'static,
{
    let (library, socket) = StdUnixStream::pair()?;
    socket.set_nonblocking(true)?;
    let socket = UnixStream::from_std(socket)?;
    passquorum_spawn::spawn(async move {
        let pending = Mutex::new(PendingRequests::default());
        let (from_controller, to_controller) = tokio::io::split(controller);
        let (from_library, to_library) = socket.into_split();
        let result = tokio::select! {
            result = relay_requests(from_library, to_controller, &pending) => result,
            result = relay_responses(from_controller, to_library, &pending) => result,
        };
        match result {
            Ok(()) | Err(LdapGuardError::Io(_)) => {}
            Err(error) => tracing::warn!(broken = %error, "closed a connection to a domain controller"),
        }
    });
    Ok(library)
}

/// The requests without a final answer yet, with the kind of answer that each needs.
#[derive(Default)]
struct PendingRequests(BTreeMap<u32, LdapOperation>);

impl PendingRequests {
    fn record_request(&mut self, id: u32, kind: Option<LdapOperation>) {
        if let Some(kind) = kind {
            self.0.insert(id, kind);
        }
    }

    fn record_response(&mut self, id: u32, kind: LdapOperation, is_last: bool) -> Result<(), LdapGuardError> {
        if id == 0 {
            return Err(LdapGuardError::Disconnection);
        }
        match self.0.get(&id) {
            None => Err(LdapGuardError::Unrequested),
            Some(expected) if *expected != kind => Err(LdapGuardError::KindMismatch),
            Some(_) => {
                if is_last {
                    self.0.remove(&id);
                }
                Ok(())
            }
        }
    }
}

async fn relay_requests(
    mut library: impl AsyncRead + Unpin,
    mut controller: impl AsyncWrite + Unpin,
    pending: &Mutex<PendingRequests>,
) -> Result<(), LdapGuardError> {
    while let Some(bytes) = read_message(&mut library, MAX_REQUEST_BYTES).await? {
        let (id, kind) = message::parse_request(&bytes)?;
        pending.lock().unwrap_or_else(PoisonError::into_inner).record_request(id, kind);
        write_message(&mut controller, &bytes).await?;
    }
    Ok(())
}

/// Passes entries on in batches, each of which ends with a final answer at the latest.
async fn relay_responses(
    controller: impl AsyncRead + Unpin,
    mut library: impl AsyncWrite + Unpin,
    pending: &Mutex<PendingRequests>,
) -> Result<(), LdapGuardError> {
    let mut controller = BufReader::with_capacity(BATCH_BYTES, controller);
    let mut batch = Vec::new();
    while let Some(bytes) = read_message(&mut controller, MAX_RESPONSE_BYTES).await? {
        let response = message::validate_response(&bytes)?;
        pending.lock().unwrap_or_else(PoisonError::into_inner).record_response(
            response.id,
            response.kind,
            response.is_last,
        )?;
        batch.extend_from_slice(&bytes);
        if response.is_last || batch.len() >= BATCH_BYTES {
            write_message(&mut library, &std::mem::take(&mut batch)).await?;
        }
    }
    Ok(())
}

pub(super) async fn write_message(
    writer: &mut (impl AsyncWrite + Unpin),
    bytes: &[u8],
) -> Result<(), LdapGuardError> {
    let write = async {
        writer.write_all(bytes).await?;
        writer.flush().await
    };
    tokio::time::timeout(WRITE_TIMEOUT, write).await.map_err(io::Error::from)??;
    Ok(())
}

/// One short answer, as it comes before TLS.
pub(super) async fn read_short_message(reader: &mut (impl AsyncRead + Unpin)) -> io::Result<Vec<u8>> {
    read_message(reader, 4096)
        .await
        .map_err(io::Error::other)?
        .ok_or_else(|| io::ErrorKind::UnexpectedEof.into())
}

/// The next message, or `None` at the end of the stream. Allocates little more than has arrived, whatever
/// length the message announces.
pub(super) async fn read_message(
    reader: &mut (impl AsyncRead + Unpin),
    max_len: usize,
) -> Result<Option<Vec<u8>>, LdapGuardError> {
    let mut bytes = Vec::with_capacity(64);
    if reader.take(2).read_to_end(&mut bytes).await? == 0 {
        return Ok(None);
    }
    let length_bytes = message::length_bytes(&bytes)?;
    reader.take(length_bytes as u64).read_to_end(&mut bytes).await?;
    let length = message::content_length(&bytes, max_len)?;
    bytes.reserve(length.min(4096));
    let read = reader.take(length as u64).read_to_end(&mut bytes).await?;
    if read < length { Err(LdapMessageError::Truncated.into()) } else { Ok(Some(bytes)) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    fn result(id: u8, operation: u8) -> Vec<u8> {
        vec![0x30, 12, 2, 1, id, operation, 7, 10, 1, 0, 4, 0, 4, 0]
    }

    /// Sends `request` as the library and `sent` as the controller. Returns the bytes that reach the library before the
    /// connection ends.
    async fn exchange(request: &[u8], sent: &[u8]) -> Vec<u8> {
        let (controller, mut far) = tokio::io::duplex(1024);
        let near = start(controller).unwrap();
        near.set_nonblocking(true).unwrap();
        let mut near = UnixStream::from_std(near).unwrap();
        near.write_all(request).await.unwrap();
        let mut seen = vec![0; request.len()];
        far.read_exact(&mut seen).await.unwrap();
        assert_eq!(seen, request);
        far.write_all(sent).await.unwrap();
        drop(far);
        let mut heard = Vec::new();
        near.read_to_end(&mut heard).await.unwrap();
        heard
    }

    #[tokio::test]
    async fn response_passes_once_and_must_match_a_request() {
        let delete = |id| vec![0x30, 5, 2, 1, id, 0x4a, 0];
        let good = result(1, 0x6b);
        assert_eq!(exchange(&delete(1), &good).await, good);
        assert_eq!(exchange(&delete(1), &[good.clone(), good.clone()].concat()).await, good, "twice");
        for bad in [result(2, 0x6b), result(0, 0x78), result(1, 0x65), result(1, 0x61)] {
            assert!(exchange(&delete(1), &bad).await.is_empty(), "{bad:?}");
        }
    }

    #[tokio::test]
    async fn a_size_is_refused_before_anything_of_it_is_read() {
        for head in [&[0x30, 0x84, 0xff, 0xff, 0xff, 0xff][..], &[0x30, 0x88, 1, 0, 0, 0, 0, 0, 0, 0]] {
            let mut source = head;
            let outcome = read_message(&mut source, MAX_RESPONSE_BYTES).await;
            assert_matches!(
                outcome,
                Err(LdapGuardError::InvalidMessage(LdapMessageError::TooLarge | LdapMessageError::Malformed))
            );
        }
    }
}
