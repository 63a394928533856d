//! Allows one process for each data directory: `node.pid` contains the process id and is locked while the process
//! lives.
//!
//! The lock shows that the node runs, not the existence of the file. So an old file after `kill -9` does no harm.

use std::fs::{File, TryLockError};
use std::io::{self, Read, Seek, Write};
use std::path::{Path, PathBuf};

/// Why the directory cannot be claimed.
#[derive(Debug, thiserror::Error)]
pub enum PidFileError {
    #[error("{0} is in use by a node that is already running")]
    Running(PathBuf),
    #[error("{path}: {source}")]
    Io { path: PathBuf, source: io::Error },
}

/// Held while this process runs the node.
#[derive(Debug)]
pub struct PidFile {
    _locked: File,
}

impl PidFile {
    pub fn acquire(path: &Path) -> Result<Self, PidFileError> {
        let io = |source| PidFileError::Io { path: path.to_owned(), source };
        let mut file = open(path, true).map_err(io)?;
        match file.try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) => return Err(PidFileError::Running(path.to_owned())),
            Err(TryLockError::Error(error)) => return Err(io(error)),
        }
        file.set_len(0).map_err(io)?;
        writeln!(file, "{}", std::process::id()).map_err(io)?;
        Ok(Self { _locked: file })
    }
}

/// The process that runs the node, if there is one.
#[must_use]
pub fn running_pid(path: &Path) -> Option<u32> {
    let mut file = open(path, false).ok()?;
    let Err(TryLockError::WouldBlock) = file.try_lock_shared() else { return None };
    let mut text = String::new();
    file.rewind().ok()?;
    file.read_to_string(&mut text).ok()?;
    text.trim().parse().ok()
}

/// Blocks until no process runs the node.
pub fn wait_for_release(path: &Path) -> io::Result<()> {
    match open(path, false) {
        // Unlocks explicitly. A process that is just being started has a copy of the open file, and would otherwise
        // keep the lock.
        Ok(file) => file.lock_shared().and_then(|()| file.unlock()),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        Err(error) => Err(error),
    }
}

fn open(path: &Path, create: bool) -> io::Result<File> {
    File::options().read(true).write(true).create(create).truncate(false).open(path)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    #[test]
    fn only_a_live_process_holds_the_directory() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("node.pid");
        assert_eq!(running_pid(&path), None);
        wait_for_release(&path).unwrap();
        let claim = PidFile::acquire(&path).unwrap();
        assert_eq!(running_pid(&path), Some(std::process::id()));
        assert_matches!(PidFile::acquire(&path), Err(PidFileError::Running(_)));
        drop(claim);
        // A process that another test starts has a copy of all open files for a moment.
        wait_for_release(&path).unwrap();
        assert_eq!(running_pid(&path), None, "the file is still there");
    }
}
