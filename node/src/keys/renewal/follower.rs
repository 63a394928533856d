//! Follows the realm's CAs. A node confirms a phase of the CA's replacement only once that phase is on its
//! disk and in use, so it can crash at any point.

use super::{CertificateRenewer, RenewalError};
use crate::keys::node_keys::is_signed_by;
use passquorum_domain::ports::Entropy;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::ca_rotation::CaTrust;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;

const POLL_INTERVAL: Duration = Duration::from_millis(250);
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// Each attempt may leave a record in the audit, so a node with a full disk slows down to this.
const MAX_RETRY_DELAY: Duration = Duration::from_secs(30);

impl CertificateRenewer {
    /// Runs until it is dropped.
    pub(super) async fn follow_realm(&self, entropy: &dyn Entropy) {
        let mut retry_delay = RETRY_DELAY;
        loop {
            let result = self.follow_cas(&self.source.state(), entropy).await;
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

    async fn follow_cas(&self, state: &RealmState, entropy: &dyn Entropy) -> Result<(), RenewalError> {
        let node = self.peers.identity().node;
        let trust = state.ca_trust();
        let version = trust.version;
        let saved_version = self.trust.load().version;
        // A node that replays the log passes CAs that the realm has dropped since.
        if version < saved_version || state.instance(node).is_none_or(|node| node.is_removed()) {
            return Ok(());
        }
        if version > saved_version {
            self.adopt_trust(state, trust).await?;
        }
        if !state.awaits_ca_confirmation(node, version) {
            return Ok(());
        }
        let has_new_certificate = state
            .realm()
            .is_some_and(|realm| is_signed_by(&self.saved_pair.load().certificate, &realm.authority));
        if state.is_renewing_for_ca() && !has_new_certificate {
            // The next round checks the result, and confirms it.
            return self.renew(entropy, Actor::Realm).await.map(|_| ());
        }
        Ok(self.source.confirm_ca(version).await?)
    }

    async fn adopt_trust(&self, state: &RealmState, trust: CaTrust) -> Result<(), RenewalError> {
        let _renewal_lock = self.plan.lock().await;
        // The node could not start with files that lack its own CA.
        self.saved_pair.load().issuer(&trust).ok_or(RenewalError::UnknownCa)?;
        self.peers.set_trusted_cas(&trust.bundle())?;
        let previous = self.trust.load_full();
        let mut stolen = state.former_cas().iter().filter(|ca| ca.is_stolen()).map(|ca| &ca.certificate);
        if stolen.any(|ca| previous.certificates.contains(ca) && !trust.certificates.contains(ca)) {
            self.peers.close_connections();
        }
        self.folder.save_trust(&trust)?;
        tracing::info!(cas = trust.certificates.len(), "saved the CAs that this node trusts");
        self.trust.store(Arc::new(trust));
        Ok(())
    }
}
