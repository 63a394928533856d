//! The rolling restart and upgrade. Each node is stopped in good order and started again, the leader last, while
//! clients behind a load balancer are working. Given the program of an earlier release, that program creates the
//! cluster. One node goes back to it and forward again, and then the upgrade is finalised.

use super::cluster::DrillCluster;
use super::{STEP_TIMEOUT, failed};
use crate::cli::client::LocalClient;
use crate::cli::commands::CliError;
use crate::cli::commands::fleet::{NodeFleet, until};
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

pub(super) async fn roll(cluster: &mut DrillCluster, earlier: Option<&Path>) -> Result<(), CliError> {
    let own = std::env::current_exe()?;
    let earlier = earlier.map(std::path::absolute).transpose()?;
    match &earlier {
        Some(earlier) => {
            let from = version(earlier).await?;
            let to = version(&own).await?;
            cluster.journal.remark(format!("from {from} to {to}"));
            found_with(cluster, earlier).await?;
        }
        None => {
            let same = version(&own).await?;
            cluster.journal.remark(format!("a rolling restart of {same}"));
            for place in 1..=cluster.size() {
                cluster.fleet.alter(place, |node| node.config.drain = DRAIN_PERIOD);
            }
            cluster.begin().await?;
        }
    }
    cluster.put_clients_to_work().await?;
    let leader = cluster.leader().await?;
    let others = (1..=cluster.size()).filter(|place| *place != leader);
    for place in others.chain([leader]) {
        replace(cluster, place, &own).await?;
        cluster.journal.note(format!("node {place} runs the new program"));
    }
    if let Some(earlier) = earlier {
        replace(cluster, leader, &earlier).await?;
        cluster.journal.note(format!("node {leader} went back to the earlier program"));
        replace(cluster, leader, &own).await?;
        cluster.journal.note(format!("node {leader} runs the new program again"));
        finish(cluster).await?;
    }
    cluster.more_load().await
}

/// Finalises the upgrade, if the two programs support different feature levels.
async fn finish(cluster: &mut DrillCluster) -> Result<(), CliError> {
    let status = upgrade_status(cluster, 1).await?;
    let level = status.supported;
    if status.level >= level {
        cluster
            .journal
            .remark("both programs support the same feature level, so there was nothing to finalise");
        return Ok(());
    }
    cluster.passquorum(1, &["upgrade", "finalise"]).await?;
    for place in 1..=cluster.size() {
        let raised = until(STEP_TIMEOUT, || async {
            (upgrade_status(cluster, place).await.ok()?.level == level).then_some(())
        });
        if raised.await.is_none() {
            cluster.journal.fault(format!("node {place} does not run at feature level {level}"));
        }
    }
    cluster.journal.note(format!("the upgrade is finalised: the realm runs at feature level {level}"));
    Ok(())
}

async fn upgrade_status(cluster: &DrillCluster, place: u64) -> Result<UpgradeStatus, CliError> {
    Ok(LocalClient::of(cluster.node(place)?.config.data).get("/api/v1/upgrade").await?)
}

/// Stops a node, starts it with this program, and waits until all nodes are ready.
async fn replace(cluster: &mut DrillCluster, place: u64, program: &Path) -> Result<(), CliError> {
    cluster.end(place).await?;
    cluster.fleet.alter(place, |node| node.run_with(program));
    cluster.start(place).await?;
    cluster.catches_up(place, place % cluster.size() + 1).await?;
    cluster.all_ready().await?;
    cluster.more_load().await
}

async fn version(program: &Path) -> Result<String, CliError> {
    let ran = Command::new(program).arg("--version").stdin(Stdio::null()).output().await;
    let ran = ran.map_err(|error| CliError::usage(format!("{}: {error}", program.display())))?;
    Ok(String::from_utf8_lossy(&ran.stdout).trim().to_owned())
}

/// Lets an earlier program create the cluster, and starts the nodes with it.
async fn found_with(cluster: &mut DrillCluster, earlier: &Path) -> Result<(), CliError> {
    let base_port = cluster.base_port()?;
    cluster.token = found(earlier, &cluster.dir, cluster.size(), base_port).await?;
    let voters = u16::try_from(cluster.size()).unwrap_or(u16::MAX);
    cluster.fleet = NodeFleet::plan(&cluster.dir, voters, base_port)?;
    for place in 1..=cluster.size() {
        cluster.fleet.alter(place, |node| {
            node.config.drain = DRAIN_PERIOD;
            node.run_with(earlier);
        });
        let node = cluster.node(place)?;
        secret_file::write(&node.config.data.settings(), file::render(&node.config).as_bytes())?;
        cluster.fleet.spawn(&node)?;
    }
    cluster.all_ready().await
}

/// Runs the `demo` command of a program until the cluster exists. Returns a token for the operators' API.
async fn found(program: &Path, dir: &Path, nodes: u64, base_port: u16) -> Result<String, CliError> {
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
    let told: Value = serde_json::from_str(&line)
        .map_err(|_| failed(format!("{} demo created no cluster", program.display())))?;
    let pid = demo.id().and_then(|pid| i32::try_from(pid).ok()).and_then(Pid::from_raw);
    if let Some(pid) = pid {
        kill_process(pid, Signal::TERM)?;
    }
    demo.wait().await?;
    let token = told.get("api_token").and_then(Value::as_str).map(str::to_owned);
    token.ok_or_else(|| failed(format!("{} demo printed no token", program.display())))
}
