//! The count of registered users that this node made last.

use passquorum_domain::types::ids::Revision;
use passquorum_domain::types::time::Timestamp;

#[derive(Clone, Copy, Default)]
pub struct RegisteredCount {
    pub(crate) revision: Revision,
    pub(crate) counted_at: Timestamp,
    /// When the oldest listing began. Credentials are counted from the present state.
    pub listed_at: Timestamp,
    pub served: u64,
    /// Those of them who have a password to reset, which smart-card users do not.
    pub eligible: u64,
    pub registered: u64,
}
