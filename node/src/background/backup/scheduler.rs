//! Takes this node's scheduled backups, and reports how each ended. The state says when one is due, so a node that
//! stops midway begins again at its next start.

use super::folder::BackupFolder;
use super::source::RealmBackups;
use crate::background::extensions::NodeExtensions;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::backups::{
    BackupChange, BackupKeys, BackupSchedule, BackupStatus, BackupSummary,
};
use passquorum_domain::state::command::Action;
use passquorum_sites_engine::ports::Ports;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep};

const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// These bridge an election, a manual backup or the arrival of a new key.
const RETRY_DELAYS_SECONDS: [u64; 3] = [1, 5, 30];

pub(crate) struct BackupScheduler {
    pub(crate) ports: Ports,
    pub(crate) source: Arc<RealmBackups>,
    pub(crate) extensions: Arc<NodeExtensions>,
    pub(crate) data_dir: PathBuf,
}

/// A verified file, and what went wrong afterwards.
struct SavedBackup {
    file: BackupSummary,
    failure: Option<String>,
}

impl BackupScheduler {
    pub(crate) async fn run(self) {
        loop {
            let BackupStatus { schedule, round, keys, .. } = self.wait_for_turn().await;
            if let Some(schedule) = schedule {
                let result = self.take_backup(&schedule, keys).await;
                self.report(round, result).await;
            }
        }
    }

    async fn wait_for_turn(&self) -> BackupStatus {
        let node = self.ports.consensus.node_id();
        let mut due_since = Instant::now();
        loop {
            sleep(POLL_INTERVAL).await;
            let Some(delay) = self.local_status().turn_delay(node, self.ports.now()) else {
                due_since = Instant::now();
                continue;
            };
            if due_since.elapsed() < Duration::from_millis(delay.0) {
                continue;
            }
            // This node may be behind, and know a former recipient.
            let Ok(state) = self.ports.current_state().await else { continue };
            let status = state.backup_status();
            if status.turn_delay(node, self.ports.now()).is_some() {
                return status;
            }
        }
    }

    fn local_status(&self) -> BackupStatus {
        self.ports.consensus.local_state().backup_status()
    }

    async fn take_backup(&self, schedule: &BackupSchedule, keys: BackupKeys) -> Result<SavedBackup, String> {
        let folder = BackupFolder::new(Path::new(&schedule.folder), self.ports.consensus.node_id());
        let write_error = |error: io::Error| format!("cannot write a backup to {}: {error}", schedule.folder);
        let data_dir = self.data_dir.clone();
        run_blocking(&folder, move |folder| folder.prepare(&data_dir)).await.map_err(write_error)?;

        let job = retry(|| self.source.prepare(Actor::Realm, &schedule.recipient, schedule.history)).await;
        let job = job.map_err(|error| error.to_string())?;
        // A former recipient must get no key that is newer than its removal.
        if self.local_status().schedule.is_none_or(|present| present.recipient != schedule.recipient) {
            return Err("the schedule changed while the backup began".to_owned());
        }
        let header = job.header.clone();
        let path = folder.file_path(&header);
        let owner = Arc::new(());
        let weak_owner = Arc::downgrade(&owner);
        let bytes =
            run_blocking(&folder, move |folder| folder.add(job, &weak_owner)).await.map_err(write_error)?;

        let keep = schedule.keep;
        let pruned = run_blocking(&folder, move |folder| folder.prune(&header, keep)).await;
        let mut failure =
            pruned.err().map(|error| format!("cannot delete old backups in {}: {error}", schedule.folder));
        if let Some(name) = &schedule.command
            && let Err(cause) = self.extensions.run_backup_command(name, &path).await
        {
            failure = Some(format!("the file is complete, but the command {name} failed: {cause}"));
        }
        let file = BackupSummary { path: path.display().to_string(), bytes, history: schedule.history, keys };
        Ok(SavedBackup { file, failure })
    }

    async fn report(&self, round: u64, result: Result<SavedBackup, String>) {
        let file = result.as_ref().ok().map(|saved| saved.file.clone());
        let shorten = |text: String| text.chars().take(BackupChange::MAX_TEXT_BYTES / 4).collect::<String>();
        let failure = result.map_or_else(Some, |saved| saved.failure).map(shorten);
        if let Some(cause) = &failure {
            tracing::error!(%cause, "a scheduled backup failed");
        }
        let note = failure.as_ref().or(file.as_ref().map(|file| &file.path));
        let detail = note.and_then(|note| self.ports.seal_detail(note).ok());
        let node = self.ports.consensus.node_id();
        let action = Action::Backup(BackupChange::Scheduled { node, round, file, failure });
        let commit = || self.ports.commit_with_detail(Actor::Realm, action.clone(), detail.clone());
        if let Err(error) = retry(commit).await {
            tracing::warn!(%error, "the realm has not recorded this node's backup, so it stays due");
        }
    }
}

async fn retry<T, E, F: Future<Output = Result<T, E>>>(attempt: impl Fn() -> F) -> Result<T, E> {
    for seconds in RETRY_DELAYS_SECONDS {
        if let Ok(value) = attempt().await {
            return Ok(value);
        }
        sleep(Duration::from_secs(seconds)).await;
    }
    attempt().await
}

async fn run_blocking<T: Send + 'static>(
    folder: &BackupFolder,
    work: impl FnOnce(BackupFolder) -> io::Result<T> + Send + 'static,
) -> io::Result<T> {
    let folder = folder.clone();
    tokio::task::spawn_blocking(move || work(folder)).await.map_err(io::Error::other)?
}
