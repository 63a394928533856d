//! Passcodes: the helpdesk gives one to a user who has no other way to prove their identity. Each is valid once. A link for
//! a first password is a long passcode, so whatever ends a passcode ends a link too.
//!
//! The text never enters the log: only its keyed hash does. Attempts are counted as for answers.

use super::email_code::SealedEmail;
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

    /// Whether the user still has the password that they had at the assignment.
    #[must_use]
    pub fn survives(&self, present: PasswordDate) -> bool {
        !self.password.is_some_and(|then| then.is_replaced_by(present))
    }

    /// Whether `secret` matches and the passcode is still valid at `at`. Compares in constant time.
    #[must_use]
    pub fn is(&self, secret: &KeyedHash, at: Timestamp) -> bool {
        let same: bool = subtle::ConstantTimeEq::ct_eq(&self.secret.0[..], &secret.0[..]).into();
        same && at < self.until && self.link.is_none_or(|link| link.from <= at)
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
    pub fn made_of(random: &[u8; Self::MAX_LENGTH], length: usize) -> Self {
        let length = length.clamp(Self::MIN_LENGTH, Self::MAX_LENGTH);
        let draw = |byte: &u8| CROCKFORD_ALPHABET.get(usize::from(byte % 32)).copied().map(char::from);
        let text: Zeroizing<String> = Zeroizing::new(random.iter().take(length).filter_map(draw).collect());
        Self(SecretString::from(text.as_str()))
    }

    /// Parses a typed passcode, ignoring case, spaces and hyphens. `O` is read as 0, `I` and `L` as 1.
    pub fn parse(typed: &str) -> Result<Self, ParsePasscodeError> {
        let mut text = Zeroizing::new(String::with_capacity(Self::MAX_LENGTH.saturating_add(1)));
        let typed = Zeroizing::new(passquorum_text::folded(typed));
        for letter in typed.chars().filter(|letter| !letter.is_whitespace() && *letter != '-') {
            let letter = match letter.to_ascii_uppercase() {
                'O' => '0',
                'I' | 'L' => '1',
                other => other,
            };
            let known = u8::try_from(letter).is_ok_and(|byte| CROCKFORD_ALPHABET.contains(&byte));
            if !known || text.len() >= Self::MAX_LENGTH {
                return Err(ParsePasscodeError);
            }
            text.push(letter);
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
    pub fn guessable_as(&self) -> Option<GuessableMethod> {
        (self.expose().len() < Self::DEFAULT_LENGTH).then_some(GuessableMethod::ShortPasscode)
    }

    /// In groups of five, to be read aloud.
    #[must_use]
    pub fn grouped(&self) -> Zeroizing<String> {
        let mut out = Zeroizing::new(String::with_capacity(Self::MAX_LENGTH.saturating_mul(2)));
        for (place, letter) in self.expose().chars().enumerate() {
            if place > 0 && place % 5 == 0 {
                out.push('-');
            }
            out.push(letter);
        }
        out
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn what_is_read_out_is_taken_however_it_is_typed() {
        let made = PasscodeText::made_of(
            &[
                0, 1, 31, 10, 4, 5, 6, 7, 8, 9, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0,
                0, 0,
            ],
            10,
        );
        assert_eq!(made.grouped().as_str(), "01ZA4-56789");
        for typed in [
            "01ZA4-56789",
            "o1za4 56789",
            " OLZA456789 ",
            "oizA4-5-6789",
            "01ZA4\u{2013}\u{665}\u{666}\u{667}\u{668}\u{669}",
            "\u{ff10}1za4\u{a0}56789",
        ] {
            assert_eq!(PasscodeText::parse(typed).unwrap().expose(), made.expose(), "{typed}");
        }
        assert!(!format!("{made:?}").contains("01ZA4"));
    }

    #[test]
    fn what_cannot_be_one_is_refused() {
        for typed in ["", "0123456", "0123456u", "01234567\u{1f511}", &"0".repeat(33)] {
            assert_eq!(PasscodeText::parse(typed).unwrap_err(), ParsePasscodeError, "{typed}");
        }
    }

    #[test]
    fn it_is_taken_until_its_end_and_no_other_is() {
        let passcode =
            Passcode { secret: KeyedHash([1; 32]), until: Timestamp(10), password: None, link: None };
        assert!(passcode.is(&KeyedHash([1; 32]), Timestamp(9)));
        assert!(!passcode.is(&KeyedHash([1; 32]), Timestamp(10)));
        assert!(!passcode.is(&KeyedHash([2; 32]), Timestamp(9)));
    }

    proptest! {
        #[test]
        fn every_one_that_is_made_is_read_back(random: [u8; 32], length in 0_usize..40) {
            let made = PasscodeText::made_of(&random, length);
            let read = PasscodeText::parse(&made.grouped()).unwrap();
            prop_assert_eq!(read.expose(), made.expose());
            prop_assert!((PasscodeText::MIN_LENGTH..=PasscodeText::MAX_LENGTH).contains(&read.expose().len()));
        }
    }
}
