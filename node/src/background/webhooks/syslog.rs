//! Sends messages to a syslog server over TLS (RFC 5425).
//!
//! Syslog has no acknowledgement. But a server reads the sender's TLS close only after everything before it, and then
//! closes too. So each batch has its own connection, and counts only if that answer comes. RFC 5425 (4.4) demands a TLS close, but
//! rsyslog with GnuTLS only ends TCP. That is as good: TCP ends with a reset instead if the server has left anything unread.

use super::WebhookSendError;
use crate::http::client::{self, OutsideCallLog, SendError};
use passquorum_containment::contain_async;
use rustls::RootCertStore;
use rustls_pki_types::ServerName;
use std::io;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use tokio::time::timeout;
use tokio_rustls::TlsConnector;

/// How long the connection must stay open after the last message. A server that stops, or that refuses this sender, also
/// closes TLS cleanly. Without the wait its close would pass for the answer.
const CLOSE_DELAY: Duration = Duration::from_millis(250);

pub(super) struct SyslogServer {
    host: String,
    port: u16,
    tls: TlsConnector,
    name: ServerName<'static>,
}

impl SyslogServer {
    pub(super) fn new(host: &str, port: u16, roots: RootCertStore) -> Result<Self, WebhookSendError> {
        let (tls, name) = client::tls_connector(host, roots, None)?;
        Ok(Self { host: host.to_owned(), port, tls, name })
    }

    /// Sends framed messages. The caller sets the deadline.
    pub(super) async fn send(&self, frames: &[u8]) -> Result<(), WebhookSendError> {
        let log = OutsideCallLog::start(format!("{}:{}", self.host, self.port), "syslog send");
        let result = contain_async(self.connect_and_send(frames)).await.map_err(SendError::Panicked)?;
        log.finish(result.as_ref().map(|()| "ok"));
        result
    }

    async fn connect_and_send(&self, frames: &[u8]) -> Result<(), WebhookSendError> {
        let stream = client::dial(&self.host, self.port).await.map_err(SendError::Unreachable)?;
        let stream = self.tls.connect(self.name.clone(), stream).await.map_err(SendError::Untrusted)?;
        send_and_confirm(stream, frames).await.map_err(WebhookSendError::Unconfirmed)
    }
}

async fn send_and_confirm(mut stream: impl AsyncRead + AsyncWrite + Unpin, frames: &[u8]) -> io::Result<()> {
    stream.write_all(frames).await?;
    stream.flush().await?;
    let mut byte = [0];
    if let Ok(early) = timeout(CLOSE_DELAY, stream.read(&mut byte)).await {
        return Err(early
            .err()
            .unwrap_or_else(|| io::Error::other("it closed first, or is no syslog server")));
    }
    stream.shutdown().await?;
    match stream.read(&mut byte).await {
        Ok(0) => Ok(()),
        Ok(_) => Err(io::Error::other("it sent data, which no syslog server does")),
        // This is how rustls reports an end of TCP without a TLS close.
        Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => Ok(()),
        Err(error) => Err(error),
    }
}
