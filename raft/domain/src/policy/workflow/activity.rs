//! The steps that a workflow can have, each with its settings. Those that prove the user's identity have a file of
//! their own.

use super::WorkflowProblem;
use super::around::Around;
use super::authentication::{
    AuthenticationMethod, AuthenticationMethods, MailCodeAuthentication, PasscodeAuthentication,
    PasswordAuthentication, QuestionAuthentication,
};
use super::captcha::Captcha;
use super::custom::CustomActivity;
use super::factor::{Factor, FactorAuthentication, RegisterMethods, Registrable};
use super::notification::SubscribeToNotifications;
use crate::types::document;
use crate::types::language::Language;
use crate::types::translations::Translations;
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
    /// Prove the user's identity with a code that is sent by mail.
    AuthenticateWithMailCode(MailCodeAuthentication),
    /// Choose notifications by mail.
    SubscribeToNotifications(SubscribeToNotifications),
    /// A step that an administrator made.
    Custom(Box<CustomActivity>),
    /// Register a private mail address, confirmed by a code sent to it.
    RegisterPrivateAddress(RegisterPrivateAddress),
    /// Prove the user's identity with one factor.
    AuthenticateWithFactor(FactorAuthentication),
    /// See, add and remove methods.
    RegisterMethods(RegisterMethods),
}

/// Settings of *Edit Q&A profile*.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EditProfile {
    /// Skip the step for users whose profile satisfies the policy.
    #[serde(default, with = "document::only", skip_serializing_if = "std::ops::Not::not")]
    pub only_when_out_of_date: bool,
    /// The script and command around it.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub around: Option<Box<Around>>,
}

/// Settings of *Register private mail address*. The address is kept in the Q&A profile, and codes can go
/// there.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RegisterPrivateAddress {
    /// Users cannot continue without one.
    #[serde(default)]
    pub required: bool,
    /// The script and command around it.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub around: Option<Box<Around>>,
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
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub around: Option<Box<Around>>,
}

/// Settings of *Change password*.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChangePassword {
    /// The script and command around it.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub around: Option<Box<Around>>,
}

/// Settings of *Unlock account*.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct UnlockAccount {
    /// The script and command around it.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub around: Option<Box<Around>>,
}

/// Settings of *Enable account*.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EnableAccount {
    /// The script and command around it.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub around: Option<Box<Around>>,
}

/// Settings of *Display user agreement*.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AcceptAgreement {
    /// The text to accept; at most [`AcceptAgreement::MOST`] characters. An empty line separates paragraphs. An
    /// [`AgreementParameter`] in it is replaced when the text is shown.
    pub text: String,
    /// Translations of `text`.
    #[serde(default, with = "document::only", skip_serializing_if = "Translations::is_empty")]
    pub texts: Translations,
}

impl AcceptAgreement {
    /// The longest text, in characters.
    pub const MOST: usize = 20_000;

    /// An agreement without translations.
    pub fn new(text: impl Into<String>) -> Self {
        Self { text: text.into(), texts: Translations::default() }
    }

    /// The text for readers of a language.
    #[must_use]
    pub fn said_in(&self, language: Option<&Language>) -> &str {
        self.texts.of(&self.text, language)
    }

    /// Returns the text with its parameters replaced. A value that looks like a parameter is not replaced again.
    #[must_use]
    pub fn filled(
        &self,
        language: Option<&Language>,
        value: impl Fn(AgreementParameter) -> String,
    ) -> String {
        let mut rest = self.said_in(language);
        let mut out = String::with_capacity(rest.len());
        while let Some((before, from)) = rest.find('#').map(|place| rest.split_at(place)) {
            out.push_str(before);
            let known = AgreementParameter::ALL.into_iter().find(|known| from.starts_with(known.name()));
            let taken = match known {
                Some(known) => {
                    out.push_str(&value(known));
                    known.name().len()
                }
                None => {
                    out.push('#');
                    1
                }
            };
            rest = from.get(taken..).unwrap_or_default();
        }
        out.push_str(rest);
        out
    }
}

/// The parameters of an agreement's text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AgreementParameter {
    /// The name of the user's account.
    AccountName,
    /// The user's display name.
    DisplayName,
    /// The name of the task.
    WorkflowName,
    OrganisationName,
}

impl AgreementParameter {
    pub const ALL: [Self; 4] =
        [Self::AccountName, Self::DisplayName, Self::WorkflowName, Self::OrganisationName];

    /// The placeholder as written in a text.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::AccountName => "#USER_ACCOUNT_NAME#",
            Self::DisplayName => "#USER_DISPLAY_NAME#",
            Self::WorkflowName => "#WORKFLOW_NAME#",
            Self::OrganisationName => "#ORGANISATION_NAME#",
        }
    }
}

/// Settings of *Restart workflow if error occurs*.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RestartOnError {}

impl Activity {
    /// Whether it proves the user's identity.
    #[must_use]
    pub fn authenticates(&self) -> bool {
        matches!(
            self,
            Self::AuthenticateWithPassword(_)
                | Self::AuthenticateWithQuestions(_)
                | Self::AuthenticateWithPasscode(_)
                | Self::AuthenticationMethods(_)
                | Self::AuthenticateWithMailCode(_)
                | Self::AuthenticateWithFactor(_)
        )
    }

    /// Whether it does something for the user.
    #[must_use]
    pub fn acts(&self) -> bool {
        matches!(
            self,
            Self::EditProfile(_)
                | Self::ResetPassword(_)
                | Self::ChangePassword(_)
                | Self::UnlockAccount(_)
                | Self::EnableAccount(_)
                | Self::SubscribeToNotifications(_)
                | Self::RegisterPrivateAddress(_)
                | Self::RegisterMethods(_)
        )
    }

    /// Whether it needs a proof of identity before it: activities that change something for the user, and
    /// custom ones, which learn about the user.
    #[must_use]
    pub fn needs_proof(&self) -> bool {
        self.acts() || matches!(self, Self::Custom(_))
    }

    /// Whether the activity may have to send mail, and so needs a mail server.
    #[must_use]
    pub fn needs_mail(&self) -> bool {
        match self {
            Self::AuthenticateWithMailCode(_) | Self::RegisterPrivateAddress(_) => true,
            Self::RegisterMethods(settings) => settings.offered.contains(&Registrable::PrivateAddress),
            Self::AuthenticationMethods(methods) => {
                methods.offered.iter().any(|method| method.activity().needs_mail())
            }
            _ => false,
        }
    }

    /// The factors that it may ask for.
    pub fn factors(&self) -> impl Iterator<Item = &Factor> {
        let (alone, offered) = match self {
            Self::AuthenticateWithFactor(settings) => (Some(&settings.factor), [].as_slice()),
            Self::AuthenticationMethods(methods) => (None, methods.offered.as_slice()),
            _ => (None, [].as_slice()),
        };
        alone.into_iter().chain(offered.iter().filter_map(AuthenticationMethod::factor))
    }

    /// Whether it uses something that the first release does not know.
    pub(crate) fn is_of_seventh_level(&self) -> bool {
        match self {
            Self::AuthenticationMethods(methods) if !methods.takes_any_one() => true,
            Self::RegisterMethods(_) | Self::ResetPassword(ResetPassword { offline: true, .. }) => true,
            other => other.factors().next().is_some(),
        }
    }

    /// The security questions that it may ask.
    #[must_use]
    pub fn asked_questions(&self) -> Option<&QuestionAuthentication> {
        match self {
            Self::AuthenticateWithQuestions(settings) => Some(settings),
            Self::AuthenticationMethods(methods) => methods.asked_questions(),
            _ => None,
        }
    }

    /// What is wrong with its own settings.
    pub(super) fn problem(&self, position: usize) -> Option<WorkflowProblem> {
        if self.around().is_some_and(|around| !around.is_valid()) {
            return Some(WorkflowProblem::Around(position));
        }
        let (right, problem) = match self {
            Self::AuthenticateWithQuestions(settings) => {
                (!settings.asks_nothing(), WorkflowProblem::AsksNothing(position))
            }
            Self::AcceptAgreement(AcceptAgreement { text, texts }) => {
                let fits =
                    |text: &String| !text.trim().is_empty() && text.chars().count() <= AcceptAgreement::MOST;
                (fits(text) && texts.0.values().all(fits), WorkflowProblem::AgreementLength(position))
            }
            Self::Captcha(settings) => (settings.is_valid(), WorkflowProblem::CaptchaBounds(position)),
            Self::AuthenticateWithMailCode(settings) => {
                (settings.is_valid(), WorkflowProblem::MailCodeBounds(position))
            }
            Self::AuthenticationMethods(methods) if methods.is_valid() && !methods.is_attainable() => {
                (false, WorkflowProblem::Unattainable(position))
            }
            Self::AuthenticationMethods(methods) if methods.is_valid() => {
                return methods.offered.iter().find_map(|method| method.activity().problem(position));
            }
            Self::AuthenticationMethods(_) => (false, WorkflowProblem::NoChoice(position)),
            Self::SubscribeToNotifications(settings) => {
                (!settings.offered.is_empty(), WorkflowProblem::NothingToTurnOff(position))
            }
            Self::RegisterMethods(settings) => {
                (settings.is_valid(), WorkflowProblem::NothingToRegister(position))
            }
            Self::Custom(settings) => {
                return settings.problem().map(|problem| WorkflowProblem::Custom(position, problem));
            }
            _ => return None,
        };
        (!right).then_some(problem)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parameters_are_replaced_once_and_whatever_else_has_a_hash_stays() {
        let text = "#USER_ACCOUNT_NAME# of #ORGANISATION_NAME# (#1, #USER_X#, ##USER_DISPLAY_NAME##)";
        let agreement = AcceptAgreement::new(text);
        let filled = agreement.filled(None, |parameter| match parameter {
            AgreementParameter::AccountName => "#USER_DISPLAY_NAME#".into(),
            other => format!("{other:?}"),
        });
        assert_eq!(filled, "#USER_DISPLAY_NAME# of OrganisationName (#1, #USER_X#, #DisplayName#)");
    }
}
