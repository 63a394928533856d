//! The users of a report, whom an administrator invites or reminds outside the schedule.

use crate::directory::DistinguishedName;
use crate::types::ids::{KeyedHash, PolicyId};
use crate::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// Selects the users who meet all of these conditions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReminderSelection {
    pub policy: Option<PolicyId>,
    /// Includes its sub-OUs.
    pub ou: Option<DistinguishedName>,
    pub user: Option<KeyedHash>,
    /// When the password expires. Invitations ignore it.
    pub expires: Range<Timestamp>,
    /// Only users whose invitation is held.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub only_held: bool,
    /// Whether the registration period of the selected users starts again.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub restart_period: bool,
}

impl ReminderSelection {
    /// Checks the conditions that need no lookup of the user.
    #[must_use]
    pub fn may_include(&self, subject: KeyedHash, dn: &DistinguishedName) -> bool {
        self.user.is_none_or(|user| user == subject) && self.ou.as_ref().is_none_or(|ou| dn.is_within(ou))
    }
}
