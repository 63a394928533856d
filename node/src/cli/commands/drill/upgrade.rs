//! The rolling restart and upgrade. Each node is stopped in good order and started again, the leader last, while
//! clients behind a load balancer are working. Given the program of an earlier release, that program creates the
//! cluster. One node goes back to it and forward again, and then the upgrade is finalised.

use super::cluster::DrillCluster;
use super::{STEP_TIMEOUT, drill_error};
use crate::cli::client::LocalClient;
use crate::cli::commands::CliError;
use crate::cli::commands::fleet::{NodeFleet, poll_until};
use crate::config::file;
use crate::host::secret_file;
use passquorum_domain::ports::UpgradeStatus;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;
use std::path::Path;
use std::process::Stdio;
use std::time::Duration;
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::process::Command;

/// How long a stopping node keeps serving, so that the load balancer notices.
const DRAIN_PERIOD: Duration = Duration::from_secs(3);

pub(super) async fn rolling_upgrade(
    cluster: &mut DrillCluster,
    earlier: Option<&Path>,
) -> Result<(), CliError> {
    let current = std::env::current_exe()?;
    let earlier = earlier.map(std::path::absolute).transpose()?;
    match &earlier {
        Some(earlier) => {
            let from = program_version(earlier).await?;
            let to = program_version(&current).await?;
            cluster.journal.add_remark(format!("from {from} to {to}"));
            start_with_program(cluster, earlier).await?;
        }
        None => {
            let version = program_version(&current).await?;
            cluster.journal.add_remark(format!("a rolling restart of {version}"));
            for node_id in 1..=cluster.voter_count() {
                cluster.fleet.update_node(node_id, |node| node.config.drain = DRAIN_PERIOD);
            }
            cluster.start_all().await?;
        }
    }
    cluster.start_balanced_load().await?;
    let leader = cluster.wait_for_leader().await?;
    let others = (1..=cluster.voter_count()).filter(|node_id| *node_id != leader);
    for node_id in others.chain([leader]) {
        restart_with(cluster, node_id, &current).await?;
        cluster.journal.log_event(format!("node {node_id} runs the new program"));
    }
    if let Some(earlier) = earlier {
        restart_with(cluster, leader, &earlier).await?;
        cluster.journal.log_event(format!("node {leader} went back to the earlier program"));
        restart_with(cluster, leader, &current).await?;
        cluster.journal.log_event(format!("node {leader} runs the new program again"));
        finalise_upgrade(cluster).await?;
    }
    cluster.wait_for_writes().await
}

/// Finalises the upgrade, if the two programs support different feature levels.
async fn finalise_upgrade(cluster: &mut DrillCluster) -> Result<(), CliError> {
    let status = upgrade_status(cluster, 1).await?;
    let level = status.supported;
    if status.level >= level {
        cluster
            .journal
            .add_remark("both programs support the same feature level, so there was nothing to finalise");
        return Ok(());
    }
    cluster.run_cli(1, &["upgrade", "finalise"]).await?;
    for node_id in 1..=cluster.voter_count() {
        let raised = poll_until(STEP_TIMEOUT, || async {
            (upgrade_status(cluster, node_id).await.ok()?.level == level).then_some(())
        });
        if raised.await.is_none() {
            cluster.journal.add_violation(format!("node {node_id} does not run at feature level {level}"));
        }
    }
    cluster.journal.log_event(format!("the upgrade is finalised: the realm runs at feature level {level}"));
    Ok(())
}

async fn upgrade_status(cluster: &DrillCluster, node_id: u64) -> Result<UpgradeStatus, CliError> {
    Ok(LocalClient::new(cluster.node(node_id)?.config.data).get("/api/v1/upgrade").await?)
}

/// Stops a node, starts it with this program, and waits until all nodes are ready.
async fn restart_with(cluster: &mut DrillCluster, node_id: u64, program: &Path) -> Result<(), CliError> {
    cluster.stop_node(node_id).await?;
    cluster.fleet.update_node(node_id, |node| node.set_program(program));
    cluster.start_node(node_id).await?;
    cluster.wait_for_catch_up(node_id, node_id % cluster.voter_count() + 1).await?;
    cluster.wait_until_all_ready().await?;
    cluster.wait_for_writes().await
}

async fn program_version(program: &Path) -> Result<String, CliError> {
    let output = Command::new(program).arg("--version").stdin(Stdio::null()).output().await;
    let output = output.map_err(|error| {
        CliError::usage(format!(
            "{}: {error}; --earlier needs the path of a release's program",
            program.display()
        ))
    })?;
    Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Lets an earlier program create the cluster, and starts the nodes with it.
async fn start_with_program(cluster: &mut DrillCluster, earlier: &Path) -> Result<(), CliError> {
    let base_port = cluster.base_port()?;
    cluster.token = create_cluster(earlier, &cluster.dir, cluster.voter_count(), base_port).await?;
    let voters = u16::try_from(cluster.voter_count()).unwrap_or(u16::MAX);
    cluster.fleet = NodeFleet::plan(&cluster.dir, voters, base_port)?;
    for node_id in 1..=cluster.voter_count() {
        cluster.fleet.update_node(node_id, |node| {
            node.config.drain = DRAIN_PERIOD;
            node.set_program(earlier);
        });
        let node = cluster.node(node_id)?;
        secret_file::write(&node.config.data.config_file(), file::render(&node.config).as_bytes())?;
        cluster.fleet.spawn(&node)?;
    }
    cluster.wait_until_all_ready().await
}

/// Runs the `demo` command of a program until the cluster exists. Returns a token for the operators' API.
async fn create_cluster(program: &Path, dir: &Path, nodes: u64, base_port: u16) -> Result<String, CliError> {
    let mut demo = Command::new(program)
        .args([
            "demo",
            "--json",
            "--nodes",
            &nodes.to_string(),
            "--base-port",
            &base_port.to_string(),
            "--dir",
        ])
        .arg(dir)
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .kill_on_drop(true)
        .spawn()?;
    let mut line = String::new();
    if let Some(out) = demo.stdout.take() {
        tokio::time::timeout(STEP_TIMEOUT, BufReader::new(out).read_line(&mut line)).await??;
    }
    let report: Value = serde_json::from_str(&line)
        .map_err(|_| drill_error(format!("{} demo created no cluster", program.display())))?;
    let pid = demo.id().and_then(|pid| i32::try_from(pid).ok()).and_then(Pid::from_raw);
    if let Some(pid) = pid {
        kill_process(pid, Signal::TERM)?;
    }
    demo.wait().await?;
    let token = report.get("api_token").and_then(Value::as_str).map(str::to_owned);
    token.ok_or_else(|| drill_error(format!("{} demo printed no token", program.display())))
}
