//! What an operator reads after a task, a workflow or a verification.

use super::caller_dialogue::CallerPrompt;
use super::person_status::PersonStatus;
use crate::connected_systems::results::SystemReport;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
pub(super) use crate::locale::text::task_label as label;
use crate::locale::{Message, MessageKey, Texts};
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
    /// Whether the notice says that the user still cannot log on.
    pub has_obstacle: bool,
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
    /// Whether the directory shows all changes of the account, if there were any.
    pub is_confirmed: Option<bool>,
}

impl TaskReport {
    /// After a change of the account, or a passcode for a disabled one, adds why the user still cannot log on.
    pub(super) fn with_obstacles(
        mut self,
        user: &PersonStatus,
        has_new_passcode: bool,
        texts: &Texts,
    ) -> Self {
        let status = user.record.status;
        let obstacles = [
            (status.disabled, MessageKey("account-disabled")),
            (status.expired, MessageKey("account-expired")),
            (status.locked, MessageKey("account-locked")),
        ];
        let names: Vec<_> =
            obstacles.iter().filter(|(holds, _)| *holds).map(|(_, name)| texts.text(name.0)).collect();
        if (self.secrets.is_confirmed.is_some() && !names.is_empty())
            || (has_new_passcode && status.is_closed())
        {
            self.has_obstacle = true;
            let note = MessageKey("account-still-barred").with("reasons", names.join(", "));
            self.notice = Some(join_sentences(self.notice.take().into_iter().chain([note]), texts));
        }
        if self.secrets.is_confirmed.is_some() && user.obstacles.is_shadow_password_expired {
            self.has_obstacle = true;
            let note = Message::from(MessageKey("unix-password-expired"));
            self.notice = Some(join_sentences(self.notice.take().into_iter().chain([note]), texts));
        }
        self
    }

    pub fn is_warning(&self) -> bool {
        self.has_obstacle || self.secrets.is_confirmed == Some(false)
    }

    pub fn success(notice: MessageKey) -> Self {
        Self { notice: Some(notice.into()), ..Self::default() }
    }

    pub fn rejected(code: ErrorCode, problems: FieldErrors) -> Self {
        Self { problems, code: Some(code), ..Self::default() }
    }
}

/// Whether a task that has failed like this has surely changed nothing. Any other failure counts as one that may have.
pub(super) fn had_no_effect(error: &AppError) -> bool {
    use ErrorCode::{BadInput, DirectoryRefused, DirectoryUnreachable, Forbidden, NoProfile, PasswordPolicy};
    matches!(
        error.code,
        PasswordPolicy | DirectoryUnreachable | DirectoryRefused | Forbidden | BadInput | NoProfile
    )
}

/// The failure of a task that has changed something already.
pub(super) fn after_effect(error: AppError) -> AppError {
    if had_no_effect(&error) { AppError::new(ErrorCode::UnknownOutcome).with_cause(error) } else { error }
}

pub(super) fn join_sentences(sentences: impl IntoIterator<Item = Message>, texts: &Texts) -> Message {
    sentences.into_iter().map(|sentence| texts.format(&sentence)).collect::<Vec<_>>().join(" ").into()
}

/// A passcode that was just assigned.
pub struct AssignedPasscode {
    pub text: Zeroizing<String>,
    pub until: Timestamp,
    /// When it works, in words.
    pub validity: Message,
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
