//! The state of the daily tasks as users of the Admin site and the API see it, and the request to run one now.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::config::daily_time::DailyTime;
use passquorum_domain::config::schedule::TaskKind;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{DailyTask, TaskCount, TaskStep};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ConnectionId, PolicyId};
use passquorum_domain::types::time::Timestamp;
use serde::Serialize;
use std::collections::BTreeSet;

#[derive(Serialize)]
pub struct TaskOverview {
    /// The start time of tasks that have none of their own.
    pub daily_at: DailyTime,
    pub tasks: Vec<TaskView>,
    /// None before the first count.
    pub statistics: Option<StatisticsView>,
}

#[derive(Serialize)]
pub struct TaskView {
    pub task: TaskKind,
    /// Whether it needs a mail server.
    #[serde(skip)]
    pub sends_mail: bool,
    /// The alias of its domain.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub domain: Option<String>,
    /// Whether an administrator asked for a run now.
    pub asked: bool,
    /// When the next scheduled run starts, if there is one.
    pub next: Option<Timestamp>,
    /// The current run, or else the last one.
    pub run: Option<RunView>,
}

#[derive(Serialize)]
pub struct RunView {
    pub number: u64,
    pub begun_at: Timestamp,
    pub ended_at: Option<Timestamp>,
    /// The users who got a mail or were counted, and those for whom that failed.
    #[serde(flatten)]
    pub counted: TaskCount,
    /// The code of the error that stops the run now.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trouble: Option<String>,
}

#[derive(Serialize)]
pub struct StatisticsView {
    pub counted_at: Timestamp,
    pub users: u64,
    pub unserved: u64,
    pub policies: Vec<PolicyView>,
    /// The domains that did not answer, or not to the end of the list.
    pub left_out: Vec<String>,
}

#[derive(Serialize)]
pub struct PolicyView {
    pub id: PolicyId,
    pub name: String,
    pub users: u64,
    pub registered: u64,
    pub can_reset: u64,
    pub must_update: u64,
    pub locked: u64,
}

impl TaskOverview {
    pub fn of(state: &RealmState, config: &RealmConfig, now: Timestamp) -> Self {
        let alias = |id: ConnectionId| config.connection(id).map(|connection| connection.alias.clone());
        let kept = state
            .tasks()
            .map(|(task, _)| task)
            .filter(|task| task.connection().is_none_or(|id| alias(id).is_some()));
        let tasks: BTreeSet<DailyTask> = DailyTask::of(config).into_iter().chain(kept).collect();
        let view = |task: DailyTask| {
            let record = state.task(task);
            let run = record.and_then(|record| record.run.as_ref()).map(|run| RunView {
                number: run.plan.number,
                begun_at: run.begun_at,
                ended_at: run.ended_at,
                counted: run.counted,
                trouble: run.trouble.clone(),
            });
            let asked = record.is_some_and(|record| record.asked_at.is_some());
            let sends_mail = task.sends_mail();
            let domain = task.connection().and_then(alias);
            let next = state.next_run(task, now);
            TaskView { task: task.kind(), sends_mail, domain, asked, next, run }
        };
        let statistics = state.statistics().map(|counted| StatisticsView {
            counted_at: counted.counted_at,
            users: counted.users,
            unserved: counted.unserved,
            left_out: counted.left_out.iter().copied().filter_map(alias).collect(),
            policies: counted
                .policies
                .iter()
                .filter_map(|of| {
                    let name = config.policy(of.policy)?.name.clone();
                    let users = of.users;
                    let registered = of.registered;
                    let must_update = of.must_update;
                    let locked = of.locked;
                    Some(PolicyView {
                        id: of.policy,
                        name,
                        users,
                        registered,
                        can_reset: of.ready(),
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

/// Requests a run of the tasks with this name now, for one domain or for all. Returns the number of these tasks.
pub async fn ask(ports: &Ports, actor: &Actor, name: &str, domain: Option<&str>) -> Result<usize, AppError> {
    let config = ports.current_config().await?;
    let meant = domain.map(|typed| passquorum_text::named(&config.connections, |one| &one.alias, typed));
    let is_meant = |task: &DailyTask| {
        let is_of = |one: &DomainConnection| task.connection() == Some(one.id);
        task.name() == name && meant.is_none_or(|found| found.is_some_and(is_of))
    };
    let tasks: Vec<DailyTask> = DailyTask::of(&config).into_iter().filter(is_meant).collect();
    if tasks.is_empty() {
        let why = "this task is not set up: configure reminders in a policy that serves the domain, users who have left in the general settings, the maximum age in a password policy, and emailed reports under Reports";
        return Err(AppError::new(ErrorCode::NotFound).because(why));
    }
    for task in &tasks {
        let action = Action::DailyTask { task: *task, step: TaskStep::Request };
        ports.commit(actor.clone(), action).await?;
    }
    Ok(tasks.len())
}
