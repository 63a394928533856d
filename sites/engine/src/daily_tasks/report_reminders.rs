//! Starts the runs that invite or remind the users of a report.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::config::{RealmConfig, ReportKind};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{DailyTask, ReminderSelection, TaskRecord, TaskStep};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_reports::{Calendar, ReportQuery};
use std::collections::BTreeSet;

/// Only for the report of users who must register.
#[derive(Clone, Copy, Default)]
pub struct ReminderOptions {
    pub only_held: bool,
    pub restart_period: bool,
}

pub struct ReminderRefusal {
    pub code: ErrorCode,
    pub message: &'static str,
}

/// The task that writes to the users of a report, if there is one.
#[must_use]
pub fn reminder_task(kind: ReportKind) -> Option<fn(ConnectionId) -> DailyTask> {
    match kind {
        ReportKind::MustRegister => Some(DailyTask::Registration),
        ReportKind::ExpiringPasswords => Some(DailyTask::PasswordExpiry),
        _ => None,
    }
}

/// Starts a run in each domain of the report. The inner error tells the administrator why none was started.
pub async fn remind_users(
    ports: &Ports,
    actor: &Actor,
    query: &ReportQuery,
    options: ReminderOptions,
) -> Result<Result<(), ReminderRefusal>, AppError> {
    let refuse = |code, message| Ok(Err(ReminderRefusal { code, message }));
    let state = ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let Some(task_for) = reminder_task(query.kind) else {
        return refuse(
            ErrorCode::BadInput,
            "This report has no reminders. Choose the one of users who must register, or of expiring passwords.",
        );
    };

    let ReminderOptions { only_held, restart_period } = options;
    if (only_held || restart_period) && query.kind != ReportKind::MustRegister {
        return refuse(
            ErrorCode::BadInput,
            "Use only_held and restart_period with the report must-register.",
        );
    }

    if restart_period && config.policies.iter().all(|policy| policy.safeguards.registration_days.is_none()) {
        return refuse(
            ErrorCode::BadInput,
            "No policy has a registration period. Set registration_days, or change the date registration_until.",
        );
    }
    let has_past_date = config.policies.iter().any(|policy| {
        query.policy.is_none_or(|id| id == policy.id)
            && policy.safeguards.registration_until.is_some_and(|last| last.is_past(ports.now()))
    });
    if restart_period && has_past_date {
        return refuse(
            ErrorCode::BadInput,
            "The last day of registration (registration_until) has passed in a selected policy, so a new period would have no effect. Remove that date, or select another policy.",
        );
    }
    if config.general.email.is_none() && !restart_period {
        return refuse(ErrorCode::BadInput, "There is no mail server. Add one under Connections, Email.");
    }
    let tasks: BTreeSet<DailyTask> = config
        .policies
        .iter()
        .filter(|policy| query.policy.is_none_or(|id| id == policy.id))
        .flat_map(|policy| &policy.scope)
        .filter(|scope| query.connection.is_none_or(|id| id == scope.connection))
        .map(|scope| task_for(scope.connection))
        .collect();
    if tasks.is_empty() {
        return refuse(ErrorCode::BadInput, "No selected policy applies to this domain. Change the filters.");
    }
    if tasks.iter().any(|task| state.task(*task).and_then(TaskRecord::active_run).is_some()) {
        return refuse(
            ErrorCode::Busy,
            "An earlier run has not ended yet. See Settings, Daily tasks, and try again when it is done.",
        );
    }
    let selection = ReminderSelection {
        policy: query.policy,
        ou: query.ou.clone(),
        user: query.person,
        expires: Calendar::from_config(config).bounds(query.period),
        only_held,
        restart_period,
    };
    for task in tasks {
        let step = TaskStep::Remind(JsonDocument(selection.clone()));
        let detail =
            restart_period.then(|| ports.seal_detail(&describe_restart(config, &selection))).transpose()?;
        ports.commit_with_detail(actor.clone(), Action::DailyTask { task, step }, detail).await?;
    }
    Ok(Ok(()))
}

fn describe_restart(config: &RealmConfig, selection: &ReminderSelection) -> String {
    let mut parts = vec!["registration period restarted".to_owned()];
    parts.extend(
        selection.policy.and_then(|id| config.policy(id)).map(|policy| format!("policy {}", policy.name)),
    );
    parts.extend(selection.ou.as_ref().map(ToString::to_string));
    parts.extend(selection.user.map(|user| format!("user {user}")));
    parts.extend(selection.only_held.then(|| "held invitations only".to_owned()));
    parts.join(", ")
}
