//! A CAPTCHA without a third party: a proof of work for the browser, or a question and a delay for the user.

use crate::types::time::Span;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

/// Settings of *Display CAPTCHA*: the browser searches for a number, which takes work, or its user answers a
/// question.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Captcha {
    /// How many leading zero bits the browser has to find; [`Captcha::DIFFICULTY_RANGE`]. Each extra bit doubles the work.
    pub difficulty: u8,
    /// The shortest wait for users who answer the question instead; at most [`Captcha::MAX_PAUSE`].
    pub pause: Span,
}

impl Captcha {
    /// The possible numbers of bits: 2^8 tries take no time, 2^22 half a minute on a slow phone.
    pub const DIFFICULTY_RANGE: std::ops::RangeInclusive<u8> = 8..=22;
    /// The longest pause.
    pub const MAX_PAUSE: Span = Span::minutes(1);

    /// Whether a number solves a challenge: the SHA-256 of both, with a colon between, starts with this many
    /// zero bits.
    #[must_use]
    pub fn is_solved(self, challenge: &str, number: u64) -> bool {
        let hash = Sha256::digest(format!("{challenge}:{number}"));
        let zero_bytes = hash.iter().take_while(|byte| **byte == 0).count();
        let extra_bits = hash.get(zero_bytes).map_or(0, |byte| byte.leading_zeros() as usize);
        let zeros = zero_bytes * 8 + extra_bits;
        zeros >= usize::from(self.difficulty)
    }

    pub(super) fn is_valid(self) -> bool {
        Self::DIFFICULTY_RANGE.contains(&self.difficulty) && self.pause <= Self::MAX_PAUSE
    }
}

impl Default for Captcha {
    fn default() -> Self {
        Self { difficulty: 18, pause: Span(5_000) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn proof_of_work_must_match_difficulty_and_challenge() {
        let settings = Captcha { difficulty: 12, ..Captcha::default() };
        let found = (0..).find(|number| settings.is_solved("one", *number)).unwrap();
        let digest = Sha256::digest(format!("one:{found}"));
        assert!(digest[0] == 0 && digest[1] < 16, "{digest:?}");
        let others = (0..50).filter(|number| settings.is_solved(&format!("two{number}"), found)).count();
        assert!(others < 50);
        let harder = Captcha { difficulty: 22, ..settings };
        assert_eq!(harder.is_solved("one", found), digest[1] == 0 && digest[2] < 4);
    }
}
