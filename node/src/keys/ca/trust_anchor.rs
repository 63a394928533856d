//! The file by which load balancers trust the realm's CAs.
//!
//! OpenSSL ends a chain only at a self-signed certificate, or at one that is marked as trusted. So a company's intermediate
//! CA gets that mark. The company's root would do too, but then each of its other CAs could certify a node.

use super::{pem_section, to_pem};
use rustls_pki_types::CertificateDer;
use rustls_pki_types::pem::PemObject as _;
use x509_parser::prelude::{FromDer as _, X509Certificate};

/// What `openssl x509 -addtrust serverAuth` appends to a certificate.
const TRUSTED_FOR_SERVERS: &[u8] =
    &[0x30, 0x0c, 0x30, 0x0a, 0x06, 0x08, 0x2b, 0x06, 0x01, 0x05, 0x05, 0x07, 0x03, 0x01];

/// The text of `authority.crt` for these certificates (PEM). A text without an intermediate CA stays as it is.
#[must_use]
pub fn trust_file(certificates: &str) -> String {
    let parsed = CertificateDer::pem_slice_iter(certificates.as_bytes()).collect::<Result<Vec<_>, _>>();
    match parsed {
        Ok(parsed) if parsed.iter().any(is_intermediate) => parsed.iter().map(to_anchor).collect(),
        _ => certificates.to_owned(),
    }
}

fn is_intermediate(certificate: &CertificateDer<'_>) -> bool {
    X509Certificate::from_der(certificate)
        .is_ok_and(|(_, parsed)| parsed.issuer().as_raw() != parsed.subject().as_raw())
}

fn to_anchor(certificate: &CertificateDer<'_>) -> String {
    if !is_intermediate(certificate) {
        return to_pem(certificate);
    }
    let der: &[u8] = certificate;
    // Of two equal certificates OpenSSL keeps the first. rustls and Go read only the second.
    let marked = pem_section("TRUSTED CERTIFICATE", &[der, TRUSTED_FOR_SERVERS].concat());
    [marked, to_pem(certificate)].concat()
}
