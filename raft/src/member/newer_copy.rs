//! Lets a voter notice that a site learner holds committed entries which the voters have lost. The voter then decides nothing until
//! an operator has chosen between the two copies: by a recovery on the learner, or by accepting the rollback.
//!
//! A voter believes only what it has fetched from the learner's registered address.

use super::rollback::{STOP_IMPACT, choice_advice, exclude_each_other};
use crate::integrity::store::{CommonRollbacks, find_newer_copy};
use crate::member::Member;
use crate::planted::{self, RaftBug};
use crate::transport::request::PeerRequestKind;
use crate::wire::LogPosition;
use futures::future::join_all;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::finding::Finding;
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_domain::types::ids::NodeId;
use std::sync::Weak;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::sleep;

const POLL_INTERVAL: Duration = Duration::from_secs(1);
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(3);

pub(crate) struct NewerCopies {
    found: watch::Sender<CommonRollbacks>,
    /// Set from the start until the learners' first answers are judged, which takes a quorum.
    is_unchecked: AtomicBool,
}

impl NewerCopies {
    pub(crate) fn new(found: CommonRollbacks) -> Self {
        Self { found: watch::Sender::new(found), is_unchecked: AtomicBool::new(true) }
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
        self.newer_copy().is_some()
    }

    fn newer_copy(&self) -> Option<NodeId> {
        let found = self.newer_copies.found.borrow();
        if found.is_empty() { None } else { find_newer_copy(&found, &self.state()) }
    }

    /// Whether this action has to wait for the operator's choice.
    pub(crate) fn is_stopped_by_rollback(&self, action: &Action) -> bool {
        self.is_rolled_back() && !matches!(action, Action::VoidAfterRollback { .. })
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
            self.newer_copies.found.send_modify(|found| _ = found.insert(*node, common));
            if self.is_rolled_back() {
                tracing::error!(code = %ErrorCode::RolledBack, %node, "the voters were rolled back: a site learner holds entries that they have lost");
            }
            let found = self.newer_copies.found.borrow().clone();
            if !planted::is_active(RaftBug::ForgetNewerCopy)
                && let Err(error) = self.integrity.store.save_newer_copies(found).await
            {
                tracing::error!(%error, "cannot record that the voters were rolled back");
            }
        }
        true
    }

    fn report_newer_copy(&self) {
        let finding = self.newer_copy().map(|node| {
            let what = format!("The voters were rolled back: node {node} holds entries that they have lost.");
            let impact = STOP_IMPACT.to_owned();
            Finding { impact, ..Finding::new(FindingCode::RolledBack, what, choice_advice(node)) }.on(node)
        });
        self.board.set("newer_copy", finding.into_iter().collect());
    }
}

fn is_newer(learner: &LogPosition, voter: &LogPosition) -> bool {
    learner.is_ahead
        || learner.applied.is_some_and(|theirs| {
            voter.applied.is_none_or(|ours| theirs.index > ours.index || exclude_each_other(theirs, ours))
        })
}
