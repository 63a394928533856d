//! Shows when each daily task ran, for how many users and with what result, and the last count of users. Every node
//! shows the same. An administrator can start a task at once from any node.

use super::context::AdminContext;
use super::form::edit::{EditRoute, PageNotice, SubmittedEdit};
use super::form::fields::FormReader;
use super::policy::enforcement_form::DEFAULT_DAYS_AFTER_INVITATION;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::extract::Query;
use axum::response::{IntoResponse, Redirect, Response};
use passquorum_domain::config::schedule::TaskKind;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::policy::enforcement::ReminderRule;
use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_sites_engine::daily_tasks::{self, LeaverList, ListedLeaver, TaskOverview};
use passquorum_sites_engine::error::AppError;
use serde::Deserialize;

const PAGE_PATH: &str = "/admin/tasks";
pub(super) const LEAVERS_PATH: &str = "/admin/tasks/leavers";
pub(super) const INVITE_PATH: &str = "/admin/tasks/invite";
const MAX_SHOWN_LEAVERS: usize = 500;

#[derive(Template)]
#[template(path = "admin/tasks.html")]
struct TasksPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    overview: TaskOverview,
    sends_email: bool,
    leavers: LeaverList,
    losses: Option<Finding>,
}

/// The label of a kind of task.
pub(super) fn task_label(kind: TaskKind) -> &'static str {
    match kind {
        TaskKind::Registration => "Invitations and reminders to register",
        TaskKind::PasswordExpiry => "Reminders to change the password",
        TaskKind::Statistics => "User count",
        TaskKind::Leavers => "Profiles of users who have left",
        TaskKind::PasswordAge => "Passwords that are too old",
        TaskKind::Reports => "Scheduled reports",
    }
}

impl TasksPage {
    fn task_label(&self, task: &TaskKind) -> &'static str {
        task_label(*task)
    }

    fn shown_leavers(&self) -> Vec<&ListedLeaver> {
        self.leavers.accounts.iter().take(MAX_SHOWN_LEAVERS).collect()
    }

    fn has_email_tasks(&self) -> bool {
        self.overview.tasks.iter().any(|task| task.sends_email)
    }

    /// The usual start time of the tasks. Appends "UTC" unless the time has its own zone.
    fn default_start_time(&self) -> String {
        let at = self.overview.daily_at.to_string();
        if at.contains(['+', '-', ' ']) { at } else { format!("{at} UTC") }
    }
}

/// The query parameter that reports a requested run after a redirect.
#[derive(Deserialize)]
pub(super) struct RunQuery {
    #[serde(rename = "asked")]
    requested: Option<String>,
}

pub(super) async fn list_tasks(
    context: AdminContext,
    Query(query): Query<RunQuery>,
) -> Result<Response, PageError> {
    let state = context.app.ports.current_state().await?;
    let config = context.config().await?;
    let overview = TaskOverview::new(&state, &config, context.app.ports.now());
    let is_pending = overview
        .tasks
        .iter()
        .any(|task| task.is_requested || task.run.as_ref().is_some_and(|run| run.ended_at.is_none()));
    let notice = match query.requested.as_deref().filter(|asked| is_pending || *asked == "losses") {
        Some("reminders") => {
            PageNotice::Success("The emails are being sent. Reload this page to see the result.".to_owned())
        }
        Some("losses") => PageNotice::Success("The loss is accepted.".to_owned()),
        Some(_) => PageNotice::Success(
            "The task starts within a minute or two. If it is already running, it starts after that run."
                .to_owned(),
        ),
        None => PageNotice::None,
    };
    let sends_email = config.general.email.is_some();
    let page = context.page_layout("Daily tasks")?;
    let leavers = if page.can_post(LEAVERS_PATH) {
        daily_tasks::list_leavers(&context.app.ports, context.staff.actor()).await?
    } else {
        LeaverList::default()
    };
    let losses = context.app.ports.consensus.board().list().into_iter().find(|finding| {
        finding.code == FindingCode::UsersLost && query.requested.as_deref() != Some("losses")
    });
    render(&TasksPage { page, menu_path: PAGE_PATH, notice, overview, sends_email, leavers, losses })
}

/// Requests that a task runs at once.
pub(super) async fn submit_run(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let domain = form.text("domain").filter(|domain| !domain.is_empty());
    let task = form.text("task").unwrap_or("");
    let (ports, actor) = (&context.app.ports, context.staff.actor());
    if form.text("accept_losses").is_some() {
        daily_tasks::accept_losses(ports, &actor, task).await?;
        return Ok(Redirect::to(&format!("{PAGE_PATH}?asked=losses")).into_response());
    }
    daily_tasks::request_run(ports, &actor, task, domain).await?;
    Ok(Redirect::to(&format!("{PAGE_PATH}?asked=yes")).into_response())
}

/// Turns invitations on in every policy, after a review, and starts the task that sends them.
pub(super) async fn start_inviting(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let mut next = RealmConfig::clone(&*context.config().await?);
    for policy in &mut next.policies {
        policy.enforcement.registration.get_or_insert(ReminderRule::for_days(DEFAULT_DAYS_AFTER_INVITATION));
    }
    let mut fields = FormReader::new(form);
    let edit = SubmittedEdit::new(&mut fields, ConfigChange::Replace(Box::new(next)))?;
    let note = "Invite users now and from now on";
    let route = EditRoute { menu_path: PAGE_PATH, action: INVITE_PATH, saved_path: PAGE_PATH, note };
    match context.save(&edit, route, fields.to_pairs()).await? {
        Ok(review) if !review.status().is_redirection() => Ok(review),
        Ok(_) => {
            daily_tasks::request_run(&context.app.ports, &context.staff.actor(), "registration", None)
                .await?;
            Ok(Redirect::to(&format!("{PAGE_PATH}?asked=yes")).into_response())
        }
        Err(unsaved) => match unsaved.notice("saved") {
            PageNotice::Error(message) => Err(AppError::bad_input(message).into()),
            _ => Ok(Redirect::to("/admin/").into_response()),
        },
    }
}

pub(super) async fn confirm_leavers(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    daily_tasks::confirm_leavers(&context.app.ports, &context.staff.actor(), form.text("list").unwrap_or(""))
        .await?;
    Ok(Redirect::to(&format!("{PAGE_PATH}?asked=yes")).into_response())
}
