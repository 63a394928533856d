//! Records the accounts that are disabled or missing, and marks the API tokens that they created.

use super::ApplyContext;
use crate::state::RealmState;
use crate::state::absence::{Absence, AbsenceChange, AbsenceStage};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::ids::{ApiTokenId, KeyedHash};

impl RealmState {
    #[must_use]
    pub fn absence(&self, subject: KeyedHash) -> Option<Absence> {
        self.absences.get(&subject).copied()
    }

    pub fn absences(&self) -> impl Iterator<Item = (KeyedHash, Absence)> {
        self.absences.iter().map(|(subject, absence)| (*subject, *absence))
    }

    /// The removals that wait for an administrator.
    pub fn unconfirmed_absences(&self) -> impl Iterator<Item = (KeyedHash, Absence)> {
        let is_on = self.config().is_some_and(|config| config.general.clears_leavers());
        self.absences().filter(move |(_, absence)| is_on && absence.stage == AbsenceStage::NeedsConfirmation)
    }

    /// The users with cells that may never expire, some of them repeatedly.
    pub fn stored_subjects(&self) -> impl Iterator<Item = KeyedHash> {
        self.lasting_users().filter(|subject| !self.shared_ids.contains_key(subject))
    }

    #[must_use]
    pub fn has_creator_left(&self, id: ApiTokenId) -> bool {
        self.api_token_record(id).is_some_and(|record| record.creator_left)
    }
}

impl ApplyContext<'_> {
    pub(super) fn update_absences(&mut self, changes: Vec<AbsenceChange>) -> CommandOutcome {
        if changes.len() > AbsenceChange::MAX_PER_STEP {
            return Err(Rejection::TooLarge);
        }
        for AbsenceChange { subject, from, to } in changes {
            if self.state.absence(subject) != from {
                continue;
            }
            match to {
                Some(absence) => self.state.edit().absences().insert(subject, absence),
                None => self.state.edit().absences().remove(&subject),
            };
        }
        Ok(CommandEffect::Done)
    }

    pub(super) fn mark_token(&mut self, id: ApiTokenId, creator_left: bool) -> CommandOutcome {
        if let Some(record) = self.state.edit().api_token_records().get_mut(&id) {
            record.creator_left = creator_left;
        }
        Ok(CommandEffect::Done)
    }
}
