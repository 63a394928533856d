//! Passwords for the suite's users. On a customer's domain these are real accounts, so no password may be guessable.

use super::ConformanceError;
use passquorum_domain::authentication::secret::Password;
use sha2::{Digest as _, Sha256};
use std::sync::atomic::{AtomicU64, Ordering};

const LOWER_CASE: &[u8] = b"bcdfghjkmnpqrstvwxz";
/// Taking turns, these meet a domain's complexity and the usual rules of a filter: no word, no repetition and no sequence.
const CHARACTER_CLASSES: [&[u8]; 4] = [b"BCDFGHJKLMNPQRSTVWXZ", b"23456789", LOWER_CASE, b"!#%+-.:=?_"];
/// About 74 bits.
const DEFAULT_LENGTH: u32 = 20;

pub(crate) struct PasswordSource {
    seed: [u8; 32],
    counter: AtomicU64,
    length: u32,
}

impl PasswordSource {
    pub(crate) fn new(seed: [u8; 32]) -> Self {
        Self { seed, counter: AtomicU64::new(0), length: DEFAULT_LENGTH }
    }

    pub(crate) fn require_min_length(&mut self, min_length: u32) {
        self.length = self.length.max(min_length);
    }

    /// A new one that the domain's rules accept.
    pub(crate) fn generate(&self) -> Result<Password, ConformanceError> {
        self.generate_with_length(self.length)
    }

    pub(super) fn generate_with_length(&self, length: u32) -> Result<Password, ConformanceError> {
        self.generate_from(&CHARACTER_CLASSES, length, "")
    }

    pub(super) fn generate_lower_case(&self) -> Result<Password, ConformanceError> {
        self.generate_from(&[LOWER_CASE], self.length, "")
    }

    pub(super) fn generate_with_suffix(&self, suffix: &str) -> Result<Password, ConformanceError> {
        self.generate_from(&CHARACTER_CLASSES, self.length, suffix)
    }

    fn generate_from(
        &self,
        classes: &[&[u8]],
        length: u32,
        suffix: &str,
    ) -> Result<Password, ConformanceError> {
        let character = |class: &&[u8]| {
            let number = self.counter.fetch_add(1, Ordering::Relaxed).to_le_bytes();
            let hash: [u8; 32] = Sha256::new().chain_update(self.seed).chain_update(number).finalize().into();
            class
                .get(usize::from(u16::from_le_bytes([hash[0], hash[1]])) % class.len())
                .copied()
                .map(char::from)
        };
        let characters = classes.iter().cycle().take(length as usize).filter_map(character);
        Password::parse(characters.chain(suffix.chars()).collect())
            .map_err(|error| ConformanceError { rule: "passwords parse", observed: error.to_string() })
    }
}
