//! Passcodes: the helpdesk gives one to a user who has no other way to prove their identity. Each is valid once. A link for
//! a first password is a long passcode, so whatever ends a passcode ends a link too.
//!
//! The text never enters the log in clear: only its keyed hash does, and a sealed email. Attempts are counted as for answers.

use super::email_code::SealedEmail;
use super::grant::GrantKind;
use super::method_attempt::GuessableMethod;
use super::revocation::PasswordDate;
use crate::types::document;
use crate::types::ids::{ConnectionId, KeyedHash};
use crate::types::time::{Span, Timestamp};
use secrecy::{ExposeSecret, SecretString};
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

/// A passcode that was assigned and not used yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Passcode {
    /// Keyed hash of the user and the text.
    pub secret: KeyedHash,
    /// When it expires.
    pub until: Timestamp,
    /// The user's password when it was assigned. A new one ends it. Known from feature level 8 on.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub password: Option<PasswordDate>,
    /// Set if it is a link for a first password. Known from feature level 8 on.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub link: Option<LinkTerms>,
    /// When a delayed passcode begins to work. Known from feature level 9 on.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub valid_from: Option<Timestamp>,
    /// Whether a second person approved it, or an administrator gave it after an objection. Known from feature level 9 on.
    #[serde(default, with = "document::only", skip_serializing_if = "std::ops::Not::not")]
    pub is_approved: bool,
}

/// An operator's passcode that is to be stored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HelpdeskPasscode {
    pub subject: KeyedHash,
    pub secret: KeyedHash,
    pub delay: Option<Span>,
    /// Counted from the end of the delay.
    pub lifetime: Span,
    pub password: PasswordDate,
    pub is_approved: bool,
    /// `None` if the passcode is shown.
    pub email: Option<SealedEmail>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct LinkTerms {
    /// Where the user is.
    pub connection: ConnectionId,
    /// When the link begins to work.
    pub from: Timestamp,
}

/// A link for a first password that is to be stored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewLink {
    pub subject: KeyedHash,
    pub secret: KeyedHash,
    pub terms: LinkTerms,
    pub until: Timestamp,
    pub password: PasswordDate,
    /// `None` if it goes to a phone.
    pub mail: Option<SealedEmail>,
}

impl Passcode {
    /// The maximum lifetime of a passcode.
    pub const MAX_LIFETIME: Span = Span::hours(7 * 24);

    pub(crate) fn new(secret: KeyedHash, until: Timestamp, password: Option<PasswordDate>) -> Self {
        Self { secret, until, password, link: None, valid_from: None, is_approved: false }
    }

    /// Whether the user still has the password that they had at the assignment. A thief of the password must not end an approved one.
    #[must_use]
    pub fn is_valid_for(&self, current: PasswordDate) -> bool {
        self.is_approved || !self.password.is_some_and(|recorded| recorded.is_replaced_by(current))
    }

    #[must_use]
    pub fn grant_kind(&self) -> GrantKind {
        if self.link.is_some() { GrantKind::Link } else { GrantKind::Passcode }
    }

    /// Whether `secret` matches and the passcode is still valid at `at`. Compares in constant time.
    #[must_use]
    pub fn matches(&self, secret: &KeyedHash, at: Timestamp) -> bool {
        let same: bool = subtle::ConstantTimeEq::ct_eq(&self.secret.0[..], &secret.0[..]).into();
        let from = self.link.map(|link| link.from).or(self.valid_from);
        same && at < self.until && from.is_none_or(|from| from <= at)
    }
}

/// The text of a passcode: digits and capital letters without those that look alike (Crockford's base 32).
#[derive(Debug, Clone)]
pub struct PasscodeText(SecretString);

/// The typed text does not have the form of a passcode.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("a passcode has {} to {} letters and digits", PasscodeText::MIN_LENGTH, PasscodeText::MAX_LENGTH)]
pub struct ParsePasscodeError;

const CROCKFORD_ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

impl PasscodeText {
    /// The minimum length. It gives 40 bits, too many to guess at five attempts per 15 minutes.
    pub const MIN_LENGTH: usize = 8;
    /// The maximum length.
    pub const MAX_LENGTH: usize = 32;
    /// The default length.
    pub const DEFAULT_LENGTH: usize = 10;

    /// A passcode from random bytes, one character for each. The length is brought within the bounds.
    #[must_use]
    pub fn from_random(random: &[u8; Self::MAX_LENGTH], length: usize) -> Self {
        let length = length.clamp(Self::MIN_LENGTH, Self::MAX_LENGTH);
        let to_char = |byte: &u8| CROCKFORD_ALPHABET.get(usize::from(byte % 32)).copied().map(char::from);
        let text: Zeroizing<String> =
            Zeroizing::new(random.iter().take(length).filter_map(to_char).collect());
        Self(SecretString::from(text.as_str()))
    }

    /// Parses a typed passcode, ignoring case, spaces and hyphens. `O` is read as 0, `I` and `L` as 1.
    pub fn parse(input: &str) -> Result<Self, ParsePasscodeError> {
        let mut text = Zeroizing::new(String::with_capacity(Self::MAX_LENGTH.saturating_add(1)));
        let input = Zeroizing::new(passquorum_text::fold_case(input));
        for character in input.chars().filter(|character| !character.is_whitespace() && *character != '-') {
            let character = match character.to_ascii_uppercase() {
                'O' => '0',
                'I' | 'L' => '1',
                other => other,
            };
            let is_valid = u8::try_from(character).is_ok_and(|byte| CROCKFORD_ALPHABET.contains(&byte));
            if !is_valid || text.len() >= Self::MAX_LENGTH {
                return Err(ParsePasscodeError);
            }
            text.push(character);
        }
        if text.len() < Self::MIN_LENGTH {
            Err(ParsePasscodeError)
        } else {
            Ok(Self(SecretString::from(text.as_str())))
        }
    }

    /// The text, for the operator's page and for hashing only.
    #[must_use]
    pub fn expose(&self) -> &str {
        self.0.expose_secret()
    }

    /// From the default length on, 50 bits, the limit for each address is enough against guesses.
    #[must_use]
    pub fn guessable_method(&self) -> Option<GuessableMethod> {
        (self.expose().len() < Self::DEFAULT_LENGTH).then_some(GuessableMethod::ShortPasscode)
    }

    /// In groups of five, to be read aloud.
    #[must_use]
    pub fn format_grouped(&self) -> Zeroizing<String> {
        let mut out = Zeroizing::new(String::with_capacity(Self::MAX_LENGTH.saturating_mul(2)));
        for (index, character) in self.expose().chars().enumerate() {
            if index > 0 && index % 5 == 0 {
                out.push('-');
            }
            out.push(character);
        }
        out
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn passcode_parsing_tolerates_typing_variants() {
        let made = PasscodeText::from_random(
            &[
                0, 1, 31, 10, 4, 5, 6, 7, 8, 9, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0,
                0, 0,
            ],
            10,
        );
        assert_eq!(made.format_grouped().as_str(), "01ZA4-56789");
        for input in [
            "01ZA4-56789",
            "o1za4 56789",
            " OLZA456789 ",
            "oizA4-5-6789",
            "01ZA4\u{2013}\u{665}\u{666}\u{667}\u{668}\u{669}",
            "\u{ff10}1za4\u{a0}56789",
        ] {
            assert_eq!(PasscodeText::parse(input).unwrap().expose(), made.expose(), "{input}");
        }
        assert!(!format!("{made:?}").contains("01ZA4"));
    }

    #[test]
    fn malformed_passcode_is_rejected() {
        for input in ["", "0123456", "0123456u", "01234567\u{1f511}", &"0".repeat(33)] {
            assert_eq!(PasscodeText::parse(input).unwrap_err(), ParsePasscodeError, "{input}");
        }
    }

    #[test]
    fn only_the_matching_unexpired_passcode_is_accepted() {
        let passcode = Passcode::new(KeyedHash([1; 32]), Timestamp(10), None);
        assert!(passcode.matches(&KeyedHash([1; 32]), Timestamp(9)));
        assert!(!passcode.matches(&KeyedHash([1; 32]), Timestamp(10)));
        assert!(!passcode.matches(&KeyedHash([2; 32]), Timestamp(9)));
    }

    proptest! {
        #[test]
        fn every_one_that_is_made_is_read_back(random: [u8; 32], length in 0_usize..40) {
            let made = PasscodeText::from_random(&random, length);
            let read = PasscodeText::parse(&made.format_grouped()).unwrap();
            prop_assert_eq!(read.expose(), made.expose());
            prop_assert!((PasscodeText::MIN_LENGTH..=PasscodeText::MAX_LENGTH).contains(&read.expose().len()));
        }
    }
}
