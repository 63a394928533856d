//! The rules as administrators set them. Each bound is the tolerance: the most, or the least, that is still accepted.

use crate::context::{AccountDetails, AttributeName};
use crate::words::{MatchOptions, WordList};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

pub use crate::keyboard::KeyboardLayout;

/// The most characters of a password in Active Directory (MS-ADTS 3.1.1.3.1.5).
pub const MAX_PASSWORD_LEN: u32 = 256;

/// One rule with its settings.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Rule {
    Length(LengthRule),
    Complexity(ComplexityRule),
    Required(RequiredRule),
    Disallowed(DisallowedRule),
    Repetition(RepetitionRule),
    Sequence(SequenceRule),
    Keyboard(KeyboardRule),
    Symmetry(SymmetryRule),
    Dictionary(DictionaryRule),
    Properties(PropertiesRule),
    Breached(BreachedRule),
    Similarity(SimilarityRule),
    History(HistoryRule),
    Age(AgeRule),
    Common(CommonRule),
}

/// Bounds on the number of characters (Unicode scalar values).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LengthRule {
    /// At least 1.
    pub min: u32,
    /// At most [`MAX_PASSWORD_LEN`].
    pub max: u32,
}

/// Kinds of character: upper case, lower case, letters of scripts without case, digits, others (MS-SAMR 3.1.1.7.2).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ComplexityRule {
    /// How many of the five kinds; 1 to 4.
    pub min_kinds: u8,
    /// Whether the account name (three characters or more) and parts of the display name are refused inside.
    pub forbid_names: bool,
}

impl ComplexityRule {
    /// What a domain demands when its complexity setting is on.
    pub const DOMAIN_DEFAULT: Self = Self { min_kinds: 3, forbid_names: true };
}

/// How many characters of each kind a password needs.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct RequiredRule {
    pub capitals: Option<u32>,
    pub small: Option<u32>,
    pub letters: Option<u32>,
    pub digits: Option<u32>,
    /// Neither letters nor digits.
    pub others: Option<u32>,
    /// How many characters must differ from each other.
    pub different: Option<u32>,
    /// A list of characters, of which the password needs `of_characters`.
    pub characters: String,
    /// One, if it is not set.
    pub of_characters: Option<u32>,
}

/// The characters that a password must not have.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct DisallowedRule {
    pub capitals: bool,
    pub small: bool,
    pub digits: bool,
    /// Neither letters nor digits.
    pub others: bool,
    pub spaces: bool,
    /// Characters outside ASCII, which many keyboards and programs lack.
    pub non_ascii: bool,
    /// A list of characters.
    pub characters: String,
    /// How many characters of each kind, and of the list, are accepted all the same.
    pub tolerated: u32,
}

/// How often a password may contain the same character.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RepetitionRule {
    /// In a row: 2 allows `AA` and refuses `AAA`.
    #[serde(default)]
    pub in_a_row: Option<u32>,
    /// Anywhere: 2 allows `ABCA` and refuses `ABACA`.
    #[serde(default)]
    pub anywhere: Option<u32>,
    /// Whether `a` and `A` count as different characters.
    #[serde(default)]
    pub case_sensitive: bool,
}

/// How many letters or digits may be in sequence, up or down, such as `ABC` and `321`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SequenceRule {
    /// The longest allowed sequence; at least 2.
    #[serde(rename = "longest")]
    pub max_len: u32,
    /// If set, `aB` is not a sequence.
    #[serde(default)]
    pub case_sensitive: bool,
}

/// How many keys may follow each other in a straight line, such as `qwer` and `1qaz`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeyboardRule {
    /// The longest allowed line; at least 2.
    #[serde(rename = "longest")]
    pub max_len: u32,
    /// The keyboards on which lines count.
    #[serde(default = "KeyboardLayout::all")]
    pub layouts: BTreeSet<KeyboardLayout>,
}

/// Limits on palindromes in a password.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SymmetryRule {
    /// Refuse a password that is a palindrome as a whole, such as `pass8ssap`.
    #[serde(default)]
    pub refuse_whole: bool,
    /// How many characters of its start may be repeated in reverse at its end: 3 allows `pas47sap`.
    #[serde(default)]
    pub ends: Option<u32>,
    /// The longest palindrome that it may contain: 4 allows `pass4554word`.
    #[serde(default)]
    pub part: Option<u32>,
    /// Whether `a` and `A` count as different characters.
    #[serde(default)]
    pub case_sensitive: bool,
}

/// Words that are refused, ignoring case.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct DictionaryRule {
    /// The words of this rule alone.
    #[serde(with = "crate::words::one_by_one")]
    pub words: WordList,
    /// The names of shared word lists.
    pub lists: BTreeSet<String>,
    /// Refuse a password that contains a word anywhere, and not only one that is a word.
    pub anywhere: bool,
    /// How many first characters of a word are accepted: 5 allows `passw` and refuses `passwo`. Without it, only
    /// whole words count.
    pub beginning: Option<u32>,
    /// Also find words that are written backwards.
    pub reversed: bool,
    /// Also find words in which other characters stand for letters, such as `p@ssw0rd`.
    pub substitutions: bool,
}

impl DictionaryRule {
    pub(crate) fn match_options(&self) -> MatchOptions {
        let Self { anywhere, beginning: max_prefix_len, reversed, substitutions, .. } = *self;
        MatchOptions { anywhere, max_prefix_len, reversed, substitutions }
    }
}

/// Account details that the user's password must not contain.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PropertiesRule {
    /// Each value is split at characters other than letters and digits: `Peter_US` gives `Peter` and `US`.
    pub attributes: BTreeSet<AttributeName>,
    /// Parts with fewer characters than this are ignored.
    #[serde(rename = "shortest")]
    pub min_len: u32,
    /// Also find parts that are written backwards.
    #[serde(default)]
    pub reversed: bool,
    /// Also find parts in which other characters stand for letters.
    #[serde(default)]
    pub substitutions: bool,
}

impl PropertiesRule {
    /// The dictionary of what this user's password must not contain.
    #[must_use]
    pub fn to_dictionary(&self, owner: &AccountDetails) -> DictionaryRule {
        let values = self.attributes.iter().flat_map(|attribute| owner.attribute_values(attribute));
        let parts = values.flat_map(|value| value.split(|c: char| !passquorum_text::is_word_char(c)));
        let words = parts.filter(|part| part.chars().count() >= self.min_len.max(1) as usize).collect();
        let Self { reversed, substitutions, .. } = *self;
        DictionaryRule { words, anywhere: true, reversed, substitutions, ..DictionaryRule::default() }
    }
}

/// Refuses what is on the list of breached passwords ([`crate::breaches`]).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BreachedRule {}

/// Refuses what is on the sites' built-in list of common passwords, also with digits or symbols appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CommonRule {}

/// How much of the present password a new one may keep.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SimilarityRule {
    /// The most characters in a row that both may share, forwards or backwards, ignoring case.
    #[serde(rename = "longest")]
    pub max_len: u32,
}

/// Refuses passwords that the user has set at the sites before.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HistoryRule {
    /// How many of the latest passwords.
    pub remembered: u32,
}

/// How long a user must keep a password, and may keep it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct AgeRule {
    /// The user cannot change a younger password. A reset is always possible.
    #[serde(rename = "least_days")]
    pub min_days: Option<u32>,
    /// The user must change an older password.
    #[serde(rename = "most_days")]
    pub max_days: Option<u32>,
    /// Longer passwords may be kept longer than `max_days`.
    pub by_length: Vec<AgeByLength>,
}

/// Passwords of at least `length` characters may be kept for `days`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AgeByLength {
    pub length: u32,
    pub days: u32,
}

impl AgeRule {
    /// For how many days a password may be kept. One of unknown length gets the shortest time.
    #[must_use]
    pub fn max_days_for(&self, length: Option<u32>) -> Option<u32> {
        let reached = self.by_length.iter().filter(|step| length.is_some_and(|length| length >= step.length));
        Some(reached.map(|step| step.days).fold(self.max_days?, u32::max))
    }
}

impl Rule {
    /// The rule's name in events, reports and forms.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Self::Length(_) => "length",
            Self::Complexity(_) => "complexity",
            Self::Required(_) => "required",
            Self::Disallowed(_) => "disallowed",
            Self::Repetition(_) => "repetition",
            Self::Sequence(_) => "sequence",
            Self::Keyboard(_) => "keyboard",
            Self::Symmetry(_) => "symmetry",
            Self::Dictionary(_) => "dictionary",
            Self::Properties(_) => "properties",
            Self::Breached(_) => "breached",
            Self::Similarity(_) => "similarity",
            Self::History(_) => "history",
            Self::Age(_) => "age",
            Self::Common(_) => "common",
        }
    }

    /// Whether a domain controller can check it. A controller's filter learns nothing about earlier passwords, and has no
    /// list of common ones.
    #[must_use]
    pub fn is_controller_enforceable(&self) -> bool {
        !matches!(self, Self::Similarity(_) | Self::History(_) | Self::Age(_) | Self::Common(_))
    }
}

/// The attributes that these rules read.
pub fn required_attributes<'a>(rules: impl IntoIterator<Item = &'a Rule>) -> BTreeSet<AttributeName> {
    let rule_attributes = |rule: &'a Rule| match rule {
        Rule::Properties(rule) => Some(&rule.attributes),
        _ => None,
    };
    rules.into_iter().filter_map(rule_attributes).flatten().cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_longer_password_may_be_kept_longer_and_one_of_unknown_length_may_not() {
        let by_length = vec![AgeByLength { length: 20, days: 730 }, AgeByLength { length: 15, days: 365 }];
        let rule = AgeRule { min_days: None, max_days: Some(90), by_length };
        let days = [None, Some(14), Some(15), Some(19), Some(20)].map(|length| rule.max_days_for(length));
        assert_eq!(days, [90, 90, 365, 365, 730].map(Some));
        assert_eq!(AgeRule { max_days: None, ..rule }.max_days_for(Some(20)), None);
    }
}
