//! Keeps a leader that has to leave from choosing a tie-breaker, which would only hand leadership on again.

use crate::member::Member;
use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use passquorum_domain::types::ids::NodeId;

impl Member {
    /// Returns `successor`, unless it is a tie-breaker and another voter can take over at once.
    pub(crate) async fn avoid_tie_breaker(&self, successor: NodeId) -> NodeId {
        let state = self.state();
        if !state.is_tie_breaker(successor) {
            return successor;
        }
        let mut calls = FuturesUnordered::new();
        for voter in self.voters().into_iter().map(NodeId) {
            let is_active = state.instance(voter).is_some_and(|instance| instance.is_active());
            if voter != self.node && is_active && !state.is_tie_breaker(voter) && self.has_caught_up(voter) {
                calls.push(async move { self.is_alive(voter).await.then_some(voter) });
            }
        }
        while let Some(response) = calls.next().await {
            if let Some(voter) = response {
                return voter;
            }
        }
        successor
    }
}
