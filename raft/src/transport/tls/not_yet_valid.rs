//! Lets nodes accept certificates of other nodes that are not valid yet.
//!
//! A node has such a certificate if the clock was ahead when it was issued and has been corrected since. If its peers
//! refused it, a realm whose clocks were all ahead would have no quorum until that time. Accepting it is safe.
//! Between nodes only three things matter: who signed the certificate, that it has not expired, and what the registry
//! says about its node.

use rustls::client::WebPkiServerVerifier;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::danger::{ClientCertVerified, ClientCertVerifier};
use rustls::{CertificateError, DigitallySignedStruct, DistinguishedName, Error, SignatureScheme};
use std::sync::Arc;

/// Runs a check at the current time or, if the certificate is not valid yet, at the start of its validity.
pub(super) fn verify_ignoring_not_before<T>(
    now: UnixTime,
    check: impl Fn(UnixTime) -> Result<T, Error>,
) -> Result<T, Error> {
    match check(now) {
        Err(Error::InvalidCertificate(CertificateError::NotValidYetContext { not_before, .. })) => {
            check(not_before)
        }
        checked => checked,
    }
}

/// Verifies the certificate of a node that this node connects to.
#[derive(Debug)]
pub(super) struct PeerServerVerifier(pub(super) Arc<WebPkiServerVerifier>);

impl ServerCertVerifier for PeerServerVerifier {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        server_name: &ServerName<'_>,
        ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        verify_ignoring_not_before(now, |now| {
            self.0.verify_server_cert(end_entity, intermediates, server_name, ocsp_response, now)
        })
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.0.verify_tls12_signature(message, certificate, signature)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.0.verify_tls13_signature(message, certificate, signature)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.0.supported_verify_schemes()
    }
}

/// Verifies the certificate of a node that connects to this node.
#[derive(Debug)]
pub(super) struct PeerClientVerifier(pub(super) Arc<dyn ClientCertVerifier>);

impl ClientCertVerifier for PeerClientVerifier {
    fn root_hint_subjects(&self) -> &[DistinguishedName] {
        self.0.root_hint_subjects()
    }

    fn verify_client_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        now: UnixTime,
    ) -> Result<ClientCertVerified, Error> {
        verify_ignoring_not_before(now, |now| self.0.verify_client_cert(end_entity, intermediates, now))
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.0.verify_tls12_signature(message, certificate, signature)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.0.verify_tls13_signature(message, certificate, signature)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.0.supported_verify_schemes()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use rcgen::{
        BasicConstraints, CertificateParams, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair, PKCS_ED25519,
        date_time_ymd,
    };
    use rustls::RootCertStore;
    use rustls::server::WebPkiClientVerifier;
    use std::time::Duration;

    /// The first seconds of 2030 and 2031.
    const BEGINS: u64 = 1_893_456_000;
    const ENDS: u64 = 1_924_992_000;

    fn at(seconds: u64) -> UnixTime {
        UnixTime::since_unix_epoch(Duration::from_secs(seconds))
    }

    /// A CA, and a certificate that it issued for `node`.
    fn signed() -> (Arc<RootCertStore>, CertificateDer<'static>) {
        let mut authority = CertificateParams::default();
        authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let key = KeyPair::generate_for(&PKCS_ED25519).unwrap();
        let mut roots = RootCertStore::empty();
        roots.add(authority.self_signed(&key).unwrap().into()).unwrap();
        let mut own = CertificateParams::new(vec!["node".to_owned()]).unwrap();
        (own.not_before, own.not_after) = (date_time_ymd(2030, 1, 1), date_time_ymd(2031, 1, 1));
        own.extended_key_usages =
            vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
        let own_key = KeyPair::generate_for(&PKCS_ED25519).unwrap();
        (roots.into(), own.signed_by(&own_key, &Issuer::new(authority, key)).unwrap().into())
    }

    #[test]
    fn both_ends_take_a_certificate_before_its_time_and_never_after_it() {
        let (roots, certificate) = signed();
        let (other_roots, _) = signed();
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        let takes = |roots: &Arc<RootCertStore>, name: &'static str, now: UnixTime| {
            let servers =
                WebPkiServerVerifier::builder_with_provider(Arc::clone(roots), Arc::clone(&provider));
            let clients =
                WebPkiClientVerifier::builder_with_provider(Arc::clone(roots), Arc::clone(&provider));
            let name = ServerName::try_from(name).unwrap();
            let server = PeerServerVerifier(servers.build().unwrap());
            let client = PeerClientVerifier(clients.build().unwrap());
            [
                server.verify_server_cert(&certificate, &[], &name, &[], now).is_ok(),
                client.verify_client_cert(&certificate, &[], now).is_ok(),
            ]
        };
        for now in [0, BEGINS - 1, BEGINS, ENDS] {
            assert_eq!(takes(&roots, "node", at(now)), [true; 2], "{now}");
        }
        assert_eq!(takes(&roots, "node", at(ENDS + 1)), [false; 2], "it has ended");
        assert_eq!(takes(&roots, "other", at(0)), [false, true], "another node");
        assert_eq!(takes(&other_roots, "node", at(0)), [false; 2], "another authority");
    }
}
