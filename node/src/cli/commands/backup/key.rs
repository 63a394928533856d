//! `backup key`: hands out the private key for scheduled backups, and deletes it from the node once the operator shows a copy.

use crate::background::backup::key_routes::{CONFIRM_PATH, EXPORT_PATH};
use crate::background::backup::{is_inside, resolve_folder};
use crate::cli::args::BackupKeyCommand;
use crate::cli::client::LocalClient;
use crate::cli::commands::backup_warning::LOCAL_STATUS_PATH;
use crate::cli::commands::{CliError, data_dir, eprint_line, print_note, print_result, secret_input};
use crate::host::data_dir::DataDir;
use crate::host::secret_file;
use crate::keys::sealed_file::{Recipient, RecipientSecret};
use passquorum_domain::state::backups::BackupStatus;
use secrecy::ExposeSecret as _;
use serde_json::json;
use std::path::Path;
use zeroize::Zeroizing;

const NEXT_STEP: &str = "keep the key off this host and apart from the backups, for example in a password manager. Then delete the node's copy with: passquorum backup key confirm";

pub(super) async fn run(command: BackupKeyCommand) -> Result<(), CliError> {
    let (BackupKeyCommand::Export { output, file } | BackupKeyCommand::Confirm { output, file }) = &command;
    let data = data_dir(&output.local.dir)?;
    let client = LocalClient::new(data.clone());
    if file != Path::new("-") {
        check_place(&client, &data, file).await?;
    }
    match command {
        BackupKeyCommand::Export { .. } => export(&client, file, output.json).await,
        BackupKeyCommand::Confirm { .. } => confirm(&client, file, output.json).await,
    }
}

/// A key in the data directory is lost with the node, and one beside the backups opens them for every reader of the folder.
async fn check_place(client: &LocalClient, data: &DataDir, file: &Path) -> Result<(), CliError> {
    let status: BackupStatus = client.get(LOCAL_STATUS_PATH).await?;
    let scheduled = status.schedule.map(|schedule| schedule.folder).unwrap_or_default();
    let file = std::path::absolute(file)?;
    let folders =
        [data.path().to_owned(), resolve_folder("", data.path()), resolve_folder(&scheduled, data.path())];
    match folders.iter().find(|folder| is_inside(&file, folder).unwrap_or(false)) {
        Some(folder) => Err(CliError::usage(format!(
            "{} is in {}; keep the key outside the data directory and the backup folder",
            file.display(),
            folder.display()
        ))),
        None => Ok(()),
    }
}

async fn export(client: &LocalClient, file: &Path, as_json: bool) -> Result<(), CliError> {
    if file != Path::new("-") && file.exists() {
        return Err(CliError::usage(format!("{} already exists; choose another name", file.display())));
    }
    let answer: Result<String, String> = client.post(EXPORT_PATH, &json!({})).await?;
    let key = Zeroizing::new(answer.map_err(CliError::failed)?);
    if file == Path::new("-") {
        print_result(as_json, &json!({ "key": key.trim_end() }), key.trim_end())?;
    } else {
        secret_file::write(file, key.as_bytes())?;
        print_result(
            as_json,
            &json!({ "path": file.to_string_lossy() }),
            &format!("written to {}", file.display()),
        )?;
    }
    eprint_line(&format!("{NEXT_STEP} {}", file.display()));
    Ok(())
}

async fn confirm(client: &LocalClient, file: &Path, as_json: bool) -> Result<(), CliError> {
    let text = secret_input::read_from(file, "Your copy of the key, then Enter (it is not shown):")?;
    let Some(RecipientSecret::Key(key)) = RecipientSecret::from_key_text(text.expose_secret()) else {
        return Err(CliError::usage(
            "this is no private key for backups, which looks like pqk1.…; nothing was deleted",
        ));
    };
    let answer: Result<(), String> = client.post(CONFIRM_PATH, &json!(Recipient::from_key(&key))).await?;
    answer.map_err(CliError::failed)?;
    print_result(
        as_json,
        &json!({ "confirmed": true }),
        "your copy is the right key, and the node no longer has it; without your copy, its backups cannot be restored",
    )?;
    if file != Path::new("-") {
        print_note(as_json, &format!("move {} off this host, if it is still here", file.display()))?;
    }
    Ok(())
}
