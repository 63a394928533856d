//! `backup`: makes a backup through the API of a running node, checks a backup, and makes keys.
//!
//! The node encrypts the backup. The command writes it to a temporary name, reads it back if it has the key, and then
//! renames it.

mod key;
mod schedule;

use super::{CliError, CliExitCode, data_dir, eprint_line, open_file, print_line};
use crate::background::backup::Backup;
use crate::cli::args::{BackupArgs, BackupCommand, BackupScheduleCommand, KeygenArgs, SealArgs, VerifyArgs};
use crate::cli::client::{ClientError, LocalClient};
use crate::host::env::SystemEntropy;
use crate::host::secret_file::{self, NewSecretFile};
use crate::keys::keyring::WrapKey;
use crate::keys::sealed_file::{Recipient, SealedFile, SealedFileHeader, key_text};
use data_encoding::HEXLOWER;
use http::Method;
use passquorum_domain::state::audit::verify_chain;
use passquorum_domain::state::backups::{BackupStatus, BackupSummary, add_recipient_checksum};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::utc;
use serde_json::{Value, json};
use std::io::{BufReader, Write as _};
use std::path::Path;

pub(super) async fn run(args: BackupArgs) -> Result<(), CliError> {
    match args.command {
        Some(BackupCommand::List(output)) => schedule::run(BackupScheduleCommand::Show(output)).await,
        Some(BackupCommand::Verify(args)) => verify(&args),
        Some(BackupCommand::Restore(args)) => super::restore::run(*args).await,
        Some(BackupCommand::Key(command)) => key::run(command).await,
        Some(BackupCommand::Keygen(args)) => keygen(&args),
        Some(BackupCommand::Schedule(command)) => schedule::run(command).await,
        None => match &args.file {
            Some(file) => create_backup(&args, file).await,
            None => Err(CliError::usage("name a file")),
        },
    }
}

async fn create_backup(args: &BackupArgs, file: &Path) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&args.output.local.dir)?);
    let before = client.get::<BackupStatus>(schedule::API_PATH).await;
    let history = args.history.choice().unwrap_or(true);
    let saved = download_sealed(&client, "/api/v1/backups", file, &args.seal, Some(history)).await?;
    let verified = match &saved.key {
        Some(key) => {
            let sealed = SealedFile::read(BufReader::new(saved.file.reader()?));
            let result = sealed.and_then(|sealed| Backup::verify(sealed, key));
            Some(result.map_err(|error| open_file::file_error(file, &error))?)
        }
        None => None,
    };
    let bytes = saved.file.as_file().metadata()?.len();
    let path = std::path::absolute(file)?.display().to_string();
    saved.file.persist()?;
    let completed =
        before.map(|status| BackupSummary { path, bytes, history: saved.has_history, keys: status.keys });
    if !args.temporary {
        record_completion(&client, completed).await;
    }
    let summary = summary_json(&saved.header, verified.as_ref());
    if args.output.json {
        return print_line(&summary.to_string());
    }
    print_line(&format!("written to {}: {}", file.display(), format_header(&saved.header)))?;
    match verified {
        Some(_) => print_line("the file was read back and is complete"),
        None => print_line("check the file on the host that has its key: passquorum backup verify"),
    }
}

/// The file is good whether or not the realm learns of it.
async fn record_completion(client: &LocalClient, file: Result<BackupSummary, ClientError>) {
    let result = match file.map(|file| json!(file).to_string().into_bytes()) {
        Ok(body) => client.send(Method::POST, "/api/v1/backups/completed", &[], body).await,
        Err(error) => Err(error),
    };
    match result {
        Ok(_) => {}
        // A realm below the floor can be backed up, but cannot record it.
        Err(ClientError::Refused(problem)) if problem.code == ErrorCode::UpgradeUnfinished.as_str() => {}
        Err(error) => eprint_line(&format!("warning: the realm has not recorded this backup: {error}")),
    }
}

/// A sealed file from the node that does not have its final name yet.
pub(super) struct DownloadedFile {
    pub(super) file: NewSecretFile,
    pub(super) header: SealedFileHeader,
    /// The key that opens it, if this command knows it.
    pub(super) key: Option<WrapKey>,
    has_history: bool,
}

/// Requests a sealed file from the node and saves it. Only a backup has a choice of `history`.
pub(super) async fn download_sealed(
    client: &LocalClient,
    path: &str,
    file: &Path,
    seal: &SealArgs,
    mut history: Option<bool>,
) -> Result<DownloadedFile, CliError> {
    if file.exists() {
        return Err(CliError::usage(format!("{} already exists; choose another name", file.display())));
    }
    let target = open_file::choose_recipient(seal)?;
    let recipient = target.recipient.to_string();
    let saved = 'attempts: loop {
        let body = match history {
            Some(history) => json!({ "recipient": recipient, "history": history }),
            None => json!({ "recipient": recipient }),
        };
        let mut download = client.stream_post(path, &body).await?;
        if let Some(warning) = download.header("passquorum-warning") {
            eprint_line(&format!("warning: {warning}"));
            history = history.and(Some(false));
        }
        let mut saved = NewSecretFile::create(file)?;
        loop {
            match download.next_chunk().await {
                Ok(Some(chunk)) => saved.write_all(&chunk)?,
                Ok(None) => break 'attempts saved,
                // The node can find the history damaged only when it gets there.
                Err(error) if history == Some(true) => {
                    eprint_line(&format!(
                        "warning: the backup broke off ({error}), and is taken again without the history; see passquorum history status"
                    ));
                    history = Some(false);
                    break;
                }
                Err(error) => return Err(error.into()),
            }
        }
    };
    let header = SealedFile::read(BufReader::new(saved.reader()?));
    let header = header.map_err(|error| open_file::file_error(file, &error))?.header().clone();
    target.print_generated_passphrase();
    Ok(DownloadedFile { file: saved, header, key: target.key, has_history: history == Some(true) })
}

fn verify(args: &VerifyArgs) -> Result<(), CliError> {
    let (file, key) = open_file::open(&args.file, &args.open)?;
    let backup = Backup::verify(file, &key).map_err(|error| open_file::file_error(&args.file, &error))?;
    let chain = verify_chain(backup.state.audit());
    if args.json {
        print_line(&summary_json(&backup.header, Some(&backup)).to_string())?;
    } else {
        print_line(&format!("{} is complete: {}", args.file.display(), format_header(&backup.header)))?;
        print_line(&format!(
            "realm {}, {}",
            backup.header.realm,
            super::escape_controls(&backup.manifest.realm_name)
        ))?;
        let policies = backup.state.config().map_or(0, |config| config.policies.len());
        let methods = backup.manifest.sections.get("credentials").map_or(0, |section| section.records);
        print_line(&format!("policies: {policies}, registered methods: {methods}"))?;
        if args.verbose {
            let SealedFileHeader { epoch, term, index, .. } = &backup.header;
            print_line(&format!("log index {index} in term {term}, epoch {epoch}"))?;
            for (name, section) in &backup.manifest.sections {
                print_line(&format!("{:>10} {name}", section.records))?;
            }
        }
    }
    chain.map_err(|record| CliError {
        exit: CliExitCode::Failed,
        message: format!("its audit chain is broken at record {record}"),
    })
}

fn format_header(header: &SealedFileHeader) -> String {
    let SealedFileHeader { contents, program, at, .. } = header;
    let at = utc::strftime(*at, "%Y-%m-%dT%H:%M:%S%.fZ").unwrap_or_else(|| "1970-01-01T00:00:00Z".to_owned());
    format!("{contents} of {at}, by passquorum {program}")
}

fn summary_json(header: &SealedFileHeader, backup: Option<&Backup>) -> Value {
    let mut summary = json!({
        "realm": header.realm,
        "epoch": header.epoch,
        "term": header.term,
        "index": header.index,
        "at_ms": header.at.0,
        "program": super::escape_controls(&header.program),
        "recipient": header.recipient.to_string(),
        "read_back": backup.is_some(),
    });
    if let (Some(backup), Some(summary)) = (backup, summary.as_object_mut()) {
        let sections = backup.manifest.sections.iter().map(|(name, section)| {
            let sha256 = HEXLOWER.encode(&section.sha256);
            let section = json!({ "records": section.records, "bytes": section.bytes, "sha256": sha256 });
            (name.clone(), section)
        });
        summary.insert("realm_name".to_owned(), json!(backup.manifest.realm_name));
        summary.insert("sections".to_owned(), Value::Object(sections.collect()));
    }
    summary
}

fn keygen(args: &KeygenArgs) -> Result<(), CliError> {
    if args.file.exists() {
        return Err(CliError::usage(format!("{} already exists; choose another name", args.file.display())));
    }
    let key = WrapKey::generate(&SystemEntropy);
    secret_file::write(&args.file, key_text(&key).as_bytes())?;
    let recipient = add_recipient_checksum(&Recipient::from_key(&key).to_string());
    super::print_result(args.json, &json!({ "recipient": recipient }), &recipient)
}
