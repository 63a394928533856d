//! The Raft log and the vote, stored in an [`KvEngine`].
//!
//! `append` encodes the entries, a single writer writes them, and readers get new entries from memory. This module must
//! not know the meaning of a command.

mod batch_writer;
mod durable;
mod inline;
pub(crate) mod layout;
mod log_cache;
mod writer;

use std::fmt::Debug;
use std::io;
use std::ops::{Bound, RangeBounds};
use std::sync::Arc;

use openraft::storage::{IOFlushed, RaftLogStorage};
use openraft::{LogState, OptionalSend, RaftLogReader};
use tokio::sync::oneshot;

use crate::RaftConfig;
use crate::engine::{EngineProbe, KeyValue, KvEngine};
use crate::error::StoreError;
use crate::raft_format::RaftFormat as _;
use crate::raft_types::{Entry, LogId, Vote};
use crate::records::MemberRecords;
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
}

/// Entries that are encoded and readable, but not yet written.
struct EncodedEntries {
    pairs: Vec<KeyValue>,
    bytes: usize,
    /// The last entry of the log, including these entries.
    last: Option<LogId>,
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
        Ok(Self { writer: LogWriter::spawn_thread(Arc::clone(&shared))?, shared })
    }

    /// Opens the log without a thread, for an engine that never blocks.
    ///
    /// # Errors
    /// As [`LogStore::open_threaded`].
    pub fn open_inline(engine: Arc<dyn KvEngine>) -> Result<Self, StoreError> {
        let shared = Arc::new(SharedLog::open(engine)?);
        Ok(Self { writer: LogWriter::inline(Arc::clone(&shared)), shared })
    }

    #[must_use]
    pub fn engine_probe(&self) -> EngineProbe {
        EngineProbe(Arc::downgrade(&self.shared.engine))
    }

    /// The last entry, or the last purged one when the log is empty.
    #[must_use]
    pub fn last_log_id(&self) -> Option<LogId> {
        self.shared.cache().last
    }

    /// The last entry that a snapshot has replaced.
    pub(crate) fn last_purged(&self) -> Option<LogId> {
        self.shared.cache().purged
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

    /// Submits an operation and waits until it is durable.
    async fn submit_and_wait(
        &mut self,
        operation: impl FnOnce(batch_writer::CompletionSender) -> LogOperation<C>,
    ) -> Result<(), StoreError> {
        let (done, receiver) = oneshot::channel();
        self.writer.submit(operation(done))?;
        receiver.await.unwrap_or_else(|_| Err(StoreError::Stopped("the log writer has ended".into())))
    }

    /// Encodes the entries and makes them readable. If one of them cannot be stored, nothing changes. Skips entries
    /// that are already purged, since a snapshot contains them.
    fn stage_entries(
        &self,
        entries: impl IntoIterator<Item = Entry<C::D>>,
    ) -> Result<EncodedEntries, StoreError> {
        let mut pairs = Vec::new();
        let mut accepted = Vec::new();
        let mut bytes = 0;
        let purged = self.shared.cache().purged;
        for entry in entries {
            if purged.is_some_and(|purged| entry.log_id.index <= purged.index) {
                continue;
            }
            let (parts, size) = layout::encode_entry::<C>(&entry)?;
            pairs.extend(parts);
            bytes += size;
            accepted.push((entry, size));
        }
        let mut cache = self.shared.cache();
        if let Some(failure) = &cache.failure {
            return Err(StoreError::Stopped(failure.clone()));
        }

        for (entry, size) in accepted {
            cache.push(entry, size)?;
        }
        let last = cache.last;
        self.shared.publish_appended(last);
        Ok(EncodedEntries { pairs, bytes, last })
    }

    /// Removes all entries up to `upto` from the log, since a snapshot contains them.
    pub(crate) fn purge_upto(&mut self, upto: LogId) -> Result<(), StoreError> {
        if self.shared.cache().purged.is_some_and(|purged| purged.index >= upto.index) {
            return Ok(());
        }
        let bytes = upto
            .encode(layout::PURGED_KIND)
            .map_err(|e| StoreError::Refused(format!("the purge record cannot be stored: {e}")))?;
        let last = {
            let mut cache = self.shared.cache();
            cache.purge(upto);
            cache.last
        };
        self.shared.publish_purged(upto, last);
        self.writer.submit(LogOperation::Purge { upto, bytes })
    }
}

impl<C: RaftConfig> SharedLog<C> {
    fn read_range(&self, range: &impl RangeBounds<u64>) -> Result<Vec<Entry<C::D>>, StoreError> {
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
    fn read_limited(&self, start: u64, end: u64) -> Result<Vec<Entry<C::D>>, StoreError> {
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
    ) -> io::Result<Vec<Entry<C::D>>> {
        self.shared.read_range(&range).map_err(io::Error::from)
    }

    async fn read_vote(&mut self) -> io::Result<Option<Vote>> {
        Ok(self.shared.cache().vote)
    }

    async fn limited_get_log_entries(&mut self, start: u64, end: u64) -> io::Result<Vec<Entry<C::D>>> {
        self.shared.read_limited(start, end).map_err(io::Error::from)
    }
}

impl<C: RaftConfig> RaftLogReader<C> for LogStore<C> {
    async fn try_get_log_entries<RB: RangeBounds<u64> + Clone + Debug + OptionalSend>(
        &mut self,
        range: RB,
    ) -> io::Result<Vec<Entry<C::D>>> {
        self.shared.read_range(&range).map_err(io::Error::from)
    }

    async fn read_vote(&mut self) -> io::Result<Option<Vote>> {
        Ok(self.shared.cache().vote)
    }

    async fn limited_get_log_entries(&mut self, start: u64, end: u64) -> io::Result<Vec<Entry<C::D>>> {
        self.shared.read_limited(start, end).map_err(io::Error::from)
    }
}

impl<C: RaftConfig> RaftLogStorage<C> for LogStore<C> {
    type LogReader = LogReader<C>;

    async fn get_log_state(&mut self) -> io::Result<LogState<C>> {
        let cache = self.shared.cache();
        Ok(LogState { last_purged_log_id: cache.purged, last_log_id: cache.last })
    }

    async fn get_log_reader(&mut self) -> LogReader<C> {
        LogReader { shared: Arc::clone(&self.shared) }
    }

    async fn save_vote(&mut self, vote: &Vote) -> io::Result<()> {
        let bytes = vote.encode(layout::VOTE_KIND).map_err(io::Error::other)?;
        self.submit_and_wait(|done| LogOperation::Vote { bytes, done }).await?;
        self.shared.cache().vote = Some(*vote);
        Ok(())
    }

    async fn save_committed(&mut self, committed: Option<LogId>) -> io::Result<()> {
        let mut cache = self.shared.cache();
        cache.committed = committed;
        cache.is_commit_dirty = true;
        Ok(())
    }

    async fn read_committed(&mut self) -> io::Result<Option<LogId>> {
        Ok(self.shared.cache().committed)
    }

    async fn append<I>(&mut self, entries: I, callback: IOFlushed<C>) -> io::Result<()>
    where
        I: IntoIterator<Item = Entry<C::D>> + OptionalSend,
        I::IntoIter: OptionalSend,
    {
        let EncodedEntries { pairs, bytes, last } = self.stage_entries(entries)?;
        Ok(self.writer.submit(LogOperation::Append { pairs, bytes, last, callback })?)
    }

    async fn truncate_after(&mut self, new_last: Option<LogId>) -> io::Result<()> {
        let new_last = new_last.or(self.last_purged());
        let from = new_last.map_or(0, |id| id.index + 1);
        if self.last_log_id().is_none_or(|last| last.index < from) {
            return Ok(());
        }
        self.shared.cache().truncate(from, new_last);
        self.shared.publish_appended(new_last);
        Ok(self.submit_and_wait(|done| LogOperation::Truncate { from, new_last, done }).await?)
    }

    async fn purge(&mut self, log_id: LogId) -> io::Result<()> {
        Ok(self.purge_upto(log_id)?)
    }
}
