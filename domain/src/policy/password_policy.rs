//! Password policies: whom each is for, its rules with their texts, and how they add to the rules of the domain.

use super::ManagementPolicy;
use crate::directory::{DistinguishedName, DomainPasswordRules};
use crate::types::ids::{ConnectionId, PolicyId};
use crate::types::translations::Translations;
use passquorum_rules::requirement::PasswordRequirement;
use passquorum_rules::rule::{AgeRule, ComplexityRule, Rule};
use passquorum_rules::scope::PolicyScope;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::fmt;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PasswordPolicy {
    pub id: PolicyId,
    pub name: String,
    pub mode: PolicyMode,
    /// At most one entry for each connection.
    pub scope: Vec<PasswordScope>,
    pub rules: Vec<PolicyRule>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<PolicyMessage>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum PolicyMode {
    Off,
    /// It refuses nothing, and records what it would refuse.
    Shadow,
    On,
}

impl fmt::Display for PolicyMode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Off => "off",
            Self::Shadow => "shadow",
            Self::On => "on",
        })
    }
}

/// The users of one domain who are below one of the OUs and in one of the groups. An empty list excludes no user.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PasswordScope {
    pub connection: ConnectionId,
    #[serde(default)]
    pub ous: Vec<DistinguishedName>,
    #[serde(default)]
    pub groups: Vec<DistinguishedName>,
}

impl PasswordScope {
    #[must_use]
    pub fn to_policy_scope(&self) -> PolicyScope<&DistinguishedName> {
        PolicyScope::Both { ous: self.ous.iter().collect(), groups: self.groups.iter().collect() }
    }
}

/// A rule with its place and its words.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PolicyRule {
    pub rule: Rule,
    /// Whether domain controllers leave it out although they could check it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub sites_only: bool,
    /// What users read instead of the built-in words.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub text: String,
    #[serde(default, skip_serializing_if = "Translations::is_empty")]
    pub texts: Translations,
    /// A dictionary's words in the case in which the [short form](super::password_rules) stores them, if that is not lower case.
    #[serde(skip)]
    pub typed_words: Option<BTreeSet<String>>,
}

impl PolicyRule {
    #[must_use]
    pub fn applies_on_controllers(&self) -> bool {
        !self.sites_only && self.rule.is_controller_enforceable()
    }
}

impl From<Rule> for PolicyRule {
    fn from(rule: Rule) -> Self {
        Self {
            rule,
            sites_only: false,
            text: String::new(),
            texts: Translations::default(),
            typed_words: None,
        }
    }
}

/// A text beside the rules. It checks nothing.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PolicyMessage {
    pub text: String,
    #[serde(default, skip_serializing_if = "Translations::is_empty")]
    pub texts: Translations,
    /// Whether users read it instead of the rules, also when a password is refused.
    #[serde(default)]
    pub hides_rules: bool,
}

impl PasswordPolicy {
    /// A policy that is on and has these rules. The caller knows whom it is for.
    pub fn from_rules(id: PolicyId, name: &str, rules: impl IntoIterator<Item = Rule>) -> Self {
        let rules = rules.into_iter().map(PolicyRule::from).collect();
        Self { id, name: name.to_owned(), mode: PolicyMode::On, scope: Vec::new(), rules, message: None }
    }

    /// What holds for a user whom no policy is for: no rule beyond the domain's.
    #[must_use]
    pub fn empty() -> Self {
        Self::from_rules(PolicyId(uuid::Uuid::nil()), "", [])
    }

    pub fn iter_rules(&self) -> impl Iterator<Item = &Rule> {
        self.rules.iter().map(|rule| &rule.rule)
    }

    /// Whether it needs the list of breached passwords.
    #[must_use]
    pub fn refuses_breached(&self) -> bool {
        self.iter_rules().any(|rule| matches!(rule, Rule::Breached(_)))
    }

    #[must_use]
    pub fn refuses_common(&self) -> bool {
        self.iter_rules().any(|rule| matches!(rule, Rule::Common(_)))
    }

    /// How many earlier passwords it refuses.
    #[must_use]
    pub fn history_len(&self) -> u32 {
        let history_len = |rule: &Rule| if let Rule::History(rule) = rule { rule.remembered } else { 0 };
        self.iter_rules().map(history_len).max().unwrap_or_default()
    }

    /// Its rule on age. It has at most one.
    #[must_use]
    pub fn age_rule(&self) -> Option<&AgeRule> {
        self.iter_rules().find_map(|rule| if let Rule::Age(rule) = rule { Some(rule) } else { None })
    }

    /// Its requirements and those of the domain, in the order in which a page shows them.
    #[must_use]
    pub fn effective_requirements(
        &self,
        domain: Option<&DomainPasswordRules>,
    ) -> Vec<EffectiveRequirement<'_>> {
        let from_policy = self.rules.iter().flat_map(|rule| {
            rule.rule.requirements().into_iter().map(move |requirement| (requirement, Some(rule)))
        });
        let length =
            domain.map(|domain| domain.min_length).filter(|min| *min > 0).map(PasswordRequirement::MinLength);
        let complexity = domain
            .filter(|domain| domain.complexity)
            .map(|_| Rule::Complexity(ComplexityRule::DOMAIN_DEFAULT));
        let rules = complexity.iter().chain(domain.into_iter().flat_map(|domain| &domain.further));
        let from_domain = length
            .into_iter()
            .chain(rules.flat_map(Rule::requirements))
            .map(|requirement| (requirement, None));
        let mut all: Vec<_> = from_policy.chain(from_domain).collect();
        all.sort_by_key(|(requirement, _)| display_order(requirement));
        let to_effective = |(index, (requirement, rule)): (usize, &(PasswordRequirement, _))| {
            let is_stricter = |(other_index, (other, _)): (usize, &(PasswordRequirement, _))| {
                is_stricter(other, requirement) || other == requirement && other_index < index
            };
            let is_strictest = !all.iter().enumerate().any(is_stricter);
            EffectiveRequirement { requirement: requirement.clone(), rule: *rule, is_strictest }
        };
        all.iter().enumerate().map(to_effective).collect()
    }
}

/// A requirement that holds for a user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EffectiveRequirement<'p> {
    pub requirement: PasswordRequirement,
    /// The rule that it comes from; `None` if it comes from the domain.
    pub rule: Option<&'p PolicyRule>,
    /// False if another requirement is stricter, or says the same.
    pub is_strictest: bool,
}

fn display_order(requirement: &PasswordRequirement) -> u8 {
    match requirement {
        PasswordRequirement::MinLength(_) => 0,
        PasswordRequirement::MaxLength(_) => 1,
        PasswordRequirement::Kinds(_) => 2,
        PasswordRequirement::NoNames => 3,
        _ => 4,
    }
}

fn is_stricter(one: &PasswordRequirement, other: &PasswordRequirement) -> bool {
    match (one, other) {
        (PasswordRequirement::MinLength(one), PasswordRequirement::MinLength(other)) => one > other,
        (PasswordRequirement::MaxLength(one), PasswordRequirement::MaxLength(other)) => one < other,
        (PasswordRequirement::Kinds(one), PasswordRequirement::Kinds(other)) => one > other,
        (PasswordRequirement::NotUsedBefore(one), PasswordRequirement::NotUsedBefore(other)) => one > other,
        _ => false,
    }
}

impl ManagementPolicy {
    /// The password policy that its rules stand for. It holds for the users whom this policy serves, unless another
    /// password policy is for them.
    #[must_use]
    pub fn password_policy(&self) -> PasswordPolicy {
        PasswordPolicy {
            rules: self.password_rules.clone(),
            ..PasswordPolicy::from_rules(self.id, &self.name, [])
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::directory::RulesSource;
    use passquorum_rules::rule::LengthRule;

    #[test]
    fn the_stricter_of_policy_and_domain_decides_and_of_two_equal_ones_the_policys() {
        let rules = [
            Rule::Complexity(ComplexityRule { min_kinds: 2, forbid_names: true }),
            Rule::Length(LengthRule { min: 12, max: 64 }),
        ];
        let policy = PasswordPolicy::from_rules(PolicyId(uuid::Uuid::nil()), "", rules);
        let domain = DomainPasswordRules {
            resets_skip_history: false,
            source: RulesSource::Domain,
            min_length: 8,
            complexity: true,
            history: 5,
            further: Vec::new(),
        };
        let all = policy.effective_requirements(Some(&domain)).into_iter();
        let seen: Vec<_> = all.map(|one| (one.requirement, one.rule.is_some(), one.is_strictest)).collect();
        let expected = [
            (PasswordRequirement::MinLength(12), true, true),
            (PasswordRequirement::MinLength(8), false, false),
            (PasswordRequirement::MaxLength(64), true, true),
            (PasswordRequirement::Kinds(2), true, false),
            (PasswordRequirement::Kinds(3), false, true),
            (PasswordRequirement::NoNames, true, true),
            (PasswordRequirement::NoNames, false, false),
        ];
        assert_eq!(seen, expected);
    }
}
