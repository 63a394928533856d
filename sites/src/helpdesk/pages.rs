//! The handlers of a user's page on the Helpdesk site: each passes a form to the engine and draws the result.

use super::operator::OperatorRequest;
use crate::extract::computer::{ComputerParams, OfflineFields};
use crate::extract::{CsrfCheckedForm, cookies};
use crate::page_error::{self, PageError};
use crate::view::see_other;
use crate::view::{PageLayout, form_status, render_with_status};
use askama::Template;
use askama::filters::HtmlSafe;
use axum::response::Response;
use http::header;
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::helpdesk::{HelpdeskTask, HelpdeskWorkflow, MustChangeMode};
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::helpdesk::caller::CallerStatus;
use passquorum_sites_engine::helpdesk::caller_dialogue::CallerPrompt;
use passquorum_sites_engine::helpdesk::history::{self, HistorySubject, UserHistory};
use passquorum_sites_engine::helpdesk::outcome::{StepReport, StepStatus, TaskReport};
use passquorum_sites_engine::helpdesk::person_status::{MethodOption, PersonStatus};
use passquorum_sites_engine::helpdesk::workflow::{self, WorkflowOffer};
use passquorum_sites_engine::helpdesk::{
    intake_form, manual_verification, passcode, person_status, prepared_task, question_verification, reset,
    user_path,
};
use passquorum_sites_engine::locale::{Message, MessageKey, text};
use passquorum_sites_engine::methods::calls::NUMBER_FIELD;
use passquorum_sites_engine::users::contact;
use passquorum_sites_engine::visitor::FormData;
use passquorum_sites_engine::visitor::step_form::{RuleText, StepForm};
use std::sync::Arc;

pub(super) const HOME_PATH: &str = "/helpdesk/";

#[derive(Template)]
#[template(path = "helpdesk/user.html")]
struct HelpdeskUserPage {
    page: PageLayout,
    report: TaskReport,
    problems: FieldErrors,
    user: PersonStatus,
    url: String,
    /// How to call the user back.
    contact: Vec<Message>,
    password_rules: Vec<RuleText>,
    history: UserHistory,
    /// The workflows that the operator may run for the user.
    workflows: Vec<WorkflowOffer>,
    /// The id of this page's forms. A repeated form does not make its change again.
    form_id: String,
    offline: OfflineFields,
    submitted_task: Option<HelpdeskTask>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum VerificationWay {
    Number,
    Method,
    Questions,
    Manual,
}

struct TaskButton {
    action: &'static str,
    label: String,
    is_suggested: bool,
}

#[derive(Template)]
#[template(path = "helpdesk/form_start.html")]
struct FormStartHtml<'a> {
    page: &'a PageLayout,
    user: &'a PersonStatus,
    form_id: &'a str,
    action: &'a str,
}

impl HtmlSafe for FormStartHtml<'_> {}

impl HelpdeskUserPage {
    fn form_start<'a>(&'a self, action: &'a str) -> FormStartHtml<'a> {
        FormStartHtml { page: &self.page, user: &self.user, form_id: &self.form_id, action }
    }

    fn entered_value(&self, field: &str) -> &str {
        self.report.entered.iter().find(|(name, _)| *name == field).map_or("", |(_, value)| value)
    }

    /// Whether the page shows the result of a task that was carried out.
    fn has_result(&self) -> bool {
        self.report.run.is_some() || (self.submitted_task.is_some() && self.problems.is_empty())
    }

    /// Whether the page shows the result of this task, and so need not repeat it among the facts.
    fn has_result_of(&self, task: HelpdeskTask) -> bool {
        let is_done = |step: &StepReport| step.task == task && step.status == StepStatus::Done;
        (self.submitted_task == Some(task) && self.problems.is_empty())
            || self.report.run.as_ref().is_some_and(|run| run.steps.iter().any(is_done))
    }

    /// The ways to verify this caller, the strongest first.
    fn verification_ways(&self) -> Vec<VerificationWay> {
        let user = &self.user;
        let (allows_methods, has_questions) = match user.caller {
            CallerStatus::VerificationNotRequired | CallerStatus::Verified(_) => return Vec::new(),
            CallerStatus::NoQuestions => (!user.is_blocked_by_lock(), false),
            CallerStatus::Unverified(_) => (true, user.caller_locked_until.is_none()),
            CallerStatus::AnswersRevealed(_) => (false, true),
        };
        [
            (VerificationWay::Number, user.offers_number()),
            (VerificationWay::Method, allows_methods && !user.caller_methods.is_empty()),
            (VerificationWay::Questions, has_questions),
            (VerificationWay::Manual, user.offers_manual_verification() && !user.is_approval_pending()),
        ]
        .into_iter()
        .filter_map(|(way, is_offered)| is_offered.then_some(way))
        .collect()
    }

    /// Whether this way is unfolded: the operator has begun it, or else it is the strongest and no task has just ended.
    fn is_way_open(&self, way: &VerificationWay) -> bool {
        let has_reason =
            self.problems.for_field("reason").is_some() || !self.entered_value("reason").is_empty();
        let has_answers =
            !self.problems.is_empty() || matches!(self.user.caller, CallerStatus::AnswersRevealed(_));
        let begun = if has_reason {
            Some(VerificationWay::Manual)
        } else {
            has_answers.then_some(VerificationWay::Questions)
        };
        let ways = self.verification_ways();
        begun.filter(|begun| ways.contains(begun)).or(ways.first().copied().filter(|_| !self.has_result()))
            == Some(*way)
    }

    /// Why none of the user's methods can verify the caller.
    fn verification_obstacle(&self) -> Option<String> {
        let (page, user) = (&self.page, &self.user);
        if user.caller.allows_tasks()
            || self.verification_ways().iter().any(|way| *way != VerificationWay::Manual)
        {
            return None;
        }
        let key = if user.is_blocked_by_lock() {
            MessageKey("verify-locked")
        } else if user.is_locked_by_objection() {
            return None;
        } else if user.offers_manual_verification() {
            MessageKey("verify-nothing-registered")
        } else if user.standing.is_unknown() {
            text::STANDING_UNKNOWN
        } else {
            let cause = page.t_with("verify-cannot", "policy", user.policy.name.clone());
            return Some(format!("{cause} {}", page.texts().text("verify-what-now")));
        };
        Some(page.t(key.0))
    }

    /// The offered tasks that let the user in again and need no input.
    fn unlock_buttons(&self) -> Vec<TaskButton> {
        [
            (HelpdeskTask::EnableAccount, "enable"),
            (HelpdeskTask::UnlockAccount, "unlock-account"),
            (HelpdeskTask::UnlockProfile, "unlock"),
        ]
        .into_iter()
        .filter(|(task, _)| self.user.offers_button(*task))
        .filter(|(task, _)| self.user.offers(*task) || !self.has_result_of(*task) || self.report.is_warning())
        .map(|(task, action)| TaskButton {
            action,
            label: self.page.t(text::task_label(task).0),
            is_suggested: self.user.suggested_task() == Some(task),
        })
        .collect()
    }

    /// Whether the task's form is unfolded: it was refused, or it is the likely next step.
    fn is_open(&self, task: HelpdeskTask) -> bool {
        if let Some(submitted) = self.submitted_task {
            return submitted == task && !self.problems.is_empty();
        }
        let suggested = self.user.suggested_task().filter(|suggested| self.user.offers(*suggested));
        // A reset would cancel the passcode.
        let usual = self.user.passcode_until.is_none().then_some(HelpdeskTask::ResetPassword);
        self.report.run.is_none() && suggested.or(usual) == Some(task)
    }

    /// The built-in labels speak as the user: "my authenticator app".
    fn method_label(&self, option: &MethodOption) -> String {
        match option.method {
            Factor::App => self.page.t("credential-app"),
            Factor::RecoveryCode => self.page.t("credential-recovery-codes"),
            _ => option.label.clone(),
        }
    }

    fn primary_task_refusal(&self) -> Option<(MessageKey, Message)> {
        // With an approval, the operator has already chosen the tasks.
        self.user.refusal(
            self.user
                .suggested_task()
                .filter(|task| !self.user.is_approved() && !self.has_result_of(*task))?,
        )
    }

    /// The steps from the present state of the call to a passcode.
    fn lost_device_advice(&self) -> String {
        let (page, user) = (&self.page, &self.user);
        let action = || page.format_message(&Message::from(MessageKey("assign-passcode")));
        if user.caller.allows_tasks() {
            return match user.refusal(HelpdeskTask::AssignPasscode) {
                Some((_, reason)) => format!("{}: {}", action(), page.format_message(&reason)),
                None => page.format_message(&Message::from(MessageKey("lost-method-instead"))),
            };
        }
        let mut steps = vec![MessageKey("lost-method-verify").with("action", action())];
        if let Some(approval) = user.approval.as_ref().filter(|approval| approval.is_pending()) {
            steps.push(MessageKey("approval-waiting").with("until", page.format_time(&approval.until)));
        } else if user.offers_manual_verification() {
            steps.push(
                MessageKey("lost-method-manual").with("way", Message::from(MessageKey("another-way-title"))),
            );
            if user.needs_approval() {
                steps.push(MessageKey("lost-method-approval").with("action", action()));
            }
        }
        steps.iter().map(|step| page.format_message(step)).collect::<Vec<_>>().join(" ")
    }

    fn link_validity(&self, from: &Timestamp, until: &Timestamp) -> String {
        self.page.format_message(
            &MessageKey("link-valid")
                .with("from", self.page.format_time(from))
                .with("until", self.page.format_time(until)),
        )
    }

    /// The initial values of the form for a passcode.
    const DEFAULT_PASSCODE_LEN: usize = PasscodeText::DEFAULT_LENGTH;
    /// The bounds of the reason for a verification in another way.
    const MIN_REASON_LEN: usize = manual_verification::MIN_REASON_LEN;
    const MAX_REASON_LEN: usize = manual_verification::MAX_REASON_LEN;

    /// The name of a numbered field.
    fn indexed_field(&self, name: &str, index: usize) -> String {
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
    let Some(CallerPrompt { form, run }) = report.prompt.take() else {
        // The page has its own line about a verified caller.
        report.notice.take_if(|notice| *notice == Message::from(MessageKey("caller-verified")));
        return render_user_page(&context, user, report).await;
    };
    let back_url = user_url(&user.record.user);
    let problems = report.problems;
    let page = context.page_layout(MessageKey("verify-title")).await?.with_reload_url(back_url.clone());
    render_with_status(form_status(&problems), &MethodPage { page, problems, user, form, run, back_url })
}

pub(super) async fn show_answers(
    context: OperatorRequest,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let (user, report) = question_verification::show_answers(&context, &form).await?;
    render_user_page(&context, user, report).await
}

pub(super) async fn withdraw_passcode(
    context: OperatorRequest,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let (user, report) = passcode::withdraw(&context, &form).await?;
    render_user_page(&context, user, report).await
}

pub(super) async fn submit_task(
    context: OperatorRequest,
    form: FormData,
    task: HelpdeskTask,
) -> Result<Response, PageError> {
    let (user, report) = prepared_task::run_task(&context, &form, task).await?;
    // After an error the operator need not ask the caller for the challenge again.
    let offline = ComputerParams::from_form(&form).offline.filter(|_| !report.problems.is_empty());
    render_user_page_with(
        &context,
        user,
        report,
        Some(task),
        offline.unwrap_or_default(),
        person_status::DEFAULT_HISTORY_ROWS,
    )
    .await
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
        _ => render_user_page(&context, user, report).await,
    }
}

/// The address of a user's page.
pub(super) fn user_url(user: &UserRef) -> String {
    format!("{HOME_PATH}user/{}", user_path::encode(user))
}

/// Draws the page of a user with the result of the request.
async fn render_user_page(
    context: &OperatorRequest,
    user: PersonStatus,
    report: TaskReport,
) -> Result<Response, PageError> {
    render_user_page_with(
        context,
        user,
        report,
        None,
        OfflineFields::default(),
        person_status::DEFAULT_HISTORY_ROWS,
    )
    .await
}

/// The same after a task, with what the operator typed about a computer, and with this many events.
pub(super) async fn render_user_page_with(
    context: &OperatorRequest,
    user: PersonStatus,
    mut report: TaskReport,
    submitted_task: Option<HelpdeskTask>,
    offline: OfflineFields,
    max_events: usize,
) -> Result<Response, PageError> {
    let threshold = Some(user.policy.lockout.threshold);
    let subject = HistorySubject { subject: user.subject, logon_name: &user.name, threshold };
    let history = history::load_for_user(&context.app.ports, subject, max_events).await;
    let password_rules = user.change_rule_texts(context).await;
    let contact = match user.caller {
        CallerStatus::Verified(_) => Vec::new(),
        _ => contact::describe(&context.app.ports, &user.record.user).await,
    };
    // The browser's history keeps the title, so it contains no name.
    let page = context.page_layout(MessageKey("account")).await?;
    let problems = std::mem::take(&mut report.problems);
    let proof = report.proof.take();
    // The validity stands below the code.
    report
        .notice
        .take_if(|notice| report.secrets.passcode.as_ref().is_some_and(|code| code.validity == *notice));
    let status = match report.run.as_ref().and_then(|run| run.error.as_ref()) {
        Some(error) => page_error::status_code(error),
        None => form_status(&problems),
    };
    let workflows =
        user.offered_workflows().map(|workflow| WorkflowOffer::new(workflow, &context.texts)).collect();
    let form_id = random_uuid(&*context.app.ports.entropy).to_string();
    let url = user_url(&user.record.user);
    let page = page.with_reload_url(url.clone());
    let template = HelpdeskUserPage {
        page,
        report,
        problems,
        user,
        url,
        contact,
        password_rules,
        history,
        workflows,
        form_id,
        offline,
        submitted_task,
    };
    let mut response = render_with_status(status, &template)?;
    if let Some((cookie, sealed)) = proof {
        response.headers_mut().append(header::SET_COOKIE, cookies::set_sealed(cookie, sealed));
    }
    Ok(response)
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
