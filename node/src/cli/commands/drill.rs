//! `drill`: breaks a temporary cluster under load and repairs it with the commands that an operator would use. It
//! measures how long no write was acknowledged (RTO) and how many acknowledged writes were lost (RPO). `--live`
//! rehearses on the real realm what is safe there.
//!
//! The nodes of the cluster are processes on loopback. Nothing else on the host is touched.

mod cluster;
mod conditions;
mod destructive;
mod dmz;
mod full_disk;
mod journal;
mod live;
mod load;
mod lock;
mod relay;
mod report;
mod restore_check;
mod rotation;
mod upgrade;

use super::{CliError, CliExitCode, answer, log};
use crate::cli::args::{DrillArgs, DrillName};
use crate::host::env::SystemEntropy;
use crate::host::secret_file;
use crate::server::supervise;
use cluster::DrillCluster;
use passquorum_domain::ports::fresh_uuid;
use report::DrillReport;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;
use tokio::process::Command;

/// A drill fails when one of its steps takes longer.
const STEP_TIMEOUT: Duration = Duration::from_secs(60);

pub(super) async fn run(args: DrillArgs) -> Result<(), CliError> {
    if args.earlier.is_some() && args.drill != DrillName::RollingUpgrade {
        return Err(CliError::usage("--earlier is for rolling-upgrade"));
    }
    if args.live {
        return live::run(args).await;
    }
    if args.drill == DrillName::FullDisk && !args.own_mounts {
        return Err(full_disk::start_with_own_mounts());
    }
    let signal = supervise::stop_signal()?;
    let dir = directory(args.dir.as_deref())?;
    if !args.json {
        log(&format!("Starting a cluster in {} …", dir.display()));
    }
    let others = u16::from(args.drill == DrillName::PartitionDmz);
    let mut cluster = DrillCluster::plan(&dir, args.nodes, others)?;
    let done = tokio::select! {
        done = perform(&mut cluster, &args) => done,
        _ = signal => Err(CliError::not_now("the drill was stopped")),
    };
    cluster.stop().await;
    if args.own_mounts {
        full_disk::take_away(&dir);
    }
    let report = done.map_err(|failure| CliError {
        message: format!("{}\nthe nodes' logs are in {}", failure.message, dir.display()),
        ..failure
    })?;
    keep(&report, &dir.join("report.json"), &args)?;
    if !report.ok() {
        return Err(failed(format!("the drill failed; the nodes' logs are in {}", dir.display())));
    }
    if args.dir.is_none() {
        std::fs::remove_dir_all(&dir)?;
    }
    Ok(())
}

fn keep(report: &DrillReport, file: &Path, args: &DrillArgs) -> Result<(), CliError> {
    for file in std::iter::once(file).chain(args.report.as_deref()) {
        secret_file::write(file, report.json().as_bytes())?;
    }
    answer(&if args.json { report.json() } else { report.text() })
}

/// The error text without its remedy.
fn first_line(error: &impl ToString) -> String {
    error.to_string().lines().next().unwrap_or_default().to_owned()
}

fn failed(message: String) -> CliError {
    CliError { exit: CliExitCode::Failed, message }
}

fn directory(given: Option<&Path>) -> Result<PathBuf, CliError> {
    let dir = match given {
        Some(dir) => std::path::absolute(dir)?,
        None => {
            let name = fresh_uuid(&SystemEntropy).simple().to_string();
            std::env::temp_dir().join(format!("passquorum-drill-{}", name.get(..8).unwrap_or(&name)))
        }
    };
    std::fs::create_dir_all(&dir)?;
    if dir.read_dir()?.next().is_some() {
        return Err(CliError::usage(format!(
            "{} is not empty; empty it, or choose another --dir",
            dir.display()
        )));
    }
    Ok(dir)
}

async fn perform(cluster: &mut DrillCluster, args: &DrillArgs) -> Result<DrillReport, CliError> {
    match args.drill {
        DrillName::KillLeader => destructive::kill_leader(cluster).await?,
        DrillName::LoseQuorum => destructive::lose_quorum(cluster).await?,
        DrillName::RestoreBackup => destructive::restore_backup(cluster).await?,
        DrillName::PartitionDmz => dmz::partition(cluster).await?,
        DrillName::FullDisk => full_disk::fill(cluster).await?,
        DrillName::RotateKeys => rotation::rotate(cluster).await?,
        DrillName::RollingUpgrade => upgrade::roll(cluster, args.earlier.as_deref()).await?,
    }
    cluster.serves_again().await?;
    cluster.judge(args.drill).await
}

/// Runs a command of this program for the node in a data directory.
async fn own_command(dir: &Path, arguments: &[&str]) -> Result<String, CliError> {
    let ran = Command::new(std::env::current_exe()?)
        .args(arguments)
        .arg("--dir")
        .arg(dir)
        .stdin(Stdio::null())
        .kill_on_drop(true)
        .output()
        .await?;
    if ran.status.success() {
        return Ok(String::from_utf8_lossy(&ran.stdout).trim().to_owned());
    }
    let said = String::from_utf8_lossy(&ran.stderr);
    Err(failed(format!("passquorum {}: {said}", arguments.join(" "))))
}
