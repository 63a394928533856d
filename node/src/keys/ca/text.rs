//! Signs texts with the realm's CA. Each signature is for one purpose, which the verifier must name too. The
//! signed bytes begin differently from every certificate, so a signature is valid only for its own text.

use super::{CaError, CertificateAuthority};
use passquorum_domain::ports::{BundleSigner, CaFingerprint};
use passquorum_rules::controller::published::signed_bytes;
use rcgen::SigningKey as _;
use rustls_pki_types::CertificateDer;
use rustls_pki_types::pem::PemObject as _;
use sha2::{Digest, Sha256};
use x509_parser::asn1_rs::BitString;
use x509_parser::oid_registry::OID_SIG_ECDSA_WITH_SHA256;
use x509_parser::prelude::{AlgorithmIdentifier, FromDer, X509Certificate};
use x509_parser::verify::verify_signature;

impl CertificateAuthority {
    /// Signs a text for a purpose: ECDSA on P-256 with SHA-256, in DER.
    pub fn sign_text(&self, purpose: &str, text: &str) -> Result<Vec<u8>, CaError> {
        Ok(self.issuer.key().sign(&signed_bytes(purpose, text))?)
    }
}

/// Whether the CA of a certificate signed a text for a purpose.
#[must_use]
pub fn has_signed(certificate: &CertificateDer<'_>, purpose: &str, text: &str, signature: &[u8]) -> bool {
    let Ok((_, parsed)) = X509Certificate::from_der(certificate) else { return false };
    let algorithm = AlgorithmIdentifier::new(OID_SIG_ECDSA_WITH_SHA256, None);
    let signature = BitString::new(0, signature);
    verify_signature(parsed.public_key(), &algorithm, &signature, &signed_bytes(purpose, text)).is_ok()
}

/// The name and the fingerprint of a certificate's holder.
pub fn signer_of(certificate: &CertificateDer<'_>) -> Result<BundleSigner, CaError> {
    let (_, parsed) = X509Certificate::from_der(certificate).map_err(|_| CaError::Damaged)?;
    let name = parsed.subject().iter_common_name().find_map(|name| name.as_str().ok());
    let fingerprint = CaFingerprint(Sha256::digest(certificate).into());
    Ok(BundleSigner { name: name.unwrap_or("a CA without a name").to_owned(), fingerprint })
}

/// [`signer_of`] a PEM certificate.
pub fn signer_of_pem(certificate: &str) -> Result<BundleSigner, CaError> {
    let der = CertificateDer::from_pem_slice(certificate.as_bytes()).map_err(|_| CaError::Damaged)?;
    signer_of(&der)
}

/// The public key in a PEM certificate, as a point in the form of SEC 1.
pub fn public_key_of_pem(certificate: &str) -> Result<Vec<u8>, CaError> {
    let der = CertificateDer::from_pem_slice(certificate.as_bytes()).map_err(|_| CaError::Damaged)?;
    let (_, parsed) = X509Certificate::from_der(&der).map_err(|_| CaError::Damaged)?;
    Ok(parsed.public_key().subject_public_key.data.to_vec())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::keys::ca::NewCa;
    use passquorum_domain::types::ids::RealmId;
    use passquorum_domain::types::time::Timestamp;

    #[test]
    fn signature_is_bound_to_text_purpose_and_ca() {
        let create = |realm| {
            let realm = RealmId(uuid::Uuid::from_u128(realm));
            let new = NewCa::create(realm, Timestamp(1_800_000_000_000)).unwrap();
            let der = CertificateDer::from_pem_slice(new.certificate.as_bytes()).unwrap();
            (CertificateAuthority::open(&new.certificate, &new.key).unwrap(), der)
        };
        let (own, certificate) = create(1);
        let (_, other) = create(2);
        let signature = own.sign_text("one", "text").unwrap();
        assert!(has_signed(&certificate, "one", "text", &signature));
        assert!(!has_signed(&other, "one", "text", &signature));
        for (purpose, text) in [("one", "texT"), ("two", "text"), ("on", "etext"), ("one\0t", "ext")] {
            assert!(!has_signed(&certificate, purpose, text, &signature), "{purpose}, {text}");
        }
        assert!(!has_signed(&certificate, "one", "text", &signature[1..]));
        // The signature of a certificate is not valid for a text either.
        let (_, parsed) = X509Certificate::from_der(&certificate).unwrap();
        assert!(!has_signed(&certificate, "one", "text", &parsed.signature_value.data));
        assert!(signer_of(&certificate).unwrap().name.starts_with("passquorum realm "));
    }
}
