//! Offline reset: the realm's keys, revoked computers, and the one answer to each challenge.

use super::ApplyContext;
use crate::planted::{self, PlantedBug};
use crate::state::audit::AuditEvent;
use crate::state::offline::{
    CHALLENGE_LIFETIME, ChallengeRef, ChallengeRefusal, OfflineChange, OfflineKey, StoredResponse,
};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::ids::KeyedHash;
use crate::types::sealed::Sealed;
use passquorum_offline::keys::PublicKey;

impl ApplyContext<'_> {
    pub(super) fn apply_offline_change(&mut self, change: OfflineChange) -> CommandOutcome {
        match change {
            OfflineChange::AddKey { after: previous_key, public, secret } => {
                self.add_offline_key(previous_key, public, secret)?
            }
            OfflineChange::RetireKey(public) => self.retire_offline_key(public)?,
            OfflineChange::Revoke(computer) => {
                let since = self.state.offline().revoked_at(computer).unwrap_or(self.at);
                self.state.edit().revoked_computers().insert(computer, since);
                self.audit(AuditEvent::ComputerRevoked, None);
            }
            OfflineChange::Reinstate(computer) => {
                self.state.edit().revoked_computers().remove(&computer).ok_or(Rejection::NotFound)?;
                self.audit(AuditEvent::ComputerReinstated, None);
            }
            OfflineChange::Answer { challenge, subject, run, response } => {
                self.answer_challenge(challenge, run, response)?;
                self.audit(AuditEvent::ChallengeAnswered, Some(subject));
            }
        }
        Ok(CommandEffect::Done)
    }

    fn add_offline_key(
        &mut self,
        previous_key: Option<PublicKey>,
        public: PublicKey,
        secret: Sealed,
    ) -> Result<(), Rejection> {
        let offline = self.state.offline();
        let can_open = self
            .state
            .keys
            .as_ref()
            .zip(secret.generation())
            .is_none_or(|(keys, sealed)| keys.contains(sealed));
        if offline.offered_key() != previous_key || offline.key(public).is_some() || !can_open {
            return Err(Rejection::KeysChanged);
        }
        if !offline.has_room() {
            return Err(Rejection::TooLarge);
        }
        let keys = self.state.edit().offline_keys().get_or_insert_default();
        keys.keys.push(OfflineKey { public, secret, created_at: self.at });
        keys.is_restored = false;
        self.audit(AuditEvent::OfflineKeyMade(public.fingerprint()), None);
        Ok(())
    }

    fn retire_offline_key(&mut self, public: PublicKey) -> Result<(), Rejection> {
        let offline = self.state.offline();
        offline.key(public).ok_or(Rejection::NotFound)?;
        if offline.offered_key() == Some(public) {
            return Err(Rejection::KeyInUse { values: 0 });
        }
        self.state.edit().offline_keys().get_or_insert_default().keys.retain(|key| key.public != public);
        let challenges = self.state.answered_challenges.iter().filter(|(_, key)| **key == public);
        for challenge in challenges.map(|(challenge, _)| *challenge).collect::<Vec<_>>() {
            self.state.edit().answered_challenges().remove(&challenge);
        }
        self.audit(AuditEvent::OfflineKeyRetired(public.fingerprint()), None);
        Ok(())
    }

    fn answer_challenge(
        &mut self,
        challenge: ChallengeRef,
        run: KeyedHash,
        response: Sealed,
    ) -> Result<(), Rejection> {
        let offline = self.state.offline();
        match offline.refusal_for(&challenge, self.at) {
            Some(ChallengeRefusal::AlreadyUsed) => return Err(Rejection::TicketUsed),
            Some(_) => return Err(Rejection::KeysChanged),
            None => {}
        }
        let until = self.at.plus(CHALLENGE_LIFETIME);
        self.state
            .edit()
            .offline_responses()
            .insert(run, StoredResponse { challenge: challenge.hash, response, until });
        if !planted::is_active(PlantedBug::AnswerAgain) {
            self.state.edit().answered_challenges().insert(challenge.hash, challenge.key);
        }
        Ok(())
    }

    pub(super) fn reseal_offline_key(&mut self, old: &Sealed, new: &Sealed) -> bool {
        let mut keys = self.state.edit().offline_keys().iter_mut().flat_map(|keys| &mut keys.keys);
        let Some(key) = keys.find(|key| key.secret == *old) else { return false };
        key.secret = new.clone();
        true
    }

    /// The lost cluster may have answered challenges that this state does not know.
    pub(super) fn close_offline_reset(&mut self) {
        if let Some(keys) = self.state.edit().offline_keys() {
            keys.closed_until = self.at.plus(CHALLENGE_LIFETIME);
            keys.is_restored = true;
        }
    }
}
