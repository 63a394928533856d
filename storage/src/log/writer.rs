//! The only writer of the log. It writes all queued operations in one batch with one sync, and then acknowledges them
//! in order.
//!
//! Votes and entries share one queue, so that no write becomes durable before an earlier one. For an engine on disk the
//! writer has its own thread. For the engine in memory it runs [without one](super::inline), so that the simulation is
//! deterministic. After a failed write it acknowledges nothing more.

use std::sync::mpsc::{Receiver, Sender, TryRecvError, channel};
use std::sync::{Arc, Mutex};
use std::thread::JoinHandle;

use crate::RaftConfig;
use crate::error::StoreError;
use crate::log::batch_writer::{BatchWriter, LogOperation};
use crate::log::inline::InlineWriter;
use crate::log::log_cache::SharedLog;

/// The most operations in one batch.
const MAX_BATCH_OPERATIONS: usize = 512;
/// The size at which a batch accepts no more operations.
const MAX_BATCH_BYTES: usize = 1 << 20;

pub(crate) enum LogWriter<C: RaftConfig> {
    Thread { queue: Option<Sender<LogOperation<C>>>, thread: Option<JoinHandle<()>> },
    Inline(Arc<Mutex<InlineWriter<C>>>),
}

impl<C: RaftConfig> LogWriter<C> {
    pub(crate) fn spawn_thread(shared: Arc<SharedLog<C>>) -> Result<Self, StoreError> {
        let (queue, operations) = channel();
        let thread = std::thread::Builder::new()
            .name("raft-log".into())
            .spawn(move || run_writer(BatchWriter::new(shared), &operations))
            .map_err(StoreError::io("start the log writer thread", std::path::Path::new("raft-log")))?;
        Ok(Self::Thread { queue: Some(queue), thread: Some(thread) })
    }

    pub(crate) fn inline(shared: Arc<SharedLog<C>>) -> Self {
        Self::Inline(Arc::new(Mutex::new(InlineWriter::new(BatchWriter::new(shared)))))
    }

    pub(crate) fn submit(&self, operation: LogOperation<C>) -> Result<(), StoreError> {
        match self {
            Self::Thread { queue, .. } => queue
                .as_ref()
                .and_then(|queue| queue.send(operation).ok())
                .ok_or_else(|| StoreError::Stopped("the log writer thread has ended".into())),
            Self::Inline(inline) => {
                InlineWriter::submit(inline, operation);
                Ok(())
            }
        }
    }
}

impl<C: RaftConfig> Drop for LogWriter<C> {
    fn drop(&mut self) {
        if let Self::Thread { queue, thread } = self {
            drop(queue.take());
            if let Some(Err(_)) = thread.take().map(JoinHandle::join) {
                tracing::error!("the log writer thread panicked");
            }
        }
    }
}

/// Processes the queue until the log is dropped.
fn run_writer<C: RaftConfig>(mut writer: BatchWriter<C>, queue: &Receiver<LogOperation<C>>) {
    loop {
        let first = if writer.is_purging() {
            match queue.try_recv() {
                Err(TryRecvError::Empty) => {
                    writer.purge_chunk();
                    continue;
                }
                Err(TryRecvError::Disconnected) => break,
                Ok(operation) => operation,
            }
        } else {
            match queue.recv() {
                Err(_) => break,
                Ok(operation) => operation,
            }
        };
        let mut bytes = first.size();
        let mut operations = vec![first];
        while operations.len() < MAX_BATCH_OPERATIONS && bytes < MAX_BATCH_BYTES {
            let Ok(operation) = queue.try_recv() else { break };
            bytes += operation.size();
            operations.push(operation);
        }
        writer.commit(operations);
    }
    // Writes the commit position, which would otherwise wait for the next write and be lost.
    writer.commit(Vec::new());
    if let Err(error) = writer.sync() {
        tracing::error!(%error, "cannot sync the log to disk at shutdown");
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::{CrashMode, Durability, KvEngine, MemoryEngine, WriteBatch};
    use crate::log::layout;
    use crate::raft_format::RaftFormat as _;
    use crate::raft_types::{Entry, NodeInfo, Vote, log_id};
    use tokio::sync::oneshot;

    openraft::declare_raft_types!(Config: D = u64, R = u64, Node = NodeInfo);
    impl RaftConfig for Config {}

    fn writer(disk: &MemoryEngine) -> BatchWriter<Config> {
        BatchWriter::new(shared(disk))
    }

    fn shared(disk: &MemoryEngine) -> Arc<SharedLog<Config>> {
        Arc::new(SharedLog::open(Arc::new(disk.clone())).unwrap())
    }

    fn vote(term: u64) -> (LogOperation<Config>, oneshot::Receiver<Result<(), StoreError>>) {
        let (done, waiting) = oneshot::channel();
        let bytes = Vote::new(term, 1).encode(layout::VOTE_KIND).unwrap();
        (LogOperation::Vote { bytes, done }, waiting)
    }

    #[test]
    fn data_that_was_read_at_opening_is_durable_even_if_it_was_never_synced() {
        let disk = MemoryEngine::default();
        let mut batch = WriteBatch::default();
        batch.put(layout::VOTE_KEY, Vote::new(5, 1).encode(layout::VOTE_KIND).unwrap());
        KvEngine::write(&disk, batch, Durability::Buffered).unwrap();
        // The process ends here, but the operating system still has its data.
        assert_eq!(shared(&disk).cache().vote, Some(Vote::new(5, 1)));
        disk.crash(CrashMode::LoseUnsynced);
        assert_eq!(shared(&disk).cache().vote, Some(Vote::new(5, 1)));
    }

    #[test]
    fn queued_operations_share_one_sync_and_the_last_vote_counts() {
        let disk = MemoryEngine::default();
        let (queue, operations) = channel();
        let waiting: Vec<_> = (1..=100)
            .map(|term| {
                let (operation, waiting) = vote(term);
                queue.send(operation).unwrap();
                waiting
            })
            .collect();
        drop(queue);
        run_writer(writer(&disk), &operations);
        assert!(waiting.into_iter().all(|mut waiting| matches!(waiting.try_recv(), Ok(Ok(())))));
        assert_eq!(
            disk.writes_and_syncs(),
            (1, 3),
            "one to open, one for the batch, one for the orderly stop"
        );
        assert_eq!(shared(&disk).cache().vote, Some(Vote::new(100, 1)));
    }

    #[test]
    fn keys_of_purged_entries_that_a_crash_left_are_deleted_after_reopening() {
        let disk = MemoryEngine::default();
        let mut batch = WriteBatch::default();
        for index in 0..1000 {
            let entry = Entry { log_id: log_id(1, 1, index), payload: openraft::EntryPayload::Normal(index) };
            for (key, value) in layout::encode_entry::<Config>(&entry).unwrap().0 {
                batch.put(key, value);
            }
        }
        let purged = log_id(1, 1, 899);
        batch.put(layout::PURGED_KEY, purged.encode(layout::PURGED_KIND).unwrap());
        KvEngine::write(&disk, batch, Durability::Synced).unwrap();

        let mut writer = writer(&disk);
        while writer.is_purging() {
            writer.purge_chunk();
        }
        assert_eq!(disk.keys().len(), 101, "a hundred entries and the purge record");
        assert_eq!(shared(&disk).read(0, 2000, usize::MAX).unwrap().len(), 100);
    }
}
