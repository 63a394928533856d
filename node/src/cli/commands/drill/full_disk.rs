//! The drill that fills the leader's disk. The disk is a small file system in memory, in a mount namespace of its
//! own. Other processes do not see it, it ends with the last process in it, and no disk of the host is filled.
//! Mounting takes root or a user namespace.

use super::cluster::DrillCluster;
use super::{STEP_TIMEOUT, failed};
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
pub(super) fn start_with_own_mounts() -> CliError {
    let root = rustix::process::geteuid().is_root();
    let user: &[&str] = if root { &[] } else { &["--user", "--map-root-user"] };
    let allowed = Command::new("unshare").args(user).args(["--mount", "true"]).output();
    if !allowed.is_ok_and(|ran| ran.status.success()) {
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
    fn mount(at: &Path) -> Result<Self, CliError> {
        std::fs::create_dir_all(at)?;
        let mount = Command::new("mount")
            .args(["-t", "tmpfs", "-o", MOUNT_OPTIONS, "passquorum-drill"])
            .arg(at)
            .output()?;
        if !mount.status.success() {
            return Err(failed(format!("mount: {}", String::from_utf8_lossy(&mount.stderr).trim())));
        }
        Ok(Self(at.to_owned()))
    }

    fn ballast(&self) -> PathBuf {
        self.0.join("ballast")
    }

    /// Writes until the disk is full.
    fn fill(&self) -> io::Result<()> {
        let mut file = File::create(self.ballast())?;
        let full = loop {
            if let Err(error) = file.write_all(&[0; BLOCK_SIZE]) {
                break error;
            }
        };
        if full.kind() == ErrorKind::StorageFull { Ok(()) } else { Err(full) }
    }

    fn make_room(&self) -> io::Result<()> {
        std::fs::remove_file(self.ballast())
    }
}

/// Unmounts the small disk of a cluster after its nodes have stopped.
pub(super) fn take_away(dir: &Path) {
    // If this fails, the mount ends with this process.
    let _ = Command::new("umount").arg("--lazy").arg(dir.join(format!("node-{SMALL_DISK_NODE}"))).output();
}

pub(super) async fn fill(cluster: &mut DrillCluster) -> Result<(), CliError> {
    let disk = SmallDisk::mount(cluster.node(SMALL_DISK_NODE)?.config.data.path())?;
    cluster.begin().await?;
    cluster.put_under_load().await?;
    if cluster.leader().await? != SMALL_DISK_NODE {
        cluster
            .passquorum(SMALL_DISK_NODE, &["node", "transfer-leader", "--to", &SMALL_DISK_NODE.to_string()])
            .await?;
    }
    cluster.more_load().await?;
    cluster.journal.note(format!("node {SMALL_DISK_NODE} is the leader, and its disk is full"));
    disk.fill()?;
    let full = Instant::now();
    let node = cluster.node(SMALL_DISK_NODE)?;
    if !cluster.fleet.ends(&node, STEP_TIMEOUT).await {
        return Err(failed(format!("node {SMALL_DISK_NODE} keeps running with a full disk")));
    }
    cluster.journal.measure_time("ended_after_ms", full.elapsed());
    let code = ErrorCode::DiskFailed.to_string();
    let said = node.last_words();
    if said.contains(&code) {
        cluster.journal.note(format!("it has stopped with {code}"));
    } else {
        cluster.journal.fault(format!("node {SMALL_DISK_NODE} stopped without {code}: {said}"));
    }
    cluster.serves_again().await?;
    cluster.journal.note("a write is acknowledged again");
    cluster.more_load().await?;
    disk.make_room()?;
    cluster.journal.note("the disk has free space again");
    cluster.start(SMALL_DISK_NODE).await?;
    cluster.catches_up(SMALL_DISK_NODE, SMALL_DISK_NODE + 1).await?;
    cluster.journal.note(format!("node {SMALL_DISK_NODE} is started again and has caught up"));
    Ok(())
}
