//! The workflow designer: the available activities on one side, the workflow's activities in order on the other.
//!
//! Invariants: everything works with buttons alone; the page's script only presses them. Nothing is stored before
//! *Save*, which is an edit like any other. The list does not change while a field cannot be parsed.

pub mod activity_inputs;
pub mod draft;
mod dry_run;
pub mod hooks;
mod methods;
mod preview;
mod question_settings;
mod shared_activities;

use super::context::AdminContext;
use super::form::confirm;
use super::form::edit::{EditForm, EditOutcome, PageNotice, SubmittedEdit, compare, saved};
use super::form::fields::{FormReader, refill};
use super::form::inputs::{EditInput, FormSection, element_id, mark};
use super::form::translations::TranslationLanguages;
use super::policy::workflows::kind_label;
use super::policy::{PAGE_PATH, parse};
use crate::admin::form::review::ChangeReview;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_as};
use askama::Template;
use axum::extract::{OriginalUri, Path};
use axum::response::Response;
use draft::{ButtonEffect, DesignerAction, WorkflowDraft};
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig};
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Activity, Workflow, WorkflowKind};
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{Revision, WorkflowId};
use passquorum_domain::types::translations::Translations;
use passquorum_sites_engine::activity::{self, ActivityDescriptor};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::{Message, text};
use shared_activities::{SharedActivity, SharedActivityIndex};
use std::sync::Arc;
use uuid::Uuid;

#[derive(Template)]
#[template(path = "admin/designer.html")]
struct DesignerPage {
    page: PageLayout,
    part: &'static str,
    notice: PageNotice,
    /// Problems with the ids of their inputs, where there is one.
    problems: Vec<(String, String)>,
    stale: Option<ChangeReview>,
    revision: Revision,
    policy: String,
    list: String,
    path: String,
    kind: &'static str,
    /// The URL at which users start the workflow, if it is a custom one.
    address: Option<String>,
    /// The settings of the workflow as a whole.
    section: FormSection,
    /// Whether the draft differs from the saved workflow.
    is_unsaved: bool,
    tester: Vec<EditInput>,
    offers: Vec<(&'static str, Vec<ActivityDescriptor>)>,
    /// Custom activities of other workflows.
    copies: Vec<SharedActivity>,
    items: Vec<ActivityRow>,
    /// The problems that would prevent saving the draft, shown before the administrator tries.
    missing: Vec<String>,
    /// Whether the administrator may edit the workflow.
    may_edit: bool,
}

/// One activity of the workflow.
struct ActivityRow {
    place: usize,
    number: usize,
    id: String,
    kind: ActivityDescriptor,
    /// For a custom activity, its digest before the edit.
    was: Option<Uuid>,
    inputs: Vec<EditInput>,
    problem: Option<String>,
    /// Whether the last button press affected this activity.
    touched: bool,
    is_last: bool,
}

impl ActivityRow {
    fn is_open(&self) -> bool {
        self.touched || self.inputs.iter().any(|input| input.problem.is_some())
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
    async fn of(context: &AdminContext, policy: &str, id: WorkflowId) -> Result<Self, AppError> {
        let config = context.config().await?;
        let policy = config.policy(parse(policy)?).ok_or_else(|| AppError::new(ErrorCode::NotFound))?.clone();
        let present = policy.workflows.iter().find(|workflow| workflow.id == id).cloned();
        let workflow = present.unwrap_or_else(|| Workflow {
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
        Ok(Self { languages: TranslationLanguages::of(&context.app), config, policy, workflow })
    }

    fn list(&self) -> String {
        format!("{PAGE_PATH}/{}/workflows", self.policy.id)
    }

    fn path(&self) -> String {
        format!("{}/{}", self.list(), self.workflow.id)
    }

    /// Returns the policy with the draft in it, and the draft's index among its workflows.
    fn with(&self, draft: &Workflow) -> (ManagementPolicy, usize) {
        let mut policy = self.policy.clone();
        let place = policy.workflows.iter().position(|workflow| workflow.id == draft.id);
        let place = place.unwrap_or_else(|| {
            policy.workflows.push(draft.clone());
            policy.workflows.len() - 1
        });
        if let Some(workflow) = policy.workflows.get_mut(place) {
            workflow.clone_from(draft);
        }
        (policy, place)
    }
}

/// How the page is shown.
#[derive(Default)]
struct DesignerPageState<'a> {
    status: StatusCode,
    revision: Revision,
    notice: PageNotice,
    problems: &'a [ConfigProblem],
    stale: Option<ChangeReview>,
    /// The posted fields, if the page must show them exactly as typed.
    typed: Option<&'a FormReader>,
    touched: Option<usize>,
}

fn page(
    context: &AdminContext,
    subject: &DesignerContext,
    draft: &WorkflowDraft,
    shown: DesignerPageState<'_>,
) -> Result<Response, PageError> {
    let elsewhere = SharedActivityIndex::of(subject, &context.rights);
    let WorkflowDraft { workflow: draft, origins } = draft;
    let mut sections = editor(&subject.policy, draft, &subject.config, &subject.languages).sections;
    // The first section is about the workflow as a whole.
    for (place, (section, origin)) in sections.iter_mut().skip(1).zip(origins).enumerate() {
        if let Some(input) = elsewhere.input(&draft::prefix(place), origin) {
            section.inputs.insert(0, input);
        }
    }
    sections.push(FormSection::new("", "", dry_run::inputs(&subject.languages)));
    if let Some(fields) = shown.typed {
        refill(&mut sections, fields);
    }
    mark(&mut sections, shown.problems);
    let problems = summary(&sections, draft, shown.problems);
    let mut sections = sections.into_iter().map(|section| section.inputs);
    let about = sections.next().unwrap_or_default();
    let tester = sections.next_back().unwrap_or_default();
    let last = draft.activities.len();
    let item = |(place, (activity, inputs)): (usize, (&Activity, Vec<EditInput>))| {
        let field = draft::prefix(place);
        let problem = shown.problems.iter().find(|problem| problem.field == field);
        ActivityRow {
            place,
            number: place + 1,
            id: element_id(&field),
            kind: activity::kind(activity),
            was: origins.get(place).and_then(|origin| origin.was),
            inputs,
            problem: problem.map(|problem| problem.message.clone()),
            touched: shown.touched == Some(place),
            is_last: place + 1 == last,
        }
    };
    let items = draft.activities.iter().zip(sections).enumerate().map(item).collect();
    let missing = if problems.is_empty() {
        draft::problems(draft).into_iter().map(|problem| problem.message).collect()
    } else {
        Vec::new()
    };
    let name =
        if draft.name.is_empty() { "New workflow".to_owned() } else { format!("Workflow {}", draft.name) };
    let page = context.page(name)?;
    let template = DesignerPage {
        may_edit: page.sends(subject.path()),
        page,
        part: PAGE_PATH,
        notice: shown.notice,
        problems,
        stale: shown.stale,
        revision: shown.revision,
        policy: subject.policy.name.clone(),
        list: subject.list(),
        path: subject.path(),
        kind: kind_label(draft.kind),
        address: (draft.kind == WorkflowKind::Custom).then(|| format!("/self-service/start/{}", draft.id)),
        section: FormSection::new("", "", about)
            .with_rare(|input| !["name", "description", "enabled"].contains(&input.name.as_str())),
        is_unsaved: *draft != subject.workflow,
        tester,
        offers: offers(),
        copies: elsewhere.offers(origins),
        items,
        missing,
    };
    render_as(shown.status, &template)
}

/// The activities that can be added, grouped by purpose.
fn offers() -> Vec<(&'static str, Vec<ActivityDescriptor>)> {
    let which = |title, is_it: fn(&Activity) -> bool| {
        (title, activity::kinds().iter().filter(|activity| is_it(activity)).map(activity::kind).collect())
    };
    vec![
        which("Verify the user", Activity::authenticates),
        which("Perform an action", Activity::acts),
        which("Other activities", |activity| !activity.authenticates() && !activity.acts()),
    ]
}

fn summary(sections: &[FormSection], draft: &Workflow, problems: &[ConfigProblem]) -> Vec<(String, String)> {
    let input =
        |name: &str| sections.iter().flat_map(|section| &section.inputs).find(|input| input.name == name);
    let named = |name: &str| {
        let place: usize = name.strip_prefix("a.")?.split('.').next()?.parse().ok()?;
        draft.activities.get(place).map(|activity| (place, activity::label(activity)))
    };
    let entry = |problem: &ConfigProblem| {
        let label = input(&problem.field).map(|input| format!("{}: ", input.label)).unwrap_or_default();
        let (id, of) = match named(&problem.field) {
            // If the problem concerns a whole activity, its message already names the activity.
            Some((place, of)) if !label.is_empty() => {
                (element_id(&problem.field), format!("{}. {of}, ", place + 1))
            }
            _ if problem.field.is_empty() => (String::new(), String::new()),
            _ => (element_id(&problem.field), String::new()),
        };
        (id, format!("{of}{label}{}", problem.message))
    };
    problems.iter().map(entry).collect()
}

/// Shows a new custom workflow: empty, or a copy of another workflow of the policy (`?from=ID`). Nothing is stored yet.
pub(super) async fn new(
    context: AdminContext,
    Path(policy): Path<String>,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let id = WorkflowId(fresh_uuid(&*context.app.ports.entropy));
    let subject = DesignerContext::of(&context, &policy, id).await?;
    let from = uri.query().and_then(|query| query.strip_prefix("from="));
    let draft = match from {
        None => subject.workflow.clone(),
        Some(from) => {
            let original = subject.policy.workflows.iter().find(|workflow| workflow.id.to_string() == from);
            let original = original.ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
            let name = format!("Copy of {}", original.name).chars().take(100).collect();
            let names = Translations::default();
            Workflow { id, kind: WorkflowKind::Custom, name, names, ..original.clone() }
        }
    };
    let shown = DesignerPageState { revision: subject.config.revision, ..DesignerPageState::default() };
    page(&context, &subject, &WorkflowDraft::unsaved(draft), shown)
}

/// The settings of a workflow as a form, for the search.
pub(super) fn editor(
    policy: &ManagementPolicy,
    workflow: &Workflow,
    config: &RealmConfig,
    languages: &TranslationLanguages,
) -> EditForm {
    let activities = workflow.activities.iter().enumerate().map(|(place, activity)| {
        let at = draft::prefix(place);
        let mut inputs = activity_inputs::inputs(&at, activity, &policy.qa, config, languages);
        inputs.extend(hooks::inputs(&at, activity));
        FormSection::new(activity::label(activity), "", inputs)
    });
    let about = FormSection::new("What users see first", "", draft::about(workflow, languages));
    EditForm {
        title: format!("Workflow {} of the policy {}", workflow.name, policy.name),
        part: PAGE_PATH,
        action: format!("{PAGE_PATH}/{}/workflows/{}", policy.id, workflow.id),
        sections: std::iter::once(about).chain(activities).collect(),
        related: Vec::new(),
        buttons: Vec::new(),
    }
}

fn workflow_id(id: &str) -> Result<WorkflowId, AppError> {
    id.parse().map_err(|_| AppError::new(ErrorCode::NotFound))
}

pub(super) async fn show(
    context: AdminContext,
    Path((policy, id)): Path<(String, String)>,
) -> Result<Response, PageError> {
    let subject = DesignerContext::of(&context, &policy, workflow_id(&id)?).await?;
    if subject.policy.workflows.iter().all(|workflow| workflow.id != subject.workflow.id) {
        return Err(AppError::new(ErrorCode::NotFound).into());
    }
    let notice = PageNotice::after(context.saved);
    let shown =
        DesignerPageState { revision: subject.config.revision, notice, ..DesignerPageState::default() };
    page(&context, &subject, &WorkflowDraft::of(subject.workflow.clone()), shown)
}

/// Handles a button press in the designer.
pub(super) async fn press(
    context: AdminContext,
    Path((policy, id)): Path<(String, String)>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let subject = DesignerContext::of(&context, &policy, workflow_id(&id)?).await?;
    let press = DesignerAction::parse(form.text("do").unwrap_or(""))
        .ok_or_else(|| AppError::bad_input("The form did not specify an action."))?;
    let mut fields = FormReader::new(form);
    let mut draft = draft::read(&mut fields, &subject.workflow);
    let (after, place) = subject.with(&draft.workflow);
    let mut edit = SubmittedEdit::new(&mut fields, ConfigChange::PutPolicy(Box::new(after)))?.merging();
    let revision = edit.base;
    if !edit.problems.is_empty() && press != DesignerAction::Save {
        let status = StatusCode::UNPROCESSABLE_ENTITY;
        let problems = edit.problems.as_slice();
        let typed = Some(&fields);
        return page(
            &context,
            &subject,
            &draft,
            DesignerPageState { status, revision, problems, typed, ..DesignerPageState::default() },
        );
    }
    match press {
        DesignerAction::Preview(number) => {
            preview::page(&context, &subject, &draft.workflow, &fields, number)
        }
        DesignerAction::DryRun => rehearse(&context, &subject, &draft, place, edit, fields).await,
        DesignerAction::Save => {
            edit.problems.extend(draft::problems(&draft.workflow));
            save(&context, &subject, &draft, place, edit, fields).await
        }
        DesignerAction::Copy(digest, place) => {
            let copied = SharedActivityIndex::of(&subject, &context.rights).copy_of(digest);
            let done = copied.map(|activity| draft.add(activity, place));
            let (touched, notice) = match done {
                Some(ButtonEffect { at, told }) => (at, PageNotice::Success(told)),
                None => (None, PageNotice::Error(ACTIVITY_CHANGED_MESSAGE.to_owned())),
            };
            page(
                &context,
                &subject,
                &draft,
                DesignerPageState { revision, notice, touched, ..DesignerPageState::default() },
            )
        }
        DesignerAction::Show
        | DesignerAction::Add(..)
        | DesignerAction::Move { .. }
        | DesignerAction::Remove(_) => {
            let (touched, notice) = match draft::carry_out(&mut draft, press) {
                Some(ButtonEffect { at, told }) => (at, PageNotice::Success(told)),
                None => (None, PageNotice::None),
            };
            page(
                &context,
                &subject,
                &draft,
                DesignerPageState { revision, notice, touched, ..DesignerPageState::default() },
            )
        }
    }
}

/// The draft's fields, for another page to carry and send back to the designer.
fn carried(fields: &FormReader) -> Vec<(String, String)> {
    let mut sent = fields.sent();
    sent.retain(|(name, _)| name != "do");
    sent
}

/// Starts a dry run of the draft, if it is valid.
async fn rehearse(
    context: &AdminContext,
    subject: &DesignerContext,
    draft: &WorkflowDraft,
    place: usize,
    edit: SubmittedEdit,
    fields: FormReader,
) -> Result<Response, PageError> {
    let with_draft = subject.config.with(edit.change);
    let mut problems = draft::problems(&draft.workflow);
    let tester = LoginName::parse(&fields.text(dry_run::TEST_USER_FIELD));
    if tester.is_err() {
        let message = Message::from(text::NAME_INVALID).to_string();
        problems.push(ConfigProblem { field: dry_run::TEST_USER_FIELD.to_owned(), message });
    }
    match (with_draft, tester) {
        (Ok(config), Ok(name)) if problems.is_empty() => {
            context.permit(&subject.config, &config).await?;
            dry_run::page(context, subject, &draft.workflow, &fields, config, name).await
        }
        (with_draft, _) => {
            problems.extend(draft::located(with_draft.err().unwrap_or_default(), place));
            let shown = DesignerPageState {
                status: StatusCode::UNPROCESSABLE_ENTITY,
                revision: edit.base,
                problems: &problems,
                typed: Some(&fields),
                ..DesignerPageState::default()
            };
            page(context, subject, draft, shown)
        }
    }
}

async fn save(
    context: &AdminContext,
    subject: &DesignerContext,
    draft: &WorkflowDraft,
    place: usize,
    mut edit: SubmittedEdit,
    fields: FormReader,
) -> Result<Response, PageError> {
    let note = format!("Workflow {} of {}", draft.workflow.name, subject.policy.name);
    let spread = SharedActivityIndex::of(subject, &context.rights).spread(draft, &mut edit);
    match context.propose(&edit, &note).await? {
        EditOutcome::Saved(revision) => Ok(saved(&subject.path(), revision)),
        EditOutcome::Back => page(
            context,
            subject,
            draft,
            DesignerPageState { revision: edit.base, ..DesignerPageState::default() },
        ),
        EditOutcome::Unconfirmed(mut outlook) => {
            outlook.warnings.extend(spread.warnings);
            confirm::page(context, PAGE_PATH, &subject.path(), &note, edit.base, outlook, fields.sent())
        }
        EditOutcome::Invalid(mut problems) => {
            problems.retain(|problem| !spread.repeats(problem));
            let problems = draft::located(problems, place);
            let shown = DesignerPageState {
                status: StatusCode::UNPROCESSABLE_ENTITY,
                revision: edit.base,
                problems: &problems,
                typed: Some(&fields),
                ..DesignerPageState::default()
            };
            page(context, subject, draft, shown)
        }
        EditOutcome::Stale(present) => {
            let (here, _) = subject.with(&draft.workflow);
            let (differences, mut problems) = compare(&present, ConfigChange::PutPolicy(Box::new(here)));
            problems.extend(edit.problems);
            let problems = draft::located(problems, place);
            let shown = DesignerPageState {
                status: StatusCode::CONFLICT,
                revision: present.revision,
                problems: &problems,
                stale: Some(differences),
                typed: Some(&fields),
                ..DesignerPageState::default()
            };
            page(context, subject, draft, shown)
        }
    }
}
