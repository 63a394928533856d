//! A member's disk in memory, for tests and the simulation.

use std::sync::Arc;

use super::RaftStore;
use crate::RaftConfig;
use crate::engine::{CrashMode, MemoryEngine};
use crate::error::StoreError;
use crate::format::StorageFormat;
use crate::log::{LogStore, layout};
use crate::snapshot::{MemorySnapshots, SnapshotStore};
use crate::state_machine::StateMachine;

/// A member's disk in memory. Clones share it. Drop the node before its disk crashes.
#[derive(Debug, Clone, Default)]
pub struct MemoryDisk {
    /// The log and the vote.
    pub raft: MemoryEngine,
    /// The newest snapshot of the applied state.
    pub snapshots: MemorySnapshots,
}

impl MemoryDisk {
    /// Creates a separate disk with the same content, like a restored image.
    #[must_use]
    pub fn deep_clone(&self) -> Self {
        let raft = self.raft.deep_clone();
        let snapshots = self.snapshots.deep_clone();
        Self { raft, snapshots }
    }

    /// Whether the disk contains these bytes anywhere. Tests use it for data that must never be stored.
    #[must_use]
    pub fn contains_bytes(&self, bytes: &[u8]) -> bool {
        self.raft.contains_bytes(bytes) || self.snapshots.contains_bytes(bytes)
    }

    /// The last entry of the log that a power cut would leave. None if no entry would remain, as after a purge of all.
    #[must_use]
    pub fn last_synced_index(&self) -> Option<u64> {
        let key = self.raft.last_synced_key_before(layout::ENTRIES_END)?;
        layout::parse_key(&key).map(|(index, _)| index)
    }

    /// Simulates the end of the process that used the disk.
    pub fn crash(&self, crash: CrashMode) {
        self.raft.crash(crash);
    }
}

impl<C, M> RaftStore<C, M>
where
    C: RaftConfig + openraft::RaftTypeConfig<D = M::Command, R = M::Outcome>,
    M: StateMachine,
{
    /// Opens a disk in memory. It uses no other thread, so that a run can be repeated exactly.
    ///
    /// # Errors
    /// [`StoreError::Corrupt`] if the disk was damaged.
    pub fn open_in_memory(disk: &MemoryDisk) -> Result<Self, StoreError> {
        let log = LogStore::open_inline(Arc::new(disk.raft.clone()))?;
        Self::from_parts(
            log,
            SnapshotStore::in_memory(disk.snapshots.clone()),
            Arc::new(StorageFormat::in_memory()),
        )
    }
}
