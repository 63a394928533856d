//! A node's folder of keys in memory, for the production code that follows the realm's CAs.

use crate::ca::{NODE_KEY, SavedCredentials};
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::Entropy;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::ca_rotation::CaTrust;
use passquorum_domain::types::ids::NodeId;
use passquorum_node::keys::renewal::RenewalError;
use passquorum_node::keys::renewal::follower::{CredentialStore, apply_trust};
use passquorum_raft::{Cluster, PeerTls};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::time::sleep;

/// A crash in this time loses the write.
const WRITE_TIME: Duration = Duration::from_millis(30);

/// Survives crashes. Clones share it.
#[derive(Clone)]
pub struct MemoryKeyFolder(Arc<Mutex<SavedCredentials>>);

impl MemoryKeyFolder {
    pub(crate) fn new(saved: SavedCredentials) -> Self {
        Self(Arc::new(Mutex::new(saved)))
    }

    pub(crate) fn read(&self) -> SavedCredentials {
        self.lock().clone()
    }

    fn lock(&self) -> MutexGuard<'_, SavedCredentials> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The credentials of one process.
#[derive(Clone)]
pub struct ProcessCredentials {
    pub(crate) folder: MemoryKeyFolder,
    pub(crate) tls: Arc<PeerTls>,
    pub(crate) cluster: Arc<Cluster>,
}

#[async_methods]
impl CredentialStore for ProcessCredentials {
    fn node(&self) -> NodeId {
        self.tls.identity().node
    }

    fn saved_trust(&self) -> Arc<CaTrust> {
        self.folder.read().trust
    }

    fn saved_certificate(&self) -> String {
        self.folder.read().certificate
    }

    async fn adopt_trust(&self, state: &RealmState) -> Result<(), RenewalError> {
        let trust = apply_trust(state, self, &self.tls)?;
        sleep(WRITE_TIME).await;
        self.folder.lock().trust = Arc::new(trust);
        Ok(())
    }

    async fn replace_certificate(&self, _entropy: &dyn Entropy) -> Result<(), RenewalError> {
        // All nodes have one key, so the simulated CA reads no request.
        let certificate = self.cluster.renew_certificate(String::new(), Actor::Realm).await?;
        let renewed = self.tls.prepare_renewal(&certificate, NODE_KEY)?;
        sleep(WRITE_TIME).await;
        self.folder.lock().certificate = certificate;
        self.tls.activate(renewed);
        Ok(())
    }
}
