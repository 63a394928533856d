//! Connects to one server: host name, TCP, an optional proxy, TLS, one HTTP request. Each step leaves a note, and the
//! first step that fails returns its fault.

use super::report::{DiagnosisStage, Fault};
use crate::http::connection::send_request;
use crate::http::tunnel;
use bytes::Bytes;
use http::{Request, Response};
use http_body_util::Full;
use passquorum_client::proxy::ProxyChoice;
use passquorum_client::target_url::TargetUrl;
use passquorum_domain::types::certificates::CertificateFile;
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
    pub(super) detail: String,
}

fn connect_error(stage: DiagnosisStage, fault: Fault, detail: impl Into<String>) -> ConnectError {
    ConnectError { stage, fault, detail: detail.into() }
}

trait AsyncStream: AsyncRead + AsyncWrite + Unpin + Send {}
impl<T: AsyncRead + AsyncWrite + Unpin + Send> AsyncStream for T {}

/// Verifies servers with the CAs that the client trusts.
pub(super) struct DiagnosisClient {
    verifier: Arc<WebPkiServerVerifier>,
}

impl DiagnosisClient {
    /// Takes the CAs that the client's machine trusts, as PEM.
    pub(super) fn new(ca_pem: &str) -> Result<Self, String> {
        let mut roots = RootCertStore::empty();
        let certificates = CertificateFile::parse(ca_pem.as_bytes()).map_err(|error| error.to_string())?;
        // The system's collection contains some certificates that cannot be used. The others still can.
        roots.add_parsable_certificates(certificates.der.into_iter().map(CertificateDer::from));
        let provider = Arc::new(ring::default_provider());
        let built = WebPkiServerVerifier::builder_with_provider(Arc::new(roots), provider).build();
        built.map(|verifier| Self { verifier }).map_err(|error| error.to_string())
    }

    /// Requests a page and reads all of it.
    pub(super) async fn get(
        &self,
        target: &TargetUrl,
        route: &ProxyChoice,
        notes: &mut StageNotes,
    ) -> Result<Response<Bytes>, ConnectError> {
        let stream = self.connect(target, route, notes).await?;
        let request = Request::get(&target.path)
            .header(http::header::HOST, target.authority())
            .header(http::header::USER_AGENT, concat!("passquorum-spe-diagnose/", env!("CARGO_PKG_VERSION")))
            .header(http::header::ACCEPT, "text/html, */*")
            .body(Full::new(Bytes::new()))
            .map_err(|error| connect_error(DiagnosisStage::Page, Fault::UrlInvalid, error.to_string()))?;
        match tokio::time::timeout(STEP_TIMEOUT, send_request(stream, request)).await {
            Ok(Ok(response)) => Ok(response),
            Ok(Err(error)) => Err(connect_error(DiagnosisStage::Page, Fault::NoHttp, error.to_string())),
            Err(_) => Err(connect_error(DiagnosisStage::Page, Fault::NoHttp, "no answer in time")),
        }
    }

    async fn connect(
        &self,
        target: &TargetUrl,
        route: &ProxyChoice,
        notes: &mut StageNotes,
    ) -> Result<Box<dyn AsyncStream>, ConnectError> {
        let tcp = match route {
            ProxyChoice::Direct => {
                let addresses = resolve(&target.host, target.port)
                    .await
                    .map_err(|reason| connect_error(DiagnosisStage::Name, Fault::NameUnresolved, reason))?;
                notes.push((
                    DiagnosisStage::Name,
                    format!("{} has the address {}", target.host, format_addresses(&addresses)),
                ));
                let tcp = dial(&addresses).await.map_err(|reason| {
                    connect_error(DiagnosisStage::Connection, Fault::Unreachable, reason)
                })?;
                notes.push((DiagnosisStage::Connection, format!("port {} is open", target.port)));
                tcp
            }
            ProxyChoice::Proxy(host, port) => open_tunnel(host, *port, target, notes).await?,
        };
        if target.is_tls {
            Ok(Box::new(self.tls_handshake(tcp, target, notes).await?))
        } else {
            Ok(Box::new(tcp))
        }
    }

    async fn tls_handshake(
        &self,
        tcp: TcpStream,
        target: &TargetUrl,
        notes: &mut StageNotes,
    ) -> Result<tokio_rustls::client::TlsStream<TcpStream>, ConnectError> {
        let failed = |fault, detail: String| connect_error(DiagnosisStage::Certificate, fault, detail);
        let name = ServerName::try_from(target.host.clone())
            .map_err(|error| failed(Fault::UrlInvalid, error.to_string()))?;
        let recorder =
            Arc::new(RecordingVerifier { inner: Arc::clone(&self.verifier), chain: Mutex::default() });
        let config = ClientConfig::builder_with_provider(Arc::new(ring::default_provider()))
            .with_safe_default_protocol_versions()
            .map_err(|error| failed(Fault::TlsFailed, error.to_string()))?
            .dangerous()
            .with_custom_certificate_verifier(Arc::<RecordingVerifier>::clone(&recorder))
            .with_no_client_auth();
        let connecting = TlsConnector::from(Arc::new(config)).connect(name, tcp);
        let outcome = match tokio::time::timeout(STEP_TIMEOUT, connecting).await {
            Ok(outcome) => outcome,
            Err(elapsed) => Err(elapsed.into()),
        };
        let description = recorder.describe();
        match outcome {
            Ok(stream) => {
                notes.push((DiagnosisStage::Certificate, description));
                Ok(stream)
            }
            Err(error) => {
                let (fault, reason) = classify_tls_error(&error);
                Err(failed(
                    fault,
                    if description.is_empty() { reason } else { format!("{reason}; {description}") },
                ))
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

fn format_addresses(addresses: &[SocketAddr]) -> String {
    addresses.iter().map(|address| address.ip().to_string()).collect::<Vec<_>>().join(", ")
}

async fn dial(addresses: &[SocketAddr]) -> Result<TcpStream, String> {
    match tokio::time::timeout(STEP_TIMEOUT, TcpStream::connect(addresses)).await {
        Ok(Ok(tcp)) => Ok(tcp),
        Ok(Err(error)) => Err(format!("{}: {error}", format_addresses(addresses))),
        Err(_) => Err(format!("{}: no answer in time", format_addresses(addresses))),
    }
}

/// Sends `CONNECT` (RFC 9110, 9.3.6) without an account at the proxy.
async fn open_tunnel(
    host: &str,
    port: u16,
    target: &TargetUrl,
    notes: &mut StageNotes,
) -> Result<TcpStream, ConnectError> {
    let unreachable = |reason: String| {
        connect_error(DiagnosisStage::Proxy, Fault::ProxyUnreachable, format!("{host}:{port}: {reason}"))
    };
    let addresses = resolve(host, port).await.map_err(unreachable)?;
    let mut tcp = dial(&addresses).await.map_err(unreachable)?;
    let destination = target.authority();
    let exchange = tunnel::send_connect(&mut tcp, &destination, "");
    let response = match tokio::time::timeout(STEP_TIMEOUT, exchange).await {
        Ok(response) => response.map_err(|error| unreachable(error.to_string()))?,
        Err(_) => return Err(unreachable("no answer in time".to_owned())),
    };
    if let Some((fault, detail)) = parse_proxy_refusal(&response, &format!("{host}:{port}"), &destination) {
        return Err(connect_error(DiagnosisStage::Proxy, fault, detail));
    }
    notes.push((
        DiagnosisStage::Proxy,
        format!("{host}:{port} connects to {destination} and resolves its name"),
    ));
    Ok(tcp)
}

/// Why the proxy does not connect, by the head of its answer.
pub(crate) fn parse_proxy_refusal(head: &str, proxy: &str, destination: &str) -> Option<(Fault, String)> {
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
            let scheme_list =
                if schemes.is_empty() { String::new() } else { format!(" ({})", schemes.join(", ")) };
            (
                Fault::ProxyAuthentication,
                format!("{proxy} requires a sign-in{scheme_list} before it connects to {destination}"),
            )
        }
        Some(_) => (Fault::ProxyRefused, format!("{proxy} answers {first:?} for {destination}")),
        None => (Fault::ProxyUnreachable, format!("{proxy}: its answer is not that of a proxy")),
    })
}

fn classify_tls_error(error: &io::Error) -> (Fault, String) {
    let rustls = error.get_ref().and_then(|inner| inner.downcast_ref::<Error>());
    let fault = match rustls {
        Some(Error::InvalidCertificate(reason)) => match reason {
            CertificateError::Expired | CertificateError::ExpiredContext { .. } => Fault::CertificateExpired,
            CertificateError::NotValidYet | CertificateError::NotValidYetContext { .. } => {
                Fault::CertificateNotYetValid
            }
            CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. } => {
                Fault::CertificateWrongName
            }
            // A bad signature means that the client trusts a different CA of the same name.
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
    chain: Mutex<Vec<CertificateDer<'static>>>,
}

impl RecordingVerifier {
    fn describe(&self) -> String {
        let chain = self.chain.lock().unwrap_or_else(PoisonError::into_inner);
        let Some(Ok((_, first))) = chain.first().map(|der| X509Certificate::from_der(der)) else {
            return String::new();
        };
        let names = first.subject_alternative_name().ok().flatten().map(|extension| {
            let names = extension.value.general_names.iter().filter_map(|name| match name {
                GeneralName::DNSName(name) => Some((*name).to_owned()),
                GeneralName::IPAddress(bytes) => Some(format_ip(bytes)),
                _ => None,
            });
            names.collect::<Vec<_>>().join(", ")
        });
        let validity = first.validity();
        let rest = chain.len().saturating_sub(1);
        format!(
            "the certificate names {}, is valid from {} to {}, was issued by {}, and the server sent {rest} more certificates",
            names.filter(|names| !names.is_empty()).unwrap_or_else(|| "no host".to_owned()),
            validity.not_before,
            validity.not_after,
            first.issuer(),
        )
    }
}

fn format_ip(bytes: &[u8]) -> String {
    if let Ok(octets) = <[u8; 4]>::try_from(bytes) {
        return std::net::Ipv4Addr::from(octets).to_string();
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
        let all = std::iter::once(end_entity)
            .chain(intermediates)
            .map(|certificate| certificate.clone().into_owned());
        *self.chain.lock().unwrap_or_else(PoisonError::into_inner) = all.collect();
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
