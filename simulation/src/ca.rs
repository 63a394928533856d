//! The realm's CA and its successor, with fixed keys. The keys protect nothing: they let the production TLS handshakes run with the same
//! certificates in every run of a seed.

use crate::time::TrueTime;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::ca_rotation::CaTrust;
use passquorum_domain::state::instance::{Instance, NodeRole};
use passquorum_domain::types::ids::{NodeId, RealmId};
use passquorum_domain::types::time::Timestamp;
use passquorum_raft::{CertificateSigner, PeerIdentity, PeerTls, SignedCertificate};
use rcgen::{
    BasicConstraints, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair, SanType,
};
use std::sync::Arc;
use uuid::Uuid;

const CA_KEY: &str = "-----BEGIN PRIVATE KEY-----
MC4CAQAwBQYDK2VwBCIEIGNz30qAVlURo64flyueCHjzGQA2jC1mLqOKg5bL55Zk
-----END PRIVATE KEY-----
";
const NEXT_CA_KEY: &str = "-----BEGIN PRIVATE KEY-----
MC4CAQAwBQYDK2VwBCIEIGNextCaOfTheSimulatedRealm00000000000000000
-----END PRIVATE KEY-----
";
pub(crate) const NODE_KEY: &str = "-----BEGIN PRIVATE KEY-----
MC4CAQAwBQYDK2VwBCIEIHmosbPJ//lTN6e3WFjU4rYp8OtaKsGtLzwmPyd8XlYx
-----END PRIVATE KEY-----
";

/// The simulated realm.
pub const REALM_ID: RealmId = RealmId(Uuid::from_u128(0x7ea1));
pub(crate) const FIRST_EPOCH: u32 = 1;
/// Later than the end of any run.
pub(crate) const CERTIFIED_UNTIL: Timestamp = Timestamp(1_770_000_000_000);

#[derive(Debug, thiserror::Error)]
#[error("the simulated authority: {0}")]
pub struct SimulatedCaError(String);

pub struct SimulatedCa {
    pub first: FixedCa,
    pub next: FixedCa,
}

impl SimulatedCa {
    pub fn new() -> Result<Self, SimulatedCaError> {
        Ok(Self { first: FixedCa::new(CA_KEY)?, next: FixedCa::new(NEXT_CA_KEY)? })
    }
}

impl CertificateSigner for SimulatedCa {
    fn sign(&self, state: &RealmState, node: &Instance, _csr: &str) -> Result<SignedCertificate, String> {
        let realm = state.realm().ok_or("there is no realm")?;
        let ca = if realm.authority == self.next.certificate { &self.next } else { &self.first };
        let issued = ca.issue(node.id, node.role, realm.epoch).map_err(|error| error.to_string())?;
        Ok(SignedCertificate { certificate: issued.certificate, expires_at: CERTIFIED_UNTIL })
    }
}

pub struct FixedCa {
    issuer: Issuer<'static, KeyPair>,
    pub certificate: String,
}

impl FixedCa {
    fn new(key: &str) -> Result<Self, SimulatedCaError> {
        let key = KeyPair::from_pem(key).map_err(failed)?;
        let mut params = CertificateParams::default();
        params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
        params.distinguished_name.push(DnType::CommonName, "simulated realm");
        let certificate = params.self_signed(&key).map_err(failed)?.pem();
        Ok(Self { issuer: Issuer::new(params, key), certificate })
    }

    /// What a node gets when it joins.
    pub fn issue(
        &self,
        node: NodeId,
        role: NodeRole,
        epoch: u32,
    ) -> Result<SavedCredentials, SimulatedCaError> {
        let identity = PeerIdentity { realm: REALM_ID, epoch, node, role };
        let key = KeyPair::from_pem(NODE_KEY).map_err(failed)?;
        let mut params = CertificateParams::new(vec![identity.dns_name()]).map_err(failed)?;
        params.subject_alt_names.push(SanType::URI(identity.uri().try_into().map_err(failed)?));
        params.extended_key_usages =
            vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
        let certificate = params.signed_by(&key, &self.issuer).map_err(failed)?.pem();
        let trust = Arc::new(CaTrust { version: 0, certificates: vec![self.certificate.clone()] });
        Ok(SavedCredentials { epoch, certificate, trust })
    }
}

/// What a node has in its folder of keys.
#[derive(Clone, PartialEq, Eq)]
pub struct SavedCredentials {
    epoch: u32,
    pub certificate: String,
    pub trust: Arc<CaTrust>,
}

impl SavedCredentials {
    /// The TLS settings of a node. Each start of its process gets new ones, so that no session survives a crash.
    pub fn tls(&self) -> Result<PeerTls, SimulatedCaError> {
        // The real provider is fine, although its randomness does not come from the seed: it changes bytes on the wire, but neither
        // their number nor their timing, and the code under test never sees them.
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        let tls = PeerTls::with_provider(
            &self.certificate,
            NODE_KEY,
            &self.trust.bundle(),
            REALM_ID,
            self.epoch,
            provider,
            Arc::new(TrueTime),
        );
        tls.map_err(failed)
    }
}

fn failed(error: impl std::fmt::Display) -> SimulatedCaError {
    SimulatedCaError(error.to_string())
}
