//! Lets a learner notice that the voters were rolled back: their leader lacks an entry that the learner has applied.
//!
//! openraft assumes that this cannot happen, and would cut committed entries. So the learner checks each request first.
//! Voters find old disks by their introductions.

use crate::member::Member;
use crate::transport::frame::PeerRefusal;
use crate::types::CommandBatch;
use crate::wire::LogPosition;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::finding::Finding;
use passquorum_domain::types::finding_code::{FindingCode, Severity};
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::raft_types::{Entry, EntryPayload, LogId, Vote};

pub(super) const STOP_IMPACT: &str = "The voters accept no proof or API token until you choose a copy.";

impl Member {
    /// Refuses a leader whose log, which has `previous` and `entries`, lacks what this learner has applied.
    pub(crate) async fn check_leader_log(
        &self,
        vote: Vote,
        previous: Option<LogId>,
        entries: &[Entry<CommandBatch>],
    ) -> Result<(), PeerRefusal> {
        let applied = self.published.borrow().last_applied;
        let Some(applied) = applied.filter(|_| self.role() != NodeRole::Voter) else { return Ok(()) };
        let is_excluded = previous.is_some_and(|id| exclude_each_other(id, applied))
            || entries.iter().any(|entry| exclude_each_other(entry.log_id, applied));
        if !is_excluded && !self.has_applied_other_commands(entries, applied).await {
            return Ok(());
        }
        // A deposed leader may lack committed entries. Raft refuses it by its vote.
        let is_current = self.raft.with_raft_state(move |state| vote >= *state.vote_ref()).await;
        if !is_current.map_err(|_| PeerRefusal::NotRunning)? {
            return Ok(());
        }
        if let Err(error) = self.integrity.store.save_is_ahead().await {
            tracing::error!(%error, "cannot record that the voters were rolled back");
        }
        self.stop_following();
        Err(PeerRefusal::NotRunning)
    }

    /// After a rollback the same node may lead the same term again, and use its log ids a second time.
    async fn has_applied_other_commands(&self, entries: &[Entry<CommandBatch>], applied: LogId) -> bool {
        let Some(sent) = entries.iter().rfind(|entry| entry.log_id.index <= applied.index) else {
            return false;
        };
        let EntryPayload::Normal(batch) = &sent.payload else { return false };
        // After a snapshot is installed, the log may hold entries that were never committed, until it is purged.
        if self.integrity.store.read_entry(applied.index).await.is_none_or(|last| last.log_id != applied) {
            return false;
        }
        let own = self.integrity.store.read_entry(sent.log_id.index).await;
        own.is_some_and(|own| match own.payload {
            EntryPayload::Normal(own) => own
                .0
                .iter()
                .map(|command| &command.request)
                .ne(batch.0.iter().map(|command| &command.request)),
            EntryPayload::Blank | EntryPayload::Membership(_) => true,
        })
    }

    /// From now on this learner serves nobody, and only reports the rollback.
    pub(crate) fn stop_following(&self) {
        self.integrity.mark_ahead();
        tracing::error!(code = %ErrorCode::RolledBack, "the voters were rolled back: this node holds entries that they have lost");
        let node = self.node;
        let what = format!(
            "The voters were rolled back: node {node} holds entries that they have lost, and follows them no longer."
        );
        // A DMZ node does not know whether a site learner has a newer copy too.
        let remedy = if self.role().holds_keys() {
            choice_advice(node)
        } else {
            format!("{} Then {}", ErrorCode::RolledBack.remedy(), rejoin_advice(node))
        };
        let mut finding = Finding::new(FindingCode::RolledBack, what, remedy).on(node);
        if self.role().holds_keys() {
            STOP_IMPACT.clone_into(&mut finding.impact);
        }
        self.board.set("rollback", vec![finding]);
    }

    pub(super) fn position(&self) -> LogPosition {
        let published = self.published.borrow();
        LogPosition {
            applied: published.last_applied,
            is_ahead: self.integrity.is_ahead(),
            rollback_accepted_at: published.machine.view().rollback_accepted_at(),
        }
    }

    /// Answers a voter. Once the rollback is accepted, a recovery here would lose the voters' new entries.
    pub(crate) fn exchange_position(&self, voter: LogPosition) -> LogPosition {
        let own = self.position();
        if own.is_ahead && voter.rollback_accepted_at > own.rollback_accepted_at {
            let node = self.node;
            let what = format!(
                "The rollback was accepted, but node {node} still holds the entries that were given up."
            );
            let finding = Finding {
                severity: Severity::Warning,
                impact: FindingCode::OldDisk.impact().to_owned(),
                ..Finding::new(FindingCode::RolledBack, what, format!("On a voter, {}", rejoin_advice(node)))
            };
            self.board.set("rollback", vec![finding.on(node)]);
        }
        own
    }
}

pub(super) fn choice_advice(node: NodeId) -> String {
    format!(
        "To keep the newer copy, stop the voters and node {node}, run `passquorum realm recover` on that node's host, start it, and let the \
         other nodes rejoin. To give that copy up instead, run `passquorum realm accept-rollback` once, on a voter. Then {}",
        rejoin_advice(node)
    )
}

fn rejoin_advice(node: NodeId) -> String {
    format!(
        "run `passquorum node replace {node}`, and `passquorum node rejoin --force` with its token on the node's host."
    )
}

/// Whether no log can hold both entries. In one log, leaders only grow with the index.
pub(crate) fn exclude_each_other(one: LogId, other: LogId) -> bool {
    let leaders = one.leader_id.cmp(&other.leader_id);
    leaders.is_ne() && leaders != one.index.cmp(&other.index)
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_storage::raft_types::log_id;

    #[test]
    fn entries_exclude_each_other_if_leader_and_index_disagree() {
        let id = |term, index| log_id(term, 1, index);
        for possible in [id(4, 9), id(5, 9), id(5, 10), id(5, 11), id(6, 11)] {
            assert!(!exclude_each_other(possible, id(5, 10)), "{possible}");
        }
        for impossible in [id(6, 9), id(6, 10), id(4, 10), id(4, 11)] {
            assert!(exclude_each_other(impossible, id(5, 10)), "{impossible}");
        }
    }
}
