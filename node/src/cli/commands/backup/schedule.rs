//! `backup schedule`: sets, shows and runs the backups that the nodes take by themselves.

use crate::cli::args::{BackupScheduleCommand, OutputArgs};
use crate::cli::client::LocalClient;
use crate::cli::commands::{CliError, data_dir, print_response};
use http::Method;
use passquorum_domain::state::backups::{BackupSchedule, BackupStatus, NodeBackupStatus};
use passquorum_domain::types::time::Span;
use passquorum_domain::types::utc;
use serde::Deserialize;
use serde_json::json;
use std::time::Duration;
use tokio::time::{Instant, sleep};

pub(super) const API_PATH: &str = "/api/v1/backups/schedule";
const POLL_INTERVAL: Duration = Duration::from_millis(250);

#[derive(Deserialize)]
struct ChangeResponse {
    changed: bool,
}

pub(super) async fn run(command: BackupScheduleCommand) -> Result<(), CliError> {
    match command {
        BackupScheduleCommand::Set { output, recipient, folder, every, keep, history, command } => {
            let schedule = BackupSchedule { recipient, folder, every, keep, history, command };
            if let Some((field, remedy)) = schedule.find_problem() {
                return Err(CliError::usage(format!("--{field}: {remedy}")));
            }
            let message = "the nodes take a backup now; see the result with: passquorum backup schedule show";
            send_change(&output, Method::PUT, serde_json::to_vec(&schedule)?, message).await
        }
        BackupScheduleCommand::Off(output) => {
            let message = "the nodes take no more backups; their files stay";
            send_change(&output, Method::DELETE, Vec::new(), message).await
        }
        BackupScheduleCommand::Show(output) => {
            let client = LocalClient::new(data_dir(&output.local.dir)?);
            let response = match client.get(API_PATH).await {
                Ok(response) => response,
                // The operator needs the files most when the quorum is lost.
                Err(_) => client.get(&format!("{API_PATH}?consistency=local")).await?,
            };
            print_response(&output, response, |status: BackupStatus| Ok(format_status(&status)))
        }
        BackupScheduleCommand::Run { output, timeout } => run_now(&output, timeout).await,
    }
}

async fn send_change(
    output: &OutputArgs,
    method: Method,
    body: Vec<u8>,
    message: &str,
) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let response = client.send(method, API_PATH, &[], body).await?;
    print_response(output, serde_json::from_slice(response.body())?, |response: ChangeResponse| {
        Ok(vec![if response.changed { message } else { "nothing changed" }.to_owned()])
    })
}

async fn run_now(output: &OutputArgs, timeout: Span) -> Result<(), CliError> {
    let data = data_dir(&output.local.dir)?;
    if data.is_test_copy() {
        return Err(CliError::failed(
            "a test copy takes no scheduled backup; run this on a voter of the realm",
        ));
    }
    let client = LocalClient::new(data);
    let mut status: BackupStatus = client.post("/api/v1/backups/run", &json!({})).await?;
    let round = status.round;
    let is_pending = |node: &NodeBackupStatus| node.backups.round < round;
    let start = Instant::now();
    while status.nodes.iter().any(is_pending) && start.elapsed() < Duration::from_millis(timeout.0) {
        sleep(POLL_INTERVAL).await;
        status = client.get(&format!("{API_PATH}?consistency=local")).await?;
    }
    print_response(output, json!(status), |status: BackupStatus| Ok(format_status(&status)))?;
    if let Some(failed) = status.nodes.iter().find(|node| !is_pending(node) && node.backups.failure.is_some())
    {
        let node = failed.node;
        return Err(CliError::failed(format!(
            "the backup of node {node} failed; remove the cause, and run this again"
        )));
    }
    match status.nodes.into_iter().find(is_pending) {
        None => Ok(()),
        Some(NodeBackupStatus { node, .. }) => Err(CliError::unavailable(format!(
            "node {node} has not finished within {timeout}; see whether it runs with: passquorum status"
        ))),
    }
}

fn format_status(status: &BackupStatus) -> Vec<String> {
    let mut lines = Vec::new();
    match &status.schedule {
        None => lines.push("no schedule; set one with: passquorum backup schedule set".to_owned()),
        Some(BackupSchedule { recipient, folder, every, keep, history, command }) => {
            let with = if *history { "with" } else { "without" };
            lines.push(format!("every {every} to {folder}, {with} the history; each node keeps {keep}"));
            lines.push(format!("recipient {recipient}"));
            lines.extend(command.iter().map(|name| format!("command {name}")));
        }
    }
    for NodeBackupStatus { node, name, backups } in &status.nodes {
        lines.push(format!("node {node} ({name})"));
        for (kind, backup) in [("scheduled", &backups.scheduled), ("manual", &backups.manual)] {
            let Some(backup) = backup else { continue };
            let note = if backup.file.keys == status.keys { "" } else { " (older than the realm's keys)" };
            lines.push(format!("  {kind:<9}  {}  {}{note}", utc::format(backup.at), backup.file.path));
        }
        if let Some(failure) = &backups.failure {
            lines.push(format!("  failed     {}  {}", utc::format(failure.at), failure.message));
        }
        if status.schedule.is_some() && backups.round != status.round {
            lines.push("  a backup is pending".to_owned());
        } else if backups.last_completed().is_none() {
            lines.push("  no backup".to_owned());
        }
    }
    lines
}
