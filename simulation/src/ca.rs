//! The realm's CA, with fixed keys. The keys protect nothing: they let the production TLS handshakes run with the same
//! certificates in every run of a seed.

use crate::time::TrueTime;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::{NodeId, RealmId};
use passquorum_raft::{PeerIdentity, PeerTls};
use rcgen::{
    BasicConstraints, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair, SanType,
};
use std::sync::Arc;
use uuid::Uuid;

const CA_KEY: &str = "-----BEGIN PRIVATE KEY-----
MC4CAQAwBQYDK2VwBCIEIGNz30qAVlURo64flyueCHjzGQA2jC1mLqOKg5bL55Zk
-----END PRIVATE KEY-----
";
const NODE_KEY: &str = "-----BEGIN PRIVATE KEY-----
MC4CAQAwBQYDK2VwBCIEIHmosbPJ//lTN6e3WFjU4rYp8OtaKsGtLzwmPyd8XlYx
-----END PRIVATE KEY-----
";

/// The simulated realm.
pub const REALM_ID: RealmId = RealmId(Uuid::from_u128(0x7ea1));
const REALM_EPOCH: u32 = 1;

#[derive(Debug, thiserror::Error)]
#[error("the simulated authority: {0}")]
pub struct SimulatedCaError(String);

pub struct SimulatedCa {
    issuer: Issuer<'static, KeyPair>,
    pub certificate: String,
}

impl SimulatedCa {
    pub fn new() -> Result<Self, SimulatedCaError> {
        let key = KeyPair::from_pem(CA_KEY).map_err(failed)?;
        let mut params = CertificateParams::default();
        params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
        params.distinguished_name.push(DnType::CommonName, "simulated realm");
        let certificate = params.self_signed(&key).map_err(failed)?.pem();
        Ok(Self { issuer: Issuer::new(params, key), certificate })
    }

    /// The TLS settings of a node. Each start of its process gets new ones, so that no session survives a crash.
    pub fn tls(&self, node: NodeId, role: NodeRole) -> Result<PeerTls, SimulatedCaError> {
        let identity = PeerIdentity { realm: REALM_ID, epoch: REALM_EPOCH, node, role };
        let key = KeyPair::from_pem(NODE_KEY).map_err(failed)?;
        let mut params = CertificateParams::new(vec![identity.dns_name()]).map_err(failed)?;
        params.subject_alt_names.push(SanType::URI(identity.uri().try_into().map_err(failed)?));
        params.extended_key_usages =
            vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
        let certificate = params.signed_by(&key, &self.issuer).map_err(failed)?.pem();
        // The real provider is fine, although its randomness does not come from the seed: it changes bytes on the wire, but neither
        // their number nor their timing, and the code under test never sees them.
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        let tls = PeerTls::with_provider(
            &certificate,
            NODE_KEY,
            &self.certificate,
            REALM_ID,
            REALM_EPOCH,
            provider,
            Arc::new(TrueTime),
        );
        tls.map_err(failed)
    }
}

fn failed(error: impl std::fmt::Display) -> SimulatedCaError {
    SimulatedCaError(error.to_string())
}
