//! Warnings about limits of one policy that another policy or a role undoes.

use super::merged_warnings::MergedWarnings;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::types::ids::PolicyId;
use std::collections::BTreeSet;

const MAY_SERVE: &str = "Other policies may serve the users of a group or OU that one policy denies. To keep them out, deny them in each";
const HELPS_ALL: &str = "A policy's operators also help users of other policies. To limit them, remove their group on the page Roles";

pub(super) fn list_added(current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let mut warnings = MergedWarnings::default();
    for (sentence, name, _) in list(next).difference(&list(current)) {
        warnings.add(sentence, name.as_str());
    }
    warnings.into_sentences()
}

fn list(config: &RealmConfig) -> BTreeSet<(&'static str, &DistinguishedName, PolicyId)> {
    let mut warnings = BTreeSet::new();
    for policy in &config.policies {
        for scope in policy.scope.iter().filter(|scope| scope.allows_any()) {
            warnings
                .extend(missing_denials(config, scope).into_iter().map(|name| (MAY_SERVE, name, policy.id)));
        }
        let realm_wide = policy.helpdesk.groups.iter().filter(|role| {
            config
                .helpdesk
                .iter()
                .any(|other| other.connection == role.connection && other.group.is_same(&role.group))
        });
        warnings.extend(realm_wide.map(|role| (HELPS_ALL, &role.group, policy.id)));
    }
    warnings
}

/// What other policies deny and this scope may admit. A name that some policy allows is meant to be served.
fn missing_denials<'c>(config: &'c RealmConfig, scope: &UserScope) -> Vec<&'c DistinguishedName> {
    let scopes = config.policies.iter().flat_map(|policy| &policy.scope);
    let scopes: Vec<_> =
        scopes.filter(|other| other.connection == scope.connection && other.allows_any()).collect();
    let is_allowed = |name: &DistinguishedName| {
        let mut names = scopes.iter().flat_map(|other| other.allowed_groups.iter().chain(&other.allowed_ous));
        names.any(|allowed| allowed.is_same(name))
    };
    let may_overlap = |ou: &DistinguishedName| {
        !scope.allowed_groups.is_empty()
            || scope.allowed_ous.iter().any(|allowed| allowed.is_within(ou) || ou.is_within(allowed))
    };
    let mut missing = Vec::new();
    for other in &scopes {
        missing.extend(other.denied_groups.iter().filter(|group| !denies_group(scope, group)));
        missing.extend(other.denied_ous.iter().filter(|ou| may_overlap(ou) && !denies_ou(scope, ou)));
    }
    missing.retain(|name| !is_allowed(name));
    missing
}

fn denies_group(scope: &UserScope, group: &DistinguishedName) -> bool {
    scope.denied_groups.iter().any(|denied| denied.is_same(group))
}

fn denies_ou(scope: &UserScope, ou: &DistinguishedName) -> bool {
    scope.denied_ous.iter().any(|denied| ou.is_within(denied))
}
