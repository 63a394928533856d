//! The log writer without a thread, for the engine in memory.
//!
//! Without a simulated latency, each operation is durable when `submit` returns. With a latency, queued operations are
//! written at once and become durable after that time, while new ones are queued. A crash in between loses them, as on
//! a real disk.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

use crate::RaftConfig;
use crate::engine::Durability;
use crate::log::batch_writer::{BatchWriter, LogOperation};
use crate::planted::{self, StorageBug};

pub(crate) struct InlineWriter<C: RaftConfig> {
    writer: BatchWriter<C>,
    queue: Vec<LogOperation<C>>,
    /// Whether a task is working on the queue.
    busy: bool,
}

fn lock<C: RaftConfig>(inline: &Mutex<InlineWriter<C>>) -> MutexGuard<'_, InlineWriter<C>> {
    inline.lock().unwrap_or_else(PoisonError::into_inner)
}

impl<C: RaftConfig> InlineWriter<C> {
    pub(crate) fn new(writer: BatchWriter<C>) -> Self {
        Self { writer, queue: Vec::new(), busy: false }
    }

    /// Executes an operation, or queues it.
    pub(crate) fn submit(inline: &Arc<Mutex<Self>>, operation: LogOperation<C>) {
        let mut this = lock(inline);
        this.queue.push(operation);
        if this.busy {
            return;
        }
        if this.writer.latency().is_zero() {
            let operations = std::mem::take(&mut this.queue);
            this.writer.commit(operations);
            this.purge();
        } else {
            this.busy = true;
            tokio::spawn(Self::process_queue(Arc::downgrade(inline)));
        }
    }

    fn purge(&mut self) {
        while self.writer.is_purging() {
            self.writer.purge_chunk();
        }
    }

    /// Processes the queue, one sync after the other. Ends early when the log is dropped.
    async fn process_queue(inline: Weak<Mutex<Self>>) {
        loop {
            let (writes, latency) = {
                let Some(inline) = inline.upgrade() else { return };
                let mut this = lock(&inline);
                if this.queue.is_empty() {
                    this.busy = false;
                    return;
                }
                let operations = std::mem::take(&mut this.queue);
                let mut writes = this.writer.prepare(operations);
                let written: Vec<_> = writes
                    .iter_mut()
                    .map(|write| this.writer.write(write, Some(Durability::Buffered)))
                    .collect();
                let mut writes: Vec<_> = writes.into_iter().zip(written).collect();
                if planted::is_active(StorageBug::AckBeforeFlush) {
                    writes.drain(..).for_each(|(write, written)| this.writer.finish(write, written));
                }
                (writes, this.writer.latency())
            };
            tokio::time::sleep(latency).await;
            let Some(inline) = inline.upgrade() else { return };
            let mut this = lock(&inline);
            let synced = this.writer.sync();
            for (write, written) in writes {
                this.writer.finish(write, written.and_then(|()| synced.clone()));
            }
            this.purge();
        }
    }
}
