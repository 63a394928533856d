//! What the CA signs, and which CAs an operator may bring.

use super::*;
use passquorum_domain::state::instance::NodeRole;
use std::assert_matches;
use x509_parser::extensions::GeneralName;

const NOW: Timestamp = Timestamp(1_800_000_000_000);
const VALID: ValidityPeriod = ValidityPeriod { from: NOW, until: Timestamp(NOW.0 + 90 * 86_400_000) };

fn realm() -> RealmId {
    RealmId(uuid::Uuid::from_u128(1))
}

fn identity() -> PeerIdentity {
    PeerIdentity { realm: realm(), epoch: 1, node: NodeId(4), role: NodeRole::Voter }
}

#[test]
fn pinned_ca_signs_certificates_that_name_the_node() {
    let new = NewCa::create(realm(), NOW).unwrap();
    let authority = CertificateAuthority::open(&new.certificate, &new.key).unwrap();
    let csr = signing_request(&KeyPair::generate().unwrap()).unwrap();
    let hosts = ["127.0.0.1".to_owned(), "node.example.com".to_owned()];
    let pem = authority.sign(&csr, &identity(), &hosts, [5; 16], VALID).unwrap();
    let der = CertificateDer::from_pem_slice(pem.as_bytes()).unwrap();
    assert_eq!(PeerIdentity::from_certificate(&der).unwrap(), identity());
    assert_eq!(validity_of(&der).unwrap().until, VALID.until);
    let (_, parsed) = X509Certificate::from_der(&der).unwrap();
    let authority_der = CertificateDer::from_pem_slice(new.certificate.as_bytes()).unwrap();
    let (_, issuer) = X509Certificate::from_der(&authority_der).unwrap();
    parsed.verify_signature(Some(issuer.public_key())).unwrap();
    assert!(!parsed.is_ca());
    assert_eq!(pin_of_pem(&new.certificate).unwrap(), pin_of(&authority_der).unwrap());
    assert_ne!(pin_of(&authority_der).unwrap(), pin_of(&der).unwrap());
}

#[test]
fn a_request_that_its_key_did_not_sign_and_hosts_that_are_no_names_are_refused() {
    let new = NewCa::create(realm(), NOW).unwrap();
    let authority = CertificateAuthority::open(&new.certificate, &new.key).unwrap();
    let csr = signing_request(&KeyPair::generate().unwrap()).unwrap();
    let bad_host = authority.sign(&csr, &identity(), &["a b".to_owned()], [5; 16], VALID);
    assert_matches!(bad_host, Err(CaError::BadName(_)));
    for bad_name in ["", "-----BEGIN CERTIFICATE REQUEST-----\nAAAA\n-----END CERTIFICATE REQUEST-----\n"] {
        let refused = authority.sign(bad_name, &identity(), &[], [5; 16], VALID);
        assert_matches!(refused, Err(CaError::BadRequest(_)));
    }
}

#[test]
fn a_certificate_begins_well_before_it_is_made_and_is_not_longer_than_browsers_take() {
    let new = NewCa::create(realm(), NOW).unwrap();
    let authority = CertificateAuthority::open(&new.certificate, &new.key).unwrap();
    for (lifetime, backdate) in [(1, 1), (24 * 90, 24 * 9), (24 * 390, 24 * 8), (24 * 398, 1)] {
        let validity = authority.validity(NOW, Span::hours(lifetime));
        assert_eq!(
            validity,
            ValidityPeriod { from: NOW.minus(Span::hours(backdate)), until: NOW.plus(Span::hours(lifetime)) }
        );
    }
    let public_key = CertificateDer::from_pem_slice(new.certificate.as_bytes()).unwrap();
    assert!(validity_of(&public_key).unwrap().from < NOW.minus(Span::hours(24 * 365 * 9)));
}

#[test]
fn dmz_nodes_cannot_get_the_shared_internal_name() {
    let new = NewCa::create(realm(), NOW).unwrap();
    let authority = CertificateAuthority::open(&new.certificate, &new.key).unwrap();
    let csr = signing_request(&KeyPair::generate().unwrap()).unwrap();
    let names = |role, host: &str| {
        let pem =
            authority.sign(&csr, &PeerIdentity { role, ..identity() }, &[host.to_owned()], [5; 16], VALID)?;
        let der = CertificateDer::from_pem_slice(pem.as_bytes()).unwrap();
        assert!(PeerIdentity::has_shared_name(&der));
        let (_, parsed) = X509Certificate::from_der(&der).unwrap();
        let names = parsed.subject_alternative_name().unwrap().unwrap().value.general_names.clone();
        let is_name = |name: &&GeneralName<'_>| matches!(name, GeneralName::DNSName(_));
        Ok::<_, CaError>(names.iter().filter(is_name).map(ToString::to_string).collect::<String>())
    };
    for role in [NodeRole::Voter, NodeRole::SiteLearner] {
        let names = names(role, "node.passquorum").unwrap();
        assert_eq!(names, "DNSName(node-4.passquorum)DNSName(node.passquorum)");
    }
    let outside = names(NodeRole::DmzLearner, "pw.example.com").unwrap();
    assert!(outside.contains("(perimeter.passquorum)") && !outside.contains("(node.passquorum)"));
    let refused = names(NodeRole::DmzLearner, "node.passquorum").unwrap_err();
    assert_matches!(refused, CaError::ReservedName(_), "{refused}");
}

#[test]
fn hosts_are_cut_out_of_addresses_and_urls() {
    for (address, host) in [
        ("127.0.0.1:80", "127.0.0.1"),
        ("https://a.example:8443/x", "a.example"),
        ("[::1]:80", "::1"),
        ("https://[::1]", "::1"),
        ("plain", "plain"),
    ] {
        assert_eq!(host_of(address), host);
    }
}

/// A company's root CA and an intermediate one with its key, all PEM.
fn company(usages: Vec<KeyUsagePurpose>) -> (String, String, String) {
    let root_key = KeyPair::generate().unwrap();
    let key = KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256).unwrap();
    let validity = ValidityPeriod::with_lifetime(NOW, Span::hours(24 * 365));
    let mut root = base_params("Example Root", validity);
    root.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    let root_pem = root.self_signed(&root_key).unwrap().pem();
    let mut below = base_params("Example Passwords", validity);
    below.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    below.key_usages = usages;
    let certificate = below.signed_by(&key, &Issuer::new(root, root_key)).unwrap().pem();
    (root_pem, certificate, key.serialize_pem())
}

#[test]
fn node_certificates_chain_to_the_company_root() {
    let (root, certificate, key) = company(vec![KeyUsagePurpose::KeyCertSign]);
    // The file may also contain the root, even in first place.
    let brought = NewCa::import(&format!("{root}{certificate}"), &key, NOW).unwrap();
    let authority = CertificateAuthority::open(&brought.certificate, &brought.key).unwrap();
    let validity = authority.validity(NOW, Span::hours(24 * 3650));
    assert!(validity.until < NOW.plus(Span::hours(24 * 366)), "no certificate outlives its authority");
    let csr = signing_request(&KeyPair::generate().unwrap()).unwrap();
    let hosts = ["pw.example.com".to_owned()];
    let node = authority.sign(&csr, &identity(), &hosts, [5; 16], VALID).unwrap();
    let der = |pem: &str| CertificateDer::from_pem_slice(pem.as_bytes()).unwrap();
    let now = rustls::pki_types::UnixTime::since_unix_epoch(std::time::Duration::from_millis(NOW.0));
    // Browsers trust the root and receive both certificates. Peers trust only the realm's CA.
    for anchor in [&root, &brought.certificate] {
        let mut roots = rustls::RootCertStore::empty();
        roots.add(der(anchor)).unwrap();
        let provider = std::sync::Arc::new(rustls::crypto::ring::default_provider());
        let verifier = rustls::client::WebPkiServerVerifier::builder_with_provider(roots.into(), provider)
            .build()
            .unwrap();
        let name = "pw.example.com".try_into().unwrap();
        use rustls::client::danger::ServerCertVerifier as _;
        let above = [der(&brought.certificate)];
        verifier.verify_server_cert(&der(&node), &above, &name, &[], now).unwrap();
    }
}

#[test]
fn unusable_ca_is_rejected_with_the_reason() {
    let (root, certificate, key) = company(vec![KeyUsagePurpose::KeyCertSign]);
    let (_, no_authority, its_key) = company(vec![KeyUsagePurpose::DigitalSignature]);
    let late = NOW.plus(Span::hours(24 * 340));
    for (certificate, key, now, reason) in [
        ("no PEM", key.as_str(), NOW, "contains no certificate"),
        (&*no_authority, &*its_key, NOW, "keyCertSign"),
        (&*certificate, &*its_key, NOW, "does not match the certificate"),
        (&*certificate, &*root, NOW, "P-256"),
        (&*certificate, &*key, late, "30 days"),
    ] {
        let refused = NewCa::import(certificate, key, now).map(|_| ()).unwrap_err().to_string();
        assert!(refused.contains(reason), "{refused}");
    }
}

#[test]
fn a_ca_with_extended_key_usage_needs_server_auth() {
    let key = generate_key().unwrap();
    let is_accepted = |usage| {
        let mut params = realm_ca_params(realm(), NOW);
        params.extended_key_usages = vec![usage];
        let certificate = params.self_signed(&key).unwrap().pem();
        NewCa::import(&certificate, &key.serialize_pem(), NOW).unwrap().check_usage().is_ok()
    };
    assert!(is_accepted(ExtendedKeyUsagePurpose::ServerAuth));
    assert!(!is_accepted(ExtendedKeyUsagePurpose::ClientAuth));
}

#[test]
fn trust_file_marks_only_intermediates_and_adds_no_certificate() {
    let (_, intermediate, _) = company(vec![KeyUsagePurpose::KeyCertSign]);
    let own = NewCa::create(RealmId(uuid::Uuid::nil()), NOW).unwrap().certificate;
    assert_eq!(trust_file(&own), own);
    assert_eq!(trust_file("damaged"), "damaged");

    let both = own + intermediate.as_str();
    let file = trust_file(&both);
    let read =
        |pem: &str| CertificateDer::pem_slice_iter(pem.as_bytes()).map(Result::unwrap).collect::<Vec<_>>();
    assert_eq!(file.matches("BEGIN TRUSTED CERTIFICATE").count(), 1);
    assert_eq!(read(&file), read(&both));
    assert_eq!(trust_file(&file), file);
}
