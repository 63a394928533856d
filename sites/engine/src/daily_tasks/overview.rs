//! The state of the daily tasks as users of the Admin site and the API see it, and the request to run one now.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::config::daily_time::DailyTime;
use passquorum_domain::config::schedule::TaskKind;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{DailyTask, TaskCount, TaskRun, TaskStep};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ConnectionId, PolicyId};
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

#[derive(Serialize, Deserialize)]
pub struct TaskOverview {
    /// The start time of tasks that have none of their own.
    pub daily_at: DailyTime,
    pub tasks: Vec<TaskView>,
    /// None before the first count.
    pub statistics: Option<StatisticsView>,
}

#[derive(Serialize, Deserialize)]
pub struct TaskView {
    pub task: TaskKind,
    /// Whether it needs a mail server.
    #[serde(skip)]
    pub sends_email: bool,
    /// False if it is listed only for its last run.
    #[serde(skip)]
    pub is_configured: bool,
    /// The alias of its domain.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub domain: Option<String>,
    /// Whether an administrator asked for a run now.
    #[serde(rename = "asked")]
    pub is_requested: bool,
    /// When the next scheduled run starts, if there is one.
    pub next: Option<Timestamp>,
    /// The current run, or else the last one.
    pub run: Option<RunView>,
}

#[derive(Serialize, Deserialize)]
pub struct RunView {
    pub number: u64,
    #[serde(rename = "begun_at")]
    pub started_at: Timestamp,
    pub ended_at: Option<Timestamp>,
    /// The users who got an email or were counted, and those for whom that failed.
    #[serde(flatten)]
    pub counts: TaskCount,
    /// The code of the error that stops the run now.
    #[serde(rename = "trouble", skip_serializing_if = "Option::is_none")]
    pub error_code: Option<String>,
    /// Why the run skipped users or did nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

#[derive(Serialize, Deserialize)]
pub struct StatisticsView {
    pub counted_at: Timestamp,
    pub users: u64,
    pub unserved: u64,
    pub policies: Vec<PolicyView>,
    /// The domains that did not answer, or not to the end of the list.
    pub left_out: Vec<String>,
}

#[derive(Serialize, Deserialize)]
pub struct PolicyView {
    pub id: PolicyId,
    pub name: String,
    pub users: u64,
    pub registered: u64,
    pub can_reset: u64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub inside_only: Option<u64>,
    pub must_update: u64,
    pub locked: u64,
}

impl TaskOverview {
    pub fn new(state: &RealmState, config: &RealmConfig, now: Timestamp) -> Self {
        let alias = |id: ConnectionId| config.connection(id).map(|connection| connection.alias.clone());
        let recorded_tasks = state
            .tasks()
            .map(|(task, _)| task)
            .filter(|task| task.connection().is_none_or(|id| alias(id).is_some()));
        let configured = DailyTask::for_config(config);
        let tasks: BTreeSet<DailyTask> = configured.iter().copied().chain(recorded_tasks).collect();
        let view = |task: DailyTask| {
            let record = state.task(task);
            let run = record.and_then(|record| record.run.as_ref()).map(|run| RunView {
                number: run.plan.number,
                started_at: run.started_at,
                ended_at: run.ended_at,
                counts: run.counted,
                error_code: run.last_error.clone(),
                note: explain_run(task, run),
            });
            let is_requested = record.is_some_and(|record| record.requested_at.is_some());
            let sends_email = task.sends_email();
            let domain = task.connection().and_then(alias);
            let next = state.next_run(task, now);
            let is_configured = configured.contains(&task);
            TaskView { task: task.kind(), sends_email, is_configured, domain, is_requested, next, run }
        };
        let statistics = state.statistics().map(|stats| StatisticsView {
            counted_at: stats.counted_at,
            users: stats.users,
            unserved: stats.unserved,
            left_out: stats.left_out.iter().copied().filter_map(alias).collect(),
            policies: stats
                .policies
                .iter()
                .filter_map(|policy_stats| {
                    let name = config.policy(policy_stats.policy)?.name.clone();
                    let users = policy_stats.users;
                    let registered = policy_stats.registered;
                    let must_update = policy_stats.must_update;
                    let locked = policy_stats.locked;
                    Some(PolicyView {
                        id: policy_stats.policy,
                        name,
                        users,
                        registered,
                        can_reset: policy_stats.ready_users(),
                        inside_only: policy_stats.inside_only,
                        must_update,
                        locked,
                    })
                })
                .collect(),
        });
        Self {
            daily_at: config.general.daily_tasks,
            tasks: tasks.into_iter().map(view).collect(),
            statistics,
        }
    }
}

fn explain_run(task: DailyTask, run: &TaskRun) -> Option<String> {
    if let Some(count) = run.too_new {
        return Some(format!("{count} skipped: too new. Accounts under an hour old wait for a later run."));
    }
    if task.kind() == TaskKind::Leavers && run.counted.failed > 0 {
        let note = "The page Audit names the users whose removal failed, and why. The leader's log also has those whom a policy \
                    still serves or who could not be checked, and missing groups.";
        return Some(note.to_owned());
    }
    if run.ended_at.is_none() || run.counted.people > 0 {
        return None;
    }
    let reason = match task.kind() {
        _ if run.counted.failed > 0 => "Some users could not be processed. Run passquorum doctor --check.",
        _ if run.counted.without_address > 0 => {
            "The users who were due have no email address in the directory."
        }
        _ if run.restarts_periods() => {
            "No email was sent. The report of users who must register shows their deadlines."
        }
        _ if run.selection.is_some() => {
            "The users of the report no longer need this email, are excluded from it or have turned it off."
        }
        TaskKind::Registration => {
            "Nobody was due. Unregistered users are invited once, and reminded only on the days in their policy."
        }
        TaskKind::PasswordExpiry => {
            "Nobody was due. Users are reminded only on the days in their policy, once for each."
        }
        TaskKind::Statistics => "No users were found. Check the connections and the scopes of the policies.",
        TaskKind::Leavers => {
            "No user who has left had anything to remove, except any that need confirmation."
        }
        TaskKind::PasswordAge => "No password had to be expired under an enforced maximum age.",
        TaskKind::Reports => "The reports had no recipient or no mail server.",
    };
    Some(reason.to_owned())
}

/// Requests a run of the tasks with this name now, for one domain or for all. Returns the number of these tasks.
pub async fn request_run(
    ports: &Ports,
    actor: &Actor,
    name: &str,
    domain: Option<&str>,
) -> Result<usize, AppError> {
    let config = ports.current_config().await?;
    let target = domain.map(|alias| {
        passquorum_text::find_by_name(&config.connections, |connection| &connection.alias, alias)
    });
    let is_selected = |task: &DailyTask| {
        let has_connection = |connection: &DomainConnection| task.connection() == Some(connection.id);
        task.name() == name && target.is_none_or(|found| found.is_some_and(has_connection))
    };
    let mut tasks = DailyTask::for_config(&config);
    if domain.is_some() {
        tasks.extend(config.general.leavers.iter().map(|scope| DailyTask::Leavers(scope.connection)));
    }
    tasks.retain(is_selected);
    if tasks.is_empty() {
        let cause = "this task is not set up: configure reminders in a policy that serves the domain, users who have left in the general settings, the maximum age in a password policy, and emailed reports under Reports";
        return Err(AppError::new(ErrorCode::NotFound).with_cause(cause));
    }
    for task in &tasks {
        let action = Action::DailyTask { task: *task, step: TaskStep::Request };
        ports.commit(actor.clone(), action).await?;
    }
    Ok(tasks.len())
}

/// Ends the finding about users who can no longer reset, and counts again.
pub async fn accept_losses(ports: &Ports, actor: &Actor, task: &str) -> Result<usize, AppError> {
    if task != DailyTask::Statistics.name() {
        return Err(AppError::bad_input("Only the task statistics can accept losses."));
    }
    ports
        .commit(
            actor.clone(),
            Action::DailyTask { task: DailyTask::Statistics, step: TaskStep::AcceptLosses },
        )
        .await
        .map(|_| 1)
}
