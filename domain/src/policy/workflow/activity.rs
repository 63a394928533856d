//! The steps that a workflow can have, each with its settings. Those that prove the user's identity have a file of
//! their own.

use super::UserAttribute;
use super::agreement::AcceptAgreement;
use super::authentication::{
    AuthenticationMethod, AuthenticationMethods, EmailCodeAuthentication, PasscodeAuthentication,
    PasswordAuthentication, QuestionAuthentication,
};
use super::captcha::Captcha;
use super::custom::CustomActivity;
use super::factor::{
    Factor, FactorAuthentication, PolicyMethodsAuthentication, RegisterMethods, RegisterPolicyMethods,
    RegistrableMethod,
};
use super::hooks::ActivityHooks;
use super::notification::SubscribeToNotifications;
use super::{Identifier, WorkflowConfigError};
use crate::types::document;
use serde::{Deserialize, Serialize};

/// One step of a workflow.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Activity {
    /// Prove the user's identity with the current directory password.
    AuthenticateWithPassword(PasswordAuthentication),
    /// Prove the user's identity with security questions.
    AuthenticateWithQuestions(QuestionAuthentication),
    /// Write the Q&A profile.
    EditProfile(EditProfile),
    /// Set a new password without the old one.
    ResetPassword(ResetPassword),
    /// Change the password with the old one.
    ChangePassword(ChangePassword),
    /// Unlock the account.
    UnlockAccount(UnlockAccount),
    /// Enable the account.
    EnableAccount(EnableAccount),
    /// Prove the user's identity with a passcode of the helpdesk.
    AuthenticateWithPasscode(PasscodeAuthentication),
    /// Read a text and accept it.
    AcceptAgreement(AcceptAgreement),
    /// Return to the first step when a later one fails.
    RestartOnError(RestartOnError),
    /// Prove that the visitor is human.
    Captcha(Captcha),
    /// Prove the user's identity in one of several ways, which the user chooses.
    AuthenticationMethods(AuthenticationMethods),
    /// Prove the user's identity with a code that is sent by email.
    AuthenticateWithMailCode(EmailCodeAuthentication),
    /// Choose notifications by email.
    SubscribeToNotifications(SubscribeToNotifications),
    /// A step that an administrator made.
    Custom(Box<CustomActivity>),
    /// Register a private email address, confirmed by a code sent to it.
    RegisterPrivateAddress(RegisterPrivateAddress),
    /// Prove the user's identity with one factor.
    AuthenticateWithFactor(FactorAuthentication),
    /// See, add and remove methods.
    RegisterMethods(RegisterMethods),
    /// Stands for a proof by the policy's list of methods.
    AuthenticateWithPolicyMethods(PolicyMethodsAuthentication),
    /// Stands for the registration of the methods in that list.
    RegisterPolicyMethods(RegisterPolicyMethods),
}

/// Settings of *Edit security questions*.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EditProfile {
    /// Skip the step for users whose profile satisfies the policy.
    #[serde(default, with = "document::only", skip_serializing_if = "std::ops::Not::not")]
    pub only_when_out_of_date: bool,
    /// The script and command around it.
    #[serde(rename = "around", default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub hooks: Option<Box<ActivityHooks>>,
}

/// Settings of *Register private email address*. The address is kept in the Q&A profile, and codes can go
/// there.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RegisterPrivateAddress {
    /// Users cannot continue without one.
    #[serde(default)]
    pub required: bool,
    /// The script and command around it.
    #[serde(rename = "around", default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub hooks: Option<Box<ActivityHooks>>,
}

/// Settings of *Reset password*.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ResetPassword {
    /// Also unlock an account that the domain has locked.
    pub unlock: bool,
    /// The user must change it again at next logon.
    pub must_change: bool,
    /// The user may get a response for a computer that is away from the network.
    #[serde(default, with = "document::only", skip_serializing_if = "std::ops::Not::not")]
    pub offline: bool,
    /// The script and command around it.
    #[serde(rename = "around", default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub hooks: Option<Box<ActivityHooks>>,
}

/// Settings of *Change password*.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChangePassword {
    /// The script and command around it.
    #[serde(rename = "around", default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub hooks: Option<Box<ActivityHooks>>,
}

/// Settings of *Unlock account*.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct UnlockAccount {
    /// The script and command around it.
    #[serde(rename = "around", default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub hooks: Option<Box<ActivityHooks>>,
}

/// Settings of *Enable account*.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EnableAccount {
    /// The script and command around it.
    #[serde(rename = "around", default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub hooks: Option<Box<ActivityHooks>>,
}

/// Settings of *Restart workflow if error occurs*.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RestartOnError {}

/// What an activity is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ActivityPurpose {
    /// It proves the user's identity.
    Proof,
    /// It changes something for the user.
    Change,
    /// It runs an administrator's form, script or command, which learns about the user.
    Custom,
    Other,
}

/// How long a page may stay open after the user's proof.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IdleTimeout {
    /// The page needs only a password or a button.
    Short,
    /// The page has much to read or write, or waits for an email.
    Long,
}

/// What validation and runs need to know about an activity.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ActivityTraits {
    pub purpose: ActivityPurpose,
    pub idle_timeout: IdleTimeout,
    /// Whether a user can pass it with their answers alone, or without any proof.
    pub passable_with_answers_only: bool,
    /// Whether it may have to send an email, and so needs a mail server.
    pub needs_email: bool,
    /// Whether new security questions that the helpdesk has demanded come before it.
    pub follows_new_questions: bool,
}

impl Activity {
    /// There is no default arm, so a new activity does not compile until it says what it is.
    #[must_use]
    pub fn traits(&self) -> ActivityTraits {
        use ActivityPurpose::{Change, Custom, Other, Proof};
        use IdleTimeout::{Long, Short};
        let base = |purpose, idle_timeout| ActivityTraits {
            purpose,
            idle_timeout,
            passable_with_answers_only: false,
            needs_email: false,
            follows_new_questions: purpose == Change,
        };
        let with_answers =
            |purpose, idle| ActivityTraits { passable_with_answers_only: true, ..base(purpose, idle) };
        match self {
            Self::AuthenticateWithQuestions(_) => with_answers(Proof, Long),
            Self::AuthenticateWithPassword(_)
            | Self::AuthenticateWithPasscode(_)
            | Self::AuthenticateWithFactor(_)
            | Self::AuthenticateWithPolicyMethods(_) => base(Proof, Long),
            Self::RegisterPolicyMethods(_) => base(Change, Long),
            Self::AuthenticateWithMailCode(_) => ActivityTraits { needs_email: true, ..base(Proof, Long) },
            Self::AuthenticationMethods(methods) => ActivityTraits {
                passable_with_answers_only: methods.accepts_any_one()
                    && methods.question_settings().is_some(),
                needs_email: methods.offered.iter().any(|method| method.to_activity().traits().needs_email),
                ..base(Proof, Long)
            },
            Self::ResetPassword(_)
            | Self::UnlockAccount(_)
            | Self::EnableAccount(_)
            | Self::SubscribeToNotifications(_) => with_answers(Change, Short),
            Self::ChangePassword(_) => base(Change, Short),
            Self::EditProfile(_) => with_answers(Change, Long),
            Self::RegisterMethods(settings) => ActivityTraits {
                needs_email: settings.offered.contains(&RegistrableMethod::PrivateAddress),
                follows_new_questions: settings.goal.is_unconditional(),
                ..base(Change, Long)
            },
            Self::RegisterPrivateAddress(_) => {
                ActivityTraits { needs_email: true, follows_new_questions: false, ..base(Change, Long) }
            }
            Self::Custom(_) => base(Custom, Long),
            Self::AcceptAgreement(_) => with_answers(Other, Long),
            Self::Captcha(_) | Self::RestartOnError(_) => with_answers(Other, Short),
        }
    }

    /// Whether it proves the user's identity.
    #[must_use]
    pub fn authenticates(&self) -> bool {
        self.traits().purpose == ActivityPurpose::Proof
    }

    /// Whether it does something for the user.
    #[must_use]
    pub fn makes_change(&self) -> bool {
        self.traits().purpose == ActivityPurpose::Change
    }

    /// Whether it needs a proof of identity before it.
    #[must_use]
    pub fn needs_proof(&self) -> bool {
        matches!(self.traits().purpose, ActivityPurpose::Change | ActivityPurpose::Custom)
    }

    /// The factors that it may ask for.
    pub fn factors(&self) -> impl Iterator<Item = &Factor> {
        let (single, offered) = match self {
            Self::AuthenticateWithFactor(settings) => (Some(&settings.factor), [].as_slice()),
            Self::AuthenticationMethods(methods) => (None, methods.offered.as_slice()),
            _ => (None, [].as_slice()),
        };
        single.into_iter().chain(offered.iter().filter_map(AuthenticationMethod::factor))
    }

    /// Whether it stands for the policy's list of methods.
    #[must_use]
    pub fn follows_policy_methods(&self) -> bool {
        matches!(self, Self::AuthenticateWithPolicyMethods(_) | Self::RegisterPolicyMethods(_))
    }

    /// The security questions that it may ask.
    #[must_use]
    pub fn question_settings(&self) -> Option<&QuestionAuthentication> {
        match self {
            Self::AuthenticateWithQuestions(settings) => Some(settings),
            Self::AuthenticationMethods(methods) => methods.question_settings(),
            _ => None,
        }
    }

    /// What is wrong with its own settings.
    pub(super) fn config_error(&self, position: usize) -> Option<WorkflowConfigError> {
        if self.hooks().is_some_and(|hooks| !hooks.is_valid()) {
            return Some(WorkflowConfigError::InvalidHooks(position));
        }
        let (is_valid, problem) = match self {
            Self::AuthenticateWithQuestions(settings) => {
                (!settings.selects_no_question(), WorkflowConfigError::AsksNothing(position))
            }
            Self::AcceptAgreement(AcceptAgreement { text, texts }) => {
                let has_valid_length = |text: &String| {
                    !text.trim().is_empty() && text.chars().count() <= AcceptAgreement::MAX_LENGTH
                };
                (
                    has_valid_length(text) && texts.0.values().all(has_valid_length),
                    WorkflowConfigError::AgreementLength(position),
                )
            }
            Self::Captcha(settings) => (settings.is_valid(), WorkflowConfigError::CaptchaBounds(position)),
            Self::AuthenticateWithMailCode(settings) => {
                (settings.is_valid(), WorkflowConfigError::MailCodeBounds(position))
            }
            Self::AuthenticationMethods(methods) if methods.is_valid() && !methods.is_attainable() => {
                (false, WorkflowConfigError::Unattainable(position))
            }
            Self::AuthenticationMethods(methods) if methods.is_valid() => {
                return methods.offered.iter().find_map(|method| method.to_activity().config_error(position));
            }
            Self::AuthenticationMethods(_) => (false, WorkflowConfigError::NoChoice(position)),
            Self::SubscribeToNotifications(settings) => {
                (!settings.offered.is_empty(), WorkflowConfigError::NothingToTurnOff(position))
            }
            Self::RegisterMethods(settings) => {
                (settings.is_valid(), WorkflowConfigError::NothingToRegister(position))
            }
            Self::Custom(settings) => {
                return settings.config_error().map(|problem| WorkflowConfigError::Custom(position, problem));
            }
            Self::AuthenticateWithPassword(_)
            | Self::AuthenticateWithPasscode(_)
            | Self::AuthenticateWithFactor(_)
            | Self::AuthenticateWithPolicyMethods(_)
            | Self::RegisterPolicyMethods(_)
            | Self::EditProfile(_)
            | Self::ResetPassword(_)
            | Self::ChangePassword(_)
            | Self::UnlockAccount(_)
            | Self::EnableAccount(_)
            | Self::RestartOnError(_)
            | Self::RegisterPrivateAddress(_) => return None,
        };
        (!is_valid).then_some(problem)
    }

    /// The script and command around it.
    #[must_use]
    pub fn hooks(&self) -> Option<&ActivityHooks> {
        match self {
            Self::EditProfile(EditProfile { hooks, .. })
            | Self::ResetPassword(ResetPassword { hooks, .. })
            | Self::ChangePassword(ChangePassword { hooks })
            | Self::UnlockAccount(UnlockAccount { hooks })
            | Self::EnableAccount(EnableAccount { hooks })
            | Self::SubscribeToNotifications(SubscribeToNotifications { hooks, .. })
            | Self::RegisterPrivateAddress(RegisterPrivateAddress { hooks, .. }) => hooks.as_deref(),
            _ => None,
        }
    }

    /// The attributes of the user that its scripts and commands get.
    pub fn readable_attributes(&self) -> impl Iterator<Item = UserAttribute> {
        let custom_reads = if let Self::Custom(custom) = self { Some(&custom.reads) } else { None };
        custom_reads.into_iter().chain(self.hooks().map(|hooks| &hooks.reads)).flatten().copied()
    }

    /// The `hooks` field; `None` if this kind of activity has none.
    pub fn hooks_mut(&mut self) -> Option<&mut Option<Box<ActivityHooks>>> {
        match self {
            Self::EditProfile(EditProfile { hooks, .. })
            | Self::ResetPassword(ResetPassword { hooks, .. })
            | Self::ChangePassword(ChangePassword { hooks })
            | Self::UnlockAccount(UnlockAccount { hooks })
            | Self::EnableAccount(EnableAccount { hooks })
            | Self::SubscribeToNotifications(SubscribeToNotifications { hooks, .. })
            | Self::RegisterPrivateAddress(RegisterPrivateAddress { hooks, .. }) => Some(hooks),
            _ => None,
        }
    }

    /// The node command that the activity runs.
    #[must_use]
    pub fn command(&self) -> Option<&Identifier> {
        match self {
            Self::Custom(custom) => custom.command.as_ref(),
            built_in => built_in.hooks()?.command.as_ref(),
        }
    }
}

impl AuthenticationMethod {
    /// The activity for it.
    #[must_use]
    pub fn to_activity(&self) -> Activity {
        match self {
            Self::Questions(settings) => Activity::AuthenticateWithQuestions(settings.clone()),
            Self::Password(settings) => Activity::AuthenticateWithPassword(*settings),
            Self::MailCode(settings) => Activity::AuthenticateWithMailCode(*settings),
            Self::Factor(factor) => {
                Activity::AuthenticateWithFactor(FactorAuthentication { factor: factor.clone() })
            }
        }
    }
}
