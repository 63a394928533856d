//! The password rules that a management policy carries, in the form that the API, trees and nodes of the first release
//! know. They stand for a password policy ([`super::ManagementPolicy::password_policy`]).

use crate::directory::DomainPasswordRules;
use passquorum_rules::context::AttributeName;
use passquorum_rules::rule::{self, MAX_PASSWORD_LEN, Rule};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

pub use passquorum_rules::rule::{
    BreachedRule, CommonRule, ComplexityRule, LengthRule, RepetitionRule, SequenceRule, SymmetryRule,
};

/// One rule with its settings. A new kind of rule goes into [`Rule`] only, unless a preset needs it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum PasswordRule {
    Length(LengthRule),
    Complexity(ComplexityRule),
    Repetition(RepetitionRule),
    Sequence(SequenceRule),
    Symmetry(SymmetryRule),
    Dictionary(LegacyDictionaryRule),
    Properties(LegacyPropertiesRule),
    Breached(BreachedRule),
    Common(CommonRule),
}

/// Words that are refused, ignoring case.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LegacyDictionaryRule {
    /// Each of 3 to 50 characters.
    pub words: BTreeSet<String>,
    /// Refuse a password that contains one anywhere, and not only one that equals one.
    pub anywhere: bool,
}

impl LegacyDictionaryRule {
    /// The most words in one rule. Longer lists are word lists.
    pub const MAX_WORDS: usize = 5000;
}

/// Account details that the user's password must not contain.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LegacyPropertiesRule {
    pub properties: BTreeSet<UserProperty>,
    /// Parts with fewer characters than this are ignored.
    pub shortest: u32,
}

/// A detail of the user's account.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum UserProperty {
    /// sAMAccountName.
    AccountName,
    /// displayName.
    DisplayName,
    /// userPrincipalName, without its domain.
    PrincipalName,
    /// email, without its domain.
    Mail,
}

impl UserProperty {
    /// In the order of [`AttributeName::name_attributes`].
    pub const ALL: [Self; 4] = [Self::AccountName, Self::DisplayName, Self::PrincipalName, Self::Mail];
}

impl From<&PasswordRule> for Rule {
    fn from(rule: &PasswordRule) -> Self {
        match rule {
            PasswordRule::Length(rule) => Self::Length(*rule),
            PasswordRule::Complexity(rule) => Self::Complexity(*rule),
            PasswordRule::Repetition(rule) => Self::Repetition(*rule),
            PasswordRule::Sequence(rule) => Self::Sequence(*rule),
            PasswordRule::Symmetry(rule) => Self::Symmetry(*rule),
            PasswordRule::Breached(rule) => Self::Breached(*rule),
            PasswordRule::Common(rule) => Self::Common(*rule),
            PasswordRule::Dictionary(LegacyDictionaryRule { words, anywhere }) => {
                Self::Dictionary(rule::DictionaryRule {
                    words: words.iter().map(String::as_str).collect(),
                    anywhere: *anywhere,
                    ..rule::DictionaryRule::default()
                })
            }
            PasswordRule::Properties(LegacyPropertiesRule { properties, shortest }) => {
                let pairs = UserProperty::ALL.iter().zip(AttributeName::name_attributes());
                let selected = pairs.filter(|(property, _)| properties.contains(property));
                Self::Properties(rule::PropertiesRule {
                    attributes: selected.map(|(_, attribute)| attribute).collect(),
                    min_len: *shortest,
                    reversed: false,
                    substitutions: false,
                })
            }
        }
    }
}

/// The rules from which a node of the first release draws the page for a new password. It expects the stricter length
/// and complexity of the policy and the domain first, and gets no words.
#[must_use]
pub fn legacy_page_rules(
    policy_rules: &[PasswordRule],
    domain: Option<&DomainPasswordRules>,
) -> Vec<PasswordRule> {
    let mut length =
        LengthRule { min: domain.map_or(1, |domain| domain.min_length.max(1)), max: MAX_PASSWORD_LEN };
    let mut complexity = domain.filter(|domain| domain.complexity).map(|_| ComplexityRule::DOMAIN_DEFAULT);
    let mut others = Vec::new();
    for rule in policy_rules {
        match rule {
            PasswordRule::Length(rule) => {
                length = LengthRule { min: length.min.max(rule.min), max: length.max.min(rule.max) };
            }
            PasswordRule::Complexity(rule) => {
                let merged = complexity.get_or_insert(*rule);
                merged.min_kinds = merged.min_kinds.max(rule.min_kinds);
                merged.forbid_names |= rule.forbid_names;
            }
            PasswordRule::Dictionary(rule) => {
                let without_words = LegacyDictionaryRule { words: BTreeSet::new(), anywhere: rule.anywhere };
                others.push(PasswordRule::Dictionary(without_words));
            }
            other => others.push(other.clone()),
        }
    }
    let merged =
        std::iter::once(PasswordRule::Length(length)).chain(complexity.map(PasswordRule::Complexity));
    merged.chain(others).collect()
}
