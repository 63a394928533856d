//! A certificate must be for the domain, whatever host DNS names.

use super::*;
use crate::connection::dns::tests::{Records, name_server, srv};
use hickory_resolver::proto::rr::RData;
use hickory_resolver::proto::rr::rdata::A;
use rcgen::{BasicConstraints, CertificateParams, IsCa, Issuer, KeyPair};
use rustls::pki_types::PrivateKeyDer;
use std::net::{Ipv4Addr, TcpListener};

/// Starts a TLS server with a certificate of the company's CA for this name. It speaks no LDAP.
fn host_with_a_certificate(listener: TcpListener, name: &str) -> String {
    let key = KeyPair::generate().unwrap();
    let mut authority = CertificateParams::new(Vec::new()).unwrap();
    authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    let pem = authority.self_signed(&key).unwrap().pem();
    let own = KeyPair::generate().unwrap();
    let certificate = CertificateParams::new(vec![name.to_owned()]).unwrap();
    let certificate = certificate.signed_by(&own, &Issuer::new(authority, key)).unwrap();
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let config = rustls::ServerConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_no_client_auth()
        .with_single_cert(
            vec![certificate.der().clone()],
            PrivateKeyDer::try_from(own.serialize_der()).unwrap(),
        )
        .unwrap();
    std::thread::spawn(move || {
        let (mut stream, _) = listener.accept().unwrap();
        let mut tls = rustls::ServerConnection::new(Arc::new(config)).unwrap();
        while tls.is_handshaking() && tls.complete_io(&mut stream).is_ok() {}
    });
    pem
}

#[tokio::test]
async fn a_host_that_dns_names_needs_a_certificate_for_the_domain() {
    const HOST: &str = "pc7.corp.example.";
    for (at, certified, trusted) in [(66, "pc7.corp.example", false), (67, "corp.example", true)] {
        let at = Ipv4Addr::new(127, 0, 0, at);
        let records = Records::default();
        records.lock().unwrap().extend([
            ("_ldap._tcp.dc._msdcs.corp.example.", vec![srv(0, 0, HOST)]),
            (HOST, vec![RData::A(A(at))]),
        ]);
        let resolver = name_server(records).await;
        let located = resolver.lookup_controllers("corp.example", None).await.unwrap();
        assert_eq!(located[0].port(), 636);
        // Only root can listen on that port.
        let listener = TcpListener::bind((at, 0)).unwrap();
        let host = format!("{}:{}", located[0].host(), listener.local_addr().unwrap().port());
        let address = ControllerAddress::from_dns(&host, located[0].certificate_name()).unwrap();
        let tls = tls::client_config(&host_with_a_certificate(listener, certified)).unwrap();
        let error = LdapConnection::open(&address, &resolver, &tls, "svc", "secret").await.unwrap_err();
        let seen = match &error {
            LdapConnectError::Tls(..) => false,
            LdapConnectError::Unreachable(why) => why == "the bind was not answered",
            LdapConnectError::BindRefused(_) | LdapConnectError::Unsuitable(_) => panic!("{error:?}"),
        };
        assert_eq!(seen, trusted, "{certified}: {error:?}");
    }
}
