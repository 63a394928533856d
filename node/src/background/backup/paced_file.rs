//! Writes or reads a large file beside a node that serves: with pauses, with frequent syncs, and without filling the disk.

use std::fs::File;
use std::io::{self, Read, Write};
use std::sync::Weak;
use std::time::Duration;

const PIECE_BYTES: usize = 64 << 10;
/// About as long as a piece takes to make.
const PIECE_DELAY: Duration = Duration::from_millis(1);
/// A sync of the log may have to wait for this many bytes of the file.
const SYNC_INTERVAL_BYTES: u64 = 1 << 20;

/// Pauses after each piece, and fails once its owner is gone. So a node that stops does not wait for the end.
pub(super) struct PacedFile<F> {
    file: F,
    owner: Weak<()>,
    bytes_since_pause: usize,
}

impl<F> PacedFile<F> {
    pub(super) fn new(file: F, owner: &Weak<()>) -> Self {
        Self { file, owner: Weak::clone(owner), bytes_since_pause: 0 }
    }

    #[allow(clippy::disallowed_methods, reason = "the pause leaves the processor and the disk to the log")]
    fn pause_after(&mut self, bytes: usize) -> io::Result<usize> {
        self.bytes_since_pause += bytes;
        if self.bytes_since_pause >= PIECE_BYTES {
            self.bytes_since_pause = 0;
            std::thread::sleep(PIECE_DELAY);
        }
        if self.owner.strong_count() == 0 { Err(io::Error::other("the node stops")) } else { Ok(bytes) }
    }
}

impl<F: Read> Read for PacedFile<F> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let bytes = self.file.read(buffer)?;
        self.pause_after(bytes)
    }
}

impl<F: Write> Write for PacedFile<F> {
    fn write(&mut self, buffer: &[u8]) -> io::Result<usize> {
        let bytes = self.file.write(buffer)?;
        self.pause_after(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.file.flush()
    }
}

/// Leaves a reserve free, and the file's size once more for the node's next snapshot. It does so on every disk, since
/// two file systems may share their space.
pub(super) struct ReservingWriter<'a> {
    file: &'a File,
    reserve_bytes: u64,
    written_bytes: u64,
    next_check: u64,
}

impl<'a> ReservingWriter<'a> {
    pub(super) fn new(file: &'a File, reserve_bytes: u64) -> Self {
        Self { file, reserve_bytes, written_bytes: 0, next_check: 0 }
    }

    fn check_space(&self) -> io::Result<()> {
        let disk = rustix::fs::fstatvfs(self.file)?;
        let free = disk.f_bavail.saturating_mul(disk.f_frsize);
        let required = self.reserve_bytes.saturating_add(self.written_bytes);
        // Some network file systems report no size.
        if disk.f_blocks == 0 || free >= required {
            return Ok(());
        }
        let message = format!("only {} MiB are free, and {} MiB must stay free", free >> 20, required >> 20);
        Err(io::Error::new(io::ErrorKind::StorageFull, message))
    }
}

impl Write for ReservingWriter<'_> {
    fn write(&mut self, buffer: &[u8]) -> io::Result<usize> {
        if self.written_bytes >= self.next_check {
            self.file.sync_data()?;
            self.check_space()?;
            self.next_check = self.written_bytes + SYNC_INTERVAL_BYTES;
        }
        let bytes = self.file.write(buffer)?;
        self.written_bytes += bytes as u64;
        Ok(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.file.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Arc;

    #[test]
    fn a_backup_takes_nothing_of_the_reserve() {
        let file = tempfile::tempfile().unwrap();
        ReservingWriter::new(&file, 0).write_all(b"fits").unwrap();
        let error = ReservingWriter::new(&file, u64::MAX).write_all(b"more").unwrap_err();
        assert_eq!(error.kind(), io::ErrorKind::StorageFull);
        assert_eq!(file.metadata().unwrap().len(), 4);
    }

    #[test]
    fn a_disk_that_fills_midway_stops_the_backup() {
        let file = tempfile::tempfile().unwrap();
        let mut writer = ReservingWriter::new(&file, 0);
        writer.write_all(b"fits").unwrap();
        writer.reserve_bytes = u64::MAX;
        let error = io::copy(&mut io::repeat(0).take(2 * SYNC_INTERVAL_BYTES), &mut writer).unwrap_err();
        assert_eq!(error.kind(), io::ErrorKind::StorageFull);
    }

    #[test]
    fn writing_ends_with_its_owner() {
        let owner = Arc::new(());
        let mut file = PacedFile::new(io::sink(), &Arc::downgrade(&owner));
        file.write_all(b"one").unwrap();
        drop(owner);
        assert!(file.write_all(b"two").is_err());
    }
}
