//! The drill that fills the leader's disk. The disk is a small file system in memory, in a mount namespace of its
//! own. Other processes do not see it, it ends with the last process in it, and no disk of the host is filled.
//! Mounting takes root or a user namespace.

use super::cluster::DrillCluster;
use super::{STEP_TIMEOUT, drill_error};
use crate::cli::commands::{CliError, CliExitCode};
use passquorum_domain::types::error_code::ErrorCode;
use std::fs::File;
use std::io::{self, ErrorKind, Write as _};
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use tokio::time::Instant;

const MOUNT_OPTIONS: &str = "size=64m,mode=700";
/// The node on the small disk.
const SMALL_DISK_NODE: u64 = 1;
const BLOCK_SIZE: usize = 4096;

/// Starts the same drill again in a mount namespace of its own. Returns only when that fails.
pub(super) fn exec_in_mount_namespace() -> CliError {
    let is_root = rustix::process::geteuid().is_root();
    let user: &[&str] = if is_root { &[] } else { &["--user", "--map-root-user"] };
    let allowed = Command::new("unshare").args(user).args(["--mount", "true"]).output();
    if !allowed.is_ok_and(|output| output.status.success()) {
        return CliError::usage(
            "full-disk mounts a small file system, which this user may not do; run it as root, or where \
             user namespaces are allowed and util-linux is installed",
        );
    }
    let mut arguments = std::env::args_os();
    let program = match std::env::current_exe() {
        Ok(program) => program,
        Err(error) => return error.into(),
    };
    arguments.next();
    let error = Command::new("unshare")
        .args(user)
        .arg("--mount")
        .arg(program)
        .args(arguments)
        .arg("--own-mounts")
        .exec();
    CliError { exit: CliExitCode::Failed, message: format!("unshare: {error}") }
}

struct SmallDisk(PathBuf);

impl SmallDisk {
    fn mount(path: &Path) -> Result<Self, CliError> {
        std::fs::create_dir_all(path)?;
        let mount = Command::new("mount")
            .args(["-t", "tmpfs", "-o", MOUNT_OPTIONS, "passquorum-drill"])
            .arg(path)
            .output()?;
        if !mount.status.success() {
            return Err(drill_error(format!("mount: {}", String::from_utf8_lossy(&mount.stderr).trim())));
        }
        Ok(Self(path.to_owned()))
    }

    fn filler_path(&self) -> PathBuf {
        self.0.join("ballast")
    }

    /// Writes until the disk is full.
    fn fill(&self) -> io::Result<()> {
        let mut file = File::create(self.filler_path())?;
        let full = loop {
            if let Err(error) = file.write_all(&[0; BLOCK_SIZE]) {
                break error;
            }
        };
        if full.kind() == ErrorKind::StorageFull { Ok(()) } else { Err(full) }
    }

    fn free_space(&self) -> io::Result<()> {
        std::fs::remove_file(self.filler_path())
    }
}

/// Unmounts the small disk of a cluster after its nodes have stopped.
pub(super) fn unmount(dir: &Path) {
    // If this fails, the mount ends with this process.
    let _ = Command::new("umount").arg("--lazy").arg(dir.join(format!("node-{SMALL_DISK_NODE}"))).output();
}

pub(super) async fn fill(cluster: &mut DrillCluster) -> Result<(), CliError> {
    let disk = SmallDisk::mount(cluster.node(SMALL_DISK_NODE)?.config.data.path())?;
    cluster.start_all().await?;
    cluster.start_local_load().await?;
    if cluster.wait_for_leader().await? != SMALL_DISK_NODE {
        cluster
            .run_cli(SMALL_DISK_NODE, &["node", "transfer-leader", "--to", &SMALL_DISK_NODE.to_string()])
            .await?;
    }
    cluster.wait_for_writes().await?;
    cluster.journal.log_event(format!("node {SMALL_DISK_NODE} is the leader, and its disk is full"));
    disk.fill()?;
    let full = Instant::now();
    let node = cluster.node(SMALL_DISK_NODE)?;
    if !cluster.fleet.exits_within(&node, STEP_TIMEOUT).await {
        return Err(drill_error(format!("node {SMALL_DISK_NODE} keeps running with a full disk")));
    }
    cluster.journal.record_duration("ended_after_ms", full.elapsed());
    let code = ErrorCode::DiskFailed.to_string();
    let log_tail = node.log_tail();
    if log_tail.contains(&code) {
        cluster.journal.log_event(format!("it has stopped with {code}"));
    } else {
        cluster.journal.add_violation(format!("node {SMALL_DISK_NODE} stopped without {code}: {log_tail}"));
    }
    cluster.wait_until_writable().await?;
    cluster.journal.log_event("a write is acknowledged again");
    cluster.wait_for_writes().await?;
    disk.free_space()?;
    cluster.journal.log_event("the disk has free space again");
    cluster.start_node(SMALL_DISK_NODE).await?;
    cluster.wait_for_catch_up(SMALL_DISK_NODE, SMALL_DISK_NODE + 1).await?;
    cluster.journal.log_event(format!("node {SMALL_DISK_NODE} is started again and has caught up"));
    Ok(())
}
