//! Management policies: whom each serves, what these users can do, and by which rules.
//!
//! [`workflow`] is what they can do, step by step. [`qa`] has the security questions, whose answers are kept in a
//! [`profile`]. [`password_policy`], [`password_rules`] and [`generated_password`] are about new passwords.
//! [`methods`] is the list by which they prove who they are. A new policy can begin with a [`preset`]. [`safeguards`] hold
//! whatever they prove, and it has the [`recommended`] ones. [`helpdesk`] is what operators may do for the users. New employees can get a link for their
//! [`first_password`].

pub mod enforcement;
pub mod first_password;
pub mod generated_password;
pub mod helpdesk;
mod location;
pub mod methods;
pub mod password_policy;
pub mod password_rules;
pub mod preset;
pub mod profile;
pub mod qa;
pub mod recommended;
mod required_factor;
pub mod safeguards;
pub mod scope;
pub mod workflow;

use self::enforcement::EnforcementRules;
use self::first_password::FirstPasswordSettings;
use self::helpdesk::HelpdeskPolicy;
use self::methods::MethodList;
use self::password_policy::PolicyRule;
use self::qa::QaPolicy;
use self::safeguards::Safeguards;
use self::scope::UserScope;
use self::workflow::{Activity, Identifier, NotificationEvent, Workflow, WorkflowKind};
use crate::authentication::lockout::LockoutSettings;
use crate::email::{NoticeRecipients, PolicyEmail};
use crate::types::document;
use crate::types::ids::{PolicyId, WorkflowId};
use passquorum_rules::rule::Rule;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Which users are served, and how.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ManagementPolicy {
    pub id: PolicyId,
    /// Its name; at most 100 characters.
    pub name: String,
    /// The users whom it serves.
    pub scope: Vec<UserScope>,
    /// Questions and what a profile needs.
    pub qa: QaPolicy,
    /// When wrong answers lock a user out.
    pub lockout: LockoutSettings,
    /// Password rules in addition to the domain's, for the users whom no password policy is for.
    #[serde(with = "password_rules")]
    pub password_rules: Vec<PolicyRule>,
    /// What users can do.
    pub workflows: Vec<Workflow>,
    /// Who gets notices about the results by email.
    #[serde(default, with = "document::only", skip_serializing_if = "NoticeRecipients::is_default")]
    pub notices: NoticeRecipients,
    /// Who may help these users, and with what.
    #[serde(default, with = "document::only", skip_serializing_if = "HelpdeskPolicy::is_default")]
    pub helpdesk: HelpdeskPolicy,
    /// Which users it invites to register, and whom it reminds of what.
    #[serde(default, with = "document::only", skip_serializing_if = "EnforcementRules::is_default")]
    pub enforcement: EnforcementRules,
    /// The stored list. Without one, the list is derived from the workflows.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub methods: Option<MethodList>,
    #[serde(default, with = "document::only", skip_serializing_if = "Safeguards::is_default")]
    pub safeguards: Safeguards,
    #[serde(default, with = "document::only", skip_serializing_if = "FirstPasswordSettings::is_default")]
    pub first_password: FirstPasswordSettings,
    /// The connected systems that get a new password too.
    #[serde(default, with = "document::only", skip_serializing_if = "Vec::is_empty")]
    pub connected_systems: Vec<Identifier>,
    #[serde(
        rename = "mail",
        default,
        with = "document::only",
        skip_serializing_if = "PolicyEmail::is_default"
    )]
    pub email: PolicyEmail,
}

impl ManagementPolicy {
    /// The activities of the workflows that users can start.
    pub fn enabled_activities(&self) -> impl Iterator<Item = &Activity> {
        self.workflows.iter().filter(|workflow| workflow.enabled).flat_map(|workflow| &workflow.activities)
    }

    /// The factors that prove a user in a workflow or at the helpdesk. One may come several times.
    pub fn factors(&self) -> impl Iterator<Item = &workflow::Factor> {
        let callers = self.helpdesk.caller_factors.iter().filter(|_| self.helpdesk.verification.is_some());
        let listed = self.methods.iter().flat_map(MethodList::factors);
        self.enabled_activities().flat_map(Activity::factors).chain(listed).chain(callers)
    }

    /// Whether it invites its users, or gives each a registration period.
    #[must_use]
    pub fn tracks_registration(&self) -> bool {
        self.enforcement.registration.is_some() || self.safeguards.registration_days.is_some()
    }

    /// Whether it has a workflow in which a passcode proves the user's identity.
    #[must_use]
    pub fn accepts_passcodes(&self) -> bool {
        self.workflows
            .iter()
            .filter(|workflow| workflow.enabled)
            .flat_map(|workflow| &workflow.activities)
            .any(|activity| matches!(activity, Activity::AuthenticateWithPasscode(_)))
    }

    /// Whether its users may reset a forgotten password for a computer that is away from the network.
    #[must_use]
    pub fn allows_offline_reset(&self) -> bool {
        let mut activities =
            self.workflow(WorkflowKind::ForgotPassword).into_iter().flat_map(|workflow| &workflow.activities);
        activities.any(|activity| matches!(activity, Activity::ResetPassword(reset) if reset.offline))
    }

    /// Whether it refuses passwords that are known from breaches, for which nodes need a list of them.
    #[must_use]
    pub fn refuses_breached(&self) -> bool {
        self.password_rules.iter().any(|rule| matches!(rule.rule, Rule::Breached(_)))
    }

    /// The notices that its users may turn off, in any workflow that they can start.
    #[must_use]
    pub fn optional_notifications(&self) -> BTreeSet<NotificationEvent> {
        let activities = self
            .workflows
            .iter()
            .filter(|workflow| workflow.enabled)
            .flat_map(|workflow| &workflow.activities);
        let offered = activities.filter_map(|activity| match activity {
            Activity::SubscribeToNotifications(settings) => Some(&settings.offered),
            _ => None,
        });
        let is_about_resets = |event: &NotificationEvent| {
            matches!(event, NotificationEvent::Password | NotificationEvent::Helpdesk)
        };
        offered
            .flatten()
            .copied()
            .filter(|event| !(self.safeguards.require_notification && is_about_resets(event)))
            .collect()
    }

    /// The custom workflow with this id, if it is enabled.
    #[must_use]
    pub fn custom_workflow(&self, id: WorkflowId) -> Option<&Workflow> {
        let is_match = |workflow: &&Workflow| workflow.id == id && workflow.kind == WorkflowKind::Custom;
        self.workflows.iter().find(is_match).filter(|workflow| workflow.enabled)
    }

    /// The workflow of one kind, if it is enabled.
    #[must_use]
    pub fn workflow(&self, kind: WorkflowKind) -> Option<&Workflow> {
        self.workflows.iter().find(|workflow| workflow.kind == kind && workflow.enabled)
    }

    /// Whether a group or an OU is allowed in its scope.
    #[must_use]
    pub fn has_allowed_scope(&self) -> bool {
        self.scope.iter().any(UserScope::allows_any)
    }
}
