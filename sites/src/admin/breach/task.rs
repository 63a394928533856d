//! The page of one bulk task: its progress, its users, and the buttons to approve and to stop it.

use super::PAGE_PATH;
use crate::admin::context::AdminContext;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::staff::{not_permitted, reauthentication};
use crate::view::{PageLayout, render};
use askama::Template;
use axum::extract::{OriginalUri, Path};
use axum::response::{IntoResponse, Redirect, Response};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::bulk_task::{BulkStatus, BulkTask};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::BulkTaskId;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::text;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::profiles::bulk_task;
use passquorum_sites_engine::visitor::FormData;

/// The users on one page. Each costs a read in the directory.
const PAGE_SIZE: usize = 50;

pub(super) struct BulkTaskSummary {
    pub(super) address: String,
    pub(super) task: BulkTask,
    pub(super) measures: String,
    status: BulkStatus,
    /// What was decided, when, and by whom.
    decisions: Vec<(&'static str, String, String)>,
}

impl BulkTaskSummary {
    pub(super) fn of(ports: &Ports, id: BulkTaskId, task: &BulkTask) -> Self {
        let decisions = [
            ("Requested", Some(&task.requested)),
            ("Approved", task.approved.as_ref()),
            ("Stopped", task.stopped.as_ref()),
        ];
        let decisions = decisions.into_iter().filter_map(|(what, decision)| {
            let note = bulk_task::note(ports, decision?);
            Some((what, text::utc(decision?.at), note.unwrap_or_else(|| "a restore of the realm".to_owned())))
        });
        Self {
            address: address(id),
            task: task.clone(),
            measures: bulk_task::in_words(task.plan.measures).join(", "),
            status: task.status(ports.now()),
            decisions: decisions.collect(),
        }
    }

    pub(super) fn requested(&self) -> String {
        text::utc(self.task.requested.at)
    }

    /// The class and the words of its badge.
    pub(super) fn badge(&self) -> (&'static str, &'static str) {
        match self.status {
            BulkStatus::AwaitsApproval => ("warn", "Awaiting approval"),
            BulkStatus::Expired => ("bad", "Not approved in time"),
            BulkStatus::Running if self.task.trouble.is_some() => ("bad", "Waiting"),
            BulkStatus::Running => ("", "Running"),
            BulkStatus::Stopped => ("bad", "Stopped"),
            BulkStatus::Done if self.task.failed > 0 => ("warn", "Done, with problems"),
            BulkStatus::Done => ("good", "Done"),
        }
    }

    fn is_open(&self) -> bool {
        matches!(self.status, BulkStatus::AwaitsApproval | BulkStatus::Running)
    }
}

#[derive(Template)]
#[template(path = "admin/breach_task.html")]
struct BulkTaskPage {
    page: PageLayout,
    part: &'static str,
    summary: BulkTaskSummary,
    may_approve: bool,
    may_stop: bool,
    /// Whether the rows are the users with a problem.
    only_problems: bool,
    /// The name of each user, with their problem.
    rows: Vec<(String, String)>,
    /// The addresses of the rows before and after these.
    earlier: Option<String>,
    later: Option<String>,
}

#[derive(Template)]
#[template(path = "admin/breach_progress.html")]
struct ProgressFragment {
    summary: BulkTaskSummary,
}

pub(super) fn address(id: BulkTaskId) -> String {
    format!("{PAGE_PATH}/{id}")
}

fn find<'s>(state: &'s RealmState, id: &str) -> Result<(BulkTaskId, &'s BulkTask), AppError> {
    let found = id.parse().ok().and_then(|id| Some((id, state.bulk_task(id)?)));
    let why = "This task does not exist. Tasks are deleted after a week; the audit and the history keep what it did.";
    found.ok_or_else(|| AppError::new(ErrorCode::NotFound).saying(why))
}

fn may_stop(context: &AdminContext, task: &BulkTask) -> bool {
    context.rights.are_full() || task.requested.by == context.staff.actor()
}

pub(in crate::admin) async fn show(
    context: AdminContext,
    Path(id): Path<String>,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let state = ports.current().await?;
    let (id, task) = find(&state, &id)?;
    let query = FormData::parse(uri.query().unwrap_or("").as_bytes())?;
    let only_problems = query.text("only") == Some("problems");
    let first: usize = query.text("from").and_then(|from| from.parse().ok()).unwrap_or(0);
    let all: Vec<u32> =
        if only_problems { task.problems.keys().copied().collect() } else { (0..task.plan.users).collect() };
    let places: Vec<u32> = all.iter().skip(first).take(PAGE_SIZE).copied().collect();
    let names = bulk_task::names(ports, &state, id, task, &places).await?;
    let problems = places.iter().map(|place| task.problems.get(place).cloned().unwrap_or_default());
    let only = if only_problems { "only=problems&" } else { "" };
    let from = |first: usize| format!("{}?{only}from={first}", address(id));
    let summary = BulkTaskSummary::of(ports, id, task);
    let may_approve = summary.status == BulkStatus::AwaitsApproval
        && context.rights.are_full()
        && task.requested.by != context.staff.actor();
    if may_approve
        && let Some(sign_in) = reauthentication::before_form(&context.app, &context.visit, &context.staff)
    {
        return Ok(sign_in);
    }
    render(&BulkTaskPage {
        page: context.page("Bulk task")?,
        part: PAGE_PATH,
        may_approve,
        may_stop: may_stop(&context, task),
        summary,
        only_problems,
        rows: names.into_iter().zip(problems).collect(),
        earlier: (first > 0).then(|| from(first.saturating_sub(PAGE_SIZE))),
        later: Some(first.saturating_add(PAGE_SIZE)).filter(|next| *next < all.len()).map(from),
    })
}

/// The part of the page that changes, for the script that refreshes it.
pub(in crate::admin) async fn progress(
    context: AdminContext,
    Path(id): Path<String>,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let state = ports.current().await?;
    let (id, task) = find(&state, &id)?;
    render(&ProgressFragment { summary: BulkTaskSummary::of(ports, id, task) })
}

pub(in crate::admin) async fn approve(
    context: AdminContext,
    Path(id): Path<String>,
    _: CsrfCheckedForm,
) -> Result<Response, PageError> {
    let id = find(&*context.app.ports.current().await?, &id)?.0;
    bulk_task::approve(&context.app.ports, &context.staff, id).await?;
    Ok(Redirect::to(&address(id)).into_response())
}

pub(in crate::admin) async fn stop(
    context: AdminContext,
    Path(id): Path<String>,
    _: CsrfCheckedForm,
) -> Result<Response, PageError> {
    let state = context.app.ports.current().await?;
    let (id, task) = find(&state, &id)?;
    if !may_stop(&context, task) {
        return Err(not_permitted(&context.app, &context.staff, "Stop of another administrator's bulk task")
            .await
            .into());
    }
    bulk_task::stop(&context.app.ports, &context.staff, id).await?;
    Ok(Redirect::to(&address(id)).into_response())
}
