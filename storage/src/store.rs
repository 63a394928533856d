//! Opens the data directory of a member.
//!
//! ```text
//! LOCK         held while a process uses the directory
//! FORMAT       the version of everything beside it (see `format`)
//! log/         log and vote in the journal; in sled they are in raft/ (see `engine::disk`)
//! snapshots/   the newest snapshot of the applied state
//! ```

#[cfg(feature = "testing")]
mod memory;

#[cfg(feature = "testing")]
pub use memory::MemoryDisk;

use std::fs::{DirBuilder, File, TryLockError};
use std::os::unix::fs::DirBuilderExt;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use crate::RaftConfig;
use crate::engine::{DiskEngine, EngineKind, journal};
use crate::error::StoreError;
use crate::format::{JOURNAL_FOLDER, StorageFormat, has_log, sync_directory};
use crate::log::LogStore;
use crate::raft_types::{LogId, Membership, StoredMembership, Vote};
use crate::snapshot::SnapshotStore;
use crate::state::{PublishedState, StateStore};
use crate::state_machine::StateMachine;
use openraft::storage::RaftLogStorage as _;

/// How long to wait until another process releases the lock.
const LOCK_TIMEOUT: Duration = Duration::from_secs(1);

/// The two stores that openraft needs. The directory stays locked until both are dropped.
pub struct RaftStore<C: RaftConfig, M> {
    /// The log and the vote.
    pub log: LogStore<C>,
    /// The applied state and the snapshots.
    pub state: StateStore<C, M>,
}

impl<C, M> RaftStore<C, M>
where
    C: RaftConfig + openraft::RaftTypeConfig<D = M::Command, R = M::Outcome>,
    M: StateMachine,
{
    /// Opens or creates a data directory. Only the owner can access a new one. The log moves to the `preferred`
    /// engine as soon as the directory has format 7.
    ///
    /// # Errors
    /// [`StoreError::Locked`], [`StoreError::FormatTooNew`], [`StoreError::Corrupt`] or [`StoreError::Io`]. Each names
    /// the remedy.
    pub fn open(directory: &Path, preferred: EngineKind) -> Result<Self, StoreError> {
        DirBuilder::new()
            .recursive(true)
            .mode(0o700)
            .create(directory)
            .map_err(StoreError::io("create", directory))?;
        let lock = Arc::new(lock_directory(directory)?);
        let format = Arc::new(StorageFormat::open(directory)?);
        let snapshots = directory.join("snapshots");
        if snapshots.try_exists().map_err(StoreError::io("look for", &snapshots))? && !has_log(directory)? {
            return Err(StoreError::corrupt("log", format!("{} has none", directory.display())));
        }
        let raft = DiskEngine::open(directory, preferred, Arc::clone(&format), lock)?;
        let snapshots = SnapshotStore::open(&snapshots)?;
        sync_directory(directory)?;
        Self::from_parts(LogStore::open_threaded(Arc::new(raft))?, snapshots, format)
    }

    /// Creates a data directory with this state, as if a snapshot had replaced all earlier entries. The first member of
    /// a cluster that replaces another one starts with it. `last` is the last entry in the state, in a term that `node`
    /// leads. The member's first start moves the log to its preferred engine.
    ///
    /// # Errors
    /// [`StoreError::Refused`] if the directory already contains a member; otherwise as [`RaftStore::open`].
    pub async fn create_with_state(
        directory: &Path,
        node: u64,
        last: LogId,
        machine: M,
        membership: Membership,
    ) -> Result<(), StoreError> {
        let store = Self::open(directory, EngineKind::Sled)?;
        if store.log.last_log_id().is_some() || store.state.last_applied().is_some() {
            return Err(StoreError::Refused(format!("{} already contains a member", directory.display())));
        }
        store.fill(node, last, machine, membership).await
    }

    /// Does the same in an empty store that is open.
    ///
    /// # Errors
    /// The disk refuses a write.
    pub async fn fill(
        mut self,
        node: u64,
        last: LogId,
        machine: M,
        membership: Membership,
    ) -> Result<(), StoreError> {
        let membership = StoredMembership::new(Some(last), membership);
        self.state.replace_empty(PublishedState { machine, last_applied: Some(last), membership })?;
        let map_error = |error: std::io::Error| StoreError::Stopped(error.to_string());
        self.log.purge(last).await.map_err(map_error)?;
        // The purge is written before the vote, and becomes durable with it.
        self.log.save_vote(&Vote::new(last.leader_id.term, node)).await.map_err(map_error)
    }

    fn from_parts(
        mut log: LogStore<C>,
        snapshots: SnapshotStore,
        format: Arc<StorageFormat>,
    ) -> Result<Self, StoreError> {
        let state = StateStore::open(snapshots, format, log.watch_durability())?;
        let purged = log.last_purged();
        let applied = state.last_applied();
        // A log is purged only up to its snapshot.
        if purged > applied {
            let detail = format!("the log begins after {purged:?}, which no snapshot covers");
            return Err(StoreError::corrupt("applied state", detail));
        }
        // After a crash between the two writes, the log may end before the snapshot. Its entries can have a later term
        // than the snapshot's last entry. Then openraft would take the log for the newer of the two.
        let ends_before = |applied: &LogId| log.last_log_id().is_none_or(|last| last.index < applied.index);
        if let Some(applied) = applied.filter(ends_before) {
            log.purge_upto(applied)?;
        }
        Ok(Self { log, state })
    }
}

/// Verifies the format and the journal of a data directory, which may be in use. Changes nothing, and returns how many
/// bytes it has read. sled verifies its files only when it opens them.
///
/// # Errors
/// What [`RaftStore::open`] would say of these files.
pub fn verify_log(directory: &Path) -> Result<u64, StoreError> {
    if !has_log(directory)? {
        return Ok(0);
    }
    StorageFormat::open(directory)?;
    let verify = || match EngineKind::detect(directory)? {
        EngineKind::Journal => journal::verify(&directory.join(JOURNAL_FOLDER)),
        EngineKind::Sled => Ok(0),
    };
    // A read can meet a marker that is half written, or the move to another engine.
    verify().or_else(|_| verify())
}

/// Locks the data directory. Waits a moment for a holder that will soon release the lock: a process that is ending, or
/// a child process that has not started its own program yet and still shares this one's open files.
#[expect(clippy::disallowed_methods, reason = "a real disk is opened once, before anything runs beside it")]
fn lock_directory(directory: &Path) -> Result<File, StoreError> {
    let path = directory.join("LOCK");
    let file = File::options()
        .create(true)
        .truncate(false)
        .write(true)
        .open(&path)
        .map_err(StoreError::io("open", &path))?;
    let deadline = Instant::now() + LOCK_TIMEOUT;
    loop {
        match file.try_lock() {
            Ok(()) => return Ok(file),
            Err(TryLockError::WouldBlock) if Instant::now() < deadline => {
                std::thread::sleep(LOCK_TIMEOUT / 50)
            }
            Err(TryLockError::WouldBlock) => return Err(StoreError::Locked { path: directory.to_owned() }),
            Err(TryLockError::Error(e)) => return Err(StoreError::io("lock", &path)(e)),
        }
    }
}
