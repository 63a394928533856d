//! Creates a realm: generates its id, its CA and its key, certifies the first node, and prepares the first
//! command of the log. The realm key leaves this process only in the first node's wrap.

use crate::keys::ca::{CaError, CertificateAuthority, NewCa, verify};
use crate::keys::certifier::{CertificateSubject, ca_key_context};
use crate::keys::keyring::Keyring;
use crate::keys::node_keys::{KeysError, NewKeys};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::{Clock, Entropy, Vault, VaultError, random_uuid};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command, CreateRealm, NewNode};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::{NodeId, RealmId, RequestId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_raft::PeerIdentity;
use std::sync::Arc;

pub const FIRST_NODE: NodeId = NodeId(1);

/// Why a realm could not be created.
#[derive(Debug, thiserror::Error)]
pub enum BootstrapError {
    #[error(transparent)]
    Ca(#[from] CaError),
    #[error(transparent)]
    Keys(#[from] KeysError),
    #[error(transparent)]
    Vault(#[from] VaultError),
}

/// Everything that a new realm starts with.
pub struct RealmBootstrap {
    /// The first command of the log.
    pub command: Command,
    /// The second command, which records the first node's certificate.
    pub certify: Command,
    /// The first node's certificate (PEM).
    pub certificate: String,
    /// The CA's certificate (PEM).
    pub ca_certificate: String,
    /// The realm key. `init` needs it to encrypt secrets before the node runs.
    pub keyring: Keyring,
}

impl RealmBootstrap {
    /// Generates a realm for a first node with these keys. Also generates a CA, unless the operator provides
    /// one.
    pub fn prepare(
        keys: &NewKeys,
        ca: Option<NewCa>,
        first: NewNode,
        config: RealmConfig,
        clock: &dyn Clock,
        entropy: &Arc<dyn Entropy>,
    ) -> Result<Self, BootstrapError> {
        let realm = RealmId(random_uuid(entropy.as_ref()));
        let now = clock.now();
        let keyring = Keyring::create(Arc::clone(entropy), realm);
        let ca = ca.map_or_else(|| NewCa::create(realm, now), Ok)?;
        let signer = CertificateAuthority::open(&ca.certificate, &ca.key)?;
        let identity = PeerIdentity { realm, epoch: 1, node: FIRST_NODE, role: NodeRole::Voter };
        let mut serial = [0; 16];
        entropy.fill(&mut serial);
        let csr = keys.signing_request()?;
        let validity = signer.validity(now, config.general.certificate_life);
        let NewNode { cluster_address, site_url, .. } = &first;
        let subject =
            CertificateSubject { node: FIRST_NODE, role: NodeRole::Voter, cluster_address, site_url };
        let certificate = signer.sign(&csr, &identity, &subject.hosts(), serial, validity)?;
        // Verified before the realm exists, because a realm with an unusable CA would have to be created
        // again.
        verify(&certificate, &ca.certificate, now)?;
        let create = CreateRealm {
            realm,
            authority: ca.certificate.clone(),
            authority_key: keyring.seal(KeyPurpose::AuthorityKey, &ca_key_context(realm), &ca.key)?,
            wrap: keyring.wrap_for(&keys.wrap.public_key())?,
            first,
            config,
        };
        let command = |action| Command {
            request: RequestId::internal(now, random_uuid(entropy.as_ref())),
            at: now,
            actor: Actor::LocalOperator(FIRST_NODE),
            detail: None,
            action,
        };
        let certify = command(Action::CertifyNode { node: FIRST_NODE, until: validity.until });
        let command = command(Action::CreateRealm(Box::new(create)));
        Ok(Self { command, certify, certificate, ca_certificate: ca.certificate, keyring })
    }
}
