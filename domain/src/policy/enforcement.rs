//! The enforcement rules of a policy: which users it invites to register, and whom it reminds of that or of an
//! expiring password.

use crate::policy::scope::RoleScope;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// How a policy makes its users register and keep their passwords valid. By default no rule is set.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct EnforcementRules {
    /// Users who have not registered, or whose profile no longer satisfies the policy, are invited once. They
    /// are reminded on the days after the invitation that the rule names.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub registration: Option<ReminderRule>,
    /// Reminds users the given numbers of days before their password expires.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub password_expiry: Option<ReminderRule>,
}

/// When users are reminded, and which groups are not.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReminderRule {
    /// How many days after the invitation, or before the password expires; each is a reminder.
    pub days: BTreeSet<u16>,
    /// Members of these groups are left out.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub except: Vec<RoleScope>,
}

impl ReminderRule {
    /// The most reminders of one rule.
    pub const MAX_REMINDERS: usize = 10;
    /// The largest value allowed in `days`.
    pub const MAX_DAYS: u16 = 365;

    /// A rule without exceptions.
    #[must_use]
    pub fn for_days(days: impl IntoIterator<Item = u16>) -> Self {
        Self { days: days.into_iter().collect(), except: Vec::new() }
    }
}

impl EnforcementRules {
    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }
}
