//! The way to outside services that take part in a proof: RADIUS servers, message providers and identity providers.
//! The port moves bytes by HTTP and UDP, and repeats nothing. It also checks these servers and mail servers.

use crate::config::factors::HttpMethod;
use crate::email::SmtpServer;
use crate::types::address::HostPort;
use crate::types::time::Span;
use crate::webhook::WebhookUrl;
use passquorum_async_methods::async_methods;
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

#[async_methods]
pub trait ExternalServices: Send + Sync {
    /// Sends one request on a new connection. A redirect is returned, not followed.
    async fn send_http(&self, request: HttpRequest) -> Result<HttpResponse, ServiceError>;

    /// Opens a socket that exchanges datagrams with this server only.
    async fn connect_udp(&self, server: &HostPort) -> Result<Box<dyn DatagramSocket>, ServiceError>;

    /// Connects, with TLS if the URL says so, and sends no request. The caller sets the deadline. The default finds nothing.
    async fn check_http_server(&self, _url: &WebhookUrl, _ca_pem: &str) -> Result<(), ServiceError> {
        Ok(())
    }

    /// Greets the server and signs in, and sends no email. The caller sets the deadline. The default finds nothing.
    async fn check_mail_server(&self, _server: &SmtpServer) -> Result<(), ServiceCheckFailure> {
        Ok(())
    }
}

/// Why a service fails its check.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ServiceCheckFailure {
    pub cause: String,
    /// The server's own words.
    pub diagnostic: String,
    /// Further checks could lock the account.
    pub is_password_refused: bool,
}

impl ServiceCheckFailure {
    pub fn new(cause: impl ToString) -> Self {
        Self { cause: cause.to_string(), diagnostic: String::new(), is_password_refused: false }
    }
}

#[async_methods]
pub trait DatagramSocket: Send {
    async fn send(&mut self, datagram: &[u8]) -> Result<(), ServiceError>;

    /// The next datagram, or [`ServiceError::Timeout`].
    async fn receive(&mut self, timeout: Span) -> Result<Vec<u8>, ServiceError>;
}

/// It has no `Debug`, since any part of it may hold a secret.
pub struct HttpRequest {
    pub method: HttpMethod,
    pub url: WebhookUrl,
    pub headers: Vec<(String, Zeroizing<String>)>,
    pub body: Zeroizing<Vec<u8>>,
    /// PEM certificates of the CAs that may sign the server's certificate; when empty those of the host.
    pub ca_pem: String,
    /// The time for the whole request and response.
    pub timeout: Span,
}

pub struct HttpResponse {
    pub status: u16,
    /// At most [`HttpResponse::MAX_BODY_BYTES`] bytes.
    pub body: Zeroizing<Vec<u8>>,
}

impl HttpResponse {
    pub const MAX_BODY_BYTES: usize = 256 * 1024;
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum ServiceError {
    /// Nothing was sent.
    #[error("it cannot be reached: {0}")]
    Unreachable(String),
    /// Nothing was sent.
    #[error("TLS failed: {0}")]
    Untrusted(String),
    /// The request may have arrived.
    #[error("it did not answer in time")]
    #[serde(rename = "Late")]
    Timeout,
    /// The request may have arrived.
    #[error("its answer cannot be read: {0}")]
    Broken(String),
}
