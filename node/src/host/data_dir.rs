//! The layout of a node's data directory, its owner, and the command that starts its node.

mod service;

use std::fs::DirBuilder;
use std::io;
use std::os::unix::fs::{DirBuilderExt, MetadataExt as _};
use std::path::{Path, PathBuf};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DataDir(PathBuf);

impl DataDir {
    /// The directory at this path. It need not exist yet.
    #[must_use]
    pub fn new(path: &Path) -> Self {
        Self(path.to_owned())
    }

    /// Creates the directory so that only its owner can use it. An existing directory keeps its mode.
    ///
    /// # Errors
    /// The file system refuses.
    pub fn create(&self) -> io::Result<()> {
        DirBuilder::new().recursive(true).mode(0o700).create(&self.0)
    }

    /// The owner, as a number and as a name for `sudo -u`. `None` if the directory does not exist.
    ///
    /// # Errors
    /// The file system refuses.
    pub fn owner(&self) -> io::Result<Option<(u32, String)>> {
        match self.0.metadata() {
            Ok(metadata) => Ok(Some((metadata.uid(), service::user_name(Path::new("/"), metadata.uid())))),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// The command that starts the node. It names the host's service, if that runs this node.
    #[must_use]
    pub fn start_command(&self) -> String {
        service::start_command(Path::new("/"), &self.0)
    }

    #[must_use]
    pub fn path(&self) -> &Path {
        &self.0
    }

    /// The node's settings. The file exists once `init` or `join` has succeeded.
    #[must_use]
    pub fn config_file(&self) -> PathBuf {
        self.0.join("node.toml")
    }

    /// The file that `backup restore --test` leaves.
    #[must_use]
    pub fn test_copy_marker(&self) -> PathBuf {
        self.0.join("test-copy")
    }

    /// In doubt it is one, since a copy must never act for its realm.
    #[must_use]
    pub fn is_test_copy(&self) -> bool {
        self.test_copy_marker().try_exists().unwrap_or(true)
    }

    /// Private keys and certificates.
    #[must_use]
    pub fn keys_dir(&self) -> PathBuf {
        self.0.join("keys")
    }

    /// The Raft log, the state and the snapshots.
    #[must_use]
    pub fn store_dir(&self) -> PathBuf {
        self.0.join("store")
    }

    /// The embedded history store. Only nodes that hold keys have one.
    #[must_use]
    pub fn history_file(&self) -> PathBuf {
        self.0.join("history").join("history.sqlite")
    }

    /// The kept parts of a state that diverged.
    #[must_use]
    pub fn evidence_dir(&self) -> PathBuf {
        self.0.join("evidence")
    }

    /// The reports of drills with `--live`.
    #[must_use]
    pub fn drills_dir(&self) -> PathBuf {
        self.0.join("drills")
    }

    /// The data that a recovery found when it began this epoch.
    #[must_use]
    pub fn pre_recovery_dir(&self, epoch: u32) -> PathBuf {
        self.0.join(format!("before-recovery-{epoch}"))
    }

    /// The socket for the command line.
    #[must_use]
    pub fn socket_path(&self) -> PathBuf {
        self.0.join("admin.sock")
    }

    /// The process id of the running node.
    #[must_use]
    pub fn pid_file(&self) -> PathBuf {
        self.0.join("node.pid")
    }
}
