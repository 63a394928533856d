//! Backups: everything that makes up a realm, at one log index, in a [sealed file](crate::keys::sealed_file).
//!
//! The file contains records. Each record is an envelope after its length (u32, big-endian). The order is: the realm
//! key, wrapped for the file's recipient as it is for a node; the cells of the state, sorted by kind; the entries and
//! users of the history, if it is included; and a manifest
//! with the number, size and SHA-256 of the records of each kind. Every secret in the state is encrypted with the
//! realm key, and no backup contains that key in clear.

mod contents;
mod folder;
mod paced_file;
mod portable;
mod scheduler;
mod source;

pub(crate) use contents::write_backup;
pub use contents::{Backup, BackupManifest, SectionDigest};
pub(crate) use scheduler::BackupScheduler;
pub use source::RealmBackups;

use std::io;
use std::path::Path;

/// Follows links. The folder need not exist yet.
pub(crate) fn is_inside(folder: &Path, data_dir: &Path) -> io::Result<bool> {
    let existing = folder.ancestors().find_map(|path| path.canonicalize().ok()).unwrap_or_default();
    Ok(existing.starts_with(data_dir.canonicalize()?))
}
