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
use passquorum_domain::types::error_code::ErrorCode;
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
    ahead: i64,
    digests: StateDigests,
}

/// Compares regularly, as long as the member lives and has not diverged.
pub(crate) async fn run(member: Weak<Member>) {
    let mut undecided = 0;
    let mut absences = AbsenceTracker::default();
    loop {
        let Some(pause) = member.upgrade().map(|member| member.pause_between_rounds()) else { return };
        sleep(pause).await;
        let Some(member) = member.upgrade() else { return };
        let (asked, others) = futures::join!(member.ask_all(), member.ask_learners());
        let answers = asked.iter().map(|(node, heard)| (*node, heard.is_ok()));
        let answers: BTreeMap<_, _> =
            others.iter().map(|(node, told)| (*node, told.is_ok())).chain(answers).collect();
        for (node, news) in absences.note(Instant::now(), &answers) {
            let failed = asked.get(&node).and_then(|heard| heard.as_ref().err());
            let failed = failed.or_else(|| others.get(&node).and_then(|told| told.as_ref().err()));
            member.log_news(node, news, failed.map_or("", String::as_str));
        }
        member.integrity.answers.send_replace(answers);
        let heard: BTreeMap<_, _> =
            asked.into_iter().filter_map(|(node, heard)| Some((node, heard.ok()?))).collect();
        member.compare_clocks(&heard).await;
        let said = heard.into_iter().map(|(node, told)| (node, told.digests)).collect();
        let verdict = member.judge(&said, undecided >= MAX_UNDECIDED_ROUNDS);
        if verdict.agreed.is_some() {
            let _changed = member.integrity.checked.send_if_modified(|checked| {
                let grown = verdict.agreed > *checked;
                *checked = (*checked).max(verdict.agreed);
                grown
            });
        }
        for node in &verdict.others_wrong {
            tracing::error!(code = %ErrorCode::Diverged, %node, "the state of another node differs from the majority's");
        }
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
        if let Some(finding) = verdict.wrong {
            member.leave(&finding, verdict.agreed, &said).await;
            return;
        }
    }
}

/// Saves observations about the other members, as long as the member lives.
pub(crate) async fn take_notes(member: Weak<Member>) {
    loop {
        sleep(SAVE_INTERVAL).await;
        let Some(member) = member.upgrade() else { return };
        if let Err(error) = member.integrity.books.note(member.integrity.witnesses()).await {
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

    fn log_news(&self, node: NodeId, news: AbsenceEvent, reason: &str) {
        let name = self.state().instance(node).map(|instance| instance.name.clone()).unwrap_or_default();
        let name = name.as_str();
        match news {
            AbsenceEvent::Missing => tracing::warn!(%node, name, reason, "a node does not answer"),
            AbsenceEvent::StillMissing(away) => {
                tracing::warn!(%node, name, reason, hours = away.as_secs() / 3600, "a node still does not answer")
            }
            AbsenceEvent::Recovered(away) => {
                tracing::info!(%node, name, seconds = away.as_secs(), "a node answers again")
            }
        }
    }

    /// Whether each member without a vote answers, or why it cannot be reached. Only voters ask, because other
    /// members may not be able to reach them.
    async fn ask_learners(&self) -> BTreeMap<NodeId, Result<(), String>> {
        let members: Vec<(NodeId, String)> = {
            let metrics = self.metrics.borrow();
            let membership = metrics.membership_config.membership();
            let voters: BTreeSet<u64> = membership.voter_ids().collect();
            let asked =
                membership.nodes().filter(|(id, _)| voters.contains(&self.node.0) && !voters.contains(id));
            asked.map(|(id, info)| (NodeId(*id), info.cluster_address.clone())).collect()
        };
        let ask = |(node, address): (NodeId, String)| async move {
            let told =
                self.peers.call(node, &address, PeerRequestKind::Ping, Bytes::new(), RESPONSE_TIMEOUT).await;
            (node, told.map(drop).map_err(|error| error.to_string()))
        };
        join_all(members.into_iter().map(ask)).await.into_iter().collect()
    }

    /// The answers of all voters, including this member, or the reasons why they did not answer.
    async fn ask_all(&self) -> BTreeMap<NodeId, Result<PeerObservation, String>> {
        let members: Vec<(NodeId, String)> = {
            let metrics = self.metrics.borrow();
            let membership = metrics.membership_config.membership();
            let voters: BTreeSet<u64> = membership.voter_ids().collect();
            let asked = membership.nodes().filter(|(id, _)| voters.contains(id) || **id == self.node.0);
            asked.map(|(id, info)| (NodeId(*id), info.cluster_address.clone())).collect()
        };
        let ask = |(node, address): (NodeId, String)| async move {
            if node == self.node {
                return (node, Ok(PeerObservation { ahead: 0, digests: self.digests() }));
            }
            let sent = Instant::now();
            let told = self
                .peer(node, address)
                .ask::<_, DigestReport>(PeerRequestKind::Digests, &EmptyMessage, RESPONSE_TIMEOUT)
                .await;
            let heard = told.map(|told| {
                let ahead = clock::ahead(self.clock.now(), sent.elapsed(), told.at);
                PeerObservation { ahead, digests: told.digests }
            });
            (node, heard.map_err(|error| error.to_string()))
        };
        join_all(members.into_iter().map(ask)).await.into_iter().collect()
    }

    fn pause_between_rounds(&self) -> Duration {
        let compared = self.integrity.clock.borrow().compared;
        self.tuning.heartbeat * if compared { HEARTBEATS_PER_ROUND } else { 1 }
    }

    /// While this member's clock is the wrong one, it gives up leadership and starts no elections.
    async fn compare_clocks(&self, heard: &BTreeMap<NodeId, PeerObservation>) {
        let voters = self.voters();
        let others = heard.iter().filter(|(node, _)| **node != self.node && voters.contains(&node.0));
        let before = *self.integrity.clock.borrow();
        let now = if voters.len() == 1 && voters.contains(&self.node.0) {
            ClockStatus::of_the_only_voter()
        } else {
            before.after(others.map(|(_, heard)| heard.ahead).collect())
        };
        self.integrity.clock.send_replace(now);
        let ahead_ms = now.offset_ms.unwrap_or(0);
        match (before.fit, now.fit) {
            (true, false) => tracing::error!(
                code = %ErrorCode::ClockSkew, ahead_ms,
                "this node's clock is too far from the majority's; it will not lead until its clock is set right"
            ),
            (false, true) => tracing::info!(ahead_ms, "this node's clock is right again"),
            _ => {}
        }
        if !now.fit && self.leads() {
            self.give_up_leadership().await;
        }
    }

    fn judge(&self, said: &BTreeMap<NodeId, StateDigests>, patience_is_over: bool) -> DigestVerdict {
        let Some(digests) = said.get(&self.node) else { return DigestVerdict::default() };
        let voters = self.voters().into_iter().map(NodeId).collect();
        let leader = self.leadership.borrow().leader;
        let court = DigestComparison {
            own: self.node,
            digests,
            voters: &voters,
            leader,
            heard: said,
            patience_is_over,
        };
        court.judge()
    }

    /// Leaves the cluster for good: stops serving, collects the evidence, records the reason durably and transfers
    /// leadership.
    async fn leave(
        &self,
        finding: &DigestMismatch,
        agreed: Option<u64>,
        said: &BTreeMap<NodeId, StateDigests>,
    ) {
        let DigestMismatch { index, ours, theirs } = finding;
        tracing::error!(
            code = %ErrorCode::Diverged, index, %ours, %theirs,
            "this node's state differs from the majority's; the node leaves the cluster for good"
        );
        self.integrity.stop_serving();
        let last = self.metrics.borrow().last_log_index.unwrap_or(0);
        let log = self.integrity.books.tail(agreed.unwrap_or(0), last).await;
        let replica = self.published.borrow().machine.clone();
        self.integrity.evidence.send_replace(Some(Arc::new(DivergenceEvidence::new(
            self.node, finding, agreed, said, log, replica,
        ))));
        if matches!(self.lead(), LeaderLocation::Local) {
            self.give_up_leadership().await;
        }
        self.condemn(ExpulsionReason::Diverged(*index)).await;
    }

    async fn give_up_leadership(&self) {
        match timeout(TRANSFER_TIMEOUT, self.hand_over(None)).await {
            Ok(Ok(leader)) => tracing::info!(%leader, "transferred leadership"),
            Ok(Err(error)) => tracing::warn!(%error, "could not transfer leadership"),
            Err(_) => tracing::warn!("could not transfer leadership in time"),
        }
    }

    /// Records durably that this member must not take part again.
    pub(crate) async fn condemn(&self, standing: ExpulsionReason) {
        self.integrity.stop_serving();
        if let Err(error) = self.integrity.books.condemn(standing).await {
            tracing::error!(
                %error, ?standing,
                "cannot record that this node must not start again; do not start it with this data directory"
            );
        }
        self.integrity.condemned.send_replace(Some(standing));
    }
}
