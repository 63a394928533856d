//! How the realm counts attempts, as far as no policy decides that.

use crate::authentication::method_attempt::GuessRules;
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct AttemptSettings {
    /// Successful attempts do not count against their network address.
    pub source_counts_only_failures: bool,
    /// Wrong passwords share one counter across the sites, which stops short of the domain's threshold.
    pub one_password_counter: bool,
    /// As `separate_counters` of a policy, for the sign-in of staff.
    pub staff_separate_counters: bool,
    /// As `max_failures` of a policy, for the sign-in of staff.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub staff_max_failures: Option<u32>,
}

impl AttemptSettings {
    /// What the set-up turns on.
    pub const RECOMMENDED: Self = Self {
        source_counts_only_failures: true,
        one_password_counter: true,
        staff_separate_counters: true,
        staff_max_failures: Some(GuessRules::RECOMMENDED_MAX),
    };

    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }
}
