//! Verifies ECDSA signatures over the curve P-521. The cryptography library below TLS does not, but some companies'
//! CAs and controllers' certificates use that curve.

use p521::ecdsa::signature::hazmat::PrehashVerifier as _;
use p521::ecdsa::{Signature, VerifyingKey};
use rustls::SignatureScheme;
use rustls::crypto::{CryptoProvider, WebPkiSupportedAlgorithms};
use rustls::pki_types::{AlgorithmIdentifier, InvalidSignature, SignatureVerificationAlgorithm, alg_id};
use sha2::{Digest as _, Sha256, Sha384, Sha512};
use std::sync::LazyLock;

type VerificationAlgorithm = &'static dyn SignatureVerificationAlgorithm;

#[derive(Debug)]
struct EcdsaP521 {
    signature: AlgorithmIdentifier,
    hash: fn(&[u8]) -> Vec<u8>,
}

static P521_SHA256: EcdsaP521 =
    EcdsaP521 { signature: alg_id::ECDSA_SHA256, hash: |message| Sha256::digest(message).to_vec() };
static P521_SHA384: EcdsaP521 =
    EcdsaP521 { signature: alg_id::ECDSA_SHA384, hash: |message| Sha384::digest(message).to_vec() };
static P521_SHA512: EcdsaP521 =
    EcdsaP521 { signature: alg_id::ECDSA_SHA512, hash: |message| Sha512::digest(message).to_vec() };

impl SignatureVerificationAlgorithm for EcdsaP521 {
    fn verify_signature(
        &self,
        public_key: &[u8],
        message: &[u8],
        signature: &[u8],
    ) -> Result<(), InvalidSignature> {
        let key = VerifyingKey::from_sec1_bytes(public_key).map_err(|_| InvalidSignature)?;
        let signature = Signature::from_der(signature).map_err(|_| InvalidSignature)?;
        key.verify_prehash(&(self.hash)(message), &signature).map_err(|_| InvalidSignature)
    }

    fn public_key_alg_id(&self) -> AlgorithmIdentifier {
        alg_id::ECDSA_P521
    }

    fn signature_alg_id(&self) -> AlgorithmIdentifier {
        self.signature
    }
}

static ALL_ALGORITHMS: LazyLock<Vec<VerificationAlgorithm>> = LazyLock::new(|| {
    let defaults = rustls::crypto::ring::default_provider().signature_verification_algorithms;
    let extra: [VerificationAlgorithm; 3] = [&P521_SHA256, &P521_SHA384, &P521_SHA512];
    defaults.all.iter().copied().chain(extra).collect()
});

static P521_SCHEME_ALGORITHMS: [VerificationAlgorithm; 1] = [&P521_SHA512];

static HANDSHAKE_SCHEMES: LazyLock<Vec<(SignatureScheme, &'static [VerificationAlgorithm])>> =
    LazyLock::new(|| {
        let defaults = rustls::crypto::ring::default_provider().signature_verification_algorithms;
        let extra: (SignatureScheme, &'static [VerificationAlgorithm]) =
            (SignatureScheme::ECDSA_NISTP521_SHA512, &P521_SCHEME_ALGORITHMS);
        defaults.mapping.iter().copied().chain([extra]).collect()
    });

/// The default cryptography provider, with signatures over this curve added.
pub(super) fn provider() -> CryptoProvider {
    CryptoProvider {
        signature_verification_algorithms: WebPkiSupportedAlgorithms {
            all: &ALL_ALGORITHMS,
            mapping: &HANDSHAKE_SCHEMES,
        },
        ..rustls::crypto::ring::default_provider()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use rustls::RootCertStore;
    use rustls::client::WebPkiServerVerifier;
    use rustls::client::danger::ServerCertVerifier as _;
    use rustls::pki_types::pem::PemObject as _;
    use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
    use std::sync::Arc;
    use std::time::Duration;

    /// A CA, and a controller's certificate for each hash, all with P-521 keys.
    const CERTIFICATES: &[u8] = include_bytes!("p521.pem");

    #[test]
    fn a_chain_over_p_521_is_believed_and_one_that_was_changed_is_not() {
        let mut certificates: Vec<CertificateDer<'_>> =
            CertificateDer::pem_slice_iter(CERTIFICATES).map(Result::unwrap).collect();
        let mut roots = RootCertStore::empty();
        roots.add(certificates.remove(0)).unwrap();
        let verifier = WebPkiServerVerifier::builder_with_provider(Arc::new(roots), Arc::new(provider()));
        let verifier = verifier.build().unwrap();
        let name = ServerName::try_from("dc1.corp.example").unwrap();
        let now = UnixTime::since_unix_epoch(Duration::from_secs(2_000_000_000));
        let is_believed =
            |shown: &CertificateDer<'_>| verifier.verify_server_cert(shown, &[], &name, &[], now).is_ok();
        assert_eq!(certificates.len(), 3);
        for certificate in certificates {
            assert!(is_believed(&certificate));
            let mut changed = certificate.to_vec();
            // The signature is at the end.
            *changed.last_mut().unwrap() ^= 1;
            assert!(!is_believed(&CertificateDer::from(changed)));
        }
    }
}
