//! Offline reset: the realm's keys, revoked computers, and the one answer to each challenge.

use super::ApplyContext;
use crate::planted::{self, PlantedBug};
use crate::state::CellKey;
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
                self.state.offline.revoked.entry(computer).or_insert(self.at);
                self.touch(CellKey::RevokedComputer(computer));
                self.audit(AuditEvent::ComputerRevoked, None);
            }
            OfflineChange::Reinstate(computer) => {
                self.state.offline.revoked.remove(&computer).ok_or(Rejection::NotFound)?;
                self.touch(CellKey::RevokedComputer(computer));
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
        let offline = &mut self.state.offline;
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
        let keys = offline.keys.get_or_insert_default();
        keys.keys.push(OfflineKey { public, secret, created_at: self.at });
        keys.is_restored = false;
        self.touch(CellKey::OfflineKeys);
        self.audit(AuditEvent::OfflineKeyMade(public.fingerprint()), None);
        Ok(())
    }

    fn retire_offline_key(&mut self, public: PublicKey) -> Result<(), Rejection> {
        let offline = &mut self.state.offline;
        offline.key(public).ok_or(Rejection::NotFound)?;
        if offline.offered_key() == Some(public) {
            return Err(Rejection::KeyInUse { values: 0 });
        }
        offline.keys.get_or_insert_default().keys.retain(|key| key.public != public);
        let challenges = offline.answered.iter().filter(|(_, key)| **key == public);
        for challenge in challenges.map(|(challenge, _)| *challenge).collect::<Vec<_>>() {
            self.state.offline.answered.remove(&challenge);
            self.touch(CellKey::AnsweredChallenge(challenge));
        }
        self.touch(CellKey::OfflineKeys);
        self.audit(AuditEvent::OfflineKeyRetired(public.fingerprint()), None);
        Ok(())
    }

    fn answer_challenge(
        &mut self,
        challenge: ChallengeRef,
        run: KeyedHash,
        response: Sealed,
    ) -> Result<(), Rejection> {
        let offline = &mut self.state.offline;
        match offline.refusal_for(&challenge, self.at) {
            Some(ChallengeRefusal::AlreadyUsed) => return Err(Rejection::TicketUsed),
            Some(_) => return Err(Rejection::KeysChanged),
            None => {}
        }
        let until = self.at.plus(CHALLENGE_LIFETIME);
        offline.responses.insert(run, StoredResponse { challenge: challenge.hash, response, until });
        if !planted::is_active(PlantedBug::AnswerAgain) {
            offline.answered.insert(challenge.hash, challenge.key);
        }
        self.touch(CellKey::OfflineResponse(run));
        self.touch(CellKey::AnsweredChallenge(challenge.hash));
        Ok(())
    }

    pub(super) fn sweep_offline_responses(&mut self) {
        let expired = self.state.offline.responses.iter().filter(|(_, stored)| self.at >= stored.until);
        for run in expired.map(|(run, _)| *run).collect::<Vec<_>>() {
            self.state.offline.responses.remove(&run);
            self.touch(CellKey::OfflineResponse(run));
        }
    }

    pub(super) fn reseal_offline_key(&mut self, old: &Sealed, new: &Sealed) -> bool {
        let mut keys = self.state.offline.keys.iter_mut().flat_map(|keys| &mut keys.keys);
        let Some(key) = keys.find(|key| key.secret == *old) else { return false };
        key.secret = new.clone();
        self.touch(CellKey::OfflineKeys);
        true
    }

    /// The lost cluster may have answered challenges that this state does not know.
    pub(super) fn close_offline_reset(&mut self) {
        if let Some(keys) = &mut self.state.offline.keys {
            keys.closed_until = self.at.plus(CHALLENGE_LIFETIME);
            keys.is_restored = true;
            self.touch(CellKey::OfflineKeys);
        }
    }
}
