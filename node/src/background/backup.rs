//! Backups: everything that makes up a realm, at one log index, in a [sealed file](crate::keys::sealed_file).
//!
//! The file contains records. Each record is an envelope after its length (u32, big-endian). The order is: the realm
//! key, wrapped for the file's recipient as it is for a node; the cells of the state, sorted by kind; the entries and
//! users of the history, if it is included; and a manifest
//! with the number, size and SHA-256 of the records of each kind. Every secret in the state is encrypted with the
//! realm key, and no backup contains that key in clear.

mod contents;
mod folder;
pub(crate) mod key_routes;
mod paced_file;
mod portable;
mod scheduler;
mod source;

pub(crate) use contents::write_backup;
pub use contents::{Backup, BackupManifest, SectionDigest};
pub(crate) use scheduler::BackupScheduler;
pub use source::RealmBackups;

use passquorum_domain::state::backups::BackupSchedule;
use passquorum_domain::types::ids::NodeId;
use rustix::fs::{Access, access};
use std::io;
use std::path::{Path, PathBuf};

/// The path of a schedule's folder on this host. The default lies beside the data directory. Where the node may not write
/// there, as under systemd or in a container with another `--dir`, it is the folder that those provide.
pub(crate) fn resolve_folder(folder: &str, data_dir: &Path) -> PathBuf {
    if !folder.is_empty() {
        return folder.into();
    }
    let mut beside = data_dir.components().collect::<PathBuf>().into_os_string();
    beside.push("-backups");
    let beside = PathBuf::from(beside);
    let package = Path::new(BackupSchedule::PACKAGE_FOLDER);
    let is_writable = |path: &Path| access(path, Access::WRITE_OK).is_ok();
    if beside.ancestors().take(2).any(is_writable) || !is_writable(package) {
        beside
    } else {
        package.to_owned()
    }
}

/// Creates a node's part of a folder, and checks that the node can write there.
pub(crate) fn test_folder(parent: &Path, node: NodeId, data_dir: &Path) -> Result<(), String> {
    let result = folder::BackupFolder::new(parent, node).create(data_dir);
    result.map_err(|error| format!("node {node} cannot write to {}: {error}", parent.display()))
}

/// Follows links. The folder need not exist yet.
pub(crate) fn is_inside(folder: &Path, data_dir: &Path) -> io::Result<bool> {
    let existing = folder.ancestors().find_map(|path| path.canonicalize().ok()).unwrap_or_default();
    Ok(existing.starts_with(data_dir.canonicalize()?))
}
