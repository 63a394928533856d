//! Sealed files on the command line: chooses who can open a new one, and opens an existing one.

use super::{CliError, eprint_line, secret_input};
use crate::cli::args::{OpenArgs, SealArgs};
use crate::host::env::SystemEntropy;
use crate::keys::keyring::WrapKey;
use crate::keys::sealed_file::{
    Recipient, RecipientSecret, SealedFile, SealedFileError, generate_passphrase,
};
use secrecy::{ExposeSecret as _, SecretString};
use std::fs::File;
use std::io::BufReader;
use std::path::Path;
use zeroize::Zeroizing;

pub(super) struct SealTarget {
    pub(super) recipient: Recipient,
    /// The key that opens the file, if this command knows it.
    pub(super) key: Option<WrapKey>,
    generated_passphrase: Option<SecretString>,
}

impl SealTarget {
    pub(super) fn print_generated_passphrase(&self) {
        if let Some(passphrase) = &self.generated_passphrase {
            eprint_line("The passphrase of this file. It is shown only once; keep it apart from the file:");
            eprint_line(&format!("\n    {}\n", passphrase.expose_secret()));
        }
    }
}

/// Chooses the recipient of a new file.
pub(super) fn choose_recipient(args: &SealArgs) -> Result<SealTarget, CliError> {
    if let Some(recipient) = &args.recipient {
        return Ok(SealTarget { recipient: recipient.clone(), key: None, generated_passphrase: None });
    }
    let passphrase = match &args.passphrase_file {
        Some(file) => secret_input::read_new_passphrase(file)?,
        None => generate_passphrase(&SystemEntropy),
    };
    let result = Recipient::from_passphrase(&passphrase, &SystemEntropy);
    let (recipient, key) = result.map_err(|error| CliError::usage(error.to_string()))?;
    let generated_passphrase = args.passphrase_file.is_none().then_some(passphrase);
    Ok(SealTarget { recipient, key: Some(key), generated_passphrase })
}

/// Opens a file and returns it with its key.
pub(super) fn open(path: &Path, args: &OpenArgs) -> Result<(SealedFile<BufReader<File>>, WrapKey), CliError> {
    let file = File::open(path).map_err(|error| CliError::usage(format!("{}: {error}", path.display())))?;
    let file = SealedFile::read(BufReader::new(file)).map_err(|error| file_error(path, &error))?;
    let mut result = Err(SealedFileError::WrongPassphrase);
    for secret in candidate_secrets(&file, args)? {
        result = file.private_key(secret);
        if !matches!(result, Err(SealedFileError::WrongPassphrase)) {
            break;
        }
    }
    let key = result.map_err(|error| file_error(path, &error))?;
    Ok((file, key))
}

/// Adds the file's name to the error.
pub(super) fn file_error(path: &Path, error: &SealedFileError) -> CliError {
    CliError { exit: super::CliExitCode::Failed, message: format!("{}: {error}", path.display()) }
}

/// The secrets that may open the file, the most likely first.
fn candidate_secrets(
    file: &SealedFile<BufReader<File>>,
    args: &OpenArgs,
) -> Result<Vec<RecipientSecret>, CliError> {
    if let Some(path) = &args.key {
        let content = crate::host::secret_file::read(path)?;
        let text = passquorum_text::decode(&content).map(Zeroizing::new);
        let key = text.ok().and_then(|text| RecipientSecret::from_key_text(&text));
        return key.map(|key| vec![key]).ok_or_else(|| {
            CliError::usage(format!("{} is not a key file of `passquorum backup keygen`", path.display()))
        });
    }
    if args.passphrase_file.is_none() && !file.header().recipient.is_passphrase() {
        let recipient = &file.header().recipient;
        return Err(CliError::usage(format!(
            "it is encrypted for {recipient}; name that key file with --key"
        )));
    }
    const PASSPHRASE_PROMPT: &str = "The passphrase of the file, then Enter (it is not shown):";
    let file = args.passphrase_file.as_deref().unwrap_or(Path::new("-"));
    Ok(secret_input::read_variants(file, PASSPHRASE_PROMPT)?
        .into_iter()
        .map(RecipientSecret::Passphrase)
        .collect())
}
