//! Secrets that users type: bounded, wiped from memory when dropped, and never printed.

use secrecy::{ExposeSecret, SecretString};
use unicode_normalization::UnicodeNormalization;
use zeroize::Zeroizing;

/// Why a typed secret was refused before any further check.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum SecretError {
    /// Nothing was typed.
    #[error("it is empty")]
    Empty,
    /// More characters than any directory accepts.
    #[error("it is longer than {max} characters")]
    TooLong { max: usize },
    /// A control character, which no keyboard enters.
    #[error("it holds a control character")]
    ControlCharacter,
}

fn parse_secret(text: String, max: usize) -> Result<SecretString, SecretError> {
    let text = Zeroizing::new(text);
    if text.is_empty() {
        return Err(SecretError::Empty);
    }
    if text.chars().nth(max).is_some() {
        return Err(SecretError::TooLong { max });
    }
    if text.chars().any(char::is_control) {
        return Err(SecretError::ControlCharacter);
    }
    Ok(SecretString::from(text.as_str()))
}

/// A directory password, old or new. At most 256 characters (the limit of AD's `unicodePwd`, MS-ADTS 3.1.1.3.1.5).
#[derive(Debug, Clone)]
pub struct Password(SecretString);

impl Password {
    /// The most characters a password may have.
    pub const MAX_LEN: usize = 256;

    /// Accepts the text as typed: spaces count.
    pub fn parse(text: String) -> Result<Self, SecretError> {
        parse_secret(text, Self::MAX_LEN).map(Self)
    }

    /// The clear text, for the directory call and the rule check only.
    #[must_use]
    pub fn expose(&self) -> &str {
        self.0.expose_secret()
    }
}

/// An answer to a security question, as typed. At most 256 characters.
#[derive(Debug, Clone)]
pub struct SecurityAnswer(SecretString);

impl SecurityAnswer {
    /// The most characters an answer may have.
    pub const MAX_LEN: usize = 256;

    /// Accepts the text as typed, without surrounding white space.
    pub fn parse(text: String) -> Result<Self, SecretError> {
        let text = Zeroizing::new(text);
        parse_secret(text.trim().to_owned(), Self::MAX_LEN).map(Self)
    }

    /// The answer as it was typed, for sealing and for the page of an operator who may see it.
    #[must_use]
    pub fn expose(&self) -> &str {
        self.0.expose_secret()
    }

    /// The answer as it is compared, whatever keyboard or word processor it came from.
    #[must_use]
    pub fn normalized(&self) -> Zeroizing<String> {
        Zeroizing::new(passquorum_text::fold_case(self.0.expose_secret()))
    }

    /// The normalisation of feature level 7. Each letter stays one letter, as a caller counts them.
    #[must_use]
    pub fn lowercased(&self) -> Zeroizing<String> {
        Zeroizing::new(passquorum_text::fold_lowercase(self.0.expose_secret()))
    }

    /// The normalisation used below feature level 7: NFKC, lower case, runs of white space as one space.
    #[must_use]
    pub fn legacy_normalized(&self) -> Zeroizing<String> {
        let folded = Zeroizing::new(self.0.expose_secret().nfkc().collect::<String>().to_lowercase());
        let mut out = Zeroizing::new(String::with_capacity(folded.len()));
        for word in folded.split_whitespace() {
            if !out.is_empty() {
                out.push(' ');
            }
            out.push_str(word);
        }
        out
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn answers_compare_without_case_width_or_spacing() {
        let typed = SecurityAnswer::parse("  Ｓaint   PAUL ".into()).unwrap();
        assert_eq!(typed.normalized().as_str(), "saint paul");
        assert_eq!(typed.legacy_normalized().as_str(), "saint paul");
    }

    #[test]
    fn a_word_processors_apostrophe_was_another_one_and_is_the_same_now() {
        let answer = |text: &str| SecurityAnswer::parse(text.to_owned()).unwrap();
        let typed = answer("St. John's");
        let pasted = answer("St. John\u{2019}s");
        assert_eq!(typed.normalized(), pasted.normalized());
        assert_ne!(typed.legacy_normalized(), pasted.legacy_normalized());
    }

    #[test]
    fn a_password_keeps_its_spaces_and_is_never_printed() {
        let password = Password::parse(" two words ".into()).unwrap();
        assert_eq!(password.expose(), " two words ");
        assert!(!format!("{password:?}").contains("two words"));
    }

    #[test]
    fn empty_oversized_and_control_input_is_refused() {
        assert_eq!(Password::parse(String::new()).unwrap_err(), SecretError::Empty);
        assert_eq!(Password::parse("x".repeat(257)).unwrap_err(), SecretError::TooLong { max: 256 });
        assert_eq!(Password::parse("a\0b".into()).unwrap_err(), SecretError::ControlCharacter);
    }
}
