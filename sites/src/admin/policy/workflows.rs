//! Lists the workflows of a policy, each with a link to its designer. Administrators can remove custom workflows.

use super::{PART, parse};
use crate::admin::context::AdminContext;
use crate::admin::form::confirm;
use crate::admin::form::edit::{Edit, Notice, Verdict, saved};
use crate::admin::form::fields::Fields;
use crate::extract::Checked;
use crate::page_error::PageError;
use crate::view::{Page, render_as};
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
use passquorum_sites_engine::failure::Failure;

#[derive(Template)]
#[template(path = "admin/workflows.html")]
struct ListPage {
    page: Page,
    part: &'static str,
    notice: Notice,
    revision: Revision,
    policy: String,
    path: String,
    /// Whether the reader may edit them.
    may_edit: bool,
    rows: Vec<Row>,
}

struct Row {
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

impl Row {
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

fn find<'c>(config: &'c RealmConfig, id: &str) -> Result<&'c ManagementPolicy, Failure> {
    config.policy(parse(id)?).ok_or_else(|| Failure::new(ErrorCode::NotFound))
}

fn page(
    context: &AdminContext,
    policy: &ManagementPolicy,
    status: StatusCode,
    revision: Revision,
    notice: Notice,
) -> Result<Response, PageError> {
    let path = format!("{PART}/{}", policy.id);
    let page = context.page(format!("Workflows of {}", policy.name))?;
    let template = ListPage {
        may_edit: page.opens(format!("{path}/workflows/new")),
        page,
        part: PART,
        notice,
        revision,
        policy: policy.name.clone(),
        path,
        rows: policy.workflows.iter().map(|workflow| Row::of(policy, workflow)).collect(),
    };
    render_as(status, &template)
}

pub(crate) async fn list(context: AdminContext, Path(id): Path<String>) -> Result<Response, PageError> {
    let config = context.config().await?;
    page(&context, find(&config, &id)?, StatusCode::OK, config.revision, Notice::after(context.saved))
}

/// Removes a custom workflow.
pub(crate) async fn remove(
    context: AdminContext,
    Path((id, workflow)): Path<(String, String)>,
    Checked(form): Checked,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let mut policy = find(&config, &id)?.clone();
    let is_it = |one: &Workflow| one.id.to_string() == workflow && one.kind == WorkflowKind::Custom;
    let removed = policy.workflows.iter().find(|one| is_it(one)).map(|one| one.name.clone());
    let removed = removed.ok_or_else(|| Failure::new(ErrorCode::NotFound))?;
    policy.workflows.retain(|one| !is_it(one));
    let list = format!("{PART}/{}/workflows", policy.id);
    let note = format!("Removed workflow {removed} of {}", policy.name);
    let action = format!("{list}/{workflow}/remove");
    let mut fields = Fields::new(form);
    let edit = Edit::new(&mut fields, ConfigChange::PutPolicy(Box::new(policy)))?;
    match context.propose(&edit, &note).await? {
        Verdict::Saved(revision) => Ok(saved(&list, revision)),
        Verdict::Back => page(&context, find(&config, &id)?, StatusCode::OK, config.revision, Notice::None),
        Verdict::Unconfirmed(outlook) => {
            confirm::page(&context, PART, &action, &note, edit.base, outlook, fields.sent())
        }
        Verdict::Invalid(problems) => {
            let why = problems.first().map(ToString::to_string).unwrap_or_default();
            let status = StatusCode::UNPROCESSABLE_ENTITY;
            page(&context, find(&config, &id)?, status, config.revision, Notice::Bad(why))
        }
        Verdict::Stale(now) => {
            let why = "The configuration changed in the meantime, so nothing was removed.".to_owned();
            page(&context, find(&now, &id)?, StatusCode::CONFLICT, now.revision, Notice::Bad(why))
        }
    }
}
