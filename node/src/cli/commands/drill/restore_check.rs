//! The live drill that restores a backup of the real realm into a temporary folder and compares the two. No node is
//! started from it: that node would act as the realm's leader and write to the domain.

use super::journal::DrillJournal;
use super::load::LoadGenerator;
use super::{failed, own_command};
use crate::background::backup::Backup;
use crate::cli::args::OpenArgs;
use crate::cli::client::LocalClient;
use crate::cli::commands::{CliError, open_file};
use crate::host::data_dir::DataDir;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::state::audit::verify_chain;
use passquorum_domain::state::label::LabelKey;
use passquorum_domain::state::{CellKey, RealmState};
use passquorum_raft::survey;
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
    fn make(data: &DataDir) -> Result<Self, CliError> {
        let folder = Self::place(data)?;
        let made = (|| {
            if folder.exists() {
                std::fs::remove_dir_all(&folder)?;
            }
            // `create` fails if another process has just made the folder.
            DirBuilder::new().mode(0o700).create(&folder)
        })();
        made.map_err(|error| failed(format!("{}: {error}", folder.display())))?;
        Ok(Self(folder))
    }

    /// In memory if the host has such a file system. The place depends only on the data directory, so that a drill
    /// finds and deletes what a killed one has left.
    fn place(data: &DataDir) -> io::Result<PathBuf> {
        if Path::new(TMPFS_DIR).is_dir() {
            let own = data.path().metadata()?;
            return Ok(Path::new(TMPFS_DIR).join(format!(
                "passquorum-rehearsal-{}-{}",
                own.dev(),
                own.ino()
            )));
        }
        DataDir::at(&data.drills()).create()?;
        Ok(data.drills().join("rehearsal"))
    }

    fn text(&self, name: &str) -> String {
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

pub(super) async fn restore(
    client: &LocalClient,
    data: &DataDir,
    load: &LoadGenerator,
    journal: &mut DrillJournal,
) -> Result<(), CliError> {
    let scratch = PrivateTempDir::make(data)?;
    let file = scratch.text("realm.backup");
    let key = scratch.text("key");
    let node = scratch.text("node");
    let recipient = own_command_of(&["backup", "keygen", &key]).await?;
    let written = load.acknowledged_keys();
    let begun = Instant::now();
    own_command(data.path(), &["backup", &file, "--recipient", &recipient]).await?;
    journal.measure_time("backup_ms", begun.elapsed());
    journal.measure("backup_bytes", std::fs::metadata(&file)?.len());
    journal.note("a backup is taken");

    let begun = Instant::now();
    let restore =
        [["restore", &file, "--key", &key, "--name", "rehearsal"].as_slice(), &UNUSED_ADDRESS_ARGS].concat();
    own_command(Path::new(&node), &restore).await?;
    let restored = survey(&DataDir::at(Path::new(&node)).store()).await?;
    journal.measure_time("restore_ms", begun.elapsed());
    journal.note("the backup is restored beside the realm");

    let opened = OpenArgs { key: Some(key.into()), passphrase_file: None };
    let (sealed, opener) = open_file::open(Path::new(&file), &opened)?;
    let backup = Backup::read(sealed, &opener).map_err(|error| open_file::named(Path::new(&file), &error))?;
    compare_with_backup(&backup.state, &restored.state, journal);
    compare_with_realm(client, &restored.state, journal).await?;
    let missing = written.iter().filter(|key| !has(&restored.state, &load.pace.label(**key))).count();
    journal.measure("labels_compared", written.len() as u64);
    if missing > 0 {
        journal.fault(format!("the backup lacks {missing} writes that were acknowledged before it began"));
    }
    journal.note("the restored backup is compared with the realm");
    Ok(())
}

async fn own_command_of(arguments: &[&str]) -> Result<String, CliError> {
    let ran = tokio::process::Command::new(std::env::current_exe()?)
        .args(arguments)
        .kill_on_drop(true)
        .output()
        .await?;
    if !ran.status.success() {
        return Err(failed(String::from_utf8_lossy(&ran.stderr).trim().to_owned()));
    }
    Ok(String::from_utf8_lossy(&ran.stdout).trim().to_owned())
}

fn has(state: &RealmState, label: &str) -> bool {
    LabelKey::parse(label).is_ok_and(|key| state.label(&key).is_some())
}

/// Whether restoring, which starts a new epoch, leaves such a cell unchanged.
fn stays(key: &CellKey) -> bool {
    matches!(
        key,
        CellKey::Config
            | CellKey::Counter(_)
            | CellKey::Ticket(_)
            | CellKey::Label(_)
            | CellKey::Audit(_)
            | CellKey::Revision(_)
    )
}

fn compare_with_backup(backup: &RealmState, restored: &RealmState, journal: &mut DrillJournal) {
    let keys: Vec<CellKey> = backup.cell_keys().filter(stays).collect();
    let differ = keys.iter().filter(|key| backup.cell(key) != restored.cell(key)).count();
    journal.measure("cells_compared", keys.len() as u64);
    if differ > 0 {
        journal.fault(format!("{differ} restored values differ from the backup"));
    }
    if let Err(record) = verify_chain(restored.audit()) {
        journal.fault(format!("the audit chain is broken at record {record}"));
    }
}

async fn compare_with_realm(
    client: &LocalClient,
    restored: &RealmState,
    journal: &mut DrillJournal,
) -> Result<(), CliError> {
    let Some(config) = restored.config() else {
        journal.fault("the restored backup has no configuration");
        return Ok(());
    };
    let path = format!("/api/v1/config/revisions/{}", config.revision);
    let living: RealmConfig = client.get(&path).await?;
    if living != **config {
        journal.fault(format!("configuration revision {} differs from the realm's", config.revision));
    }
    Ok(())
}
