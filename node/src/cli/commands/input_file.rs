//! Reads files that operators pass to a command: text in any common encoding, and certificates in any common form.

use super::{CliError, eprint_line, escape_controls};
use crate::cli::args::Clearable;
use crate::config_tree::{ConfigTree, folder};
use crate::host::bounded_file;
use passquorum_domain::types::certificates::CertificateFile;
use passquorum_text::decode;
use std::fs::File;
use std::io::stdin;
use std::os::fd::AsFd as _;
use std::path::{Path, PathBuf};
use zeroize::Zeroizing;

fn read_bytes(file: &Path) -> Result<Vec<u8>, CliError> {
    bounded_file::read(file).map_err(|error| CliError::usage(format!("{}: {error}", file.display())))
}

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

pub(super) fn read_text(file: &Path) -> Result<String, CliError> {
    let decoded = decode(&read_bytes(file)?)
        .map_err(|error| CliError::usage(format!("{}: {error}", file.display())))?;
    if let Some(assumption) = decoded.encoding_warning() {
        eprint_line(&format!("warning: {}: {assumption}", file.display()));
    }
    Ok(decoded.text)
}

pub(super) fn read_tree(folder: &Path) -> Result<ConfigTree, CliError> {
    Ok(folder::read(folder, |warning| eprint_line(&format!("warning: {}", escape_controls(&warning))))?)
}

/// The certificates of a file as PEM. A private key in the file is ignored, and the operator gets a warning.
pub(super) fn read_ca_certificates(file: &Path) -> Result<String, CliError> {
    let name = file.display();
    let certificates = CertificateFile::parse(&read_bytes(file)?)
        .map_err(|error| CliError::usage(format!("{name}: {error}")))?;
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
        std::fs::write(&file, b"\xff\xfea\0").unwrap();
        assert_eq!(read_text(&file).unwrap(), "a");
        std::fs::write(&file, b"\x1f\x8b").unwrap();
        assert!(read_text(&file).unwrap_err().message.ends_with("this is a gzip file; unpack it first"));
    }
}
