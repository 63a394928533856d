//! What a directory shows of the ways into its accounts that pass the realm by: who has a right, and which passwords were reset there.

use crate::directory::{DistinguishedName, ObjectGuid};
use crate::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

#[derive(Debug, Clone, Default)]
pub struct TakeoverQuery {
    pub users: BTreeSet<ObjectGuid>,
    /// Those that the realm trusts.
    pub attributes: BTreeSet<&'static str>,
    /// The groups of operators.
    pub operators: Vec<DistinguishedName>,
}

/// A right that sets a user's password, or leads to one that does.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum TakeoverRight {
    FullControl,
    ResetPassword,
    ModifyPermissions,
    ModifyOwner,
    Owner,
    Write(String),
}

/// In the words of Windows.
impl fmt::Display for TakeoverRight {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::FullControl => f.write_str("Full control"),
            Self::ResetPassword => f.write_str("Reset password"),
            Self::ModifyPermissions => f.write_str("Modify permissions"),
            Self::ModifyOwner => f.write_str("Modify owner"),
            Self::Owner => f.write_str("Owner"),
            Self::Write(attribute) => write!(f, "Write {attribute}"),
        }
    }
}

/// Accounts that no access list tells apart.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AccountClass {
    /// None for every account that has no class of its own, and for the later members of a group.
    pub accounts: Vec<DistinguishedName>,
    pub are_operators: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TakeoverGrant {
    /// The DN of the group or account that the access list names, or else its name or SID.
    pub holder: String,
    /// Whether every account of the domain is a member.
    pub is_everybody: bool,
    pub right: TakeoverRight,
    /// The OU on which it is granted. None if that is on the user's own entry.
    pub granted_on: Option<DistinguishedName>,
    /// The members whom no entry denies it, as places in [`Takeovers::classes`].
    pub classes: BTreeSet<usize>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Takeovers {
    pub classes: Vec<AccountClass>,
    /// The users with equal access lists in one OU, and what is granted on them. A user whose list is hidden is in none.
    pub grants: Vec<(Vec<ObjectGuid>, Vec<TakeoverGrant>)>,
    /// The holders that every domain has. They have a grant only for their members who are operators.
    pub usual_holders: BTreeSet<String>,
}

/// Both by the controller's clock.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PendingResets {
    pub now: Timestamp,
    /// When each password was reset that its user still has to change. A first password is none.
    pub reset_at: BTreeMap<ObjectGuid, Timestamp>,
}
