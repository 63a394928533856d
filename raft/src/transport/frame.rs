//! The frames of the protocol: `length u32 | id u64 | tag u8 | payload`, big-endian. The length is that of the
//! payload. It is checked against a limit before any memory is allocated.

use super::request::PeerRequestKind;
use std::io;
use tokio::io::{AsyncRead, AsyncReadExt};

const HEADER_LEN: usize = 13;
const TAG_RESPONSE: u8 = 128;
const TAG_REFUSED: u8 = 129;
const TAG_WELCOME: u8 = 130;

/// The kind of a frame.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FrameTag {
    Request(PeerRequestKind),
    Response,
    /// The refusal of a request, or of the whole connection if it is the first frame. The payload is a [`PeerRefusal`].
    Refused,
    /// The connection was accepted.
    Welcome,
}

impl FrameTag {
    fn number(self) -> u8 {
        match self {
            Self::Request(request) => request.number(),
            Self::Response => TAG_RESPONSE,
            Self::Refused => TAG_REFUSED,
            Self::Welcome => TAG_WELCOME,
        }
    }

    fn from_number(number: u8) -> Option<Self> {
        match number {
            TAG_RESPONSE => Some(Self::Response),
            TAG_REFUSED => Some(Self::Refused),
            TAG_WELCOME => Some(Self::Welcome),
            other => PeerRequestKind::from_number(other).map(Self::Request),
        }
    }
}

/// Why a peer refused a request. In that case it did nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub(crate) enum PeerRefusal {
    /// The sender's role may not send this request.
    #[error("the sender's role may not send this request")]
    Forbidden,
    #[error("the sender was removed from the realm")]
    Removed,
    #[error("the sender belongs to another realm or epoch")]
    ForeignRealm,
    /// The payload cannot be decoded.
    #[error("the request cannot be decoded")]
    Malformed,
    /// The node is stopping, or its storage has failed.
    #[error("the node is not running")]
    NotRunning,
}

impl PeerRefusal {
    const ALL: [Self; 5] =
        [Self::Forbidden, Self::Removed, Self::ForeignRealm, Self::Malformed, Self::NotRunning];

    fn number(self) -> u8 {
        match self {
            Self::Forbidden => 1,
            Self::Removed => 2,
            Self::ForeignRealm => 3,
            Self::Malformed => 4,
            Self::NotRunning => 5,
        }
    }

    pub(crate) fn payload(self) -> [u8; 1] {
        [self.number()]
    }

    pub(crate) fn from_payload(payload: &[u8]) -> Self {
        let known = payload.first().and_then(|n| Self::ALL.into_iter().find(|r| r.number() == *n));
        known.unwrap_or(Self::NotRunning)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct FrameHeader {
    pub(crate) id: u64,
    pub(crate) tag: FrameTag,
    pub(crate) length: usize,
}

pub(crate) fn encode(buffer: &mut Vec<u8>, id: u64, tag: FrameTag, payload: &[u8]) {
    // Both sides limit payloads to a few MiB, so the length always fits.
    let length = u32::try_from(payload.len()).unwrap_or(u32::MAX);
    buffer.extend_from_slice(&length.to_be_bytes());
    buffer.extend_from_slice(&id.to_be_bytes());
    buffer.push(tag.number());
    buffer.extend_from_slice(payload);
}

/// Reads the head of a frame. An unknown tag ends the connection, because the next frame cannot be found any more.
pub(crate) async fn read_header(stream: &mut (impl AsyncRead + Unpin)) -> io::Result<FrameHeader> {
    let mut bytes = [0; HEADER_LEN];
    stream.read_exact(&mut bytes).await?;
    let [l0, l1, l2, l3, i0, i1, i2, i3, i4, i5, i6, i7, number] = bytes;
    let tag = FrameTag::from_number(number).ok_or_else(|| invalid_data(format!("unknown tag {number}")))?;
    Ok(FrameHeader {
        id: u64::from_be_bytes([i0, i1, i2, i3, i4, i5, i6, i7]),
        tag,
        length: u32::from_be_bytes([l0, l1, l2, l3]) as usize,
    })
}

pub(crate) async fn read_payload(
    stream: &mut (impl AsyncRead + Unpin),
    header: FrameHeader,
    limit: usize,
) -> io::Result<Vec<u8>> {
    if header.length > limit {
        return Err(too_long_error(header, limit));
    }
    let mut payload = vec![0; header.length];
    stream.read_exact(&mut payload).await?;
    Ok(payload)
}

pub(crate) fn too_long_error(header: FrameHeader, limit: usize) -> io::Error {
    invalid_data(format!("{:?} of {} bytes is over its limit of {limit}", header.tag, header.length))
}

pub(crate) fn invalid_data(message: String) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, message)
}

/// Lets other tasks run before a write if this many requests are under way. A task that hands a frame to the writer wakes it at once,
/// so under load each frame would otherwise get a system call of its own.
pub(crate) async fn yield_if_busy(in_flight: usize) {
    const BUSY_THRESHOLD: usize = 8;
    if in_flight >= BUSY_THRESHOLD {
        tokio::task::yield_now().await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_frame_is_read_as_it_was_written_and_its_limit_holds() {
        let mut bytes = Vec::new();
        encode(&mut bytes, 7, FrameTag::Request(PeerRequestKind::Propose), b"abc");
        assert_eq!(&bytes[..HEADER_LEN], &[0, 0, 0, 3, 0, 0, 0, 0, 0, 0, 0, 7, 8]);
        let mut stream = bytes.as_slice();
        let header = read_header(&mut stream).await.unwrap();
        assert_eq!(
            header,
            FrameHeader { id: 7, tag: FrameTag::Request(PeerRequestKind::Propose), length: 3 }
        );
        assert!(read_payload(&mut stream, header, 2).await.is_err());
        assert_eq!(read_payload(&mut stream, header, 3).await.unwrap(), b"abc");
    }

    #[tokio::test]
    async fn an_unknown_tag_and_an_absurd_length_are_refused() {
        let mut unknown: &[u8] = &[0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 77];
        assert!(read_header(&mut unknown).await.is_err());
        let mut absurd: &[u8] = &[0xff, 0xff, 0xff, 0xff, 0, 0, 0, 0, 0, 0, 0, 1, 1];
        let header = read_header(&mut absurd).await.unwrap();
        assert!(
            read_payload(&mut absurd, header, PeerRequestKind::Append.max_payload_bytes()).await.is_err()
        );
    }

    #[test]
    fn a_refusal_comes_back_as_it_was_sent() {
        for refusal in PeerRefusal::ALL {
            assert_eq!(PeerRefusal::from_payload(&refusal.payload()), refusal);
        }
    }
}
