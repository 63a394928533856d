//! The page of one user on the Helpdesk site: what it offers, and what it unfolds.

mod objection;

use super::operator::OperatorRequest;
use crate::extract::computer::{ComputerParams, OfflineFields};
use crate::extract::cookies;
use crate::page_error::{self, PageError};
use crate::view::{PageLayout, form_status, render_with_status};
use askama::Template;
use askama::filters::HtmlSafe;
use axum::response::Response;
use http::{StatusCode, header};
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::helpdesk::{HelpdeskTask, MustChangeMode};
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::error::field_errors::FieldErrors;
use passquorum_sites_engine::helpdesk::caller::CallerStatus;
use passquorum_sites_engine::helpdesk::history::{self, HistorySubject, UserHistory};
use passquorum_sites_engine::helpdesk::outcome::{StepReport, StepStatus, TaskReport};
use passquorum_sites_engine::helpdesk::person_status::{DEFAULT_HISTORY_ROWS, MethodOption, PersonStatus};
use passquorum_sites_engine::helpdesk::workflow::WorkflowOffer;
use passquorum_sites_engine::helpdesk::{approval_request, manual_verification, user_path};
use passquorum_sites_engine::locale::{Message, MessageKey, text};
use passquorum_sites_engine::users::contact;
use passquorum_sites_engine::visitor::FormData;
use passquorum_sites_engine::visitor::step_form::RuleText;

pub(super) const HOME_PATH: &str = "/helpdesk/";

/// The form that the page answers.
#[derive(Default)]
pub(super) struct Submission {
    task: Option<HelpdeskTask>,
    /// What the page fills in again after a refusal. No secret is among it.
    entered: Vec<(String, String)>,
    offline: OfflineFields,
    shows_all_events: bool,
}

impl Submission {
    pub(super) fn new(form: &FormData, task: Option<HelpdeskTask>) -> Self {
        let is_kept = |name: &str| {
            ["reason", "to", "valid_from", "credential", "how"].contains(&name) || name.starts_with("task-")
        };
        let entered = form
            .iter()
            .filter(|(name, _)| is_kept(name))
            .map(|(name, value)| (name.to_owned(), value.to_owned()));
        let offline = ComputerParams::from_form(form).offline.unwrap_or_default();
        Self { task, entered: entered.collect(), offline, shows_all_events: false }
    }

    pub(super) fn with_events(shows_all_events: bool) -> Self {
        Self { shows_all_events, ..Self::default() }
    }
}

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
    entered: Vec<(String, String)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum VerificationWay {
    Number,
    Method,
    Questions,
    Manual,
}

struct TaskChoice {
    task: HelpdeskTask,
    field: String,
    label: MessageKey,
    is_checked: bool,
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
        self.entered.iter().find(|(name, _)| name == field).map_or("", |(_, value)| value)
    }

    /// Whether a checkbox is ticked: as the operator left it, or else as proposed.
    fn is_checked(&self, field: &str, value: &str, is_proposed: bool) -> bool {
        if self.entered_value("reason").is_empty() {
            is_proposed
        } else {
            self.entered.iter().any(|entry| entry.0 == field && entry.1 == value)
        }
    }

    /// The tasks that a request for approval may name, in the order in which they resolve an objection.
    fn task_choices(&self) -> Vec<TaskChoice> {
        let proposed = self.recovery_tasks();
        let mut tasks = self.user.approvable_tasks();
        tasks.sort_by_key(|task| proposed.iter().position(|other| other == task).unwrap_or(usize::MAX));
        let choice = |task| {
            let field = approval_request::task_field(task);
            let clears = task == HelpdeskTask::UnlockProfile && self.user.may_request_clearing();
            let label = if clears { MessageKey("objection-clear") } else { text::task_label(task) };
            TaskChoice {
                task,
                label,
                is_checked: self.is_checked(&field, "on", proposed.contains(&task)),
                field,
            }
        };
        tasks.into_iter().map(choice).collect()
    }

    /// The value, the name and the tick of each method that a request may name.
    fn method_choices(&self) -> Vec<(String, String, bool)> {
        let texts = self.page.texts();
        let credentials = self.user.credentials.iter().map(|credential| {
            (credential.id.to_string(), credential.describe(texts), credential.is_suspended)
        });
        let parts = self.disputed_profile_names();
        let profile = (!parts.is_empty()).then(|| ("profile".to_owned(), parts.join(", "), true));
        credentials
            .chain(profile)
            .map(|(value, name, is_suspended)| {
                let is_checked = self.is_checked("credential", &value, is_suspended);
                (value, name, is_checked)
            })
            .collect()
    }

    fn offers_single_removal(&self) -> bool {
        self.user.offers(HelpdeskTask::RemoveMethod)
            && self.user.approved_act(HelpdeskTask::RemoveMethod).is_none()
    }

    fn shows_secret(&self) -> bool {
        let secrets = &self.report.secrets;
        secrets.password.is_some() || secrets.passcode.is_some() || secrets.response.is_some()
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
        } else if user.is_locked_by_objection() && user.offers_manual_verification() {
            return None;
        } else if user.is_locked_by_objection() {
            MessageKey("objection-bars")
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
        if let Some(submitted) = self.submitted_task.filter(|_| !self.problems.is_empty()) {
            return submitted == task;
        }
        if let Some(next) = self.next_objection_step() {
            return next == task;
        }
        if self.has_result() {
            return false;
        }
        if let Some(approval) = &self.user.approval
            && let [(only, _)] = approval.acts.as_slice()
        {
            return *only == task;
        }
        let suggested = self.user.suggested_task().filter(|suggested| self.user.offers(*suggested));
        // A reset would cancel the passcode.
        let usual = self.user.passcode_until.is_none().then_some(HelpdeskTask::ResetPassword);
        suggested.or(usual) == Some(task)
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
        // With a request for approval, the operator has already chosen the tasks.
        self.user.refusal(self.user.suggested_task().filter(|task| {
            !self.user.is_approved() && !self.user.is_approval_pending() && !self.has_result_of(*task)
        })?)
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

/// The address of a user's page.
pub(super) fn user_url(user: &UserRef) -> String {
    format!("{HOME_PATH}user/{}", user_path::encode(user))
}

pub(super) async fn render(
    context: &OperatorRequest,
    user: PersonStatus,
    mut report: TaskReport,
    submission: Submission,
) -> Result<Response, PageError> {
    let threshold = Some(user.policy.lockout.threshold);
    let subject = HistorySubject { subject: user.subject, logon_name: &user.name, threshold };
    let max_events =
        if submission.shows_all_events { history::MAX_HISTORY_ROWS } else { DEFAULT_HISTORY_ROWS };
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
        None if report.code == Some(ErrorCode::Forbidden) => StatusCode::FORBIDDEN,
        None => form_status(&problems),
    };
    let workflows =
        user.offered_workflows().map(|workflow| WorkflowOffer::new(workflow, &context.texts)).collect();
    let form_id = random_uuid(&*context.app.ports.entropy).to_string();
    let url = user_url(&user.record.user);
    let page = page.with_reload_url(url.clone());
    let submitted_task = submission.task;
    let Submission { entered, offline, .. } =
        if problems.is_empty() { Submission::default() } else { submission };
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
        entered,
    };
    let mut response = render_with_status(status, &template)?;
    if let Some((cookie, sealed)) = proof {
        response.headers_mut().append(header::SET_COOKIE, cookies::set_sealed(cookie, sealed));
    }
    Ok(response)
}
