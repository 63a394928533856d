//! Whether and for how long new employees can get a link with which they choose their first password.

use super::workflow::Identifier;
use crate::types::address::SiteUrl;
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct FirstPasswordSettings {
    pub enabled: bool,
    /// The maximum age of the account when the link is used.
    pub max_account_days: u16,
    /// How long a link is valid.
    pub valid_days: u16,
    /// The provider that sends links to phone numbers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub provider: Option<Identifier>,
    /// Where new employees reach the Self-Service site, if not at the URL of the node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub address: Option<SiteUrl>,
}

impl FirstPasswordSettings {
    pub const MAX_ACCOUNT_DAYS: u16 = 180;
    pub const MAX_VALID_DAYS: u16 = 14;

    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

impl Default for FirstPasswordSettings {
    fn default() -> Self {
        Self { enabled: false, max_account_days: 30, valid_days: 3, provider: None, address: None }
    }
}
