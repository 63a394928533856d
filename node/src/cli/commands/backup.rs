//! `backup`: makes a backup through the API of a running node, checks a backup, and makes keys.
//!
//! The node encrypts the backup. The command writes it to a temporary name, reads it back if it has the key, and then
//! renames it.

use super::{CliError, CliExitCode, answer, data_dir, open_file};
use crate::background::backup::Backup;
use crate::cli::args::{BackupArgs, BackupCommand, KeygenArgs, SealArgs, VerifyArgs};
use crate::cli::client::LocalClient;
use crate::host::env::SystemEntropy;
use crate::host::secret_file::{self, NewSecretFile};
use crate::keys::keyring::WrapKey;
use crate::keys::sealed_file::{Recipient, SealedFile, SealedFileHeader, key_text};
use data_encoding::HEXLOWER;
use passquorum_domain::state::audit::verify_chain;
use passquorum_domain::types::utc;
use serde_json::{Value, json};
use std::io::{BufReader, Write as _};
use std::path::Path;

pub(super) async fn run(args: BackupArgs) -> Result<(), CliError> {
    match args.command {
        Some(BackupCommand::Verify(args)) => verify(&args),
        Some(BackupCommand::Keygen(args)) => keygen(&args),
        None => match &args.file {
            Some(file) => take(&args, file).await,
            None => Err(CliError::usage("name a file")),
        },
    }
}

async fn take(args: &BackupArgs, file: &Path) -> Result<(), CliError> {
    let client = LocalClient::of(data_dir(&args.output.local.dir)?);
    let saved = save(&client, "/api/v1/backups", file, &args.seal).await?;
    let checked = match &saved.key {
        Some(key) => {
            let written = SealedFile::read(BufReader::new(saved.file.reader()?));
            let read = written.and_then(|written| Backup::check(written, key));
            Some(read.map_err(|error| open_file::named(file, &error))?)
        }
        None => None,
    };
    saved.file.keep()?;
    let described = describe(&saved.header, checked.as_ref());
    if args.output.json {
        return answer(&described.to_string());
    }
    answer(&format!("written to {}: {}", file.display(), headline(&saved.header)))?;
    match checked {
        Some(_) => answer("the file was read back and is complete"),
        None => answer("check the file on the host that has its key: passquorum backup verify"),
    }
}

/// A sealed file from the node that does not have its final name yet.
pub(super) struct DownloadedFile {
    pub(super) file: NewSecretFile,
    pub(super) header: SealedFileHeader,
    /// The key that opens it, if this command knows it.
    pub(super) key: Option<WrapKey>,
}

/// Requests a sealed file from the node and saves it.
pub(super) async fn save(
    client: &LocalClient,
    path: &str,
    file: &Path,
    seal: &SealArgs,
) -> Result<DownloadedFile, CliError> {
    if file.exists() {
        return Err(CliError::usage(format!("{} already exists; choose another name", file.display())));
    }
    let open_file::SealTarget { recipient, key } = open_file::seal(seal)?;
    let mut download = client.stream(path, &json!({ "recipient": recipient.to_string() })).await?;
    let mut saved = NewSecretFile::create(file)?;
    while let Some(piece) = download.piece().await? {
        saved.write_all(&piece)?;
    }
    let header = SealedFile::read(BufReader::new(saved.reader()?));
    let header = header.map_err(|error| open_file::named(file, &error))?.header().clone();
    Ok(DownloadedFile { file: saved, header, key })
}

fn verify(args: &VerifyArgs) -> Result<(), CliError> {
    let (file, key) = open_file::open(&args.file, &args.open)?;
    let backup = Backup::check(file, &key).map_err(|error| open_file::named(&args.file, &error))?;
    let chain = verify_chain(backup.state.audit());
    if args.json {
        answer(&describe(&backup.header, Some(&backup)).to_string())?;
    } else {
        answer(&format!("{} is complete: {}", args.file.display(), headline(&backup.header)))?;
        answer(&format!("realm {}, {}", backup.header.realm, super::plain(&backup.manifest.realm_name)))?;
        for (name, section) in &backup.manifest.sections {
            answer(&format!("{:>10} {name}", section.records))?;
        }
    }
    chain.map_err(|record| CliError {
        exit: CliExitCode::Failed,
        message: format!("its audit chain is broken at record {record}"),
    })
}

fn headline(header: &SealedFileHeader) -> String {
    let SealedFileHeader { contents, program, epoch, term, index, at, .. } = header;
    let at = utc::strftime(*at, "%Y-%m-%dT%H:%M:%S%.fZ").unwrap_or_else(|| "1970-01-01T00:00:00Z".to_owned());
    format!("{contents} of {at}, log index {index} in term {term}, epoch {epoch}, by passquorum {program}")
}

fn describe(header: &SealedFileHeader, backup: Option<&Backup>) -> Value {
    let mut described = json!({
        "realm": header.realm,
        "epoch": header.epoch,
        "term": header.term,
        "index": header.index,
        "at_ms": header.at.0,
        "program": super::plain(&header.program),
        "recipient": header.recipient.to_string(),
        "read_back": backup.is_some(),
    });
    if let (Some(backup), Some(described)) = (backup, described.as_object_mut()) {
        let sections = backup.manifest.sections.iter().map(|(name, section)| {
            let sha256 = HEXLOWER.encode(&section.sha256);
            let section = json!({ "records": section.records, "bytes": section.bytes, "sha256": sha256 });
            (name.clone(), section)
        });
        described.insert("realm_name".to_owned(), json!(backup.manifest.realm_name));
        described.insert("sections".to_owned(), Value::Object(sections.collect()));
    }
    described
}

fn keygen(args: &KeygenArgs) -> Result<(), CliError> {
    if args.file.exists() {
        return Err(CliError::usage(format!("{} already exists; choose another name", args.file.display())));
    }
    let key = WrapKey::generate(&SystemEntropy);
    secret_file::write(&args.file, key_text(&key).as_bytes())?;
    answer(&Recipient::of_key(&key).to_string())
}
