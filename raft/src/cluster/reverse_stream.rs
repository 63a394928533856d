//! Connections from voters to DMZ nodes. These nodes open no connections themselves, and a firewall
//! blocks everything that comes from them. So each voter keeps one connection open to each of these nodes, and the
//! node sends its requests over it.

use crate::member::{Member, wait_for_change};
use crate::transport::server::{self, PeerService};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use std::collections::BTreeSet;
use std::sync::{Arc, Weak};
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::sleep;

/// How often a voter looks for nodes without a connection.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// The least time that a demoted node keeps a connection, for the steps that it has begun. It accepts no new ones.
const DRAIN_TIME: Duration = Duration::from_secs(10);

/// Keeps the connections open as long as the member lives.
pub(crate) async fn run(member: Weak<Member>) {
    let mut streams = JoinSet::new();
    let mut connected = BTreeSet::new();
    loop {
        let leadership = {
            let Some(member) = member.upgrade() else { return };
            while let Some(ended) = streams.try_join_next() {
                match ended {
                    Ok(node) => drop(connected.remove(&node)),
                    Err(error) => {
                        tracing::error!(%error, "the task that serves a node in the perimeter failed")
                    }
                }
            }
            for (node, address) in member.dmz_nodes() {
                if connected.insert(node) {
                    streams.spawn(serve_dmz_node(Arc::clone(&member), node, address));
                }
            }
            member.leadership.clone()
        };
        // In a switch the new leader is about to be the only voter.
        wait_for_change(leadership, POLL_INTERVAL).await;
    }
}

/// Opens a connection and serves the node's requests until the connection ends. Returns the node.
async fn serve_dmz_node(member: Arc<Member>, node: NodeId, address: String) -> NodeId {
    match member.peers.connect(node, &address).await {
        Ok(stream) => {
            tracing::info!(%node, address, "connected to a node in the perimeter; it can now send requests");
            let service = Arc::clone(&member) as Arc<dyn PeerService>;
            let ended = tokio::select! {
                biased;
                ended = server::serve_reverse_stream(stream, service) => ended,
                () = member.wait_until_drained() => Ok(()),
            };
            tracing::info!(%node, ?ended, "the connection to a node in the perimeter ended");
        }
        Err(error) => tracing::debug!(%node, address, %error, "cannot reach a node in the perimeter"),
    }
    node
}

impl Member {
    /// Returns some time after a demotion.
    async fn wait_until_drained(&self) {
        loop {
            let was_demoted = self.role() != NodeRole::Voter;
            sleep(DRAIN_TIME).await;
            if was_demoted && self.role() != NodeRole::Voter {
                return;
            }
        }
    }

    /// The nodes that this voter connects to, with their addresses.
    fn dmz_nodes(&self) -> Vec<(NodeId, String)> {
        if self.role() != NodeRole::Voter || !self.integrity.is_serving() {
            return Vec::new();
        }
        let state = self.state();
        let nodes = state
            .instances()
            .filter(|instance| instance.role == NodeRole::DmzLearner && !instance.is_removed())
            .map(|instance| (instance.id, instance.cluster_address.clone()));
        nodes.collect()
    }
}
