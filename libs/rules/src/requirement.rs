//! The single demands that rules consist of, and the check of each.

use crate::context::{AccountDetails, AttributeName, RuleContext};
use crate::patterns::{self, password_chars};
use crate::rule::{
    BreachedRule, ComplexityRule, DictionaryRule, DisallowedRule, KeyboardRule, LengthRule, MAX_PASSWORD_LEN,
    PropertiesRule, RepetitionRule, RequiredRule, Rule, SequenceRule, SymmetryRule,
};
use serde::{Deserialize, Serialize};
use std::time::Duration;

/// One demand on a new password: a line on the page, which is met or not.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum PasswordRequirement {
    MinLength(u32),
    MaxLength(u32),
    /// This many of the five kinds of character.
    Kinds(u8),
    /// Neither the account name nor a part of the display name.
    NoNames,
    #[serde(rename = "at-least")]
    MinOfKind {
        kind: CharacterKind,
        #[serde(rename = "least")]
        min: u32,
    },
    #[serde(rename = "at-most")]
    MaxOfKind {
        kind: CharacterKind,
        #[serde(rename = "most")]
        max: u32,
    },
    /// This many characters that differ from each other.
    Different(u32),
    /// The same character at most so often in a row.
    InARow {
        #[serde(rename = "most")]
        max: u32,
        case_sensitive: bool,
    },
    /// The same character at most so often.
    Anywhere {
        #[serde(rename = "most")]
        max: u32,
        case_sensitive: bool,
    },
    Sequence(SequenceRule),
    Keyboard(KeyboardRule),
    NoPalindrome {
        case_sensitive: bool,
    },
    MirroredEnds {
        #[serde(rename = "most")]
        max: u32,
        case_sensitive: bool,
    },
    PalindromeInside {
        #[serde(rename = "most")]
        max: u32,
        case_sensitive: bool,
    },
    NoWords(DictionaryRule),
    NoProperties(PropertiesRule),
    NotBreached,
    /// At most this many characters in a row from the present password.
    NotSimilar(u32),
    /// None of this many latest passwords.
    NotUsedBefore(u32),
    /// The present password is at least this many days old.
    MinAge(u32),
    NotCommon,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CharacterKind {
    Capital,
    Small,
    Letter,
    Digit,
    /// Neither a letter nor a digit.
    Other,
    Space,
    NonAscii,
    /// One of these characters.
    Listed(String),
}

impl CharacterKind {
    fn count(&self, password: &str) -> usize {
        let is_of_kind = |c: &char| match self {
            Self::Capital => c.is_uppercase(),
            Self::Small => c.is_lowercase(),
            Self::Letter => c.is_alphabetic(),
            Self::Digit => c.is_numeric(),
            Self::Other => !c.is_alphanumeric(),
            Self::Space => c.is_whitespace(),
            Self::NonAscii => !c.is_ascii(),
            Self::Listed(list) => list.contains(*c),
        };
        password.chars().filter(is_of_kind).count()
    }
}

/// How many of the five kinds of character in MS-SAMR 3.1.1.7.2 the password has. A space is of none, nor is a digit or sign outside ASCII.
fn count_kinds(password: &str) -> usize {
    let kinds: [fn(char) -> bool; 5] = [
        char::is_uppercase,
        char::is_lowercase,
        |c| c.is_alphabetic() && !c.is_uppercase() && !c.is_lowercase(),
        |c| c.is_ascii_digit(),
        |c| c.is_ascii_punctuation(),
    ];
    kinds.iter().filter(|kind| password.chars().any(kind)).count()
}

fn names_dictionary(owner: &AccountDetails) -> DictionaryRule {
    DictionaryRule { words: owner.names().collect(), anywhere: true, ..DictionaryRule::default() }
}

fn matches_dictionary(rule: &DictionaryRule, password: &str, context: &RuleContext<'_>) -> bool {
    let shared = rule.lists.iter().filter_map(|name| context.lists.get(name));
    std::iter::once(&rule.words).chain(shared).any(|words| words.matches(password, rule.match_options()))
}

impl PasswordRequirement {
    #[must_use]
    pub fn is_met(&self, password: &str, context: &RuleContext<'_>) -> bool {
        let at_least = |count: usize, min: u32| count >= min as usize;
        let at_most = |count: usize, max: u32| count <= max as usize;
        let to_chars = |case_sensitive: &bool| password_chars(password, *case_sensitive);
        match self {
            Self::MinLength(min) => at_least(password.chars().count(), *min),
            Self::MaxLength(max) => at_most(password.chars().count(), *max),
            Self::Kinds(min) => at_least(count_kinds(password), u32::from(*min)),
            Self::NoNames => !matches_dictionary(&names_dictionary(context.owner), password, context),
            Self::MinOfKind { kind, min } => at_least(kind.count(password), *min),
            Self::MaxOfKind { kind, max } => at_most(kind.count(password), *max),
            Self::Different(min) => at_least(patterns::distinct_count(to_chars(&true)), *min),
            Self::InARow { max, case_sensitive } => {
                at_most(patterns::max_repeat_len(&to_chars(case_sensitive)), *max)
            }
            Self::Anywhere { max, case_sensitive } => {
                at_most(patterns::max_occurrences(to_chars(case_sensitive)), *max)
            }
            Self::Sequence(rule) => {
                at_most(patterns::max_sequence_len(&to_chars(&rule.case_sensitive)), rule.max_len)
            }
            Self::Keyboard(rule) => {
                let chars = to_chars(&false);
                rule.layouts.iter().all(|layout| at_most(layout.max_line_len(&chars), rule.max_len))
            }
            Self::NoPalindrome { case_sensitive } => !patterns::is_palindrome(&to_chars(case_sensitive)),
            Self::MirroredEnds { max, case_sensitive } => {
                at_most(patterns::mirrored_ends_len(&to_chars(case_sensitive)), *max)
            }
            Self::PalindromeInside { max, case_sensitive } => {
                at_most(patterns::max_palindrome_len(&to_chars(case_sensitive)), *max)
            }
            Self::NoWords(rule) => !matches_dictionary(rule, password, context),
            Self::NoProperties(rule) => {
                !matches_dictionary(&rule.to_dictionary(context.owner), password, context)
            }
            Self::NotBreached => !context.is_breached,
            Self::NotCommon => !context.is_common,
            Self::NotSimilar(max) => context.current_password.is_none_or(|current| {
                at_most(patterns::max_common_len(&to_chars(&false), password_chars(current, false)), *max)
            }),
            Self::NotUsedBefore(remembered) => context.used_before.is_none_or(|ago| ago > *remembered),
            Self::MinAge(days) => context.age.is_none_or(|age| age >= Duration::from_hours(24) * *days),
        }
    }

    /// The same demand in a form that needs no facts, for a browser. `None` if it needs facts that a page must not
    /// hold: word lists, earlier passwords, and attributes other than the user's names. `owner` is `None` if the page
    /// must not hold these names either.
    #[must_use]
    pub fn to_standalone(&self, owner: Option<&AccountDetails>) -> Option<Self> {
        match self {
            Self::NoNames => owner.map(|owner| Self::NoWords(names_dictionary(owner))),
            Self::NoProperties(rule) => {
                let public_attributes = AttributeName::name_attributes();
                let is_public = rule.attributes.iter().all(|attribute| public_attributes.contains(attribute));
                owner.filter(|_| is_public).map(|owner| Self::NoWords(rule.to_dictionary(owner)))
            }
            Self::NoWords(_)
            | Self::NotBreached
            | Self::NotCommon
            | Self::NotSimilar(_)
            | Self::NotUsedBefore(_)
            | Self::MinAge(_) => None,
            other => Some(other.clone()),
        }
    }
}

impl Rule {
    /// Whether the password meets all of its requirements.
    #[must_use]
    pub fn accepts(&self, password: &str, context: &RuleContext<'_>) -> bool {
        self.requirements().iter().all(|requirement| requirement.is_met(password, context))
    }

    /// What it demands of a new password. A page shows one line for each.
    #[must_use]
    pub fn requirements(&self) -> Vec<PasswordRequirement> {
        use PasswordRequirement as R;
        let requirements = match self {
            Self::Length(LengthRule { min, max }) => {
                vec![Some(R::MinLength(*min)), (*max < MAX_PASSWORD_LEN).then_some(R::MaxLength(*max))]
            }
            Self::Complexity(ComplexityRule { min_kinds, forbid_names }) => {
                vec![Some(R::Kinds(*min_kinds)), forbid_names.then_some(R::NoNames)]
            }
            Self::Required(rule) => rule.requirements(),
            Self::Disallowed(rule) => rule.requirements(),
            &Self::Repetition(RepetitionRule { in_a_row, anywhere, case_sensitive }) => vec![
                in_a_row.map(|max| R::InARow { max, case_sensitive }),
                anywhere.map(|max| R::Anywhere { max, case_sensitive }),
            ],
            Self::Sequence(rule) => vec![Some(R::Sequence(*rule))],
            Self::Keyboard(rule) => vec![Some(R::Keyboard(rule.clone()))],
            &Self::Symmetry(SymmetryRule { refuse_whole, ends, part, case_sensitive }) => vec![
                refuse_whole.then_some(R::NoPalindrome { case_sensitive }),
                ends.map(|max| R::MirroredEnds { max, case_sensitive }),
                part.map(|max| R::PalindromeInside { max, case_sensitive }),
            ],
            Self::Dictionary(rule) => vec![Some(R::NoWords(rule.clone()))],
            Self::Properties(rule) => vec![Some(R::NoProperties(rule.clone()))],
            Self::Common(_) => vec![Some(R::NotCommon)],
            Self::Breached(BreachedRule {}) => vec![Some(R::NotBreached)],
            Self::Similarity(rule) => vec![Some(R::NotSimilar(rule.max_len))],
            Self::History(rule) => vec![Some(R::NotUsedBefore(rule.remembered))],
            Self::Age(rule) => vec![rule.min_days.map(R::MinAge)],
        };
        requirements.into_iter().flatten().collect()
    }
}

impl RequiredRule {
    fn requirements(&self) -> Vec<Option<PasswordRequirement>> {
        let at_least = |kind, min: Option<u32>| min.map(|min| PasswordRequirement::MinOfKind { kind, min });
        let listed = (!self.characters.is_empty()).then(|| self.of_characters.unwrap_or(1));
        vec![
            at_least(CharacterKind::Capital, self.capitals),
            at_least(CharacterKind::Small, self.small),
            at_least(CharacterKind::Letter, self.letters),
            at_least(CharacterKind::Digit, self.digits),
            at_least(CharacterKind::Other, self.others),
            at_least(CharacterKind::Listed(self.characters.clone()), listed),
            self.different.map(PasswordRequirement::Different),
        ]
    }
}

impl DisallowedRule {
    fn requirements(&self) -> Vec<Option<PasswordRequirement>> {
        let kinds = [
            (self.capitals, CharacterKind::Capital),
            (self.small, CharacterKind::Small),
            (self.digits, CharacterKind::Digit),
            (self.others, CharacterKind::Other),
            (self.spaces, CharacterKind::Space),
            (self.non_ascii, CharacterKind::NonAscii),
            (!self.characters.is_empty(), CharacterKind::Listed(self.characters.clone())),
        ];
        let max = self.tolerated;
        kinds.map(|(is_set, kind)| is_set.then_some(PasswordRequirement::MaxOfKind { kind, max })).into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::words::WordLists;

    #[test]
    fn rules_on_earlier_passwords_refuse_only_what_the_facts_show() {
        let owner = AccountDetails::default();
        let lists = WordLists::new();
        let unknown = RuleContext::new(&owner, &lists);
        for requirement in [
            PasswordRequirement::NotSimilar(1),
            PasswordRequirement::NotUsedBefore(5),
            PasswordRequirement::MinAge(1),
        ] {
            assert!(requirement.is_met("Summer-2025", &unknown), "{requirement:?}");
        }
        let changing = RuleContext { current_password: Some("summer-2024"), ..unknown };
        let similar = |limit, new| !PasswordRequirement::NotSimilar(limit).is_met(new, &changing);
        assert!(similar(9, "Summer-2025") && !similar(10, "Summer-2025"));
        assert!(similar(5, "x-REMMUS") && !similar(7, "x-REMMUS"));
        let used = |ago| {
            !PasswordRequirement::NotUsedBefore(5)
                .is_met("x", &RuleContext { used_before: Some(ago), ..unknown })
        };
        assert_eq!([1, 5, 6].map(used), [true, true, false]);
        let young = |hours| {
            !PasswordRequirement::MinAge(2)
                .is_met("x", &RuleContext { age: Some(Duration::from_hours(hours)), ..unknown })
        };
        assert_eq!([0, 47, 48].map(young), [true, true, false]);
    }

    #[test]
    fn a_page_gets_the_users_names_and_no_other_attribute() {
        let attribute = |name: &str| AttributeName::try_from(name.to_owned()).unwrap();
        let attributes = [(attribute("mail"), vec!["p.dyke@corp.example".to_owned()])].into();
        let owner = AccountDetails { account: "peter".into(), display_name: "Peter".into(), attributes };
        let rule = |names: &[&str]| {
            let attributes = names.iter().map(|name| attribute(name)).collect();
            PasswordRequirement::NoProperties(PropertiesRule {
                attributes,
                min_len: 3,
                reversed: false,
                substitutions: false,
            })
        };
        let Some(PasswordRequirement::NoWords(public_attributes)) =
            rule(&["mail"]).to_standalone(Some(&owner))
        else {
            panic!()
        };
        assert_eq!(public_attributes.words.iter().collect::<Vec<_>>(), ["dyke"]);
        assert_eq!(rule(&["mail", "employeeID"]).to_standalone(Some(&owner)), None);
        assert_eq!(rule(&["mail"]).to_standalone(None), None);
        assert_eq!(PasswordRequirement::NoNames.to_standalone(None), None);
    }
}
