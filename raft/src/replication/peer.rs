//! Sends messages to one peer.

use crate::transport::client::{CallError, PeerPool};
use crate::transport::request::PeerRequestKind;
use crate::wire::WireMessage;
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::codec::CodecError;
use std::sync::Arc;
use std::time::Duration;

pub(crate) struct PeerClient {
    pub(crate) peers: Arc<PeerPool>,
    pub(crate) node: NodeId,
    pub(crate) address: String,
}

/// Why a request failed, or its answer could not be read.
#[derive(Debug, thiserror::Error)]
pub(crate) enum PeerError {
    #[error(transparent)]
    Call(#[from] CallError),
    #[error(transparent)]
    Codec(#[from] CodecError),
}

impl PeerClient {
    pub(crate) async fn send<Q: WireMessage, A: WireMessage>(
        &self,
        kind: PeerRequestKind,
        message: &Q,
        time_limit: Duration,
    ) -> Result<A, PeerError> {
        let payload = message.encode()?;
        let response = self.peers.call(self.node, &self.address, kind, payload, time_limit).await?;
        Ok(A::decode(&response)?)
    }
}
