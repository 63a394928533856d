//! An engine in memory for tests and the simulation. It keeps the same guarantees, and can be made to fail.
//!
//! A clone is another handle on the same disk, so a test can crash a node and open its disk again.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use crate::engine::{Durability, KvEngine, ScanVisitor, WriteBatch};
use crate::error::StoreError;

type ByteMap = BTreeMap<Vec<u8>, Vec<u8>>;

/// What happens to unsynced batches in a crash.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CrashMode {
    /// All are lost, as in a power failure.
    LoseUnsynced,
    /// Only this number of the oldest batches reached the disk before the power failed. Every engine guarantees at
    /// least this: whole batches, and none without the earlier ones.
    KeepFirst(usize),
    /// All reached the disk: only the process ended, not the machine.
    KeepUnsynced,
    /// Only this number of changes of the last batch reached the disk. That breaks an engine's guarantees, and a store
    /// must detect it.
    TearLast(usize),
}

/// The error of a refused write.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WriteFault {
    DiskFull,
    IoError,
}

#[derive(Debug, Clone, Default)]
struct MemoryEngineState {
    durable: ByteMap,
    unsynced: Vec<WriteBatch>,
    current: ByteMap,
    refusal: Option<WriteFault>,
    ignores_syncs: bool,
    latency: Duration,
    batches: u64,
    syncs: u64,
}

#[derive(Debug, Clone, Default)]
pub struct MemoryEngine(Arc<Mutex<MemoryEngineState>>);

impl MemoryEngine {
    /// Simulates the end of the process that used the disk. `crash` decides what happens to unsynced batches.
    pub fn crash(&self, crash: CrashMode) {
        let mut disk = self.disk();
        let unsynced = std::mem::take(&mut disk.unsynced);
        let mut durable = std::mem::take(&mut disk.durable);
        let last = unsynced.len().saturating_sub(1);
        for (index, mut batch) in unsynced.into_iter().enumerate() {
            match crash {
                CrashMode::LoseUnsynced => break,
                CrashMode::KeepFirst(count) if index >= count => break,
                CrashMode::KeepFirst(_) | CrashMode::KeepUnsynced => {}
                CrashMode::TearLast(count) if index == last => batch.changes.truncate(count),
                CrashMode::TearLast(_) => {}
            }
            apply_batch(&mut durable, &batch);
        }
        disk.current = durable.clone();
        disk.durable = durable;
    }

    /// Creates a separate disk with the same content, like a restored image.
    #[must_use]
    pub fn deep_clone(&self) -> Self {
        Self(Arc::new(Mutex::new(self.disk().clone())))
    }

    /// Refuses every write and sync from now on, or accepts them again.
    pub fn refuse_writes(&self, refusal: Option<WriteFault>) {
        self.disk().refusal = refusal;
    }

    /// Makes syncs report success without an effect, like a disk whose cache ignores them.
    pub fn ignore_syncs(&self, ignore: bool) {
        self.disk().ignores_syncs = ignore;
    }

    /// Makes each synced write take this long by the runtime's clock.
    pub fn set_latency(&self, latency: Duration) {
        self.disk().latency = latency;
    }

    /// Flips one bit of the stored value of `key`. Returns whether the bit exists.
    pub fn flip_bit(&self, key: &[u8], bit: usize) -> bool {
        let mut disk = self.disk();
        let MemoryEngineState { durable, current, .. } = &mut *disk;
        let mut flipped = false;
        for map in [durable, current] {
            if let Some(byte) = map.get_mut(key).and_then(|value| value.get_mut(bit / 8)) {
                *byte ^= 1 << (bit % 8);
                flipped = true;
            }
        }
        flipped
    }

    /// Deletes a key without the store's knowledge. Returns whether it existed.
    pub fn lose_key(&self, key: &[u8]) -> bool {
        let mut disk = self.disk();
        let lost = disk.durable.remove(key).is_some();
        disk.current.remove(key).is_some() || lost
    }

    /// All keys on the disk, in order.
    #[must_use]
    pub fn keys(&self) -> Vec<Vec<u8>> {
        self.disk().current.keys().cloned().collect()
    }

    pub(crate) fn last_synced_key_before(&self, end: &[u8]) -> Option<Vec<u8>> {
        self.disk().durable.range(..end.to_vec()).next_back().map(|(key, _)| key.clone())
    }

    /// Whether any key or value contains these bytes, synced or not.
    #[must_use]
    pub fn contains_bytes(&self, bytes: &[u8]) -> bool {
        let disk = self.disk();
        let has_match = |text: &[u8]| text.windows(bytes.len().max(1)).any(|window| window == bytes);
        let maps = disk.current.iter().chain(&disk.durable);
        maps.into_iter().any(|(key, value)| has_match(key) || has_match(value))
    }

    /// The number of unsynced batches.
    #[must_use]
    pub fn unsynced_count(&self) -> usize {
        self.disk().unsynced.len()
    }

    /// The numbers of written batches and of syncs.
    #[must_use]
    pub fn writes_and_syncs(&self) -> (u64, u64) {
        let disk = self.disk();
        (disk.batches, disk.syncs)
    }

    fn disk(&self) -> MutexGuard<'_, MemoryEngineState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl MemoryEngineState {
    fn check_writable(&self, operation: &'static str) -> Result<(), StoreError> {
        let kind = match self.refusal {
            None => return Ok(()),
            Some(WriteFault::DiskFull) => io::ErrorKind::StorageFull,
            Some(WriteFault::IoError) => io::ErrorKind::Other,
        };
        Err(StoreError::io(operation, Path::new("memory"))(kind.into()))
    }

    fn sync(&mut self) -> Result<(), StoreError> {
        self.check_writable("sync")?;
        self.syncs += 1;
        if !self.ignores_syncs {
            for batch in std::mem::take(&mut self.unsynced) {
                apply_batch(&mut self.durable, &batch);
            }
        }
        Ok(())
    }
}

impl KvEngine for MemoryEngine {
    fn write(&self, batch: WriteBatch, durability: Durability) -> Result<(), StoreError> {
        let mut disk = self.disk();
        disk.check_writable("write")?;
        disk.batches += 1;
        apply_batch(&mut disk.current, &batch);
        disk.unsynced.push(batch);
        match durability {
            Durability::Buffered => Ok(()),
            Durability::Synced => disk.sync(),
        }
    }

    fn sync(&self) -> Result<(), StoreError> {
        self.disk().sync()
    }

    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreError> {
        Ok(self.disk().current.get(key).cloned())
    }

    fn scan(&self, from: &[u8], to: &[u8], visit: ScanVisitor<'_>) -> Result<(), StoreError> {
        if from >= to {
            return Ok(());
        }
        let disk = self.disk();
        for (key, value) in
            disk.current.range::<[u8], _>((std::ops::Bound::Included(from), std::ops::Bound::Excluded(to)))
        {
            if !visit(key, value)? {
                break;
            }
        }
        Ok(())
    }

    fn simulated_latency(&self) -> Duration {
        self.disk().latency
    }
}

fn apply_batch(map: &mut ByteMap, batch: &WriteBatch) {
    for (from, to) in &batch.ranges {
        map.retain(|key, _| !(from <= key && key < to));
    }
    for (key, value) in &batch.changes {
        match value {
            Some(value) => map.insert(key.clone(), value.clone()),
            None => map.remove(key),
        };
    }
}
