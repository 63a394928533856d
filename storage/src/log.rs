//! The Raft log and the vote, stored in an [`KvEngine`].
//!
//! `append` encodes the entries, a single writer writes them, and readers get new entries from memory. This module must
//! not know the meaning of a command.
//!
//! A leader writes its log and replicates it at the same time: its own proposals count as appended as soon as they are
//! queued and readable. Five rules make this safe:
//! 1. A node applies an entry, and answers its caller, only when the entry is durable on its own disk: the state waits
//!    for [`DurabilityWatch`].
//! 2. Followers never learn of a commit beyond the leader's durable entries. The code that replicates this log ensures
//!    it.
//! 3. A vote goes through the same queue as the entries, and the node waits until it is durable. So before a node takes
//!    part in another leader's term, all entries that it ever acknowledged are on its disk. Only the leader of the
//!    present term has entries that a crash can lose.
//! 4. After a crash of the leader, other nodes may have its lost entries under its own vote. So it does not continue to
//!    lead under that vote, but stands for election in a new term. No log id is ever used for two entries.
//! 5. The leader waits until a change of the membership is durable, so that a quorum has it before the next change.
//!
//! A purge is written only together with the next operation. When a node receives a snapshot, openraft purges the log
//! before the snapshot is stored, and writes nothing else until then. So after a crash in between, the node still has
//! its old snapshot and its whole old log.

mod batch_writer;
mod durable;
mod inline;
mod layout;
mod log_cache;
mod writer;

use std::fmt::Debug;
use std::ops::{Bound, RangeBounds};
use std::sync::Arc;

use openraft::storage::{LogFlushed, RaftLogStorage};
use openraft::{
    Entry, ErrorSubject, ErrorVerb, LogId, LogState, OptionalSend, RaftLogReader, StorageError, Vote,
};
use tokio::sync::oneshot;

use crate::engine::{EngineProbe, KeyValue, KvEngine};
use crate::error::StoreError;
use crate::records::MemberRecords;
use crate::{RaftConfig, codec};
use batch_writer::LogOperation;
pub use durable::DurabilityWatch;
use log_cache::SharedLog;
use writer::LogWriter;

/// The most encoded bytes of one read for replication, except for a single larger entry. Heartbeats wait behind an
/// append, and a link of 10 Mbit/s transfers about this much between two of them.
const MAX_REPLICATION_BYTES: usize = 128 << 10;

/// The log of one member. Dropping it writes all queued operations and ends the writer.
pub struct LogStore<C: RaftConfig> {
    writer: LogWriter<C>,
    shared: Arc<SharedLog<C>>,
    /// The last purge with its record, until the writer gets it.
    pending_purge: Option<(LogId<u64>, Vec<u8>)>,
}

/// Entries that are encoded and readable, but not yet written.
struct EncodedEntries {
    pairs: Vec<KeyValue>,
    bytes: usize,
    /// The last entry of the log, including these entries.
    last: Option<LogId<u64>>,
    /// Whether this node proposed them as the leader.
    is_own_proposal: bool,
}

/// Reads the log. Each replication stream has its own reader.
pub struct LogReader<C: RaftConfig> {
    shared: Arc<SharedLog<C>>,
}

impl<C: RaftConfig> LogStore<C> {
    /// Opens the log with its own writer thread.
    ///
    /// # Errors
    /// [`StoreError::Corrupt`] if an entry is missing or damaged.
    pub fn open_threaded(engine: Arc<dyn KvEngine>) -> Result<Self, StoreError> {
        let shared = Arc::new(SharedLog::open(engine)?);
        Ok(Self { writer: LogWriter::spawn_thread(Arc::clone(&shared))?, shared, pending_purge: None })
    }

    /// Opens the log without a thread, for an engine that never blocks.
    ///
    /// # Errors
    /// As [`LogStore::open_threaded`].
    pub fn open_inline(engine: Arc<dyn KvEngine>) -> Result<Self, StoreError> {
        let shared = Arc::new(SharedLog::open(engine)?);
        Ok(Self { writer: LogWriter::inline(Arc::clone(&shared)), shared, pending_purge: None })
    }

    #[must_use]
    pub fn engine_probe(&self) -> EngineProbe {
        EngineProbe(Arc::downgrade(&self.shared.engine))
    }

    /// The last entry, or the last purged one when the log is empty.
    #[must_use]
    pub fn last_log_id(&self) -> Option<LogId<u64>> {
        self.shared.cache().last
    }

    /// The last entry that a snapshot has replaced.
    pub(crate) fn last_purged(&self) -> Option<LogId<u64>> {
        self.shared.cache().purged
    }

    /// Sets the node to which this log belongs. Must be called before Raft starts. [The module](self) explains the
    /// consequences.
    pub fn set_owner(&mut self, node: u64) {
        self.shared.cache().set_owner(node);
    }

    /// Follows how far the log is durable.
    #[must_use]
    pub fn watch_durability(&self) -> DurabilityWatch {
        DurabilityWatch::new(self.shared.progress.subscribe())
    }

    /// Whether a write may wait for a disk.
    #[must_use]
    pub fn is_blocking(&self) -> bool {
        matches!(self.writer, LogWriter::Thread { .. })
    }

    /// The records that the member stores beside its log.
    #[must_use]
    pub fn records(&self) -> MemberRecords {
        MemberRecords::new(Arc::clone(&self.shared.engine))
    }

    /// Submits an operation, after the pending purge.
    fn submit(&mut self, operation: LogOperation<C>) -> Result<(), StoreError> {
        if let Some((upto, bytes)) = self.pending_purge.take() {
            self.writer.submit(LogOperation::Purge { upto, bytes })?;
        }
        self.writer.submit(operation)
    }

    /// Submits an operation and waits until it is durable.
    async fn submit_and_wait(
        &mut self,
        operation: impl FnOnce(batch_writer::CompletionSender) -> LogOperation<C>,
    ) -> Result<(), StoreError> {
        let (done, receiver) = oneshot::channel();
        self.submit(operation(done))?;
        receiver.await.unwrap_or_else(|_| Err(StoreError::Stopped("the log writer has ended".into())))
    }

    /// Encodes the entries and makes them readable. If one of them cannot be stored, nothing changes. Skips entries
    /// that are already purged, since a snapshot contains them.
    fn stage_entries(
        &self,
        entries: impl IntoIterator<Item = Entry<C>>,
    ) -> Result<EncodedEntries, StoreError> {
        let mut pairs = Vec::new();
        let mut accepted = Vec::new();
        let mut bytes = 0;
        let purged = self.shared.cache().purged;
        for entry in entries {
            if purged.is_some_and(|purged| entry.log_id.index <= purged.index) {
                continue;
            }
            let (parts, size) = layout::encode_entry(&entry)?;
            pairs.extend(parts);
            bytes += size;
            accepted.push((entry, size));
        }
        let mut cache = self.shared.cache();
        if let Some(failure) = &cache.failure {
            return Err(StoreError::Stopped(failure.clone()));
        }
        let is_own_proposal = cache.are_own_proposals(accepted.iter().map(|(entry, _)| entry));
        for (entry, size) in accepted {
            cache.push(entry, size)?;
        }
        let last = cache.last;
        self.shared.publish_appended(last);
        Ok(EncodedEntries { pairs, bytes, last, is_own_proposal })
    }

    /// Removes all entries up to `upto` from the log, since a snapshot contains them or soon will.
    pub(crate) fn purge_upto(&mut self, upto: LogId<u64>) -> Result<(), StoreError> {
        if self.shared.cache().purged.is_some_and(|purged| purged.index >= upto.index) {
            return Ok(());
        }
        let bytes = codec::encode(layout::PURGED_KIND, &upto)
            .map_err(|e| StoreError::Refused(format!("the purge record cannot be stored: {e}")))?;
        let last = {
            let mut cache = self.shared.cache();
            cache.purge(upto);
            cache.last
        };
        self.shared.publish_purged(upto, last);
        self.pending_purge = Some((upto, bytes));
        Ok(())
    }

    /// The id of the entry before `index`.
    fn id_before(&self, index: u64) -> Result<Option<LogId<u64>>, StoreError> {
        let entry = match index.checked_sub(1) {
            Some(before) => self.shared.read(before, index, usize::MAX)?.pop(),
            None => None,
        };
        Ok(entry.map(|entry| entry.log_id).or(self.shared.cache().purged))
    }
}

fn read_error(error: &StoreError) -> StorageError<u64> {
    error.to_raft_error(ErrorSubject::Logs, ErrorVerb::Read)
}

fn write_error(error: &StoreError) -> StorageError<u64> {
    error.to_raft_error(ErrorSubject::Logs, ErrorVerb::Write)
}

impl<C: RaftConfig> SharedLog<C> {
    fn read_range(&self, range: &impl RangeBounds<u64>) -> Result<Vec<Entry<C>>, StoreError> {
        let start = match range.start_bound() {
            Bound::Included(start) => *start,
            Bound::Excluded(before) => before.saturating_add(1),
            Bound::Unbounded => 0,
        };
        let end = match range.end_bound() {
            Bound::Included(last) => last.saturating_add(1),
            Bound::Excluded(end) => *end,
            Bound::Unbounded => u64::MAX,
        };
        self.read(start, end, usize::MAX)
    }

    /// The entries from exactly `start`. Returns none when that entry is purged. openraft then sends a heartbeat, and a
    /// snapshot after it.
    fn read_limited(&self, start: u64, end: u64) -> Result<Vec<Entry<C>>, StoreError> {
        let mut entries = self.read(start, end, MAX_REPLICATION_BYTES)?;
        if entries.first().is_some_and(|entry| entry.log_id.index != start) {
            entries.clear();
        }
        Ok(entries)
    }
}

impl<C: RaftConfig> RaftLogReader<C> for LogReader<C> {
    async fn try_get_log_entries<RB: RangeBounds<u64> + Clone + Debug + OptionalSend>(
        &mut self,
        range: RB,
    ) -> Result<Vec<Entry<C>>, StorageError<u64>> {
        self.shared.read_range(&range).map_err(|e| read_error(&e))
    }

    async fn limited_get_log_entries(
        &mut self,
        start: u64,
        end: u64,
    ) -> Result<Vec<Entry<C>>, StorageError<u64>> {
        self.shared.read_limited(start, end).map_err(|e| read_error(&e))
    }
}

impl<C: RaftConfig> RaftLogReader<C> for LogStore<C> {
    async fn try_get_log_entries<RB: RangeBounds<u64> + Clone + Debug + OptionalSend>(
        &mut self,
        range: RB,
    ) -> Result<Vec<Entry<C>>, StorageError<u64>> {
        self.shared.read_range(&range).map_err(|e| read_error(&e))
    }

    async fn limited_get_log_entries(
        &mut self,
        start: u64,
        end: u64,
    ) -> Result<Vec<Entry<C>>, StorageError<u64>> {
        self.shared.read_limited(start, end).map_err(|e| read_error(&e))
    }
}

impl<C: RaftConfig> RaftLogStorage<C> for LogStore<C> {
    type LogReader = LogReader<C>;

    async fn get_log_state(&mut self) -> Result<LogState<C>, StorageError<u64>> {
        let cache = self.shared.cache();
        Ok(LogState { last_purged_log_id: cache.purged, last_log_id: cache.last })
    }

    async fn get_log_reader(&mut self) -> LogReader<C> {
        LogReader { shared: Arc::clone(&self.shared) }
    }

    async fn save_vote(&mut self, vote: &Vote<u64>) -> Result<(), StorageError<u64>> {
        let map_error = |e: StoreError| e.to_raft_error(ErrorSubject::Vote, ErrorVerb::Write);
        let bytes = codec::encode(layout::VOTE_KIND, vote)
            .map_err(|e| map_error(StoreError::Refused(format!("the vote cannot be stored: {e}"))))?;
        self.submit_and_wait(|done| LogOperation::Vote { bytes, done }).await.map_err(map_error)?;
        self.shared.cache().vote = Some(*vote);
        Ok(())
    }

    async fn read_vote(&mut self) -> Result<Option<Vote<u64>>, StorageError<u64>> {
        Ok(self.shared.cache().vote)
    }

    async fn save_committed(&mut self, committed: Option<LogId<u64>>) -> Result<(), StorageError<u64>> {
        let mut cache = self.shared.cache();
        cache.committed = committed;
        cache.is_commit_dirty = true;
        Ok(())
    }

    async fn read_committed(&mut self) -> Result<Option<LogId<u64>>, StorageError<u64>> {
        Ok(self.shared.cache().committed)
    }

    async fn append<I>(&mut self, entries: I, callback: LogFlushed<C>) -> Result<(), StorageError<u64>>
    where
        I: IntoIterator<Item = Entry<C>> + OptionalSend,
        I::IntoIter: OptionalSend,
    {
        let EncodedEntries { pairs, bytes, last, is_own_proposal } =
            self.stage_entries(entries).map_err(|e| write_error(&e))?;
        let (immediate, deferred) =
            if is_own_proposal { (Some(callback), None) } else { (None, Some(callback)) };
        self.submit(LogOperation::Append { pairs, bytes, last, callback: deferred })
            .map_err(|e| write_error(&e))?;
        if let Some(callback) = immediate {
            callback.log_io_completed(Ok(()));
        }
        Ok(())
    }

    async fn truncate(&mut self, log_id: LogId<u64>) -> Result<(), StorageError<u64>> {
        let map_error = |e: StoreError| e.to_raft_error(ErrorSubject::Log(log_id), ErrorVerb::Delete);
        let from = log_id.index;
        if self.last_log_id().is_none_or(|last| last.index < from) {
            return Ok(());
        }
        let new_last = self.id_before(from).map_err(map_error)?;
        self.shared.cache().truncate(from, new_last);
        self.shared.publish_appended(new_last);
        self.submit_and_wait(|done| LogOperation::Truncate { from, new_last, done }).await.map_err(map_error)
    }

    async fn purge(&mut self, log_id: LogId<u64>) -> Result<(), StorageError<u64>> {
        self.purge_upto(log_id).map_err(|e| e.to_raft_error(ErrorSubject::Log(log_id), ErrorVerb::Delete))
    }
}
