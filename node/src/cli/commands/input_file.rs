//! Reads files that operators pass to a command: tables, settings and certificates.

use super::{CliError, eprint_line, escape_controls};
use crate::cli::args::Clearable;
use crate::config_tree::{ConfigTree, folder};
use crate::host::bounded_file;
use passquorum_domain::types::certificates::CertificateFile;
use passquorum_text::{DecodeTextError, TextEncoding, decode_as, decode_toml};
use std::fs::File;
use std::io::stdin;
use std::os::fd::AsFd as _;
use std::path::{Path, PathBuf};
use zeroize::Zeroizing;

/// The name and the bytes of a table, which are wiped afterwards. `-` is standard input.
pub(super) fn read_table(file: &Path, max_mib: u64) -> Result<(String, Zeroizing<Vec<u8>>), CliError> {
    let (name, input) = match file == Path::new("-") {
        true => ("standard input".to_owned(), stdin().as_fd().try_clone_to_owned().map(File::from)),
        false => (file.display().to_string(), File::open(file)),
    };
    let content = input.and_then(|input| bounded_file::read_limited(input, max_mib));
    let content = Zeroizing::new(content.map_err(|error| CliError::usage(format!("{name}: {error}")))?);
    Ok((name, content))
}

pub(super) fn read_json(file: &Path, encoding: TextEncoding) -> Result<String, CliError> {
    read_settings(file, |bytes| decode_as(bytes, encoding))
}

pub(super) fn read_toml(file: &Path, encoding: TextEncoding) -> Result<String, CliError> {
    read_settings(file, |bytes| decode_toml(bytes, encoding))
}

fn read_settings(
    file: &Path,
    decode: impl Fn(&[u8]) -> Result<String, DecodeTextError>,
) -> Result<String, CliError> {
    let name = file.display();
    let bytes =
        bounded_file::read_settings(file).map_err(|error| CliError::usage(format!("{name}: {error}")))?;
    decode(&bytes).map_err(|error| CliError::usage(format!("{name}: {}", error.for_command())))
}

pub(super) fn read_tree(folder: &Path, encoding: TextEncoding) -> Result<ConfigTree, CliError> {
    Ok(folder::read(folder, encoding, |warning| {
        eprint_line(&format!("warning: {}", escape_controls(&warning)))
    })?)
}

/// The certificates of a file as PEM. A private key in the file is ignored, and the operator gets a warning.
pub(super) fn read_ca_certificates(file: &Path) -> Result<String, CliError> {
    let name = file.display();
    let bytes = bounded_file::read(file).map_err(|error| CliError::usage(format!("{name}: {error}")))?;
    let certificates =
        CertificateFile::parse(&bytes).map_err(|error| CliError::usage(format!("{name}: {error}")))?;
    if certificates.had_key {
        eprint_line(&format!(
            "{name} also contains a private key; only its certificates were used. Keep the key only where it is needed."
        ));
    }
    Ok(certificates.to_pem())
}

/// The same for `--authorities`: none if it is left out, and an empty text if it is cleared.
pub(super) fn read_ca_option(option: Option<&Clearable<PathBuf>>) -> Result<Option<String>, CliError> {
    option.map(|Clearable(file)| file.as_deref().map_or(Ok(String::new()), read_ca_certificates)).transpose()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unusable_file_error_names_file_and_cause() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("ca.pem");
        let refused = |content: &[u8]| {
            std::fs::write(&file, content).unwrap();
            let CliError { message, .. } = read_ca_certificates(&file).unwrap_err();
            assert!(message.starts_with(&file.display().to_string()), "{message}");
            message
        };
        assert!(refused(b"").ends_with("it contains no certificate"));
        assert!(refused(b"-----BEGIN CERTIFICATE-----\nMII").contains("in line 1 is damaged or cut off"));
    }
}
