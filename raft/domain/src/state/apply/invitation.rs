//! Stores users' invitations, and says whose registration period has ended.

use super::ApplyContext;
use crate::policy::safeguards::{Location, Safeguards};
use crate::state::invitation::{Invitation, InvitationStatus};
use crate::state::{CellKey, RealmState};
use crate::types::ids::KeyedHash;
use crate::types::time::Timestamp;
use crate::types::utc::Date;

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

    /// Whether the password is enough for this user to register, if they never had a factor.
    #[must_use]
    pub fn allows_first_registration(
        &self,
        safeguards: &Safeguards,
        subject: KeyedHash,
        location: Location,
        now: Timestamp,
    ) -> bool {
        safeguards.allows_first_registration(location, now)
            && self.registration_deadline(safeguards, subject).is_none_or(|last| !last.is_past(now))
    }
}

impl ApplyContext<'_> {
    pub(super) fn store_invitations(&mut self, invitations: Vec<(KeyedHash, Invitation)>) {
        for (subject, invitation) in invitations {
            self.state.invitations.insert(subject, invitation);
            self.touch(CellKey::Invitation(subject));
        }
    }
}
