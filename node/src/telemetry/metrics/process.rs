//! Reads figures of the process from Linux, for metrics with the same names as in Prometheus's own libraries. Figures
//! that cannot be read are left out.

use std::fs;

/// Resident memory in bytes, from `/proc/self/status`.
pub(super) fn resident_bytes() -> Option<u64> {
    let status = fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"))?;
    let kibibytes: u64 = line.trim().strip_suffix("kB")?.trim().parse().ok()?;
    kibibytes.checked_mul(1024)
}

/// The number of open file descriptors, and the limit.
pub(super) fn file_descriptors() -> Option<(u64, u64)> {
    let open = fs::read_dir("/proc/self/fd").ok()?.count() as u64;
    let limits = fs::read_to_string("/proc/self/limits").ok()?;
    let line = limits.lines().find_map(|line| line.strip_prefix("Max open files"))?;
    Some((open, line.split_whitespace().next()?.parse().ok()?))
}

/// The free bytes of a directory's disk for an unprivileged process, and the disk's size.
pub(super) fn disk_space(path: &std::path::Path) -> Option<(u64, u64)> {
    let disk = rustix::fs::statvfs(path).ok()?;
    Some((disk.f_bavail.checked_mul(disk.f_frsize)?, disk.f_blocks.checked_mul(disk.f_frsize)?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_numbers_are_there_and_make_sense() {
        assert!(resident_bytes().unwrap() > 1 << 20);
        let (open, limit) = file_descriptors().unwrap();
        assert!(open > 0 && open < limit);
        let (free, all) = disk_space(std::path::Path::new("/")).unwrap();
        assert!(free <= all && all > 0);
    }
}
