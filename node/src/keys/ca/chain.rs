//! The link between a certificate and its CA, as peers, browsers and load balancers verify it. They compare
//! the issuer in a certificate byte for byte with the CA's own name.
//!
//! The library rcgen stores a name as a map. It loses repeated parts, such as one `DC` of `DC=corp,DC=example` in the
//! names of AD CAs, and supports no part with several values. So rcgen gets no issuer name. This file
//! replaces the issuer in its output with the name from the CA's certificate, and signs the result.

use super::{CaError, CertificateAuthority, NewCa, signing_request, validity_of_pem};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::{NodeId, RealmId};
use passquorum_domain::types::time::Timestamp;
use passquorum_raft::PeerIdentity;
use rcgen::{KeyPair, SigningKey as _};
use rustls::RootCertStore;
use rustls::client::WebPkiServerVerifier;
use rustls::client::danger::ServerCertVerifier as _;
use rustls::crypto::ring;
use rustls::pki_types::{ServerName, TrustAnchor, UnixTime};
use rustls_pki_types::CertificateDer;
use rustls_pki_types::pem::PemObject as _;
use std::fmt;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;
use x509_parser::asn1_rs::{self, Any, BitString, Sequence, SerializeError, ToDer as _};
use x509_parser::extensions::{GeneralName, ParsedExtension};
use x509_parser::prelude::{FromDer as _, X509Certificate};

/// The number of fields before the issuer in the signed part: version, serial number and algorithm (RFC 5280, section
/// 4.1).
const ISSUER_FIELD_INDEX: usize = 3;

/// Inserts this issuer into a certificate and signs it with the issuer's key.
pub(super) fn sign_with_issuer(
    issuer: &[u8],
    key: &KeyPair,
    certificate: &[u8],
) -> Result<CertificateDer<'static>, CaError> {
    let fields = decode_sequence(certificate)?;
    let (signed, rest) = split_first_element(&fields)?;
    let (algorithm, _) = split_first_element(rest)?;
    let signed = decode_sequence(signed)?;
    let mut rest = &*signed;
    let mut parts = Vec::new();
    for _ in 0..ISSUER_FIELD_INDEX {
        let (part, next) = split_first_element(rest)?;
        parts.push(part);
        rest = next;
    }
    let (_, after) = split_first_element(rest)?;
    parts.extend([issuer, after]);
    let signed = encode_sequence(parts.concat())?;
    let signature = BitString::new(0, &key.sign(&signed)?).to_der_vec().map_err(encode_error)?;
    Ok(encode_sequence([&*signed, algorithm, &signature].concat())?.into())
}

/// The identifier by which a certificate names its own key.
pub(super) fn key_id(certificate: &X509Certificate<'_>) -> Option<Vec<u8>> {
    certificate.iter_extensions().find_map(|extension| match extension.parsed_extension() {
        ParsedExtension::SubjectKeyIdentifier(id) => Some(id.0.to_vec()),
        _ => None,
    })
}

fn encode_error(_: SerializeError) -> CaError {
    CaError::Damaged
}

fn decode_error(_: asn1_rs::Err<asn1_rs::Error>) -> CaError {
    CaError::Damaged
}

/// The contents of a sequence.
fn decode_sequence(der: &[u8]) -> Result<Vec<u8>, CaError> {
    let (_, sequence) = Sequence::from_der(der).map_err(decode_error)?;
    Ok(sequence.content.into_owned())
}

fn encode_sequence(content: Vec<u8>) -> Result<Vec<u8>, CaError> {
    Sequence::new(content.into()).to_der_vec().map_err(encode_error)
}

/// The encoding of the first element, and the bytes after it.
fn split_first_element(der: &[u8]) -> Result<(&[u8], &[u8]), CaError> {
    let (rest, _) = Any::from_der(der).map_err(decode_error)?;
    der.split_at_checked(der.len().saturating_sub(rest.len())).ok_or(CaError::Damaged)
}

/// Verifies that clients which trust the CA accept a node's certificate. Both are PEM.
pub fn verify(certificate: &str, ca: &str, now: Timestamp) -> Result<(), CaError> {
    verify_with_anchor(certificate, parse_anchor(ca)?, now)
}

/// Checks a host against the name constraints of a CA (PEM). A temporary CA signs, so the real one's key is not needed.
pub fn check_host(ca: &str, node: NodeId, host: &str) -> Result<(), CaError> {
    let validity = validity_of_pem(ca).ok_or(CaError::Damaged)?;
    let identity = PeerIdentity { realm: RealmId(uuid::Uuid::nil()), epoch: 1, node, role: NodeRole::Voter };
    let temporary = NewCa::create(identity.realm, validity.from)?;
    let signer = CertificateAuthority::open(&temporary.certificate, &temporary.key)?;
    let csr = signing_request(&super::generate_key()?)?;
    let certificate = signer.sign(&csr, &identity, &[host.to_owned()], [1; 16], validity)?;
    let mut anchor = parse_anchor(&temporary.certificate)?;
    anchor.name_constraints = parse_anchor(ca)?.name_constraints;
    verify_with_anchor(&certificate, anchor, validity.from)
}

fn parse_anchor(ca: &str) -> Result<TrustAnchor<'static>, CaError> {
    let der = CertificateDer::from_pem_slice(ca.as_bytes()).map_err(|_| CaError::Damaged)?;
    let mut store = RootCertStore::empty();
    store.add(der).map_err(|error| CaError::Refused(error.to_string()))?;
    store.roots.pop().ok_or(CaError::Damaged)
}

fn verify_with_anchor(
    certificate: &str,
    anchor: TrustAnchor<'static>,
    now: Timestamp,
) -> Result<(), CaError> {
    let certificate = CertificateDer::from_pem_slice(certificate.as_bytes()).map_err(|_| CaError::Damaged)?;
    let refused = |error: &dyn fmt::Display| CaError::Refused(error.to_string());
    let identity = PeerIdentity::from_certificate(&certificate).map_err(|error| refused(&error))?;
    let name = ServerName::try_from(identity.dns_name()).map_err(|error| refused(&error))?;
    let roots = RootCertStore { roots: vec![anchor] };
    let provider = Arc::new(ring::default_provider());
    let verifier = WebPkiServerVerifier::builder_with_provider(roots.into(), provider).build();
    let verifier = verifier.map_err(|error| refused(&error))?;
    let now = UnixTime::since_unix_epoch(Duration::from_millis(now.0));
    match verifier.verify_server_cert(&certificate, &[], &name, &[], now) {
        Ok(_) => Ok(()),
        // rustls has no variant for this error.
        Err(error) if error.to_string().contains("NameConstraintViolation") => Err(CaError::ForbiddenName {
            node: identity.node,
            names: list_names(&certificate).unwrap_or_default(),
        }),
        Err(error) => Err(refused(&error)),
    }
}

fn list_names(certificate: &CertificateDer<'_>) -> Option<String> {
    let (_, parsed) = X509Certificate::from_der(certificate).ok()?;
    let extension = parsed.subject_alternative_name().ok()??;
    let names = extension.value.general_names.iter().filter_map(|name| match *name {
        GeneralName::DNSName(host) => Some(host.to_owned()),
        GeneralName::IPAddress(bytes) => <[u8; 4]>::try_from(bytes)
            .map(IpAddr::from)
            .or_else(|_| <[u8; 16]>::try_from(bytes).map(IpAddr::from))
            .ok()
            .map(|address| address.to_string()),
        _ => None,
    });
    Some(names.collect::<Vec<_>>().join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::keys::ca::to_pem;
    use passquorum_domain::types::time::Span;

    const NOW: Timestamp = Timestamp(1_800_000_000_000);
    const IDENTITY: PeerIdentity = PeerIdentity {
        realm: RealmId(uuid::Uuid::from_u128(1)),
        epoch: 1,
        node: NodeId(4),
        role: NodeRole::Voter,
    };

    fn element(tag: u8, content: &[u8]) -> Vec<u8> {
        [&[tag, u8::try_from(content.len()).unwrap()], content].concat()
    }

    /// A part of a name: a set of attributes, each with an object identifier and a string of some type.
    fn part(attributes: &[(&[u8], u8, &[u8])]) -> Vec<u8> {
        let attribute = |(kind, string, text): &(&[u8], u8, &[u8])| {
            element(0x30, &[element(0x06, kind), element(*string, text)].concat())
        };
        element(0x31, &attributes.iter().flat_map(attribute).collect::<Vec<u8>>())
    }

    /// Changes the name in a CA's certificate. Clients do not verify the signature of a certificate that they
    /// trust directly.
    fn renamed(ca: &str, name: &[u8]) -> String {
        let der = CertificateDer::from_pem_slice(ca.as_bytes()).unwrap();
        let (_, parsed) = X509Certificate::from_der(&der).unwrap();
        let old = parsed.subject().as_raw();
        let fields = decode_sequence(&der).unwrap();
        let signed = decode_sequence(parsed.tbs_certificate.as_ref()).unwrap();
        // The CA is its own issuer, and the issuer precedes the subject.
        let at = signed.windows(old.len()).rposition(|bytes| bytes == old).unwrap();
        let signed = encode_sequence([&signed[..at], name, &signed[at + old.len()..]].concat()).unwrap();
        let (_, rest) = split_first_element(&fields).unwrap();
        to_pem(&encode_sequence([&signed, rest].concat()).unwrap().into())
    }

    #[test]
    fn issuer_matches_the_ca_subject_byte_for_byte() {
        let domain: &[u8] = &[0x09, 0x92, 0x26, 0x89, 0x93, 0xf2, 0x2c, 0x64, 0x01, 0x19];
        let common: &[u8] = &[0x55, 4, 3];
        let unit: &[u8] = &[0x55, 4, 11];
        let utf8 = 0x0c;
        let printable = 0x13;
        let teletex = 0x14;
        let ia5 = 0x16;
        let bmp = 0x1e;
        let names = [
            vec![
                part(&[(domain, ia5, b"example")]),
                part(&[(domain, ia5, b"corp")]),
                part(&[(common, printable, b"Corp Issuing CA")]),
            ],
            vec![part(&[(unit, utf8, b"z"), (common, bmp, b"\0C\0A")]), part(&[(unit, teletex, b"\xfc")])],
            vec![part(&[(common, utf8, b"plain")])],
        ];
        let new = NewCa::create(IDENTITY.realm, NOW).unwrap();
        let csr = signing_request(&KeyPair::generate().unwrap()).unwrap();
        for parts in names {
            let name = element(0x30, &parts.concat());
            let certificate = renamed(&new.certificate, &name);
            let ca = CertificateAuthority::open(&certificate, &new.key).unwrap();
            let validity = ca.validity(NOW, Span::hours(24));
            let signed = ca.sign(&csr, &IDENTITY, &[], [5; 16], validity).unwrap();
            let der = CertificateDer::from_pem_slice(signed.as_bytes()).unwrap();
            let (_, parsed) = X509Certificate::from_der(&der).unwrap();
            assert_eq!(parsed.issuer().as_raw(), name);
            verify(&signed, &certificate, NOW).unwrap();
            let refused = verify(&signed, &new.certificate, NOW).unwrap_err().to_string();
            assert!(refused.contains("UnknownIssuer"), "{refused}");
        }
    }
}
