//! `realm drill`: breaks a temporary cluster under load and repairs it with the commands that an operator would use. It
//! measures how long no write was acknowledged (RTO) and how many acknowledged writes were lost (RPO). `--live`
//! rehearses on the real realm what is safe there, and `watch` measures a failure that people cause.
//!
//! The nodes of the cluster are processes on loopback. Nothing else on the host is touched.

mod ca_rotation;
mod cluster;
mod conditions;
mod destructive;
mod dmz;
mod full_disk;
mod interruptions;
mod journal;
mod live;
mod load;
mod lock;
mod node_log;
mod ports;
mod realm_record;
mod relay;
mod report;
mod report_file;
mod restore_check;
mod rotation;
mod site_loss;
mod upgrade;
mod watch;

use super::{CliError, CliExitCode, eprint_line};
use crate::cli::args::{DrillArgs, DrillChoice, DrillCommand, DrillName};
use crate::host::env::SystemEntropy;
use crate::server::supervise;
use cluster::DrillCluster;
use passquorum_domain::ports::random_uuid;
use passquorum_sites::drill_report::DrillReport;
use report_file::ReportOutput;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;
use tokio::process::Command;

/// A drill fails when one of its steps takes longer.
const STEP_TIMEOUT: Duration = Duration::from_secs(60);

pub(super) async fn run(choice: DrillChoice) -> Result<(), CliError> {
    let args = match choice {
        DrillChoice { command: Some(DrillCommand::Watch(args)), .. } => return watch::run(args).await,
        DrillChoice { rehearsal, .. } => {
            rehearsal.ok_or_else(|| CliError::usage("name a drill; --help lists them"))?
        }
    };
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
    let dir = choose_dir(args.dir.as_deref())?;
    let new_dirs: Vec<&Path> = dir.ancestors().take_while(|dir| !dir.exists()).collect();
    let result = match prepare_dir(&dir, &args) {
        Ok(output) => {
            rehearse(&dir, &args, &output, signal).await.map_err(|failure| name_logs(failure, &dir))
        }
        Err(failure) => Err(failure),
    };
    if result.is_ok() && args.dir.is_none() {
        keep_only_reports(&dir)?;
    }
    for dir in new_dirs {
        // This fails for a folder that holds logs or a report, which is to stay.
        drop(std::fs::remove_dir(dir));
    }
    result
}

fn keep_only_reports(dir: &Path) -> std::io::Result<()> {
    for entry in dir.read_dir()? {
        let entry = entry?;
        if entry.file_type()?.is_dir() {
            std::fs::remove_dir_all(entry.path())?;
        } else if !report_file::FILE_NAMES.iter().any(|name| entry.file_name() == *name) {
            std::fs::remove_file(entry.path())?;
        }
    }
    Ok(())
}

fn name_logs(failure: CliError, dir: &Path) -> CliError {
    if is_empty(dir).unwrap_or(true) {
        return failure;
    }
    CliError { message: format!("{}\nthe nodes' logs are in {}", failure.message, dir.display()), ..failure }
}

async fn rehearse(
    dir: &Path,
    args: &DrillArgs,
    output: &ReportOutput<'_>,
    stop_signal: impl Future,
) -> Result<(), CliError> {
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
    output.write(&result?)
}

/// The error text without its remedy.
fn first_line(error: &impl ToString) -> String {
    error.to_string().lines().next().unwrap_or_default().to_owned()
}

fn drill_error(message: String) -> CliError {
    CliError { exit: CliExitCode::Failed, message }
}

fn choose_dir(requested: Option<&Path>) -> std::io::Result<PathBuf> {
    if let Some(dir) = requested {
        return std::path::absolute(dir);
    }
    let name = random_uuid(&SystemEntropy).simple().to_string();
    Ok(std::env::temp_dir().join(format!("passquorum-drill-{}", name.get(..8).unwrap_or(&name))))
}

fn prepare_dir<'a>(dir: &Path, args: &'a DrillArgs) -> Result<ReportOutput<'a>, CliError> {
    let remedy = match args.dir {
        Some(_) => "choose another --dir: a new or empty folder that this user can write to",
        None => "set TMPDIR to a folder that this user can write to, or use --dir",
    };
    let dir_error = |error| drill_error(format!("{}: {error}; {remedy}", dir.display()));
    if !std::fs::create_dir_all(dir).and_then(|()| is_empty(dir)).map_err(dir_error)? {
        return Err(CliError::usage(format!(
            "{} is not empty; empty it, or choose another --dir",
            dir.display()
        )));
    }
    ReportOutput::new(dir, remedy, args.report.as_deref(), args.json)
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
