//! The handlers of a user's page on the Helpdesk site: each passes a form to the engine and draws the result.

use super::operator::OperatorRequest;
use super::user_page::{self, HOME_PATH, Submission, user_url};
use crate::extract::CsrfCheckedForm;
use crate::extract::computer::{ComputerParams, OfflineFields};
use crate::page_error::PageError;
use crate::view::{PageLayout, form_status, render_with_status, see_other};
use askama::Template;
use axum::response::Response;
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::policy::helpdesk::{HelpdeskTask, HelpdeskWorkflow, MustChangeMode};
use passquorum_domain::ports::random_uuid;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::helpdesk::caller_dialogue::CallerPrompt;
use passquorum_sites_engine::helpdesk::outcome::{HelpdeskOutcome, TaskReport};
use passquorum_sites_engine::helpdesk::person_status::PersonStatus;
use passquorum_sites_engine::helpdesk::workflow::{self, WorkflowOffer};
use passquorum_sites_engine::helpdesk::{
    intake_form, passcode, prepared_task, question_verification, reset, user_path,
};
use passquorum_sites_engine::locale::{Message, MessageKey};
use passquorum_sites_engine::methods::calls::NUMBER_FIELD;
use passquorum_sites_engine::visitor::FormData;
use passquorum_sites_engine::visitor::step_form::StepForm;
use std::sync::Arc;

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
    back_url: String,
}

#[derive(Template)]
#[template(path = "helpdesk/workflow.html")]
struct WorkflowPage {
    page: PageLayout,
    problems: FieldErrors,
    user: PersonStatus,
    offer: WorkflowOffer,
    /// The form that the workflow begins with.
    initial_form: Option<StepForm>,
    resets_password: bool,
    /// Whether the operator types the new password.
    is_manual_password: bool,
    assigns_passcode: bool,
    removes_method: bool,
    /// The id of this form. A repeated form is not carried out again.
    form_id: String,
    offline: OfflineFields,
}

impl WorkflowPage {
    /// The initial values of the form for a passcode.
    const DEFAULT_PASSCODE_LEN: usize = PasscodeText::DEFAULT_LENGTH;
}

pub(super) async fn verify_caller(
    context: OperatorRequest,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let (user, mut report) = question_verification::verify(&context, &form).await?;
    if form.text(NUMBER_FIELD).is_some() {
        return Ok(see_other(&format!("{HOME_PATH}call/{}", user_path::encode(&user.record.user)), None));
    }
    let Some(CallerPrompt { form: step, run }) = report.prompt.take() else {
        // The page has its own line about a verified caller.
        report.notice.take_if(|notice| *notice == Message::from(MessageKey("caller-verified")));
        return user_page::render(&context, user, report, Submission::new(&form, None)).await;
    };
    let back_url = user_url(&user.record.user);
    let problems = report.problems;
    let page = context.page_layout(MessageKey("verify-title")).await?.with_reload_url(back_url.clone());
    render_with_status(
        form_status(&problems),
        &MethodPage { page, problems, user, form: step, run, back_url },
    )
}

pub(super) async fn show_answers(
    context: OperatorRequest,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let (user, report) = question_verification::show_answers(&context, &form).await?;
    user_page::render(&context, user, report, Submission::default()).await
}

pub(super) async fn withdraw_passcode(
    context: OperatorRequest,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let (user, report) = passcode::withdraw(&context, &form).await?;
    user_page::render(&context, user, report, Submission::default()).await
}

pub(super) async fn submit_task(
    context: OperatorRequest,
    form: FormData,
    task: HelpdeskTask,
) -> Result<Response, PageError> {
    let outcome = prepared_task::run_task(&context, &form, task).await;
    let (user, report) = keep_refusal_on_page(&context, &form, outcome).await?;
    user_page::render(&context, user, report, Submission::new(&form, Some(task))).await
}

/// The operator goes on from the user's page, for example after the verification has expired.
async fn keep_refusal_on_page(
    context: &OperatorRequest,
    form: &FormData,
    outcome: HelpdeskOutcome,
) -> HelpdeskOutcome {
    match outcome {
        Err(error) if error.code == ErrorCode::Forbidden => {
            let Ok(user) = context.resolve_user(form).await else { return Err(error) };
            let mut problems = FieldErrors::default();
            problems.add("", error.user_message());
            Ok((user, TaskReport::rejected(error.code, problems)))
        }
        other => other,
    }
}

pub(super) async fn show_workflow(
    context: OperatorRequest,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let (user, workflow) = workflow::authorize(&context, &form).await?;
    render_workflow_form(&context, user, &workflow, None, FieldErrors::default()).await
}

pub(super) async fn run_workflow(
    context: OperatorRequest,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let form = Arc::new(form);
    let (user, report) = workflow::run(&context, &form).await?;
    let workflow = workflow::parse_id(&form).and_then(|id| user.policy.helpdesk.workflow(id)).cloned();
    match workflow {
        // The operator corrects the errors in the same form.
        Some(workflow) if !report.problems.is_empty() => {
            render_workflow_form(&context, user, &workflow, Some(&form), report.problems).await
        }
        _ => user_page::render(&context, user, report, Submission::default()).await,
    }
}

/// Draws the form of a workflow with the values that the operator entered before.
async fn render_workflow_form(
    context: &OperatorRequest,
    user: PersonStatus,
    workflow: &HelpdeskWorkflow,
    form: Option<&FormData>,
    problems: FieldErrors,
) -> Result<Response, PageError> {
    let initial_form = intake_form::build_form(context, &user, workflow, form).await?;
    let offer = WorkflowOffer::new(workflow, &context.texts);
    let page = context.page_layout(offer.name.clone()).await?;
    let status = form_status(&problems);
    let template = WorkflowPage {
        page: page.with_reload_url(user_url(&user.record.user)),
        problems,
        user,
        offer,
        initial_form,
        resets_password: workflow.tasks.contains(HelpdeskTask::ResetPassword),
        is_manual_password: form.is_some_and(|form| !reset::requests_generated(form)),
        assigns_passcode: workflow.tasks.contains(HelpdeskTask::AssignPasscode),
        removes_method: workflow.tasks.contains(HelpdeskTask::RemoveMethod),
        form_id: random_uuid(&*context.app.ports.entropy).to_string(),
        offline: form.and_then(|form| ComputerParams::from_form(form).offline).unwrap_or_default(),
    };
    render_with_status(status, &template)
}
