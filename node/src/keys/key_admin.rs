//! The operators' commands for a node's certificate and the realm's keys: implements [`KeyAdmin`].

use crate::keys::renewal::CertificateRenewer;
use crate::keys::rotation::KeyRotation;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{CaRequest, Entropy, KeyAdmin, KeyAdminError};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::types::time::Timestamp;
use std::sync::Arc;

/// Passes each command to the component that carries it out.
pub struct NodeKeyAdmin {
    /// Renews this node's certificate.
    pub renewal: Arc<CertificateRenewer>,
    /// Manages the realm's keys.
    pub keys: Arc<KeyRotation>,
    pub entropy: Arc<dyn Entropy>,
}

#[async_methods]
impl KeyAdmin for NodeKeyAdmin {
    async fn renew_certificate(&self, actor: Actor) -> Result<Timestamp, KeyAdminError> {
        Ok(self.renewal.renew(self.entropy.as_ref(), actor).await?)
    }

    async fn rotate(&self, actor: Actor) -> Result<u32, KeyAdminError> {
        Ok(self.keys.rotate(actor).await?)
    }

    async fn rotate_ca(&self, request: CaRequest, actor: Actor) -> Result<(), KeyAdminError> {
        self.keys.rotate_ca(request, actor).await
    }

    async fn retire(&self, generation: u32, actor: Actor) -> Result<(), KeyAdminError> {
        Ok(self.keys.retire(generation, actor).await?)
    }
}
