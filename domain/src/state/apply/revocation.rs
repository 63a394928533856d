//! Revocations: a new password, a removed credential or a bulk task ends what a user has proved so far.

use super::ApplyContext;
use super::basis::account_loss;
use crate::authentication::revocation::Revocation;
use crate::authentication::session::SessionId;
use crate::planted::{self, PlantedBug};
use crate::state::RealmState;
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::KeyedHash;

impl RealmState {
    /// The last revocation of a user. Without one it ends nothing.
    #[must_use]
    pub fn revocation(&self, subject: KeyedHash) -> Revocation {
        self.revocations.get(&subject).copied().unwrap_or_default()
    }
}

impl ApplyContext<'_> {
    /// Does nothing below feature level 8, where older programs apply the same commands.
    pub(super) fn revoke_proofs(&mut self, subject: KeyedHash, run: Option<SessionId>) {
        if self.state.level < FeatureLevel::EIGHTH || planted::is_active(PlantedBug::KeepRevokedProofs) {
            return;
        }
        self.end_runs_and_sessions(subject, run);
        self.revoke_call(subject, run);
        match run {
            _ if self.state.level < FeatureLevel::TENTH => self.withdraw_passcode(subject),
            Some(_) => self.remove_lost_grants(subject),
            None => self.record_loss(subject, account_loss(&self.actor)),
        }
        if run.is_none() {
            self.forget_browsers(subject);
        }
    }

    pub(super) fn end_runs_and_sessions(&mut self, subject: KeyedHash, run: Option<SessionId>) {
        let next = self.state.revocation(subject).next(self.at, run);
        self.state.edit().revocations().insert(subject, next);
    }
}
