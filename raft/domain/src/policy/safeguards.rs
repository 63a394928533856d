//! What a policy refuses whatever a user proves. Only administrators with the full role change it.

use super::scope::RoleScope;
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Safeguards {
    /// Accounts with `adminCount` 1 are served only if they are in one of `protected_groups`.
    pub exclude_protected: bool,
    /// Their members count as privileged.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub protected_groups: Vec<RoleScope>,
    /// No password is reset unless the user gets an email about it.
    pub require_notification: bool,
}

impl Safeguards {
    #[must_use]
    pub fn is_usual(&self) -> bool {
        *self == Self::default()
    }
}
