//! The client side of joining: connects to a voter over TLS, and verifies it with the pin in the token before it
//! sends any secret.
//!
//! The server must present its certificate together with that of the realm CA. The token pins the CA's
//! key, and this key must have signed the server's certificate. The certificate must name a voter of the realm, so
//! that the host of a learner cannot collect tokens.

use crate::config::SiteUrl;
use crate::http::connection::{HttpRequestError, send_request};
use crate::keys::ca::pin_of;
use crate::keys::site_tls::JOIN_SERVER_NAME;
use crate::keys::token::JoinTokenText;
use bytes::Bytes;
use http::Request;
use http_body_util::Full;
use passquorum_domain::ports::{JoinGrant, JoinRequest, SUPPORTED_LEVEL_HEADER};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_raft::net::{BoxStream, Net as _, TcpNet};
use passquorum_raft::{PeerIdentity, PeerTls};
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::verify_server_cert_signed_by_trust_anchor;
use rustls::crypto::{CryptoProvider, ring, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{CertificateError, DigitallySignedStruct, RootCertStore, SignatureScheme};
use std::io;
use std::sync::Arc;
use std::time::Duration;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;
use zeroize::Zeroizing;

const JOIN_TIMEOUT: Duration = Duration::from_secs(30);

/// Why the node could not join.
#[derive(Debug, thiserror::Error)]
pub(crate) enum JoinError {
    #[error("{server} cannot be reached: {source}")]
    Unreachable { server: String, source: io::Error },
    /// The server is not a voter of the token's realm. Nothing was sent.
    #[error(
        "{server} did not prove that it is a voter of the realm that created the token; nothing was sent: {source}"
    )]
    Untrusted { server: String, source: io::Error },
    /// The token was sent, but no answer came.
    #[error("{0} did not answer in time")]
    Timeout(String),
    #[error(transparent)]
    Http(#[from] HttpRequestError),
    #[error("{0}")]
    Refused(crate::cli::client::ApiProblem),
    #[error("{0} sent an answer that this program cannot read")]
    InvalidResponse(String),
}

/// Sends the token to a voter and returns what the voter grants.
pub(crate) async fn join(
    server: &SiteUrl,
    token: &JoinTokenText,
    request: &JoinRequest,
) -> Result<JoinGrant, JoinError> {
    let name = server.authority();
    let exchange = async {
        let stream = connect(server, token).await?;
        let invalid_response = || JoinError::InvalidResponse(name.clone());
        let body = Zeroizing::new(serde_json::to_vec(request).map_err(|_| invalid_response())?);
        let request = Request::post("/api/v1/join")
            .header(http::header::HOST, &name)
            .header(http::header::CONTENT_TYPE, "application/json")
            .header(SUPPORTED_LEVEL_HEADER, FeatureLevel::CURRENT.number())
            .body(Full::new(Bytes::copy_from_slice(&body)))
            .map_err(|_| invalid_response())?;
        let response = send_request(stream, request).await?;
        if response.status().is_success() {
            serde_json::from_slice(response.body()).map_err(|_| invalid_response())
        } else {
            Err(JoinError::Refused(crate::cli::client::ApiProblem::from_response(
                response.status(),
                response.body(),
            )))
        }
    };
    tokio::time::timeout(JOIN_TIMEOUT, exchange)
        .await
        .unwrap_or_else(|_| Err(JoinError::Timeout(name.clone())))
}

/// The voter that answers at a site. The token's secret is not sent.
pub(crate) async fn identify(server: &SiteUrl, token: &JoinTokenText) -> Result<PeerIdentity, JoinError> {
    let stream = tokio::time::timeout(JOIN_TIMEOUT, connect(server, token))
        .await
        .map_err(|elapsed| JoinError::Unreachable { server: server.authority(), source: elapsed.into() })??;
    let certificate = stream.get_ref().1.peer_certificates().and_then(|chain| chain.first());
    certificate
        .and_then(|certificate| PeerIdentity::from_certificate(certificate).ok())
        .ok_or_else(|| JoinError::InvalidResponse(server.authority()))
}

async fn connect(server: &SiteUrl, token: &JoinTokenText) -> Result<TlsStream<BoxStream>, JoinError> {
    let name = server.authority();
    let unreachable = |source| JoinError::Unreachable { server: name.clone(), source };
    let tcp = TcpNet.dial(&name).await.map_err(unreachable)?;
    let untrusted = |source| JoinError::Untrusted { server: name.clone(), source };
    let connector =
        TlsConnector::from(pinned_tls_config(token.pin).map_err(|e| untrusted(io::Error::other(e)))?);
    let sni = ServerName::try_from(JOIN_SERVER_NAME).map_err(|e| untrusted(io::Error::other(e)))?;
    connector.connect(sni, tcp).await.map_err(untrusted)
}

fn pinned_tls_config(pin: [u8; 32]) -> Result<Arc<rustls::ClientConfig>, rustls::Error> {
    let provider = Arc::new(ring::default_provider());
    let verifier = Arc::new(PinnedCaVerifier { pin, provider: Arc::clone(&provider) });
    let mut config = rustls::ClientConfig::builder_with_provider(provider)
        .with_protocol_versions(&[&rustls::version::TLS13])?
        .dangerous()
        .with_custom_certificate_verifier(verifier)
        .with_no_client_auth();
    config.alpn_protocols = vec![b"http/1.1".to_vec()];
    Ok(Arc::new(config))
}

#[derive(Debug)]
struct PinnedCaVerifier {
    pin: [u8; 32],
    provider: Arc<CryptoProvider>,
}

impl ServerCertVerifier for PinnedCaVerifier {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        _server_name: &ServerName<'_>,
        _ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        let refused = |error| rustls::Error::InvalidCertificate(error);
        let ca = intermediates
            .iter()
            .find(|certificate| pin_of(certificate).is_ok_and(|pin| pin == self.pin))
            .ok_or_else(|| refused(CertificateError::UnknownIssuer))?;
        let mut roots = RootCertStore::empty();
        roots.add(ca.clone().into_owned())?;
        let parsed = ParsedCertificate::try_from(end_entity)?;
        let algorithms = self.provider.signature_verification_algorithms.all;
        PeerTls::verify_ignoring_not_before(now, |now| {
            verify_server_cert_signed_by_trust_anchor(&parsed, &roots, &[], now, algorithms)
        })?;
        match PeerIdentity::from_certificate(end_entity) {
            Ok(identity) if identity.role == NodeRole::Voter => Ok(ServerCertVerified::assertion()),
            _ => Err(refused(CertificateError::InvalidPurpose)),
        }
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        let algorithms = &self.provider.signature_verification_algorithms;
        verify_tls12_signature(message, certificate, signature, algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        let algorithms = &self.provider.signature_verification_algorithms;
        verify_tls13_signature(message, certificate, signature, algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.provider.signature_verification_algorithms.supported_schemes()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::keys::ca::{CertificateAuthority, NewCa, ValidityPeriod, pin_of_pem, signing_request};
    use passquorum_domain::types::ids::{NodeId, RealmId};
    use passquorum_domain::types::time::{Span, Timestamp};
    use rustls_pki_types::pem::PemObject as _;

    const NOW: Timestamp = Timestamp(1_800_000_000_000);

    fn der(pem: &str) -> CertificateDer<'static> {
        CertificateDer::from_pem_slice(pem.as_bytes()).unwrap()
    }

    fn chain(role: NodeRole) -> (CertificateDer<'static>, String) {
        let realm = RealmId(uuid::Uuid::from_u128(1));
        let new = NewCa::create(realm, NOW).unwrap();
        let ca = CertificateAuthority::open(&new.certificate, &new.key).unwrap();
        let csr = signing_request(&rcgen::KeyPair::generate().unwrap()).unwrap();
        let identity = PeerIdentity { realm, epoch: 1, node: NodeId(1), role };
        (
            der(&ca
                .sign(&csr, &identity, &[], [1; 16], ValidityPeriod::with_lifetime(NOW, Span::hours(24)))
                .unwrap()),
            new.certificate,
        )
    }

    fn verify(pin: [u8; 32], end: &CertificateDer<'_>, rest: &[CertificateDer<'_>]) -> bool {
        verify_at(NOW, pin, end, rest)
    }

    fn verify_at(
        now: Timestamp,
        pin: [u8; 32],
        end: &CertificateDer<'_>,
        rest: &[CertificateDer<'_>],
    ) -> bool {
        let verifier = PinnedCaVerifier { pin, provider: Arc::new(ring::default_provider()) };
        let name = ServerName::try_from(JOIN_SERVER_NAME).unwrap();
        let now = UnixTime::since_unix_epoch(Duration::from_millis(now.0));
        verifier.verify_server_cert(end, rest, &name, &[], now).is_ok()
    }

    #[test]
    fn token_goes_only_to_voters_under_the_pinned_ca() {
        let (voter, ca) = chain(NodeRole::Voter);
        let pin = pin_of_pem(&ca).unwrap();
        let rest = [der(&ca)];
        assert!(verify(pin, &voter, &rest));
        assert!(verify_at(Timestamp(0), pin, &voter, &rest), "the voter's clock was ahead");
        assert!(!verify_at(NOW.plus(Span::hours(25)), pin, &voter, &rest), "it has ended");
        assert!(!verify([0; 32], &voter, &rest), "another pin");
        assert!(!verify(pin, &voter, &[]), "the authority is not presented");
        let (foreign_chain, other) = chain(NodeRole::Voter);
        assert!(!verify(pin, &foreign_chain, &[der(&other)]), "another realm");
        assert!(!verify(pin, &foreign_chain, &[der(&ca)]), "not signed by the authority it presents");
        let (dmz, ca) = chain(NodeRole::DmzLearner);
        assert!(!verify(pin_of_pem(&ca).unwrap(), &dmz, &[der(&ca)]), "not a voter");
    }
}
