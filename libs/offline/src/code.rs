//! The two codes that people type or read aloud. Each ends with a check letter.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// Crockford's alphabet: without I, L, O and U.
const CROCKFORD_ALPHABET: &str = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
pub(crate) const BITS_PER_CHAR: usize = 5;

/// Why a text is not a code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum CodeError {
    #[error("the code has {expected} letters and digits, not {found}")]
    Length { expected: usize, found: usize },
    #[error("the code has no {0:?}")]
    InvalidChar(char),
    #[error("the code has a typing error")]
    Mistyped,
}

/// A code of `LETTERS` letters in groups of `GROUP`. It holds the bits of all letters but the last.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct OfflineCode<const LETTERS: usize, const GROUP: usize>(u64);

/// What the computer shows.
pub type Challenge = OfflineCode<10, 5>;
/// What the site shows.
pub type ResponseCode = OfflineCode<12, 4>;

/// The next remainder in GF(32), modulo x^5 + x^2 + 1. It finds any one wrong letter and any swap of two.
fn checksum_step(remainder: u64, digit: u64) -> u64 {
    let doubled = remainder << 1;
    (if doubled & 32 == 0 { doubled } else { doubled ^ 0b10_0101 }) ^ digit
}

/// The ASCII form of what keyboards for Arabic, Persian and East Asian scripts type.
fn normalize_char(input: char) -> char {
    let code = u32::from(input);
    let ascii = match code {
        0x0660..=0x0669 => code - 0x0660 + 0x30,
        0x06F0..=0x06F9 => code - 0x06F0 + 0x30,
        0xFF01..=0xFF5E => code - 0xFF01 + 0x21,
        _ => code,
    };
    match char::from_u32(ascii).unwrap_or(input).to_ascii_uppercase() {
        'I' | 'L' => '1',
        'O' => '0',
        other => other,
    }
}

/// Spaces, dashes, and the marks of direction that come along when a code is copied from a page.
fn is_separator(character: char) -> bool {
    character.is_whitespace()
        || matches!(character, '-' | '\u{200B}'..='\u{2015}' | '\u{2066}'..='\u{2069}' | '\u{2212}')
}

impl<const LETTERS: usize, const GROUP: usize> OfflineCode<LETTERS, GROUP> {
    pub(crate) fn from_bits(bits: u64) -> Self {
        Self(bits & ((1 << (BITS_PER_CHAR * (LETTERS - 1))) - 1))
    }

    pub(crate) fn bits(self) -> u64 {
        self.0
    }

    fn digits(self) -> impl Iterator<Item = u64> + Clone {
        (0..LETTERS - 1).rev().map(move |index| self.0 >> (BITS_PER_CHAR * index) & 31)
    }

    /// All letters, without dashes.
    #[must_use]
    pub fn to_compact_string(self) -> String {
        let check = checksum_step(self.digits().fold(0, checksum_step), 0);
        self.digits()
            .chain([check])
            .filter_map(|value| CROCKFORD_ALPHABET.chars().nth(value as usize))
            .collect()
    }
}

impl<const LETTERS: usize, const GROUP: usize> FromStr for OfflineCode<LETTERS, GROUP> {
    type Err = CodeError;

    fn from_str(input: &str) -> Result<Self, CodeError> {
        let characters = input.chars().filter(|character| !is_separator(normalize_char(*character)));
        let found = characters.clone().count();
        if found != LETTERS {
            return Err(CodeError::Length { expected: LETTERS, found });
        }
        let mut bits = 0;
        let mut remainder = 0;
        for character in characters {
            let value = CROCKFORD_ALPHABET
                .find(normalize_char(character))
                .ok_or(CodeError::InvalidChar(character))? as u64;
            (bits, remainder) = (bits << BITS_PER_CHAR | value, checksum_step(remainder, value));
        }
        if remainder == 0 { Ok(Self(bits >> BITS_PER_CHAR)) } else { Err(CodeError::Mistyped) }
    }
}

impl<const LETTERS: usize, const GROUP: usize> fmt::Display for OfflineCode<LETTERS, GROUP> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, character) in self.to_compact_string().chars().enumerate() {
            let dash = if index > 0 && index % GROUP == 0 { "-" } else { "" };
            write!(f, "{dash}{character}")?;
        }
        Ok(())
    }
}

/// A response must not reach a log.
impl<const LETTERS: usize, const GROUP: usize> fmt::Debug for OfflineCode<LETTERS, GROUP> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Code(..)")
    }
}

impl<const LETTERS: usize, const GROUP: usize> From<OfflineCode<LETTERS, GROUP>> for String {
    fn from(code: OfflineCode<LETTERS, GROUP>) -> Self {
        code.to_string()
    }
}

impl<const LETTERS: usize, const GROUP: usize> TryFrom<String> for OfflineCode<LETTERS, GROUP> {
    type Error = CodeError;

    fn try_from(text: String) -> Result<Self, CodeError> {
        text.parse()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn a_code_is_the_same_however_it_was_typed() {
        let code = Challenge::from_bits(0b00001_00000_01010_00010 << 25);
        let check = code.to_compact_string().pop().unwrap();
        assert_eq!(code.to_string(), format!("10A20-0000{check}"));
        for input in [
            "10a200000",
            " lOA2o – 0000",
            "I0A2 0000 0",
            "١٠A٢٠-۰۰۰۰",
            "１０ａ２０－００００",
            "\u{2066}10A20-0000",
        ] {
            assert_eq!(format!("{input}{check}\n").parse(), Ok(code), "{input}");
        }
        assert_eq!("10A20".parse::<Challenge>(), Err(CodeError::Length { expected: 10, found: 5 }));
        assert_eq!("10A20-0000u".parse::<Challenge>(), Err(CodeError::InvalidChar('u')));
    }

    proptest! {
        #[test]
        fn any_wrong_letter_and_any_swap_is_found(bits: u64, one in 0..12_usize, other in 0..12_usize, character in 0..32_usize) {
            let characters: Vec<char> = ResponseCode::from_bits(bits).to_compact_string().chars().collect();
            let (mut wrong, mut swapped) = (characters.clone(), characters.clone());
            wrong[one] = CROCKFORD_ALPHABET.chars().nth(character).unwrap();
            swapped.swap(one, other);
            for input in [wrong, swapped] {
                let expected = if input == characters { Ok(ResponseCode::from_bits(bits)) } else { Err(CodeError::Mistyped) };
                prop_assert_eq!(input.iter().collect::<String>().parse(), expected);
            }
        }

        #[test]
        fn any_text_is_read_without_a_panic(input: String) {
            let _ = input.parse::<ResponseCode>();
        }
    }
}
