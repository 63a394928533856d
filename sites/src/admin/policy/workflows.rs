//! Lists the workflows of a policy, each with a link to its designer. Administrators can remove custom workflows.

use super::{PAGE_PATH, parse};
use crate::admin::context::AdminContext;
use crate::admin::form::confirm;
use crate::admin::form::edit::{EditOutcome, PageNotice, SubmittedEdit, saved};
use crate::admin::form::fields::FormReader;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_as};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Workflow, WorkflowKind};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{Revision, WorkflowId};
use passquorum_sites_engine::activity;
use passquorum_sites_engine::error::AppError;

#[derive(Template)]
#[template(path = "admin/workflows.html")]
struct WorkflowListPage {
    page: PageLayout,
    part: &'static str,
    notice: PageNotice,
    revision: Revision,
    policy: String,
    path: String,
    /// Whether the reader may edit them.
    may_edit: bool,
    rows: Vec<WorkflowRow>,
}

struct WorkflowRow {
    id: WorkflowId,
    name: String,
    description: String,
    kind: &'static str,
    enabled: bool,
    is_custom: bool,
    overrides_methods: bool,
    steps: Vec<&'static str>,
}

pub(crate) fn kind_label(kind: WorkflowKind) -> &'static str {
    match kind {
        WorkflowKind::Register => "Register",
        WorkflowKind::ManageProfile => "Manage My Profile",
        WorkflowKind::ForgotPassword => "Forgot My Password",
        WorkflowKind::ManagePasswords => "Manage My Passwords",
        WorkflowKind::UnlockAccount => "Unlock My Account",
        WorkflowKind::UsePasscode => "I Have a Passcode",
        WorkflowKind::Notifications => "My Notifications",
        WorkflowKind::Custom => "Custom",
    }
}

impl WorkflowRow {
    fn of(policy: &ManagementPolicy, workflow: &Workflow) -> Self {
        Self {
            overrides_methods: policy.overriding_workflows().any(|one| one.id == workflow.id),
            id: workflow.id,
            name: workflow.name.clone(),
            description: workflow.description.clone(),
            kind: kind_label(workflow.kind),
            enabled: workflow.enabled,
            is_custom: workflow.kind == WorkflowKind::Custom,
            steps: workflow.activities.iter().map(activity::label).collect(),
        }
    }
}

fn find<'c>(config: &'c RealmConfig, id: &str) -> Result<&'c ManagementPolicy, AppError> {
    config.policy(parse(id)?).ok_or_else(|| AppError::new(ErrorCode::NotFound))
}

fn page(
    context: &AdminContext,
    policy: &ManagementPolicy,
    status: StatusCode,
    revision: Revision,
    notice: PageNotice,
) -> Result<Response, PageError> {
    let path = format!("{PAGE_PATH}/{}", policy.id);
    let page = context.page(format!("Workflows of {}", policy.name))?;
    let template = WorkflowListPage {
        may_edit: page.opens(format!("{path}/workflows/new")),
        page,
        part: PAGE_PATH,
        notice,
        revision,
        policy: policy.name.clone(),
        path,
        rows: policy.workflows.iter().map(|workflow| WorkflowRow::of(policy, workflow)).collect(),
    };
    render_as(status, &template)
}

pub(crate) async fn list(context: AdminContext, Path(id): Path<String>) -> Result<Response, PageError> {
    let config = context.config().await?;
    page(&context, find(&config, &id)?, StatusCode::OK, config.revision, PageNotice::after(context.saved))
}

/// Removes a custom workflow.
pub(crate) async fn remove(
    context: AdminContext,
    Path((id, workflow)): Path<(String, String)>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let mut policy = find(&config, &id)?.clone();
    let is_it = |one: &Workflow| one.id.to_string() == workflow && one.kind == WorkflowKind::Custom;
    let removed = policy.workflows.iter().find(|one| is_it(one)).map(|one| one.name.clone());
    let removed = removed.ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    policy.workflows.retain(|one| !is_it(one));
    let list = format!("{PAGE_PATH}/{}/workflows", policy.id);
    let note = format!("Removed workflow {removed} of {}", policy.name);
    let action = format!("{list}/{workflow}/remove");
    let mut fields = FormReader::new(form);
    let edit = SubmittedEdit::new(&mut fields, ConfigChange::PutPolicy(Box::new(policy)))?;
    match context.propose(&edit, &note).await? {
        EditOutcome::Saved(revision) => Ok(saved(&list, revision)),
        EditOutcome::Back => {
            page(&context, find(&config, &id)?, StatusCode::OK, config.revision, PageNotice::None)
        }
        EditOutcome::Unconfirmed(outlook) => {
            confirm::page(&context, PAGE_PATH, &action, &note, edit.base, outlook, fields.sent())
        }
        EditOutcome::Invalid(problems) => {
            let why = problems.first().map(ToString::to_string).unwrap_or_default();
            let status = StatusCode::UNPROCESSABLE_ENTITY;
            page(&context, find(&config, &id)?, status, config.revision, PageNotice::Error(why))
        }
        EditOutcome::Stale(now) => {
            let why = "The configuration changed in the meantime, so nothing was removed.".to_owned();
            page(&context, find(&now, &id)?, StatusCode::CONFLICT, now.revision, PageNotice::Error(why))
        }
    }
}
