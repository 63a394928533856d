//! Shows when each daily task ran, for how many users and with what result, and the last count of users. Every node
//! shows the same. An administrator can start a task at once from any node.

use super::context::AdminContext;
use super::form::edit::PageNotice;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::extract::Query;
use axum::response::{IntoResponse, Redirect, Response};
use passquorum_domain::config::schedule::TaskKind;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::daily_tasks::{self, TaskOverview};
use passquorum_sites_engine::locale::text;
use serde::Deserialize;

const PAGE_PATH: &str = "/admin/tasks";

#[derive(Template)]
#[template(path = "admin/tasks.html")]
struct TasksPage {
    page: PageLayout,
    part: &'static str,
    notice: PageNotice,
    overview: TaskOverview,
    sends_mail: bool,
}

/// The label of a kind of task.
pub(super) fn called(kind: TaskKind) -> &'static str {
    match kind {
        TaskKind::Registration => "Invitations and reminders to register",
        TaskKind::PasswordExpiry => "Reminders to change the password",
        TaskKind::Statistics => "User count",
        TaskKind::Leavers => "Profiles of users who have left",
        TaskKind::PasswordAge => "Passwords that are too old",
        TaskKind::Reports => "Reports by email",
    }
}

impl TasksPage {
    fn called(&self, task: &TaskKind) -> &'static str {
        called(*task)
    }

    fn writes_to_people(&self) -> bool {
        self.overview.tasks.iter().any(|task| task.sends_mail)
    }

    /// The usual start time of the tasks. Appends "UTC" unless the time has its own zone.
    fn daily_at(&self) -> String {
        let at = self.overview.daily_at.to_string();
        if at.contains(['+', '-', ' ']) { at } else { format!("{at} UTC") }
    }

    fn at(&self, at: &Timestamp) -> String {
        text::utc(*at)
    }
}

/// The query parameter that reports a requested run after a redirect.
#[derive(Deserialize)]
pub(super) struct RunQuery {
    asked: Option<String>,
}

pub(super) async fn page(
    context: AdminContext,
    Query(query): Query<RunQuery>,
) -> Result<Response, PageError> {
    let state = context.app.ports.current().await?;
    let config = context.config().await?;
    let notice = match query.asked {
        Some(_) => PageNotice::Success(
            "The task starts within a minute or two. If it is already running, it starts after that run."
                .to_owned(),
        ),
        None => PageNotice::None,
    };
    let overview = TaskOverview::of(&state, &config, context.app.ports.now());
    let sends_mail = config.general.mail.is_some();
    render(&TasksPage { page: context.page("Tasks")?, part: PAGE_PATH, notice, overview, sends_mail })
}

/// Requests that a task runs at once.
pub(super) async fn run(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let domain = form.text("domain").filter(|domain| !domain.is_empty());
    let task = form.text("task").unwrap_or("");
    daily_tasks::ask(&context.app.ports, &context.staff.actor(), task, domain).await?;
    Ok(Redirect::to(&format!("{PAGE_PATH}?asked=yes")).into_response())
}
