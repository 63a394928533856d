//! Saves the evidence of a diverged state, so that its cause can be found. It is a folder in the data directory that
//! only the owner can read.
//!
//! ```text
//! evidence/diverged-INDEX/
//!   report.json   what each node said, and where they differ
//!   cells         per cell: u32 length, key, u32 length, value
//!   log           per entry: u32 length, envelope
//! ```
//! Numbers are big-endian. Keys, values and entries have their stored form, in which secrets are encrypted.

use crate::host::data_dir::DataDir;
use crate::host::secret_file::{self, SecretFileError};
use passquorum_raft::DivergenceEvidence;
use std::fs::DirBuilder;
use std::os::unix::fs::DirBuilderExt;
use std::path::PathBuf;

/// Writes the evidence to disk and returns its folder.
///
/// # Errors
/// The file system refuses.
pub(crate) fn save(data: &DataDir, evidence: &DivergenceEvidence) -> Result<PathBuf, SecretFileError> {
    let folder = data.evidence_dir().join(format!("diverged-{}", evidence.report.index));
    DirBuilder::new().recursive(true).mode(0o700).create(&folder).map_err(SecretFileError::io(&folder))?;
    let report = serde_json::to_vec_pretty(&evidence.report)
        .map_err(|error| SecretFileError::io(&folder)(std::io::Error::other(error)))?;
    secret_file::write(&folder.join("report.json"), &report)?;
    let mut cells = Vec::new();
    for (key, value) in evidence.cells() {
        append_with_length(&mut cells, &key);
        append_with_length(&mut cells, &value);
    }
    secret_file::write(&folder.join("cells"), &cells)?;
    let mut log = Vec::new();
    evidence.log.iter().for_each(|entry| append_with_length(&mut log, entry));
    secret_file::write(&folder.join("log"), &log)?;
    Ok(folder)
}

fn append_with_length(buffer: &mut Vec<u8>, bytes: &[u8]) {
    // Keys, values and entries have at most a few MiB.
    buffer.extend_from_slice(&u32::try_from(bytes.len()).unwrap_or(u32::MAX).to_be_bytes());
    buffer.extend_from_slice(bytes);
}
