//! The fields of a custom activity's form, and the check of what was entered.

use super::Identifier;
use crate::types::document;
use crate::types::translations::Translations;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A field of the form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FormControl {
    /// Its name in scripts.
    pub id: Identifier,
    /// Its label for users; 1 to 300 characters.
    pub label: String,
    /// Translations of `label`.
    #[serde(default, with = "document::only", skip_serializing_if = "Translations::is_empty")]
    pub labels: Translations,
    /// Whether it has to be filled in, or ticked.
    #[serde(default)]
    pub required: bool,
    /// The values that it accepts.
    pub kind: ControlKind,
    /// The translations of the options, in their order. Scripts and commands always receive the original
    /// text, in whatever language the user chose it.
    #[serde(default, with = "document::only", skip_serializing_if = "Translations::is_empty")]
    pub options: Translations<Vec<String>>,
}

/// The values that a field accepts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ControlKind {
    /// No input: the field only displays its label.
    Label,
    /// One line.
    Text(TextBounds),
    /// One line of masked input. Only the activity's command receives it.
    Secret(TextBounds),
    /// One of 2 to 50 options.
    Choice(Vec<String>),
    /// A tick: `yes` or nothing.
    Checkbox,
}

/// How long a text may be, in characters.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TextBounds {
    #[serde(rename = "least")]
    pub min_len: u16,
    /// At most [`TextBounds::MAX_LENGTH`].
    #[serde(rename = "most")]
    pub max_len: u16,
}

impl TextBounds {
    /// The longest text that any field accepts.
    pub const MAX_LENGTH: u16 = 256;
}

impl Default for TextBounds {
    fn default() -> Self {
        Self { min_len: 1, max_len: Self::MAX_LENGTH }
    }
}

/// A problem with the values that a field accepts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum ControlConfigError {
    /// The bounds are reversed or out of range.
    #[error("takes 1 to {} characters, and the minimum may not exceed the maximum", TextBounds::MAX_LENGTH)]
    Length,
    /// The options are too few, too many, repeated or malformed.
    #[error("needs 2 to 50 different options, each of 1 to 100 characters")]
    Options,
}

/// Why an entered value was not accepted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ControlInputError {
    /// A required field is empty.
    Missing,
    /// Too short or too long.
    Length(TextBounds),
    /// A character that no keyboard enters.
    ControlCharacter,
    /// None of the options.
    NotOffered,
}

impl ControlKind {
    /// The value of a ticked checkbox.
    pub const CHECKED_VALUE: &'static str = "yes";

    pub(super) fn config_error(&self) -> Option<ControlConfigError> {
        match self {
            Self::Text(bounds) | Self::Secret(bounds) => {
                let is_valid = 1 <= bounds.min_len
                    && bounds.min_len <= bounds.max_len
                    && bounds.max_len <= TextBounds::MAX_LENGTH;
                (!is_valid).then_some(ControlConfigError::Length)
            }
            Self::Choice(options) => (!are_valid_options(options)).then_some(ControlConfigError::Options),
            Self::Label | Self::Checkbox => None,
        }
    }
}

/// Whether users can tell these options apart.
pub(crate) fn are_valid_options(options: &[String]) -> bool {
    let is_line = |option: &String| {
        (1..=100).contains(&option.chars().count())
            && option.trim() == option
            && !option.chars().any(char::is_control)
    };
    let are_distinct = options.iter().collect::<BTreeSet<_>>().len() == options.len();
    (2..=50).contains(&options.len()) && are_distinct && options.iter().all(is_line)
}

impl FormControl {
    /// Whether what is entered is for the activity's command alone.
    #[must_use]
    pub fn is_secret(&self) -> bool {
        matches!(self.kind, ControlKind::Secret(_))
    }

    /// Accepts an entered value, without the space around a text; empty if the field was left out.
    pub fn validate_input<'t>(&self, input: &'t str) -> Result<&'t str, ControlInputError> {
        let input = if self.is_secret() { input } else { input.trim() };
        match &self.kind {
            ControlKind::Label => return Ok(""),
            _ if input.is_empty() => {
                return if self.required { Err(ControlInputError::Missing) } else { Ok("") };
            }
            ControlKind::Text(bounds) | ControlKind::Secret(bounds) => {
                if input.chars().any(char::is_control) {
                    return Err(ControlInputError::ControlCharacter);
                }
                if !(usize::from(bounds.min_len)..=usize::from(bounds.max_len))
                    .contains(&input.chars().count())
                {
                    return Err(ControlInputError::Length(*bounds));
                }
            }
            ControlKind::Choice(options) => {
                if !options.iter().any(|option| option == input) {
                    return Err(ControlInputError::NotOffered);
                }
            }
            ControlKind::Checkbox => return Ok(ControlKind::CHECKED_VALUE),
        }
        Ok(input)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn input_is_validated_against_its_control() {
        let control = |required, kind| FormControl {
            id: "one".parse().unwrap(),
            label: "One".into(),
            labels: Translations::default(),
            required,
            kind,
            options: Translations::default(),
        };
        let bounds = TextBounds { min_len: 2, max_len: 4 };
        let text = control(true, ControlKind::Text(bounds));
        assert_eq!(text.validate_input(" abc "), Ok("abc"));
        assert_eq!(text.validate_input("  "), Err(ControlInputError::Missing));
        assert_eq!(text.validate_input("a"), Err(ControlInputError::Length(bounds)));
        assert_eq!(text.validate_input("abcde"), Err(ControlInputError::Length(bounds)));
        assert_eq!(text.validate_input("a\u{7}b"), Err(ControlInputError::ControlCharacter));
        assert_eq!(control(false, ControlKind::Text(bounds)).validate_input(""), Ok(""));
        let secret = control(true, ControlKind::Secret(bounds));
        assert_eq!(secret.validate_input(" ab"), Ok(" ab"), "spaces count");
        let choice = control(true, ControlKind::Choice(vec!["Red".into(), "Blue".into()]));
        assert_eq!(choice.validate_input("Red"), Ok("Red"));
        assert_eq!(choice.validate_input("Green"), Err(ControlInputError::NotOffered));
        let tick = control(true, ControlKind::Checkbox);
        assert_eq!(
            (tick.validate_input("on"), tick.validate_input("")),
            (Ok("yes"), Err(ControlInputError::Missing))
        );
        assert_eq!(control(true, ControlKind::Label).validate_input("planted"), Ok(""));
    }

    #[test]
    fn a_choice_has_different_things_and_a_text_has_room() {
        let choice = |options: &[&str]| {
            ControlKind::Choice(options.iter().map(ToString::to_string).collect()).config_error()
        };
        assert_eq!(choice(&["a", "b"]), None);
        for wrong in [&["a"][..], &["a", "a"], &["a", " b"], &["a", ""], &["a", "b\n"]] {
            assert_eq!(choice(wrong), Some(ControlConfigError::Options), "{wrong:?}");
        }
        for (min, max, is_valid) in
            [(1, 256, true), (3, 3, true), (0, 9, false), (4, 3, false), (1, 257, false)]
        {
            let text = ControlKind::Text(TextBounds { min_len: min, max_len: max });
            assert_eq!(text.config_error().is_none(), is_valid, "{min} to {max}");
        }
    }
}
