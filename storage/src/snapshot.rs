//! Snapshots of the state. Each is a file with a checksum, which is written under a temporary name, synced and then
//! renamed.
//!
//! Only the newest snapshot is kept. A new one is verified completely before it replaces the old one. The store in
//! memory keeps the same bytes.

pub(crate) mod format;
mod snapshot_store;

#[cfg(feature = "testing")]
pub use snapshot_store::MemorySnapshots;
pub(crate) use snapshot_store::SnapshotStore;
pub use snapshot_store::verify_snapshots;

use std::fs::File;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
#[cfg(feature = "testing")]
use std::sync::Arc;
use std::time::Duration;

use crate::blocking::spawn_if_blocking;
use crate::error::StoreError;
use crate::raft_types::{LeaderId, Membership};

pub type Snapshot = openraft::Snapshot<LeaderId, Membership, SnapshotBody>;

/// A sync of the log may have to wait for this many bytes of a snapshot.
const SYNC_INTERVAL_BYTES: u64 = 1 << 20;
/// The pause after each piece: about as long as a piece takes to make.
const CHUNK_DELAY: Duration = Duration::from_millis(2);

/// The bytes of a snapshot: a stored one to send, or one that is being received.
#[derive(Debug)]
pub struct SnapshotBody(SnapshotSource);

#[derive(Debug)]
enum SnapshotSource {
    Stored {
        file: File,
        path: PathBuf,
        length: u64,
    },
    Partial(PartialSnapshot),
    #[cfg(feature = "testing")]
    StoredInMemory(Arc<Vec<u8>>),
    #[cfg(feature = "testing")]
    PartialInMemory(Vec<u8>),
}

/// An unfinished snapshot file. It is deleted when dropped.
#[derive(Debug)]
struct PartialSnapshot {
    file: File,
    path: PathBuf,
    length: u64,
}

impl Drop for PartialSnapshot {
    fn drop(&mut self) {
        // A finished snapshot has been renamed, so there is no file under this name.
        drop(std::fs::remove_file(&self.path));
    }
}

impl SnapshotBody {
    fn open(path: PathBuf) -> Result<Self, StoreError> {
        let file = File::open(&path).map_err(StoreError::io("open the snapshot", &path))?;
        let length = file.metadata().map_err(StoreError::io("stat the snapshot", &path))?.len();
        Ok(Self(SnapshotSource::Stored { file, path, length }))
    }

    /// The length in bytes. For a snapshot that is being received, the transfer continues at this offset.
    #[must_use]
    pub fn len(&self) -> u64 {
        match &self.0 {
            SnapshotSource::Stored { length, .. } => *length,
            SnapshotSource::Partial(partial) => partial.length,
            #[cfg(feature = "testing")]
            SnapshotSource::StoredInMemory(bytes) => bytes.len() as u64,
            #[cfg(feature = "testing")]
            SnapshotSource::PartialInMemory(bytes) => bytes.len() as u64,
        }
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Up to `max` bytes from `offset`. Returns fewer bytes only at the end.
    ///
    /// # Errors
    /// [`StoreError::Io`].
    pub fn read_at(&self, offset: u64, max: usize) -> Result<Vec<u8>, StoreError> {
        let available = usize::try_from(self.len().saturating_sub(offset)).unwrap_or(usize::MAX);
        let mut bytes = vec![0; max.min(available)];
        let read = |file: &File, path: &Path, bytes: &mut [u8]| {
            file.read_exact_at(bytes, offset).map_err(StoreError::io("read the snapshot", path))
        };
        match &self.0 {
            SnapshotSource::Stored { file, path, .. } => read(file, path, &mut bytes)?,
            SnapshotSource::Partial(partial) => read(&partial.file, &partial.path, &mut bytes)?,
            #[cfg(feature = "testing")]
            SnapshotSource::StoredInMemory(data) => copy_from(data, offset, &mut bytes),
            #[cfg(feature = "testing")]
            SnapshotSource::PartialInMemory(data) => copy_from(data, offset, &mut bytes),
        }
        Ok(bytes)
    }

    /// Appends bytes at `offset`, which must be the present length.
    ///
    /// # Errors
    /// [`StoreError::Refused`] for another offset, or if the snapshot is already complete; [`StoreError::Io`] if the
    /// disk refuses.
    pub fn append(&mut self, offset: u64, bytes: &[u8]) -> Result<(), StoreError> {
        let length = self.len();
        if offset != length {
            return Err(StoreError::Refused(format!("snapshot bytes for {offset} where {length} come next")));
        }
        match &mut self.0 {
            SnapshotSource::Partial(partial) => {
                partial
                    .file
                    .write_all_at(bytes, offset)
                    .map_err(StoreError::io("write the snapshot", &partial.path))?;
                partial.length += bytes.len() as u64;
                Ok(())
            }
            #[cfg(feature = "testing")]
            SnapshotSource::PartialInMemory(data) => {
                data.extend_from_slice(bytes);
                Ok(())
            }
            _ => Err(StoreError::Refused("the snapshot is complete".into())),
        }
    }

    /// Keeps the writing of a large snapshot from delaying the log, which needs the same disk and processors. Call it
    /// after each piece, with the length before that.
    #[expect(clippy::disallowed_methods, reason = "a file is written on a thread of its own")]
    fn throttle(&self, previous_len: u64) -> Result<(), StoreError> {
        let SnapshotSource::Partial(PartialSnapshot { file, path, length }) = &self.0 else { return Ok(()) };
        if previous_len / SYNC_INTERVAL_BYTES != length / SYNC_INTERVAL_BYTES {
            file.sync_data().map_err(StoreError::io("sync the snapshot", path))?;
        }
        std::thread::sleep(CHUNK_DELAY);
        Ok(())
    }

    /// Verifies the checksum of the whole snapshot. A receiver calls this before it passes a snapshot to Raft, so that
    /// a failed transfer is repeated and does not stop the node.
    ///
    /// # Errors
    /// [`StoreError::Corrupt`] if a byte is missing or wrong.
    pub fn verify(&self) -> Result<(), StoreError> {
        format::verify(self)
    }

    /// Verifies the snapshot as [`SnapshotBody::verify`] does, without blocking other tasks, and returns it.
    ///
    /// # Errors
    /// As [`SnapshotBody::verify`].
    pub async fn verify_async(self) -> Result<Self, StoreError> {
        let is_blocking = matches!(self.0, SnapshotSource::Stored { .. } | SnapshotSource::Partial(_));
        spawn_if_blocking(is_blocking, move || self.verify().map(|()| self)).await
    }
}

#[cfg(feature = "testing")]
fn copy_from(data: &[u8], offset: u64, bytes: &mut [u8]) {
    let from = usize::try_from(offset).unwrap_or(usize::MAX);
    if let Some(part) = data.get(from..).and_then(|rest| rest.get(..bytes.len())) {
        bytes.copy_from_slice(part);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;
    use std::pin::pin;
    use std::task::{Context, Poll, Waker};

    fn poll_once<T>(future: std::pin::Pin<&mut impl Future<Output = T>>) -> Poll<T> {
        future.poll(&mut Context::from_waker(Waker::noop()))
    }

    /// An empty snapshot, which fails its verification.
    fn empty(snapshots: &SnapshotStore) -> SnapshotBody {
        snapshots.create_partial().unwrap()
    }

    #[test]
    fn only_file_snapshots_are_verified_on_another_thread() {
        let runtime = tokio::runtime::Builder::new_current_thread().max_blocking_threads(1).build().unwrap();
        let _entered = runtime.enter();
        let (go_on, wait) = std::sync::mpsc::channel::<()>();
        let busy = runtime.spawn_blocking(move || wait.recv().is_ok());

        let memory = SnapshotStore::in_memory(MemorySnapshots::default());
        let in_memory = pin!(empty(&memory).verify_async());
        assert_matches!(poll_once(in_memory), Poll::Ready(Err(StoreError::Corrupt { .. })));

        let directory = tempfile::tempdir().unwrap();
        let on_disk = SnapshotStore::open(directory.path()).unwrap();
        let mut beside = pin!(empty(&on_disk).verify_async());
        assert!(poll_once(beside.as_mut()).is_pending(), "the only blocking thread is busy");
        go_on.send(()).unwrap();
        assert_matches!(runtime.block_on(beside), Err(StoreError::Corrupt { .. }));
        assert!(runtime.block_on(busy).unwrap());
    }
}
