//! Hashes the answers in a profile, and verifies typed answers.

use crate::authentication::secret::SecurityAnswer;
use argon2::{Algorithm, Argon2, Params, Version};
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

/// Argon2id failed because of invalid parameters or lack of memory.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("an answer could not be hashed (Argon2id)")]
pub struct HashError;

/// The cost of hashing one answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct HashCost {
    memory_kib: u32,
    passes: u32,
}

impl HashCost {
    /// The cost in production, 8 MiB and 2 passes. The hash is sealed under the realm key, so it is only the
    /// second line of defence, and a node must be able to check many answers at once.
    pub const STANDARD: Self = Self { memory_kib: 8 * 1024, passes: 2 };
    /// The least that Argon2 allows: for a simulation, whose profiles protect nothing.
    pub const MIN: Self = Self { memory_kib: 8, passes: 1 };
}

/// Argon2id hash of a normalised answer.
///
/// The hash does not record which normalisation was used. Verification tries the current one, and also those of
/// earlier releases if their results differ. So the time taken depends only on the typed text. It is the same for
/// an old profile, a new profile and an unknown user.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnswerHash {
    memory_kib: u32,
    passes: u32,
    salt: [u8; 16],
    hash: [u8; 32],
}

impl AnswerHash {
    pub fn new(answer: &SecurityAnswer, cost: HashCost, salt: [u8; 16]) -> Result<Self, HashError> {
        Self::from_normalized(&answer.normalized(), cost, salt)
    }

    fn from_normalized(normalized: &str, cost: HashCost, salt: [u8; 16]) -> Result<Self, HashError> {
        let HashCost { memory_kib, passes } = cost;
        Ok(Self { memory_kib, passes, salt, hash: derive_hash(normalized, &salt, memory_kib, passes)? })
    }

    /// Compares in constant time. The time does not reveal which normalisation matched either.
    pub fn verify(&self, answer: &SecurityAnswer) -> Result<bool, HashError> {
        let mut is_match = subtle::Choice::from(0);
        for normalized in normalized_forms(answer) {
            let derived = derive_hash(&normalized, &self.salt, self.memory_kib, self.passes)?;
            is_match |= subtle::ConstantTimeEq::ct_eq(&derived[..], &self.hash[..]);
        }
        Ok(is_match.into())
    }

    /// Spends the time of one check, for a user who does not exist or has no profile.
    pub fn verify_dummy(answer: &SecurityAnswer, cost: HashCost) -> Result<(), HashError> {
        normalized_forms(answer).iter().try_for_each(|normalized| {
            derive_hash(normalized, &[0; 16], cost.memory_kib, cost.passes).map(drop)
        })
    }
}

/// The texts to hash for a typed answer: one for each normalisation that gives another result.
fn normalized_forms(answer: &SecurityAnswer) -> Vec<Zeroizing<String>> {
    let mut forms = vec![answer.normalized(), answer.lowercased(), answer.legacy_normalized()];
    forms.dedup();
    forms
}

fn derive_hash(
    normalized: &str,
    salt: &[u8; 16],
    memory_kib: u32,
    passes: u32,
) -> Result<[u8; 32], HashError> {
    let params = Params::new(memory_kib.min(1 << 20), passes.min(16), 1, Some(32)).map_err(|_| HashError)?;
    let mut out = [0; 32];
    Argon2::new(Algorithm::Argon2id, Version::V0x13, params)
        .hash_password_into(normalized.as_bytes(), salt, &mut out)
        .map_err(|_| HashError)?;
    Ok(out)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn answer(text: &str) -> SecurityAnswer {
        SecurityAnswer::parse(text.to_owned()).unwrap()
    }

    const FIRST: Normalisation = SecurityAnswer::legacy_normalized;
    const SECOND: Normalisation = SecurityAnswer::lowercased;

    type Normalisation = fn(&SecurityAnswer) -> Zeroizing<String>;

    fn opens(kept: &str, typed: &str) -> bool {
        AnswerHash::new(&answer(kept), HashCost::MIN, [7; 16]).unwrap().verify(&answer(typed)).unwrap()
    }

    fn opens_stored(normalise: Normalisation, kept: &str, typed: &str) -> bool {
        let hash = AnswerHash::from_normalized(&normalise(&answer(kept)), HashCost::MIN, [7; 16]).unwrap();
        hash.verify(&answer(typed)).unwrap()
    }

    #[test]
    fn hashes_of_the_first_normalisation_accept_original_and_smart_punctuation() {
        for (kept, typed) in [
            ("St. John\u{2019}s", "st. john\u{2019}s"),
            ("St. John's", "St. John\u{2019}s"),
            ("1 \u{2013} 2", "1 \u{2013}  2"),
            ("1-2", "1\u{2013}2"),
            ("12", "\u{661}\u{662}"),
            ("\u{661}\u{662}", "\u{661}\u{662}"),
        ] {
            assert!(opens_stored(FIRST, kept, typed), "{kept:?} and {typed:?}");
        }
        assert!(!opens_stored(FIRST, "St. John's", "St Johns"));
    }

    #[test]
    fn a_new_one_opens_whatever_a_word_processor_makes_of_it() {
        for (kept, typed) in
            [("St. John\u{2019}s", "St. John's"), ("\u{661}\u{662}", "12"), ("a\u{ad}b", "AB")]
        {
            assert!(opens(kept, typed) && opens_stored(SECOND, kept, typed), "{kept:?} and {typed:?}");
            assert!(opens(typed, kept) && opens_stored(SECOND, typed, kept), "{typed:?} and {kept:?}");
        }
    }

    #[test]
    fn uppercase_opens_a_new_answer_and_earlier_answers_open_as_before() {
        for (kept, typed) in [("Hauptstraße", "HAUPTSTRASSE"), ("Işık", "IŞIK"), ("Αθήνα", "ΑΘΗΝΑ")]
        {
            assert!(opens(kept, typed) && opens(typed, kept), "{kept}");
            assert!(!opens_stored(SECOND, kept, typed), "{kept}");
            assert!(opens_stored(SECOND, kept, kept) && opens_stored(FIRST, kept, kept), "{kept}");
        }
    }

    #[test]
    fn hashing_work_depends_only_on_the_input() {
        assert_eq!(normalized_forms(&answer("Rex  the DOG")).len(), 1);
        assert_eq!(normalized_forms(&answer("Rex\u{2019}s")).len(), 2);
    }
}
