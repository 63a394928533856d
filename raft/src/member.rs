//! One member of the cluster: the data that the parts of this crate share, and the operations for its node, which are
//! proposals, reads and the cluster's status.

pub(crate) mod certificate_signer;
mod forward;
mod health;
pub(crate) mod history;
pub(crate) mod internal;
pub(crate) mod leader_contact;
pub(crate) mod newer_copy;
pub(crate) mod proposals;
pub(crate) mod read_index;
mod readiness;
mod roles;
pub(crate) mod rollback;
pub(crate) mod size_limits;
pub(crate) mod status;
pub(crate) mod tuning;

use crate::gateway::GatewayDispatcher;
use crate::integrity::IntegrityMonitor;
use crate::member::certificate_signer::CertificateSigner;
use crate::member::history::HistorySource;
use crate::member::leader_contact::LeaderContact;
use crate::member::newer_copy::NewerCopies;
use crate::member::proposals::ProposalQueue;
use crate::member::read_index::ReadQueue;
use crate::member::status::ReceivedReport;
use crate::member::tuning::RaftTuning;
use crate::planted::{self, RaftBug};
use crate::replication::Raft;
use crate::replication::peer::PeerClient;
use crate::replication::snapshot_stream;
use crate::replication::state_machine::Replica;
use crate::transport::client::PeerPool;
use crate::transport::request::PeerRequestKind;
use crate::types::TypeConfig;
use crate::wire::member_list::MemberList;
use bytes::Bytes;
use openraft::rt::WatchReceiver as _;
use openraft::type_config::alias::WatchReceiverOf;
use openraft::{Instant as _, RaftMetrics, ServerState};
use passquorum_domain::ports::{Clock, Leadership, MembershipError};
use passquorum_domain::rate_limit::RefusalCounters;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::finding_board::FindingBoard;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::storage_engine::StorageEngine;
use passquorum_storage::{DurabilityWatch, EngineKind, EngineProbe, PublishedState};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::sync::{Mutex, RwLock, watch};
use tokio::time::{Instant, sleep, timeout};

/// The pause between two attempts to reach a leader, unless leadership changes earlier.
const RETRY_DELAY: Duration = Duration::from_millis(20);
/// A node that does not answer within this time counts as down.
const LIVENESS_TIMEOUT: Duration = Duration::from_secs(1);

pub(crate) struct Member {
    pub(crate) node: NodeId,
    /// The role in this node's certificate. The role in the registry takes precedence.
    pub(crate) certified_role: NodeRole,
    /// The newest list of members that a voter has sent.
    pub(crate) reported_members: watch::Sender<MemberList>,
    pub(crate) raft: Raft,
    pub(crate) metrics: WatchReceiverOf<TypeConfig, RaftMetrics<TypeConfig>>,
    pub(crate) published: watch::Receiver<Arc<PublishedState<Replica>>>,
    pub(crate) leadership: watch::Receiver<Leadership>,
    pub(crate) peers: Arc<PeerPool>,
    /// How far this node's log is on its disk.
    pub(crate) durable: DurabilityWatch,
    pub(crate) engine: EngineProbe,
    /// The storage engines that the other members have reported.
    pub(crate) engines: watch::Sender<BTreeMap<NodeId, Option<StorageEngine>>>,
    pub(crate) leader_contact: LeaderContact,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) tuning: RaftTuning,
    pub(crate) reads: ReadQueue,
    pub(crate) proposals: ProposalQueue,
    /// Counts what this node refused because of a limit.
    pub(crate) refusals: Arc<RefusalCounters>,
    pub(crate) board: Arc<FindingBoard>,
    pub(crate) last_report: watch::Sender<Option<ReceivedReport>>,
    /// When the probe of [`readiness`] last passed.
    pub(crate) probe_passed_at: watch::Sender<Option<Instant>>,
    pub(crate) snapshot_receiver: snapshot_stream::SnapshotReceiver,
    /// True while the stored snapshot waits for its replacement.
    pub(crate) snapshot_damaged: watch::Sender<bool>,
    /// Set while leadership is being transferred. This leader then accepts no proposals and no reads.
    pub(crate) is_transferring: AtomicBool,
    /// Set while this leader sends no heartbeats because of its disk.
    pub(crate) is_disk_stalled: AtomicBool,
    /// Set once an orderly stop has begun. No switch to this node begins then.
    pub(crate) is_stopping: AtomicBool,
    /// Held while this node starts a new term.
    pub(crate) election_lock: Mutex<()>,
    /// Allows one membership change at a time.
    pub(crate) membership_lock: Mutex<()>,
    /// Held for writing while all nodes are asked whether the feature level may rise, so that no node is admitted
    /// meanwhile.
    pub(crate) admission_lock: RwLock<()>,
    pub(crate) integrity: IntegrityMonitor,
    pub(crate) newer_copies: NewerCopies,
    /// Signs certificates. The node sets it during its start.
    pub(crate) signer: OnceLock<Arc<dyn CertificateSigner>>,
    /// Answers peers that copy the history. A node that holds keys sets it during its start.
    pub(crate) history: OnceLock<Arc<dyn HistorySource>>,
    pub(crate) dispatcher: GatewayDispatcher,
}

/// The current leader, from this node's point of view.
#[derive(Debug)]
pub(crate) enum LeaderLocation {
    Local,
    Remote { node: NodeId, address: String },
    Unknown,
}

impl Member {
    /// The state that this node has applied.
    pub(crate) fn state(&self) -> Arc<RealmState> {
        self.published.borrow().machine.state()
    }

    pub(crate) fn own_engine(&self) -> Option<StorageEngine> {
        self.engine.kind().map(|kind| match kind {
            EngineKind::Journal => StorageEngine::Journal,
            EngineKind::Sled => StorageEngine::Sled,
        })
    }

    pub(crate) fn leader_location(&self) -> LeaderLocation {
        let metrics = self.metrics.borrow_watched();
        match metrics.current_leader {
            Some(leader) if leader == self.node.0 => {
                if metrics.state == ServerState::Leader {
                    LeaderLocation::Local
                } else {
                    LeaderLocation::Unknown
                }
            }
            Some(leader) => match metrics.membership_config.membership().get_node(&leader) {
                Some(info) => {
                    LeaderLocation::Remote { node: NodeId(leader), address: info.cluster_address.clone() }
                }
                None => LeaderLocation::Unknown,
            },
            None => LeaderLocation::Unknown,
        }
    }

    /// Whether this node leads and accepts requests.
    pub(crate) fn is_leader(&self) -> bool {
        matches!(self.leader_location(), LeaderLocation::Local)
            && !self.is_transferring.load(Ordering::SeqCst)
            && self.integrity.is_serving()
    }

    /// Whether this leader heard from a quorum within the longest election time. That proves no leadership.
    pub(crate) fn has_quorum(&self) -> bool {
        let limit = self.tuning.election_max;
        let metrics = self.metrics.borrow_watched();
        let groups = metrics.membership_config.get_joint_config();
        if groups.iter().flatten().all(|voter| *voter == self.node.0) {
            return metrics.state == ServerState::Leader;
        }
        let Some(age) = metrics.last_quorum_acked.map(|sent_at| sent_at.elapsed()) else { return false };
        // openraft dates an answer by its request, so the answers of far voters are old when they arrive.
        let has_answered =
            |voter: u64| voter == self.node.0 || self.has_answered_within(NodeId(voter), limit);
        let has_majority = |group: &BTreeSet<u64>| {
            group.iter().filter(|voter| has_answered(**voter)).count() > group.len() / 2
        };

        age <= limit || (age <= limit * 2 && groups.iter().all(has_majority))
    }

    /// Whether a leader has sent this node the list of members. A new node, or one whose disk was emptied, has none
    /// and must not vote.
    pub(crate) fn has_been_member(&self) -> bool {
        self.metrics.borrow_watched().membership_config.log_id().is_some()
    }

    pub(crate) fn address_of(&self, node: NodeId) -> Option<String> {
        let metrics = self.metrics.borrow_watched();
        metrics.membership_config.membership().get_node(&node.0).map(|info| info.cluster_address.clone())
    }

    pub(crate) fn voters(&self) -> BTreeSet<u64> {
        self.metrics.borrow_watched().membership_config.voter_ids().collect()
    }

    pub(crate) fn is_member(&self, node: NodeId) -> bool {
        self.metrics.borrow_watched().membership_config.membership().get_node(&node.0).is_some()
    }

    /// Whether a member is close enough to the leader's log, as far as the leader knows.
    pub(crate) fn has_caught_up(&self, node: NodeId) -> bool {
        let metrics = self.metrics.borrow_watched();
        let matched = metrics.replication.as_ref().and_then(|all| all.get(&node.0)).copied().flatten();
        matched.is_some_and(|log| {
            metrics.last_log_index.unwrap_or(0).saturating_sub(log.index) <= self.tuning.max_lag
        })
    }

    pub(crate) fn leading_term(&self) -> Option<u64> {
        let metrics = self.metrics.borrow_watched();
        let is_leader = metrics.state == ServerState::Leader && metrics.current_leader == Some(self.node.0);
        is_leader.then_some(metrics.current_term)
    }

    /// The term in which this node leads, once it has applied an entry of that term. From then on its registry
    /// contains everything that earlier leaders decided.
    pub(crate) fn established_term(&self) -> Option<u64> {
        let term = self.leading_term()?;
        let applied = self.published.borrow().last_applied?;
        (applied.leader_id.term == term && applied.leader_id.node_id == self.node.0).then_some(term)
    }

    pub(crate) async fn is_alive(&self, node: NodeId) -> bool {
        if node == self.node {
            return true;
        }
        let Some(address) = self.address_of(node) else { return false };
        // This is the only request that every role accepts.
        self.peers.call(node, &address, PeerRequestKind::Ping, Bytes::new(), LIVENESS_TIMEOUT).await.is_ok()
    }

    /// Whether a member has answered this leader's entries or heartbeats.
    pub(crate) fn has_answered_within(&self, node: NodeId, limit: Duration) -> bool {
        self.peers.acknowledged_at.borrow().get(&node).is_some_and(|arrival| arrival.elapsed() <= limit)
    }

    /// On the leader. A member that has just answered a heartbeat is not asked again.
    pub(crate) async fn check_answers(&self, node: NodeId) -> Result<(), MembershipError> {
        let is_recent = self.has_answered_within(node, self.tuning.election_min);
        if is_recent || self.is_alive(node).await { Ok(()) } else { Err(internal::silence_error(node)) }
    }

    pub(crate) fn peer(&self, node: NodeId, address: String) -> PeerClient {
        PeerClient { peers: Arc::clone(&self.peers), node, address }
    }

    /// Waits for a change of leadership or a short time before the next attempt. Returns false if the deadline has
    /// passed, or if Raft has stopped and no attempt can succeed.
    pub(crate) async fn wait_to_retry(&self, deadline: Instant) -> bool {
        if self.metrics.borrow_watched().running_state.is_err() {
            return false;
        }
        let pause = RETRY_DELAY.min(deadline.saturating_duration_since(Instant::now()));
        wait_for_change(self.leadership.clone(), pause).await;
        Instant::now() < deadline
    }
}

/// The role that determines what a peer may do.
fn effective_role(role: NodeRole) -> NodeRole {
    if planted::is_active(RaftBug::IgnoreLearnerRole) { NodeRole::Voter } else { role }
}

/// Waits for a change of leadership, or for this time. After Raft has stopped there are no more changes, and the
/// whole time passes. So a caller that repeats its attempts does not keep the processor busy.
pub(crate) async fn wait_for_change(mut leadership: watch::Receiver<Leadership>, pause: Duration) {
    leadership.mark_unchanged();
    if let Ok(Err(_)) = timeout(pause, leadership.changed()).await {
        sleep(pause).await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_member_whose_raft_has_ended_pauses_between_two_tries() {
        let (ended, leadership) = watch::channel(Leadership::default());
        drop(ended);
        let started_at = Instant::now();
        wait_for_change(leadership, RETRY_DELAY).await;
        assert_eq!(started_at.elapsed(), RETRY_DELAY);
    }
}
