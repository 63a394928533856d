//! Objections: a user says "This was not me" about a notice, which locks their self-service and suspends methods.
//!
//! The lock is no attempt counter, since visitors see those and the staff sites obey them.

use super::email_code::SealedEmail;
use super::grant::{MaskedAccount, MethodId};
use crate::types::ids::{ApprovalId, KeyedHash};
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// An objection whose link a node has found authentic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewObjection {
    pub subject: KeyedHash,
    /// When the notice was written.
    pub notified_at: Timestamp,
    /// Below feature level 10 the command leaves staff their passcode.
    pub is_staff: bool,
    /// The emails to administrators.
    pub alerts: Vec<SealedEmail>,
}

/// The latest objection of a user.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Objection {
    /// It uses up the links of all notices up to this time.
    pub at: Timestamp,
    /// When the earliest notice was written that the user has objected to.
    pub notified_at: Timestamp,
    pub is_lock_lifted: bool,
    /// Later than `at` if an earlier passcode has opened a task that the objection does not stop.
    pub(crate) disputed_until: Timestamp,
    /// Whether the user's passcode, if they have one, was issued before the objection.
    pub(crate) is_passcode_earlier: bool,
    /// The request for approval that existed at the time of the objection.
    pub(crate) earlier_approval: Option<ApprovalId>,
}

impl Objection {
    /// How long a link works, and so how long the realm must remember its use.
    pub const LINK_LIFETIME: Span = Span::days(7);
    /// How far in the future a notice may be dated. Its lock lasts that much longer.
    pub(crate) const MAX_CLOCK_LEAD: Span = Span::hours(1);
    pub const LOCK_DURATION: Span = Span::hours(24);
    /// The time allowed for all steps of one task.
    pub const TASK_DURATION: Span = Span::hours(1);

    /// When the lock ends, if it holds.
    #[must_use]
    pub fn lock_end(&self, now: Timestamp) -> Option<Timestamp> {
        Some(self.at.plus(Self::LOCK_DURATION)).filter(|until| !self.is_lock_lifted && now < *until)
    }

    /// When an impostor may have added methods. A task can add one before the step that the notice reports.
    #[must_use]
    pub fn disputed_period(notified_at: Timestamp, until: Timestamp) -> RangeInclusive<Timestamp> {
        notified_at.minus(Self::TASK_DURATION)..=until
    }
}

/// What decides about a user's next objection.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct ObjectionRecord {
    pub(crate) latest: Option<Objection>,
    /// Until when a task may run that an approved passcode has opened.
    pub(crate) approved_task_until: Timestamp,
    /// This field and the next ones exist from feature level 10 on.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) suspended: BTreeSet<MethodId>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_cleared: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) account: Option<MaskedAccount>,
    /// When the last link expires that a recovery with an approved passcode can cause.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) recovery_links_until: Option<Timestamp>,
    /// The names of the API tokens that the objection has revoked, from feature level 11 on.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) revoked_tokens: Vec<String>,
    /// From feature level 12 on. Only [`Self::clear`] ends it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_open: bool,
}

impl ObjectionRecord {
    pub(crate) fn objection(&self, now: Timestamp) -> Option<Objection> {
        self.latest.filter(|objection| {
            self.is_open || now < objection.at.plus(Objection::LINK_LIFETIME) || !self.suspended.is_empty()
        })
    }

    pub(crate) fn clear(&mut self) {
        self.suspended.clear();
        self.is_cleared = true;
        self.is_open = false;
        if let Some(objection) = &mut self.latest {
            objection.is_lock_lifted = true;
        }
    }

    pub(crate) fn is_expired(&self, now: Timestamp) -> bool {
        now >= self.approved_task_until.max(self.recovery_links_until.unwrap_or_default())
            && self.objection(now).is_none()
    }
}
