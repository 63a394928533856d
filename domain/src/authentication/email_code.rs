//! One-time codes by email, with which a user proves their identity. Each is valid once, in the run that asked for
//! it.
//!
//! The digits never enter the log. It has their keyed hash, which covers the run too. Attempts are counted as for
//! answers. A visitor who is no user gets a code as well, which is sent nowhere, so that both cases cost the same
//! time.
//!
//! The state holds the code, since one in a cookie could be used twice. A user who has passed a method has a second one,
//! which a stranger cannot replace. Code and email are one command, so a crash leaves no unsent code.

use crate::types::ids::{EmailId, KeyedHash};
use crate::types::sealed::Sealed;
use crate::types::time::{Span, Timestamp};
use secrecy::{ExposeSecret, SecretString};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use zeroize::Zeroizing;

/// A new code.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewEmailCode {
    /// The user.
    pub subject: KeyedHash,
    /// Keyed hash of the run, the user and the digits.
    pub secret: KeyedHash,
    /// How long it is valid; at most [`EmailCode::MAX_LIFETIME`].
    pub life: Span,
    /// The email; `None` if there is no address to send it to.
    pub mail: Option<SealedEmail>,
}

/// An email that a command queues beside its own work.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SealedEmail {
    pub id: EmailId,
    /// The sealed [`crate::email::EmailMessage`].
    pub content: Sealed,
}

/// The record of the codes recently sent to one user.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EmailCode {
    /// The keyed hash of the latest code, until it is used.
    secret: Option<KeyedHash>,
    /// When the latest code expires.
    pub(crate) until: Timestamp,
    /// When the latest code was created.
    made_at: Timestamp,
    /// When the current rate-limit window began.
    first_at: Timestamp,
    /// The number of codes created since `first_at`.
    count: u32,
    /// Wrong guesses at the latest code.
    wrong: u32,
}

impl EmailCode {
    /// The maximum lifetime of a code.
    pub const MAX_LIFETIME: Span = Span::minutes(30);
    /// How many codes a user may be sent within [`EmailCode::RATE_WINDOW`].
    pub const MAX_SENT: u32 = 5;
    /// The length of the rate-limit window.
    pub const RATE_WINDOW: Span = Span::hours(1);
    /// How many wrong tries one code allows. The user's own counter limits guesses too.
    pub const MAX_FAILURES: u32 = 5;
    /// The minimum time between two codes.
    pub const RESEND_INTERVAL: Span = Span::seconds(30);

    /// The key of the codes that a user has asked for after a proof. No stranger can replace them or use up their allowance.
    pub(crate) fn key_after_proof(subject: KeyedHash) -> KeyedHash {
        KeyedHash(
            Sha256::new_with_prefix(b"mail code after a proof").chain_update(subject.0).finalize().into(),
        )
    }

    /// Returns the record after a new code is issued. If the rate limit refuses the code, the error is the time at
    /// which the next one is allowed.
    pub(crate) fn issue(
        previous: Option<&Self>,
        secret: KeyedHash,
        lifetime: Span,
        at: Timestamp,
    ) -> Result<Self, Timestamp> {
        let until = at.plus(lifetime.min(Self::MAX_LIFETIME));
        let fresh = Self { secret: Some(secret), until, made_at: at, first_at: at, count: 1, wrong: 0 };
        let Some(previous) = previous.filter(|previous| at.since(previous.first_at) < Self::RATE_WINDOW)
        else {
            return Ok(fresh);
        };
        if previous.count >= Self::MAX_SENT {
            return Err(previous.first_at.plus(Self::RATE_WINDOW));
        }
        if at.since(previous.made_at) < Self::RESEND_INTERVAL {
            return Err(previous.made_at.plus(Self::RESEND_INTERVAL));
        }
        Ok(Self { first_at: previous.first_at, count: previous.count.saturating_add(1), ..fresh })
    }

    /// Lets the second code of a window follow the first at once.
    pub(crate) fn without_first_pause(self) -> Self {
        if self.count == 1 { Self { made_at: Timestamp(0), ..self } } else { self }
    }

    /// Whether `secret` matches and the code is still valid at `at`. Compares in constant time.
    pub(crate) fn matches(&self, secret: &KeyedHash, at: Timestamp) -> bool {
        let same =
            |stored: &KeyedHash| bool::from(subtle::ConstantTimeEq::ct_eq(&stored.0[..], &secret.0[..]));
        self.secret.as_ref().is_some_and(same) && at < self.until
    }

    /// Counts a wrong guess. The last allowed one invalidates the code.
    pub(crate) fn after_failure(self) -> Self {
        let wrong = self.wrong.saturating_add(1);
        Self { wrong, secret: self.secret.filter(|_| wrong < Self::MAX_FAILURES), ..self }
    }

    /// Marks the code as used.
    pub(crate) fn after_use(self) -> Self {
        Self { secret: None, ..self }
    }

    /// Returns the record shifted back to `at`, if a fast clock dated it in the future.
    pub(crate) fn clamped_to(&self, at: Timestamp) -> Option<Self> {
        let ahead = self.made_at.since(at);
        (self.made_at > at).then(|| Self {
            until: self.until.minus(ahead),
            made_at: at,
            first_at: self.first_at.min(at),
            ..self.clone()
        })
    }

    /// Whether both the code and the rate-limit window have expired.
    pub(crate) fn is_expired(&self, at: Timestamp) -> bool {
        at >= self.until && at.since(self.first_at) >= Self::RATE_WINDOW
    }
}

/// The digits of a code.
#[derive(Debug, Clone)]
pub struct EmailCodeText(SecretString);

impl EmailCodeText {
    /// Digits from random bytes. All values are practically equally likely: 2^128 is much more than 10^10.
    #[must_use]
    pub fn from_random(random: [u8; 16], digits: u8) -> Self {
        let mut remaining = u128::from_be_bytes(random);
        let mut text = Zeroizing::new(String::with_capacity(usize::from(digits)));
        for _ in 0..digits {
            text.extend(char::from_digit(u32::try_from(remaining % 10).unwrap_or_default(), 10));
            remaining /= 10;
        }
        Self(SecretString::from(text.as_str()))
    }

    /// Reads typed digits of any script. Blanks and hyphens do not matter. `None` if the number of digits is
    /// wrong.
    #[must_use]
    pub fn parse(input: &str, digits: u8) -> Option<Self> {
        let mut text = Zeroizing::new(String::with_capacity(usize::from(digits)));
        let input = Zeroizing::new(passquorum_text::fold_case(input));
        for character in input.chars().filter(|character| !character.is_whitespace() && *character != '-') {
            if !character.is_ascii_digit() || text.len() >= usize::from(digits) {
                return None;
            }
            text.push(character);
        }
        (text.len() == usize::from(digits)).then(|| Self(SecretString::from(text.as_str())))
    }

    /// The digits, for the email and for hashing only.
    #[must_use]
    pub fn expose(&self) -> &str {
        self.0.expose_secret()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const SECRET: KeyedHash = KeyedHash([1; 32]);

    fn issue(previous: Option<&EmailCode>, at: u64) -> Result<EmailCode, Timestamp> {
        EmailCode::issue(previous, SECRET, Span::minutes(10), Timestamp(at))
    }

    #[test]
    fn codes_follow_one_another_slowly_and_only_so_many_within_an_hour() {
        let mut code = issue(None, 0).unwrap();
        assert_eq!(issue(Some(&code), 29_999), Err(Timestamp(30_000)));
        for number in 1..5 {
            code = issue(Some(&code), number * 30_000).unwrap();
        }
        let hour = 3_600_000;
        assert_eq!(issue(Some(&code), hour - 1), Err(Timestamp(hour)));
        assert!(!code.is_expired(Timestamp(hour - 1)) && code.is_expired(Timestamp(hour)));
        assert_eq!(issue(Some(&code), hour).unwrap(), issue(None, hour).unwrap());
    }

    #[test]
    fn a_code_is_good_until_its_end_or_until_it_is_used() {
        let code = EmailCode::issue(None, SECRET, Span::hours(9), Timestamp(0)).unwrap();
        assert!(code.matches(&SECRET, Timestamp(1_799_999)) && !code.matches(&SECRET, Timestamp(1_800_000)));
        assert!(!code.matches(&KeyedHash([2; 32]), Timestamp(0)));
        assert!(!code.clone().after_use().matches(&SECRET, Timestamp(0)));
        let tried = (1..EmailCode::MAX_FAILURES).fold(code, |code, _| code.after_failure());
        assert!(tried.matches(&SECRET, Timestamp(0)));
        assert!(
            !tried.after_failure().matches(&SECRET, Timestamp(0)),
            "it takes so many wrong tries and no more"
        );
    }

    #[test]
    fn digits_of_another_script_and_a_pasted_dash_are_read() {
        for input in [
            "\u{661}\u{662}\u{663}\u{2013}\u{664}\u{665}\u{666}",
            "\u{ff11}\u{ff12}\u{ff13}456",
            "\u{200e}123\u{a0}456",
        ] {
            assert_eq!(EmailCodeText::parse(input, 6).unwrap().expose(), "123456", "{input:?}");
        }
    }

    proptest! {
        #[test]
        fn what_was_made_is_read_however_it_is_typed(random: [u8; 16], digits in 6_u8..=10) {
            let text = EmailCodeText::from_random(random, digits);
            let (first, rest) = text.expose().split_at(3);
            let input = format!(" {first} - {rest}");
            let read = EmailCodeText::parse(&input, digits).unwrap();
            prop_assert_eq!(read.expose(), text.expose());
            prop_assert!(EmailCodeText::parse(&input, digits + 1).is_none());
            prop_assert!(EmailCodeText::parse(&input, digits - 1).is_none());
        }
    }
}
