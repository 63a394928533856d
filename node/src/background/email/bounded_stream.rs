//! A connection with a limit on how much is read from it. The email library reads a whole line before it checks its length, so a
//! server that never ends a line would fill the node's memory. It also parses all lines of an answer again for each new line,
//! so a server that sends very many would keep a processor busy for minutes.

use lettre::transport::smtp::client::AsyncTokioStream;
use passquorum_raft::net::BoxStream;
use std::net::SocketAddr;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::{fmt, io};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

/// Many times what a server sends for one email, including its TLS certificates.
const MAX_BYTES: usize = 32 << 10;
/// Many times the lines of one answer. In the allowed number of bytes, encrypted data has fewer accidental line ends
/// than this.
const MAX_LINES: usize = 256;

/// The stream, and how much may still be read from it.
pub(super) struct BoundedStream {
    stream: BoxStream,
    peer: SocketAddr,
    remaining_bytes: usize,
    /// Lines since the node last sent something.
    lines: usize,
}

impl BoundedStream {
    pub(super) fn new(stream: BoxStream, peer: SocketAddr) -> Self {
        Self { stream, peer, remaining_bytes: MAX_BYTES, lines: 0 }
    }
}

impl fmt::Debug for BoundedStream {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "BoundedStream({})", self.peer)
    }
}

impl AsyncTokioStream for BoundedStream {
    fn peer_addr(&self) -> io::Result<SocketAddr> {
        Ok(self.peer)
    }
}

impl AsyncRead for BoundedStream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let before = buffer.filled().len();
        ready!(Pin::new(&mut self.stream).poll_read(cx, buffer))?;
        let received = buffer.filled().get(before..).unwrap_or_default();
        self.lines = self.lines.saturating_add(received.iter().filter(|byte| **byte == b'\n').count());
        let remaining = self.remaining_bytes.checked_sub(received.len()).filter(|_| self.lines <= MAX_LINES);
        self.remaining_bytes =
            remaining.ok_or_else(|| io::Error::other("the server sends more than a mail session needs"))?;
        Poll::Ready(Ok(()))
    }
}

impl AsyncWrite for BoundedStream {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        self.lines = 0;
        Pin::new(&mut self.stream).poll_write(cx, bytes)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::net::Ipv4Addr;
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, duplex};

    #[tokio::test]
    async fn an_answer_has_so_many_lines_and_the_next_one_again() {
        let (near, mut far) = duplex(MAX_BYTES);
        let mut stream = BoundedStream::new(Box::new(near), SocketAddr::from((Ipv4Addr::LOCALHOST, 25)));
        let mut answer = b"250-a\r\n".repeat(MAX_LINES);
        for _ in 0..2 {
            far.write_all(&answer).await.unwrap();
            stream.read_exact(&mut answer).await.unwrap();
            stream.write_all(b"NOOP\r\n").await.unwrap();
        }
        far.write_all(&answer).await.unwrap();
        far.write_all(b"250 a\r\n").await.unwrap();
        stream.read_exact(&mut answer).await.unwrap();
        assert!(stream.read_exact(&mut [0; 7]).await.is_err(), "one line more");
    }
}
