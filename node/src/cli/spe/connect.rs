//! Connects to one server: host name, TCP, an optional proxy, TLS, one HTTP request. Each step leaves a note, and the
//! first step that fails returns its fault.

use super::report::{DiagnosisStage, Fault};
use crate::http::connection::ask;
use crate::http::tunnel;
use bytes::Bytes;
use http::{Request, Response};
use http_body_util::Full;
use passquorum_client::proxy::ProxyChoice;
use passquorum_client::target_url::TargetUrl;
use passquorum_text::CertificateFile;
use rustls::client::WebPkiServerVerifier;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::crypto::ring;
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::{CertificateError, ClientConfig, DigitallySignedStruct, Error, RootCertStore, SignatureScheme};
use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use x509_parser::prelude::{FromDer as _, GeneralName, X509Certificate};

/// The time limit of each step.
const STEP_TIMEOUT: Duration = Duration::from_secs(8);

/// What each step found.
pub(super) type StageNotes = Vec<(DiagnosisStage, String)>;

/// Why the connection failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct ConnectError {
    pub(super) stage: DiagnosisStage,
    pub(super) fault: Fault,
    pub(super) saw: String,
}

fn problem(stage: DiagnosisStage, fault: Fault, saw: impl Into<String>) -> ConnectError {
    ConnectError { stage, fault, saw: saw.into() }
}

trait AsyncStream: AsyncRead + AsyncWrite + Unpin + Send {}
impl<T: AsyncRead + AsyncWrite + Unpin + Send> AsyncStream for T {}

/// Verifies servers with the authorities that the client trusts.
pub(super) struct DiagnosisClient {
    verifier: Arc<WebPkiServerVerifier>,
}

impl DiagnosisClient {
    /// Takes the authorities that the client's machine trusts, as PEM.
    pub(super) fn new(authorities: &str) -> Result<Self, String> {
        let mut roots = RootCertStore::empty();
        let read = CertificateFile::read(authorities.as_bytes()).map_err(|error| error.to_string())?;
        // The system's collection contains some certificates that cannot be used. The others still can.
        roots.add_parsable_certificates(read.der.into_iter().map(CertificateDer::from));
        let provider = Arc::new(ring::default_provider());
        let built = WebPkiServerVerifier::builder_with_provider(Arc::new(roots), provider).build();
        built.map(|verifier| Self { verifier }).map_err(|error| error.to_string())
    }

    /// Requests a page and reads all of it.
    pub(super) async fn get(
        &self,
        target: &TargetUrl,
        way: &ProxyChoice,
        notes: &mut StageNotes,
    ) -> Result<Response<Bytes>, ConnectError> {
        let stream = self.connect(target, way, notes).await?;
        let request = Request::get(&target.path)
            .header(http::header::HOST, target.authority())
            .header(http::header::USER_AGENT, concat!("passquorum-spe-diagnose/", env!("CARGO_PKG_VERSION")))
            .header(http::header::ACCEPT, "text/html, */*")
            .body(Full::new(Bytes::new()))
            .map_err(|error| problem(DiagnosisStage::Page, Fault::UrlInvalid, error.to_string()))?;
        match tokio::time::timeout(STEP_TIMEOUT, ask(stream, request)).await {
            Ok(Ok(answer)) => Ok(answer),
            Ok(Err(error)) => Err(problem(DiagnosisStage::Page, Fault::NoHttp, error.to_string())),
            Err(_) => Err(problem(DiagnosisStage::Page, Fault::NoHttp, "no answer in time")),
        }
    }

    async fn connect(
        &self,
        target: &TargetUrl,
        way: &ProxyChoice,
        notes: &mut StageNotes,
    ) -> Result<Box<dyn AsyncStream>, ConnectError> {
        let tcp = match way {
            ProxyChoice::Direct => {
                let at = resolve(&target.host, target.port)
                    .await
                    .map_err(|why| problem(DiagnosisStage::Name, Fault::NameUnresolved, why))?;
                notes
                    .push((DiagnosisStage::Name, format!("{} has the address {}", target.host, listed(&at))));
                let tcp = dial(&at)
                    .await
                    .map_err(|why| problem(DiagnosisStage::Connection, Fault::Unreachable, why))?;
                notes.push((DiagnosisStage::Connection, format!("port {} is open", target.port)));
                tcp
            }
            ProxyChoice::Proxy(host, port) => tunnel(host, *port, target, notes).await?,
        };
        if target.is_tls { Ok(Box::new(self.secure(tcp, target, notes).await?)) } else { Ok(Box::new(tcp)) }
    }

    async fn secure(
        &self,
        tcp: TcpStream,
        target: &TargetUrl,
        notes: &mut StageNotes,
    ) -> Result<tokio_rustls::client::TlsStream<TcpStream>, ConnectError> {
        let failed = |fault, saw: String| problem(DiagnosisStage::Certificate, fault, saw);
        let name = ServerName::try_from(target.host.clone())
            .map_err(|error| failed(Fault::UrlInvalid, error.to_string()))?;
        let witness =
            Arc::new(RecordingVerifier { inner: Arc::clone(&self.verifier), shown: Mutex::default() });
        let config = ClientConfig::builder_with_provider(Arc::new(ring::default_provider()))
            .with_safe_default_protocol_versions()
            .map_err(|error| failed(Fault::TlsFailed, error.to_string()))?
            .dangerous()
            .with_custom_certificate_verifier(Arc::<RecordingVerifier>::clone(&witness))
            .with_no_client_auth();
        let connecting = TlsConnector::from(Arc::new(config)).connect(name, tcp);
        let outcome = match tokio::time::timeout(STEP_TIMEOUT, connecting).await {
            Ok(outcome) => outcome,
            Err(late) => Err(late.into()),
        };
        let shown = witness.describe();
        match outcome {
            Ok(stream) => {
                notes.push((DiagnosisStage::Certificate, shown));
                Ok(stream)
            }
            Err(error) => {
                let (fault, why) = why_not(&error);
                Err(failed(fault, if shown.is_empty() { why } else { format!("{why}; {shown}") }))
            }
        }
    }
}

pub(super) async fn resolve(host: &str, port: u16) -> Result<Vec<SocketAddr>, String> {
    let looked_up = tokio::time::timeout(STEP_TIMEOUT, tokio::net::lookup_host((host, port))).await;
    let found: Vec<_> = match looked_up {
        Ok(Ok(found)) => found.collect(),
        Ok(Err(error)) => return Err(format!("{host} could not be resolved: {error}")),
        Err(_) => return Err(format!("{host} could not be resolved: no answer in time")),
    };
    if found.is_empty() { Err(format!("{host} has no address")) } else { Ok(found) }
}

fn listed(addresses: &[SocketAddr]) -> String {
    addresses.iter().map(|at| at.ip().to_string()).collect::<Vec<_>>().join(", ")
}

async fn dial(addresses: &[SocketAddr]) -> Result<TcpStream, String> {
    match tokio::time::timeout(STEP_TIMEOUT, TcpStream::connect(addresses)).await {
        Ok(Ok(tcp)) => Ok(tcp),
        Ok(Err(error)) => Err(format!("{}: {error}", listed(addresses))),
        Err(_) => Err(format!("{}: no answer in time", listed(addresses))),
    }
}

/// Sends `CONNECT` (RFC 9110, 9.3.6) without an account at the proxy.
async fn tunnel(
    host: &str,
    port: u16,
    target: &TargetUrl,
    notes: &mut StageNotes,
) -> Result<TcpStream, ConnectError> {
    let unreachable = |why: String| {
        problem(DiagnosisStage::Proxy, Fault::ProxyUnreachable, format!("{host}:{port}: {why}"))
    };
    let at = resolve(host, port).await.map_err(unreachable)?;
    let mut tcp = dial(&at).await.map_err(unreachable)?;
    let to = target.authority();
    let exchange = tunnel::connect(&mut tcp, &to, "");
    let answer = match tokio::time::timeout(STEP_TIMEOUT, exchange).await {
        Ok(answer) => answer.map_err(|error| unreachable(error.to_string()))?,
        Err(_) => return Err(unreachable("no answer in time".to_owned())),
    };
    if let Some((fault, saw)) = refusal(&answer, &format!("{host}:{port}"), &to) {
        return Err(problem(DiagnosisStage::Proxy, fault, saw));
    }
    notes.push((DiagnosisStage::Proxy, format!("{host}:{port} connects to {to} and resolves its name")));
    Ok(tcp)
}

/// Why the proxy does not connect, by the head of its answer.
pub(crate) fn refusal(head: &str, proxy: &str, to: &str) -> Option<(Fault, String)> {
    let mut lines = head.lines();
    let first = lines.next().unwrap_or_default();
    Some(match first.split_whitespace().nth(1) {
        Some(status) if status.starts_with('2') => return None,
        Some("407") => {
            let schemes: Vec<_> = lines
                .filter_map(|line| line.split_once(':'))
                .filter(|(name, _)| name.eq_ignore_ascii_case("proxy-authenticate"))
                .filter_map(|(_, value)| value.split_whitespace().next())
                .collect();
            let asks = if schemes.is_empty() { String::new() } else { format!(" ({})", schemes.join(", ")) };
            (
                Fault::ProxyAuthentication,
                format!("{proxy} requires a sign-in{asks} before it connects to {to}"),
            )
        }
        Some(_) => (Fault::ProxyRefused, format!("{proxy} answers {first:?} for {to}")),
        None => (Fault::ProxyUnreachable, format!("{proxy}: its answer is not that of a proxy")),
    })
}

fn why_not(error: &io::Error) -> (Fault, String) {
    let rustls = error.get_ref().and_then(|inner| inner.downcast_ref::<Error>());
    let fault = match rustls {
        Some(Error::InvalidCertificate(why)) => match why {
            CertificateError::Expired | CertificateError::ExpiredContext { .. } => Fault::CertificateExpired,
            CertificateError::NotValidYet | CertificateError::NotValidYetContext { .. } => {
                Fault::CertificateNotYetValid
            }
            CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. } => {
                Fault::CertificateWrongName
            }
            // A bad signature means that the client trusts a different authority of the same name.
            CertificateError::UnknownIssuer | CertificateError::BadSignature => {
                Fault::CertificateUnknownAuthority
            }
            _ => Fault::CertificateRefused,
        },
        _ => Fault::TlsFailed,
    };
    (fault, error.to_string())
}

/// Verifies as any client does, and keeps the certificates, so that the report can describe refused ones too.
#[derive(Debug)]
struct RecordingVerifier {
    inner: Arc<WebPkiServerVerifier>,
    shown: Mutex<Vec<CertificateDer<'static>>>,
}

impl RecordingVerifier {
    fn describe(&self) -> String {
        let shown = self.shown.lock().unwrap_or_else(PoisonError::into_inner);
        let Some(Ok((_, first))) = shown.first().map(|der| X509Certificate::from_der(der)) else {
            return String::new();
        };
        let names = first.subject_alternative_name().ok().flatten().map(|extension| {
            let names = extension.value.general_names.iter().filter_map(|name| match name {
                GeneralName::DNSName(name) => Some((*name).to_owned()),
                GeneralName::IPAddress(bytes) => Some(address(bytes)),
                _ => None,
            });
            names.collect::<Vec<_>>().join(", ")
        });
        let validity = first.validity();
        let rest = shown.len().saturating_sub(1);
        format!(
            "the certificate names {}, is valid from {} to {}, was issued by {}, and the server sent {rest} more certificates",
            names.filter(|names| !names.is_empty()).unwrap_or_else(|| "no host".to_owned()),
            validity.not_before,
            validity.not_after,
            first.issuer(),
        )
    }
}

fn address(bytes: &[u8]) -> String {
    if let Ok(four) = <[u8; 4]>::try_from(bytes) {
        return std::net::Ipv4Addr::from(four).to_string();
    }
    <[u8; 16]>::try_from(bytes)
        .map_or_else(|_| "?".to_owned(), |all| std::net::Ipv6Addr::from(all).to_string())
}

impl ServerCertVerifier for RecordingVerifier {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        server_name: &ServerName<'_>,
        ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let all = std::iter::once(end_entity).chain(intermediates).map(|one| one.clone().into_owned());
        *self.shown.lock().unwrap_or_else(PoisonError::into_inner) = all.collect();
        self.inner.verify_server_cert(end_entity, intermediates, server_name, ocsp_response, now)
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.inner.verify_tls12_signature(message, certificate, signature)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.inner.verify_tls13_signature(message, certificate, signature)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.inner.supported_verify_schemes()
    }
}
