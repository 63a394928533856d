//! The file of the demonstration directory. Each change reads and replaces it under an exclusive lock, so that several
//! processes can share it. A save writes a temporary file, calls fsync and renames it, so that a reader or a crash sees
//! the old or the new file.

use super::domain::DemoDomain;
use passquorum_domain::ports::DirectoryErrorKind;
use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

pub(super) struct DemoStore {
    path: PathBuf,
    /// The bytes of the last read, and their content. Probes and rehearsals read the file every second.
    parsed: Mutex<Option<(Vec<u8>, Arc<DemoDomain>)>>,
}

#[derive(Debug)]
pub(super) enum DemoStoreError {
    /// Nothing was changed.
    NotDone(io::Error),
    /// A change was written, but a crash may undo it.
    Unknown(io::Error),
}

impl DemoStore {
    pub(super) fn new(path: PathBuf) -> Self {
        Self { path, parsed: Mutex::default() }
    }

    /// Runs `action` on the domain under the lock, and saves the changes if it succeeds.
    pub(super) fn transact<T>(
        &self,
        action: impl FnOnce(&mut DemoDomain) -> Result<T, DirectoryErrorKind>,
    ) -> Result<Result<T, DirectoryErrorKind>, DemoStoreError> {
        let _lock = self.lock().map_err(DemoStoreError::NotDone)?;
        let before = self.load().map_err(DemoStoreError::NotDone)?;
        let mut after = DemoDomain::clone(&before);
        let outcome = action(&mut after);
        if outcome.is_ok() && after != *before {
            self.save(&after)?;
        }
        Ok(outcome)
    }

    /// Writes the first version. Returns `false` when the file already exists.
    pub(super) fn create(&self, domain: &DemoDomain) -> Result<bool, DemoStoreError> {
        let _lock = self.lock().map_err(DemoStoreError::NotDone)?;
        if self.path.try_exists().map_err(DemoStoreError::NotDone)? {
            return Ok(false);
        }
        self.save(domain)?;
        Ok(true)
    }

    /// The lock ends when the file is closed, also when the process is killed.
    fn lock(&self) -> io::Result<File> {
        let file = File::options()
            .create(true)
            .truncate(false)
            .write(true)
            .open(self.path.with_extension("lock"))?;
        file.lock()?;
        Ok(file)
    }

    fn load(&self) -> io::Result<Arc<DemoDomain>> {
        let bytes = fs::read(&self.path)?;
        let mut parsed = self.parsed.lock().unwrap_or_else(PoisonError::into_inner);
        let domain = match parsed.take() {
            Some((known, domain)) if known == bytes => domain,
            _ => Arc::new(serde_json::from_slice(&bytes)?),
        };
        *parsed = Some((bytes, Arc::clone(&domain)));
        Ok(domain)
    }

    fn save(&self, domain: &DemoDomain) -> Result<(), DemoStoreError> {
        let replace = || -> io::Result<()> {
            let temporary = self.path.with_extension("new");
            let mut file = File::create(&temporary)?;
            file.write_all(&serde_json::to_vec_pretty(domain)?)?;
            file.sync_all()?;
            fs::rename(temporary, &self.path)
        };
        replace().map_err(DemoStoreError::NotDone)?;
        sync_directory(&self.path).map_err(DemoStoreError::Unknown)
    }
}

/// Makes the rename durable.
fn sync_directory(path: &Path) -> io::Result<()> {
    match path.parent() {
        Some(parent) if !parent.as_os_str().is_empty() => File::open(parent)?.sync_all(),
        _ => File::open(".")?.sync_all(),
    }
}
