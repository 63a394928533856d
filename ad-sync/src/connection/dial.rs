//! Reaches a server over TLS, from the start or by StartTLS. Nothing else is ever sent in clear.

use super::dns::DnsResolver;
use super::tls::{classify_tls, expiry_of};
use super::{RESPONSE_TIMEOUT, ber, client_auth, guard};
use ldap3::{Ldap, LdapConnAsync, LdapConnSettings, LdapError, LdapResult, StdStream};
use passquorum_containment::contain_async;
use passquorum_domain::directory::ControllerAddress;
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::tls_failure::TlsFailure;
use rustls::ClientConfig;
use rustls::pki_types::ServerName;
use std::io;
use std::pin::Pin;
use std::sync::{Arc, OnceLock};
use std::task::{Context, Poll};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite, AsyncWriteExt as _, ReadBuf};
use tokio::net::TcpStream;
use tokio::time::Instant;
use tokio_rustls::TlsConnector;

/// The time limit for TCP, the one for StartTLS, and the one for the TLS handshake.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(4);
const START_TLS_PROBE_TIMEOUT: Duration = Duration::from_secs(1);
const LDAPS_PORT: u16 = 636;
/// The extended request StartTLS with message id 1 (RFC 4511, 4.14.1).
const START_TLS_REQUEST: &[u8] = b"\x30\x1d\x02\x01\x01\x77\x18\x80\x161.3.6.1.4.1.1466.20037";

/// Why a connection failed.
#[derive(Debug)]
pub(crate) enum LdapConnectError {
    /// No program listens there, or it did not answer in time.
    Unreachable(String),
    /// A program listens there, but TLS failed: the reason, and the TLS library's message.
    Tls(TlsFailure, String),
    /// The controller refused the access account.
    BindRefused(LdapResult),
    /// The server answers, but cannot serve this connection.
    Unsuitable(DirectoryErrorKind),
}

pub(crate) struct UnboundConnection {
    pub(super) ldap: Ldap,
    pub(crate) certificate_expires: Option<Timestamp>,
    /// Whether the bind carries the password policy control.
    pub(crate) wants_policy_errors: bool,
    is_certificate_requested: bool,
    alert: Arc<OnceLock<String>>,
}

impl UnboundConnection {
    pub(super) fn unanswered(&self, request: &str, sent_at: Instant) -> LdapConnectError {
        let text = format!("{request} was not answered");
        match self.alert.get() {
            Some(alert) => LdapConnectError::Tls(TlsFailure::ClientCertificate, alert.clone()),
            None if self.is_certificate_requested && sent_at.elapsed() < RESPONSE_TIMEOUT => {
                LdapConnectError::Tls(TlsFailure::ClosedAfterCertificateRequest, text)
            }
            None => LdapConnectError::Unreachable(text),
        }
    }
}

/// Notes the demand for a client certificate. In TLS 1.3 it arrives after this side has finished the handshake.
struct AlertReader<R> {
    reader: R,
    alert: Arc<OnceLock<String>>,
}

impl<R: AsyncRead + Unpin> AsyncRead for AlertReader<R> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let polled = Pin::new(&mut self.reader).poll_read(context, buffer);
        if let Poll::Ready(Err(error)) = &polled
            && classify_tls(error) == Some(TlsFailure::ClientCertificate)
        {
            self.alert.get_or_init(|| error.to_string());
        }
        polled
    }
}

pub(crate) async fn connect(
    address: &ControllerAddress,
    resolver: &DnsResolver,
    tls: &Arc<ClientConfig>,
) -> Result<UnboundConnection, LdapConnectError> {
    let unreachable = |cause: io::Error| LdapConnectError::Unreachable(cause.to_string());
    let stream = tokio::time::timeout(CONNECT_TIMEOUT, resolver.connect(address)).await;
    let mut stream = stream.map_err(|elapsed| unreachable(elapsed.into()))?.map_err(unreachable)?;
    if address.starts_tls() {
        let agreed = tokio::time::timeout(CONNECT_TIMEOUT, start_tls(&mut stream)).await;
        if !agreed.map_err(|elapsed| unreachable(elapsed.into()))?.map_err(unreachable)? {
            return Err(LdapConnectError::Unsuitable(DirectoryErrorKind::NoStartTls));
        }
    }
    let server_name = ServerName::try_from(address.certificate_name().to_owned())
        .map_err(|_| LdapConnectError::Unreachable("no certificate can be for this name".to_owned()))?;
    let handshake = TlsConnector::from(Arc::clone(tls)).connect(server_name, stream);
    let observed = tokio::time::timeout(CONNECT_TIMEOUT, client_auth::observe(Box::pin(handshake))).await;
    let (stream, is_certificate_requested) = observed.map_err(|elapsed| unreachable(elapsed.into()))?;
    let stream = match stream {
        Ok(stream) => stream,
        Err(error) => {
            let failure = match classify_tls(&error).unwrap_or(TlsFailure::Other) {
                // The server chooses the cipher suite before it asks for a certificate.
                TlsFailure::Reset | TlsFailure::NoCommonCipher if is_certificate_requested => {
                    TlsFailure::ClosedAfterCertificateRequest
                }
                TlsFailure::Reset if expects_start_tls(address, resolver).await => TlsFailure::NotTls,
                failure => failure,
            };
            return Err(LdapConnectError::Tls(failure, error.to_string()));
        }
    };
    let certificate = stream.get_ref().1.peer_certificates().and_then(|chain| chain.first());
    let certificate_expires = certificate.and_then(|certificate| expiry_of(certificate));
    let alert = Arc::new(OnceLock::new());
    let (reader, writer) = tokio::io::split(stream);
    let stream = tokio::io::join(AlertReader { reader, alert: Arc::clone(&alert) }, writer);
    let ldap =
        spawn_client(stream).await.map_err(|error| LdapConnectError::Unreachable(error.to_string()))?;
    Ok(UnboundConnection {
        ldap,
        certificate_expires,
        wants_policy_errors: false,
        is_certificate_requested,
        alert,
    })
}

/// A port for StartTLS closes the connection when TLS begins at once, as a server without a certificate does.
async fn expects_start_tls(address: &ControllerAddress, resolver: &DnsResolver) -> bool {
    if address.starts_tls() || address.port() == LDAPS_PORT {
        return false;
    }
    let probe = async { start_tls(&mut resolver.connect(address).await?).await };
    matches!(tokio::time::timeout(START_TLS_PROBE_TIMEOUT, probe).await, Ok(Ok(true)))
}

pub(super) async fn spawn_client(
    controller: impl AsyncRead + AsyncWrite + Send + 'static,
) -> Result<Ldap, LdapError> {
    let settings = LdapConnSettings::new().set_std_stream(StdStream::Unix(guard::start(controller)?));
    let (driver, ldap) = LdapConnAsync::with_settings(settings, "ldapi:///").await?;
    // The task ends when the last handle is dropped or the controller closes the connection. The handles notice the
    // latter themselves.
    tokio::spawn(contain_async(async move { driver.drive().await.ok() }));
    Ok(ldap)
}

/// Whether the server agrees. It reads no byte beyond the answer, so that nothing sent in clear counts as protected.
async fn start_tls(stream: &mut TcpStream) -> io::Result<bool> {
    stream.write_all(START_TLS_REQUEST).await?;
    Ok(ber::is_start_tls_success(&guard::read_short_message(stream).await?))
}
