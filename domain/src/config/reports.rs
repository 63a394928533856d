//! The realm's settings for reports: which ones it emails, and how many users it expects to serve.

use super::{ConfigValidator, LimitUnit, ValidationError};
use crate::email::EmailAddress;
use crate::types::pasted_list;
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
    #[serde(rename = "most-locked")]
    TopLocked,
    #[serde(rename = "most-helped")]
    TopHelped,
    ExpiringPasswords,
    Resets,
    UserMethods,
    Audit,
    Staff,
}

/// Where a report's period lies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PeriodDirection {
    Past,
    Future,
}

impl ReportKind {
    pub const ALL: [Self; 14] = [
        Self::Policies,
        Self::ServedUsers,
        Self::MustRegister,
        Self::Registrations,
        Self::UserActions,
        Self::HelpdeskActions,
        Self::Operators,
        Self::TopLocked,
        Self::TopHelped,
        Self::ExpiringPasswords,
        Self::Resets,
        Self::UserMethods,
        Self::Audit,
        Self::Staff,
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
            Self::TopLocked => "most-locked",
            Self::TopHelped => "most-helped",
            Self::ExpiringPasswords => "expiring-passwords",
            Self::Resets => "resets",
            Self::UserMethods => "user-methods",
            Self::Audit => "audit",
            Self::Staff => "staff",
        }
    }

    /// What it answers.
    #[must_use]
    pub const fn description(self) -> &'static str {
        match self {
            Self::Policies => "How many users each policy serves, and how many of them have registered.",
            Self::ServedUsers => "Each user by name, with the policy that serves them.",
            Self::MustRegister => {
                "The users who cannot reset their own password yet, or must update what they registered."
            }
            Self::Registrations => "Who registered, and who added or removed a method.",
            Self::UserActions => {
                "Everything that happened to users or to one user: attempts, resets, emails and helpdesk actions."
            }
            Self::HelpdeskActions => "What operators did, and for whom.",
            Self::Operators => "How many resets, unlocks and temporary access codes each operator handled.",
            Self::TopLocked => {
                "The users whom passquorum locked out most often after wrong attempts. Account lockouts in the domain are not counted. A high number can indicate an attack."
            }
            Self::TopHelped => "The users who needed the helpdesk most.",
            Self::ExpiringPasswords => "Whose password expires soon, earliest first.",
            Self::Staff => "Who has each administrator or helpdesk role today, and through which group.",
            Self::Resets => "One row for each password reset, by the user or by the helpdesk.",
            Self::UserMethods => "The passkeys, apps and other methods that each user has registered.",
            Self::Audit => {
                "Every audit record with its number and hash, including changes to the configuration."
            }
        }
    }

    /// None for a report of the present, which ignores the period.
    #[must_use]
    pub const fn direction(self) -> Option<PeriodDirection> {
        match self {
            Self::Policies | Self::ServedUsers | Self::MustRegister | Self::UserMethods | Self::Staff => None,
            Self::ExpiringPasswords => Some(PeriodDirection::Future),
            Self::Registrations
            | Self::UserActions
            | Self::HelpdeskActions
            | Self::Operators
            | Self::TopLocked
            | Self::TopHelped
            | Self::Resets
            | Self::Audit => Some(PeriodDirection::Past),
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
            Self::Operators => "Operator activity",
            Self::TopLocked => "Users locked most often",
            Self::TopHelped => "Users helped most often",
            Self::ExpiringPasswords => "Expiring passwords",
            Self::Resets => "Password resets",
            Self::UserMethods => "Methods of each user",
            Self::Audit => "Audit log",
            Self::Staff => "Staff and their roles",
        }
    }

    /// Whether its rows are different actions, so that a reader can select one.
    #[must_use]
    pub const fn has_actions(self) -> bool {
        matches!(self, Self::UserActions | Self::HelpdeskActions | Self::Audit)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ReportSettings {
    /// The reports that the daily task `reports` emails.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub mailed: BTreeSet<ReportKind>,
    #[serde(skip_serializing_if = "Vec::is_empty", deserialize_with = "pasted_list::deserialize")]
    pub recipients: Vec<EmailAddress>,
    /// The length of an emailed report's period.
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
    /// With every report emailed, this many recipients fill a small part of the outbox.
    const MAX_RECIPIENTS: usize = 10;

    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

impl ConfigValidator {
    pub(super) fn check_reports(&mut self, reports: &ReportSettings) {
        let path = |field| format!("general.reports.{field}");
        if reports.recipients.len() > ReportSettings::MAX_RECIPIENTS {
            self.add_error(
                path("recipients"),
                ValidationError::OverLimit { max: ReportSettings::MAX_RECIPIENTS, unit: LimitUnit::Entries },
            );
        }
        if reports.recipients.is_empty() && !reports.mailed.is_empty() {
            self.add_error(path("recipients"), ValidationError::ReportsWithoutRecipient);
        }
        if !(1..=366).contains(&reports.days) {
            self.add_error(
                path("days"),
                ValidationError::Between { min: 1, max: 366, unit: LimitUnit::Days },
            );
        }
    }
}
