//! The realm's settings for reports: which ones it mails, and how many users it expects to serve.

use super::checker::Checker;
use super::{Fault, GeneralSettings, Things};
use crate::mail::MailAddress;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ReportKind {
    Policies,
    ServedUsers,
    MustRegister,
    Registrations,
    UserActions,
    HelpdeskActions,
    Operators,
    MostLocked,
    MostHelped,
    ExpiringPasswords,
}

impl ReportKind {
    pub const ALL: [Self; 10] = [
        Self::Policies,
        Self::ServedUsers,
        Self::MustRegister,
        Self::Registrations,
        Self::UserActions,
        Self::HelpdeskActions,
        Self::Operators,
        Self::MostLocked,
        Self::MostHelped,
        Self::ExpiringPasswords,
    ];

    /// Its name in addresses and in the configuration.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Policies => "policies",
            Self::ServedUsers => "served-users",
            Self::MustRegister => "must-register",
            Self::Registrations => "registrations",
            Self::UserActions => "user-actions",
            Self::HelpdeskActions => "helpdesk-actions",
            Self::Operators => "operators",
            Self::MostLocked => "most-locked",
            Self::MostHelped => "most-helped",
            Self::ExpiringPasswords => "expiring-passwords",
        }
    }

    #[must_use]
    pub const fn title(self) -> &'static str {
        match self {
            Self::Policies => "Registration by policy",
            Self::ServedUsers => "Users and their policies",
            Self::MustRegister => "Users who must register or update",
            Self::Registrations => "Registrations",
            Self::UserActions => "User action history",
            Self::HelpdeskActions => "Helpdesk actions",
            Self::Operators => "Work of each operator",
            Self::MostLocked => "Users locked most often",
            Self::MostHelped => "Users helped most often",
            Self::ExpiringPasswords => "Expiring passwords",
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ReportSettings {
    /// The reports that the daily task `reports` mails.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub mailed: BTreeSet<ReportKind>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub recipients: Vec<MailAddress>,
    /// The length of a mailed report's period.
    pub days: u16,
    /// With more served users than this the Admin site warns. Nothing is blocked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub allowance: Option<u64>,
}

impl Default for ReportSettings {
    fn default() -> Self {
        Self { mailed: BTreeSet::new(), recipients: Vec::new(), days: 7, allowance: None }
    }
}

impl ReportSettings {
    /// With every report mailed, this many recipients fill a twentieth of the outbox.
    const MOST_RECIPIENTS: usize = 10;

    #[must_use]
    pub fn is_usual(&self) -> bool {
        *self == Self::default()
    }
}

impl Checker {
    pub(super) fn reports(&mut self, general: &GeneralSettings) {
        let (reports, at) = (&general.reports, |field| format!("general.reports.{field}"));
        if reports.recipients.len() > ReportSettings::MOST_RECIPIENTS {
            self.add(
                at("recipients"),
                Fault::AtMost { most: ReportSettings::MOST_RECIPIENTS, of: Things::Entries },
            );
        }
        if reports.recipients.is_empty() && !reports.mailed.is_empty() {
            self.add(at("recipients"), Fault::ReportsWithoutRecipient);
        }
        if !(1..=366).contains(&reports.days) {
            self.add(at("days"), Fault::Between { least: 1, most: 366, of: Things::Days });
        }
    }
}
