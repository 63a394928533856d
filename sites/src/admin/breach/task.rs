//! The page of one bulk task: its progress, its users, and the buttons to approve and to stop it.

use super::PAGE_PATH;
use crate::admin::context::AdminContext;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::staff::{deny_access, reauthentication};
use crate::view::{PageLayout, render};
use askama::Template;
use axum::extract::{OriginalUri, Path};
use axum::response::{IntoResponse, Redirect, Response};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::bulk_task::{BulkStatus, BulkTask};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::BulkTaskId;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::audit::note::AuditNote;
use passquorum_sites_engine::bulk_task;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::helpdesk::history::OperatorNames;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::visitor::FormData;

/// The users on one page. Each costs a read in the directory.
const PAGE_SIZE: usize = 50;

pub(super) struct BulkTaskSummary {
    pub(super) url: String,
    pub(super) task: BulkTask,
    pub(super) measures: String,
    status: BulkStatus,
    /// What was decided, when, and by whom.
    decisions: Vec<(&'static str, Timestamp, String)>,
}

impl BulkTaskSummary {
    pub(super) fn new(ports: &Ports, id: BulkTaskId, task: &BulkTask) -> Self {
        Self {
            url: task_url(id),
            task: task.clone(),
            measures: bulk_task::describe_measures(task.plan.measures).join(", "),
            status: task.status(ports.now()),
            decisions: Vec::new(),
        }
    }

    async fn with_decisions(mut self, ports: &Ports, state: &RealmState) -> Self {
        let decisions = [
            ("Requested", Some(&self.task.requested)),
            ("Approved", self.task.approved.as_ref()),
            ("Stopped", self.task.stopped.as_ref()),
        ];
        for (label, decision) in decisions {
            let Some(decision) = decision else { continue };
            let person = OperatorNames::actor_subject(&decision.by);
            let unnamed = if person.is_some() { "an erased person" } else { "a restore of the realm" };
            let mut note = bulk_task::open_note(ports, decision).unwrap_or_else(|| unnamed.to_owned());
            let names = OperatorNames::resolve_people(ports, state, person.into_iter().collect()).await;
            if let Some(name) = person.and_then(|person| names.get(person)) {
                // The note begins with the display name.
                note.replace_range(..AuditNote(&note).head().len(), name);
            }
            self.decisions.push((label, decision.at, note));
        }
        self
    }

    /// The class and the words of its badge.
    pub(super) fn badge(&self) -> (&'static str, &'static str) {
        match self.status {
            BulkStatus::AwaitsApproval => ("warn", "Awaiting approval"),
            BulkStatus::Expired => ("bad", "Not approved in time"),
            BulkStatus::Running if self.task.last_error.is_some() => ("bad", "Waiting"),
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
    menu_path: &'static str,
    summary: BulkTaskSummary,
    may_approve: bool,
    may_stop: bool,
    /// Whether the rows are the users with a problem.
    only_problems: bool,
    /// The name of each user, with their problem.
    rows: Vec<(String, String)>,
    /// The addresses of the rows before and after these.
    previous_url: Option<String>,
    next_url: Option<String>,
}

#[derive(Template)]
#[template(path = "admin/breach_progress.html")]
struct ProgressFragment {
    page: PageLayout,
    summary: BulkTaskSummary,
}

pub(super) fn task_url(id: BulkTaskId) -> String {
    format!("{PAGE_PATH}/{id}")
}

fn find_task<'s>(state: &'s RealmState, id: &str) -> Result<(BulkTaskId, &'s BulkTask), AppError> {
    let found = id.parse().ok().and_then(|id| Some((id, state.bulk_task(id)?)));
    let message = "This task does not exist. Tasks are deleted after a week; the audit log and the history keep what it did.";
    found.ok_or_else(|| AppError::new(ErrorCode::NotFound).with_message(message))
}

fn may_stop(context: &AdminContext, task: &BulkTask) -> bool {
    context.rights.is_full() || task.requested.by == context.staff.actor()
}

pub(in crate::admin) async fn show_task(
    context: AdminContext,
    Path(id): Path<String>,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let state = ports.current_state().await?;
    let (id, task) = find_task(&state, &id)?;
    let query = FormData::parse(uri.query().unwrap_or("").as_bytes())?;
    let only_problems = query.text("only") == Some("problems");
    let offset: usize = query.text("from").and_then(|from| from.parse().ok()).unwrap_or(0);
    let all: Vec<u32> =
        if only_problems { task.problems.keys().copied().collect() } else { (0..task.plan.users).collect() };
    let indices: Vec<u32> = all.iter().skip(offset).take(PAGE_SIZE).copied().collect();
    let names = bulk_task::read_names(ports, &state, id, task, &indices).await?;
    let problems = indices.iter().map(|index| task.problems.get(index).cloned().unwrap_or_default());
    let filter_query = if only_problems { "only=problems&" } else { "" };
    let page_url = |offset: usize| format!("{}?{filter_query}from={offset}", task_url(id));
    let summary = BulkTaskSummary::new(ports, id, task).with_decisions(ports, &state).await;
    let may_approve = summary.status == BulkStatus::AwaitsApproval
        && context.rights.is_full()
        && task.requested.by != context.staff.actor();
    if may_approve
        && let Some(sign_in) =
            reauthentication::redirect_if_stale(&context.app, &context.request, &context.staff)
    {
        return Ok(sign_in);
    }
    render(&BulkTaskPage {
        page: context.page_layout("Bulk task")?,
        menu_path: PAGE_PATH,
        may_approve,
        may_stop: may_stop(&context, task),
        summary,
        only_problems,
        rows: names.into_iter().zip(problems).collect(),
        previous_url: (offset > 0).then(|| page_url(offset.saturating_sub(PAGE_SIZE))),
        next_url: Some(offset.saturating_add(PAGE_SIZE)).filter(|next| *next < all.len()).map(page_url),
    })
}

/// The part of the page that changes, for the script that refreshes it.
pub(in crate::admin) async fn show_progress(
    context: AdminContext,
    Path(id): Path<String>,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let state = ports.current_state().await?;
    let (id, task) = find_task(&state, &id)?;
    render(&ProgressFragment {
        page: context.page_layout("Bulk task")?,
        summary: BulkTaskSummary::new(ports, id, task).with_decisions(ports, &state).await,
    })
}

pub(in crate::admin) async fn approve_task(
    context: AdminContext,
    Path(id): Path<String>,
    _: CsrfCheckedForm,
) -> Result<Response, PageError> {
    let id = find_task(&*context.app.ports.current_state().await?, &id)?.0;
    bulk_task::approve(&context.app.ports, &context.staff, id).await?;
    Ok(Redirect::to(&task_url(id)).into_response())
}

pub(in crate::admin) async fn stop_task(
    context: AdminContext,
    Path(id): Path<String>,
    _: CsrfCheckedForm,
) -> Result<Response, PageError> {
    let state = context.app.ports.current_state().await?;
    let (id, task) = find_task(&state, &id)?;
    if !may_stop(&context, task) {
        return Err(deny_access(&context.app, &context.staff, "Stop of another administrator's bulk task")
            .await
            .into());
    }
    bulk_task::stop(&context.app.ports, &context.staff, id).await?;
    Ok(Redirect::to(&task_url(id)).into_response())
}
