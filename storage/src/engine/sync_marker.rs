//! The file `mark` beside an engine's data, with the number of the last write that is durable.
//!
//! An engine cannot tell a damaged byte from a write that a power failure cut off. The mark can: data that ends before it has lost
//! something durable. It is written after the sync that it counts. So after a power failure it may be too low, but never too high.

use std::fs::{File, OpenOptions};
use std::io::Read as _;
use std::os::unix::fs::FileExt as _;
use std::path::{Path, PathBuf};

use crate::error::StoreError;

#[derive(Debug)]
pub(super) struct SyncMarker {
    file: File,
    path: PathBuf,
    number: u64,
}

impl SyncMarker {
    pub(super) const FILE_NAME: &str = "mark";

    /// Opens the mark in a directory, or creates it with 0.
    pub(super) fn open(directory: &Path) -> Result<Self, StoreError> {
        Self::open_with(directory, File::options().create(true).truncate(false).read(true).write(true))
    }

    pub(super) fn open_read_only(directory: &Path) -> Result<Self, StoreError> {
        Self::open_with(directory, File::options().read(true))
    }

    fn open_with(directory: &Path, options: &OpenOptions) -> Result<Self, StoreError> {
        let path = directory.join(Self::FILE_NAME);
        let mut file = options.open(&path).map_err(StoreError::io("open", &path))?;
        let mut contents = Vec::new();
        file.read_to_end(&mut contents).map_err(StoreError::io("read", &path))?;
        let number = contents.first_chunk::<8>().map_or(0, |number| u64::from_be_bytes(*number));
        if !contents.is_empty() && contents != encode(number) {
            return Err(StoreError::corrupt("mark", format!("{} is not readable", path.display())));
        }
        Ok(Self { file, path, number })
    }

    pub(super) fn number(&self) -> u64 {
        self.number
    }

    /// Refuses data whose last write has a lower number than the mark.
    pub(super) fn verify_reached(&self, last_write: u64) -> Result<(), StoreError> {
        if last_write >= self.number {
            return Ok(());
        }
        let directory = self.path.parent().unwrap_or(&self.path).display();
        let detail =
            format!("{directory}: it ends at write {last_write}, but write {} was completed", self.number);
        Err(StoreError::corrupt("database", detail))
    }

    pub(super) fn set(&mut self, number: u64) -> Result<(), StoreError> {
        self.number = number;
        self.file.write_all_at(&encode(number), 0).map_err(StoreError::io("write", &self.path))
    }

    pub(super) fn sync(&self) -> Result<(), StoreError> {
        self.file.sync_all().map_err(StoreError::io("sync", &self.path))
    }
}

fn encode(number: u64) -> Vec<u8> {
    let number = number.to_be_bytes();
    [&number[..], &crc32c::crc32c(&number).to_be_bytes()].concat()
}
