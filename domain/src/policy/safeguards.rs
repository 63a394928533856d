//! What a policy refuses whatever a user proves, and what it does against guesses. Only administrators with the full role change it.

use super::scope::RoleScope;
use super::workflow::WorkflowKind;
use crate::directory::AccountStatus;
use crate::types::time::{Span, Timestamp};
use crate::types::utc::Date;
use serde::{Deserialize, Deserializer, Serialize};
use std::collections::BTreeSet;

/// The switches in [`Self::PROTECTIONS`] are read through the file `config/protections.rs`.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Safeguards {
    pub exclude_protected: bool,
    /// Protected accounts are served only if they are in one of these. Their members count as privileged.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub protected_groups: Vec<RoleScope>,
    /// No password is reset unless the user gets an email about it.
    pub require_notification: bool,
    pub separate_counters: bool,
    /// After this many failures in a row a method is off for unknown browsers, until the user has used a passcode.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_failures: Option<u32>,
    /// The password registers a first method only inside.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub registration_inside_only: bool,
    /// The last day on which the password registers a first method.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub registration_until: Option<Date>,
    /// For how many days of a user's own registration period it does so.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub registration_days: Option<u16>,
    /// The tasks that are closed outside.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub inside_only_tasks: BTreeSet<WorkflowKind>,
    /// How many methods of the policy's list a user needs outside.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outside_methods: Option<u8>,
    /// A code to the private address can be the method that `outside_methods` adds.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub outside_private_address: bool,
    /// Outside, a change of the password needs a strong method too.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub outside_change_needs_method: bool,
    /// An operator can read out a number, with which the caller passes a method in their own browser.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub verify_by_number: bool,
    /// One of these must approve a verification in *another way*. Empty if nobody has to.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub approvers: BTreeSet<ApproverKind>,
    /// A helpdesk passcode is sent by email, and the operator does not see it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub send_passcodes: bool,
    /// How long it takes until a helpdesk passcode works.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "deserialize_delay")]
    pub passcode_delay: Option<Span>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub objection_link: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub limit_links: bool,
    /// Accounts with *Smart card is required* may get a password.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub allow_smart_card_passwords: bool,
    /// A user's manager or a deputy can get a passcode for them. This and the next are known from feature level 12 on.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub vouching: bool,
    /// Their members vouch for any user of the policy.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub deputies: Vec<RoleScope>,
}

/// Whether a visitor is in the organisation's network.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Location {
    Inside,
    Outside,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ApproverKind {
    /// Another operator of the user, or an administrator.
    Staff,
    /// The user's manager in the directory.
    Manager,
}

/// A form sends zero for no delay.
fn deserialize_delay<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Span>, D::Error> {
    Ok(Option::<Span>::deserialize(deserializer)?.filter(|delay| delay.0 > 0))
}

impl Safeguards {
    /// Whether the password is enough for a user who never had a factor to register, while their own period lasts.
    #[must_use]
    pub fn allows_first_registration(&self, location: Location, now: Timestamp) -> bool {
        (location == Location::Inside || !self.registration_inside_only)
            && self.registration_until.is_none_or(|last| !last.is_past(now))
    }

    #[must_use]
    pub fn allows_password(&self, status: AccountStatus) -> bool {
        !status.smart_card_required || self.allow_smart_card_passwords
    }

    #[must_use]
    pub fn allows_task(&self, kind: WorkflowKind, location: Location) -> bool {
        location == Location::Inside || !self.inside_only_tasks.contains(&kind)
    }

    #[must_use]
    pub fn change_needs_method(&self, location: Location) -> bool {
        location == Location::Outside && self.outside_change_needs_method
    }

    #[must_use]
    pub fn has_location_rules(&self) -> bool {
        self.registration_inside_only
            || !self.inside_only_tasks.is_empty()
            || self.outside_methods.is_some()
            || self.outside_change_needs_method
    }

    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }
}
