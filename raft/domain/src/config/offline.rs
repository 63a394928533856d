//! The realm's settings for offline reset. Each policy decides whether its users and its helpdesk may use it.

use super::checker::Checker;
use super::{Fault, GeneralSettings};
use crate::directory::DistinguishedName;
use crate::types::address::SiteUrl;
use crate::types::ids::ConnectionId;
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
    pub fn is_usual(&self) -> bool {
        *self == Self::default()
    }
}

impl GeneralSettings {
    /// The domain whose computers may reset offline. `None` while offline reset is off.
    #[must_use]
    pub fn offline_domain(&self) -> Option<ConnectionId> {
        self.mirror.as_ref().filter(|_| !self.offline.computers.is_empty()).map(|mirror| mirror.connection)
    }
}

impl Checker {
    pub(super) fn offline(&mut self, general: &GeneralSettings) {
        const AT: &str = "general.offline.computers";
        self.at_most_100(AT, general.offline.computers.len());
        if !general.offline.computers.is_empty() && general.mirror.is_none() {
            self.add(AT.to_owned(), Fault::OfflineWithoutMirror);
        }
    }
}
