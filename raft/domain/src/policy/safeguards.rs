//! What a policy refuses whatever a user proves, and what it does against guesses. Only administrators with the full role change it.

use super::scope::RoleScope;
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Safeguards {
    /// Protected accounts are served only if they are in one of `protected_groups`.
    pub exclude_protected: bool,
    /// Their members count as privileged.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub protected_groups: Vec<RoleScope>,
    /// No password is reset unless the user gets an email about it.
    pub require_notification: bool,
    /// The guesses of strangers lock neither a known browser nor a method that cannot be guessed, and do not use up the messages of a
    /// user who has passed a proof.
    pub separate_counters: bool,
    /// After this many failures in a row a method is off for unknown browsers, until the user has used a passcode.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_failures: Option<u32>,
}

impl Safeguards {
    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }
}
