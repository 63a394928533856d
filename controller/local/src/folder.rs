//! The controller's local folder. Only the agent writes there, and only the system and its administrators may read it.

use passquorum_rules::controller::published::FailureMode;
use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

/// An agent whose last heartbeat is older than this does not run.
const HEARTBEAT_TTL: Duration = Duration::from_secs(20);

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LocalFolder(PathBuf);

/// The files in the folder.
#[derive(Debug, Clone, Copy)]
pub enum LocalFile {
    /// What the filter reads: [`crate::file`].
    Rules,
    Breaches,
    /// Exists if the controller fails closed. Damaged rules could not say so.
    FailClosed,
    /// Its time of modification is the agent's last sign of life.
    Heartbeat,
    /// The last signed document that the agent took.
    Document,
    /// The agent's last report.
    Report,
    /// Locked by the agent that runs.
    Lock,
}

impl Default for LocalFolder {
    fn default() -> Self {
        if cfg!(windows) {
            // LSASS, a service and an administrator's shell must agree. The variable `ProgramData` may differ among them.
            let drive = std::env::var("SystemDrive").unwrap_or_else(|_| "C:".into());
            Self(format!(r"{drive}\ProgramData\passquorum-controller").into())
        } else {
            Self("/var/lib/passquorum-controller".into())
        }
    }
}

impl LocalFolder {
    pub fn new(path: impl Into<PathBuf>) -> Self {
        Self(path.into())
    }

    #[must_use]
    pub fn root(&self) -> &Path {
        &self.0
    }

    #[must_use]
    pub fn path(&self, item: LocalFile) -> PathBuf {
        self.0.join(match item {
            LocalFile::Rules => "rules",
            LocalFile::Breaches => "breaches",
            LocalFile::FailClosed => "fail-closed",
            LocalFile::Heartbeat => "heartbeat",
            LocalFile::Document => "document",
            LocalFile::Report => "report.json",
            LocalFile::Lock => "lock",
        })
    }

    /// Creates the folder if it is missing. On Windows only the installer does that, since it sets the permissions.
    pub fn create(&self) -> io::Result<()> {
        #[cfg(unix)]
        std::os::unix::fs::DirBuilderExt::mode(fs::DirBuilder::new().recursive(true), 0o700)
            .create(&self.0)?;
        fs::metadata(&self.0).map(drop)
    }

    /// Replaces a file in one step with what `write` writes. If `write` fails, the file stays as it is.
    pub fn replace(
        &self,
        item: LocalFile,
        write: impl FnOnce(&mut File) -> io::Result<()>,
    ) -> io::Result<()> {
        self.create()?;
        let path = self.path(item);
        let temp_path = path.with_extension("new");
        let written =
            File::create(&temp_path).and_then(|mut file| write(&mut file).and_then(|()| file.sync_all()));
        written
            .and_then(|()| fs::rename(&temp_path, &path))
            .inspect_err(|_| drop(fs::remove_file(&temp_path)))?;
        #[cfg(unix)]
        File::open(&self.0)?.sync_all()?;
        Ok(())
    }

    /// Replaces a file unless it holds these bytes already.
    pub fn write_if_changed(&self, item: LocalFile, bytes: &[u8]) -> io::Result<()> {
        if fs::read(self.path(item)).is_ok_and(|current| current == bytes) {
            return Ok(());
        }
        self.replace(item, |file| file.write_all(bytes))
    }

    /// Removes a file if it exists.
    pub fn remove(&self, item: LocalFile) -> io::Result<()> {
        match fs::remove_file(self.path(item)) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
            result => result,
        }
    }

    #[must_use]
    pub fn failure_mode(&self) -> FailureMode {
        if self.path(LocalFile::FailClosed).exists() { FailureMode::Closed } else { FailureMode::Open }
    }

    pub fn set_failure_mode(&self, on_failure: FailureMode) -> io::Result<()> {
        match on_failure {
            FailureMode::Open => self.remove(LocalFile::FailClosed),
            FailureMode::Closed => self.write_if_changed(LocalFile::FailClosed, b""),
        }
    }

    /// Records that the agent runs. An agent that stops removes [`LocalFile::Heartbeat`].
    pub fn write_heartbeat(&self, now: SystemTime) -> io::Result<()> {
        File::create(self.path(LocalFile::Heartbeat))?.set_modified(now)
    }

    #[must_use]
    pub fn is_agent_running(&self, now: SystemTime) -> bool {
        // A heartbeat lies in the future after the clock was set back.
        let distance = |heartbeat| now.duration_since(heartbeat).unwrap_or_else(|error| error.duration());
        FileStamp::read(&self.path(LocalFile::Heartbeat))
            .is_ok_and(|heartbeat| distance(heartbeat.modified) < HEARTBEAT_TTL)
    }
}

/// Shows whether a file has changed, without reading it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FileStamp {
    pub len: u64,
    modified: SystemTime,
}

impl FileStamp {
    pub fn read(path: &Path) -> io::Result<Self> {
        let metadata = fs::metadata(path)?;
        Ok(Self { len: metadata.len(), modified: metadata.modified()? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failed_write_leaves_the_former_file_and_no_draft() {
        let temporary = tempfile::tempdir().unwrap();
        let folder = LocalFolder::new(temporary.path().join("made"));
        folder.write_if_changed(LocalFile::Rules, b"former").unwrap();
        let half = |file: &mut File| file.write_all(b"ha").and(Err(io::Error::other("full")));
        assert!(folder.replace(LocalFile::Rules, half).is_err());
        assert_eq!(fs::read(folder.path(LocalFile::Rules)).unwrap(), b"former");
        assert_eq!(fs::read_dir(folder.root()).unwrap().count(), 1);
    }

    #[test]
    fn the_agent_runs_while_its_heartbeat_is_within_twenty_seconds() {
        let temporary = tempfile::tempdir().unwrap();
        let folder = LocalFolder::new(temporary.path());
        let at = |seconds| SystemTime::UNIX_EPOCH + Duration::from_secs(seconds);
        folder.write_heartbeat(at(1000)).unwrap();
        assert_eq!(
            [980, 999, 1019, 1020].map(|now| folder.is_agent_running(at(now))),
            [false, true, true, false]
        );
        folder.remove(LocalFile::Heartbeat).unwrap();
        assert!(!folder.is_agent_running(at(1000)));
    }
}
