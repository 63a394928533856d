//! The helpdesk settings of a policy: its operators, what they may do, and whether they must verify a caller first.

mod workflow;

pub use workflow::*;

use crate::policy::qa::QuestionKind;
use crate::policy::scope::RoleScope;
use crate::policy::workflow::Factor;
use crate::types::ids::WorkflowId;
use crate::types::time::Span;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::fmt;

/// The helpdesk of one policy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct HelpdeskPolicy {
    /// The groups that may help the users of this policy, in addition to the realm-wide operators.
    pub groups: Vec<RoleScope>,
    /// The groups that may not help them, whatever else allows it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub denied: Vec<RoleScope>,
    /// The single tasks that may be done for these users.
    pub tasks: BTreeSet<HelpdeskTask>,
    /// Sequences of tasks that operators may run in one go.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub workflows: Vec<HelpdeskWorkflow>,
    /// Whether a password that an operator sets must be changed at next logon.
    pub must_change: MustChangeMode,
    /// How a caller is verified before anything is done; without it operators judge for themselves.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub verification: Option<CallerVerification>,
    /// The factors that verify a caller too, where `verification` is set.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub caller_factors: Vec<Factor>,
    /// Whether an operator may verify a caller in another way, with a reason for the audit.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub another_way: bool,
    /// Whether an operator who sets a password may get a response for the caller's computer.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub offline: bool,
    /// The maximum and default lifetime of an operator's passcode, in hours.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub passcode_hours: Option<u16>,
}

/// A task that an operator does for a user.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum HelpdeskTask {
    /// Lift the lock that wrong answers set.
    UnlockProfile,
    /// Assign a passcode.
    AssignPasscode,
    /// Require the user to choose new security questions.
    EnforceUpdate,
    /// Set a new password.
    ResetPassword,
    /// Have the password changed at next logon.
    ForceChange,
    /// Lift the domain's lock.
    UnlockAccount,
    /// Enable the disabled account.
    EnableAccount,
    /// Remove one of the user's credentials, such as the app on a lost phone.
    RemoveMethod,
    /// Send a new employee the link for their first password.
    SendFirstPasswordLink,
}

impl HelpdeskTask {
    /// All of them, in the order of the page.
    pub const ALL: [Self; 9] = [
        Self::UnlockProfile,
        Self::AssignPasscode,
        Self::EnforceUpdate,
        Self::ResetPassword,
        Self::ForceChange,
        Self::UnlockAccount,
        Self::EnableAccount,
        Self::RemoveMethod,
        Self::SendFirstPasswordLink,
    ];

    /// Those that can be part of a workflow. A link cannot: a password or passcode beside it would end it.
    pub fn workflow_tasks() -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().filter(|task| *task != Self::SendFirstPasswordLink)
    }

    /// The tasks that a policy allows by default: those that operators had before policies could choose. None
    /// of them gives access to an account or takes it away. The others need an administrator's decision.
    const DEFAULTS: [Self; 3] = [Self::UnlockProfile, Self::AssignPasscode, Self::EnforceUpdate];

    /// The name in form fields, ticket ids and idempotency keys, which must not change.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::UnlockProfile => "UnlockProfile",
            Self::AssignPasscode => "AssignPasscode",
            Self::EnforceUpdate => "EnforceUpdate",
            Self::ResetPassword => "ResetPassword",
            Self::ForceChange => "ForceChange",
            Self::UnlockAccount => "UnlockAccount",
            Self::EnableAccount => "EnableAccount",
            Self::RemoveMethod => "RemoveMethod",
            Self::SendFirstPasswordLink => "SendFirstPasswordLink",
        }
    }
}

/// The name that administrators see.
impl fmt::Display for HelpdeskTask {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::UnlockProfile => "Unlock profile",
            Self::AssignPasscode => "Assign passcode",
            Self::EnforceUpdate => "Enforce update of profile",
            Self::ResetPassword => "Reset password",
            Self::ForceChange => "Force change at next logon",
            Self::UnlockAccount => "Unlock account",
            Self::EnableAccount => "Enable account",
            Self::RemoveMethod => "Remove method",
            Self::SendFirstPasswordLink => "Send first-password link",
        })
    }
}

/// Whether a password that an operator sets must be changed at next logon.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum MustChangeMode {
    #[default]
    Always,
    OperatorChooses,
}

/// How a caller is verified: the operator reads questions aloud, and the caller's answers are compared with
/// the profile.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CallerVerification {
    /// The number of questions; 0 if questions verify no caller.
    pub questions: u32,
    /// How long the operator may help the caller after that.
    pub valid_for: Span,
    /// Which questions.
    #[serde(default, skip_serializing_if = "CallerQuestions::is_default")]
    pub from: CallerQuestions,
    /// Who compares the answers, and how much of them the operator learns.
    #[serde(rename = "how", default, skip_serializing_if = "CallerCheck::is_default")]
    pub check: CallerCheck,
}

/// Which questions a caller has to answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CallerQuestions {
    /// Mandatory ones, which also prove the user's identity on the Self-Service site.
    #[default]
    Mandatory,
    /// Those that are for the helpdesk alone.
    Helpdesk,
    Both,
}

/// Who compares a caller's answer with the one in the profile.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CallerCheck {
    /// The operator types the whole answer, and the site compares it.
    #[default]
    OperatorTypes,
    /// The operator sees the stored answer and compares it.
    OperatorSees,
    /// The operator types this many characters of the answer. The site picks their positions and compares them.
    Characters(u32),
}

impl CallerQuestions {
    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    /// Whether questions of this kind are among them.
    #[must_use]
    pub fn includes(self, kind: QuestionKind) -> bool {
        match kind {
            QuestionKind::Mandatory => self != Self::Helpdesk,
            QuestionKind::Helpdesk => self != Self::Mandatory,
            QuestionKind::Optional => false,
        }
    }
}

impl CallerCheck {
    /// The most characters of one answer that a caller has to name.
    pub const MAX_CHARACTERS: u32 = 8;

    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    /// Whether this check needs the answers themselves, not only their hashes.
    #[must_use]
    pub fn needs_stored_answers(self) -> bool {
        self != Self::OperatorTypes
    }
}

impl CallerVerification {
    /// The minimum of `valid_for`.
    pub const MIN_VALIDITY: Span = Span::minutes(1);
    /// The maximum of `valid_for`: the length of an operator's session.
    pub const MAX_VALIDITY: Span = Span::hours(1);
    /// The default in the form.
    pub const FORM_DEFAULT: Self = Self::with_mandatory_questions(1, Span::minutes(15));

    /// This number of mandatory questions, whose answers the operator types.
    #[must_use]
    pub const fn with_mandatory_questions(questions: u32, valid_for: Span) -> Self {
        Self { questions, valid_for, from: CallerQuestions::Mandatory, check: CallerCheck::OperatorTypes }
    }
}

impl Default for HelpdeskPolicy {
    fn default() -> Self {
        Self {
            groups: Vec::new(),
            denied: Vec::new(),
            tasks: HelpdeskTask::DEFAULTS.into(),
            workflows: Vec::new(),
            must_change: MustChangeMode::default(),
            verification: None,
            caller_factors: Vec::new(),
            another_way: false,
            offline: false,
            passcode_hours: None,
        }
    }
}

impl HelpdeskPolicy {
    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    /// The workflow with this id, while operators may use it.
    #[must_use]
    pub fn workflow(&self, id: WorkflowId) -> Option<&HelpdeskWorkflow> {
        self.workflows.iter().find(|workflow| workflow.id == id && workflow.enabled)
    }

    /// Whether operators may do this: by itself, or within a workflow.
    #[must_use]
    pub fn permits(&self, task: HelpdeskTask, workflow_id: Option<WorkflowId>) -> bool {
        match workflow_id {
            None => self.tasks.contains(&task),
            Some(id) => self.workflow(id).is_some_and(|workflow| workflow.tasks.contains(task)),
        }
    }
}
