//! Sends requests to external servers, such as an OpenTelemetry collector or webhooks. Each request uses a new
//! connection, with TLS if the URL says so. Redirects are not followed. Connections to mail servers are also opened
//! here.
//!
//! Libraries parse the answers of these servers, so their panics are contained.
//!
//! This module does not know what is sent or what an answer means.

use crate::config::OutgoingProxy;
use crate::http::connection::{self, HttpRequestError, StreamingResponse};
use crate::http::tunnel;
use bytes::Bytes;
use http::{HeaderMap, HeaderValue, Method, Request, header};
use http_body_util::Full;
use passquorum_ad_sync::classify_tls;
use passquorum_containment::{PanicError, contain, contain_async};
use passquorum_domain::types::certificates::CertificateFile;
use passquorum_domain::types::tls_failure::TlsFailure;
use rustls::RootCertStore;
use rustls::crypto::ring;
use rustls_pki_types::{CertificateDer, ServerName};
use std::error::Error;
use std::io;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::AsyncReadExt as _;
use tokio::net::{TcpStream, ToSocketAddrs, lookup_host};
use tokio::time::{Instant, timeout};
use tokio_rustls::TlsConnector;

/// Why the CAs cannot be used.
#[derive(Debug, thiserror::Error)]
pub(crate) enum TrustError {
    /// The text is not a list of certificates.
    #[error("{0}")]
    Unusable(String),
    #[error("this host has no certificate authorities to check the server's certificate ({0})")]
    NoSystemRoots(String),
    /// The server's name is not valid, or TLS cannot be set up.
    #[error("{0}")]
    Tls(String),
}

/// Why no answer came.
#[derive(Debug, thiserror::Error)]
pub(crate) enum SendError {
    #[error("it cannot be reached: {0}")]
    Unreachable(io::Error),
    /// TLS failed, for example because of a wrong certificate.
    #[error("TLS failed: {}", describe_tls_error(.0))]
    Untrusted(io::Error),
    /// The connection broke, or the answer is not HTTP.
    #[error("{0}")]
    Http(#[from] HttpRequestError),
    /// A library panicked while it parsed the answer.
    #[error("{0}")]
    Panicked(#[from] PanicError),
}

/// The kind of a failed handshake, the server's alert or the library's words, and the remedy. It has no final full stop.
pub(crate) fn describe_tls_error(error: &(dyn Error + 'static)) -> String {
    let innermost =
        std::iter::successors(Some(error), |&error| error.source()).last().unwrap_or(error).to_string();
    let failure = match classify_tls(error) {
        // Only a connection to a directory can pin such a certificate, so trusting it does not help here.
        Some(TlsFailure::UnknownCa) if innermost.contains("CaUsedAsEndEntity") => TlsFailure::CaCertificate,
        failure => failure.unwrap_or(TlsFailure::Other),
    };
    // The library appends the bytes of every algorithm that it supports.
    let cause = innermost.split(" {").next().unwrap_or_default();
    format!("{failure} ({cause}). {}", failure.remedy().trim_end_matches('.'))
}

/// With TLS 1.3 a client learns this only at its first read after the handshake.
pub(crate) fn demands_client_certificate(error: &(dyn Error + 'static)) -> bool {
    classify_tls(error) == Some(TlsFailure::ClientCertificate)
}

/// Logs a call when it is dropped, so also one that a deadline cuts off.
pub(crate) struct OutsideCallLog {
    server: String,
    operation: &'static str,
    result: String,
    started_at: Instant,
}

impl OutsideCallLog {
    pub(crate) fn start(server: String, operation: &'static str) -> Self {
        Self { server, operation, result: "no answer".to_owned(), started_at: Instant::now() }
    }

    pub(crate) fn finish(mut self, result: Result<impl ToString, impl ToString>) {
        self.result = result.map_or_else(|error| error.to_string(), |answer| answer.to_string());
    }
}

impl Drop for OutsideCallLog {
    fn drop(&mut self) {
        let elapsed_ms = u64::try_from(self.started_at.elapsed().as_millis()).unwrap_or(u64::MAX);
        tracing::debug!(
            server = self.server,
            operation = self.operation,
            result = self.result,
            elapsed_ms,
            "outside call"
        );
    }
}

/// The CAs in a file or a setting. There must be at least one.
pub(crate) fn parse_roots(bytes: &[u8]) -> Result<RootCertStore, TrustError> {
    contain(|| build_root_store(bytes)).map_err(|panicked| TrustError::Unusable(panicked.to_string()))?
}

fn build_root_store(bytes: &[u8]) -> Result<RootCertStore, TrustError> {
    let to_error = |error: &dyn std::fmt::Display| TrustError::Unusable(error.to_string());
    let mut roots = RootCertStore::empty();
    for certificate in CertificateFile::parse(bytes).map_err(|error| to_error(&error))?.der {
        roots.add(CertificateDer::from(certificate)).map_err(|error| to_error(&error))?;
    }
    Ok(roots)
}

/// The CAs that the host trusts.
pub(crate) fn system_roots() -> Result<RootCertStore, TrustError> {
    let found = rustls_native_certs::load_native_certs();
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(found.certs);
    if roots.is_empty() {
        let reason = found.errors.first().map_or("none were found".to_owned(), ToString::to_string);
        return Err(TrustError::NoSystemRoots(reason));
    }
    Ok(roots)
}

/// After this time without a connection, the next address of the host is tried.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(3);
/// How long a check waits for an alert after the handshake.
const ALERT_TIMEOUT: Duration = Duration::from_millis(500);

pub(crate) struct HttpEndpoint {
    host: String,
    port: u16,
    tls: Option<(TlsConnector, ServerName<'static>)>,
    proxy: Option<OutgoingProxy>,
}

impl HttpEndpoint {
    /// A server. TLS is used if there are CAs that may sign its certificate.
    pub(crate) fn new(
        host: &str,
        port: u16,
        trusted_roots: Option<RootCertStore>,
    ) -> Result<Self, TrustError> {
        let tls = trusted_roots.map(|roots| tls_connector(host, roots, Some("http/1.1"))).transpose()?;
        Ok(Self { host: host.to_owned(), port, tls, proxy: None })
    }

    /// The same server through the node's proxy, unless it is an exception. Without TLS the server is on this host.
    pub(crate) fn with_proxy(self, proxy: Option<&OutgoingProxy>) -> Self {
        let proxy = proxy.filter(|proxy| self.tls.is_some() && proxy.applies_to(&self.host)).cloned();
        Self { proxy, ..self }
    }

    async fn connect(&self) -> io::Result<TcpStream> {
        let Self { host, port, proxy: Some(proxy), .. } = self else {
            return dial(&self.host, self.port).await;
        };
        let destination =
            if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") };
        let connecting = async {
            let mut tcp = dial_any(proxy.address.as_str()).await?;
            tunnel::open(&mut tcp, proxy, &destination).await.map(|()| tcp)
        };
        connecting.await.map_err(|error| io::Error::other(format!("the proxy {}: {error}", proxy.address)))
    }

    /// Posts a body and reads the head of the answer. `authority` is the server's host and port as in the URL. The
    /// caller sets the deadline.
    pub(crate) async fn post(
        &self,
        authority: &str,
        path: &str,
        headers: HeaderMap,
        body: Vec<u8>,
    ) -> Result<StreamingResponse, SendError> {
        self.send(Method::POST, authority, path, headers, body).await
    }

    /// The same with any method.
    pub(crate) async fn send(
        &self,
        method: Method,
        authority: &str,
        path: &str,
        headers: HeaderMap,
        body: Vec<u8>,
    ) -> Result<StreamingResponse, SendError> {
        let invalid = |part| SendError::Unreachable(io::Error::new(io::ErrorKind::InvalidInput, part));
        let mut request = Request::new(Full::new(Bytes::from(body)));
        *request.method_mut() = method;
        *request.uri_mut() = path.parse().map_err(|_| invalid("the path of the URL"))?;
        *request.headers_mut() = headers;
        let host = HeaderValue::from_str(authority).map_err(|_| invalid("the host of the URL"))?;
        request.headers_mut().insert(header::HOST, host);
        let log = OutsideCallLog::start(authority.to_owned(), "http request");
        let result = contain_async(self.send_request(request)).await?;
        log.finish(result.as_ref().map(|response| response.status()));
        result
    }

    /// Connects and leaves without a request. The caller sets the deadline.
    pub(crate) async fn check(&self) -> Result<(), SendError> {
        let log = OutsideCallLog::start(format!("{}:{}", self.host, self.port), "http check");
        let result = contain_async(self.handshake()).await?;
        log.finish(result.as_ref().map(|()| "ok"));
        result
    }

    async fn handshake(&self) -> Result<(), SendError> {
        let stream = self.connect().await.map_err(SendError::Unreachable)?;
        let Some((tls, name)) = &self.tls else { return Ok(()) };
        let mut stream = tls.connect(name.clone(), stream).await.map_err(SendError::Untrusted)?;
        match timeout(ALERT_TIMEOUT, stream.read_u8()).await {
            Ok(Err(error)) if demands_client_certificate(&error) => Err(SendError::Untrusted(error)),
            _ => Ok(()),
        }
    }

    async fn send_request(&self, request: Request<Full<Bytes>>) -> Result<StreamingResponse, SendError> {
        let stream = self.connect().await.map_err(SendError::Unreachable)?;
        let response = match &self.tls {
            None => connection::send_streaming(stream, request).await,
            Some((tls, name)) => {
                let stream = tls.connect(name.clone(), stream).await.map_err(SendError::Untrusted)?;
                connection::send_streaming(stream, request).await
            }
        };
        response.map_err(|error| {
            if demands_client_certificate(&error) {
                SendError::Untrusted(io::Error::other(error))
            } else {
                error.into()
            }
        })
    }
}

/// Connects to the first address of a host that accepts the connection.
pub(crate) async fn dial(host: &str, port: u16) -> io::Result<TcpStream> {
    dial_any((host, port)).await
}

pub(crate) async fn dial_any(server: impl ToSocketAddrs) -> io::Result<TcpStream> {
    let mut last_error = io::Error::new(io::ErrorKind::NotFound, "its host has no address");
    for address in lookup_host(server).await? {
        match timeout(CONNECT_TIMEOUT, TcpStream::connect(address)).await {
            Ok(Ok(stream)) => {
                stream.set_nodelay(true)?;
                return Ok(stream);
            }
            Ok(Err(error)) => last_error = error,
            Err(_) => last_error = io::ErrorKind::TimedOut.into(),
        }
    }
    Err(last_error)
}

/// Sets up TLS for a host whose certificate one of these CAs signed. Also names a protocol to the server, if
/// there is one (ALPN).
pub(crate) fn tls_connector(
    host: &str,
    roots: RootCertStore,
    protocol: Option<&str>,
) -> Result<(TlsConnector, ServerName<'static>), TrustError> {
    let to_error = |error: &dyn std::fmt::Display| TrustError::Tls(error.to_string());
    let name = ServerName::try_from(host.to_owned()).map_err(|error| to_error(&error))?;
    let mut config = rustls::ClientConfig::builder_with_provider(Arc::new(ring::default_provider()))
        .with_protocol_versions(&[&rustls::version::TLS13, &rustls::version::TLS12])
        .map_err(|error| to_error(&error))?
        .with_root_certificates(roots)
        .with_no_client_auth();
    config.alpn_protocols = protocol.map(|name| name.as_bytes().to_vec()).into_iter().collect();
    Ok((TlsConnector::from(Arc::new(config)), name))
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use rustls_pki_types::PrivateKeyDer;
    use tokio_rustls::TlsAcceptor;

    /// The TLS of a server whose certificate is for this name, and that certificate (PEM), which is its own
    /// CA.
    pub(crate) fn server_of(name: &str) -> (TlsAcceptor, String) {
        let own = rcgen::generate_simple_self_signed(vec![name.to_owned()]).unwrap();
        (acceptor(&own.cert, &own.signing_key), own.cert.pem())
    }

    pub(crate) fn acceptor(certificate: &rcgen::Certificate, key: &rcgen::KeyPair) -> TlsAcceptor {
        let key = PrivateKeyDer::try_from(key.serialize_der()).unwrap();
        let config = rustls::ServerConfig::builder_with_provider(Arc::new(ring::default_provider()))
            .with_safe_default_protocol_versions()
            .unwrap()
            .with_no_client_auth()
            .with_single_cert(vec![certificate.der().clone()], key)
            .unwrap();
        TlsAcceptor::from(Arc::new(config))
    }
}
