//! Takes this node's scheduled backups, and reports how each ended. The state says when one is due, so a node that
//! stops midway begins again at its next start.
//!
//! Nodes take turns by waiting a limited time for each other, and each announces only its own backups: with a shared lock
//! or a forged announcement, one site learner could stop them all. Two slow backups may overlap.

use super::folder::BackupFolder;
use super::resolve_folder;
use super::source::{BackupJob, RealmBackups};
use crate::background::extensions::NodeExtensions;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::backups::{
    BackupChange, BackupKeys, BackupSchedule, BackupStatus, BackupSummary,
};
use passquorum_domain::state::command::Action;
use passquorum_sites_engine::configuration::backup_key;
use passquorum_sites_engine::notify::alerts;
use passquorum_sites_engine::ports::Ports;
use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep};

const POLL_INTERVAL: Duration = Duration::from_millis(500);
const KEY_RETRY_DELAY: Duration = Duration::from_secs(30);
/// These bridge an election, a manual backup or the arrival of a new key.
const RETRY_DELAYS_SECONDS: [u64; 3] = [1, 5, 30];
const NEW_KEY_ALERT: &str = "Scheduled backups have a new key, because the node that kept the former one has left the realm before an operator confirmed a copy. The dashboard says how to take the new key off its host.";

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
                let result = self.take_backup(&schedule, &keys).await;
                self.report(round, result).await;
            }
        }
    }

    async fn wait_for_turn(&self) -> BackupStatus {
        let node = self.ports.consensus.node_id();
        let mut due_since = Instant::now();
        loop {
            sleep(POLL_INTERVAL).await;
            let status = self.local_status();
            if status.is_key_lost() {
                self.replace_key().await;
                continue;
            }
            let Some(delay) = status.turn_delay(node, self.ports.now()) else {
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

    /// Otherwise the nodes would go on writing files that no key opens. Only the leader does it, so that one key is created.
    async fn replace_key(&self) {
        let consensus = &self.ports.consensus;
        let is_leader = consensus.status().leader == Some(consensus.node_id());
        if !is_leader
            || !self.ports.current_state().await.is_ok_and(|state| state.backup_status().is_key_lost())
        {
            return;
        }
        let alerts =
            alerts::prepare(&self.ports, alerts::Author::Other(&Actor::Realm), NEW_KEY_ALERT, "").await;
        if let Err(error) = backup_key::create(&self.ports, Actor::Realm, alerts).await {
            tracing::error!(%error, "cannot replace the lost key for backups");
            sleep(KEY_RETRY_DELAY).await;
        }
    }

    fn local_status(&self) -> BackupStatus {
        self.ports.consensus.local_state().backup_status()
    }

    async fn take_backup(&self, schedule: &BackupSchedule, keys: &BackupKeys) -> Result<SavedBackup, String> {
        let parent = resolve_folder(&schedule.folder, &self.data_dir);
        let folder = BackupFolder::new(&parent, self.ports.consensus.node_id());
        let write_error =
            |error: io::Error| format!("cannot write a backup to {}: {error}", parent.display());
        let data_dir = self.data_dir.clone();
        run_blocking(&folder, move |folder| folder.prepare(&data_dir)).await.map_err(write_error)?;

        let mut with_history = schedule.history;
        let mut failure = None;
        let (header, bytes) = loop {
            let job = self.prepare_job(&schedule.recipient, with_history).await?;
            with_history &= job.warning.is_none();
            failure = failure.or_else(|| job.warning.clone());
            let header = job.header.clone();
            let owner = Arc::new(());
            let weak_owner = Arc::downgrade(&owner);
            match run_blocking(&folder, move |folder| folder.add(job, &weak_owner)).await {
                Ok(bytes) => break (header, bytes),
                // The history may be damaged further on, or too large for the disk.
                Err(error) if with_history => {
                    (with_history, failure) = (false, Some(format!("the backup lacks the history: {error}")));
                }
                Err(error) => return Err(write_error(error)),
            }
        };

        let path = folder.file_path(&header);
        let keep = schedule.keep;
        if let Err(error) = run_blocking(&folder, move |folder| folder.prune(&header, keep)).await {
            failure = Some(format!("cannot delete old backups in {}: {error}", parent.display()));
        }
        if let Some(name) = &schedule.command
            && let Err(cause) = self.extensions.run_backup_command(name, &path).await
        {
            failure = Some(format!("the file is complete, but the command {name} failed: {cause}"));
        }
        let file = BackupSummary {
            path: path.display().to_string(),
            bytes,
            history: with_history,
            keys: keys.clone(),
        };
        Ok(SavedBackup { file, failure })
    }

    async fn prepare_job(&self, recipient: &str, with_history: bool) -> Result<BackupJob, String> {
        let prepare = || async {
            if with_history {
                self.source.wait_for_history().await;
            }
            self.source.prepare(Actor::Realm, recipient, with_history).await
        };
        let job = retry(prepare).await.map_err(|error| error.to_string())?;
        // A former recipient must get no key that is newer than its removal.
        if self.local_status().schedule.is_none_or(|present| present.recipient != recipient) {
            return Err("the schedule changed while the backup began".to_owned());
        }
        Ok(job)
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
