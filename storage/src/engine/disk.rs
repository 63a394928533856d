//! The engine of a data directory: the journal in `log/`, or sled in `raft/`. Below format 7 it is always sled, which is all that the
//! programs of that format read.
//!
//! The first sync after another engine is due copies the log there. Invariant: `log/` holds the log if it exists, and `raft/` otherwise.
//! A move writes its copy where it does not count yet, syncs it, and then renames `log.part/` to `log/` or the reverse. So a crash at
//! any moment leaves one whole log. If the copy fails, as on a full disk, the present engine serves until the next start.

use std::fs::{self, File};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, PoisonError, RwLock};

use crate::engine::{Durability, EngineKind, JournalEngine, KvEngine, ScanVisitor, SledEngine, WriteBatch};
use crate::error::StoreError;
use crate::format::{JOURNAL_FOLDER, SLED_FOLDER, StorageFormat, sync_directory};

/// The first format whose releases all read the journal.
const MIN_JOURNAL_FORMAT: u32 = 7;
/// A journal that does not count: an unfinished copy, or one that sled has replaced.
const UNUSED_JOURNAL_FOLDER: &str = "log.part";
/// How many pairs one batch of the copy has.
const COPY_BATCH_SIZE: usize = 256;

#[derive(Debug)]
pub(crate) struct DiskEngine {
    /// An error if a move failed after its rename may have happened. Only a new start can tell.
    active: RwLock<Result<Box<dyn KvEngine>, String>>,
    /// Beside `active`, so that a status does not wait for a move.
    is_sled: AtomicBool,
    preferred: EngineKind,
    directory: PathBuf,
    format: Arc<StorageFormat>,
    lock: Arc<File>,
    migration_attempted: AtomicBool,
}

fn remove_dir_if_exists(path: &Path) -> Result<(), StoreError> {
    match fs::remove_dir_all(path) {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(StoreError::io("remove", path)(error)),
        _ => Ok(()),
    }
}

impl EngineKind {
    /// The engine that holds the log of a data directory now.
    ///
    /// # Errors
    /// [`StoreError::Io`].
    pub fn detect(directory: &Path) -> Result<Self, StoreError> {
        let journal = directory.join(JOURNAL_FOLDER);
        let has_journal = journal.try_exists().map_err(StoreError::io("look for", &journal))?;
        Ok(if has_journal { Self::Journal } else { Self::Sled })
    }

    /// Opens the engine's own folder, and makes sure that a power failure cannot undo the rename that chose it.
    fn open(self, directory: &Path, lock: &Arc<File>) -> Result<Box<dyn KvEngine>, StoreError> {
        sync_directory(directory)?;
        Ok(match self {
            Self::Journal => {
                Box::new(JournalEngine::open(&directory.join(JOURNAL_FOLDER), Arc::clone(lock))?)
            }
            Self::Sled => Box::new(SledEngine::open(&directory.join(SLED_FOLDER), Arc::clone(lock))?),
        })
    }

    /// Removes the files that do not count while this engine holds the log.
    fn remove_unused_files(self, directory: &Path) -> Result<(), StoreError> {
        remove_dir_if_exists(&directory.join(match self {
            Self::Journal => SLED_FOLDER,
            Self::Sled => UNUSED_JOURNAL_FOLDER,
        }))
    }
}

impl DiskEngine {
    pub(crate) fn open(
        directory: &Path,
        preferred: EngineKind,
        format: Arc<StorageFormat>,
        lock: Arc<File>,
    ) -> Result<Self, StoreError> {
        let kind = EngineKind::detect(directory)?;
        let engine = Self {
            active: RwLock::new(Ok(kind.open(directory, &lock)?)),
            is_sled: AtomicBool::new(kind == EngineKind::Sled),
            preferred,
            directory: directory.to_owned(),
            format,
            lock,
            migration_attempted: AtomicBool::new(false),
        };
        engine.clean_up();
        Ok(engine)
    }

    fn active_kind(&self) -> EngineKind {
        if self.is_sled.load(Ordering::Acquire) { EngineKind::Sled } else { EngineKind::Journal }
    }

    fn clean_up(&self) {
        if let Err(error) = self.active_kind().remove_unused_files(&self.directory) {
            tracing::warn!(%error, "unused files of the log stay until the next start");
        }
    }

    fn with_engine<T>(
        &self,
        operation: impl FnOnce(&dyn KvEngine) -> Result<T, StoreError>,
    ) -> Result<T, StoreError> {
        match &*self.active.read().unwrap_or_else(PoisonError::into_inner) {
            Ok(engine) => operation(&**engine),
            Err(failure) => Err(StoreError::Stopped(failure.clone())),
        }
    }

    fn migrate_if_due(&self) -> Result<(), StoreError> {
        let to = self.preferred;
        let is_due = self.format.version() >= MIN_JOURNAL_FORMAT && self.active_kind() != to;
        if !is_due || self.migration_attempted.swap(true, Ordering::Relaxed) {
            return Ok(());
        }
        let mut active = self.active.write().unwrap_or_else(PoisonError::into_inner);
        let Ok(from) = &*active else { return Ok(()) };
        match self.copy_log(&**from, to) {
            Err(error) => {
                tracing::warn!(%error, ?to, "cannot move the log to another engine; the next start tries again")
            }
            Ok(()) => {
                let engine = self.switch_to(to).inspect_err(|error| *active = Err(error.to_string()))?;
                *active = Ok(engine);
                self.is_sled.store(to == EngineKind::Sled, Ordering::Release);
                tracing::info!(?to, "moved the log to another engine");
            }
        }
        drop(active);
        self.clean_up();
        Ok(())
    }

    fn copy_log(&self, from: &dyn KvEngine, to: EngineKind) -> Result<(), StoreError> {
        let unused = self.directory.join(UNUSED_JOURNAL_FOLDER);
        self.active_kind().remove_unused_files(&self.directory)?;
        remove_dir_if_exists(&unused)?;
        let copy: Box<dyn KvEngine> = match to {
            EngineKind::Journal => Box::new(JournalEngine::create(&unused, Arc::clone(&self.lock))?),
            EngineKind::Sled => to.open(&self.directory, &self.lock)?,
        };
        let mut batch = WriteBatch::default();
        from.scan(&[], &[u8::MAX], &mut |key, value| {
            batch.put(key, value.to_vec());
            if batch.changes.len() >= COPY_BATCH_SIZE {
                copy.write(std::mem::take(&mut batch), Durability::Buffered)?;
            }
            Ok(true)
        })?;
        copy.write(batch, Durability::Synced)
    }

    /// Makes the finished copy the log.
    fn switch_to(&self, to: EngineKind) -> Result<Box<dyn KvEngine>, StoreError> {
        let [used, unused] = [JOURNAL_FOLDER, UNUSED_JOURNAL_FOLDER].map(|name| self.directory.join(name));
        let (old, new) = if to == EngineKind::Journal { (unused, used) } else { (used, unused) };
        fs::rename(old, &new).map_err(StoreError::io("rename to", &new))?;
        to.open(&self.directory, &self.lock)
    }
}

impl KvEngine for DiskEngine {
    fn write(&self, batch: WriteBatch, durability: Durability) -> Result<(), StoreError> {
        if durability == Durability::Synced {
            self.migrate_if_due()?;
        }
        self.with_engine(|engine| engine.write(batch, durability))
    }

    fn sync(&self) -> Result<(), StoreError> {
        self.migrate_if_due()?;
        self.with_engine(|engine| engine.sync())
    }

    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreError> {
        self.with_engine(|engine| engine.get(key))
    }

    fn scan(&self, from: &[u8], to: &[u8], visit: ScanVisitor<'_>) -> Result<(), StoreError> {
        self.with_engine(|engine| engine.scan(from, to, visit))
    }

    fn kind(&self) -> Option<EngineKind> {
        Some(self.active_kind())
    }
}
