//! `tasks`: shows and starts the daily tasks.

use super::{CliError, data_dir, escape_controls, print_line};
use crate::cli::args::{OutputArgs, RunTaskArgs, TasksCommand};
use crate::cli::client::LocalClient;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use serde::Deserialize;
use serde_json::{Value, json};
use std::fmt::Write as _;

#[derive(Deserialize)]
struct TaskListing {
    daily_at: String,
    tasks: Vec<ListedTask>,
    statistics: Option<UserTotals>,
}

#[derive(Deserialize)]
struct ListedTask {
    task: String,
    domain: Option<String>,
    #[serde(rename = "asked")]
    requested: bool,
    next: Option<Timestamp>,
    run: Option<ListedTaskRun>,
}

#[derive(Deserialize)]
struct ListedTaskRun {
    #[serde(rename = "begun_at")]
    started_at: Timestamp,
    ended_at: Option<Timestamp>,
    people: u64,
    without_address: u64,
    failed: u64,
    #[serde(rename = "trouble")]
    error_code: Option<String>,
    note: Option<String>,
}

#[derive(Deserialize)]
struct UserTotals {
    counted_at: Timestamp,
    users: u64,
    unserved: u64,
    policies: Vec<PolicyTotals>,
    left_out: Vec<String>,
}

#[derive(Deserialize)]
struct PolicyTotals {
    name: String,
    users: u64,
    registered: u64,
    /// A node of feature level 7 does not say.
    can_reset: Option<u64>,
    must_update: u64,
    locked: u64,
}

pub(super) async fn run(command: TasksCommand) -> Result<(), CliError> {
    match command {
        TasksCommand::Show(output) => list_tasks(&output).await,
        TasksCommand::Run(args) => request_run(&args).await,
    }
}

fn client(output: &OutputArgs) -> Result<LocalClient, CliError> {
    Ok(LocalClient::new(data_dir(&output.local.dir)?))
}

async fn list_tasks(output: &OutputArgs) -> Result<(), CliError> {
    let response: Value = client(output)?.get("/api/v1/tasks").await?;
    if output.json {
        return print_line(&response.to_string());
    }
    print_line(&render(&serde_json::from_value(response)?))
}

fn render(TaskListing { daily_at, tasks, statistics }: &TaskListing) -> String {
    let mut out = format!("daily at {daily_at}, except for tasks with their own days or time");
    for task in tasks {
        let domain = task.domain.as_deref().map(escape_controls).unwrap_or_default();
        let status = match &task.run {
            None => "never ran".to_owned(),
            Some(run) => format_run(run),
        };
        let next = match task.next {
            _ if task.requested => "will run now".to_owned(),
            Some(next) => format!("next {}", utc::format(next)),
            None => "runs only on request".to_owned(),
        };
        let _ = write!(out, "\n{:<16} {domain:<12} {status}; {next}", task.task);
    }
    let Some(totals) = statistics else { return out };
    let users = totals.users;
    let unserved = totals.unserved;
    let at = utc::format(totals.counted_at);
    let _ = write!(out, "\n{users} users on {at}, {unserved} of them served by no policy");
    for PolicyTotals { name, users, registered, can_reset, must_update, locked } in &totals.policies {
        let registered = can_reset.unwrap_or(*registered);
        let name = escape_controls(name);
        let _ = write!(
            out,
            "\n{name}: {users} users, {registered} registered, {must_update} must update, {locked} locked"
        );
    }
    for domain in &totals.left_out {
        let _ = write!(out, "\n{} could not be counted completely", escape_controls(domain));
    }
    out
}

fn format_run(run: &ListedTaskRun) -> String {
    let ListedTaskRun { people, without_address, failed, .. } = run;
    let status = match (run.ended_at, &run.error_code) {
        (Some(end), _) => format!("done {}", utc::format(end)),
        (None, Some(code)) => format!("waiting ({code}), started {}", utc::format(run.started_at)),
        (None, None) => format!("running since {}", utc::format(run.started_at)),
    };
    let note = run.note.as_ref().map(|note| format!(". {}", escape_controls(note))).unwrap_or_default();
    format!("{status}: {people} users, {without_address} without an email address, {failed} failed{note}")
}

async fn request_run(args: &RunTaskArgs) -> Result<(), CliError> {
    let body = json!({ "task": args.task, "domain": args.domain });
    let response: Value = client(&args.output)?.post("/api/v1/tasks/run", &body).await?;
    if args.output.json {
        return print_line(&response.to_string());
    }
    print_line("the task starts within two minutes; passquorum tasks show reports its progress")
}
