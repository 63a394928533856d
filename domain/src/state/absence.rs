//! Since when an account has been disabled or missing. Directories do not keep that date, so the realm records when it first noticed.

use crate::types::ids::KeyedHash;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Absence {
    pub kind: AbsenceKind,
    pub since: Timestamp,
    pub stage: AbsenceStage,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum AbsenceKind {
    /// Also an enabled account in a group or OU of leavers. Each run finds the cause anew, so it is not stored.
    Disabled,
    /// Deleted, or hidden from the service account.
    Missing,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum AbsenceStage {
    Observed,
    NeedsConfirmation,
    Confirmed,
}

/// It is skipped unless the stored record is `from`, so that a run and an administrator do not overwrite each other.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct AbsenceChange {
    pub subject: KeyedHash,
    pub from: Option<Absence>,
    pub to: Option<Absence>,
}

impl AbsenceChange {
    pub const MAX_PER_STEP: usize = 1_000;
}

impl AbsenceKind {
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Disabled => "disabled",
            Self::Missing => "missing",
        }
    }
}

impl Absence {
    /// The record of an account that is absent now.
    #[must_use]
    pub fn observe(stored: Option<Self>, kind: AbsenceKind, period: Span, now: Timestamp) -> Self {
        let since = match stored {
            Some(stored) if stored.kind == kind && stored.is_due(period, now) => return stored,
            Some(stored) if stored.kind == kind || kind == AbsenceKind::Missing => stored.since.min(now),
            // An account that reappears may have been in use while it was hidden.
            _ => now,
        };
        Self { kind, since, stage: AbsenceStage::Observed }
    }

    #[must_use]
    pub fn is_due(self, period: Span, now: Timestamp) -> bool {
        now >= self.since.plus(period)
    }
}
