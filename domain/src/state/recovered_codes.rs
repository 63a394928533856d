//! Recovery codes after a recovery, a restore or a rollback. The state does not know which were used after its last entry, but a
//! reset leaves its date in the directory.
//!
//! Invariants: a user has a status only while they have the set of codes that it is about; no code counts before its user is judged.
//!
//! Codes are kept where possible, since they are all that some users have. An accepted rollback voids all, because a
//! reverted realm has entries from after the lost ones.

use super::RealmState;
use crate::authentication::email_code::SealedEmail;
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::KeyedHash;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum CodeStatus {
    Unjudged(LostPeriod),
    /// The realm has voided the user's only method. Until then their password may register another.
    Voided {
        until: Timestamp,
        is_notified: bool,
    },
}

impl CodeStatus {
    pub const REGISTRATION_PERIOD: Span = Span::days(30);

    /// Whether it waits for a [`CodeReview`].
    #[must_use]
    pub fn is_pending(self) -> bool {
        !matches!(self, Self::Voided { is_notified: true, .. })
    }

    pub(super) fn is_expired(self, at: Timestamp) -> bool {
        matches!(self, Self::Voided { until, .. } if at >= until)
    }
}

/// From the last surviving entry to the recovery.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct LostPeriod {
    pub from: Timestamp,
    pub until: Timestamp,
}

impl LostPeriod {
    /// Whether a reset in it may have set the password with this date.
    #[must_use]
    pub fn may_contain(self, password_set: Option<Timestamp>) -> bool {
        password_set.is_none_or(|at| at == Timestamp(0) || (self.from..=self.until).contains(&at))
    }
}

/// What a node has decided about one user. It has no effect on another status than the one that it is for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum CodeReview {
    Keep,
    Void,
    /// Tells the user that they may register again, if they can get an email.
    Notify(Option<SealedEmail>),
    /// The account is privileged, so its password registers nothing.
    EndRegistration,
}

impl RealmState {
    /// Whether a new epoch can keep recovery codes by judging their users.
    #[must_use]
    pub fn judges_recovery_codes(&self) -> bool {
        self.level >= FeatureLevel::TWELFTH
    }

    #[must_use]
    pub fn code_status(&self, subject: KeyedHash) -> Option<CodeStatus> {
        self.recovered_codes.get(&subject).copied()
    }

    pub fn pending_code_reviews(&self) -> impl Iterator<Item = KeyedHash> {
        self.recovered_codes.iter().filter(|(_, status)| status.is_pending()).map(|(subject, _)| *subject)
    }

    /// Until when the password of a user whose only method was voided registers another. Callers check standing and location.
    #[must_use]
    pub fn reopened_registration_end(&self, subject: KeyedHash, now: Timestamp) -> Option<Timestamp> {
        let CodeStatus::Voided { until, .. } = self.code_status(subject)? else { return None };
        (now < until && !self.has_open_objection(subject, now)).then_some(until)
    }
}
