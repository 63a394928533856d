//! The interface between this crate and a key-value engine: ordered keys, atomic batches and one sync.
//!
//! Batches are atomic and ordered: after a crash a batch is stored completely or not at all, and never without all
//! earlier batches. Only [`KvEngine::sync`] and [`Durability::Synced`] guarantee that a batch survives a power failure.
//! An engine knows neither Raft nor the meaning of its bytes.

mod disk;
pub(crate) mod journal;
#[cfg(feature = "testing")]
mod memory;
mod sled;
mod sync_marker;

pub use self::sled::SledEngine;
pub(crate) use disk::DiskEngine;
pub use journal::JournalEngine;
#[cfg(feature = "testing")]
pub use memory::{CrashMode, MemoryEngine, WriteFault};

use std::fmt;
use std::sync::Weak;
use std::time::Duration;

use crate::error::StoreError;

/// The largest value of an engine in bytes. Larger data is split over several keys. sled stores a leaf page (up to 16
/// items, rewritten together) of more than 128 KiB in a separate file that it never syncs. So values have to stay far
/// below a sixteenth of that.
pub const MAX_VALUE_BYTES: usize = 4096;

pub type KeyValue = (Vec<u8>, Vec<u8>);

/// Receives each pair of a scan, and returns whether to continue.
pub type ScanVisitor<'a> = &'a mut dyn FnMut(&[u8], &[u8]) -> Result<bool, StoreError>;

/// The engines that a data directory can use.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EngineKind {
    Journal,
    Sled,
}

/// Tells which engine holds a log, without keeping the log open.
#[derive(Debug, Clone)]
pub struct EngineProbe(pub(crate) Weak<dyn KvEngine>);

impl EngineProbe {
    /// `None` for a disk in memory, and for a closed log.
    #[must_use]
    pub fn kind(&self) -> Option<EngineKind> {
        self.0.upgrade()?.kind()
    }
}

/// How durable a batch is when `write` returns.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Durability {
    /// The batch can be read, but a crash may lose it.
    Buffered,
    /// The batch and all earlier ones survive a power failure.
    Synced,
}

/// Changes that take effect together. Keys must be below `[0xff]`. Ranges are deleted first, then the other changes
/// apply in order.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct WriteBatch {
    /// The half-open key ranges to delete.
    pub ranges: Vec<(Vec<u8>, Vec<u8>)>,
    /// Keys with their new value, or `None` to delete the key.
    pub changes: Vec<(Vec<u8>, Option<Vec<u8>>)>,
}

impl WriteBatch {
    pub fn put(&mut self, key: impl Into<Vec<u8>>, value: Vec<u8>) {
        self.changes.push((key.into(), Some(value)));
    }

    pub fn delete(&mut self, key: Vec<u8>) {
        self.changes.push((key, None));
    }

    /// Deletes every key in `from..to`, before the other changes of the batch.
    pub fn delete_range(&mut self, from: impl Into<Vec<u8>>, to: impl Into<Vec<u8>>) {
        self.ranges.push((from.into(), to.into()));
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.ranges.is_empty() && self.changes.is_empty()
    }
}

/// An ordered, durable map of bytes.
pub trait KvEngine: fmt::Debug + Send + Sync + 'static {
    /// Writes a batch as a whole.
    ///
    /// # Errors
    /// After an error the outcome of the batch is unknown, so the caller must stop writing.
    fn write(&self, batch: WriteBatch, durability: Durability) -> Result<(), StoreError>;

    /// Makes all batches so far survive a power failure.
    ///
    /// # Errors
    /// As [`KvEngine::write`].
    fn sync(&self) -> Result<(), StoreError>;

    /// The value of a key.
    ///
    /// # Errors
    /// The engine cannot be read.
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreError>;

    /// Visits the pairs in `from..to` in key order until `visit` returns `false`.
    ///
    /// # Errors
    /// When the engine cannot be read, or `visit` fails.
    fn scan(&self, from: &[u8], to: &[u8], visit: ScanVisitor<'_>) -> Result<(), StoreError>;

    /// What holds the data now, if this is the engine of a data directory.
    fn kind(&self) -> Option<EngineKind> {
        None
    }

    /// How long a synced write takes on a simulated disk; zero on a real one.
    fn simulated_latency(&self) -> Duration {
        Duration::ZERO
    }
}
