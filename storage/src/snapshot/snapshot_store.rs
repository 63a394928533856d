//! Stores the newest snapshot in a directory or in memory.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};
#[cfg(feature = "testing")]
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};

use crate::error::StoreError;
use crate::format::sync_directory;
use crate::raft_types::LogId;
use crate::snapshot::{PartialSnapshot, SnapshotBody, SnapshotSource, format};

const SNAPSHOT_EXTENSION: &str = "snapshot";
const PARTIAL_EXTENSION: &str = "part";

/// The snapshots of a member in memory. They survive a simulated crash, as a synced and renamed file does.
#[cfg(feature = "testing")]
#[derive(Debug, Clone, Default)]
pub struct MemorySnapshots(Arc<Mutex<Option<Arc<Vec<u8>>>>>);

#[cfg(feature = "testing")]
impl MemorySnapshots {
    /// Flips one bit of the snapshot. Returns whether the bit exists.
    pub fn flip_bit(&self, bit: usize) -> bool {
        let mut slot = self.slot();
        let byte = slot.as_mut().and_then(|bytes| Arc::make_mut(bytes).get_mut(bit / 8));
        byte.map(|byte| *byte ^= 1 << (bit % 8)).is_some()
    }

    pub(crate) fn deep_clone(&self) -> Self {
        Self(Arc::new(Mutex::new(self.slot().clone())))
    }

    /// Whether the snapshot contains these bytes.
    #[must_use]
    pub fn contains_bytes(&self, bytes: &[u8]) -> bool {
        let snapshot = self.slot().clone().unwrap_or_default();
        snapshot.windows(bytes.len().max(1)).any(|window| window == bytes)
    }

    fn slot(&self) -> MutexGuard<'_, Option<Arc<Vec<u8>>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[derive(Debug)]
enum SnapshotLocation {
    Directory(PathBuf),
    #[cfg(feature = "testing")]
    Memory(MemorySnapshots),
}

#[derive(Debug)]
pub(crate) struct SnapshotStore {
    location: SnapshotLocation,
    /// The number for the name of the next unfinished file.
    next_partial_id: AtomicU64,
    /// The last entry of the stored snapshot, whose file may be damaged. Held while a snapshot replaces the old one, so
    /// that an older one never replaces a newer one.
    last_log_id: Mutex<Option<LogId>>,
}

impl SnapshotStore {
    /// Opens the directory and deletes unfinished snapshots from before a crash.
    pub(crate) fn open(path: &Path) -> Result<Self, StoreError> {
        std::fs::create_dir_all(path).map_err(StoreError::io("create", path))?;
        for file in list_files(path, PARTIAL_EXTENSION)? {
            std::fs::remove_file(&file).map_err(StoreError::io("remove", &file))?;
        }
        sync_directory(path)?;
        Ok(Self::new(SnapshotLocation::Directory(path.to_owned())))
    }

    #[cfg(feature = "testing")]
    pub(crate) fn in_memory(snapshots: MemorySnapshots) -> Self {
        Self::new(SnapshotLocation::Memory(snapshots))
    }

    fn new(location: SnapshotLocation) -> Self {
        Self { location, next_partial_id: AtomicU64::new(0), last_log_id: Mutex::new(None) }
    }

    pub(crate) fn lock_last_log_id(&self) -> MutexGuard<'_, Option<LogId>> {
        self.last_log_id.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Whether calls block on a disk.
    pub(crate) fn is_blocking(&self) -> bool {
        matches!(self.location, SnapshotLocation::Directory(_))
    }

    /// Creates an empty snapshot to write to.
    pub(crate) fn create_partial(&self) -> Result<SnapshotBody, StoreError> {
        match &self.location {
            SnapshotLocation::Directory(path) => {
                let number = self.next_partial_id.fetch_add(1, Ordering::Relaxed);
                let path = path.join(format!("{number}.{PARTIAL_EXTENSION}"));
                let file = std::fs::OpenOptions::new()
                    .read(true)
                    .write(true)
                    .create_new(true)
                    .open(&path)
                    .map_err(StoreError::io("create", &path))?;
                Ok(SnapshotBody(SnapshotSource::Partial(PartialSnapshot { file, path, length: 0 })))
            }
            #[cfg(feature = "testing")]
            SnapshotLocation::Memory(_) => Ok(SnapshotBody(SnapshotSource::PartialInMemory(Vec::new()))),
        }
    }

    pub(crate) fn newest(&self) -> Result<Option<SnapshotBody>, StoreError> {
        match &self.location {
            #[cfg(feature = "testing")]
            SnapshotLocation::Memory(snapshots) => {
                Ok(snapshots.slot().clone().map(|bytes| SnapshotBody(SnapshotSource::StoredInMemory(bytes))))
            }
            SnapshotLocation::Directory(path) => loop {
                match find_newest(path) {
                    // A newer snapshot has replaced this one since the directory was listed, so the loop lists it
                    // again.
                    Err(StoreError::Io { source, path: missing, .. })
                        if source.kind() == ErrorKind::NotFound && missing != *path => {}
                    newest => return newest,
                }
            },
        }
    }

    /// Stores a verified snapshot durably as the newest one, and deletes the former one. Drops a snapshot that is older
    /// than the stored one.
    pub(crate) fn persist(&self, body: SnapshotBody) -> Result<(), StoreError> {
        let mut stored = self.lock_last_log_id();
        let last = format::read_meta(&body)?.last_log_id;
        if *stored > last {
            return Ok(());
        }
        *stored = last;
        match &self.location {
            #[cfg(feature = "testing")]
            SnapshotLocation::Memory(snapshots) => {
                let bytes = match body.0 {
                    SnapshotSource::StoredInMemory(bytes) => bytes,
                    SnapshotSource::PartialInMemory(bytes) => Arc::new(bytes),
                    SnapshotSource::Stored { .. } | SnapshotSource::Partial(_) => {
                        Arc::new(body.read_at(0, usize::MAX)?)
                    }
                };
                *snapshots.slot() = Some(bytes);
                Ok(())
            }
            SnapshotLocation::Directory(path) => {
                let partial = self.ensure_partial_file(body)?;
                let name = last.map_or_else(
                    || format!("empty.{SNAPSHOT_EXTENSION}"),
                    |id| format!("{:020}-{:020}.{SNAPSHOT_EXTENSION}", id.index, id.leader_id.term),
                );
                let final_path = path.join(name);
                partial.file.sync_all().map_err(StoreError::io("sync the snapshot", &partial.path))?;
                std::fs::rename(&partial.path, &final_path)
                    .map_err(StoreError::io("rename the snapshot to", &final_path))?;
                sync_directory(path)?;
                for old in
                    list_files(path, SNAPSHOT_EXTENSION)?.into_iter().filter(|file| *file != final_path)
                {
                    std::fs::remove_file(&old).map_err(StoreError::io("remove", &old))?;
                }
                Ok(())
            }
        }
    }

    /// Returns the snapshot as an unfinished file in this directory. Copies it if necessary.
    fn ensure_partial_file(&self, body: SnapshotBody) -> Result<PartialSnapshot, StoreError> {
        const CHUNK_BYTES: usize = 1 << 20;
        if let SnapshotSource::Partial(partial) = body.0 {
            return Ok(partial);
        }
        let mut copy = self.create_partial()?;
        while copy.len() < body.len() {
            let bytes = body.read_at(copy.len(), CHUNK_BYTES)?;
            copy.append(copy.len(), &bytes)?;
        }
        match copy.0 {
            SnapshotSource::Partial(partial) => Ok(partial),
            _ => Err(StoreError::Refused("the snapshot belongs to another store".into())),
        }
    }
}

/// Verifies the snapshots in a data directory that no node uses. Changes nothing.
///
/// # Errors
/// [`StoreError::Corrupt`] or [`StoreError::Io`].
pub fn verify_snapshots(directory: &Path) -> Result<(), StoreError> {
    let folder = directory.join("snapshots");
    if !folder.is_dir() {
        return Ok(());
    }
    list_files(&folder, SNAPSHOT_EXTENSION)?
        .into_iter()
        .try_for_each(|file| SnapshotBody::open(file)?.verify())
}

fn find_newest(directory: &Path) -> Result<Option<SnapshotBody>, StoreError> {
    let mut newest: Option<(Option<LogId>, SnapshotBody)> = None;
    for file in list_files(directory, SNAPSHOT_EXTENSION)? {
        let body = SnapshotBody::open(file)?;
        let last = format::read_meta(&body)?.last_log_id;
        if newest.as_ref().is_none_or(|(newest, _)| *newest < last) {
            newest = Some((last, body));
        }
    }
    Ok(newest.map(|(_, body)| body))
}

/// The files in a directory with this extension, sorted by name.
fn list_files(directory: &Path, extension: &str) -> Result<Vec<PathBuf>, StoreError> {
    let list_error = || StoreError::io("list", directory);
    let mut files = Vec::new();
    for entry in std::fs::read_dir(directory).map_err(list_error())? {
        let path = entry.map_err(list_error())?.path();
        if path.extension().is_some_and(|found| found == extension) {
            files.push(path);
        }
    }
    files.sort();
    Ok(files)
}
