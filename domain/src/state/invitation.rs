//! The record of a user who has had to register: whether they were invited, and when their registration period began.
//!
//! Invariant: once an invitation was due, only an administrator restarts the period. So the record outlasts the need for it.

use crate::config::clock_zone::ClockZone;
use crate::policy::safeguards::Safeguards;
use crate::types::time::{Span, Timestamp};
use crate::types::utc::Date;
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invitation {
    pub status: InvitationStatus,
    pub period_start: Timestamp,
    /// Whether the user was ever invited or found unreachable.
    pub was_due: bool,
    /// When the latest invitation was queued. Reminders count from it.
    pub sent_at: Option<Timestamp>,
    /// Whether the invited user has come far enough to reset inside.
    pub can_reset_inside: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum InvitationStatus {
    /// Invitations are off, exclude the user, or lack a mail server.
    NotInvited,
    /// An upgrade has made it due, and an administrator decides when it is sent.
    Held,
    Sent,
    /// The user has no address, has turned reminders off, or has no way to register; or no server took the invitation.
    Unreachable,
    /// The census lists the user as pending, but a lookup found that they need no invitation.
    NotNeeded,
    /// The user has registered, or was disabled. A later need gets a new invitation.
    Closed,
}

impl Invitation {
    /// The start of a period that waits for the first invitation. Older programs read it as a day in the year 9000.
    const NOT_STARTED: Timestamp = Timestamp(221_845_392_000_000);

    /// Stops a period of this length, unless it has ended. Its start then lies as far after `NOT_STARTED` as it has run.
    #[must_use]
    pub fn pause(self, days: u16, now: Timestamp) -> Self {
        let used = now.since(self.period_start).max(Span(1));
        if self.period_start >= Self::NOT_STARTED || used >= Span::days(days.into()) {
            return self;
        }
        Self { period_start: Self::NOT_STARTED.plus(used), ..self }
    }

    #[must_use]
    pub fn resume(self, now: Timestamp) -> Self {
        if self.period_start <= Self::NOT_STARTED {
            return self;
        }
        Self { period_start: now.minus(self.period_start.since(Self::NOT_STARTED)), ..self }
    }

    /// The record of a user whose period starts only when they are invited, unless they were invited before.
    #[must_use]
    pub fn without_period(stored: Option<Self>, status: InvitationStatus) -> Self {
        let next = Self::next(stored, status, Self::NOT_STARTED);
        if next.was_due { next } else { Self { period_start: Self::NOT_STARTED, ..next } }
    }

    /// The record after a change of status. The period starts with the record, and again when a first invitation is due.
    #[must_use]
    pub fn next(stored: Option<Self>, status: InvitationStatus, now: Timestamp) -> Self {
        use InvitationStatus::{Sent, Unreachable};
        let last = stored.unwrap_or(Self {
            status,
            period_start: now,
            was_due: false,
            sent_at: None,
            can_reset_inside: false,
        });
        let is_due = matches!(status, Sent | Unreachable);
        Self {
            status,
            period_start: if is_due && !last.was_due { now } else { last.period_start },
            was_due: last.was_due || is_due,
            sent_at: if status == Sent { Some(now) } else { last.sent_at },
            can_reset_inside: last.can_reset_inside && status == Sent,
        }
    }

    /// The changed record of a user who is still pending. Losing the reset inside is a new need, which gets a new invitation.
    #[must_use]
    pub fn after_census(self, can_reset_inside: bool) -> Option<Self> {
        let status = if can_reset_inside { self.status } else { InvitationStatus::Closed };
        (self.status == InvitationStatus::Sent && self.can_reset_inside != can_reset_inside).then_some(Self {
            status,
            can_reset_inside,
            ..self
        })
    }

    /// The last day on which the password registers a user's first method.
    #[must_use]
    pub fn deadline(stored: Option<Self>, safeguards: &Safeguards) -> Option<Date> {
        let period_end = stored
            .filter(|stored| stored.period_start < Self::NOT_STARTED)
            .zip(safeguards.registration_days)
            .map(|(stored, days)| Date::from_timestamp(stored.period_start.plus(Span::days(days.into()))));
        period_end.into_iter().chain(safeguards.registration_until).min_by_key(|day| day.start())
    }

    /// The status in words for administrators.
    #[must_use]
    pub fn describe(self, zone: ClockZone) -> String {
        match (self.status, self.sent_at) {
            (InvitationStatus::Sent, Some(at)) => {
                format!("Sent on {}", Date::from_timestamp(zone.to_local(at)))
            }
            (InvitationStatus::Held, _) => "Held".to_owned(),
            (InvitationStatus::Unreachable, _) => "Unreachable".to_owned(),
            _ => "Not invited".to_owned(),
        }
    }
}
