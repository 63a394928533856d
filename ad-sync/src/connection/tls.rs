//! The TLS client configuration of a domain connection. A controller's certificate must be one of the connection's, or be
//! signed by one; the machine's trust store is not used.

mod p521;

use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_text::{CertificateFile, ParseCertificateError};
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::crypto::{WebPkiSupportedAlgorithms, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{CertificateError, ClientConfig, DigitallySignedStruct, RootCertStore, SignatureScheme};
use std::io;
use std::sync::{Arc, OnceLock};

/// Why the CAs cannot be used.
#[derive(Debug, thiserror::Error)]
pub(crate) enum LdapTlsConfigError {
    /// The text is not PEM, or a certificate in it is damaged.
    #[error("the certificate authorities are not valid PEM certificates")]
    NotCertificates,
    /// The text contains no certificate.
    #[error("the list of certificate authorities is empty")]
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
pub(crate) type PresentedChain = Arc<OnceLock<Vec<Vec<u8>>>>;

/// Accepts any certificate and notes it. No credentials may go over such a connection.
pub(crate) fn unverified_config(presented: PresentedChain) -> Result<Arc<ClientConfig>, rustls::Error> {
    build_config(TrustMode::AcceptAny(presented))
}

pub(crate) fn is_certified_for(certificate: &[u8], name: &str) -> bool {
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
        match &self.trust {
            TrustMode::AcceptAny(presented) => {
                presented.get_or_init(|| {
                    std::iter::once(end_entity).chain(intermediates).map(|der| der.to_vec()).collect()
                });
            }
            TrustMode::Configured { roots, certificates } => {
                let parsed = ParsedCertificate::try_from(end_entity)?;
                match verify_server_cert_signed_by_trust_anchor(
                    &parsed,
                    roots,
                    intermediates,
                    now,
                    self.algorithms.all,
                ) {
                    // The dates and the purpose are checked before the issuer. A certificate that is configured itself identifies
                    // its holder under any name.
                    Err(rustls::Error::InvalidCertificate(CertificateError::UnknownIssuer))
                        if certificates.iter().any(|pinned| pinned == end_entity.as_ref()) => {}
                    signed => signed.and_then(|()| verify_server_name(&parsed, name))?,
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

/// Why a handshake failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TlsHandshakeError {
    /// The controller's certificate is not trusted.
    Untrusted(DirectoryErrorKind),
    /// The other side speaks no TLS, or both have no version or cipher in common. Windows closes the connection then.
    NegotiationFailed,
}

impl TlsHandshakeError {
    pub(crate) fn from_io_error(error: &io::Error) -> Self {
        let rustls = error.get_ref().and_then(|inner| inner.downcast_ref::<rustls::Error>());
        match rustls {
            Some(rustls::Error::InvalidCertificate(cause)) => Self::Untrusted(match cause {
                CertificateError::Expired
                | CertificateError::ExpiredContext { .. }
                | CertificateError::NotValidYet
                | CertificateError::NotValidYetContext { .. } => DirectoryErrorKind::CertificateOutdated,
                CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. } => {
                    DirectoryErrorKind::CertificateNameMismatch
                }
                _ => DirectoryErrorKind::UntrustedCertificate,
            }),
            Some(rustls::Error::NoCertificatesPresented) => {
                Self::Untrusted(DirectoryErrorKind::UntrustedCertificate)
            }
            _ => Self::NegotiationFailed,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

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
        assert!(matches!(client_config(""), Err(LdapTlsConfigError::Empty)));
        let damaged = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
        assert!(matches!(client_config(damaged), Err(LdapTlsConfigError::NotCertificates)));
        let key = rcgen::generate_simple_self_signed(["dc".to_owned()]).unwrap();
        assert!(client_config(&key.cert.pem()).is_ok());
    }
}
