//! The engine `sled`: a sled database with one tree.
//!
//! This module works around two weaknesses of sled. Its flush uses `sync_file_range` on Linux, which leaves the data in
//! the disk's volatile cache. So each flush is followed by `fdatasync` on another handle of the same file. And sled
//! treats a damaged byte in its file as the end of the file, and silently drops all data after it. So each sync has a
//! number, which is stored in the database and in its [marker](super::sync_marker).

use std::fs::File;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use super::sync_marker::SyncMarker;
use crate::engine::{Durability, KvEngine, ScanVisitor, WriteBatch};
use crate::error::StoreError;
use crate::format::sync_directory;

const CACHE_BYTES: u64 = 16 << 20;
/// The key for the number of the last sync. It comes after every key that a batch may use.
const SYNC_KEY: [u8; 1] = [u8::MAX];

/// A sled database in its own directory.
#[derive(Debug)]
pub struct SledEngine {
    db: sled::Db,
    file: File,
    /// The lock is held during a sync, so that both stored numbers only grow.
    mark: Mutex<SyncMarker>,
    path: PathBuf,
    /// Keeps the data directory locked for as long as the database is open.
    _lock: Arc<File>,
}

impl SledEngine {
    /// Opens or creates the database in `path`. Keeps `lock` until the database is closed.
    ///
    /// # Errors
    /// [`StoreError::Corrupt`] if sled cannot read the database or has lost a part of it, [`StoreError::Io`] otherwise.
    pub fn open(path: &Path, lock: Arc<File>) -> Result<Self, StoreError> {
        let map_error = |e| map_sled_error("open the database", path, e);
        let file_path = path.join("db");
        wait_until_released(&file_path)?;
        remove_partial_snapshots(path)?;
        let db = sled::Config::new()
            .path(path)
            .flush_every_ms(None)
            .mode(sled::Mode::LowSpace)
            .cache_capacity(CACHE_BYTES)
            .open()
            .map_err(map_error)?;
        let syncs = match db.get(SYNC_KEY).map_err(map_error)? {
            None => 0,
            Some(bytes) => <[u8; 8]>::try_from(&*bytes)
                .map(u64::from_be_bytes)
                .map_err(|_| StoreError::corrupt("database", format!("{}: sync number", path.display())))?,
        };
        let file = File::open(&file_path).map_err(StoreError::io("open", &file_path))?;
        let mut mark = SyncMarker::open(path)?;
        mark.verify_reached(syncs)?;
        db.flush().map_err(map_error)?;
        file.sync_data().map_err(StoreError::io("sync", path))?;
        mark.set(syncs)?;
        mark.sync()?;
        let engine = Self { db, file, mark: Mutex::new(mark), path: path.to_owned(), _lock: lock };
        sync_directory(path)?;
        if let Some(parent) = path.parent() {
            sync_directory(parent)?;
        }
        Ok(engine)
    }

    /// Applies a batch together with the number of this sync, and syncs.
    fn apply_synced(&self, mut changes: sled::Batch) -> Result<(), StoreError> {
        let mut mark = self.mark.lock().unwrap_or_else(PoisonError::into_inner);
        let number = mark.number() + 1;
        changes.insert(&SYNC_KEY, &number.to_be_bytes());
        self.db.apply_batch(changes).map_err(|e| map_sled_error("write to the database", &self.path, e))?;
        self.db.flush().map_err(|e| map_sled_error("flush the database", &self.path, e))?;
        self.file.sync_data().map_err(StoreError::io("sync", &self.path))?;
        mark.set(number)
    }
}

impl KvEngine for SledEngine {
    fn write(&self, batch: WriteBatch, durability: Durability) -> Result<(), StoreError> {
        let map_error = |e| map_sled_error("write to the database", &self.path, e);
        let mut changes = sled::Batch::default();
        for (from, to) in batch.ranges {
            for key in self.db.range(from..to).keys() {
                changes.remove(key.map_err(map_error)?);
            }
        }
        for (key, value) in batch.changes {
            match value {
                Some(value) => changes.insert(key, value),
                None => changes.remove(key),
            }
        }
        match durability {
            Durability::Buffered => self.db.apply_batch(changes).map_err(map_error),
            Durability::Synced => self.apply_synced(changes),
        }
    }

    fn sync(&self) -> Result<(), StoreError> {
        self.apply_synced(sled::Batch::default())
    }

    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreError> {
        let value = self.db.get(key).map_err(|e| map_sled_error("read the database", &self.path, e))?;
        Ok(value.map(|v| v.to_vec()))
    }

    fn scan(&self, from: &[u8], to: &[u8], visit: ScanVisitor<'_>) -> Result<(), StoreError> {
        for pair in self.db.range(from..to) {
            let (key, value) = pair.map_err(|e| map_sled_error("read the database", &self.path, e))?;
            if !visit(&key, &value)? {
                break;
            }
        }
        Ok(())
    }
}

/// Waits until sled's own lock is free. This process has locked the data directory, so any other holder will release
/// sled's lock soon. It can be a thread of a database that this process has just closed, or a process that is starting
/// and still shares this one's open files. sled itself would fail instead of waiting.
fn wait_until_released(path: &Path) -> Result<(), StoreError> {
    match File::open(path) {
        Ok(file) => file.lock().map_err(StoreError::io("wait for the lock of", path)),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        Err(error) => Err(StoreError::io("open", path)(error)),
    }
}

/// Removes snapshots that sled has not finished, for instance because the disk was full. Otherwise sled would take one
/// for its newest snapshot and report a damaged database. The former snapshot stays until the new one is complete.
fn remove_partial_snapshots(path: &Path) -> Result<(), StoreError> {
    let files = match std::fs::read_dir(path) {
        Ok(files) => files,
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(()),
        Err(error) => return Err(StoreError::io("list", path)(error)),
    };
    for file in files {
        let file = file.map_err(StoreError::io("list", path))?.path();
        if file.extension().is_some_and(|extension| extension == "generating") {
            std::fs::remove_file(&file).map_err(StoreError::io("remove", &file))?;
        }
    }
    Ok(())
}

fn map_sled_error(operation: &'static str, path: &Path, error: sled::Error) -> StoreError {
    match error {
        sled::Error::Io(source) if source.kind() != ErrorKind::InvalidData => {
            StoreError::Io { operation, path: path.to_owned(), source }
        }
        other => StoreError::corrupt("database", format!("{}: {operation}: {other}", path.display())),
    }
}
