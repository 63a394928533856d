//! *After a breach*: the form for a bulk task, its dry run, and the list of tasks. Every node shows the same.

mod form;
pub(super) mod task;

use super::context::AdminContext;
use super::form::fields::{FormReader, refill};
use super::form::inputs::{FormSection, attach_problems, element_id};
use super::form::lookup;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render, render_with_status};
use askama::Template;
use axum::extract::Path;
use axum::response::{IntoResponse, Redirect, Response};
use http::StatusCode;
use passquorum_domain::config::ConfigProblem;
use passquorum_domain::directory::{ObjectGuid, UserRef};
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::bulk_task::{self, BulkDryRun, RemainingResets, SelectedUser};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::users;
use passquorum_sites_engine::visitor::FormData;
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
    menu_path: &'static str,
    sections: Vec<FormSection>,
    /// The markup id of each wrong field, with what is wrong.
    problems: Vec<(String, String)>,
    tasks: Vec<BulkTaskSummary>,
}

#[derive(Template)]
#[template(path = "admin/breach_dry_run.html")]
struct BulkDryRunPage {
    page: PageLayout,
    menu_path: &'static str,
    dry_run: BulkDryRun,
    remaining: RemainingResets,
    /// The fields of the form, which the buttons send again.
    hidden_fields: Vec<(String, String)>,
    needs_approval: bool,
    /// Whether the users differ from those of the dry run before.
    has_changed: bool,
}

impl BulkDryRunPage {
    fn measures(&self) -> Vec<String> {
        bulk_task::describe_measures(self.dry_run.measures)
    }

    fn users(&self) -> Vec<&SelectedUser> {
        self.dry_run.users.iter().take(MAX_LISTED_USERS).collect()
    }

    fn excluded(&self) -> impl Iterator<Item = &(String, &'static str)> {
        self.dry_run.skipped.iter().take(MAX_LISTED_USERS)
    }

    fn count_with_methods(&self) -> usize {
        self.dry_run.users.iter().filter(|user| user.methods > 0).count()
    }
}

async fn render_form(
    context: &AdminContext,
    mut sections: Vec<FormSection>,
    problems: &[ConfigProblem],
) -> Result<Response, PageError> {
    let state = context.app.ports.current_state().await?;
    attach_problems(&mut sections, problems);

    let with_input_id = |problem: &ConfigProblem| {
        let inputs = sections.iter().flat_map(|section| &section.inputs);
        match inputs.into_iter().find(|input| input.name == problem.field) {
            Some(input) => (element_id(&input.name), format!("{}: {}", input.label, problem.message)),
            None => (String::new(), problem.message.clone()),
        }
    };
    let problems: Vec<_> = problems.iter().map(with_input_id).collect();
    let mut tasks: Vec<_> =
        state.bulk_tasks().map(|(id, task)| BulkTaskSummary::new(&context.app.ports, id, task)).collect();
    tasks.sort_by_key(|summary| std::cmp::Reverse(summary.task.requested.at));
    let status = if problems.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    render_with_status(
        status,
        &BreachPage {
            page: context.page_layout("After a breach")?,
            menu_path: PAGE_PATH,
            sections,
            problems,
            tasks,
        },
    )
}

pub(super) async fn show_form(context: AdminContext) -> Result<Response, PageError> {
    render_form(&context, form::sections(&*context.config().await?), &[]).await
}

/// The form, filled in to unregister one user. The ids are in the path because a new sign-in drops the query.
pub(super) async fn show_form_for_user(
    context: AdminContext,
    Path((domain, guid)): Path<(String, String)>,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let mut sections = form::sections(&config);
    let connection =
        config.user_connections().map(|connection| connection.id).find(|id| id.to_string() == domain);
    if let Some((connection, guid)) = connection.zip(guid.parse::<Uuid>().ok()) {
        let user = UserRef { connection, guid: ObjectGuid(guid.to_bytes_le()), dc: String::new() };
        let found = users::find_by_ref(&context.app.ports, &config, &user).await.map_err(AppError::from)?;
        let found = found.ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
        let mut fields = FormReader::new(FormData::parse(b"unregister=on&lock_for=1+day")?);
        fields.set("domain", domain);
        fields.set("users", config.logon_name(connection, &found.first.record.account));
        refill(&mut sections, &fields);
    }
    render_form(&context, sections, &[]).await
}

/// Shows the dry run. If the administrator has seen the same one and confirms it, requests the task.
pub(super) async fn submit_form(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let ports = &context.app.ports;
    let mut sections = form::sections(&config);
    let mut fields = FormReader::new(form);
    lookup::resolve_short_names(&context.app.ports, &config, &sections, &mut fields).await;
    refill(&mut sections, &fields);
    if fields.raw(STAGE_FIELD) == "back" {
        return render_form(&context, sections, &[]).await;
    }
    let Some(request) = form::read(&mut fields, &config) else {
        return render_form(&context, sections, &fields.take_problems()).await;
    };
    let dry_run =
        bulk_task::dry_run(ports, &context.staff, request.connection, &request.selection, request.measures);
    let dry_run = match dry_run.await {
        Err(error) if error.code == ErrorCode::BadInput => {
            let problem = ConfigProblem { field: String::new(), message: error.user_message().to_string() };
            return render_form(&context, sections, &[problem]).await;
        }
        dry_run => dry_run?,
    };
    let digest = dry_run.digest(ports)?.to_string();
    let confirmed =
        fields.raw(TASK_ID_FIELD).parse::<Uuid>().ok().filter(|_| fields.raw(STAGE_FIELD) == "start");
    if let Some(form) = confirmed.filter(|_| fields.raw(DIGEST_FIELD) == digest && !dry_run.users.is_empty())
    {
        let id = bulk_task::create(ports, &context.staff, &context.rights, form, &dry_run, &request.reason)
            .await?;
        return Ok(Redirect::to(&task::task_url(id)).into_response());
    }
    let note = format!("dry run of a bulk task by {}: {}", context.staff.display_name, dry_run.description);
    ports.record_audit(context.staff.actor(), AuditEvent::PeopleSearched, None, &note).await?;
    let mut hidden_fields = fields.to_pairs();
    hidden_fields.retain(|(name, _)| ![STAGE_FIELD, TASK_ID_FIELD, DIGEST_FIELD].contains(&name.as_str()));
    hidden_fields.extend([
        (TASK_ID_FIELD.to_owned(), random_uuid(&*ports.entropy).to_string()),
        (DIGEST_FIELD.to_owned(), digest),
    ]);
    let remaining = RemainingResets::find(ports, &dry_run).await;
    render(&BulkDryRunPage {
        page: context.page_layout("Dry run")?,
        menu_path: PAGE_PATH,
        dry_run,
        remaining,
        hidden_fields,
        needs_approval: config.general.factors.staff.bulk_approval || !context.rights.is_full(),
        has_changed: confirmed.is_some(),
    })
}
