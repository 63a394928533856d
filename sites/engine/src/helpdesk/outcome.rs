//! What an operator reads after a task, a workflow or a verification.

use super::caller_dialogue::CallerPrompt;
use super::person_status::PersonStatus;
use crate::connected_systems::results::SystemReport;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{Message, MessageKey};
use crate::offline::spelling::SpelledResponse;
use crate::visitor::session::SealedCookie;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::Timestamp;
use serde::Serialize;
use zeroize::Zeroizing;

/// The user's present status and the result of the request.
pub type HelpdeskOutcome = Result<(PersonStatus, TaskReport), AppError>;

/// What the operator reads about the task that just ran.
#[derive(Default)]
pub struct TaskReport {
    pub notice: Option<Message>,
    /// The steps, if it was a workflow.
    pub run: Option<WorkflowReport>,
    /// The next page, while a method verifies the caller.
    pub prompt: Option<CallerPrompt>,
    pub secrets: OneTimeSecrets,
    pub problems: FieldErrors,
    /// Why the task failed or may have failed.
    pub code: Option<ErrorCode>,
    /// The sealed proof that the operator's browser or program has to send from now on.
    pub proof: Option<(SealedCookie, String)>,
    /// What the operator typed into a form with problems, apart from secrets.
    pub entered: Vec<(&'static str, String)>,
}

/// What the operator sees once, above all secrets.
#[derive(Default)]
pub struct OneTimeSecrets {
    pub passcode: Option<AssignedPasscode>,
    /// A generated password that was set.
    pub password: Option<Zeroizing<String>>,
    /// What the caller types at a computer that is away from the network.
    pub response: Option<SpelledResponse>,
    /// What became of a new password in the connected systems.
    pub systems: Vec<SystemReport>,
}

impl TaskReport {
    pub fn success(notice: MessageKey) -> Self {
        Self { notice: Some(notice.into()), ..Self::default() }
    }

    pub fn rejected(code: ErrorCode, problems: FieldErrors) -> Self {
        Self { problems, code: Some(code), ..Self::default() }
    }
}

/// A passcode that was just assigned.
pub struct AssignedPasscode {
    pub text: Zeroizing<String>,
    pub until: Timestamp,
}

pub(super) fn label(task: HelpdeskTask) -> MessageKey {
    match task {
        HelpdeskTask::UnlockProfile => MessageKey("lift-lock"),
        HelpdeskTask::AssignPasscode => MessageKey("assign-passcode"),
        HelpdeskTask::EnforceUpdate => MessageKey("enforce-update"),
        HelpdeskTask::ResetPassword => MessageKey("reset-title"),
        HelpdeskTask::ForceChange => MessageKey("force-change"),
        HelpdeskTask::UnlockAccount => MessageKey("unlock-account"),
        HelpdeskTask::EnableAccount => MessageKey("enable-account"),
        HelpdeskTask::RemoveMethod => MessageKey("lost-method"),
        HelpdeskTask::SendFirstPasswordLink => MessageKey("link-send"),
    }
}

/// The result of a workflow.
pub struct WorkflowReport {
    pub steps: Vec<StepReport>,
    /// The failure that ended it early.
    pub error: Option<AppError>,
}

/// The result of one of its tasks.
pub struct StepReport {
    pub task: HelpdeskTask,
    pub status: StepStatus,
    /// The result in words.
    pub message: Message,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum StepStatus {
    Done,
    /// The task would have changed nothing.
    NothingToDo,
    /// It failed and ended the workflow.
    Stopped,
    /// The workflow had ended before.
    #[serde(rename = "not-begun")]
    NotStarted,
}

impl StepReport {
    /// The key of the task's name in the catalogues.
    pub fn label(&self) -> &'static str {
        label(self.task).0
    }
}
