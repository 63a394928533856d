//! The rights that the access account of a domain connection needs, and whether it has them.

use crate::directory::{DistinguishedName, LoginName, ObjectGuid};
use crate::types::ids::RealmId;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;

pub type MissingRights = BTreeMap<ObjectGuid, Vec<AccessRight>>;

/// The objects on which to check the rights.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RightsQuery {
    /// Check users below these containers.
    pub user_containers: Vec<DistinguishedName>,
    /// Check these individual users.
    pub users: Vec<LoginName>,
    /// The attributes of users that the configuration names.
    pub attributes: Vec<String>,
    /// Where service connection points are created and removed.
    pub containers: Vec<DistinguishedName>,
    /// The mirror's object.
    pub mirror: Option<DistinguishedName>,
    /// How many characters a profile of these users takes; 0 if that does not matter.
    pub profile_size: u32,
    /// The realm whose service connection points have to be kept up to date, if there are any.
    pub realm: Option<RealmId>,
}

/// One thing that the access account has to be able to do.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum AccessRight {
    /// Read a user's attributes.
    ReadUser,
    /// Read this attribute of a user. Without the right the directory reports it as missing.
    Read(String),
    /// The extended right *Reset Password* on a user.
    ResetPassword,
    /// Write this attribute of a user.
    Write(String),
    /// Have room for a profile in this attribute, and an object class that allows it.
    KeepProfile(String),
    /// Change users through the connection's port.
    ChangeUsers,
    /// Read the fine-grained password policies.
    ReadPasswordSettings,
    /// Create service connection points.
    MakeConnectionPoint,
    /// Write the realm's service connection points that are there.
    WriteConnectionPoints,
    /// Remove service connection points.
    RemoveConnectionPoint,
    /// Write or create the mirror.
    WriteMirror,
    /// The extended right *Replication Synchronization* on the domain, to push changes.
    PushChanges,
    /// The extended right *Read Only Replication Secret Synchronization* on the domain, to push passwords to read-only
    /// controllers.
    PushPasswords,
    /// Read the password policy of a server that is no Windows domain.
    ReadPasswordPolicy,
    /// The extended right *Unexpire Password* on the domain. Like the next, it is reported only if it is not held.
    UnexpirePassword,
    /// The extended right *Change Password* on a user of AD LDS.
    ChangePassword,
    /// Get a usable result from the connection's filters for users and for disabled accounts.
    ApplyFilters,
}

impl fmt::Display for AccessRight {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::ReadUser => f.write_str("read users"),
            Self::Read(attribute) => write!(f, "read {attribute} of users"),
            Self::ResetPassword => f.write_str("reset passwords of users"),
            Self::Write(attribute) => write!(f, "write {attribute} of users"),
            Self::KeepProfile(attribute) => write!(f, "keep a profile in {attribute}"),
            Self::ApplyFilters => f.write_str("apply the connection's filters"),
            Self::ChangeUsers => f.write_str("change users through the port that is named"),
            Self::ReadPasswordSettings => f.write_str("read the fine-grained password policies"),
            Self::ReadPasswordPolicy => f.write_str("read the password policy"),
            Self::UnexpirePassword => f.write_str("set passwords that do not expire at once"),
            Self::ChangePassword => f.write_str("change passwords of users"),
            Self::MakeConnectionPoint => f.write_str("make service connection points"),
            Self::WriteConnectionPoints => f.write_str("write the realm's service connection points"),
            Self::RemoveConnectionPoint => f.write_str("remove service connection points"),
            Self::WriteMirror => f.write_str("write the mirror"),
            Self::PushPasswords => f.write_str("push passwords to read-only domain controllers"),
            Self::PushChanges => f.write_str("push changes to other domain controllers"),
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RightStatus {
    /// The account has the right.
    Held,
    /// The account lacks the right.
    Missing,
    /// The directory does not show it.
    Unknown,
}

/// The result for one right on one object.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RightCheck {
    pub right: AccessRight,
    #[serde(rename = "at")]
    pub object: DistinguishedName,
    /// Whether the account has the right. A right on users must hold for every user that was checked.
    #[serde(rename = "standing")]
    pub status: RightStatus,
    /// For how many of the checked users it is missing.
    pub lacking: u32,
    /// One user for whom the right is missing, or the object itself.
    pub example: Option<DistinguishedName>,
}

/// The result of checking the access account's rights.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RightsReport {
    /// The access account.
    pub account: String,
    /// The domain controller that was queried.
    pub dc: String,
    /// How many users were checked, as a sample.
    pub users: u32,
    pub checks: Vec<RightCheck>,
    /// Users whom the domain protects (`adminCount`): they inherit no rights, and should not.
    pub protected: Vec<DistinguishedName>,
    /// Rights that the account has and should not have, and what could not be checked.
    pub warnings: Vec<String>,
}

impl RightsReport {
    /// Whether the account has every right. Without a user this is unknown, and counts as no.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.users > 0 && self.checks.iter().all(|check| check.status == RightStatus::Held)
    }
}
