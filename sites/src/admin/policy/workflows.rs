//! Lists the workflows of a policy, each with a link to its designer. Administrators can remove custom workflows.

use super::{PAGE_PATH, find_policy};
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditRoute, PageNotice, SubmittedEdit};
use crate::admin::form::fields::FormReader;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::ConfigChange;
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
    menu_path: &'static str,
    notice: PageNotice,
    revision: Revision,
    policy: String,
    path: String,
    /// Whether the reader may edit them.
    can_edit: bool,
    rows: Vec<WorkflowRow>,
}

struct WorkflowRow {
    id: WorkflowId,
    name: String,
    description: String,
    kind: &'static str,
    /// Where users can start it. `None` if it is off.
    offered: Option<&'static str>,
    is_custom: bool,
    overrides_methods: bool,
    steps: Vec<&'static str>,
}

pub(crate) fn kind_label(kind: WorkflowKind) -> &'static str {
    match kind {
        WorkflowKind::Register => "Set up password recovery",
        WorkflowKind::ManageProfile => "Manage my profile",
        WorkflowKind::ForgotPassword => "Forgot my password",
        WorkflowKind::ManagePasswords => "Change my password",
        WorkflowKind::UnlockAccount => "Unlock my account",
        WorkflowKind::UsePasscode => "I have a temporary access code",
        WorkflowKind::Notifications => "My notifications",
        WorkflowKind::Custom => "Custom",
    }
}

impl WorkflowRow {
    fn new(policy: &ManagementPolicy, workflow: &Workflow) -> Self {
        Self {
            overrides_methods: policy.overriding_workflows().any(|candidate| candidate.id == workflow.id),
            id: workflow.id,
            name: workflow.display_name().to_owned(),
            description: Workflow::current_wording(&workflow.description).to_owned(),
            kind: kind_label(workflow.kind),
            offered: workflow.enabled.then_some(if workflow.hidden { "By URL only" } else { "Yes" }),
            is_custom: workflow.kind == WorkflowKind::Custom,
            steps: workflow.activities.iter().map(activity::label).collect(),
        }
    }
}

fn render_page(
    context: &AdminContext,
    policy: &ManagementPolicy,
    status: StatusCode,
    revision: Revision,
    notice: PageNotice,
) -> Result<Response, PageError> {
    let path = format!("{PAGE_PATH}/{}", policy.id);
    let page = context.page_layout(format!("Workflows of {}", policy.name))?;
    let template = WorkflowListPage {
        can_edit: page.can_open(format!("{path}/workflows/new")),
        page,
        menu_path: PAGE_PATH,
        notice,
        revision,
        policy: policy.name.clone(),
        path,
        rows: policy.workflows.iter().map(|workflow| WorkflowRow::new(policy, workflow)).collect(),
    };
    render_with_status(status, &template)
}

pub(crate) async fn list_workflows(
    context: AdminContext,
    Path(id): Path<String>,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    render_page(
        &context,
        find_policy(&config, &id)?,
        StatusCode::OK,
        config.revision,
        PageNotice::after_save(context.saved_revision),
    )
}

/// Removes a custom workflow.
pub(crate) async fn delete_workflow(
    context: AdminContext,
    Path((id, workflow)): Path<(String, String)>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let mut policy = find_policy(&config, &id)?.clone();
    let is_target =
        |candidate: &Workflow| candidate.id.to_string() == workflow && candidate.kind == WorkflowKind::Custom;
    let removed = policy
        .workflows
        .iter()
        .find(|candidate| is_target(candidate))
        .map(|candidate| candidate.name.clone());
    let removed = removed.ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    policy.workflows.retain(|candidate| !is_target(candidate));
    let list_path = format!("{PAGE_PATH}/{}/workflows", policy.id);
    let note = format!("Removed workflow {removed} of {}", policy.name);
    let action = format!("{list_path}/{workflow}/remove");
    let mut fields = FormReader::new(form);
    let edit = SubmittedEdit::new(&mut fields, ConfigChange::PutPolicy(Box::new(policy)))?;
    let route = EditRoute { menu_path: PAGE_PATH, action: &action, saved_path: &list_path, note: &note };
    let result = context.save(&edit, route, fields.to_pairs()).await?;
    result.or_else(|unsaved| {
        let config = unsaved.latest.as_ref().unwrap_or(&config);
        render_page(
            &context,
            find_policy(config, &id)?,
            unsaved.status,
            config.revision,
            unsaved.notice("removed"),
        )
    })
}
