//! Checks a node's disk and store. The checks change nothing and need no running node.

use super::data_dir::DataDir;
use passquorum_domain::projections::findings::{Effect, Finding, FindingCode, Severity};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_storage::StoreError;
use passquorum_storage::snapshot::verify_snapshots;
use passquorum_storage::store::verify_log;
use rustix::fs::{Access, access, statvfs};
use rustix::io::Errno;

/// The history leaves this much of the disk to Raft.
pub(crate) const RESERVED_DISK_BYTES: u64 = 256 << 20;
/// With less room, the next snapshot may not fit.
const MIN_FREE_BYTES: u64 = 100 << 20;
/// A file system may refuse writes while it still counts some free blocks.
const FULL_DISK_BYTES: u64 = 1 << 20;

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
    space_finding(data, DiskSpace::read(data).ok()?)
}

/// In bytes. As in the percentage of `df`, blocks that are reserved for others are no part of the size.
#[derive(Clone, Copy)]
pub(crate) struct DiskSpace {
    free: u64,
    size: u64,
}

impl DiskSpace {
    pub(crate) fn read(data: &DataDir) -> Result<Self, Errno> {
        let disk = statvfs(data.store_dir()).or_else(|_| statvfs(data.path()))?;
        let free = disk.f_bavail.saturating_mul(disk.f_frsize);
        let used = disk.f_blocks.saturating_sub(disk.f_bfree).saturating_mul(disk.f_frsize);
        Ok(Self { free, size: used.saturating_add(free) })
    }

    pub(crate) fn describe(self, data: &DataDir) -> String {
        format!("{} of {} MiB are free for {}.", self.free >> 20, self.size >> 20, data.path().display())
    }
}

fn space_finding(data: &DataDir, space: DiskSpace) -> Option<Finding> {
    if space.free >= RESERVED_DISK_BYTES.max(space.size / 10) {
        return None;
    }
    let remedy = format!(
        "Free some space, but do not remove anything from the node's store folder. Start with: df -h {}",
        data.path().display()
    );
    let mut finding = Finding::new(FindingCode::DiskLow, format!("Only {}", space.describe(data)), remedy);
    if space.free < MIN_FREE_BYTES {
        finding.severity = Severity::Bad;
        finding.impact = "On a full disk the node stops, and serves nobody until there is space.".to_owned();
    }
    if space.free < FULL_DISK_BYTES {
        finding.impact = "The disk is full, so the next change may stop the node.".to_owned();
        finding.set_effect(Effect::StopsWrites);
    }
    Some(finding.about("disk"))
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
             and replace the node: passquorum node replace NODE",
        ),
        StoreError::Io { .. } => Finding::new(
            FindingCode::DiskFailed,
            format!("The store in {dir} cannot be read: {cause}."),
            storage_remedy(ErrorCode::DiskFailed, &cause),
        ),
        _ => return None,
    };
    Some(finding.about("store"))
}

/// Goes by the text of the error, which is all that openraft passes on.
pub(crate) fn storage_remedy(code: ErrorCode, message: &str) -> &'static str {
    let has = |errno: Errno| {
        code == ErrorCode::DiskFailed && message.contains(&format!("(os error {})", errno.raw_os_error()))
    };
    if has(Errno::ACCESS) || has(Errno::PERM) {
        "Give the data directory and all files in it back to the node's user (chown -R), then start the node again."
    } else if has(Errno::NOENT) {
        "If its disk is not mounted, mount it and start the node again. If the store was deleted, put no copy back: run \
         `passquorum node replace` on a voter, and `passquorum node rejoin` with its token on this host."
    } else if has(Errno::ROFS) {
        "Read in the kernel's log why the disk is read-only. Mount it for writing, then start the node again."
    } else if has(Errno::MFILE) || has(Errno::NFILE) {
        "Raise the limit of open files (LimitNOFILE in the systemd unit, ulimit -n, or the host's fs.file-max), or lower \
         site.connections. Then start the node again."
    } else if has(Errno::IO) {
        "Read the kernel's log and repair the disk, then start the node again."
    } else {
        code.remedy()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_limits_of_free_space_suit_small_and_large_disks() {
        let data = DataDir::new(std::path::Path::new("node"));
        for (free, size, expected) in [
            (5000, 50_000, None),
            (4999, 50_000, Some(Severity::Warning)),
            (219, 220, Some(Severity::Warning)),
            (79, 220, Some(Severity::Bad)),
            (0, 220, Some(Severity::Bad)),
        ] {
            let finding = space_finding(&data, DiskSpace { free: free << 20, size: size << 20 });
            assert_eq!(finding.as_ref().is_some_and(Finding::stops_writes), free == 0);
            assert_eq!(finding.map(|finding| finding.severity), expected, "{free} of {size} MiB");
        }
    }

    #[test]
    fn a_damaged_store_is_named_and_a_missing_one_is_not() {
        let folder = tempfile::tempdir().unwrap();
        let data = DataDir::new(folder.path());
        assert!(check(&data).is_empty());
        std::fs::create_dir_all(data.store_dir().join("log")).unwrap();
        assert!(check(&data).iter().any(|finding| finding.code == FindingCode::FileDamaged));
    }
}
