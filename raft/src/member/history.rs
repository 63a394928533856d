//! Lets a node that holds keys copy a voter's history. The cluster carries questions and answers as bytes.

use crate::member::Member;
use crate::transport::frame::PeerRefusal;
use crate::transport::request::PeerRequestKind;
use passquorum_async_methods::async_methods;
use passquorum_domain::types::ids::NodeId;
use std::time::Duration;

/// The time limit for one answer.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(5);

/// Answers peers from this node's history.
#[async_methods]
pub trait HistorySource: Send + Sync {
    /// Returns `None` if the question cannot be read, or the store cannot be used now.
    async fn handle(&self, request: &[u8]) -> Option<Vec<u8>>;
}

impl Member {
    /// The other voters.
    pub(crate) fn history_sources(&self) -> Vec<NodeId> {
        let state = self.state();
        if self.voters().into_iter().eq([self.node.0]) {
            // After a switch, a site learner has what the only voter has not copied yet.
            let others = state.instances().filter(|node| node.is_active() && node.id != self.node);
            return others.filter(|node| node.role.holds_keys()).map(|node| node.id).collect();
        }
        self.voters().into_iter().map(NodeId).filter(|voter| *voter != self.node).collect()
    }

    pub(crate) async fn request_history(&self, voter: NodeId, request: Vec<u8>) -> Option<Vec<u8>> {
        let address = self.address_of(voter)?;
        let response = self
            .peers
            .call(voter, &address, PeerRequestKind::History, request.into(), RESPONSE_TIMEOUT)
            .await;
        response.inspect_err(|error| tracing::debug!(%voter, %error, "a voter sent no history")).ok()
    }

    pub(crate) async fn serve_history(&self, request: &[u8]) -> Result<Vec<u8>, PeerRefusal> {
        let source = self.history.get().ok_or(PeerRefusal::NotRunning)?;
        source.handle(request).await.ok_or(PeerRefusal::NotRunning)
    }
}
