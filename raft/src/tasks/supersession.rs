//! What a member does when it meets another epoch of its realm.
//!
//! Every backup holds the CA's key, so whoever has one can present any epoch. A member therefore stops only for a key
//! holder of its own registry that it has dialled at the registered address. Any other peer is only reported.

use crate::integrity::superseded::SupersededError;
use crate::member::Member;
use crate::planted::{self, RaftBug};
use crate::transport::client::NewerPeer;
use crate::transport::identity::PeerIdentity;
use crate::transport::request::PeerRequestKind;
use bytes::Bytes;
use futures::future::join_all;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::finding::Finding;
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Span;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Weak;
use std::time::Duration;
use tokio::time::sleep;

const POLL_INTERVAL: Duration = Duration::from_secs(2);

/// How long silent site learners delay the start of a voter.
const PING_TIMEOUT: Duration = Duration::from_secs(3);

/// How long a finding outlasts the last contact. An old node may call only once, and that must raise an alert.
const FINDING_LIFE: Span = Span::minutes(5);

/// Runs as long as the member lives.
pub(crate) async fn run(member: Weak<Member>) {
    let mut known = BTreeSet::new();
    while let Some(member) = member.upgrade() {
        for instance in member.state().instances() {
            // Only once for each node: an old one that calls after that is a copy, and still runs.
            if instance.is_active() && known.insert(instance.id) {
                member.board.clear_event(FindingCode::OldClusterRunning, &instance.cluster_address);
            }
        }
        // Otherwise only a leader keeps dialling the site learners, and one of them may have been recovered.
        let has_leader =
            member.is_leader() || member.leader_contact.last().elapsed() <= member.tuning.election_max;
        if !has_leader {
            match member.role() {
                NodeRole::Voter => member.ping(&[NodeRole::SiteLearner]).await,
                NodeRole::SiteLearner => member.ping(&[NodeRole::Voter, NodeRole::SiteLearner]).await,
                NodeRole::DmzLearner => {}
            }
        }
        drop(member);
        sleep(POLL_INTERVAL).await;
    }
}

impl Member {
    /// Returns when a newer epoch has superseded this member, which then serves no longer.
    pub(crate) async fn wait_until_superseded(&self) {
        while !self.is_superseded_by(self.peers.take_newer_peers().await).await {}
    }

    /// Dials the site learners. The voters have a majority without them, and would otherwise serve before they meet one
    /// that was recovered.
    pub(crate) async fn is_superseded_at_start(&self) -> bool {
        if self.role() != NodeRole::Voter {
            return false;
        }
        self.ping(&[NodeRole::SiteLearner]).await;
        self.is_superseded_by(self.peers.drain_newer_peers()).await
    }

    /// Dials the other nodes with these roles, so that the pool learns their epochs.
    async fn ping(&self, roles: &[NodeRole]) {
        let state = self.state();
        let mut pings = Vec::new();
        for instance in state.instances() {
            if instance.is_active() && roles.contains(&instance.role) && instance.id != self.node {
                let address = &instance.cluster_address;
                pings.push(self.peers.call(
                    instance.id,
                    address,
                    PeerRequestKind::Ping,
                    Bytes::new(),
                    PING_TIMEOUT,
                ));
            }
        }
        join_all(pings).await;
    }

    async fn is_superseded_by(&self, peers: BTreeMap<NodeId, NewerPeer>) -> bool {
        for (node, NewerPeer { address, epoch }) in peers {
            let successor = format!("node {node} at {address}");
            if self.is_key_holder_at(node, &address) && self.record_supersession(epoch, Some(successor)).await
            {
                self.integrity.stop_serving();
                tracing::error!(code = %ErrorCode::Superseded, %node, address, epoch, "a node answers with a newer epoch");
                return true;
            }
            self.report_newer_epoch(node, epoch);
        }
        false
    }

    fn is_key_holder_at(&self, node: NodeId, address: &str) -> bool {
        self.state().instance(node).is_some_and(|instance| {
            !instance.is_removed()
                && instance.role.holds_keys()
                && instance.cluster_address == address
                && (instance.role == NodeRole::Voter || !planted::is_active(RaftBug::IgnoreRecoveredLearner))
        })
    }

    /// Returns whether this member has to stop.
    pub(crate) async fn record_supersession(&self, epoch: u32, successor: Option<String>) -> bool {
        let saved = self.integrity.store.save_supersession(epoch, successor.clone()).await;
        let must_stop = saved.unwrap_or_else(|error| {
            tracing::error!(%error, "cannot record that this node is superseded; do not start it again");
            true
        });
        if must_stop {
            self.integrity.supersession.get_or_init(|| SupersededError { successor });
        }
        must_stop
    }

    pub(crate) fn supersession(&self) -> SupersededError {
        self.integrity.supersession.get().cloned().unwrap_or_default()
    }

    pub(crate) fn report_newer_epoch(&self, node: NodeId, epoch: u32) {
        let finding = Finding::new(
            FindingCode::NewerEpochSeen,
            format!(
                "Node {} has met a node {node} of the newer epoch {epoch}: the realm was recovered or restored elsewhere.",
                self.node
            ),
            "Decide which of the two clusters to keep, and stop the other. If nobody ran `realm recover` or `backup restore`, \
             somebody has a backup or the keys of a node.",
        );
        self.board.raise_for(finding.on(self.node), FINDING_LIFE);
    }

    pub(crate) fn report_older_epoch(&self, peer: &PeerIdentity) {
        // Ids that the registry lacks share a subject, so that a caller cannot fill the list.
        let subject = self
            .state()
            .instance(peer.node)
            .map_or_else(|| "an unknown address".to_owned(), |instance| instance.cluster_address.clone());
        let finding = Finding::new(
            FindingCode::OldClusterRunning,
            format!(
                "Node {} at {subject} tried to connect with epoch {}, from before the realm was recovered or restored.",
                peer.node, peer.epoch
            ),
            "Make sure that it has stopped, and take it out of the load balancer. To use its host again, run \
             `passquorum node rejoin` there with a new token.",
        );
        self.board.raise_for(finding.about(subject), FINDING_LIFE);
    }
}
