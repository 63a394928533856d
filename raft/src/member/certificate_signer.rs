//! The interface for signing certificates. It is a trait because the implementation needs the realm's key.

use passquorum_domain::state::RealmState;
use passquorum_domain::state::instance::Instance;
use passquorum_domain::types::time::Timestamp;

pub struct SignedCertificate {
    /// The certificate (PEM).
    pub certificate: String,
    /// When it expires.
    pub expires_at: Timestamp,
}

pub trait CertificateSigner: Send + Sync {
    /// Signs a certificate for the key of a signing request (PKCS#10, PEM), with the name, role and hosts of a node.
    ///
    /// # Errors
    /// Returns the reason as a text for the operator.
    fn sign(&self, state: &RealmState, node: &Instance, csr: &str) -> Result<SignedCertificate, String>;

    /// Creates another certificate (PEM) of the same CA that is valid now, if the clock was ahead when the
    /// present one was created.
    ///
    /// # Errors
    /// Returns the reason as a text for the operator.
    fn reissue_ca_certificate(&self, _state: &RealmState) -> Result<String, String> {
        Err("this node cannot sign certificates for the realm".to_owned())
    }
}
