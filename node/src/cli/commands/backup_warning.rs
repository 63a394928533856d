//! Warns before a command lets profiles or computers depend on a key that the backups lack.

use super::{CliError, confirm, data_dir, eprint_line};
use crate::cli::args::OutputArgs;
use crate::cli::client::LocalClient;
use passquorum_domain::state::backups::BackupStatus;
use passquorum_domain::types::ids::NodeId;
use std::io::{IsTerminal as _, stderr, stdin};

/// Reading it needs no majority.
pub(super) const LOCAL_STATUS_PATH: &str = "/api/v1/backups/schedule?consistency=local";

/// A node of an earlier release has none. The command itself reports other failures.
async fn fetch_status(output: &OutputArgs) -> Option<BackupStatus> {
    LocalClient::new(data_dir(&output.local.dir).ok()?).get(LOCAL_STATUS_PATH).await.ok()
}

/// It asks nothing, since a rotation may be urgent.
pub(super) async fn warn_before_rotation(output: &OutputArgs) {
    if let Some(status) = fetch_status(output).await {
        print_new_key_warning(&status);
    }
}

/// The removal of a node that holds keys starts a rotation.
pub(super) async fn warn_before_removal(output: &OutputArgs, node: NodeId) {
    if let Some(status) = fetch_status(output).await
        && status.nodes.iter().any(|holder| holder.node == node)
    {
        print_new_key_warning(&status);
    }
}

pub(super) async fn warn_before_offline_rotation(output: &OutputArgs) {
    if let Some(status) = fetch_status(output).await {
        let next = describe_next_backup(&status);
        eprint_line(&format!(
            "warning: earlier backups cannot answer the computers that take the new key. {next}"
        ));
    }
}

fn describe_next_backup(status: &BackupStatus) -> &'static str {
    match status.schedule {
        Some(_) => "The nodes then take new backups; see: passquorum backup schedule show",
        None => "Take a new backup afterwards: passquorum backup FILE",
    }
}

fn print_new_key_warning(status: &BackupStatus) {
    let next = describe_next_backup(status);
    eprint_line(&format!(
        "warning: this leads to a new data key. Earlier backups cannot decrypt the security questions that are saved with it. {next}"
    ));
}

/// Warns if no backup has the newest key, and asks at a terminal. Every backup has the first key.
pub(super) async fn confirm_without_backup(output: &OutputArgs) -> Result<(), CliError> {
    let Some(status) = fetch_status(output).await else { return Ok(()) };
    let generation = status.keys.generation;
    if generation <= 1 || status.last_with_newest_key().is_some() {
        return Ok(());
    }
    eprint_line(&format!(
        "warning: no backup with data key {generation} is recorded. Restoring an older backup loses the security questions of all migrated profiles. {}",
        status.remedy()
    ));
    if !output.json && stdin().is_terminal() && stderr().is_terminal() {
        confirm::require_name("the key's number", &generation.to_string(), "--json")?;
    }
    Ok(())
}
