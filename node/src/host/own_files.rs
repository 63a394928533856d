//! Checks a node's disk and store. The checks change nothing and need no running node.

use super::data_dir::DataDir;
use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_storage::StoreError;
use passquorum_storage::snapshot::verify_snapshots;
use passquorum_storage::store::verify_log;
use rustix::fs::{Access, access, statvfs};
use rustix::io::Errno;

/// The history leaves this much of the disk to Raft.
pub(crate) const RESERVED_DISK_BYTES: u64 = 256 << 20;

/// What is wrong with the files of a stopped node.
#[must_use]
pub fn check(data: &DataDir) -> Vec<Finding> {
    let store = data.store_dir();
    let error = verify_log(&store).and_then(|_| verify_snapshots(&store)).err();
    check_disk(data).into_iter().chain(error.and_then(|error| store_finding(data, &error))).collect()
}

pub(crate) fn check_disk(data: &DataDir) -> Option<Finding> {
    let store = data.store_dir();
    let dir = data.path().display();
    if let Err(error) = access(&store, Access::WRITE_OK) {
        let what = format!("The disk refuses writes to {}: {error}.", store.display());
        let remedy = format!("Make it writable for the node's user. Start with: findmnt -T {dir}");
        // A node that has only joined has no store yet.
        return (error != Errno::NOENT)
            .then(|| Finding::new(FindingCode::DiskFailed, what, remedy).about("disk"));
    }
    let disk = statvfs(&store).ok()?;
    let free = disk.f_bavail.saturating_mul(disk.f_frsize);
    (free < RESERVED_DISK_BYTES).then(|| {
        let what = format!("Only {} MiB are free for {dir}.", free >> 20);
        let remedy = format!(
            "Free some space, but do not remove anything from the node's store folder. Start with: df -h {dir}"
        );
        Finding::new(FindingCode::DiskLow, what, remedy).about("disk")
    })
}

/// `None` for an error that says nothing against the files.
pub(crate) fn store_finding(data: &DataDir, error: &StoreError) -> Option<Finding> {
    let dir = data.path().display();
    let cause = error.without_remedy();
    let finding = match error {
        StoreError::Corrupt { .. } => Finding::new(
            FindingCode::FileDamaged,
            format!("{}: the store in {dir} is damaged: {cause}.", ErrorCode::Corrupt),
            "The node cannot start with it. If it still runs, leave it running and take a backup. Then check its disk, \
             and replace the node: passquorum replace NODE",
        ),
        StoreError::Io { .. } => Finding::new(
            FindingCode::DiskFailed,
            format!("The store in {dir} cannot be read: {cause}."),
            "Check the health of the disk, and the owner and mode of the file.",
        ),
        _ => return None,
    };
    Some(finding.about("store"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_damaged_store_is_named_and_a_missing_one_is_not() {
        let folder = tempfile::tempdir().unwrap();
        let data = DataDir::new(folder.path());
        assert!(check(&data).is_empty());
        std::fs::create_dir_all(data.store_dir().join("log")).unwrap();
        assert!(check(&data).iter().any(|finding| finding.code == FindingCode::FileDamaged));
    }
}
