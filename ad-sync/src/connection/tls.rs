//! The TLS client configuration of a domain connection. A controller's certificate must be one of the connection's, or be
//! signed by one; the machine's trust store is not used.

mod p521;

use passquorum_domain::types::certificates::{CertificateFile, ParseCertificateError};
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::tls_failure::TlsFailure;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::crypto::{WebPkiSupportedAlgorithms, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{
    CertificateError, ClientConfig, DigitallySignedStruct, InvalidMessage, OtherError, RootCertStore,
    SignatureScheme,
};
use std::io;
use std::sync::{Arc, OnceLock};
use x509_parser::parse_x509_certificate;
use x509_parser::public_key::PublicKey;

const MIN_RSA_BYTES: usize = 2048 / 8;

/// Why the CAs cannot be used.
#[derive(Debug, thiserror::Error)]
pub(crate) enum LdapTlsConfigError {
    /// The text is not PEM, or a certificate in it is damaged.
    #[error("the trusted CAs are not valid PEM certificates")]
    NotCertificates,
    /// The text contains no certificate.
    #[error("the list of trusted CAs is empty")]
    Empty,
    /// The cryptography library refused its own defaults.
    #[error("TLS cannot be set up: {0}")]
    Setup(rustls::Error),
}

pub(crate) fn client_config(ca_pem: &str) -> Result<Arc<ClientConfig>, LdapTlsConfigError> {
    let mut roots = RootCertStore::empty();
    let file = match CertificateFile::parse(ca_pem.as_bytes()) {
        Err(ParseCertificateError::None) => return Err(LdapTlsConfigError::Empty),
        file => file.map_err(|_| LdapTlsConfigError::NotCertificates)?,
    };
    for certificate in &file.der {
        roots
            .add(CertificateDer::from(certificate.as_slice()))
            .map_err(|_| LdapTlsConfigError::NotCertificates)?;
    }
    build_config(TrustMode::Configured { roots, certificates: file.der }).map_err(LdapTlsConfigError::Setup)
}

/// The certificates that a server has presented, in DER.
pub type PresentedChain = Arc<OnceLock<Vec<Vec<u8>>>>;

/// Accepts any certificate and notes it. No credentials may go over such a connection.
pub fn unverified_config(presented: PresentedChain) -> Result<Arc<ClientConfig>, rustls::Error> {
    build_config(TrustMode::AcceptAny(presented))
}

#[must_use]
pub fn is_certified_for(certificate: &[u8], name: &str) -> bool {
    let certificate = CertificateDer::from(certificate);
    let parsed = ParsedCertificate::try_from(&certificate).ok().zip(ServerName::try_from(name).ok());
    parsed.is_some_and(|(certificate, name)| verify_server_name(&certificate, &name).is_ok())
}

fn build_config(trust: TrustMode) -> Result<Arc<ClientConfig>, rustls::Error> {
    let provider = Arc::new(p521::provider());
    let verifier = ControllerVerifier { trust, algorithms: provider.signature_verification_algorithms };
    let config = ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions()?;
    Ok(Arc::new(
        config.dangerous().with_custom_certificate_verifier(Arc::new(verifier)).with_no_client_auth(),
    ))
}

#[derive(Debug)]
enum TrustMode {
    Configured { roots: RootCertStore, certificates: Vec<Vec<u8>> },
    AcceptAny(PresentedChain),
}

#[derive(Debug)]
struct ControllerVerifier {
    trust: TrustMode,
    algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for ControllerVerifier {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        _: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        check_key_length(end_entity)?;
        match &self.trust {
            TrustMode::AcceptAny(presented) => {
                presented.get_or_init(|| {
                    std::iter::once(end_entity).chain(intermediates).map(|der| der.to_vec()).collect()
                });
            }
            TrustMode::Configured { roots, certificates } => {
                let parsed = ParsedCertificate::try_from(end_entity)?;
                let signed = verify_server_cert_signed_by_trust_anchor(
                    &parsed,
                    roots,
                    intermediates,
                    now,
                    self.algorithms.all,
                );
                // A certificate that is configured itself identifies its holder under any name, whoever signed it. The
                // dates are checked before the issuer.
                let is_pinned = certificates.iter().any(|pinned| pinned == end_entity.as_ref());
                match signed.as_ref().map_err(from_rustls_error) {
                    Ok(()) | Err(TlsFailure::UnknownCa | TlsFailure::WeakSignature) if is_pinned => {}
                    _ => signed.and_then(|()| verify_server_name(&parsed, name))?,
                }
            }
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        verify_tls12_signature(message, certificate, signature, &self.algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        verify_tls13_signature(message, certificate, signature, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}

/// The TLS library reports a short key as a bad signature, as it does a CA of the same name with another key.
fn check_key_length(certificate: &[u8]) -> Result<(), rustls::Error> {
    let Ok((_, parsed)) = parse_x509_certificate(certificate) else { return Ok(()) };
    let is_short =
        matches!(parsed.public_key().parsed(), Ok(PublicKey::RSA(key)) if key.modulus.len() < MIN_RSA_BYTES);
    if is_short {
        Err(CertificateError::Other(OtherError(Arc::new(TlsFailure::WeakKey))).into())
    } else {
        Ok(())
    }
}

pub(super) fn expiry_of(certificate: &[u8]) -> Option<Timestamp> {
    let (_, parsed) = parse_x509_certificate(certificate).ok()?;
    let seconds = u64::try_from(parsed.validity().not_after.timestamp()).ok()?;
    Some(Timestamp(seconds.saturating_mul(1000)))
}

/// Why a handshake failed; `None` if neither the error nor its sources concern TLS.
#[must_use]
pub fn classify_tls(error: &(dyn std::error::Error + 'static)) -> Option<TlsFailure> {
    use io::ErrorKind::{BrokenPipe, ConnectionAborted, ConnectionReset, UnexpectedEof};
    if let Some(error) = error.downcast_ref::<rustls::Error>() {
        return Some(from_rustls_error(error));
    }
    let Some(io_error) = error.downcast_ref::<io::Error>() else { return classify_tls(error.source()?) };
    if matches!(io_error.kind(), BrokenPipe | ConnectionAborted | ConnectionReset | UnexpectedEof) {
        return Some(TlsFailure::Reset);
    }
    // Its `source` skips the error that it wraps.
    classify_tls(io_error.get_ref()?)
}

fn from_rustls_error(error: &rustls::Error) -> TlsFailure {
    use rustls::AlertDescription::{
        BadCertificate, CertificateRequired, HandshakeFailure, InsufficientSecurity, ProtocolVersion,
    };
    match error {
        rustls::Error::InvalidCertificate(cause) => from_certificate_error(cause),
        rustls::Error::AlertReceived(BadCertificate | CertificateRequired) => TlsFailure::ClientCertificate,
        rustls::Error::AlertReceived(HandshakeFailure | InsufficientSecurity | ProtocolVersion)
        | rustls::Error::PeerIncompatible(_) => TlsFailure::NoCommonCipher,
        rustls::Error::InvalidMessage(
            InvalidMessage::InvalidContentType | InvalidMessage::UnknownProtocolVersion,
        ) => TlsFailure::NotTls,
        _ => TlsFailure::Other,
    }
}

fn from_certificate_error(error: &CertificateError) -> TlsFailure {
    use CertificateError as Cause;
    match error {
        Cause::UnknownIssuer
        | Cause::BadSignature
        | Cause::UnsupportedSignatureAlgorithmForPublicKeyContext { .. } => TlsFailure::UnknownCa,
        Cause::Expired | Cause::ExpiredContext { .. } => TlsFailure::Expired,
        Cause::NotValidYet | Cause::NotValidYetContext { .. } => TlsFailure::NotYetValid,
        Cause::NotValidForNameContext { presented, .. } if presented.is_empty() => {
            TlsFailure::NoAlternativeName
        }
        Cause::NotValidForName | Cause::NotValidForNameContext { .. } => TlsFailure::NameMismatch,
        Cause::UnsupportedSignatureAlgorithmContext { .. } => TlsFailure::WeakSignature,
        Cause::InvalidPurpose | Cause::InvalidPurposeContext { .. } => TlsFailure::WrongPurpose,
        // What `openssl req -x509` makes by default. rustls does not export this error's type.
        Cause::Other(other) if format!("{:?}", other.0) == "CaUsedAsEndEntity" => TlsFailure::UnknownCa,
        Cause::Other(other) => other.0.downcast_ref::<TlsFailure>().copied().unwrap_or(TlsFailure::Other),
        _ => TlsFailure::Other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    #[test]
    fn a_controllers_own_certificate_trusts_only_that_one_and_only_while_it_is_valid() {
        let mut authority = rcgen::CertificateParams::new(Vec::new()).unwrap();
        authority.distinguished_name.push(rcgen::DnType::CommonName, "CA");
        let authority = rcgen::Issuer::new(authority, rcgen::KeyPair::generate().unwrap());
        let issue = || {
            let mut end_entity = rcgen::CertificateParams::new(vec!["dc1.corp.example".to_owned()]).unwrap();
            end_entity.not_after = rcgen::date_time_ymd(2030, 1, 1);
            end_entity.signed_by(&rcgen::KeyPair::generate().unwrap(), &authority).unwrap().der().clone()
        };
        let confirmed = issue();
        let other = issue();
        let mut roots = RootCertStore::empty();
        roots.add(confirmed.clone()).unwrap();
        let trust = TrustMode::Configured { roots, certificates: vec![confirmed.to_vec()] };
        let verifier =
            ControllerVerifier { trust, algorithms: p521::provider().signature_verification_algorithms };
        let is_trusted = |certificate, seconds| {
            let now = UnixTime::since_unix_epoch(std::time::Duration::from_secs(seconds));
            verifier.verify_server_cert(certificate, &[], &"192.0.2.1".try_into().unwrap(), &[], now).is_ok()
        };
        assert!(is_trusted(&confirmed, 1_800_000_000));
        assert!(!is_trusted(&other, 1_800_000_000), "the same name and issuer are not enough");
        assert!(!is_trusted(&confirmed, 1_900_000_000), "it has expired");
    }

    #[test]
    fn cas_must_be_pem_certificates() {
        assert_matches!(client_config(""), Err(LdapTlsConfigError::Empty));
        let damaged = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
        assert_matches!(client_config(damaged), Err(LdapTlsConfigError::NotCertificates));
        let key = rcgen::generate_simple_self_signed(["dc".to_owned()]).unwrap();
        assert!(client_config(&key.cert.pem()).is_ok());
    }
}
