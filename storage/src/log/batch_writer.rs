//! Combines operations into batches, writes them, and reports how far the log is durable.

use std::sync::Arc;
use std::time::Duration;

use openraft::storage::IOFlushed;
use tokio::sync::oneshot;

use crate::RaftConfig;
use crate::engine::{Durability, KeyValue, KvEngine, WriteBatch};
use crate::error::StoreError;
use crate::log::layout::{self, entry_key};
use crate::log::log_cache::SharedLog;
use crate::planted::{self, StorageBug};
use crate::raft_format::RaftFormat as _;
use crate::raft_types::LogId;

/// How many keys of purged entries one batch deletes. The limit keeps a long purge from delaying writes.
const PURGE_BATCH_SIZE: usize = 256;

pub(crate) type CompletionSender = oneshot::Sender<Result<(), StoreError>>;

/// An encoded write.
pub(crate) enum LogOperation<C: RaftConfig> {
    Vote {
        bytes: Vec<u8>,
        done: CompletionSender,
    },
    /// `last` is the last entry of the log after this write.
    Append {
        pairs: Vec<KeyValue>,
        bytes: usize,
        last: Option<LogId>,
        callback: IOFlushed<C>,
    },
    /// `new_last` is the last remaining entry.
    Truncate {
        from: u64,
        new_last: Option<LogId>,
        done: CompletionSender,
    },
    Purge {
        upto: LogId,
        bytes: Vec<u8>,
    },
}

impl<C: RaftConfig> LogOperation<C> {
    pub(crate) fn size(&self) -> usize {
        match self {
            Self::Append { bytes, .. } => *bytes,
            Self::Vote { bytes, .. } | Self::Purge { bytes, .. } => bytes.len(),
            Self::Truncate { .. } => 0,
        }
    }
}

enum WriteAck<C: RaftConfig> {
    Done(CompletionSender),
    Flushed(IOFlushed<C>),
}

impl<C: RaftConfig> WriteAck<C> {
    fn send(self, result: Result<(), String>) {
        match self {
            Self::Done(done) => {
                // An error means that the caller no longer waits, which does not matter.
                drop(done.send(result.map_err(StoreError::Stopped)));
            }
            Self::Flushed(callback) => callback.io_completed(result.map_err(std::io::Error::other)),
        }
    }
}

/// A batch, and what it changes once it is written.
pub(crate) struct PreparedWrite<C: RaftConfig> {
    batch: WriteBatch,
    acknowledgements: Vec<WriteAck<C>>,
    /// The index after the last entry in the engine after this batch, if the batch changes it.
    written_end: Option<u64>,
    /// The last durable entry after this batch.
    last: Option<LogId>,
    durability: Durability,
}

impl<C: RaftConfig> PreparedWrite<C> {
    fn new(last: Option<LogId>) -> Self {
        let batch = WriteBatch::default();
        let acknowledgements = Vec::new();
        Self { batch, acknowledgements, written_end: None, last, durability: Durability::Buffered }
    }

    fn add_acknowledgement(&mut self, acknowledgement: WriteAck<C>) {
        self.durability = Durability::Synced;
        self.acknowledgements.push(acknowledgement);
    }
}

pub(crate) struct BatchWriter<C: RaftConfig> {
    shared: Arc<SharedLog<C>>,
    /// Entries up to this index are purged, but may still have keys in the engine.
    purge_upto: Option<u64>,
    /// The last durable entry after all batches so far.
    last: Option<LogId>,
}

impl<C: RaftConfig> BatchWriter<C> {
    pub(crate) fn new(shared: Arc<SharedLog<C>>) -> Self {
        let (purge_upto, last) = {
            let cache = shared.cache();
            (cache.purged.map(|id| id.index), cache.last)
        };
        Self { shared, purge_upto, last }
    }

    pub(crate) fn is_purging(&self) -> bool {
        self.purge_upto.is_some() && self.shared.cache().failure.is_none()
    }

    /// Writes operations and acknowledges each of them.
    pub(crate) fn commit(&mut self, operations: Vec<LogOperation<C>>) {
        for mut write in self.prepare(operations) {
            let result = self.write(&mut write, None);
            self.finish(write, result);
        }
    }

    /// Combines operations into one batch. A truncation starts a new batch, since the range that it deletes must be in
    /// the engine before.
    pub(crate) fn prepare(&mut self, operations: Vec<LogOperation<C>>) -> Vec<PreparedWrite<C>> {
        let mut writes = Vec::new();
        let mut write = PreparedWrite::new(self.last);
        for operation in operations {
            match operation {
                LogOperation::Vote { bytes, done } => {
                    write.batch.put(layout::VOTE_KEY, bytes);
                    let acknowledgement = WriteAck::Done(done);
                    if planted::is_active(StorageBug::SkipVoteFlush) {
                        acknowledgement.send(Ok(()));
                    } else {
                        write.add_acknowledgement(acknowledgement);
                    }
                }
                LogOperation::Append { pairs, last, callback, .. } => {
                    write.batch.changes.extend(pairs.into_iter().map(|(key, value)| (key, Some(value))));
                    write.add_acknowledgement(WriteAck::Flushed(callback));
                    write.written_end = last.map(|last| last.index + 1);
                    write.last = last;
                }
                LogOperation::Truncate { from, new_last, done } => {
                    writes.push(std::mem::replace(&mut write, PreparedWrite::new(new_last)));
                    write.batch.delete_range(entry_key(from, 0), layout::ENTRIES_END);
                    write.add_acknowledgement(WriteAck::Done(done));
                    write.written_end = Some(from);
                }
                LogOperation::Purge { upto, bytes } => {
                    write.batch.put(layout::PURGED_KEY, bytes);
                    self.purge_upto = Some(upto.index);
                    if write.last.is_none_or(|last| last.index < upto.index) {
                        write.last = Some(upto);
                    }
                }
            }
        }
        self.last = write.last;
        writes.push(write);
        writes
    }

    /// Writes a batch: with the given durability, or durably if a caller waits for it.
    pub(crate) fn write(
        &self,
        write: &mut PreparedWrite<C>,
        durability: Option<Durability>,
    ) -> Result<(), String> {
        self.add_commit_position(write)?;
        if write.batch.is_empty() && write.durability == Durability::Buffered {
            // A success would also report the entries of all earlier batches as durable.
            return self.check_not_failed();
        }
        self.write_batch(std::mem::take(&mut write.batch), durability.unwrap_or(write.durability))
    }

    pub(crate) fn latency(&self) -> Duration {
        self.shared.engine.simulated_latency()
    }

    /// Makes all written batches durable.
    pub(crate) fn sync(&self) -> Result<(), String> {
        self.with_engine(|engine| engine.sync())
    }

    /// Reports the outcome of a batch.
    pub(crate) fn finish(&self, write: PreparedWrite<C>, result: Result<(), String>) {
        if result.is_ok() {
            if let Some(next) = write.written_end {
                let mut cache = self.shared.cache();
                cache.written_end = next;
                cache.evict();
            }
            self.shared.progress.send_if_modified(|progress| {
                std::mem::replace(&mut progress.durable, write.last) != write.last
            });
        }
        for acknowledgement in write.acknowledgements {
            acknowledgement.send(result.clone());
        }
    }

    /// Adds the commit position to a batch, if it is newer than the one in the engine. It never exceeds the entries in
    /// the engine.
    fn add_commit_position(&self, write: &mut PreparedWrite<C>) -> Result<(), String> {
        let committed = {
            let mut cache = self.shared.cache();
            if !cache.is_commit_dirty {
                return Ok(());
            }
            cache.is_commit_dirty = cache.committed > write.last;
            cache.committed.min(write.last)
        };
        match committed {
            Some(id) => {
                let bytes = id.encode(layout::COMMITTED_KIND).map_err(|e| e.to_string())?;
                write.batch.put(layout::COMMITTED_KEY, bytes);
            }
            None => write.batch.delete(layout::COMMITTED_KEY.to_vec()),
        }
        Ok(())
    }

    /// Deletes some keys of purged entries, the oldest first. The purge record is already in the engine.
    pub(crate) fn purge_chunk(&mut self) {
        let Some(upto) = self.purge_upto else { return };
        let mut batch = WriteBatch::default();
        let scanned = self.shared.engine.scan(&entry_key(0, 0), &entry_key(upto + 1, 0), &mut |key, _| {
            batch.delete(key.to_vec());
            Ok(batch.changes.len() < PURGE_BATCH_SIZE)
        });
        let result = match scanned {
            Err(error) => Err(self.record_failure(&error)),
            Ok(()) if batch.is_empty() => {
                self.purge_upto = None;
                Ok(())
            }
            Ok(()) => self.write_batch(batch, Durability::Buffered),
        };
        if result.is_err() {
            self.purge_upto = None;
        }
    }

    fn write_batch(&self, batch: WriteBatch, durability: Durability) -> Result<(), String> {
        self.with_engine(|engine| engine.write(batch, durability))
    }

    fn with_engine(
        &self,
        operation: impl FnOnce(&dyn KvEngine) -> Result<(), StoreError>,
    ) -> Result<(), String> {
        self.check_not_failed()?;
        operation(&*self.shared.engine).map_err(|error| self.record_failure(&error))
    }

    fn check_not_failed(&self) -> Result<(), String> {
        self.shared.cache().failure.clone().map_or(Ok(()), Err)
    }

    fn record_failure(&self, error: &StoreError) -> String {
        tracing::error!(%error, "cannot write the log; this node confirms no more entries");
        let failure = self.shared.cache().failure.get_or_insert_with(|| error.to_string()).clone();
        self.shared.progress.send_modify(|progress| progress.failure = Some(failure.clone()));
        failure
    }
}
