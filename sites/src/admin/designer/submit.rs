//! Saves a submitted draft, or starts its dry run.

use super::draft::WorkflowDraft;
use super::shared_activities::SharedActivityIndex;
use super::{DesignerAction, DesignerContext, DesignerPageState, draft, dry_run, render_page};
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditRoute, SubmittedEdit, review_change};
use crate::admin::form::fields::FormReader;
use crate::admin::policy::PAGE_PATH;
use crate::page_error::PageError;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, ConfigProblem};
use passquorum_domain::directory::LoginName;
use passquorum_sites_engine::locale::{Message, text};
use passquorum_sites_engine::visitor::FormData;

/// Starts a dry run of the draft, if it is valid.
pub(super) async fn start_dry_run(
    context: &AdminContext,
    designer: &DesignerContext,
    draft: &WorkflowDraft,
    index: usize,
    edit: SubmittedEdit,
    fields: FormReader,
) -> Result<Response, PageError> {
    let with_draft = designer.config.with_change(edit.change);
    let mut problems = draft::validate(&draft.workflow);
    let test_user = LoginName::parse(&fields.text(dry_run::TEST_USER_FIELD));
    if test_user.is_err() {
        let message = Message::from(text::NAME_INVALID).to_string();
        problems.push(ConfigProblem { field: dry_run::TEST_USER_FIELD.to_owned(), message });
    }
    match (with_draft, test_user) {
        (Ok(config), Ok(name)) if problems.is_empty() => {
            context.authorize_edit(&designer.config, &config).await?;
            dry_run::render_page(context, designer, &draft.workflow, &fields, config, name).await
        }
        (with_draft, _) => {
            problems.extend(draft::locate_problems(with_draft.err().unwrap_or_default(), index));
            let state = DesignerPageState {
                status: StatusCode::UNPROCESSABLE_ENTITY,
                revision: edit.base,
                problems: &problems,
                submitted: Some(&fields),
                ..DesignerPageState::default()
            };
            render_page(context, designer, draft, state)
        }
    }
}

pub(super) async fn save_workflow(
    context: &AdminContext,
    designer: &DesignerContext,
    draft: &WorkflowDraft,
    index: usize,
    mut edit: SubmittedEdit,
    fields: FormReader,
) -> Result<Response, PageError> {
    let note = format!("Workflow {} of {}", draft.workflow.display_name(), designer.policy.name);
    let propagation = SharedActivityIndex::new(designer, &context.rights).propagate(draft, &mut edit);
    edit.warnings.extend_from_slice(&propagation.warnings);
    let path = designer.path();
    let route = EditRoute { menu_path: PAGE_PATH, action: &path, saved_path: &path, note: &note };
    let result = context.save(&edit, route, fields.to_pairs()).await?;
    result.or_else(|mut unsaved| {
        let submitted = (!unsaved.went_back()).then_some(&fields);
        unsaved.problems.retain(|problem| !propagation.is_duplicate(problem));
        if let Some(latest) = &unsaved.latest {
            // The conflict shows only this policy, even if the edit also reaches others.
            let (policy, _) = designer.policy_with_draft(&draft.workflow);
            let (conflict, problems) = review_change(latest, ConfigChange::PutPolicy(Box::new(policy)));
            unsaved.conflict = Some(conflict);
            unsaved.problems = [problems, edit.problems].concat();
        }
        let problems = draft::locate_problems(unsaved.problems, index);
        let state = DesignerPageState {
            status: unsaved.status,
            revision: unsaved.revision,
            problems: &problems,
            conflict: unsaved.conflict,
            submitted,
            ..DesignerPageState::default()
        };
        render_page(context, designer, draft, state)
    })
}

/// Whether the form only edits or previews the draft. A dry run does more: it runs scripts.
pub(crate) fn is_draft_action(form: &FormData) -> bool {
    matches!(
        form.text("do").and_then(DesignerAction::parse),
        Some(
            DesignerAction::Preview(_)
                | DesignerAction::Copy(..)
                | DesignerAction::Show
                | DesignerAction::Add(..)
                | DesignerAction::Move { .. }
                | DesignerAction::Remove(_)
        )
    )
}
