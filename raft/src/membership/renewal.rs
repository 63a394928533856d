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
    pub(crate) async fn renew_certificate(&self, request: RenewalRequest) -> Result<String, MembershipError> {
        let deadline = Instant::now() + RENEWAL_TIMEOUT;
        loop {
            let response = match self.leader_location() {
                LeaderLocation::Local => Ok(self.renew_as_leader(self.node, &request).await),
                LeaderLocation::Unknown => Ok(RenewalOutcome::NotLeader),
                LeaderLocation::Remote { node, address } => {
                    let time_limit = deadline.saturating_duration_since(Instant::now());
                    self.peer(node, address).send(PeerRequestKind::Renew, &request, time_limit).await
                }
            };
            match response {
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
    pub(crate) async fn renew_as_leader(&self, node: NodeId, request: &RenewalRequest) -> RenewalOutcome {
        if !self.is_leader() {
            return RenewalOutcome::NotLeader;
        }
        match self.issue_certificate(node, request).await {
            Ok(certificate) => RenewalOutcome::Certified(certificate),
            Err(error) => RenewalOutcome::Failed(error),
        }
    }

    async fn issue_certificate(
        &self,
        node: NodeId,
        request: &RenewalRequest,
    ) -> Result<String, MembershipError> {
        let state = self.read_linearizable().await.map_err(|_| ProposeError::NoQuorum)?;
        let signed = self.sign_certificate(&state, node, &request.csr)?;
        self.commit(request.actor.clone(), Action::CertifyNode { node, until: signed.expires_at }).await?;
        tracing::info!(%node, until_ms = signed.expires_at.0, "renewed the certificate of a node");
        Ok(signed.certificate)
    }

    /// Signs a certificate for this node from what it knows about the realm. It is not recorded.
    pub(crate) fn sign_own_certificate(&self, csr: &str) -> Result<String, MembershipError> {
        Ok(self.sign_certificate(&self.state(), self.node, csr)?.certificate)
    }

    fn sign_certificate(
        &self,
        state: &RealmState,
        node: NodeId,
        csr: &str,
    ) -> Result<SignedCertificate, MembershipError> {
        let instance = state.instance(node).filter(|instance| instance.is_active());
        let instance = instance.ok_or(MembershipError::NoSuchNode(node))?;
        self.signer()?.sign(state, instance, csr).map_err(MembershipError::Refused)
    }

    pub(crate) fn signer(&self) -> Result<&dyn CertificateSigner, MembershipError> {
        let signer = self.signer.get().map(AsRef::as_ref);
        signer.ok_or_else(|| {
            MembershipError::Refused("the node that signs certificates is still starting".into())
        })
    }
}
