//! Tries the connections that a change of the membership depends on, before the change is committed.

use crate::member::Member;
use crate::member::internal::{refusal_error, silence_error};
use crate::transport::request::PeerRequestKind;
use crate::wire::{ReachRequest, ReachResponse};
use futures::future::join_all;
use passquorum_domain::ports::{MembershipError, RemovalMode};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::instance::Instance;
use passquorum_domain::types::ids::NodeId;
use std::sync::atomic::Ordering;
use std::time::Duration;

/// Longer than the peer waits for its own connections.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(4);

impl Member {
    /// A node has to answer at the address that it announces. An operator may also move one that does not run there yet.
    pub(super) async fn check_move(
        &self,
        node: NodeId,
        address: &str,
        actor: &Actor,
    ) -> Result<(), MembershipError> {
        if self.is_reached_at(node, address).await {
            return Ok(());
        }
        let problem = format!("node {node} does not answer at {address}");
        if let Some(owner) =
            self.active_nodes_except(node).iter().find(|other| other.cluster_address == address)
        {
            return Err(refusal_error(format!(
                "{problem}, which is the address of node {}; give each node its own cluster.address in node.toml",
                owner.id
            )));
        }
        if *actor == Actor::Realm {
            return Err(refusal_error(format!(
                "{problem}; correct cluster.address in its node.toml, or open the firewall; to record the address anyway, run \
                 `passquorum node move {node} {address}` on a voter"
            )));
        }
        let voters = self.voters();
        let mut probes = Vec::new();
        for &voter in &voters {
            if voter != node.0 {
                probes.push(self.is_alive(NodeId(voter)));
            }
        }
        let alive = join_all(probes).await.into_iter().filter(|is_alive| *is_alive).count();
        // The only voter is its own majority at any address.
        if voters.len() == 1 || alive > voters.len() / 2 {
            return Ok(());
        }
        Err(MembershipError::QuorumAtRisk(format!(
            "{problem}, so {alive} of {} voters would be reachable, which is no majority; check the address, and start the \
             voters that are down",
            voters.len()
        )))
    }

    async fn is_reached_at(&self, node: NodeId, address: &str) -> bool {
        let others = self.active_nodes_except(node);
        // A leader may reach itself where no other host does, and the other way round.
        if node == self.node {
            let request = ReachRequest(vec![(node, address.to_owned())]);
            let mut calls = Vec::new();
            for other in &others {
                if other.role.holds_keys() {
                    calls.push(self.request_reach(other.id, &request));
                }
            }
            let responses: Vec<ReachResponse> = join_all(calls).await.into_iter().flatten().collect();
            if !responses.is_empty() {
                return responses.iter().any(|response| response.unreached.is_empty());
            }
        }
        others.is_empty() || self.peers.answers_at(node, address).await
    }

    /// The next leader has to reach this one and, unless forced, every other node. Otherwise the switch stops half done.
    pub(super) async fn check_switch(
        &self,
        node: NodeId,
        removal: RemovalMode,
    ) -> Result<(), MembershipError> {
        if node == self.node {
            return Ok(());
        }
        let mut others = self.active_nodes_except(node);
        others.retain(|other| other.id == self.node || removal == RemovalMode::Safe);
        let request =
            ReachRequest(others.into_iter().map(|other| (other.id, other.cluster_address)).collect());
        let response = self.request_reach(node, &request).await.ok_or_else(|| silence_error(node))?;
        if response.is_stopping {
            return Err(refusal_error(format!("node {node} is stopping; repeat this once it runs again")));
        }
        let Some((other, address)) = request.0.iter().find(|(other, _)| response.unreached.contains(other))
        else {
            return Ok(());
        };
        Err(refusal_error(format!(
            "node {node} cannot reach node {other} at {address}, which it must as the voter; open the firewall, and repeat this"
        )))
    }

    fn active_nodes_except(&self, node: NodeId) -> Vec<Instance> {
        self.state().instances().filter(|other| other.is_active() && other.id != node).cloned().collect()
    }

    async fn request_reach(&self, node: NodeId, request: &ReachRequest) -> Option<ReachResponse> {
        let peer = self.peer(node, self.address_of(node)?);
        peer.send(PeerRequestKind::Reach, request, RESPONSE_TIMEOUT).await.ok()
    }

    pub(crate) async fn handle_reach(&self, request: ReachRequest) -> ReachResponse {
        let probes = request.0.into_iter().map(|(node, address)| async move {
            (!self.peers.answers_at(node, &address).await).then_some(node)
        });
        let unreached = join_all(probes).await.into_iter().flatten().collect();
        ReachResponse { unreached, is_stopping: self.is_stopping.load(Ordering::SeqCst) }
    }
}
