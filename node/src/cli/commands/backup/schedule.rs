//! `backup schedule`: sets, shows and runs the backups that the nodes take by themselves.

use crate::background::backup::is_inside;
use crate::cli::args::{BackupScheduleCommand, OutputArgs, SetScheduleArgs};
use crate::cli::client::LocalClient;
use crate::cli::commands::{CliError, data_dir, eprint_line, local_data_dir, print_response};
use crate::config::file;
use crate::host::data_dir::DataDir;
use http::Method;
use passquorum_domain::state::backups::{
    BackupSchedule, BackupStatus, NodeBackupStatus, normalize_recipient,
};
use passquorum_domain::types::time::Span;
use passquorum_domain::types::utc;
use passquorum_sites::api::types::ScheduleChangeResponse;
use serde_json::json;
use std::path::Path;
use std::time::Duration;
use tokio::time::{Instant, sleep};

pub(super) const API_PATH: &str = "/api/v1/backups/schedule";
const POLL_INTERVAL: Duration = Duration::from_millis(250);
const SET_NOTICE: &str = "the nodes take a backup now; see the result with: passquorum backup schedule show";
const NO_CHECKSUM_NOTICE: &str = "this recipient has no checksum, so check the first file on the host that has the key: passquorum backup verify FILE --key KEY-FILE";

pub(super) async fn run(command: BackupScheduleCommand) -> Result<(), CliError> {
    match command {
        BackupScheduleCommand::Set(args) => set(&args).await,
        BackupScheduleCommand::Off(output) => {
            let message = "scheduled backups are off; existing files are kept";
            send_change(&output, Method::DELETE, API_PATH, Vec::new(), message).await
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

async fn set(args: &SetScheduleArgs) -> Result<(), CliError> {
    let output = &args.output;
    refuse_test_copy(output)?;
    let status: BackupStatus = LocalClient::new(data_dir(&output.local.dir)?).get(API_PATH).await?;
    let current = status.schedule;
    let schedule = with_options(current.clone(), args)?;
    if let Some((field, remedy)) = schedule.find_problem() {
        return Err(CliError::usage(format!("--{field}: {remedy}")));
    }
    if let Some(data) = local_data_dir(&output.local.dir) {
        check_host(&data, &schedule, current.as_ref(), args.force)?;
    }
    let mut notice = format!("{}\n{SET_NOTICE}", describe_schedule(&schedule));
    if args.recipient.as_ref().is_some_and(|recipient| recipient.matches('.').count() < 2) {
        notice = format!("{notice}\n{NO_CHECKSUM_NOTICE}");
    }
    let path = if args.force { format!("{API_PATH}?force=true") } else { API_PATH.to_owned() };
    send_change(output, Method::PUT, &path, serde_json::to_vec(&schedule)?, &notice).await
}

fn with_options(current: Option<BackupSchedule>, args: &SetScheduleArgs) -> Result<BackupSchedule, CliError> {
    if current.is_none() && args.recipient.is_none() {
        return Err(CliError::usage(
            "there is no schedule, so --recipient is needed; passquorum backup keygen FILE prints one",
        ));
    }
    let current = current.unwrap_or_else(|| BackupSchedule::new(String::new()));
    let recipient = args.recipient.as_deref().map_or(Ok(current.recipient), normalize_recipient);
    let command = match args.command.as_deref() {
        None => current.command,
        Some("") => None,
        Some(name) => Some(name.parse().map_err(|error| CliError::usage(format!("--command: {error}")))?),
    };
    Ok(BackupSchedule {
        recipient: recipient.map_err(|error| CliError::usage(format!("--recipient: {error}")))?,
        folder: args.folder.clone().unwrap_or(current.folder),
        every: args.every.unwrap_or(current.every),
        keep: args.keep.unwrap_or(current.keep),
        history: args.history.choice().unwrap_or(current.history),
        command,
        off_host: args.off_host || (current.off_host && !args.no_off_host),
    })
}

/// The node tests the folder itself, since it may run as another user and in a sandbox.
fn check_host(
    data: &DataDir,
    schedule: &BackupSchedule,
    current: Option<&BackupSchedule>,
    force: bool,
) -> Result<(), CliError> {
    if is_inside(Path::new(&schedule.folder), data.path()).unwrap_or(false) {
        let dir = data.path().display();
        return Err(CliError::usage(format!("--folder: use a folder outside the data directory {dir}")));
    }
    let is_missing = |name: &&_| file::load(data).is_ok_and(|config| !config.commands.contains_key(*name));
    let Some(name) = schedule.command.as_ref().filter(is_missing) else { return Ok(()) };
    let problem = format!(
        "{} has no command {name}, so this node cannot pass its files on; add it to [commands], and restart the node",
        data.config_file().display()
    );
    // Other nodes may have the command.
    if force || current.is_some_and(|current| current.command == schedule.command) {
        eprint_line(&format!("warning: {problem}"));
        return Ok(());
    }
    Err(CliError::failed(format!("{problem}. Nothing was changed; to save anyway, add --force")))
}

fn describe_schedule(BackupSchedule { folder, every, keep, history, .. }: &BackupSchedule) -> String {
    let folder = if folder.is_empty() { "the folder beside each data directory" } else { folder };
    let with = if *history { "with" } else { "without" };
    format!("every {every} to {folder}, {with} the history; each node keeps {keep}")
}

fn refuse_test_copy(output: &OutputArgs) -> Result<(), CliError> {
    if local_data_dir(&output.local.dir).is_some_and(|data| data.is_test_copy()) {
        return Err(CliError::failed(
            "a test copy takes no scheduled backup; run this on a voter of the realm",
        ));
    }
    Ok(())
}

async fn send_change(
    output: &OutputArgs,
    method: Method,
    path: &str,
    body: Vec<u8>,
    message: &str,
) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let response = client.send(method, path, &[], body).await?;
    print_response(output, serde_json::from_slice(response.body())?, |response: ScheduleChangeResponse| {
        for warning in &response.warnings {
            eprint_line(&format!("warning: {warning}"));
        }
        let text = if response.changed { message } else { "nothing changed" };
        Ok(text.lines().map(str::to_owned).collect())
    })
}

async fn run_now(output: &OutputArgs, timeout: Span) -> Result<(), CliError> {
    refuse_test_copy(output)?;
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let mut status: BackupStatus = client.post("/api/v1/backups/run", &json!({})).await?;
    let round = status.round;
    let is_pending = |node: &NodeBackupStatus| node.backups.round < round;
    let start = Instant::now();
    while status.nodes.iter().any(is_pending) && start.elapsed() < Duration::from_millis(timeout.0) {
        sleep(POLL_INTERVAL).await;
        status = client.get(&format!("{API_PATH}?consistency=local")).await?;
    }
    print_response(output, json!(status), |status: BackupStatus| Ok(format_status(&status)))?;
    let failed = list_nodes(&status, |node| !is_pending(node) && node.backups.failure.is_some())
        .map(|nodes| format!("the backup failed on {nodes}; remove the cause, and run this again"));
    let pending = list_nodes(&status, is_pending).map(|nodes| {
        format!("the backup has not finished within {timeout} on {nodes}; see which nodes run with: passquorum status")
    });
    match (failed, pending) {
        (None, None) => Ok(()),
        (None, Some(pending)) => Err(CliError::unavailable(pending)),
        (Some(failed), None) => Err(CliError::failed(failed)),
        (Some(failed), Some(pending)) => Err(CliError::failed(format!("{failed}\n{pending}"))),
    }
}

fn list_nodes(status: &BackupStatus, is_listed: impl Fn(&NodeBackupStatus) -> bool) -> Option<String> {
    let listed = status.nodes.iter().filter(|member| is_listed(member));
    let names: Vec<_> = listed.map(|member| format!("node {}", member.node)).collect();
    (!names.is_empty()).then(|| names.join(", "))
}

fn format_status(status: &BackupStatus) -> Vec<String> {
    let mut lines = Vec::new();
    match &status.schedule {
        None => lines.push("no schedule; set one with: passquorum backup schedule set".to_owned()),
        Some(schedule) => {
            lines.push(describe_schedule(schedule));
            lines.push(format!("recipient {}", schedule.recipient));
            lines.extend(schedule.command.iter().map(|name| format!("command {name}")));
        }
    }
    lines.extend(status.key_request().into_iter().chain(status.copy_request()));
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
