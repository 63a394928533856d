//! The handlers of a user's page on the Helpdesk site: each passes a form to the engine and draws the result.

use super::operator::OperatorRequest;
use crate::extract::computer::{ComputerParams, OfflineFields};
use crate::extract::{CsrfCheckedForm, cookies};
use crate::page_error::{self, PageError};
use crate::view::{PageLayout, render_as, status_with};
use askama::Template;
use askama::filters::HtmlSafe;
use axum::response::Response;
use http::header;
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::helpdesk::{HelpdeskTask, HelpdeskWorkflow, MustChangeMode};
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::helpdesk::caller::CallerStatus;
use passquorum_sites_engine::helpdesk::caller_dialogue::CallerPrompt;
use passquorum_sites_engine::helpdesk::history::{self, HistorySubject, UserHistory};
use passquorum_sites_engine::helpdesk::outcome::TaskReport;
use passquorum_sites_engine::helpdesk::person_status::PersonStatus;
use passquorum_sites_engine::helpdesk::workflow::{self, WorkflowOffer};
use passquorum_sites_engine::helpdesk::{
    intake_form, manual_verification, passcode, person_status, prepared_task, question_verification, reset,
    user_path,
};
use passquorum_sites_engine::locale::{Message, MessageKey, text};
use passquorum_sites_engine::visitor::FormData;
use passquorum_sites_engine::visitor::step_form::StepForm;
use std::sync::Arc;

pub(super) const HOME_PATH: &str = "/helpdesk/";

#[derive(Template)]
#[template(path = "helpdesk/user.html")]
struct HelpdeskUserPage {
    page: PageLayout,
    said: TaskReport,
    problems: FieldErrors,
    user: PersonStatus,
    address: Option<String>,
    history: UserHistory,
    /// The workflows that the operator may run for the user.
    workflows: Vec<WorkflowOffer>,
    /// The id of this page's forms. A repeated form does not make its change again.
    once: String,
    offline: OfflineFields,
}

#[derive(Template)]
#[template(path = "helpdesk/form_start.html")]
struct FormStartHtml<'a> {
    page: &'a PageLayout,
    user: &'a PersonStatus,
    once: &'a str,
    action: &'a str,
}

impl HtmlSafe for FormStartHtml<'_> {}

impl HelpdeskUserPage {
    fn form_start<'a>(&'a self, action: &'a str) -> FormStartHtml<'a> {
        FormStartHtml { page: &self.page, user: &self.user, once: &self.once, action }
    }

    fn entered(&self, field: &str) -> &str {
        self.said.entered.iter().find(|(name, _)| *name == field).map_or("", |(_, value)| value)
    }

    /// Whether a card below the verdict has the task's form.
    fn lists(&self, task: HelpdeskTask) -> bool {
        self.user.offers(task) && !self.leads_with(task)
    }

    /// Whether the task's form stands beside the verdict.
    fn leads_with(&self, task: HelpdeskTask) -> bool {
        self.user.offers(task) && self.user.fitting_task() == Some(task)
    }

    fn fitting_refusal(&self) -> Option<(MessageKey, Message)> {
        self.user.refusal(self.user.fitting_task()?)
    }

    fn link_validity(&self, from: &Timestamp, until: &Timestamp) -> String {
        self.page.say(
            &MessageKey("link-valid").with("from", self.page.time(from)).with("until", self.page.time(until)),
        )
    }

    /// The initial values of the form for a passcode.
    const DEFAULT_PASSCODE_LEN: usize = PasscodeText::DEFAULT_LENGTH;
    /// The bounds of the reason for a verification in another way.
    const MIN_REASON_LEN: usize = manual_verification::MIN_REASON_LEN;
    const MAX_REASON_LEN: usize = manual_verification::MAX_REASON_LEN;

    /// The name of a numbered field.
    fn numbered(&self, name: &str, index: usize) -> String {
        format!("{name}-{index}")
    }
}

/// A page of the method that verifies a caller.
#[derive(Template)]
#[template(path = "helpdesk/method.html")]
struct MethodPage {
    page: PageLayout,
    problems: FieldErrors,
    user: PersonStatus,
    form: StepForm,
    run: String,
    /// The address of the user's page.
    back: String,
}

#[derive(Template)]
#[template(path = "helpdesk/workflow.html")]
struct WorkflowPage {
    page: PageLayout,
    problems: FieldErrors,
    user: PersonStatus,
    offer: WorkflowOffer,
    /// The form that the workflow begins with.
    first: Option<StepForm>,
    resets: bool,
    /// Whether the operator types the new password.
    types: bool,
    assigns: bool,
    removes: bool,
    /// The id of this form. A repeated form is not carried out again.
    once: String,
    offline: OfflineFields,
}

impl WorkflowPage {
    /// The initial values of the form for a passcode.
    const DEFAULT_PASSCODE_LEN: usize = PasscodeText::DEFAULT_LENGTH;
}

pub(super) async fn verify(
    context: OperatorRequest,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let (user, mut said) = question_verification::verify(&context, &form).await?;
    let Some(CallerPrompt { form, run }) = said.asking.take() else {
        return person(&context, user, said).await;
    };
    let back = reload_address(&context, &user);
    let problems = said.problems;
    let page = PageLayout::new(&context.app, &context.visit, Site::Helpdesk, MessageKey("verify-title"))?
        .reloaded_from(back.clone());
    render_as(status_with(&problems), &MethodPage { page, problems, user, form, run, back })
}

pub(super) async fn show_answers(
    context: OperatorRequest,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let (user, said) = question_verification::show_answers(&context, &form).await?;
    person(&context, user, said).await
}

pub(super) async fn withdraw_passcode(
    context: OperatorRequest,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let (user, said) = passcode::withdraw(&context, &form).await?;
    person(&context, user, said).await
}

pub(super) async fn act(
    context: OperatorRequest,
    form: FormData,
    task: HelpdeskTask,
) -> Result<Response, PageError> {
    let (user, said) = prepared_task::act(&context, &form, task).await?;
    // After an error the operator need not ask the caller for the challenge again.
    let offline = ComputerParams::in_form(&form).offline.filter(|_| !said.problems.is_empty());
    person_with(&context, user, said, offline.unwrap_or_default(), person_status::DEFAULT_HISTORY_ROWS).await
}

pub(super) async fn show_workflow(
    context: OperatorRequest,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let (user, workflow) = workflow::chosen(&context, &form).await?;
    form_for(&context, user, &workflow, None, FieldErrors::default()).await
}

pub(super) async fn run_workflow(
    context: OperatorRequest,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let form = Arc::new(form);
    let (user, said) = workflow::run(&context, &form).await?;
    let workflow = workflow::named(&form).and_then(|id| user.policy.helpdesk.workflow(id)).cloned();
    match workflow {
        // The operator corrects the errors in the same form.
        Some(workflow) if !said.problems.is_empty() => {
            form_for(&context, user, &workflow, Some(&form), said.problems).await
        }
        _ => person(&context, user, said).await,
    }
}

/// The address of a user's page. Nodes of the release before have no such page, so there is none until the upgrade is finished.
pub(super) fn own_address(context: &OperatorRequest, user: &UserRef) -> Option<String> {
    let is_known = context.app.ports.consensus.local().level() >= FeatureLevel::SEVENTH;
    is_known.then(|| format!("{HOME_PATH}user/{}", user_path::of(user)))
}

/// The address that the browser loads when the operator reloads a page about this user, or goes back to it.
fn reload_address(context: &OperatorRequest, user: &PersonStatus) -> String {
    own_address(context, &user.record.user).unwrap_or_else(|| HOME_PATH.to_owned())
}

/// Draws the page of a user with the result of the request.
async fn person(
    context: &OperatorRequest,
    user: PersonStatus,
    said: TaskReport,
) -> Result<Response, PageError> {
    person_with(context, user, said, OfflineFields::default(), person_status::DEFAULT_HISTORY_ROWS).await
}

/// The same with what the operator typed about a computer, and with this many events.
pub(super) async fn person_with(
    context: &OperatorRequest,
    user: PersonStatus,
    mut said: TaskReport,
    offline: OfflineFields,
    events: usize,
) -> Result<Response, PageError> {
    let display_name = user.record.display_name.as_str();
    let threshold = Some(user.policy.lockout.threshold);
    let whose = HistorySubject { subject: user.subject, display_name, threshold };
    let history = history::of_user(&context.app.ports, whose, events).await;
    // The browser's history keeps the title, so it contains no name.
    let page = PageLayout::new(&context.app, &context.visit, Site::Helpdesk, MessageKey("account"))?;
    let problems = std::mem::take(&mut said.problems);
    let proof = said.proof.take();
    let status = match said.run.as_ref().and_then(|run| run.stopped.as_ref()) {
        Some(failure) => page_error::status(failure),
        None => status_with(&problems),
    };
    let workflows = user.workflows().map(|workflow| WorkflowOffer::new(workflow, &context.texts)).collect();
    let once = fresh_uuid(&*context.app.ports.entropy).to_string();
    let page = page.reloaded_from(reload_address(context, &user));
    let address = own_address(context, &user.record.user);
    let template =
        HelpdeskUserPage { page, said, problems, user, address, history, workflows, once, offline };
    let mut response = render_as(status, &template)?;
    if let Some((cookie, sealed)) = proof {
        response.headers_mut().append(header::SET_COOKIE, cookies::set_sealed(cookie, sealed));
    }
    Ok(response)
}

/// Draws the form of a workflow with the values that the operator entered before.
async fn form_for(
    context: &OperatorRequest,
    user: PersonStatus,
    workflow: &HelpdeskWorkflow,
    form: Option<&FormData>,
    problems: FieldErrors,
) -> Result<Response, PageError> {
    let first = intake_form::page(context, &user, workflow, form).await?;
    let offer = WorkflowOffer::new(workflow, &context.texts);
    let page = PageLayout::new(&context.app, &context.visit, Site::Helpdesk, offer.name.clone())?;
    let status = status_with(&problems);
    let template = WorkflowPage {
        page: page.reloaded_from(reload_address(context, &user)),
        problems,
        user,
        offer,
        first,
        resets: workflow.tasks.contains(HelpdeskTask::ResetPassword),
        types: form.is_some_and(|form| !reset::is_made(form)),
        assigns: workflow.tasks.contains(HelpdeskTask::AssignPasscode),
        removes: workflow.tasks.contains(HelpdeskTask::RemoveMethod),
        once: fresh_uuid(&*context.app.ports.entropy).to_string(),
        offline: form.and_then(|form| ComputerParams::in_form(form).offline).unwrap_or_default(),
    };
    render_as(status, &template)
}
