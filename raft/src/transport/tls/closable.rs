//! Ends all open connections at once. TLS checks a certificate only in the handshake, so a connection outlives the trust
//! in its CA.

use crate::net::BoxStream;
use std::io;
use std::pin::Pin;
use std::sync::{Mutex, PoisonError};
use std::task::{Context, Poll};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::sync::oneshot;

#[derive(Default)]
pub(super) struct OpenStreams(Mutex<Vec<oneshot::Sender<()>>>);

impl OpenStreams {
    pub(super) fn register(&self, stream: BoxStream) -> BoxStream {
        let (sender, receiver) = oneshot::channel();
        let mut senders = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        senders.retain(|sender| !sender.is_closed());
        senders.push(sender);
        Box::new(ClosableStream { stream, close_signal: Some(receiver) })
    }

    pub(super) fn close_all(&self) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clear();
    }
}

/// Only reads fail. Client and server both keep reading, and drop the connection then.
struct ClosableStream {
    stream: BoxStream,
    /// `None` once it has fired.
    close_signal: Option<oneshot::Receiver<()>>,
}

impl AsyncRead for ClosableStream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        if self.close_signal.as_mut().is_none_or(|signal| Pin::new(signal).poll(context).is_ready()) {
            self.close_signal = None;
            return Poll::Ready(Err(io::Error::other("the connection began while a stolen CA was trusted")));
        }
        Pin::new(&mut self.stream).poll_read(context, buffer)
    }
}

impl AsyncWrite for ClosableStream {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(context, bytes)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        slices: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write_vectored(context, slices)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(context)
    }
}
