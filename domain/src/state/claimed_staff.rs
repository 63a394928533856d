//! Users who signed in with a role that an issuer claimed. The directory does not show that they are staff.

use crate::policy::scope::RoleScope;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClaimedStaff {
    pub groups: Vec<RoleScope>,
    pub until: Timestamp,
}

impl ClaimedStaff {
    /// How long a sign-in is remembered.
    pub const LIFETIME: Span = Span::days(180);
    pub const MAX_GROUPS: usize = 1024;
}
