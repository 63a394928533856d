//! The realm's settings for passwords: password policies, word lists, the domains whose controllers enforce them, and connected systems.

mod check;
mod precedence;

pub use check::PasswordConfigError;

use super::RealmConfig;
use super::connected_systems::ConnectedSystem;
use crate::directory::DistinguishedName;
use crate::policy::password_policy::{PasswordPolicy, PasswordScope, PolicyMode};
use crate::policy::scope::UserScope;
use crate::types::ids::{ConnectionId, RealmId};
use passquorum_rules::controller::published::{self, FailureMode, RuleSet};
use passquorum_rules::rule::Rule;
use passquorum_rules::scope::{PolicyScope, SelectedPolicies};
use passquorum_rules::words::WordLists;
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PasswordSettings {
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub controllers: Vec<ControllerSettings>,
    /// In order. The rules of the management policies come after all of these.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub policies: Vec<PasswordPolicy>,
    #[serde(skip_serializing_if = "WordLists::is_empty")]
    pub word_lists: WordLists,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub connected_systems: Vec<ConnectedSystem>,
}

/// A domain whose controllers get the rules.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ControllerSettings {
    pub connection: ConnectionId,
    /// The object that holds the rules. It is created if it is missing, but its parent must exist.
    pub container: DistinguishedName,
    #[serde(default)]
    pub on_failure: FailureMode,
    /// Whether the leader leaves the controllers unasked, and knows only what their agents report.
    #[serde(default)]
    pub without_proof: bool,
}

impl PasswordSettings {
    /// The most bytes of all word lists. They are part of each revision of the configuration.
    pub const MAX_LIST_BYTES: usize = 500_000;

    #[must_use]
    pub fn is_default(&self) -> bool {
        self.controllers.is_empty()
            && self.policies.is_empty()
            && self.word_lists.is_empty()
            && self.connected_systems.is_empty()
    }

    /// The policies that are not off.
    pub fn active_policies(&self) -> impl Iterator<Item = &PasswordPolicy> {
        self.policies.iter().filter(|policy| policy.mode != PolicyMode::Off)
    }
}

impl RealmConfig {
    /// Whether any policy, even one that is off, needs to know about earlier passwords.
    pub(crate) fn needs_password_records(&self) -> bool {
        let dedicated = self.general.passwords.policies.iter().flat_map(|policy| &policy.rules);
        dedicated.chain(self.policies.iter().flat_map(|policy| &policy.password_rules)).any(
            |rule| match &rule.rule {
                Rule::History(rule) => rule.remembered > 0,
                Rule::Age(rule) => !rule.by_length.is_empty(),
                _ => false,
            },
        )
    }

    /// Whether any rule needs the list of breached passwords.
    #[must_use]
    pub fn refuses_breached(&self) -> bool {
        self.policies.iter().any(|policy| policy.refuses_breached())
            || self.general.passwords.active_policies().any(PasswordPolicy::refuses_breached)
    }

    /// The password policies that are not off, each with its scopes in the domain of a connection. A scope counts for
    /// the whole domain, whichever of its connections it names: a controller knows no connections.
    pub fn password_scopes(
        &self,
        connection: ConnectionId,
    ) -> impl Iterator<Item = (&PasswordPolicy, &PasswordScope)> {
        let all = self.general.passwords.active_policies();
        let scoped = all.flat_map(|policy| policy.scope.iter().map(move |scope| (policy, scope)));
        scoped.filter(move |(_, scope)| self.is_same_domain(scope.connection, connection))
    }

    /// The password policies of a user who belongs to these groups and OUs. If none is enforced, the rules of the
    /// management policy hold.
    #[must_use]
    pub fn password_policies_of(
        &self,
        connection: ConnectionId,
        memberships: &[DistinguishedName],
    ) -> SelectedPolicies<&PasswordPolicy> {
        let scopes = self.password_scopes(connection);
        let matching =
            scopes.filter(|(_, scope)| scope.to_policy_scope().includes(|name| memberships.contains(name)));
        SelectedPolicies::select(matching.map(|(policy, _)| policy), |policy| {
            policy.mode == PolicyMode::Shadow
        })
    }

    /// What the controllers of a domain get. The caller adds the list of breached passwords.
    #[must_use]
    pub fn rule_set(&self, realm: RealmId, domain: &ControllerSettings) -> RuleSet {
        let to_strings = |names: &[DistinguishedName]| names.iter().map(ToString::to_string).collect();
        let dedicated = self.password_scopes(domain.connection).map(|(policy, scope)| {
            to_published_policy(
                policy,
                PolicyScope::Both { ous: to_strings(&scope.ous), groups: to_strings(&scope.groups) },
            )
        });
        let either = |scope: &UserScope| PolicyScope::Either {
            ous: to_strings(&scope.allowed_ous),
            groups: to_strings(&scope.allowed_groups),
            denied_ous: to_strings(&scope.denied_ous),
            denied_groups: to_strings(&scope.denied_groups),
        };
        let from_management = self.policies.iter().flat_map(|policy| {
            let scopes =
                policy.scope.iter().filter(|scope| self.is_same_domain(scope.connection, domain.connection));
            scopes.map(|scope| to_published_policy(&policy.password_policy(), either(scope)))
        });
        let policies: Vec<_> = dedicated.chain(from_management).collect();
        let is_named = |name: &String| {
            let mut rules = policies.iter().flat_map(|policy| &policy.rules);
            rules.any(|rule| matches!(rule, Rule::Dictionary(rule) if rule.lists.contains(name)))
        };
        let mut lists = self.general.passwords.word_lists.clone();
        lists.retain(|name, _| is_named(name));
        RuleSet { on_failure: domain.on_failure, policies, lists, ..empty_rule_set(realm, &domain.container) }
    }
}

/// What controllers get when they are to enforce nothing any more.
#[must_use]
pub fn empty_rule_set(realm: RealmId, container: &DistinguishedName) -> RuleSet {
    RuleSet {
        realm: realm.to_string(),
        container: container.to_string(),
        on_failure: FailureMode::Open,
        policies: Vec::new(),
        lists: WordLists::new(),
        breaches: None,
    }
}

fn to_published_policy(policy: &PasswordPolicy, scope: PolicyScope) -> published::PublishedPolicy {
    let everywhere = policy.rules.iter().filter(|rule| rule.applies_on_controllers());
    let rules = everywhere.map(|rule| rule.rule.clone()).collect();
    published::PublishedPolicy {
        name: policy.name.clone(),
        shadow: policy.mode == PolicyMode::Shadow,
        scope,
        rules,
    }
}

#[cfg(test)]
mod tests;
