//! Asks the other members which storage engine they use, for the status.
//!
//! A member names its engine in the answer to a ping.

use crate::member::Member;
use crate::transport::request::PeerRequestKind;
use bytes::Bytes;
use futures::future::join_all;
use passquorum_domain::types::ids::NodeId;
use std::sync::Weak;
use std::time::Duration;
use tokio::time::sleep;

const POLL_INTERVAL: Duration = Duration::from_secs(2);

/// Asks regularly, as long as the member lives.
pub(crate) async fn run(member: Weak<Member>) {
    while let Some(member) = member.upgrade() {
        let voters = member.voters();
        let state = member.state();
        // A learner may be unable to reach other learners.
        let is_target = |node: &NodeId| {
            *node != member.node && (voters.contains(&member.node.0) || voters.contains(&node.0))
        };
        let targets = state.instances().map(|instance| instance.id).filter(is_target);
        join_all(targets.map(|node| member.query_engine(node))).await;
        drop((member, state));
        sleep(POLL_INTERVAL).await;
    }
}

impl Member {
    async fn query_engine(&self, node: NodeId) {
        let Some(address) = self.address_of(node) else { return };
        if let Ok(response) =
            self.peers.call(node, &address, PeerRequestKind::Ping, Bytes::new(), POLL_INTERVAL).await
        {
            let engine = str::from_utf8(&response).ok().and_then(|name| name.parse().ok());
            self.engines.send_modify(|engines| {
                engines.insert(node, engine);
            });
        }
    }
}
