//! What a member does when it meets another epoch of its realm.
//!
//! Every backup holds the CA's key, so whoever has one can present any epoch. A member therefore stops only for a key
//! holder of its own registry that it has dialled at the registered address. Anything else is only reported.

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
use std::collections::BTreeMap;
use std::time::Duration;

/// How long silent site learners delay the start of a voter.
const START_TIMEOUT: Duration = Duration::from_secs(3);

/// How long a finding outlasts the last contact. An old node may call only once, and that must raise an alert.
const FINDING_LIFE: Span = Span::minutes(5);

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
        let state = self.state();
        let mut pings = Vec::new();
        for instance in state.instances() {
            if instance.is_active() && instance.role == NodeRole::SiteLearner && instance.id != self.node {
                let address = &instance.cluster_address;
                pings.push(self.peers.call(
                    instance.id,
                    address,
                    PeerRequestKind::Ping,
                    Bytes::new(),
                    START_TIMEOUT,
                ));
            }
        }
        join_all(pings).await;
        self.is_superseded_by(self.peers.drain_newer_peers()).await
    }

    async fn is_superseded_by(&self, peers: BTreeMap<NodeId, NewerPeer>) -> bool {
        for (node, NewerPeer { address, epoch }) in peers {
            if self.is_key_holder_at(node, &address) && self.record_supersession(epoch).await {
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
    async fn record_supersession(&self, epoch: u32) -> bool {
        self.integrity.store.save_supersession(epoch).await.unwrap_or_else(|error| {
            tracing::error!(%error, "cannot record that this node is superseded; do not start it again");
            true
        })
    }

    pub(crate) fn report_newer_epoch(&self, node: NodeId, epoch: u32) {
        let finding = Finding::new(
            FindingCode::NewerEpochSeen,
            format!(
                "Node {} has met a node {node} of the newer epoch {epoch}: the realm was recovered or restored elsewhere.",
                self.node
            ),
            "Find out which cluster is the true one, and stop the other. If nobody ran `recover` or `restore`, \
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
                "Node {} at {subject} has called with epoch {}, from before the realm was recovered or restored.",
                peer.node, peer.epoch
            ),
            "Make sure that it has stopped, and take it out of the load balancer. To use its host again, run \
             `passquorum rejoin` there with a new token.",
        );
        self.board.raise_for(finding.about(subject), FINDING_LIFE);
    }
}
