//! How the realm counts attempts, as far as no policy decides that.

use serde::{Deserialize, Serialize};

/// Its switches are read through the file `protections.rs`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct AttemptSettings {
    pub source_counts_only_failures: bool,
    pub one_password_counter: bool,
    pub staff_separate_counters: bool,
    /// As `max_failures` of a policy, for the sign-in of staff.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub staff_max_failures: Option<u32>,
}

impl AttemptSettings {
    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }
}
