//! Implements the domain's interfaces for the cluster, and the gateway for DMZ nodes.

use crate::cluster::Cluster;
use crate::gateway::{Gateway, GatewayError, ResendSafety};
use crate::member::history::HistorySource;
use crate::tasks::snapshots;
use crate::transport::request::PeerRequestKind;
use crate::wire::MembershipChange;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{
    ClusterStatus, Consensus, Consistency, LeaderRead, LeaderReads, MembershipAdmin, MembershipError,
    ProposeError, ReadError, RemovalMode, RoleChange, UpgradeAdmin, UpgradeStatus,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Command;
use passquorum_domain::state::outcome::CommandOutcome;
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::finding_board::FindingBoard;
use passquorum_domain::types::ids::NodeId;
use std::collections::BTreeSet;
use std::sync::Arc;
use tokio::sync::watch;
use zeroize::Zeroizing;

#[async_methods]
impl Consensus for Cluster {
    async fn propose(&self, command: Command) -> Result<CommandOutcome, ProposeError> {
        self.member.propose(command).await
    }

    async fn read(&self, consistency: Consistency) -> Result<Arc<RealmState>, ReadError> {
        match consistency {
            Consistency::Linearizable => self.member.read_linearizable().await,
            Consistency::Local => Ok(self.member.state()),
        }
    }

    fn local_state(&self) -> Arc<RealmState> {
        self.member.state()
    }

    fn node_id(&self) -> NodeId {
        self.member.node
    }

    fn status(&self) -> ClusterStatus {
        self.member.status()
    }

    fn is_keeping_up(&self) -> bool {
        self.member.is_keeping_up()
    }

    fn is_rolled_back(&self) -> bool {
        self.member.is_rolled_back()
    }

    fn board(&self) -> Arc<FindingBoard> {
        Arc::clone(&self.member.board)
    }
}

#[async_methods]
impl LeaderReads for Cluster {
    async fn read_as_leader(&self) -> Result<LeaderRead, ReadError> {
        self.member.read_as_leader().await
    }
}

#[async_methods]
impl MembershipAdmin for Cluster {
    async fn promote(&self, node: NodeId, actor: Actor) -> Result<(), MembershipError> {
        self.member.change_membership(MembershipChange::Promote { node, actor }).await.map(drop)
    }

    async fn remove(&self, node: NodeId, removal: RemovalMode, actor: Actor) -> Result<(), MembershipError> {
        let change = match removal {
            RemovalMode::Safe => MembershipChange::Remove { node, actor },
            RemovalMode::Forced => MembershipChange::ForceRemove { node, actor },
        };
        self.member.change_membership(change).await.map(drop)
    }

    async fn change_roles(
        &self,
        change: RoleChange,
        removal: RemovalMode,
        actor: Actor,
    ) -> Result<(), MembershipError> {
        self.member.change_roles(change, removal, actor).await
    }

    async fn move_node(&self, node: NodeId, to: HostPort, actor: Actor) -> Result<(), MembershipError> {
        self.member.change_membership(MembershipChange::Move { node, to, actor }).await.map(drop)
    }

    async fn transfer_leader(&self, to: Option<NodeId>, actor: Actor) -> Result<NodeId, MembershipError> {
        self.member.change_membership(MembershipChange::Transfer { to, actor }).await
    }
}

#[async_methods]
impl UpgradeAdmin for Cluster {
    async fn upgrade_status(&self) -> Result<UpgradeStatus, MembershipError> {
        self.member.upgrade_status().await
    }

    async fn finalise_upgrade(&self, actor: Actor) -> Result<FeatureLevel, MembershipError> {
        self.member.raise_to(FeatureLevel::CURRENT, actor).await
    }
}

impl Cluster {
    /// Begins an orderly stop. The only voter switches to its standby, if it has one, and returns it.
    ///
    /// # Errors
    /// The switch was refused or interrupted, so the realm may need this node.
    pub async fn switch_before_stop(&self) -> Result<Option<NodeId>, MembershipError> {
        self.member.switch_before_stop().await
    }

    /// From now on, if this node is a voter, it carries out requests from DMZ nodes.
    pub fn open_gateway(&self, gateway: Arc<dyn Gateway>) {
        self.member.dispatcher.open(gateway);
    }

    /// Stops carrying out requests from DMZ nodes. Returns when the running ones have finished.
    pub async fn close_gateway(&self) {
        self.member.dispatcher.close().await;
    }

    /// Sends a user's step to the next voter that can carry it out, over a connection that the voter has opened.
    /// `is_cut_off` recognises an answer from a voter that can currently serve nobody; such an answer is returned
    /// only if no other voter gives a better one.
    ///
    /// # Errors
    /// Returns [`GatewayError`].
    /// See [`GatewayError`].
    pub async fn forward_to_voter(
        &self,
        request: Zeroizing<Vec<u8>>,
        resend: ResendSafety,
        is_cut_off: fn(&[u8]) -> bool,
    ) -> Result<Vec<u8>, GatewayError> {
        let member = &self.member;
        let mut connected = self.connected_voters().borrow().clone();
        connected.retain(|voter| member.is_still_voter(*voter));
        let voters = connected.into_iter().map(|voter| (voter, String::new())).collect();
        let kind = PeerRequestKind::Gateway;
        member.dispatcher.forward(&member.peers, kind, &voters, request, resend, is_cut_off).await
    }

    /// Does the same from one node that holds keys to another.
    ///
    /// # Errors
    /// Returns [`GatewayError`].
    pub async fn forward_to_key_holder(
        &self,
        nodes: &[NodeId],
        request: Zeroizing<Vec<u8>>,
        resend: ResendSafety,
        is_cut_off: fn(&[u8]) -> bool,
    ) -> Result<Vec<u8>, GatewayError> {
        let member = &self.member;
        let targets = nodes.iter().filter_map(|node| Some((*node, member.address_of(*node)?))).collect();
        let kind = PeerRequestKind::ForwardStep;
        member.dispatcher.forward(&member.peers, kind, &targets, request, resend, is_cut_off).await
    }

    /// Keeps verifying the stored snapshot, and replaces a damaged one from memory. Returns when Raft has stopped.
    pub async fn scrub_snapshots(self: Arc<Self>) {
        snapshots::scrub(&self.member).await;
    }

    /// From now on, peers that hold keys can copy this node's history. Only the first call has an effect.
    pub fn share_history(&self, source: Arc<dyn HistorySource>) {
        self.member.history.get_or_init(|| source);
    }

    /// The nodes that this node may ask for their history.
    #[must_use]
    pub fn history_sources(&self) -> Vec<NodeId> {
        self.member.history_sources()
    }

    /// Returns `None` if the voter does not answer in time, or cannot read its history now.
    pub async fn request_history(&self, voter: NodeId, request: Vec<u8>) -> Option<Vec<u8>> {
        self.member.request_history(voter, request).await
    }

    /// Keeps [`Consensus::is_keeping_up`] current, until it is dropped. `sync_disk` makes one durable write to the store's disk.
    pub async fn probe_readiness<F: Future<Output = ()>>(&self, sync_disk: impl Fn() -> F) {
        self.member.probe_readiness(sync_disk).await;
    }

    /// Exchanges findings with the other members, until it is dropped.
    pub async fn exchange_health(&self) {
        self.member.exchange_health().await;
    }

    /// Has the realm raised to the floor, and reports what an upgrade waits for, until it is dropped.
    pub async fn follow_upgrade(&self) {
        self.member.follow_upgrade().await;
    }

    /// Raises the realm to the floor, and no further.
    ///
    /// # Errors
    /// A node does not answer or does not support the floor, or there is no quorum.
    pub async fn raise_to_floor(&self) -> Result<FeatureLevel, MembershipError> {
        self.member.raise_to(FeatureLevel::FLOOR, Actor::Realm).await
    }

    /// The voters that a DMZ node can reach.
    #[must_use]
    pub fn connected_voters(&self) -> watch::Receiver<BTreeSet<NodeId>> {
        self.member.peers.connected_voters()
    }

    /// Tells the leader that this node has completed a phase of the CA's replacement. Repeat it until the state shows it.
    ///
    /// # Errors
    /// The leader was not reached, or could not commit it.
    pub async fn confirm_ca(&self, version: u64) -> Result<(), MembershipError> {
        self.member.confirm_ca(version).await
    }

    /// Creates another certificate (PEM) of the realm's CA that is valid now. It is not recorded.
    ///
    /// # Errors
    /// Returns [`MembershipError::Refused`], for example if this node does not have the realm's keys, or the realm
    /// did not create its CA.
    pub fn reissue_ca_certificate(&self) -> Result<String, MembershipError> {
        let state = self.member.state();
        self.member.signer()?.reissue_ca_certificate(&state).map_err(MembershipError::Refused)
    }
}
