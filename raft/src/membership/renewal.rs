//! Renews the certificates of nodes. The node sends its request over its authenticated connection, and the leader
//! decides. The names in the certificate come from the node's current certificate and the registry, never from the
//! request. [`CertificateSigner`] signs it.
//!
//! A certificate is recorded in the log before it is handed out, so that a node that was removed gets none. A certificate that
//! a node signs for itself while there is no leader is not recorded; the registry still refuses removed nodes.

use crate::member::certificate_signer::{CertificateSigner, SignedCertificate};
use crate::member::{LeaderLocation, Member};
use crate::replication::peer::PeerError;
use crate::transport::client::CallError;
use crate::transport::request::PeerRequestKind;
use crate::wire::{RenewalOutcome, RenewalRequest};
use passquorum_domain::ports::{MembershipError, ProposeError};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::NodeId;
use std::time::Duration;
use tokio::time::Instant;

/// The time limit for a renewal.
const RENEWAL_TIMEOUT: Duration = Duration::from_secs(15);

impl Member {
    /// Requests a new certificate for this node, wherever the leader is.
    pub(crate) async fn renew(&self, renew: RenewalRequest) -> Result<String, MembershipError> {
        let deadline = Instant::now() + RENEWAL_TIMEOUT;
        loop {
            let answer = match self.lead() {
                LeaderLocation::Local => Ok(self.renew_here(self.node, &renew).await),
                LeaderLocation::Unknown => Ok(RenewalOutcome::NotLeader),
                LeaderLocation::Remote { node, address } => {
                    let within = deadline.saturating_duration_since(Instant::now());
                    self.peer(node, address).ask(PeerRequestKind::Renew, &renew, within).await
                }
            };
            match answer {
                Ok(RenewalOutcome::Certified(certificate)) => return Ok(certificate),
                Ok(RenewalOutcome::Failed(error)) => return Err(error),
                Err(PeerError::Call(CallError::Busy)) => return Err(ProposeError::Busy.into()),
                // Repeating the request does no harm: a lost certificate is useless without its key.
                Ok(RenewalOutcome::NotLeader) | Err(_) => {}
            }
            if !self.wait_to_retry(deadline).await {
                return Err(ProposeError::NoQuorum.into());
            }
        }
    }

    /// Certifies a node as the leader.
    pub(crate) async fn renew_here(&self, node: NodeId, renew: &RenewalRequest) -> RenewalOutcome {
        if !self.leads() {
            return RenewalOutcome::NotLeader;
        }
        match self.certify(node, renew).await {
            Ok(certificate) => RenewalOutcome::Certified(certificate),
            Err(error) => RenewalOutcome::Failed(error),
        }
    }

    async fn certify(&self, node: NodeId, renew: &RenewalRequest) -> Result<String, MembershipError> {
        let state = self.read_linearizable().await.map_err(|_| ProposeError::NoQuorum)?;
        let certified = self.sign(&state, node, &renew.csr)?;
        self.commit(renew.actor.clone(), Action::CertifyNode { node, until: certified.until }).await?;
        tracing::info!(%node, until_ms = certified.until.0, "renewed the certificate of a node");
        Ok(certified.certificate)
    }

    /// Signs a certificate for this node from what it knows about the realm. It is not recorded.
    pub(crate) fn certify_itself(&self, csr: &str) -> Result<String, MembershipError> {
        Ok(self.sign(&self.state(), self.node, csr)?.certificate)
    }

    fn sign(
        &self,
        state: &RealmState,
        node: NodeId,
        csr: &str,
    ) -> Result<SignedCertificate, MembershipError> {
        let instance = state.instance(node).filter(|instance| instance.is_active());
        let instance = instance.ok_or(MembershipError::NoSuchNode(node))?;
        self.certifier()?.certify(state, instance, csr).map_err(MembershipError::Refused)
    }

    pub(crate) fn certifier(&self) -> Result<&dyn CertificateSigner, MembershipError> {
        let certifier = self.certifier.get().map(AsRef::as_ref);
        certifier.ok_or_else(|| {
            MembershipError::Refused("the node that signs certificates is still starting".into())
        })
    }
}
