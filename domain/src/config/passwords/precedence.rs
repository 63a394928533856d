//! What the order of password policies means, as far as the names in their scopes show it.

use crate::config::RealmConfig;
use crate::policy::password_policy::{PasswordPolicy, PasswordScope, PolicyMode};
use crate::types::ids::ConnectionId;

impl RealmConfig {
    /// The rules of a user in this domain whom no password policy names by group or OU.
    #[must_use]
    pub fn general_password_policy(&self, connection: ConnectionId) -> Option<PasswordPolicy> {
        let dedicated = self.password_policies_of(connection, &[]).enforced.cloned();
        // Policies for few users come first, so the last one is the most general.
        dedicated.or_else(|| self.management_password_policies(connection).last())
    }

    /// Whether earlier password policies are for all users of this one. It may be a management policy's own.
    #[must_use]
    pub fn is_overridden(&self, policy: &PasswordPolicy) -> bool {
        let scopes = self.scopes_of(policy);
        let is_covered = |scope: &PasswordScope| {
            let mut earlier =
                self.enforced_scopes(scope.connection).take_while(|(candidate, _)| candidate.id != policy.id);
            earlier.any(|(_, outer)| covers(outer, scope))
        };
        policy.mode != PolicyMode::Off && !scopes.is_empty() && scopes.iter().all(is_covered)
    }

    /// The policies that come after this one and may have users in common with it.
    #[must_use]
    pub fn policies_displaced_by(&self, policy: &PasswordPolicy) -> Vec<PasswordPolicy> {
        let mut displaced: Vec<PasswordPolicy> = Vec::new();
        for connection in policy.scope.iter().map(|scope| scope.connection) {
            let later =
                self.enforced_scopes(connection).skip_while(|(candidate, _)| candidate.id != policy.id);
            for other in later
                .map(|(candidate, _)| candidate.clone())
                .chain(self.management_password_policies(connection))
            {
                if other.id != policy.id && displaced.iter().all(|existing| existing.id != other.id) {
                    displaced.push(other);
                }
            }
        }
        displaced
    }

    fn enforced_scopes(
        &self,
        connection: ConnectionId,
    ) -> impl Iterator<Item = (&PasswordPolicy, &PasswordScope)> {
        self.password_scopes(connection).filter(|(policy, _)| policy.mode == PolicyMode::On)
    }

    fn management_password_policies(&self, connection: ConnectionId) -> impl Iterator<Item = PasswordPolicy> {
        let policies = self.policies.iter().filter(move |policy| {
            policy.scope.iter().any(|scope| self.is_same_domain(scope.connection, connection))
        });
        policies.map(|policy| policy.password_policy())
    }

    /// A management policy serves the union of its groups and OUs, so each of them is a scope.
    fn scopes_of(&self, policy: &PasswordPolicy) -> Vec<PasswordScope> {
        let Some(management_policy) = self.policy(policy.id) else { return policy.scope.clone() };
        let mut scopes = Vec::new();
        for scope in &management_policy.scope {
            let new_scope = |ous, groups| PasswordScope { connection: scope.connection, ous, groups };
            scopes.extend(scope.allowed_ous.iter().map(|ou| new_scope(vec![ou.clone()], Vec::new())));
            scopes
                .extend(scope.allowed_groups.iter().map(|group| new_scope(Vec::new(), vec![group.clone()])));
        }
        scopes
    }
}

fn covers(outer: &PasswordScope, scope: &PasswordScope) -> bool {
    let has_ous = !scope.ous.is_empty()
        && scope.ous.iter().all(|ou| outer.ous.iter().any(|candidate| ou.is_within(candidate)));
    let has_groups = !scope.groups.is_empty()
        && scope.groups.iter().all(|group| outer.groups.iter().any(|candidate| candidate.is_same(group)));
    (outer.ous.is_empty() || has_ous) && (outer.groups.is_empty() || has_groups)
}
