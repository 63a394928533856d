//! The form in which a webhook receives records, and the personal data that they may hold.

use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RecordFormat {
    /// As the audit stores them, so that the receiver can check the chain.
    #[default]
    Native,
    /// JSON without nesting.
    Flat,
    /// Open Cybersecurity Schema Framework. The name has the version, since later ones have other classes.
    #[serde(rename = "ocsf-1.8")]
    Ocsf,
    /// Common Event Format.
    Cef,
}

impl RecordFormat {
    #[must_use]
    pub fn is_native(&self) -> bool {
        *self == Self::Native
    }
}

/// Personal data that a webhook receives only if an administrator has chosen it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RecordDetail {
    /// The logon name of the user whom a record concerns.
    Person,
    /// The logon name of the operator or administrator who acted.
    Operator,
    /// The record's sealed detail, in clear.
    Note,
}

impl RecordDetail {
    pub const ALL: [Self; 3] = [Self::Person, Self::Operator, Self::Note];
}
