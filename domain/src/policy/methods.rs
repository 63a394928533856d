//! A policy's one list of methods, which its workflows, its helpdesk and its counts of registered users follow.

mod derived;

use super::ManagementPolicy;
use super::workflow::{
    Activity, AuthenticationMethod, AuthenticationMethods, CodeAddress, EmailCodeAuthentication, Factor,
    PolicyMethodsAuthentication, PrivilegedRequirement, ProofRequirement, QuestionAuthentication,
    QuestionSelection, RegisterPolicyMethods, Workflow, WorkflowKind,
};
use crate::types::utc::Date;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MethodList {
    /// In display order.
    pub offered: Vec<ListedMethod>,
    #[serde(default, skip_serializing_if = "ProofRequirement::is_default")]
    pub needs: ProofRequirement,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub privileged: Option<PrivilegedRequirement>,
    /// The last day on which a user without a factor may use security questions, although they are not offered.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub questions_until: Option<Date>,
}

/// A method, written as `questions`, `email-code` or the name of a factor.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub enum ListedMethod {
    Questions,
    /// A code to the user's private address, or else to the one in the directory.
    EmailCode,
    Factor(Factor),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("use passkey, app, recovery-code, radius, provider:NAME, identity:NAME, email-code or questions")]
pub struct ParseMethodError;

impl FromStr for ListedMethod {
    type Err = ParseMethodError;

    fn from_str(text: &str) -> Result<Self, ParseMethodError> {
        let basic = [Self::Questions, Self::EmailCode];
        let basic = basic.into_iter().find(|method| method.to_string().eq_ignore_ascii_case(text.trim()));
        basic.or_else(|| text.parse().ok().map(Self::Factor)).ok_or(ParseMethodError)
    }
}

impl fmt::Display for ListedMethod {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Questions => f.write_str("questions"),
            Self::EmailCode => f.write_str("email-code"),
            Self::Factor(factor) => factor.fmt(f),
        }
    }
}

impl TryFrom<String> for ListedMethod {
    type Error = ParseMethodError;

    fn try_from(text: String) -> Result<Self, ParseMethodError> {
        text.parse()
    }
}

impl From<ListedMethod> for String {
    fn from(method: ListedMethod) -> Self {
        method.to_string()
    }
}

impl ListedMethod {
    #[must_use]
    pub fn to_authentication_method(&self) -> AuthenticationMethod {
        match self {
            Self::Questions => AuthenticationMethod::Questions(QuestionAuthentication::with_selection(
                QuestionSelection::All,
            )),
            Self::EmailCode => AuthenticationMethod::MailCode(EmailCodeAuthentication {
                to: CodeAddress::PrivateOrDirectory,
                ..EmailCodeAuthentication::default()
            }),
            Self::Factor(factor) => AuthenticationMethod::Factor(factor.clone()),
        }
    }

    fn from_activity(proof: &Activity) -> Option<Self> {
        match proof {
            Activity::AuthenticateWithQuestions(_) => Some(Self::Questions),
            Activity::AuthenticateWithMailCode(_) => Some(Self::EmailCode),
            Activity::AuthenticateWithFactor(settings) => Some(Self::Factor(settings.factor.clone())),
            _ => None,
        }
    }
}

impl MethodList {
    /// A run has one more method while users move away from questions.
    pub const MAX_METHODS: usize = AuthenticationMethods::MAX_METHODS - 1;

    pub fn factors(&self) -> impl Iterator<Item = &Factor> {
        self.offered
            .iter()
            .filter_map(|method| if let ListedMethod::Factor(factor) = method { Some(factor) } else { None })
    }

    #[must_use]
    pub fn offers_questions(&self) -> bool {
        self.offered.contains(&ListedMethod::Questions)
    }

    /// The list that comes closest to a workflow's own proof.
    fn from_activity(proof: &Activity) -> Option<Self> {
        let Activity::AuthenticationMethods(methods) = proof else {
            return Some(Self { offered: vec![ListedMethod::from_activity(proof)?], ..Self::default() });
        };
        let offered = methods
            .offered
            .iter()
            .filter_map(|method| ListedMethod::from_activity(&method.to_activity()))
            .collect();
        Some(Self {
            offered,
            needs: methods.needs,
            privileged: methods.privileged.clone(),
            questions_until: None,
        })
    }
}

impl ManagementPolicy {
    /// Its list as a choice of methods, without the questions that users are moving away from.
    #[must_use]
    pub fn method_choice(&self) -> AuthenticationMethods {
        let list = self.method_list();
        // A requirement that adds nothing still says who is privileged.
        let anybody = || PrivilegedRequirement { groups: Vec::new(), needs: ProofRequirement::default() };
        let mut privileged =
            list.privileged.or_else(|| self.safeguards.outside_private_address.then(anybody));
        if let Some(privileged) = &mut privileged {
            privileged.groups.extend_from_slice(&self.safeguards.protected_groups);
        }
        let offered = list.offered.iter().map(ListedMethod::to_authentication_method).collect();
        AuthenticationMethods { needs: list.needs, privileged, ..AuthenticationMethods::any_of(offered) }
    }

    /// The workflows that users can start and that do not follow its list, or not only.
    pub fn overriding_workflows(&self) -> impl Iterator<Item = &Workflow> {
        self.workflows.iter().filter(|workflow| workflow.enabled && workflow.has_own_methods())
    }

    /// Whether its users may be asked security questions, or asked to choose some.
    #[must_use]
    pub fn uses_questions(&self) -> bool {
        let uses =
            |step: &Activity| step.question_settings().is_some() || matches!(step, Activity::EditProfile(_));
        self.registers_questions()
            || self.method_list().questions_until.is_some()
            || self.enabled_activities().any(uses)
    }
}

impl Workflow {
    fn has_own_methods(&self) -> bool {
        let has = |predicate: fn(&Activity) -> bool| self.activities.iter().any(predicate);
        let recovers = has(|step| matches!(step, Activity::ResetPassword(_) | Activity::UnlockAccount(_)));
        let proves = has(|step| {
            matches!(step, Activity::AuthenticateWithPolicyMethods(_) | Activity::AuthenticateWithPasscode(_))
        });
        (recovers && !proves)
            || has(|step| {
                MethodList::from_activity(step).is_some()
                    || matches!(step, Activity::EditProfile(_) | Activity::RegisterMethods(_))
            })
    }

    /// Replaces the first proof or the registration of a built-in workflow. Steps with scripts stay.
    fn follow_policy_methods(&mut self) {
        let (is_replaced, step): (fn(&Activity) -> bool, _) = match self.kind {
            WorkflowKind::ForgotPassword | WorkflowKind::UnlockAccount => (
                |step| MethodList::from_activity(step).is_some(),
                Activity::AuthenticateWithPolicyMethods(PolicyMethodsAuthentication {}),
            ),
            WorkflowKind::Register | WorkflowKind::ManageProfile | WorkflowKind::UsePasscode => (
                |step| {
                    matches!(step, Activity::EditProfile(_) | Activity::RegisterMethods(_))
                        && step.hooks().is_none()
                },
                Activity::RegisterPolicyMethods(RegisterPolicyMethods {}),
            ),
            WorkflowKind::ManagePasswords | WorkflowKind::Custom | WorkflowKind::Notifications => return,
        };
        if let Some(activity) = self.activities.iter_mut().find(|activity| is_replaced(activity)) {
            *activity = step;
            self.use_neutral_description();
        }
    }
}
