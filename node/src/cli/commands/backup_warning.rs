//! Warns before a command lets profiles or computers depend on a key that the backups lack.

use super::{CliError, confirm, data_dir, eprint_line};
use crate::cli::args::OutputArgs;
use crate::cli::client::LocalClient;
use passquorum_domain::state::backups::BackupStatus;
use passquorum_domain::types::ids::NodeId;
use std::io::{IsTerminal as _, stderr, stdin};

/// Reading it needs no majority.
pub(super) const LOCAL_STATUS_PATH: &str = "/api/v1/backups/schedule?consistency=local";

/// The command itself reports a failure.
async fn fetch_status(output: &OutputArgs) -> Option<BackupStatus> {
    LocalClient::new(data_dir(&output.local.dir).ok()?).get(LOCAL_STATUS_PATH).await.ok()
}

/// It asks nothing, since a rotation may be urgent.
pub(super) async fn warn_before_rotation(output: &OutputArgs) {
    if let Some(status) = fetch_status(output).await {
        eprint_line(&format!("warning: {}", status.rotation_warning()));
    }
}

/// Warns only if `removal` succeeds. The status is read first, while it still lists the node.
pub(super) async fn warn_after_removal(
    output: &OutputArgs,
    node: NodeId,
    removal: impl Future<Output = Result<(), CliError>>,
) -> Result<(), CliError> {
    let warning = fetch_status(output).await.and_then(|status| status.removal_warning(node));
    removal.await?;
    if let Some(warning) = warning {
        eprint_line(&format!("warning: {warning}"));
    }
    Ok(())
}

pub(super) async fn warn_before_offline_rotation(output: &OutputArgs) {
    if let Some(status) = fetch_status(output).await {
        eprint_line(&format!("warning: {}", status.offline_rotation_warning()));
    }
}

/// Warns if no backup has the newest key, and asks at a terminal.
pub(super) async fn confirm_without_backup(output: &OutputArgs) -> Result<(), CliError> {
    let Some(status) = fetch_status(output).await else { return Ok(()) };
    let Some(warning) = status.missing_key_warning() else { return Ok(()) };
    eprint_line(&format!("warning: {warning}"));
    if !output.json && stdin().is_terminal() && stderr().is_terminal() {
        confirm::require_name("the key's number", &status.keys.generation.to_string(), "--json")?;
    }
    Ok(())
}
