//! Regularly asks all voters for their state digests and clocks, and acts if this member is the one that is wrong.

use crate::integrity::clock::{self, ClockStatus};
use crate::integrity::evidence::DivergenceEvidence;
use crate::integrity::store::ExpulsionReason;
use crate::integrity::verdict::{DigestComparison, DigestMismatch, DigestVerdict};
use crate::member::{LeaderLocation, Member};
use crate::replication::state_machine::DIGEST_SCHEME;
use crate::tasks::absences::{AbsenceEvent, AbsenceTracker};
use crate::transport::request::PeerRequestKind;
use crate::wire::EmptyMessage;
use crate::wire::digests::{DigestCheckpoint, DigestReport, StateDigests};
use bytes::Bytes;
use futures::future::join_all;
use openraft::rt::WatchReceiver as _;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::finding::Finding;
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::state_machine::StateMachine;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Weak};
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

/// The number of heartbeats between two rounds. The first round runs earlier, because nobody may lead before a clock
/// comparison.
const HEARTBEATS_PER_ROUND: u32 = 32;
/// The time limit for a member's answer in a round.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(2);
/// How many rounds a difference may stay undecided while a voter does not answer.
const MAX_UNDECIDED_ROUNDS: u32 = 12;
/// The time limit for a diverged leader to transfer leadership.
const TRANSFER_TIMEOUT: Duration = Duration::from_secs(5);

/// How often new observations about other members are saved.
const SAVE_INTERVAL: Duration = Duration::from_millis(500);

/// What a round found out about a member.
struct PeerObservation {
    /// How far this member's clock is ahead of the other one, in milliseconds.
    offset_ms: i64,
    digests: StateDigests,
}

/// Compares regularly, as long as the member lives and has not diverged.
pub(crate) async fn run(member: Weak<Member>) {
    let mut undecided = 0;
    let mut diverged = BTreeSet::<NodeId>::new();
    let mut absences = AbsenceTracker::default();
    loop {
        let Some(pause) = member.upgrade().map(|member| member.round_interval()) else { return };
        sleep(pause).await;
        let Some(member) = member.upgrade() else { return };
        let (voters, learners) = futures::join!(member.query_voters(), member.ping_learners());
        let responsive = voters.iter().map(|(node, observed)| (*node, observed.is_ok()));
        let responsive: BTreeMap<_, _> =
            learners.iter().map(|(node, response)| (*node, response.is_ok())).chain(responsive).collect();
        for (node, event) in absences.record_round(Instant::now(), &responsive) {
            let failed = voters.get(&node).and_then(|observed| observed.as_ref().err());
            let failed = failed.or_else(|| learners.get(&node).and_then(|response| response.as_ref().err()));
            member.log_absence(node, event, failed.map_or("", String::as_str));
        }
        let has_compared = member.integrity.clock.borrow().compared;
        member.integrity.responsive.send_replace(keep_conclusive(responsive, member.role(), has_compared));
        let observed: BTreeMap<_, _> =
            voters.into_iter().filter_map(|(node, observed)| Some((node, observed.ok()?))).collect();
        member.compare_clocks(&observed).await;
        if member.integrity.is_ahead() {
            // Its state differs, but it is not the one that is wrong.
            continue;
        }
        diverged.retain(|node| !observed.contains_key(node));
        let reported = observed.into_iter().map(|(node, response)| (node, response.digests)).collect();
        let verdict = member.compare_digests(&reported, undecided >= MAX_UNDECIDED_ROUNDS);
        if verdict.agreed.is_some() {
            let _changed = member.integrity.verified_index.send_if_modified(|checked| {
                let grown = verdict.agreed > *checked;
                *checked = (*checked).max(verdict.agreed);
                grown
            });
        }
        for node in &verdict.others_wrong {
            tracing::error!(code = %ErrorCode::Diverged, %node, "the state of another node differs from the majority's");
        }
        diverged.extend(verdict.others_wrong.iter().copied());
        member.report_unusable_peers(&diverged);
        undecided = match verdict.undecided {
            Some(index) => {
                tracing::error!(
                    code = %ErrorCode::Diverged, index,
                    "the nodes' states differ, and too few nodes answer to decide which one is right"
                );
                undecided + 1
            }
            None => 0,
        };
        if let Some(finding) = verdict.mismatch {
            member.leave_as_diverged(&finding, verdict.agreed, &reported).await;
            return;
        }
    }
}

/// A DMZ node cannot dial. After its start, the voters have one round from the first answer to connect to it.
fn keep_conclusive(
    mut responsive: BTreeMap<NodeId, bool>,
    role: NodeRole,
    has_compared: bool,
) -> BTreeMap<NodeId, bool> {
    if role == NodeRole::DmzLearner && !has_compared {
        responsive.retain(|_, has_answered| *has_answered);
    }
    responsive
}

/// Saves observations about the other members, as long as the member lives.
pub(crate) async fn save_witnesses(member: Weak<Member>) {
    loop {
        sleep(SAVE_INTERVAL).await;
        let Some(member) = member.upgrade() else { return };
        if let Err(error) = member.integrity.store.save_witnesses(member.integrity.witnesses()).await {
            tracing::warn!(%error, "cannot save what this node knows about the other nodes");
        }
    }
}

impl Member {
    /// The answer to a peer's round.
    pub(crate) fn digest_report(&self) -> DigestReport {
        DigestReport { at: self.clock.now(), digests: self.digests() }
    }

    /// The digests of this member's state.
    fn digests(&self) -> StateDigests {
        let published = Arc::clone(&self.published.borrow());
        let index = published.last_applied.map_or(0, |id| id.index);
        StateDigests {
            scheme: DIGEST_SCHEME,
            tip: DigestCheckpoint { index, digest: published.machine.digest() },
            checkpoints: published.machine.checkpoints().iter().collect(),
        }
    }

    /// Names the members that must not start again with their data, until they are removed.
    fn report_unusable_peers(&self, diverged: &BTreeSet<NodeId>) {
        let outdated = self.integrity.witnesses().outdated_peers();
        let to_finding = |node: NodeId| {
            let (code, what) = if outdated.contains(&node) {
                (FindingCode::OldDisk, "came back with an old copy of its disk, and was refused")
            } else {
                (FindingCode::Diverged, "has a state that differs from the majority's")
            };
            let remedy = format!(
                "Do not start it again. Run `passquorum node replace {node}`, and `passquorum node rejoin` with its token on the node's host."
            );
            Finding::new(code, format!("Node {node} {what}."), remedy).on(node)
        };
        let members = outdated.union(diverged).copied().filter(|node| self.is_member(*node));
        self.board.set("comparison", members.map(to_finding).collect());
    }

    fn log_absence(&self, node: NodeId, event: AbsenceEvent, reason: &str) {
        let name = self.state().instance(node).map(|instance| instance.name.clone()).unwrap_or_default();
        let name = name.as_str();
        match event {
            AbsenceEvent::Missing => tracing::warn!(%node, name, reason, "a node does not answer"),
            AbsenceEvent::StillMissing(absent_for) => {
                tracing::warn!(%node, name, reason, hours = absent_for.as_secs() / 3600, "a node still does not answer")
            }
            AbsenceEvent::Recovered(absent_for) => {
                tracing::info!(%node, name, seconds = absent_for.as_secs(), "a node answers again")
            }
        }
    }

    /// Whether each member without a vote answers, or why it cannot be reached. Only voters ask, because other
    /// members may not be able to reach them.
    async fn ping_learners(&self) -> BTreeMap<NodeId, Result<(), String>> {
        let members: Vec<(NodeId, String)> = {
            let metrics = self.metrics.borrow_watched();
            let membership = metrics.membership_config.membership();
            let voters: BTreeSet<u64> = membership.voter_ids().collect();
            let targets =
                membership.nodes().filter(|(id, _)| voters.contains(&self.node.0) && !voters.contains(id));
            targets.map(|(id, info)| (NodeId(*id), info.cluster_address.clone())).collect()
        };
        let query = |(node, address): (NodeId, String)| async move {
            let response =
                self.peers.call(node, &address, PeerRequestKind::Ping, Bytes::new(), RESPONSE_TIMEOUT).await;
            (node, response.map(drop).map_err(|error| error.to_string()))
        };
        join_all(members.into_iter().map(query)).await.into_iter().collect()
    }

    /// The answers of all voters, including this member, or the reasons why they did not answer.
    async fn query_voters(&self) -> BTreeMap<NodeId, Result<PeerObservation, String>> {
        let members: Vec<(NodeId, String)> = {
            let metrics = self.metrics.borrow_watched();
            let membership = metrics.membership_config.membership();
            let voters: BTreeSet<u64> = membership.voter_ids().collect();
            let targets = membership.nodes().filter(|(id, _)| voters.contains(id) || **id == self.node.0);
            targets.map(|(id, info)| (NodeId(*id), info.cluster_address.clone())).collect()
        };
        let query = |(node, address): (NodeId, String)| async move {
            if node == self.node {
                return (node, Ok(PeerObservation { offset_ms: 0, digests: self.digests() }));
            }
            let sent = Instant::now();
            let response = self
                .peer(node, address)
                .send::<_, DigestReport>(PeerRequestKind::Digests, &EmptyMessage, RESPONSE_TIMEOUT)
                .await;
            let observed = response.map(|response| {
                let offset_ms = clock::estimate_offset_ms(self.clock.now(), sent.elapsed(), response.at);
                PeerObservation { offset_ms, digests: response.digests }
            });
            (node, observed.map_err(|error| error.to_string()))
        };
        join_all(members.into_iter().map(query)).await.into_iter().collect()
    }

    fn round_interval(&self) -> Duration {
        let compared = self.integrity.clock.borrow().compared;
        self.tuning.heartbeat * if compared { HEARTBEATS_PER_ROUND } else { 1 }
    }

    /// While this member's clock is the wrong one, it gives up leadership and starts no elections.
    async fn compare_clocks(&self, observed: &BTreeMap<NodeId, PeerObservation>) {
        let voters = self.voters();
        let others = observed.iter().filter(|(node, _)| **node != self.node && voters.contains(&node.0));
        let before = *self.integrity.clock.borrow();
        let current = if voters.len() == 1 && voters.contains(&self.node.0) {
            ClockStatus::for_only_voter()
        } else {
            before.after_round(others.map(|(_, observed)| observed.offset_ms).collect())
        };
        self.integrity.clock.send_replace(current);
        let ahead_ms = current.offset_ms.unwrap_or(0);
        match (before.is_in_sync, current.is_in_sync) {
            (true, false) => tracing::error!(
                code = %ErrorCode::ClockSkew, ahead_ms,
                "this node's clock is too far from the majority's; it will not lead until its clock is set right"
            ),
            (false, true) => tracing::info!(ahead_ms, "this node's clock is right again"),
            _ => {}
        }
        if !current.is_in_sync && self.is_leader() {
            self.give_up_leadership().await;
        }
    }

    fn compare_digests(&self, reported: &BTreeMap<NodeId, StateDigests>, must_decide: bool) -> DigestVerdict {
        let Some(digests) = reported.get(&self.node) else { return DigestVerdict::default() };
        let voters = self.voters().into_iter().map(NodeId).collect();
        let leader = self.leadership.borrow().leader;
        let comparison = DigestComparison {
            local_node: self.node,
            digests,
            voters: &voters,
            leader,
            reported,
            must_decide,
        };
        comparison.evaluate()
    }

    /// Leaves the cluster for good: stops serving, collects the evidence, records the reason durably and transfers
    /// leadership.
    async fn leave_as_diverged(
        &self,
        finding: &DigestMismatch,
        agreed: Option<u64>,
        reported: &BTreeMap<NodeId, StateDigests>,
    ) {
        let DigestMismatch { index, ours, theirs } = finding;
        tracing::error!(
            code = %ErrorCode::Diverged, index, %ours, %theirs,
            "this node's state differs from the majority's; the node leaves the cluster for good"
        );
        self.integrity.stop_serving();
        let last = self.metrics.borrow_watched().last_log_index.unwrap_or(0);
        let log = self.integrity.store.read_log_tail(agreed.unwrap_or(0), last).await;
        let replica = self.published.borrow().machine.clone();
        self.integrity.evidence.send_replace(Some(Arc::new(DivergenceEvidence::new(
            self.node, finding, agreed, reported, log, replica,
        ))));
        if matches!(self.leader_location(), LeaderLocation::Local) {
            self.give_up_leadership().await;
        }
        self.expel_self(ExpulsionReason::Diverged(*index)).await;
    }

    async fn give_up_leadership(&self) {
        match timeout(TRANSFER_TIMEOUT, self.transfer_leadership(None)).await {
            Ok(Ok(leader)) => tracing::info!(%leader, "transferred leadership"),
            Ok(Err(error)) => tracing::warn!(%error, "could not transfer leadership"),
            Err(_) => tracing::warn!("could not transfer leadership in time"),
        }
    }

    /// Records durably that this member must not take part again.
    pub(crate) async fn expel_self(&self, reason: ExpulsionReason) {
        self.integrity.stop_serving();
        if let Err(error) = self.integrity.store.save_expulsion(reason).await {
            tracing::error!(
                %error, standing = ?reason,
                "cannot record that this node must not start again; do not start it with this data directory"
            );
        }
        self.integrity.expulsion.send_replace(Some(reason));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_starting_dmz_node_calls_no_voter_silent() {
        let round = BTreeMap::from([(NodeId(1), true), (NodeId(2), false)]);
        let kept = |role, has_compared| keep_conclusive(round.clone(), role, has_compared);
        assert_eq!(kept(NodeRole::DmzLearner, false), BTreeMap::from([(NodeId(1), true)]));
        assert_eq!(kept(NodeRole::DmzLearner, true), round);
        assert_eq!(kept(NodeRole::Voter, false), round);
    }
}
