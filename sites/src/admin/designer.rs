//! The workflow designer: the available activities on one side, the workflow's activities in order on the other.
//!
//! Invariants: everything works with buttons alone; the page's script only presses them. Nothing is stored before
//! it is saved, which is an edit like any other. The list does not change while a field cannot be parsed.

pub mod activity_inputs;
pub mod draft;
mod dry_run;
pub mod hooks;
mod methods;
mod preview;
mod question_settings;
mod shared_activities;
mod submit;

pub(super) use submit::is_draft_action;

use super::context::AdminContext;
use super::form::edit::{EditForm, PageNotice, SubmittedEdit};
use super::form::fields::{FormReader, refill};
use super::form::inputs::{EditInput, FormSection, attach_problems, element_id};
use super::form::translations::TranslationLanguages;
use super::form::{lookup, requirement};
use super::policy::workflows::kind_label;
use super::policy::{PAGE_PATH, parse_policy_id};
use crate::admin::form::review::ChangeReview;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::extract::{OriginalUri, Path};
use axum::response::Response;
use draft::{ButtonEffect, DesignerAction, WorkflowDraft};
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Activity, Workflow, WorkflowKind};
use passquorum_domain::ports::random_uuid;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{Revision, WorkflowId};
use passquorum_domain::types::translations::Translations;
use passquorum_sites_engine::activity::{self, ActivityDescriptor};
use passquorum_sites_engine::error::AppError;
use shared_activities::{SharedActivity, SharedActivityIndex};
use std::sync::Arc;
use submit::{save_workflow, start_dry_run};
use uuid::Uuid;

#[derive(Template)]
#[template(path = "admin/designer.html")]
struct DesignerPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    /// Problems with the ids of their inputs, where there is one.
    problems: Vec<(String, String)>,
    conflict: Option<ChangeReview>,
    revision: Revision,
    policy: String,
    list_url: String,
    path: String,
    kind: &'static str,
    /// The URL at which users start the workflow, if it is a custom one.
    start_url: Option<String>,
    /// The settings of the workflow as a whole.
    section: FormSection,
    /// Whether the draft differs from the saved workflow.
    is_unsaved: bool,
    dry_run_inputs: Vec<EditInput>,
    palette: Vec<(&'static str, Vec<ActivityDescriptor>)>,
    /// The activities that ignore the policy's list of methods.
    older_activities: Vec<ActivityDescriptor>,
    /// Custom activities of other workflows.
    shared_activities: Vec<SharedActivity>,
    items: Vec<ActivityRow>,
    /// The problems that would prevent saving the draft, shown before the administrator tries.
    draft_problems: Vec<String>,
    /// Whether the administrator may edit the workflow.
    may_edit: bool,
}

/// One activity of the workflow.
struct ActivityRow {
    index: usize,
    number: usize,
    id: String,
    kind: ActivityDescriptor,
    /// For a custom activity, its digest before the edit.
    original_digest: Option<Uuid>,
    inputs: Vec<EditInput>,
    problem: Option<String>,
    /// Whether the last button press affected this activity.
    is_affected: bool,
    is_last: bool,
}

impl ActivityRow {
    fn is_open(&self) -> bool {
        self.is_affected || self.inputs.iter().any(|input| input.problem.is_some())
    }
}

const ACTIVITY_CHANGED_MESSAGE: &str = "Nothing was added, because this activity was changed or removed in the meantime. The list now shows the current activities.";

/// The policy and the workflow that a page is about.
struct DesignerContext {
    config: Arc<RealmConfig>,
    policy: ManagementPolicy,
    workflow: Workflow,
    languages: TranslationLanguages,
}

impl DesignerContext {
    /// Finds the workflow with this id, or starts an empty custom workflow with it.
    async fn load(context: &AdminContext, policy: &str, id: WorkflowId) -> Result<Self, AppError> {
        let config = context.config().await?;
        let policy = config
            .policy(parse_policy_id(policy)?)
            .ok_or_else(|| AppError::new(ErrorCode::NotFound))?
            .clone();
        let current = policy.workflows.iter().find(|workflow| workflow.id == id).cloned();
        let workflow = current.unwrap_or_else(|| Workflow {
            id,
            kind: WorkflowKind::Custom,
            name: String::new(),
            names: Translations::default(),
            description: String::new(),
            descriptions: Translations::default(),
            enabled: true,
            hidden: false,
            notices: None,
            activities: Vec::new(),
        });
        Ok(Self { languages: TranslationLanguages::from_app(&context.app), config, policy, workflow })
    }

    fn list_url(&self) -> String {
        format!("{PAGE_PATH}/{}/workflows", self.policy.id)
    }

    fn path(&self) -> String {
        format!("{}/{}", self.list_url(), self.workflow.id)
    }

    /// Returns the policy with the draft in it, and the draft's index among its workflows.
    fn policy_with_draft(&self, draft: &Workflow) -> (ManagementPolicy, usize) {
        let mut policy = self.policy.clone();
        let index = policy.workflows.iter().position(|workflow| workflow.id == draft.id);
        let index = index.unwrap_or_else(|| {
            policy.workflows.push(draft.clone());
            policy.workflows.len() - 1
        });
        if let Some(workflow) = policy.workflows.get_mut(index) {
            workflow.clone_from(draft);
        }
        (policy, index)
    }
}

/// How the page is shown.
#[derive(Default)]
struct DesignerPageState<'a> {
    status: StatusCode,
    revision: Revision,
    notice: PageNotice,
    problems: &'a [ConfigProblem],
    conflict: Option<ChangeReview>,
    /// The posted fields, if the page must show them exactly as typed.
    submitted: Option<&'a FormReader>,
    affected_index: Option<usize>,
}

fn render_page(
    context: &AdminContext,
    designer: &DesignerContext,
    draft: &WorkflowDraft,
    state: DesignerPageState<'_>,
) -> Result<Response, PageError> {
    let shared = SharedActivityIndex::new(designer, &context.rights);
    let WorkflowDraft { workflow: draft, origins } = draft;
    let mut sections = edit_form(&designer.policy, draft, &designer.config, &designer.languages).sections;
    // The first section is about the workflow as a whole.
    for (index, (section, origin)) in sections.iter_mut().skip(1).zip(origins).enumerate() {
        if let Some(input) = shared.edit_scope_input(&draft::input_prefix(index), origin) {
            section.inputs.insert(0, input);
        }
    }
    sections.push(FormSection::new("", "", dry_run::inputs(&designer.languages)));
    if let Some(fields) = state.submitted {
        refill(&mut sections, fields);
    }
    attach_problems(&mut sections, state.problems);
    let problems = summarize_problems(&sections, draft, state.problems);
    let mut sections = sections.into_iter().map(|section| section.inputs);
    let general = sections.next().unwrap_or_default();
    let dry_run_inputs = sections.next_back().unwrap_or_default();
    let count = draft.activities.len();
    let item = |(index, (activity, inputs)): (usize, (&Activity, Vec<EditInput>))| {
        let field = draft::input_prefix(index);
        let problem = state.problems.iter().find(|problem| problem.field == field);
        ActivityRow {
            index,
            number: index + 1,
            id: element_id(&field),
            kind: activity::descriptor(activity),
            original_digest: origins.get(index).and_then(|origin| origin.digest),
            inputs,
            problem: problem.map(|problem| problem.message.clone()),
            is_affected: state.affected_index == Some(index),
            is_last: index + 1 == count,
        }
    };
    let items = draft.activities.iter().zip(sections).enumerate().map(item).collect();
    let draft_problems = if problems.is_empty() {
        draft::validate(draft).into_iter().map(|problem| problem.message).collect()
    } else {
        Vec::new()
    };
    let name = if draft.name.is_empty() {
        "New workflow".to_owned()
    } else {
        format!("Workflow {}", draft.display_name())
    };
    let page = context.page_layout(name)?;
    let template = DesignerPage {
        may_edit: page.can_post(designer.path()),
        page,
        menu_path: PAGE_PATH,
        notice: state.notice,
        problems,
        conflict: state.conflict,
        revision: state.revision,
        policy: designer.policy.name.clone(),
        list_url: designer.list_url(),
        path: designer.path(),
        kind: kind_label(draft.kind),
        start_url: (draft.kind == WorkflowKind::Custom).then(|| format!("/self-service/start/{}", draft.id)),
        section: FormSection::new("", "", general).with_advanced(|input| {
            !["name", "description", "enabled", "hidden"].contains(&input.name.as_str())
        }),
        is_unsaved: *draft != designer.workflow,
        dry_run_inputs,
        palette: activity_palette(&designer.policy),
        older_activities: list_activities(|activity| is_folded(activity, &designer.policy)),
        shared_activities: shared.list_copyable(origins),
        items,
        draft_problems,
    };
    render_with_status(state.status, &template)
}

/// Activities with their own methods are folded away, except those that the policy already uses.
fn is_folded(activity: &Activity, policy: &ManagementPolicy) -> bool {
    let is_used = policy.enabled_activities().any(|used| activity::key(used) == activity::key(activity));
    !is_used
        && matches!(
            activity,
            Activity::AuthenticateWithQuestions(_)
                | Activity::AuthenticateWithMailCode(_)
                | Activity::AuthenticateWithFactor(_)
                | Activity::AuthenticationMethods(_)
                | Activity::RegisterMethods(_)
                | Activity::EditProfile(_)
        )
}

fn list_activities(filter: impl Fn(&Activity) -> bool) -> Vec<ActivityDescriptor> {
    activity::kinds().iter().filter(|activity| filter(activity)).map(activity::descriptor).collect()
}

/// The activities that can be added, grouped by purpose.
fn activity_palette(policy: &ManagementPolicy) -> Vec<(&'static str, Vec<ActivityDescriptor>)> {
    let can_be_saved = |activity: &Activity| !policy.has_derived_list() || !activity.follows_policy_methods();
    let group = |title, filter: fn(&Activity) -> bool| {
        (
            title,
            list_activities(|activity| {
                filter(activity) && can_be_saved(activity) && !is_folded(activity, policy)
            }),
        )
    };
    vec![
        group("Verify the user", Activity::authenticates),
        group("Perform an action", Activity::makes_change),
        group("Other activities", |activity| !activity.authenticates() && !activity.makes_change()),
    ]
}

fn summarize_problems(
    sections: &[FormSection],
    draft: &Workflow,
    problems: &[ConfigProblem],
) -> Vec<(String, String)> {
    let input =
        |name: &str| sections.iter().flat_map(|section| &section.inputs).find(|input| input.name == name);
    let find_activity = |name: &str| {
        let index: usize = name.strip_prefix("a.")?.split('.').next()?.parse().ok()?;
        draft.activities.get(index).map(|activity| (index, activity::label(activity)))
    };
    let entry = |problem: &ConfigProblem| {
        let label = input(&problem.field).map(|input| format!("{}: ", input.label)).unwrap_or_default();
        let (id, activity_label) = match find_activity(&problem.field) {
            // If the problem concerns a whole activity, its message already names the activity.
            Some((index, activity_label)) if !label.is_empty() => {
                (element_id(&problem.field), format!("{}. {activity_label}, ", index + 1))
            }
            _ if problem.field.is_empty() => (String::new(), String::new()),
            _ => (element_id(&problem.field), String::new()),
        };
        (id, format!("{activity_label}{label}{}", problem.message))
    };
    problems.iter().map(entry).collect()
}

/// Shows a new custom workflow: empty, or a copy of another workflow of the policy (`?from=ID`). Nothing is stored yet.
pub(super) async fn show_new_workflow(
    context: AdminContext,
    Path(policy): Path<String>,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let id = WorkflowId(random_uuid(&*context.app.ports.entropy));
    let designer = DesignerContext::load(&context, &policy, id).await?;
    let from = uri.query().and_then(|query| query.strip_prefix("from="));
    let draft = match from {
        None => designer.workflow.clone(),
        Some(from) => {
            let original = designer.policy.workflows.iter().find(|workflow| workflow.id.to_string() == from);
            let original = original.ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
            let name = format!("Copy of {}", original.display_name()).chars().take(100).collect();
            let names = Translations::default();
            Workflow { id, kind: WorkflowKind::Custom, name, names, ..original.clone() }
        }
    };
    let state = DesignerPageState { revision: designer.config.revision, ..DesignerPageState::default() };
    render_page(&context, &designer, &WorkflowDraft::from_unsaved(draft), state)
}

/// The settings of a workflow as a form, for the search.
pub(super) fn edit_form(
    policy: &ManagementPolicy,
    workflow: &Workflow,
    config: &RealmConfig,
    languages: &TranslationLanguages,
) -> EditForm {
    let activities = workflow.activities.iter().enumerate().map(|(index, activity)| {
        let prefix = draft::input_prefix(index);
        let mut inputs = activity_inputs::inputs(&prefix, activity, &policy.qa, config, languages);
        inputs.extend(hooks::inputs(&prefix, activity));
        FormSection::new(activity::label(activity), "", inputs)
    });
    let general = FormSection::new("What users see first", "", draft::general_inputs(workflow, languages));
    EditForm {
        title: format!("Workflow {} of the policy {}", workflow.display_name(), policy.name),
        menu_path: PAGE_PATH,
        action: format!("{PAGE_PATH}/{}/workflows/{}", policy.id, workflow.id),
        sections: std::iter::once(general).chain(activities).collect(),
        related_links: Vec::new(),
        buttons: Vec::new(),
    }
}

fn parse_workflow_id(id: &str) -> Result<WorkflowId, AppError> {
    id.parse().map_err(|_| AppError::new(ErrorCode::NotFound))
}

pub(super) async fn show_workflow(
    context: AdminContext,
    Path((policy, id)): Path<(String, String)>,
) -> Result<Response, PageError> {
    let designer = DesignerContext::load(&context, &policy, parse_workflow_id(&id)?).await?;
    if designer.policy.workflows.iter().all(|workflow| workflow.id != designer.workflow.id) {
        return Err(AppError::new(ErrorCode::NotFound).into());
    }
    let notice = PageNotice::after_save(context.saved_revision);
    let state =
        DesignerPageState { revision: designer.config.revision, notice, ..DesignerPageState::default() };
    render_page(&context, &designer, &WorkflowDraft::from_stored(designer.workflow.clone()), state)
}

/// Handles a button press in the designer.
pub(super) async fn submit_action(
    context: AdminContext,
    Path((policy, id)): Path<(String, String)>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let designer = DesignerContext::load(&context, &policy, parse_workflow_id(&id)?).await?;
    let action = DesignerAction::parse(form.text("do").unwrap_or(""))
        .ok_or_else(|| AppError::bad_input("The form did not specify an action."))?;
    let mut fields = FormReader::new(form);
    let groups = [requirement::posted_groups(&fields)];
    lookup::resolve_short_names(&context.app.ports, &designer.config, &groups, &mut fields).await;
    let mut draft = draft::read(&mut fields, &designer.workflow);
    let (after, index) = designer.policy_with_draft(&draft.workflow);
    let mut edit = SubmittedEdit::new(&mut fields, ConfigChange::PutPolicy(Box::new(after)))?.allow_merge();
    let revision = edit.base;
    if !edit.problems.is_empty() && action != DesignerAction::Save {
        let status = StatusCode::UNPROCESSABLE_ENTITY;
        let problems = edit.problems.as_slice();
        let submitted = Some(&fields);
        return render_page(
            &context,
            &designer,
            &draft,
            DesignerPageState { status, revision, problems, submitted, ..DesignerPageState::default() },
        );
    }
    match action {
        DesignerAction::Preview(number) => {
            preview::render_page(&context, &designer, &draft.workflow, &fields, number)
        }
        DesignerAction::DryRun => start_dry_run(&context, &designer, &draft, index, edit, fields).await,
        DesignerAction::Save => {
            edit.problems.extend(draft::validate(&draft.workflow));
            save_workflow(&context, &designer, &draft, index, edit, fields).await
        }
        DesignerAction::Copy(digest, index) => {
            let copied = SharedActivityIndex::new(&designer, &context.rights).copy_of(digest);
            let effect = copied.map(|activity| draft.add(activity, index));
            let (affected_index, notice) = match effect {
                Some(ButtonEffect { index, message }) => (index, PageNotice::Success(message)),
                None => (None, PageNotice::Error(ACTIVITY_CHANGED_MESSAGE.to_owned())),
            };
            render_page(
                &context,
                &designer,
                &draft,
                DesignerPageState { revision, notice, affected_index, ..DesignerPageState::default() },
            )
        }
        DesignerAction::Show
        | DesignerAction::Add(..)
        | DesignerAction::Move { .. }
        | DesignerAction::Remove(_) => {
            let (affected_index, notice) = match draft::apply_action(&mut draft, action) {
                Some(ButtonEffect { index, message }) => (index, PageNotice::Success(message)),
                None => (None, PageNotice::None),
            };
            render_page(
                &context,
                &designer,
                &draft,
                DesignerPageState { revision, notice, affected_index, ..DesignerPageState::default() },
            )
        }
    }
}

/// The draft's fields, for another page to carry and send back to the designer.
fn hidden_fields(fields: &FormReader) -> Vec<(String, String)> {
    let mut pairs = fields.to_pairs();
    pairs.retain(|(name, _)| name != "do");
    pairs
}
