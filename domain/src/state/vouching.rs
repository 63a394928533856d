//! What the realm remembers of a manager or deputy who has vouched for users.

use crate::types::ids::KeyedHash;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct VoucherRecord {
    /// The user and the time of each recent code.
    pub(super) codes: Vec<(KeyedHash, Timestamp)>,
    /// Those of these users who have objected since, until that is cleared.
    pub(super) objectors: BTreeSet<KeyedHash>,
}

impl VoucherRecord {
    pub const MAX_CODES: usize = 3;
    pub const LIMIT_PERIOD: Span = Span::days(7);
    /// Longer than a code's delay and lifetime, and the life of the link in the last notice of its task.
    pub(super) const RETENTION: Span = Span::days(18);

    pub(super) fn is_expired(&self, now: Timestamp) -> bool {
        self.objectors.is_empty() && self.codes.iter().all(|(_, at)| now >= at.plus(Self::RETENTION))
    }
}

/// Why somebody can vouch for nobody now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VoucherBar {
    /// A user for whom they vouched has objected.
    Disputed,
    /// Somebody else may hold their account.
    Helped,
    /// They can again at this time.
    Limit(Timestamp),
}
