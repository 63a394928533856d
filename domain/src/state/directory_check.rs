//! What the realm keeps of the daily check of a directory's own ways in. It names nobody, since DMZ nodes have it too.
//!
//! Invariant: resets elsewhere are recorded in the order of their positions, so none is recorded twice.

use crate::types::ids::{KeyedHash, PolicyId};
use crate::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The time of a reset by the controller's clock, and its user.
pub type ResetPosition = (Timestamp, KeyedHash);

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DirectoryCheck {
    /// How many users of each policy an operator can take over in the directory.
    pub operator_reach: BTreeMap<PolicyId, u64>,
    /// None before the first check.
    pub resets_until: Option<ResetPosition>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum CheckResult {
    OperatorReach(BTreeMap<PolicyId, u64>),
    ResetElsewhere(ResetPosition),
    /// All resets up to this time were looked at.
    CheckedUntil(Timestamp),
}
