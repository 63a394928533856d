//! Asks the peers of a stopped member whether the realm runs without it.

use super::bootstrap::RecoveredState;
use crate::net::Net;
use crate::replication::peer::PeerClient;
use crate::transport::client::PeerPool;
use crate::transport::request::PeerRequestKind;
use crate::transport::tls::PeerTls;
use crate::wire::{EmptyMessage, ReadIndexResponse};
use futures::future::join_all;
use passquorum_domain::ports::Clock;
use passquorum_domain::rate_limit::RefusalCounters;
use passquorum_domain::types::ids::NodeId;
use std::sync::Arc;
use std::time::Duration;

const PROBE_TIMEOUT: Duration = Duration::from_secs(3);

/// A peer on which the realm runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServingPeer {
    /// A majority has just confirmed that it leads.
    Leader(NodeId),
    NewerEpoch(NodeId),
}

/// Dials all other key holders at once. `None` proves nothing: they may only be cut off.
pub async fn find_serving_peer(
    survivor: &RecoveredState,
    net: Arc<dyn Net>,
    tls: Arc<PeerTls>,
    clock: Arc<dyn Clock>,
) -> Option<ServingPeer> {
    let own = tls.identity().node;
    let peers = Arc::new(PeerPool::new(net, tls, RefusalCounters::new(clock)));
    peers.overrides.send_replace(survivor.overrides.clone());
    let mut calls = Vec::new();
    for instance in survivor.state.instances() {
        // A site learner may have been promoted since this member stopped.
        if instance.id != own && !instance.is_removed() && instance.role.holds_keys() {
            let address = instance.cluster_address.clone();
            calls.push(confirm_leader(PeerClient { peers: Arc::clone(&peers), node: instance.id, address }));
        }
    }
    let leader = join_all(calls).await.into_iter().flatten().next();
    let newer = peers.drain_newer_peers().into_keys().next();
    newer.map(ServingPeer::NewerEpoch).or(leader)
}

async fn confirm_leader(peer: PeerClient) -> Option<ServingPeer> {
    let response =
        peer.send::<_, ReadIndexResponse>(PeerRequestKind::ReadIndex, &EmptyMessage, PROBE_TIMEOUT).await;
    matches!(response, Ok(ReadIndexResponse::At(_))).then_some(ServingPeer::Leader(peer.node))
}
