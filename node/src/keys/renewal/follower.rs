//! Follows the realm's CAs. A node confirms a phase of the CA's replacement only once that phase is on its
//! disk and in use, so it can crash at any point.

use super::{CertificateRenewer, CertificateSource, RenewalError};
use crate::keys::node_keys::is_signed_by;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::Entropy;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::ca_rotation::CaTrust;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::PeerTls;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;

const POLL_INTERVAL: Duration = Duration::from_millis(250);
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// Each attempt may leave a record in the audit, so a node with a full disk slows down to this.
const MAX_RETRY_DELAY: Duration = Duration::from_secs(30);

/// A node's certificate and the CAs that it trusts: in files, or in the simulation's memory.
#[async_methods]
pub trait CredentialStore: Send + Sync {
    fn node(&self) -> NodeId;

    fn saved_trust(&self) -> Arc<CaTrust>;

    /// PEM.
    fn saved_certificate(&self) -> String;

    /// Calls [`apply_trust`] and saves the result.
    async fn adopt_trust(&self, state: &RealmState) -> Result<(), RenewalError>;

    /// Requests a certificate, saves it and uses it.
    async fn replace_certificate(&self, entropy: &dyn Entropy) -> Result<(), RenewalError>;
}

/// Runs until it is dropped.
pub async fn follow_realm(
    source: &dyn CertificateSource,
    store: &dyn CredentialStore,
    entropy: &dyn Entropy,
) {
    let mut retry_delay = RETRY_DELAY;
    loop {
        let result = follow_cas(source, store, entropy).await;
        if let Err(error) = result {
            tracing::warn!(%error, "could not follow a change of the CA yet; trying again");
            sleep(retry_delay).await;
            retry_delay = (retry_delay * 2).min(MAX_RETRY_DELAY);
        } else {
            retry_delay = RETRY_DELAY;
            sleep(POLL_INTERVAL).await;
        }
    }
}

async fn follow_cas(
    source: &dyn CertificateSource,
    store: &dyn CredentialStore,
    entropy: &dyn Entropy,
) -> Result<(), RenewalError> {
    let state = source.state();
    let node = store.node();
    let version = state.ca_trust().version;
    let saved_version = store.saved_trust().version;
    // A node that replays the log passes CAs that the realm has dropped since.
    if version < saved_version || state.instance(node).is_none_or(|node| node.is_removed()) {
        return Ok(());
    }
    if version > saved_version {
        store.adopt_trust(&state).await?;
    }
    if !state.awaits_ca_confirmation(node, version) {
        return Ok(());
    }
    let has_new_certificate =
        state.realm().is_some_and(|realm| is_signed_by(&store.saved_certificate(), &realm.authority));
    if state.is_renewing_for_ca() && !has_new_certificate {
        // The next round checks the result, and confirms it.
        return store.replace_certificate(entropy).await;
    }
    Ok(source.confirm_ca(version).await?)
}

/// Makes connections between nodes use the state's CAs, and returns these.
pub fn apply_trust(
    state: &RealmState,
    store: &dyn CredentialStore,
    peers: &PeerTls,
) -> Result<CaTrust, RenewalError> {
    let trust = state.ca_trust();
    let certificate = store.saved_certificate();
    // The node could not start with files that lack its own CA.
    if !trust.certificates.iter().any(|ca| is_signed_by(&certificate, ca)) {
        return Err(RenewalError::UnknownCa);
    }
    peers.set_trusted_cas(&trust.bundle())?;
    let previous = store.saved_trust();
    let mut stolen = state.former_cas().iter().filter(|ca| ca.is_stolen()).map(|ca| &ca.certificate);
    if stolen.any(|ca| previous.certificates.contains(ca) && !trust.certificates.contains(ca)) {
        peers.close_connections();
    }
    Ok(trust)
}

#[async_methods]
impl CredentialStore for CertificateRenewer {
    fn node(&self) -> NodeId {
        self.peers.identity().node
    }

    fn saved_trust(&self) -> Arc<CaTrust> {
        self.trust.load_full()
    }

    fn saved_certificate(&self) -> String {
        self.saved_pair.load().certificate.clone()
    }

    async fn adopt_trust(&self, state: &RealmState) -> Result<(), RenewalError> {
        let _renewal_lock = self.plan.lock().await;
        let trust = apply_trust(state, self, &self.peers)?;
        self.folder.save_trust(&trust)?;
        tracing::info!(cas = trust.certificates.len(), "saved the CAs that this node trusts");
        self.trust.store(Arc::new(trust));
        Ok(())
    }

    async fn replace_certificate(&self, entropy: &dyn Entropy) -> Result<(), RenewalError> {
        self.renew(entropy, Actor::Realm).await.map(|_| ())
    }
}
