//! `drill`: breaks a temporary cluster under load and repairs it with the commands that an operator would use. It
//! measures how long no write was acknowledged (RTO) and how many acknowledged writes were lost (RPO). `--live`
//! rehearses on the real realm what is safe there.
//!
//! The nodes of the cluster are processes on loopback. Nothing else on the host is touched.

mod ca_rotation;
mod cluster;
mod conditions;
mod destructive;
mod dmz;
mod full_disk;
mod journal;
mod live;
mod load;
mod lock;
mod ports;
mod relay;
mod report;
mod restore_check;
mod rotation;
mod site_loss;
mod upgrade;

use super::{CliError, CliExitCode, eprint_line, print_line};
use crate::cli::args::{DrillArgs, DrillName};
use crate::host::env::SystemEntropy;
use crate::host::secret_file::{self, NewSecretFile};
use crate::server::supervise;
use cluster::DrillCluster;
use passquorum_domain::ports::random_uuid;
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
        return Err(full_disk::exec_in_mount_namespace());
    }
    let signal = supervise::stop_signal()?;
    let dir = prepare_dir(args.dir.as_deref())?;
    match rehearse(&dir, &args, signal).await {
        Ok(()) if args.dir.is_none() => Ok(std::fs::remove_dir_all(&dir)?),
        Ok(()) => Ok(()),
        Err(failure) if !is_empty(&dir)? => Err(CliError {
            message: format!("{}\nthe nodes' logs are in {}", failure.message, dir.display()),
            ..failure
        }),
        Err(failure) => {
            if args.dir.is_none() {
                std::fs::remove_dir(&dir)?;
            }
            Err(failure)
        }
    }
}

async fn rehearse(dir: &Path, args: &DrillArgs, stop_signal: impl Future) -> Result<(), CliError> {
    check_report_file(args)?;
    let extra_nodes = u16::from(matches!(args.drill, DrillName::PartitionDmz | DrillName::LoseSite));
    let mut cluster = DrillCluster::plan(dir, args.nodes, extra_nodes)?;
    if !args.json {
        eprint_line(&format!("Starting a cluster in {} …", dir.display()));
    }
    let result = tokio::select! {
        result = run_drill(&mut cluster, args) => result,
        _ = stop_signal => Err(CliError::unavailable("the drill was stopped")),
    };
    cluster.stop().await;
    if args.own_mounts {
        full_disk::unmount(dir);
    }
    let report = result?;
    save_report(&report, &dir.join("report.json"), args)?;
    if report.is_ok() { Ok(()) } else { Err(drill_error("the drill failed".to_owned())) }
}

/// Fails before the drill if its report could not be written afterwards.
fn check_report_file(args: &DrillArgs) -> Result<(), CliError> {
    let file = args.report.as_deref().map(NewSecretFile::create).transpose();
    file.map(drop).map_err(|error| drill_error(format!("{error}; choose another --report")))
}

fn save_report(report: &DrillReport, file: &Path, args: &DrillArgs) -> Result<(), CliError> {
    for file in std::iter::once(file).chain(args.report.as_deref()) {
        secret_file::write(file, report.to_json().as_bytes())?;
    }
    print_line(&if args.json { report.to_json() } else { report.to_text() })
}

/// The error text without its remedy.
fn first_line(error: &impl ToString) -> String {
    error.to_string().lines().next().unwrap_or_default().to_owned()
}

fn drill_error(message: String) -> CliError {
    CliError { exit: CliExitCode::Failed, message }
}

fn prepare_dir(requested: Option<&Path>) -> Result<PathBuf, CliError> {
    let dir = match requested {
        Some(dir) => std::path::absolute(dir)?,
        None => {
            let name = random_uuid(&SystemEntropy).simple().to_string();
            std::env::temp_dir().join(format!("passquorum-drill-{}", name.get(..8).unwrap_or(&name)))
        }
    };
    let dir_error = |error| drill_error(format!("{}: {error}; choose another --dir", dir.display()));
    if !std::fs::create_dir_all(&dir).and_then(|()| is_empty(&dir)).map_err(dir_error)? {
        return Err(CliError::usage(format!(
            "{} is not empty; empty it, or choose another --dir",
            dir.display()
        )));
    }
    Ok(dir)
}

fn is_empty(dir: &Path) -> std::io::Result<bool> {
    Ok(dir.read_dir()?.next().is_none())
}

async fn run_drill(cluster: &mut DrillCluster, args: &DrillArgs) -> Result<DrillReport, CliError> {
    match args.drill {
        DrillName::KillLeader => destructive::kill_leader(cluster).await?,
        DrillName::LoseQuorum => destructive::lose_quorum(cluster).await?,
        DrillName::RestoreBackup => destructive::restore_backup(cluster).await?,
        DrillName::PartitionDmz => dmz::partition(cluster).await?,
        DrillName::FullDisk => full_disk::fill(cluster).await?,
        DrillName::LoseSite => site_loss::lose_site(cluster).await?,
        DrillName::RotateCa => ca_rotation::rotate(cluster).await?,
        DrillName::RotateKeys => rotation::rotate(cluster).await?,
        DrillName::RollingUpgrade => upgrade::rolling_upgrade(cluster, args.earlier.as_deref()).await?,
    }
    cluster.wait_until_writable().await?;
    cluster.verify_and_report(args.drill).await
}

/// Runs a command of this program for the node in a data directory.
async fn run_cli_for_node(dir: &Path, arguments: &[&str]) -> Result<String, CliError> {
    run_program(&mut Command::new(std::env::current_exe()?), dir, arguments).await
}

async fn run_program(program: &mut Command, dir: &Path, arguments: &[&str]) -> Result<String, CliError> {
    let output = program
        .args(arguments)
        .arg("--dir")
        .arg(dir)
        .stdin(Stdio::null())
        .kill_on_drop(true)
        .output()
        .await?;
    if output.status.success() {
        return Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned());
    }
    let stderr = String::from_utf8_lossy(&output.stderr);
    Err(drill_error(format!("passquorum {}: {stderr}", arguments.join(" "))))
}
