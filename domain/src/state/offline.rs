//! What the realm keeps for offline reset: its keys, the revoked computers, and which challenges it has answered.

use super::RealmState;
use crate::directory::ObjectGuid;
use crate::types::ids::KeyedHash;
use crate::types::sealed::Sealed;
use crate::types::time::{Span, Timestamp};
use passquorum_offline::challenge_state;
use passquorum_offline::keys::PublicKey;
use passquorum_offline::record::OfflineOffer;
use serde::{Deserialize, Serialize};

/// No computer accepts a response for longer than this after it made the challenge, with room for the nodes' clocks.
pub const CHALLENGE_LIFETIME: Span = Span::minutes(challenge_state::CHALLENGE_TTL_SECS / 60 + 5);

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OfflineKey {
    pub public: PublicKey,
    pub secret: Sealed,
    #[serde(rename = "made")]
    pub created_at: Timestamp,
}

impl OfflineKey {
    /// The most keys of a realm, except for those that a restore adds.
    pub const MAX_KEYS: usize = 8;

    /// What the sealed secret of this key is bound to.
    #[must_use]
    pub fn context(public: PublicKey) -> Vec<u8> {
        public.to_string().into_bytes()
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OfflineKeys {
    /// The oldest first. The realm offers the last one.
    pub keys: Vec<OfflineKey>,
    /// A restored realm does not know what was answered since its backup. It answers nothing until all that has expired.
    pub closed_until: Timestamp,
    /// A restored realm may have a key back that was retired because it had leaked. It offers none until it has made a new one.
    pub is_restored: bool,
}

/// A response, for the run that asked for it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredResponse {
    pub challenge: KeyedHash,
    pub response: Sealed,
    pub until: Timestamp,
}

/// One challenge of one computer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChallengeRef {
    pub computer: ObjectGuid,
    /// The realm's key with which the computer made it.
    pub key: PublicKey,
    /// Keyed hash of the computer and the challenge.
    pub hash: KeyedHash,
}

/// A change of this part of the state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum OfflineChange {
    /// Offers a new key; refused unless the realm still offers `after`.
    AddKey {
        after: Option<PublicKey>,
        public: PublicKey,
        secret: Sealed,
    },
    /// Removes a key that is no longer offered, and with it the memory of its challenges.
    RetireKey(PublicKey),
    Revoke(ObjectGuid),
    Reinstate(ObjectGuid),
    /// Answers a challenge for a user, before the response is shown; refused if it was ever answered.
    Answer {
        challenge: ChallengeRef,
        subject: KeyedHash,
        run: KeyedHash,
        response: Sealed,
    },
}

/// Why the realm does not answer a challenge.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ChallengeRefusal {
    AlreadyUsed,
    Revoked,
    UnknownKey,
    Closed { until: Timestamp },
}

/// Reads this part of the state.
#[derive(Clone, Copy)]
pub struct OfflineState<'a>(&'a RealmState);

impl<'a> OfflineState<'a> {
    /// The oldest first.
    #[must_use]
    pub fn keys(self) -> &'a [OfflineKey] {
        self.0.offline_keys.as_ref().map_or(&[], |keys| &keys.keys)
    }

    #[must_use]
    pub fn key(self, public: PublicKey) -> Option<&'a OfflineKey> {
        self.keys().iter().find(|key| key.public == public)
    }

    #[must_use]
    pub fn offered_key(self) -> Option<PublicKey> {
        self.keys().last().map(|key| key.public)
    }

    /// Whether there is no key that computers may take.
    #[must_use]
    pub fn needs_key(self) -> bool {
        self.0.offline_keys.as_ref().is_none_or(|keys| keys.is_restored)
    }

    #[must_use]
    pub fn has_room(self) -> bool {
        self.needs_key() || self.keys().len() < OfflineKey::MAX_KEYS
    }

    #[must_use]
    pub fn closed_until(self, now: Timestamp) -> Option<Timestamp> {
        self.0.offline_keys.as_ref().map(|keys| keys.closed_until).filter(|until| now < *until)
    }

    #[must_use]
    pub fn revoked_at(self, computer: ObjectGuid) -> Option<Timestamp> {
        self.0.revoked_computers.get(&computer).copied()
    }

    #[must_use]
    pub fn answered_count(self) -> usize {
        self.0.answered_challenges.len()
    }

    #[must_use]
    pub fn response_for(self, run: KeyedHash, now: Timestamp) -> Option<&'a StoredResponse> {
        self.0.offline_responses.get(&run).filter(|stored| now < stored.until)
    }

    #[must_use]
    pub fn refusal_for(self, challenge: &ChallengeRef, now: Timestamp) -> Option<ChallengeRefusal> {
        if self.0.revoked_computers.contains_key(&challenge.computer) {
            Some(ChallengeRefusal::Revoked)
        } else if self.key(challenge.key).is_none() {
            Some(ChallengeRefusal::UnknownKey)
        } else if self.0.answered_challenges.contains_key(&challenge.hash) {
            Some(ChallengeRefusal::AlreadyUsed)
        } else {
            self.closed_until(now).map(|until| ChallengeRefusal::Closed { until })
        }
    }
}

impl RealmState {
    #[must_use]
    pub fn offline(&self) -> OfflineState<'_> {
        OfflineState(self)
    }

    /// What the realm publishes for computers, while offline reset is on.
    #[must_use]
    pub fn offline_offer(&self) -> Option<OfflineOffer> {
        let general = &self.config()?.general;
        general.offline_domain().filter(|_| !self.offline().needs_key())?;
        Some(OfflineOffer {
            key: self.offline().offered_key()?,
            origin: general.offline.address.clone().map(String::from),
        })
    }
}
