//! The members that a Windows domain's groups have from elsewhere.

use super::DistinguishedName;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// A SID in its binary form (MS-DTYP 2.4.2.2).
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct SecurityId(pub Vec<u8>);

/// Users and groups of other domains, and identities such as Authenticated Users. Those in nested groups count.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ForeignMembers {
    /// In the groups that Active Directory protects.
    pub protected: BTreeSet<SecurityId>,
    /// In the requested groups. A group without any is left out.
    pub by_group: BTreeMap<DistinguishedName, BTreeSet<SecurityId>>,
}
