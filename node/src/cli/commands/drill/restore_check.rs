//! The live drill that restores a backup of the real realm into a temporary folder and compares the two. No node is
//! started from it: that node would act as the realm's leader and write to the domain.

use super::journal::DrillJournal;
use super::load::LoadGenerator;
use super::{drill_error, run_cli_for_node};
use crate::background::backup::Backup;
use crate::cli::args::OpenArgs;
use crate::cli::client::LocalClient;
use crate::cli::commands::{CliError, open_file};
use crate::host::data_dir::DataDir;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::state::audit::verify_chain;
use passquorum_domain::state::label::LabelKey;
use passquorum_domain::state::{CellKey, RealmState};
use passquorum_raft::recover_state;
use std::fs::DirBuilder;
use std::io;
use std::os::unix::fs::{DirBuilderExt as _, MetadataExt as _};
use std::path::{Path, PathBuf};
use tokio::time::Instant;

/// Nothing listens on these addresses, because the restored node is not started.
const UNUSED_ADDRESS_ARGS: [&str; 4] = ["--site-address", "127.0.0.1:1", "--cluster-address", "127.0.0.1:1"];

/// A file system in memory.
const TMPFS_DIR: &str = "/dev/shm";

/// A folder that only this user can read, since it holds the realm and its key. Dropping it deletes the folder.
struct PrivateTempDir(PathBuf);

impl PrivateTempDir {
    fn create(data: &DataDir) -> Result<Self, CliError> {
        let folder = Self::path_for(data)?;
        let result = (|| {
            if folder.exists() {
                std::fs::remove_dir_all(&folder)?;
            }
            // `create` fails if another process has just made the folder.
            DirBuilder::new().mode(0o700).create(&folder)
        })();
        result.map_err(|error| drill_error(format!("{}: {error}", folder.display())))?;
        Ok(Self(folder))
    }

    /// In memory if the host has such a file system. The place depends only on the data directory, so that a drill
    /// finds and deletes what a killed one has left.
    fn path_for(data: &DataDir) -> io::Result<PathBuf> {
        if Path::new(TMPFS_DIR).is_dir() {
            let metadata = data.path().metadata()?;
            return Ok(Path::new(TMPFS_DIR).join(format!(
                "passquorum-rehearsal-{}-{}",
                metadata.dev(),
                metadata.ino()
            )));
        }
        Ok(data.drills_dir().join("rehearsal"))
    }

    fn file_path(&self, name: &str) -> String {
        self.0.join(name).display().to_string()
    }
}

impl Drop for PrivateTempDir {
    fn drop(&mut self) {
        if let Err(error) = std::fs::remove_dir_all(&self.0) {
            tracing::warn!(folder = %self.0.display(), %error, "could not remove the rehearsal's folder; remove it yourself");
        }
    }
}

pub(super) async fn restore_and_compare(
    client: &LocalClient,
    data: &DataDir,
    load: &LoadGenerator,
    journal: &mut DrillJournal,
) -> Result<(), CliError> {
    let scratch = PrivateTempDir::create(data)?;
    let file = scratch.file_path("realm.backup");
    let key = scratch.file_path("key");
    let node = scratch.file_path("node");
    let recipient = run_cli(&["backup", "keygen", &key]).await?;
    let written = load.acknowledged_keys();
    let started_at = Instant::now();
    run_cli_for_node(
        data.path(),
        &["backup", &file, "--recipient", &recipient, "--temporary", "--no-history"],
    )
    .await?;
    journal.record_duration("backup_ms", started_at.elapsed());
    journal.record_metric("backup_bytes", std::fs::metadata(&file)?.len());
    journal.log_event("a backup is taken");

    let started_at = Instant::now();
    let restore = [
        ["backup", "restore", &file, "--test", "--key", &key, "--name", "rehearsal"].as_slice(),
        &UNUSED_ADDRESS_ARGS,
    ]
    .concat();
    run_cli_for_node(Path::new(&node), &restore).await?;
    let restored = recover_state(&DataDir::new(Path::new(&node)).store_dir()).await?;
    journal.record_duration("restore_ms", started_at.elapsed());
    journal.log_event("the backup is restored beside the realm");

    let open_args = OpenArgs { key: Some(key.into()), passphrase_file: None };
    let (sealed, wrap_key) = open_file::open(Path::new(&file), &open_args)?;
    let backup =
        Backup::read(sealed, &wrap_key).map_err(|error| open_file::file_error(Path::new(&file), &error))?;
    compare_with_backup(&backup.state, &restored.state, journal);
    compare_with_realm(client, &restored.state, journal).await?;
    let missing =
        written.iter().filter(|key| !has_label(&restored.state, &load.settings.label(**key))).count();
    journal.record_metric("labels_compared", written.len() as u64);
    if missing > 0 {
        journal.add_violation(format!(
            "the backup lacks {missing} writes that were acknowledged before it began"
        ));
    }
    journal.log_event("the restored backup is compared with the realm");
    Ok(())
}

async fn run_cli(arguments: &[&str]) -> Result<String, CliError> {
    let output = tokio::process::Command::new(std::env::current_exe()?)
        .args(arguments)
        .kill_on_drop(true)
        .output()
        .await?;
    if !output.status.success() {
        return Err(drill_error(String::from_utf8_lossy(&output.stderr).trim().to_owned()));
    }
    Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

fn has_label(state: &RealmState, label: &str) -> bool {
    LabelKey::parse(label).is_ok_and(|key| state.label(&key).is_some())
}

fn compare_with_backup(backup: &RealmState, restored: &RealmState, journal: &mut DrillJournal) {
    let keys: Vec<CellKey> =
        backup.cell_keys().filter(|key| backup.survives_restore(key, restored)).collect();
    let mismatches = keys.iter().filter(|key| backup.cell(key) != restored.cell(key)).count();
    journal.record_metric("cells_compared", keys.len() as u64);
    if mismatches > 0 {
        journal.add_violation(format!("{mismatches} restored values differ from the backup"));
    }
    if let Err(record) = verify_chain(restored.audit()) {
        journal.add_violation(format!("the audit chain is broken at record {record}"));
    }
}

async fn compare_with_realm(
    client: &LocalClient,
    restored: &RealmState,
    journal: &mut DrillJournal,
) -> Result<(), CliError> {
    let Some(config) = restored.config() else {
        journal.add_violation("the restored backup has no configuration");
        return Ok(());
    };
    let path = format!("/api/v1/config/revisions/{}", config.revision);
    let live_config: RealmConfig = client.get(&path).await?;
    if live_config != **config {
        journal.add_violation(format!("configuration revision {} differs from the realm's", config.revision));
    }
    Ok(())
}
