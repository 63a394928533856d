//! The single demands that rules consist of, and the check of each.

use crate::context::{AccountDetails, AttributeName, RuleContext};
use crate::patterns::{self, characters};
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
        least: u32,
    },
    #[serde(rename = "at-most")]
    MaxOfKind {
        kind: CharacterKind,
        most: u32,
    },
    /// This many characters that differ from each other.
    Different(u32),
    /// The same character at most so often in a row.
    InARow {
        most: u32,
        case_sensitive: bool,
    },
    /// The same character at most so often.
    Anywhere {
        most: u32,
        case_sensitive: bool,
    },
    Sequence(SequenceRule),
    Keyboard(KeyboardRule),
    NoPalindrome {
        case_sensitive: bool,
    },
    MirroredEnds {
        most: u32,
        case_sensitive: bool,
    },
    PalindromeInside {
        most: u32,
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
        let is_one = |c: &char| match self {
            Self::Capital => c.is_uppercase(),
            Self::Small => c.is_lowercase(),
            Self::Letter => c.is_alphabetic(),
            Self::Digit => c.is_numeric(),
            Self::Other => !c.is_alphanumeric(),
            Self::Space => c.is_whitespace(),
            Self::NonAscii => !c.is_ascii(),
            Self::Listed(list) => list.contains(*c),
        };
        password.chars().filter(is_one).count()
    }
}

/// How many of the five kinds of character in MS-SAMR 3.1.1.7.2 the password has. A space is of none.
fn kinds(password: &str) -> usize {
    let kinds: [fn(char) -> bool; 5] = [
        char::is_uppercase,
        char::is_lowercase,
        |c| c.is_alphabetic() && !c.is_uppercase() && !c.is_lowercase(),
        char::is_numeric,
        |c| !c.is_alphanumeric() && c != ' ',
    ];
    kinds.iter().filter(|kind| password.chars().any(kind)).count()
}

fn names(owner: &AccountDetails) -> DictionaryRule {
    DictionaryRule { words: owner.names().collect(), anywhere: true, ..DictionaryRule::default() }
}

fn finds(rule: &DictionaryRule, password: &str, facts: &RuleContext<'_>) -> bool {
    let shared = rule.lists.iter().filter_map(|name| facts.lists.get(name));
    std::iter::once(&rule.words).chain(shared).any(|words| words.occur_in(password, rule.matching()))
}

impl PasswordRequirement {
    #[must_use]
    pub fn is_met(&self, password: &str, facts: &RuleContext<'_>) -> bool {
        let at_least = |found: usize, least: u32| found >= least as usize;
        let at_most = |found: usize, most: u32| found <= most as usize;
        let read = |case_sensitive: &bool| characters(password, *case_sensitive);
        match self {
            Self::MinLength(min) => at_least(password.chars().count(), *min),
            Self::MaxLength(max) => at_most(password.chars().count(), *max),
            Self::Kinds(least) => at_least(kinds(password), u32::from(*least)),
            Self::NoNames => !finds(&names(facts.owner), password, facts),
            Self::MinOfKind { kind, least } => at_least(kind.count(password), *least),
            Self::MaxOfKind { kind, most } => at_most(kind.count(password), *most),
            Self::Different(least) => at_least(patterns::different(read(&true)), *least),
            Self::InARow { most, case_sensitive } => {
                at_most(patterns::in_a_row(&read(case_sensitive)), *most)
            }
            Self::Anywhere { most, case_sensitive } => {
                at_most(patterns::most_often(read(case_sensitive)), *most)
            }
            Self::Sequence(rule) => at_most(patterns::sequence(&read(&rule.case_sensitive)), rule.longest),
            Self::Keyboard(rule) => {
                let typed = read(&false);
                rule.layouts.iter().all(|layout| at_most(layout.longest_line(&typed), rule.longest))
            }
            Self::NoPalindrome { case_sensitive } => !patterns::is_palindrome(&read(case_sensitive)),
            Self::MirroredEnds { most, case_sensitive } => {
                at_most(patterns::mirrored_ends(&read(case_sensitive)), *most)
            }
            Self::PalindromeInside { most, case_sensitive } => {
                at_most(patterns::longest_palindrome(&read(case_sensitive)), *most)
            }
            Self::NoWords(rule) => !finds(rule, password, facts),
            Self::NoProperties(rule) => !finds(&rule.dictionary(facts.owner), password, facts),
            Self::NotBreached => !facts.is_breached,
            Self::NotCommon => !facts.is_common,
            Self::NotSimilar(most) => facts.present.is_none_or(|present| {
                at_most(patterns::shared(&read(&false), characters(present, false)), *most)
            }),
            Self::NotUsedBefore(remembered) => facts.used_before.is_none_or(|ago| ago > *remembered),
            Self::MinAge(days) => facts.age.is_none_or(|age| age >= Duration::from_hours(24) * *days),
        }
    }

    /// The same demand in a form that needs no facts, for a browser. `None` if it needs facts that a page must not
    /// hold: word lists, earlier passwords, and attributes other than the user's names. `owner` is `None` if the page
    /// must not hold these names either.
    #[must_use]
    pub fn standalone(&self, owner: Option<&AccountDetails>) -> Option<Self> {
        match self {
            Self::NoNames => owner.map(|owner| Self::NoWords(names(owner))),
            Self::NoProperties(rule) => {
                let shown = AttributeName::names();
                let is_shown = rule.attributes.iter().all(|attribute| shown.contains(attribute));
                owner.filter(|_| is_shown).map(|owner| Self::NoWords(rule.dictionary(owner)))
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
    pub fn accepts(&self, password: &str, facts: &RuleContext<'_>) -> bool {
        self.requirements().iter().all(|requirement| requirement.is_met(password, facts))
    }

    /// What it demands of a new password. A page shows one line for each.
    #[must_use]
    pub fn requirements(&self) -> Vec<PasswordRequirement> {
        use PasswordRequirement as R;
        let all = match self {
            Self::Length(LengthRule { min, max }) => {
                vec![Some(R::MinLength(*min)), (*max < MAX_PASSWORD_LEN).then_some(R::MaxLength(*max))]
            }
            Self::Complexity(ComplexityRule { min_kinds, forbid_names }) => {
                vec![Some(R::Kinds(*min_kinds)), forbid_names.then_some(R::NoNames)]
            }
            Self::Required(rule) => rule.requirements(),
            Self::Disallowed(rule) => rule.requirements(),
            &Self::Repetition(RepetitionRule { in_a_row, anywhere, case_sensitive }) => vec![
                in_a_row.map(|most| R::InARow { most, case_sensitive }),
                anywhere.map(|most| R::Anywhere { most, case_sensitive }),
            ],
            Self::Sequence(rule) => vec![Some(R::Sequence(*rule))],
            Self::Keyboard(rule) => vec![Some(R::Keyboard(rule.clone()))],
            &Self::Symmetry(SymmetryRule { refuse_whole, ends, part, case_sensitive }) => vec![
                refuse_whole.then_some(R::NoPalindrome { case_sensitive }),
                ends.map(|most| R::MirroredEnds { most, case_sensitive }),
                part.map(|most| R::PalindromeInside { most, case_sensitive }),
            ],
            Self::Dictionary(rule) => vec![Some(R::NoWords(rule.clone()))],
            Self::Properties(rule) => vec![Some(R::NoProperties(rule.clone()))],
            Self::Common(_) => vec![Some(R::NotCommon)],
            Self::Breached(BreachedRule {}) => vec![Some(R::NotBreached)],
            Self::Similarity(rule) => vec![Some(R::NotSimilar(rule.longest))],
            Self::History(rule) => vec![Some(R::NotUsedBefore(rule.remembered))],
            Self::Age(rule) => vec![rule.least_days.map(R::MinAge)],
        };
        all.into_iter().flatten().collect()
    }
}

impl RequiredRule {
    fn requirements(&self) -> Vec<Option<PasswordRequirement>> {
        let at_least =
            |kind, least: Option<u32>| least.map(|least| PasswordRequirement::MinOfKind { kind, least });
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
        let most = self.tolerated;
        kinds.map(|(is_set, kind)| is_set.then_some(PasswordRequirement::MaxOfKind { kind, most })).into()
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
        let unknown = RuleContext::of(&owner, &lists);
        for requirement in [
            PasswordRequirement::NotSimilar(1),
            PasswordRequirement::NotUsedBefore(5),
            PasswordRequirement::MinAge(1),
        ] {
            assert!(requirement.is_met("Summer-2025", &unknown), "{requirement:?}");
        }
        let changing = RuleContext { present: Some("summer-2024"), ..unknown };
        let similar = |most, new| !PasswordRequirement::NotSimilar(most).is_met(new, &changing);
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
                shortest: 3,
                reversed: false,
                substitutions: false,
            })
        };
        let Some(PasswordRequirement::NoWords(shown)) = rule(&["mail"]).standalone(Some(&owner)) else {
            panic!()
        };
        assert_eq!(shown.words.iter().collect::<Vec<_>>(), ["dyke"]);
        assert_eq!(rule(&["mail", "employeeID"]).standalone(Some(&owner)), None);
        assert_eq!(rule(&["mail"]).standalone(None), None);
        assert_eq!(PasswordRequirement::NoNames.standalone(None), None);
    }
}
