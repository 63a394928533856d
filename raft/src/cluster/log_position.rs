//! Names an entry of the log for a place outside the cluster, and tells whether the log still has it.

use super::{AppliedLogId, Cluster};
use crate::member::newer_copy::RollbackCheck;
use crate::member::rollback::exclude_each_other;
use crate::planted::{self, RaftBug};
use crate::types::CommandBatch;
use passquorum_domain::ports::LeaderRead;
use passquorum_storage::raft_types::{Entry, EntryPayload, log_id};
use std::sync::Weak;

/// A committed entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EntryPosition {
    pub id: AppliedLogId,
    /// The time of its first command, or 0. After a rollback the same node may lead the same term again, and use its log ids a
    /// second time. `None` if the entry was purged.
    pub stamp: Option<u64>,
}

fn stamp_of(entry: &Entry<CommandBatch>) -> u64 {
    match &entry.payload {
        EntryPayload::Normal(batch) => batch.0.first().map_or(0, |command| command.at.0),
        EntryPayload::Blank | EntryPayload::Membership(_) => 0,
    }
}

impl Cluster {
    /// Only the first call has an effect.
    pub fn set_rollback_check(&self, check: Weak<dyn RollbackCheck>) {
        self.member.newer_copies.check.get_or_init(|| check);
    }

    /// No applied entry after this index has an irreversible action.
    #[must_use]
    pub fn last_irreversible_index(&self) -> u64 {
        let published = self.member.published.borrow();
        published.machine.last_irreversible().or(published.last_applied.map(|id| id.index)).unwrap_or(0)
    }

    /// The last applied entry.
    pub async fn position(&self) -> Option<EntryPosition> {
        let id = self.progress().applied?;
        let entry = self.member.integrity.store.read_entry(id.index).await;
        let entry = entry.filter(|entry| entry.log_id == log_id(id.term, id.leader.0, id.index));
        Some(EntryPosition { id, stamp: entry.as_ref().map(stamp_of) })
    }

    /// Stops the voters if they have lost an entry. `read` must have begun after the position was fetched, so that it has all that
    /// any leader can have written there. Returns whether they were stopped.
    pub async fn stop_if_lost(&self, position: EntryPosition, read: &LeaderRead) -> bool {
        let is_lost = self.lacks(position).await;
        if is_lost {
            self.member.stop_behind_directory(read.state.rollback_accepted_at()).await;
        }
        is_lost
    }

    async fn lacks(&self, EntryPosition { id, stamp }: EntryPosition) -> bool {
        let Some(applied) = self.member.published.borrow().last_applied else { return false };
        let wanted = log_id(id.term, id.leader.0, id.index);
        if id.index > applied.index || planted::is_active(RaftBug::CompareOnlyIndex) {
            return id.index > applied.index;
        }
        if exclude_each_other(wanted, applied) {
            return true;
        }
        let store = &self.member.integrity.store;
        // After a snapshot is installed, the log may hold entries that were never committed, until it is purged.
        if store.read_entry(applied.index).await.is_none_or(|last| last.log_id != applied) {
            return false;
        }
        let own = store.read_entry(id.index).await;
        own.is_some_and(|own| own.log_id != wanted || stamp.is_some_and(|stamp| stamp != stamp_of(&own)))
    }
}
