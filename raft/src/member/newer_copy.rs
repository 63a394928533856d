//! Lets a voter notice that the voters have lost committed entries: a site learner holds them, or the directory has the position
//! of one. The voter then decides nothing until an operator has chosen: by a recovery on the learner, or by accepting the rollback.
//!
//! A voter believes only what it has fetched from the learner's registered address, and what it or its leader has verified.
//!
//! A site learner holds the keys anyway, while a DMZ node or a writer of the mirror could forge the evidence. The evidence
//! is kept on disk, because the position may be deleted, and a compacted log cannot be compared with it.

use super::rollback::{STOP_IMPACT, choice_advice, exclude_each_other};
use crate::integrity::store::{CommonRollbacks, DIRECTORY, RollbackWitness, find_witness};
use crate::member::Member;
use crate::planted::{self, RaftBug};
use crate::transport::request::PeerRequestKind;
use crate::wire::LogPosition;
use futures::future::join_all;
use passquorum_async_methods::async_methods;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::finding::Finding;
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Timestamp;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{OnceLock, Weak};
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::{sleep, timeout};

const POLL_INTERVAL: Duration = Duration::from_secs(1);
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(3);
/// A proof waits no longer for a silent directory.
const MAX_CHECK_TIME: Duration = Duration::from_secs(2);

/// What a leader does before it accepts a proof.
#[async_methods]
pub trait RollbackCheck: Send + Sync {
    /// Compares the log with the position in the directory, unless that was done in this term.
    async fn check_once(&self);
}

pub(crate) struct NewerCopies {
    found: watch::Sender<CommonRollbacks>,
    /// Set from the start until the learners' first answers are judged, which takes a quorum.
    is_unchecked: AtomicBool,
    pub(crate) check: OnceLock<Weak<dyn RollbackCheck>>,
}

impl NewerCopies {
    pub(crate) fn new(found: CommonRollbacks) -> Self {
        Self { found: watch::Sender::new(found), is_unchecked: AtomicBool::new(true), check: OnceLock::new() }
    }

    pub(crate) fn is_unchecked(&self) -> bool {
        self.is_unchecked.load(Ordering::SeqCst)
    }
}

/// Runs as long as the member lives. `positions` are those from before its start.
pub(crate) async fn run(member: Weak<Member>, mut positions: Vec<(NodeId, LogPosition)>) {
    while let Some(strong) = member.upgrade() {
        strong.report_newer_copy();
        if strong.judge_positions(&positions).await {
            strong.newer_copies.is_unchecked.store(false, Ordering::SeqCst);
            strong.report_newer_copy();
            positions.clear();
        }
        drop(strong);
        // An answer that could not be judged stays valid, even if its learner has gone since.
        if positions.is_empty() {
            sleep(POLL_INTERVAL).await;
            let Some(strong) = member.upgrade() else { return };
            positions = strong.fetch_positions().await;
        } else {
            sleep(POLL_INTERVAL / 10).await;
        }
    }
}

impl Member {
    /// Whether this voter waits for an operator's choice.
    pub(crate) fn is_rolled_back(&self) -> bool {
        self.rollback_witness().is_some()
    }

    fn rollback_witness(&self) -> Option<RollbackWitness> {
        let found = self.newer_copies.found.borrow();
        if found.is_empty() { None } else { find_witness(&found, &self.state()) }
    }

    /// Whether this action has to wait for the operator's choice.
    pub(crate) fn is_stopped_by_rollback(&self, action: &Action) -> bool {
        self.is_rolled_back() && !matches!(action, Action::VoidAfterRollback { .. })
    }

    pub(crate) async fn check_before_proof(&self) {
        if let Some(check) = self.newer_copies.check.get().and_then(Weak::upgrade)
            && !planted::is_active(RaftBug::ProveBeforeComparison)
        {
            drop(timeout(MAX_CHECK_TIME.min(self.tuning.request_timeout / 2), check.check_once()).await);
        }
    }

    /// Whether the directory has shown a rollback that waits for the operator.
    pub(crate) fn is_behind_directory(&self) -> bool {
        let accepted_at = self.state().rollback_accepted_at();
        self.newer_copies.found.borrow().get(&DIRECTORY).is_some_and(|common| accepted_at <= *common)
    }

    /// Stops this voter until an operator accepts a later rollback than `accepted_at`.
    pub(crate) async fn stop_behind_directory(&self, accepted_at: Option<Timestamp>) {
        if self.newer_copies.found.borrow().get(&DIRECTORY).is_none_or(|common| *common < accepted_at) {
            self.record_witness(DIRECTORY, accepted_at).await;
            self.report_newer_copy();
        }
    }

    async fn record_witness(&self, witness: NodeId, common: Option<Timestamp>) {
        self.newer_copies.found.send_modify(|found| _ = found.insert(witness, common));
        if let Some(witness) = self.rollback_witness() {
            tracing::error!(code = %ErrorCode::RolledBack, ?witness, "the voters were rolled back, and have lost entries");
        }
        let found = self.newer_copies.found.borrow().clone();
        if !planted::is_active(RaftBug::ForgetNewerCopy)
            && let Err(error) = self.integrity.store.save_newer_copies(found).await
        {
            tracing::error!(%error, "cannot record that the voters were rolled back");
        }
    }

    /// The answers of the site learners, if this node is a voter.
    pub(crate) async fn fetch_positions(&self) -> Vec<(NodeId, LogPosition)> {
        if self.role() != NodeRole::Voter || !self.state().records_accepted_rollbacks() {
            return Vec::new();
        }
        let own = &self.position();
        let calls = self.other_nodes(NodeRole::SiteLearner).into_iter().map(|(node, address)| async move {
            let response =
                self.peer(node, address).send(PeerRequestKind::Position, own, RESPONSE_TIMEOUT).await;
            Some((node, response.ok()?))
        });
        join_all(calls).await.into_iter().flatten().collect()
    }

    /// Returns false if that needs a quorum, and there is none.
    async fn judge_positions(&self, positions: &[(NodeId, LogPosition)]) -> bool {
        let is_suspect = |(node, position): &&(NodeId, LogPosition)| {
            !self.newer_copies.found.borrow().contains_key(node) && is_newer(position, &self.position())
        };
        if !positions.iter().any(|entry| is_suspect(&entry)) {
            return true;
        }
        // This voter may only be behind the others.
        if self.catch_up().await.is_err() {
            return false;
        }
        for (node, position) in positions.iter().filter(is_suspect) {
            let common = position.rollback_accepted_at.min(self.state().rollback_accepted_at());
            self.record_witness(*node, common).await;
        }
        true
    }

    fn report_newer_copy(&self) {
        let finding = self.rollback_witness().map(|witness| match witness {
            RollbackWitness::Learner(node) => {
                let what = format!("The voters were rolled back: node {node} holds entries that they have lost.");
                Finding::new(FindingCode::RolledBack, what, choice_advice(node)).on(node)
            }
            RollbackWitness::Directory => Finding::new(
                FindingCode::RolledBack,
                "The voters were rolled back: they lack changes that the realm has recorded in the directory. A used code or a removed method could work again.",
                "If a node's newer disk is left, stop the voters and run `passquorum realm recover` on that disk. Or restore a newer \
                 backup. Otherwise run `passquorum realm accept-rollback` once, on a voter, and repeat the lost changes.",
            )
            .about("directory"),
        });
        let finding = finding.map(|finding| Finding { impact: STOP_IMPACT.to_owned(), ..finding });
        self.board.set("newer_copy", finding.into_iter().collect());
    }
}

fn is_newer(learner: &LogPosition, voter: &LogPosition) -> bool {
    learner.is_ahead
        || learner.applied.is_some_and(|theirs| {
            voter.applied.is_none_or(|ours| theirs.index > ours.index || exclude_each_other(theirs, ours))
        })
}
