//! How the password rules of a management policy are written, for `#[serde(with = "password_rules")]`.
//!
//! A rule that fits the short form is written in it: stored logs have that form, and nodes and API clients of 0.5.0 know no other.
//! Any other rule is written as in a password policy, and needs feature level 12. It is also read without the key `rule`.

use super::password_policy::PolicyRule;
use passquorum_rules::context::AttributeName;
use passquorum_rules::rule::{
    BreachedRule, CommonRule, ComplexityRule, DictionaryRule, LengthRule, PropertiesRule, RepetitionRule,
    Rule, SequenceRule, SymmetryRule,
};
use serde::de::value::MapAccessDeserializer;
use serde::de::{Error as _, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;
use std::collections::BTreeSet;
use std::fmt;

#[derive(Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) enum ShortRule {
    Length(LengthRule),
    Complexity(ComplexityRule),
    Repetition(RepetitionRule),
    Sequence(SequenceRule),
    Symmetry(SymmetryRule),
    Dictionary { words: BTreeSet<String>, anywhere: bool },
    Properties { properties: BTreeSet<UserProperty>, shortest: u32 },
    Breached(BreachedRule),
    Common(CommonRule),
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum UserProperty {
    AccountName,
    DisplayName,
    PrincipalName,
    Mail,
}

fn property_attributes() -> impl Iterator<Item = (UserProperty, AttributeName)> {
    use UserProperty::{AccountName, DisplayName, Mail, PrincipalName};
    [AccountName, DisplayName, PrincipalName, Mail].into_iter().zip(AttributeName::name_attributes())
}

impl From<ShortRule> for PolicyRule {
    fn from(short: ShortRule) -> Self {
        Self::from(match short {
            ShortRule::Length(rule) => Rule::Length(rule),
            ShortRule::Complexity(rule) => Rule::Complexity(rule),
            ShortRule::Repetition(rule) => Rule::Repetition(rule),
            ShortRule::Sequence(rule) => Rule::Sequence(rule),
            ShortRule::Symmetry(rule) => Rule::Symmetry(rule),
            ShortRule::Breached(rule) => Rule::Breached(rule),
            ShortRule::Common(rule) => Rule::Common(rule),
            ShortRule::Dictionary { words: typed, anywhere } => {
                let words = typed.iter().map(String::as_str).collect();
                let rule = DictionaryRule { words, anywhere, ..DictionaryRule::default() };
                let typed_words = (!rule.words.iter().eq(&typed)).then_some(typed);
                return Self { typed_words, ..Rule::Dictionary(rule).into() };
            }
            ShortRule::Properties { properties, shortest } => {
                let selected = property_attributes().filter(|(property, _)| properties.contains(property));
                let attributes = selected.map(|(_, attribute)| attribute).collect();
                Rule::Properties(PropertiesRule {
                    attributes,
                    min_len: shortest,
                    reversed: false,
                    substitutions: false,
                })
            }
        })
    }
}

impl PolicyRule {
    /// None if that form would lose anything.
    pub(crate) fn to_short(&self) -> Option<ShortRule> {
        let short = match &self.rule {
            Rule::Length(rule) => ShortRule::Length(*rule),
            Rule::Complexity(rule) => ShortRule::Complexity(*rule),
            Rule::Repetition(rule) => ShortRule::Repetition(*rule),
            Rule::Sequence(rule) => ShortRule::Sequence(*rule),
            Rule::Symmetry(rule) => ShortRule::Symmetry(*rule),
            Rule::Breached(rule) => ShortRule::Breached(*rule),
            Rule::Common(rule) => ShortRule::Common(*rule),
            Rule::Dictionary(rule) => ShortRule::Dictionary {
                words: self
                    .typed_words
                    .clone()
                    .unwrap_or_else(|| rule.words.iter().map(str::to_owned).collect()),
                anywhere: rule.anywhere,
            },
            Rule::Properties(rule) => {
                let selected =
                    property_attributes().filter(|(_, attribute)| rule.attributes.contains(attribute));
                ShortRule::Properties {
                    properties: selected.map(|(property, _)| property).collect(),
                    shortest: rule.min_len,
                }
            }
            _ => return None,
        };
        (Self::from(short.clone()) == *self).then_some(short)
    }
}

pub fn serialize<S: Serializer>(rules: &[PolicyRule], serializer: S) -> Result<S::Ok, S::Error> {
    #[derive(Serialize)]
    #[serde(untagged)]
    enum Written<'r> {
        Short(ShortRule),
        Full(&'r PolicyRule),
    }
    serializer
        .collect_seq(rules.iter().map(|rule| rule.to_short().map_or(Written::Full(rule), Written::Short)))
}

pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<PolicyRule>, D::Error> {
    Ok(Vec::<EitherForm>::deserialize(deserializer)?.into_iter().map(|rule| rule.0).collect())
}

struct EitherForm(PolicyRule);

impl<'de> Deserialize<'de> for EitherForm {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if !deserializer.is_human_readable() {
            return ShortRule::deserialize(deserializer).map(|short| Self(short.into()));
        }
        deserializer.deserialize_map(EitherFormVisitor)
    }
}

/// An error that a visitor raises gets the line of its rule, not that of the list.
struct EitherFormVisitor;

impl<'de> Visitor<'de> for EitherFormVisitor {
    type Value = EitherForm;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a password rule")
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<EitherForm, A::Error> {
        let rule = match Value::deserialize(MapAccessDeserializer::new(map))? {
            full if full.get("rule").is_some() => PolicyRule::deserialize(full),
            bare => match ShortRule::deserialize(&bare) {
                Err(_) if bare.pointer("/Properties/properties").is_none() => {
                    Rule::deserialize(bare).map(PolicyRule::from)
                }
                short => short.map(PolicyRule::from),
            },
        };
        rule.map(EitherForm).map_err(A::Error::custom)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_rules::corpus::Corpus;
    use serde_json::json;

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Rules(#[serde(with = "super")] Vec<PolicyRule>);

    #[test]
    fn the_short_form_is_written_as_it_was_read() {
        let written = json!([
            { "Length": { "min": 8, "max": 64 } },
            { "Dictionary": { "words": ["", "Summer", "a\nb", "summer", "İstanbul"], "anywhere": true } },
            { "Dictionary": { "words": ["summer"], "anywhere": false } },
            { "Properties": { "properties": ["account-name", "mail"], "shortest": 3 } },
            { "Properties": { "properties": [], "shortest": 0 } },
            { "Common": {} },
        ]);
        let rules = Rules::deserialize(&written).unwrap();
        assert_eq!(json!(rules), written);
        let bytes = bincode::serde::encode_to_vec(&rules, bincode::config::standard()).unwrap();
        assert_eq!(
            bincode::serde::decode_from_slice(&bytes, bincode::config::standard()).unwrap(),
            (rules, bytes.len())
        );
    }

    #[test]
    fn every_rule_is_read_as_it_was_written() {
        let rules =
            Corpus::load().unwrap().groups.into_iter().flat_map(|group| group.rules).map(PolicyRule::from);
        let with_text = |rule: PolicyRule| [PolicyRule { text: "Ours".into(), ..rule.clone() }, rule];
        let rules = Rules(rules.flat_map(with_text).collect());
        assert!(rules.0.iter().filter(|rule| rule.to_short().is_some()).count() > 5);
        assert_eq!(Rules::deserialize(json!(rules)).unwrap(), rules);
        for PolicyRule { rule, .. } in rules.0 {
            assert_eq!(Rules::deserialize(json!([rule])).unwrap().0, [rule.into()]);
        }
    }
}
