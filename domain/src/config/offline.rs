//! The realm's settings for offline reset. Each policy decides whether its users and its helpdesk may use it.

use crate::directory::DistinguishedName;
use crate::types::address::SiteUrl;
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct OfflineSettings {
    /// The groups of computers that get responses, in the domain of the mirror. Without any, offline reset is off.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub computers: Vec<DistinguishedName>,
    /// Where phones reach the Self-Service site, if not at the nodes' own URLs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub address: Option<SiteUrl>,
}

impl OfflineSettings {
    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }
}
