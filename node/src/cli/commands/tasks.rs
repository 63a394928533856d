//! `realm task`: shows and starts the daily tasks, and confirms leavers.

use super::table::format_table;
use super::{CliError, data_dir, escape_controls, print_line};
use crate::cli::args::{OutputArgs, RunTaskArgs, TasksCommand};
use crate::cli::client::LocalClient;
use passquorum_domain::state::daily_task::TaskCount;
use passquorum_domain::types::utc;
use passquorum_sites_engine::daily_tasks::{LeaverList, PolicyView, RunView, TaskOverview};
use serde_json::{Value, json};
use std::fmt::Write as _;

const LEAVERS_PATH: &str = "/api/v1/tasks/leavers";

pub(super) async fn run(command: TasksCommand) -> Result<(), CliError> {
    match command {
        TasksCommand::Show(output) => list_tasks(&output).await,
        TasksCommand::Run(args) => request_run(&args).await,
        TasksCommand::Leavers { output, confirm: None } => list_leavers(&output).await,
        TasksCommand::Leavers { output, confirm: Some(id) } => confirm_leavers(&output, &id).await,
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

fn render(TaskOverview { daily_at, tasks, statistics }: &TaskOverview) -> String {
    let mut out = format!("daily at {daily_at}, except for tasks with their own days or time");
    for task in tasks {
        let domain = task.domain.as_deref().map(escape_controls).unwrap_or_default();
        let status = match &task.run {
            None => "never ran".to_owned(),
            Some(run) => format_run(run),
        };
        let next = match task.next {
            _ if task.is_requested => "will run now".to_owned(),
            Some(next) => format!("next {}", utc::format(next)),
            None => "runs only on request".to_owned(),
        };
        let _ = write!(out, "\n{:<16} {domain:<12} {status}; {next}", task.task.name());
    }
    let Some(totals) = statistics else { return out };
    let users = totals.users;
    let unserved = totals.unserved;
    let at = utc::format(totals.counted_at);
    let _ = write!(out, "\n{users} users on {at}, {unserved} of them served by no policy");
    for PolicyView { name, users, can_reset, must_update, locked, .. } in &totals.policies {
        let name = escape_controls(name);
        let _ = write!(
            out,
            "\n{name}: {users} users, {can_reset} registered, {must_update} must update, {locked} locked"
        );
    }
    for domain in &totals.left_out {
        let _ = write!(out, "\n{} could not be counted completely", escape_controls(domain));
    }
    out
}

fn format_run(run: &RunView) -> String {
    let TaskCount { people, without_address, failed } = run.counts;
    let status = match (run.ended_at, &run.error_code) {
        (Some(end), _) => format!("done {}", utc::format(end)),
        (None, Some(code)) => format!("waiting ({code}), started {}", utc::format(run.started_at)),
        (None, None) => format!("running since {}", utc::format(run.started_at)),
    };
    let note = run
        .note
        .as_ref()
        .map(|note| format!(". {}", escape_controls(note.trim_end_matches('.'))))
        .unwrap_or_default();
    format!("{status}: {people} users, {without_address} without an email address, {failed} failed{note}")
}

async fn request_run(args: &RunTaskArgs) -> Result<(), CliError> {
    let body = if args.accept_losses {
        json!({ "task": args.task, "accept_losses": true })
    } else {
        json!({ "task": args.task, "domain": args.domain })
    };
    let response: Value = client(&args.output)?.post("/api/v1/tasks/run", &body).await?;
    if args.output.json {
        return print_line(&response.to_string());
    }
    print_line("the task starts within two minutes; passquorum realm task show reports its progress")
}

async fn list_leavers(output: &OutputArgs) -> Result<(), CliError> {
    let response: Value = client(output)?.get(LEAVERS_PATH).await?;
    if output.json {
        return print_line(&response.to_string());
    }
    let list: LeaverList = serde_json::from_value(response)?;
    if list.accounts.is_empty() {
        return print_line("no account needs confirmation");
    }
    let mut rows = vec![["ACCOUNT", "STATUS", "SINCE"].map(str::to_owned)];
    rows.extend(list.accounts.iter().map(|account| {
        [escape_controls(account.label()), escape_controls(&account.cause()), utc::format(account.since)]
    }));
    print_line(&format_table(&rows))?;
    for (cause, count) in list.count_by_cause() {
        print_line(&format!("{}: {count}", escape_controls(&cause)))?;
    }
    if list.has_unknown_causes() {
        return print_line(
            "a directory is slow or down, so it is unknown why these accounts are listed; try again in a minute",
        );
    }
    print_line("a missing account may only be hidden by a permission, a filter or the search base")?;
    print_line(&format!(
        "if all these users have left, run: passquorum realm task leavers --confirm {}",
        escape_controls(&list.id)
    ))
}

async fn confirm_leavers(output: &OutputArgs, id: &str) -> Result<(), CliError> {
    let response: Value = client(output)?.post(LEAVERS_PATH, &json!({ "id": id })).await?;
    if output.json {
        return print_line(&response.to_string());
    }
    print_line("the list is confirmed; passquorum realm task show reports how many accounts were cleared")
}
