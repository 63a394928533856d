//! The format version of a data directory, in its file `FORMAT`.
//!
//! It shows which releases can read the directory. It rises with the version of the machine's state, before any caller
//! gets an answer that depends on a state in the new version. An older release checks this file first, and refuses the
//! directory before it changes anything. The version never falls.

use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU32, Ordering};

use crate::error::StoreError;

/// The version of a new directory.
pub const INITIAL_VERSION: u32 = 1;
/// The newest version that this release reads.
pub const MAX_VERSION: u32 = 12;
const VERSION_PREFIX: &str = "passquorum storage format ";
pub(crate) const JOURNAL_FOLDER: &str = "log";
pub(crate) const SLED_FOLDER: &str = "raft";

/// The version of one directory. A disk in memory has no file for it.
#[derive(Debug)]
pub(crate) struct StorageFormat {
    directory: Option<PathBuf>,
    version: AtomicU32,
}

impl StorageFormat {
    #[cfg(feature = "testing")]
    pub(crate) fn in_memory() -> Self {
        Self { directory: None, version: AtomicU32::new(INITIAL_VERSION) }
    }

    /// Checks the version of a directory. In a new directory, writes the version before any other file.
    pub(crate) fn open(directory: &Path) -> Result<Self, StoreError> {
        let path = directory.join("FORMAT");
        let exists = |path: &Path| path.try_exists().map_err(StoreError::io("look for", path));
        let version = if exists(&path)? {
            read_version(&path, directory)?
        } else if has_log(directory)? {
            return Err(StoreError::corrupt("data directory", format!("{} is missing", path.display())));
        } else {
            write_version(directory, INITIAL_VERSION)?;
            INITIAL_VERSION
        };
        Ok(Self { directory: Some(directory.to_owned()), version: AtomicU32::new(version) })
    }

    pub(crate) fn version(&self) -> u32 {
        self.version.load(Ordering::Acquire)
    }

    /// Raises the version. Must be called before the directory contains data that needs it.
    pub(crate) fn raise_to(&self, version: u32) -> Result<(), StoreError> {
        if version <= self.version() {
            return Ok(());
        }
        if let Some(directory) = &self.directory {
            write_version(directory, version)?;
        }
        self.version.store(version, Ordering::Release);
        Ok(())
    }
}

/// Whether the directory has a log in either engine.
pub(crate) fn has_log(directory: &Path) -> Result<bool, StoreError> {
    let exists = |name| directory.join(name).try_exists().map_err(StoreError::io("look into", directory));
    Ok(exists(JOURNAL_FOLDER)? || exists(SLED_FOLDER)?)
}

fn read_version(path: &Path, directory: &Path) -> Result<u32, StoreError> {
    let text = std::fs::read_to_string(path).map_err(StoreError::io("read", path))?;
    let found = text.trim_end().strip_prefix(VERSION_PREFIX).and_then(|number| number.parse().ok());
    match found {
        Some(found) if (INITIAL_VERSION..=MAX_VERSION).contains(&found) => Ok(found),
        Some(found) if found > MAX_VERSION => {
            Err(StoreError::FormatTooNew { path: directory.to_owned(), found, supported: MAX_VERSION })
        }
        _ => Err(StoreError::corrupt("data directory", format!("{} is not readable", path.display()))),
    }
}

fn write_version(directory: &Path, version: u32) -> Result<(), StoreError> {
    let path = directory.join("FORMAT");
    let temp_path = directory.join("FORMAT.part");
    File::create(&temp_path)
        .and_then(|mut file| {
            writeln!(file, "{VERSION_PREFIX}{version}")?;
            file.sync_all()
        })
        .map_err(StoreError::io("write", &temp_path))?;
    std::fs::rename(&temp_path, &path).map_err(StoreError::io("rename to", &path))?;
    sync_directory(directory)
}

/// Makes changes of a directory's entries durable.
pub(crate) fn sync_directory(path: &Path) -> Result<(), StoreError> {
    File::open(path).and_then(|d| d.sync_all()).map_err(StoreError::io("sync the directory", path))
}
