//! Tests that a real TLS server with an unusable certificate is refused for the true cause.

use crate::connections::{open, settings};
use passquorum_domain::directory::DirectoryKind;
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::types::tls_failure::TlsFailure;
use rcgen::{
    BasicConstraints, CertificateParams, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair, date_time_ymd,
};
use rustls::crypto::ring::default_provider;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::server::WebPkiClientVerifier;
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use rustls::{RootCertStore, ServerConfig};
use std::sync::Arc;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpListener;
use tokio_rustls::TlsAcceptor;

/// A CA, then two certificates of it: one signed with SHA-1, and one with an RSA key of 1,024 bits.
const WEAK: &str = include_str!("tls_failures/weak.pem");

#[derive(Clone, Copy, PartialEq)]
enum ClientAuth {
    Off,
    Demanded,
    /// Like OpenLDAP, the server ends the handshake and closes the connection.
    DemandedSilently,
}

/// `None` if TLS works. The server speaks no LDAP.
async fn failure_of(
    certificate: &str,
    key: &KeyPair,
    trusted: &str,
    client_auth: ClientAuth,
) -> Option<TlsFailure> {
    failure_at(DirectoryKind::Openldap, certificate, key, trusted, client_auth).await
}

async fn failure_at(
    kind: DirectoryKind,
    certificate: &str,
    key: &KeyPair,
    trusted: &str,
    client_auth: ClientAuth,
) -> Option<TlsFailure> {
    let certificate = CertificateDer::from_pem_slice(certificate.as_bytes()).unwrap();
    let provider = Arc::new(default_provider());
    let mut roots = RootCertStore::empty();
    roots.add(certificate.clone()).unwrap();
    let verifier = WebPkiClientVerifier::builder_with_provider(Arc::new(roots), Arc::clone(&provider));
    let clients = match client_auth {
        ClientAuth::Off => WebPkiClientVerifier::no_client_auth(),
        ClientAuth::Demanded => verifier.build().unwrap(),
        ClientAuth::DemandedSilently => verifier.allow_unauthenticated().build().unwrap(),
    };
    let key = provider
        .key_provider
        .load_private_key(PrivateKeyDer::try_from(key.serialize_der()).unwrap())
        .unwrap();
    let config = ServerConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_client_cert_verifier(clients)
        .with_cert_resolver(Arc::new(SingleCertAndKey::from(CertifiedKey::new(vec![certificate], key))));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("ldaps://{}", listener.local_addr().unwrap());
    tokio::spawn(async move {
        let (stream, _) = listener.accept().await.unwrap();
        if let Err((_, mut stream)) = TlsAcceptor::from(Arc::new(config)).accept(stream).into_fallible().await
        {
            stream.read_to_end(&mut Vec::new()).await.ok();
        }
    });
    let directory = open(&settings(kind, url, trusted.to_owned(), "svc".to_owned()));
    match directory.check_connection().await.unwrap_err().reason {
        DirectoryErrorKind::Tls(failure) => Some(failure),
        _ => None,
    }
}

#[tokio::test]
async fn each_fault_of_a_certificate_has_its_own_cause() {
    use TlsFailure::{
        ClientCertificate, ClosedAfterCertificateRequest, Expired, NameMismatch, NoAlternativeName,
        NotYetValid, UnknownCa, WrongPurpose,
    };
    let ca_key = KeyPair::generate().unwrap();
    let trusted = CertificateParams::default().self_signed(&ca_key).unwrap().pem();
    let issuer = Issuer::new(CertificateParams::default(), ca_key);
    for failure in [
        ClientCertificate,
        ClosedAfterCertificateRequest,
        Expired,
        NameMismatch,
        NoAlternativeName,
        NotYetValid,
        UnknownCa,
        WrongPurpose,
    ] {
        let client_auth = match failure {
            ClientCertificate => ClientAuth::Demanded,
            ClosedAfterCertificateRequest => ClientAuth::DemandedSilently,
            _ => ClientAuth::Off,
        };
        let name = if failure == NameMismatch { "other" } else { "127.0.0.1" };
        let mut parameters = CertificateParams::new(vec![name.to_owned()]).unwrap();
        parameters.is_ca = IsCa::ExplicitNoCa;
        match failure {
            Expired => parameters.not_after = date_time_ymd(2001, 1, 1),
            NotYetValid => parameters.not_before = date_time_ymd(3001, 1, 1),
            NoAlternativeName => parameters.subject_alt_names.clear(),
            WrongPurpose => parameters.extended_key_usages.push(ExtendedKeyUsagePurpose::ClientAuth),
            _ => {}
        }
        let key = KeyPair::generate().unwrap();
        let certificate = if failure == UnknownCa {
            parameters.self_signed(&key)
        } else {
            parameters.signed_by(&key, &issuer)
        };
        assert_eq!(failure_of(&certificate.unwrap().pem(), &key, &trusted, client_auth).await, Some(failure));
    }
}

#[tokio::test]
async fn a_start_tls_port_is_not_blamed_on_a_missing_certificate() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("ldaps://{}", listener.local_addr().unwrap());
    tokio::spawn(async move {
        drop(listener.accept().await.unwrap());
        let (mut stream, _) = listener.accept().await.unwrap();
        stream.write_all(&[0x30, 12, 2, 1, 1, 0x78, 7, 10, 1, 0, 4, 0, 4, 0]).await.unwrap();
        stream.read_to_end(&mut Vec::new()).await.ok();
    });
    let directory = open(&settings(DirectoryKind::Openldap, url, WEAK.to_owned(), "svc".to_owned()));
    let error = directory.check_connection().await.unwrap_err();
    assert_eq!(error.reason, DirectoryErrorKind::Tls(TlsFailure::NotTls));
}

#[tokio::test]
async fn weak_cryptography_is_not_blamed_on_the_ca() {
    let certificates: Vec<_> = WEAK.split_inclusive("-----END CERTIFICATE-----").collect();
    // The client gives up before it checks that the server has the certificate's key.
    let key = KeyPair::generate().unwrap();
    for (index, failure) in [(1, TlsFailure::WeakSignature), (2, TlsFailure::WeakKey)] {
        assert_eq!(
            failure_of(certificates[index], &key, certificates[0], ClientAuth::Off).await,
            Some(failure)
        );
    }
}

#[tokio::test]
async fn a_trusted_self_signed_certificate_works_without_a_name() {
    for is_ca in [IsCa::ExplicitNoCa, IsCa::Ca(BasicConstraints::Unconstrained)] {
        let key = KeyPair::generate().unwrap();
        let mut parameters = CertificateParams::new(Vec::new()).unwrap();
        parameters.is_ca = is_ca;
        let certificate = parameters.self_signed(&key).unwrap().pem();
        assert_eq!(failure_of(&certificate, &key, &certificate, ClientAuth::Off).await, None);
    }
}

#[tokio::test]
async fn a_connection_that_windows_closes_is_not_blamed_on_a_client_certificate() {
    let key = KeyPair::generate().unwrap();
    let pem = CertificateParams::new(vec!["127.0.0.1".to_owned()]).unwrap().self_signed(&key).unwrap().pem();
    for kind in [DirectoryKind::ActiveDirectory, DirectoryKind::AdLds] {
        assert_eq!(failure_at(kind, &pem, &key, &pem, ClientAuth::DemandedSilently).await, None);
    }
}
