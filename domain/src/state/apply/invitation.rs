//! Stores users' invitations, and says whose registration period has ended.

use super::ApplyContext;
use crate::email::{EmailResult, QueuedEmail};
use crate::policy::safeguards::{Location, Safeguards};
use crate::state::RealmState;
use crate::state::invitation::{Invitation, InvitationStatus};
use crate::types::ids::KeyedHash;
use crate::types::time::{Span, Timestamp};
use crate::types::utc::Date;

/// An invitation is queued within this time after it was written.
const MAX_QUEUE_DELAY: Span = Span::minutes(5);

impl RealmState {
    #[must_use]
    pub fn invitation(&self, subject: KeyedHash) -> Option<Invitation> {
        self.invitations.get(&subject).copied()
    }

    /// How many invitations were held after this time, and still wait for an administrator.
    #[must_use]
    pub fn count_held_invitations(&self, after: Timestamp) -> usize {
        self.invitations
            .values()
            .filter(|stored| stored.status == InvitationStatus::Held && stored.period_start > after)
            .count()
    }

    /// The last day on which the password registers this user's first method.
    #[must_use]
    pub fn registration_deadline(&self, safeguards: &Safeguards, subject: KeyedHash) -> Option<Date> {
        Invitation::deadline(self.invitation(subject), safeguards)
    }

    /// Whether the password is enough for this user to register, if they never had a factor. A disputed password is not.
    #[must_use]
    pub fn allows_first_registration(
        &self,
        safeguards: &Safeguards,
        subject: KeyedHash,
        location: Location,
        now: Timestamp,
    ) -> bool {
        safeguards.allows_first_registration(location, now)
            && !self.has_open_objection(subject, now)
            && self.registration_deadline(safeguards, subject).is_none_or(|last| !last.is_past(now))
    }
}

impl ApplyContext<'_> {
    /// Lists the user as unreachable if this email was their invitation and is known to be lost.
    pub(super) fn record_lost_invitation(&mut self, email: &QueuedEmail, result: EmailResult) {
        let is_lost = match result {
            EmailResult::Sent => false,
            EmailResult::Refused { .. } => true,
            EmailResult::Expired => !email.has_unfinished_attempt(),
        };
        if is_lost
            && email.id.is_from_task()
            && let Some(subject) = email.subject
            && let Some(stored) = self.state.invitation(subject)
            && stored.status == InvitationStatus::Sent
            && stored.sent_at.is_some_and(|at| (at..=at.plus(MAX_QUEUE_DELAY)).contains(&email.queued_at))
        {
            let status = InvitationStatus::Unreachable;
            self.store_invitations(vec![(subject, Invitation { status, ..stored })]);
        }
    }

    pub(super) fn store_invitations(&mut self, invitations: Vec<(KeyedHash, Invitation)>) {
        for (subject, invitation) in invitations {
            self.state.edit().invitations().insert(subject, invitation);
        }
    }
}
