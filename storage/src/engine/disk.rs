//! The engine of a data directory: sled in `raft/` as long as the release before may have to read it, and from then on the journal in
//! `log/`.
//!
//! The first sync at the new format copies everything into `log.part/` and renames that. So after a crash the directory has either no
//! journal or a whole one, and a journal always wins. If the copy fails, as on a full disk, sled serves until the next start.

use std::fs::{self, File};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, PoisonError, RwLock};

use crate::engine::{Batch, Durability, Engine, JournalEngine, SledEngine, Visit};
use crate::error::StoreError;
use crate::format::{Format, JOURNAL_FOLDER, SLED_FOLDER, sync_directory};

/// The first format whose releases all read the journal.
const JOURNAL_FROM: u32 = 7;
const UNFINISHED: &str = "log.part";
/// How many pairs one batch of the copy has.
const COPIED_AT_ONCE: usize = 256;

#[derive(Debug)]
enum Present {
    Sled(SledEngine),
    Journal(JournalEngine),
    /// The move failed after the journal may have replaced sled. Only a new start can tell.
    Unknown(String),
}

#[derive(Debug)]
pub(crate) struct DiskEngine {
    present: RwLock<Present>,
    directory: PathBuf,
    format: Arc<Format>,
    lock: Arc<File>,
    has_tried: AtomicBool,
}

fn remove(path: &Path) -> Result<(), StoreError> {
    match fs::remove_dir_all(path) {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(StoreError::io("remove", path)(error)),
        _ => Ok(()),
    }
}

impl DiskEngine {
    pub(crate) fn open(directory: &Path, format: Arc<Format>, lock: Arc<File>) -> Result<Self, StoreError> {
        let (journal, sled) = (directory.join(JOURNAL_FOLDER), directory.join(SLED_FOLDER));
        let present = if journal.try_exists().map_err(StoreError::io("look for", &journal))? {
            let journal = JournalEngine::open(&journal, Arc::clone(&lock))?;
            sync_directory(directory)?;
            remove(&sled)?;
            Present::Journal(journal)
        } else {
            Present::Sled(SledEngine::open(&sled, Arc::clone(&lock))?)
        };
        Ok(Self {
            present: RwLock::new(present),
            directory: directory.to_owned(),
            format,
            lock,
            has_tried: AtomicBool::new(false),
        })
    }

    fn with<T>(&self, work: impl FnOnce(&dyn Engine) -> Result<T, StoreError>) -> Result<T, StoreError> {
        match &*self.present.read().unwrap_or_else(PoisonError::into_inner) {
            Present::Sled(engine) => work(engine),
            Present::Journal(engine) => work(engine),
            Present::Unknown(failure) => Err(StoreError::Stopped(failure.clone())),
        }
    }

    fn move_if_due(&self) -> Result<(), StoreError> {
        if self.format.version() < JOURNAL_FROM || self.has_tried.swap(true, Ordering::Relaxed) {
            return Ok(());
        }
        let mut present = self.present.write().unwrap_or_else(PoisonError::into_inner);
        let Present::Sled(sled) = &*present else { return Ok(()) };
        let unfinished = self.directory.join(UNFINISHED);
        if let Err(error) = self.copy(sled, &unfinished) {
            tracing::warn!(%error, "cannot move the log into its faster form; the next start tries again");
            // The next try removes what stays.
            drop(remove(&unfinished));
            return Ok(());
        }
        match self.put_in_place(&unfinished) {
            Ok(journal) => *present = Present::Journal(journal),
            Err(error) => {
                *present = Present::Unknown(error.to_string());
                return Err(error);
            }
        }
        drop(present);
        if let Err(error) = remove(&self.directory.join(SLED_FOLDER)) {
            tracing::warn!(%error, "the log's former files stay until the next start");
        }
        Ok(())
    }

    fn copy(&self, sled: &SledEngine, unfinished: &Path) -> Result<(), StoreError> {
        remove(unfinished)?;
        let (journal, mut batch) =
            (JournalEngine::create(unfinished, Arc::clone(&self.lock))?, Batch::default());
        sled.scan(&[], &[u8::MAX], &mut |key, value| {
            batch.put(key, value.to_vec());
            if batch.changes.len() >= COPIED_AT_ONCE {
                journal.write(std::mem::take(&mut batch), Durability::Buffered)?;
            }
            Ok(true)
        })?;
        journal.write(batch, Durability::Synced)
    }

    fn put_in_place(&self, unfinished: &Path) -> Result<JournalEngine, StoreError> {
        let finished = self.directory.join(JOURNAL_FOLDER);
        fs::rename(unfinished, &finished).map_err(StoreError::io("rename to", &finished))?;
        sync_directory(&self.directory)?;
        JournalEngine::open(&finished, Arc::clone(&self.lock))
    }
}

impl Engine for DiskEngine {
    fn write(&self, batch: Batch, durability: Durability) -> Result<(), StoreError> {
        if durability == Durability::Synced {
            self.move_if_due()?;
        }
        self.with(|engine| engine.write(batch, durability))
    }

    fn sync(&self) -> Result<(), StoreError> {
        self.move_if_due()?;
        self.with(|engine| engine.sync())
    }

    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreError> {
        self.with(|engine| engine.get(key))
    }

    fn scan(&self, from: &[u8], to: &[u8], visit: Visit<'_>) -> Result<(), StoreError> {
        self.with(|engine| engine.scan(from, to, visit))
    }
}
