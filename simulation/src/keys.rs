//! The realm key of a run, and its distribution to the nodes.

use crate::ca::REALM_ID;
use crate::time::SeededEntropy;
use passquorum_domain::directory::ObjectGuid;
use passquorum_domain::ports::{Entropy, Vault as _, VaultError};
use passquorum_domain::state::offline::OfflineKey;
use passquorum_domain::types::ids::{BulkTaskId, KeyedHash};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_node::keys::keyring::{Keyring, WrapKey};
use passquorum_offline::keys::SecretKey;
use std::sync::Arc;

pub(crate) struct SimulatedKeys(Keyring);

impl SimulatedKeys {
    /// Generates the key from a seed.
    #[must_use]
    pub(crate) fn new(seed: u64) -> Self {
        Self(Keyring::create(Arc::new(SeededEntropy::new(seed)), REALM_ID))
    }

    /// The key ring of a node's process. It receives the realm key wrapped, as from the log.
    pub(crate) fn ring(&self, entropy: &Arc<dyn Entropy>) -> Result<Keyring, VaultError> {
        let wrap_key = WrapKey::generate(entropy.as_ref());
        let wrap = self.0.wrap_for(&wrap_key.public_key())?;
        let ring = Keyring::empty(Arc::clone(entropy));
        ring.load_wrap(&wrap_key, REALM_ID, &wrap, wrap.generation)?;
        Ok(ring)
    }

    /// Seals the secret of an outside service, as the Admin site would.
    pub(super) fn seal_secret(&self, context: &[u8], secret: &[u8]) -> Result<Sealed, VaultError> {
        self.0.seal(KeyPurpose::ServiceSecret, context, secret)
    }

    pub(super) fn seal_offline_key(&self, key: &SecretKey) -> Result<Sealed, VaultError> {
        self.0.seal(KeyPurpose::OfflineKey, &OfflineKey::context(key.public_key()), key.expose())
    }

    /// Seals the list of a bulk task, as the Admin site would.
    pub(super) fn seal_users(&self, task: BulkTaskId, users: &[ObjectGuid]) -> Result<Sealed, VaultError> {
        let list: Vec<u8> = users.iter().flat_map(|user| user.0).collect();
        self.0.seal(KeyPurpose::BulkUsers, task.0.as_bytes(), &list)
    }

    /// The key of a user's counters and tickets.
    pub(super) fn subject(&self, guid: ObjectGuid) -> Result<KeyedHash, VaultError> {
        self.0.keyed_hash(KeyPurpose::Subject, &guid.0)
    }
}
