//! *After a breach*: the form for a bulk task, its dry run, and the list of tasks. Every node shows the same.

mod form;
pub(super) mod task;

use super::context::AdminContext;
use super::form::fields::{FormReader, refill};
use super::form::inputs::{FormSection, element_id, mark};
use super::form::lookup;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render, render_as};
use askama::Template;
use axum::response::{IntoResponse, Redirect, Response};
use http::StatusCode;
use passquorum_domain::config::ConfigProblem;
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_sites_engine::profiles::bulk_task::{self, BulkDryRun, SelectedUser};
use task::BulkTaskSummary;
use uuid::Uuid;

pub(super) const PAGE_PATH: &str = "/admin/breach";
/// The most users and left-out names that a dry run lists.
const MAX_LISTED_USERS: usize = 1000;
/// The fields that the dry run adds to the form.
const STAGE_FIELD: &str = "do";
const TASK_ID_FIELD: &str = "task";
const DIGEST_FIELD: &str = "seen";

#[derive(Template)]
#[template(path = "admin/breach.html")]
struct BreachPage {
    page: PageLayout,
    part: &'static str,
    /// Empty while the realm's feature level has no bulk tasks.
    sections: Vec<FormSection>,
    /// The markup id of each wrong field, with what is wrong.
    problems: Vec<(String, String)>,
    tasks: Vec<BulkTaskSummary>,
}

#[derive(Template)]
#[template(path = "admin/breach_dry_run.html")]
struct BulkDryRunPage {
    page: PageLayout,
    part: &'static str,
    found: BulkDryRun,
    /// The fields of the form, which the buttons send again.
    carried: Vec<(String, String)>,
    needs_approval: bool,
    /// Whether the users differ from those of the dry run before.
    has_changed: bool,
}

impl BulkDryRunPage {
    fn measures(&self) -> Vec<String> {
        bulk_task::in_words(self.found.measures)
    }

    fn users(&self) -> Vec<&SelectedUser> {
        self.found.users.iter().take(MAX_LISTED_USERS).collect()
    }

    fn left_out(&self) -> impl Iterator<Item = &(String, &'static str)> {
        self.found.left_out.iter().take(MAX_LISTED_USERS)
    }

    fn with_methods(&self) -> usize {
        self.found.users.iter().filter(|user| user.methods > 0).count()
    }
}

async fn form_page(
    context: &AdminContext,
    mut sections: Vec<FormSection>,
    problems: &[ConfigProblem],
) -> Result<Response, PageError> {
    let state = context.app.ports.current().await?;
    mark(&mut sections, problems);
    if state.level() < FeatureLevel::SEVENTH {
        sections.clear();
    }
    let linked = |problem: &ConfigProblem| {
        let inputs = sections.iter().flat_map(|section| &section.inputs);
        match inputs.into_iter().find(|input| input.name == problem.field) {
            Some(input) => (element_id(&input.name), format!("{}: {}", input.label, problem.message)),
            None => (String::new(), problem.message.clone()),
        }
    };
    let problems: Vec<_> = problems.iter().map(linked).collect();
    let mut tasks: Vec<_> =
        state.bulk_tasks().map(|(id, task)| BulkTaskSummary::of(&context.app.ports, id, task)).collect();
    tasks.sort_by_key(|summary| std::cmp::Reverse(summary.task.requested.at));
    let status = if problems.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    render_as(
        status,
        &BreachPage { page: context.page("After a breach")?, part: PAGE_PATH, sections, problems, tasks },
    )
}

pub(super) async fn show(context: AdminContext) -> Result<Response, PageError> {
    form_page(&context, form::sections(&*context.config().await?), &[]).await
}

/// Shows the dry run. If the administrator has seen the same one and confirms it, requests the task.
pub(super) async fn submit(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let ports = &context.app.ports;
    let mut sections = form::sections(&config);
    let mut fields = FormReader::new(form);
    lookup::resolve(&context.app.ports, &config, &sections, &mut fields).await;
    refill(&mut sections, &fields);
    if fields.raw(STAGE_FIELD) == "back" {
        return form_page(&context, sections, &[]).await;
    }
    let Some(asked) = form::read(&mut fields, &config) else {
        return form_page(&context, sections, &fields.take_problems()).await;
    };
    let found = bulk_task::dry_run(ports, &context.staff, asked.connection, &asked.selection, asked.measures);
    let found = match found.await {
        Err(failure) if failure.code == ErrorCode::BadInput => {
            let problem = ConfigProblem { field: String::new(), message: failure.what().to_string() };
            return form_page(&context, sections, &[problem]).await;
        }
        found => found?,
    };
    let digest = found.digest(ports)?.to_string();
    let confirmed =
        fields.raw(TASK_ID_FIELD).parse::<Uuid>().ok().filter(|_| fields.raw(STAGE_FIELD) == "start");
    if let Some(form) = confirmed.filter(|_| fields.raw(DIGEST_FIELD) == digest && !found.users.is_empty()) {
        let id =
            bulk_task::request(ports, &context.staff, &context.rights, form, &found, &asked.reason).await?;
        return Ok(Redirect::to(&task::address(id)).into_response());
    }
    let note = format!("dry run of a bulk task by {}: {}", context.staff.display_name, found.selected);
    ports.record(context.staff.actor(), AuditEvent::PeopleSearched, None, &note).await?;
    let mut carried = fields.sent();
    carried.retain(|(name, _)| ![STAGE_FIELD, TASK_ID_FIELD, DIGEST_FIELD].contains(&name.as_str()));
    carried.extend([
        (TASK_ID_FIELD.to_owned(), fresh_uuid(&*ports.entropy).to_string()),
        (DIGEST_FIELD.to_owned(), digest),
    ]);
    render(&BulkDryRunPage {
        page: context.page("Dry run")?,
        part: PAGE_PATH,
        found,
        carried,
        needs_approval: config.general.factors.staff.bulk_approval || !context.rights.are_full(),
        has_changed: confirmed.is_some(),
    })
}
