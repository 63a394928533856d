//! Reads files that operators pass to a command: text in any common encoding, and certificates in any common form.

use super::{CliError, log, plain};
use crate::config_tree::{ConfigTree, folder};
use crate::host::bounded_file;
use passquorum_text::{CertificateFile, decode};
use std::path::Path;

fn bytes(file: &Path) -> Result<Vec<u8>, CliError> {
    bounded_file::read(file).map_err(|error| CliError::usage(format!("{}: {error}", file.display())))
}

pub(super) fn text(file: &Path) -> Result<String, CliError> {
    let decoded =
        decode(&bytes(file)?).map_err(|why| CliError::usage(format!("{}: {why}", file.display())))?;
    if let Some(assumption) = decoded.assumption() {
        log(&format!("warning: {}: {assumption}", file.display()));
    }
    Ok(decoded.text)
}

pub(super) fn tree(folder: &Path) -> Result<ConfigTree, CliError> {
    Ok(folder::read(folder, |warning| log(&format!("warning: {}", plain(&warning))))?)
}

/// The certificates of a file as PEM. A private key in the file is ignored, and the operator gets a warning.
pub(super) fn authorities(file: &Path) -> Result<String, CliError> {
    let name = file.display();
    let found =
        CertificateFile::read(&bytes(file)?).map_err(|why| CliError::usage(format!("{name}: {why}")))?;
    if found.had_key {
        log(&format!(
            "{name} also contains a private key; only its certificates were used. Keep the key only where it is needed."
        ));
    }
    Ok(found.to_pem())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_cannot_be_used_is_refused_with_the_name_of_the_file_and_the_cause() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("ca.pem");
        let refused = |content: &[u8]| {
            std::fs::write(&file, content).unwrap();
            let CliError { message, .. } = authorities(&file).unwrap_err();
            assert!(message.starts_with(&file.display().to_string()), "{message}");
            message
        };
        assert!(refused(b"").ends_with("it contains no certificate"));
        assert!(refused(b"-----BEGIN CERTIFICATE-----\nMII").contains("in line 1 is damaged or cut off"));
        std::fs::write(&file, b"\xff\xfea\0").unwrap();
        assert_eq!(text(&file).unwrap(), "a");
        std::fs::write(&file, b"\x1f\x8b").unwrap();
        assert!(text(&file).unwrap_err().message.ends_with("this is a gzip file; unpack it first"));
    }
}
