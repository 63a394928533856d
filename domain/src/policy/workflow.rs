//! A workflow is data: an ordered list of typed activities with their settings, valid by construction.

mod activity;
mod agreement;
mod authentication;
mod captcha;
mod custom;
mod defaults;
mod factor;
mod hooks;
mod notification;

pub use activity::*;
pub use agreement::*;
pub use authentication::*;
pub use captcha::*;
pub use custom::*;
pub use factor::*;
pub use hooks::*;
pub use notification::*;

use crate::email::NoticeRecipients;
use crate::types::document;
use crate::types::ids::WorkflowId;
use crate::types::translations::Translations;
use serde::{Deserialize, Serialize};

/// The built-in workflows, and custom ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum WorkflowKind {
    /// Register a Q&A profile.
    Register,
    /// Change the Q&A profile.
    ManageProfile,
    /// Set a new password without the old one.
    ForgotPassword,
    /// Change the password with the old one.
    ManagePasswords,
    /// Unlock the account.
    UnlockAccount,
    /// One that an administrator composed.
    Custom,
    /// Register a new Q&A profile with a passcode of the helpdesk.
    UsePasscode,
    /// Choose notifications by email.
    Notifications,
}

/// A workflow of a management policy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Workflow {
    pub id: WorkflowId,
    pub kind: WorkflowKind,
    /// The name that users see; at most 100 characters.
    pub name: String,
    /// Translations of `name`.
    #[serde(default, with = "document::only", skip_serializing_if = "Translations::is_empty")]
    pub names: Translations,
    /// A description for users; at most 500 characters.
    pub description: String,
    /// Translations of `description`.
    #[serde(default, with = "document::only", skip_serializing_if = "Translations::is_empty")]
    pub descriptions: Translations,
    /// Whether it can be started.
    pub enabled: bool,
    /// Keep it off the front page. Anyone who has its address can still start it.
    #[serde(default, with = "document::only", skip_serializing_if = "std::ops::Not::not")]
    pub hidden: bool,
    /// Who gets a notice about the result by email. By default the policy decides.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub notices: Option<NoticeRecipients>,
    pub activities: Vec<Activity>,
}

/// Why an activity list was refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum WorkflowConfigError {
    /// No steps.
    #[error("it has no activities")]
    Empty,
    /// An action before the user's identity is proved.
    #[error("activity {0} acts before the user is authenticated")]
    ActsUnauthenticated(usize),
    /// A step needs the old password, but no step asks for it.
    #[error("activity {0} needs the current password, which no earlier activity asks for")]
    NeedsPassword(usize),
    /// Nothing is done.
    #[error("no activity does anything for the user")]
    NoAction,
    /// A text to accept that is empty or too long.
    #[error("the agreement of activity {0} needs a text of 1 to 20000 characters")]
    AgreementLength(usize),
    /// A restart at the end, after which nothing can fail.
    #[error("activity {0} (Restart workflow if an error occurs) cannot be last")]
    RestartsNothing(usize),
    /// A random draw of no question.
    #[error("activity {0} asks no question")]
    AsksNothing(usize),
    /// A proof of work or a pause out of its bounds.
    #[error("the CAPTCHA of activity {0} needs a difficulty of 8 to 22 bits and a pause of at most a minute")]
    CaptchaBounds(usize),
    /// Fewer than two methods are offered, or one is offered twice.
    #[error("activity {0} needs at least two different methods to choose from")]
    NoChoice(usize),
    /// A code that is too short or too long, or valid for too long.
    #[error("the code of activity {0} needs 6 to 10 digits and a life of 1 to 30 minutes")]
    MailCodeBounds(usize),
    /// The activity offers no notification to turn off.
    #[error("activity {0} offers nothing that the user could turn off")]
    NothingToTurnOff(usize),
    /// A custom step that is not valid.
    #[error("activity {0} cannot be used: {1}")]
    Custom(usize, CustomActivityError),
    /// The additions around a built-in activity have neither script nor command, or the script is too long.
    #[error(
        "the hook of activity {0} needs a command, or a script of at most {max} characters",
        max = CustomActivity::MAX_SCRIPT_LEN
    )]
    #[serde(rename = "Around")]
    InvalidHooks(usize),
    /// The offered methods cannot meet the requirement, or there are too many.
    #[error("activity {0} needs 1 or more methods, and must offer enough for what it needs but at most 16")]
    Unattainable(usize),
    /// Nothing to register, or less than is demanded.
    #[error("activity {0} must offer something to register, and at least as much as it demands")]
    NothingToRegister(usize),
}

impl Workflow {
    /// All problems of the activity list.
    #[must_use]
    pub fn problems(&self) -> Vec<WorkflowConfigError> {
        let mut problems = Vec::new();
        if self.activities.is_empty() {
            problems.push(WorkflowConfigError::Empty);
        }
        let mut authenticated = false;
        let mut knows_password = false;
        let mut has_action = false;
        for (position, activity) in (1..).zip(&self.activities) {
            problems.extend(activity.config_error(position));
            knows_password |= matches!(activity, Activity::AuthenticateWithPassword(_));
            authenticated |= activity.authenticates();
            if matches!(activity, Activity::RestartOnError(_))
                && !self.activities.iter().skip(position).any(Activity::needs_proof)
            {
                problems.push(WorkflowConfigError::RestartsNothing(position));
            }
            if activity.needs_proof() {
                if !authenticated {
                    problems.push(WorkflowConfigError::ActsUnauthenticated(position));
                }
                if matches!(activity, Activity::ChangePassword(_)) && !knows_password {
                    problems.push(WorkflowConfigError::NeedsPassword(position));
                }
                has_action = true;
            }
        }
        if !self.activities.is_empty() && !has_action {
            problems.push(WorkflowConfigError::NoAction);
        }
        problems
    }
}

#[cfg(test)]
mod tests;
