//! Finds the policies whose users' new passwords reach the accounts of another policy, because its directory is a connected system.

use super::routing::is_same_directory;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::connected_systems::{LdapTarget, SystemTarget};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::scope::UserScope;

/// It follows chains: an attacker who has set a password can change it again, for the systems of that account.
pub(super) fn source_policies<'c>(
    config: &'c RealmConfig,
    policy: &ManagementPolicy,
) -> Vec<&'c ManagementPolicy> {
    let mut sources: Vec<_> =
        config.policies.iter().filter(|source| delivers_to(config, source, policy)).collect();
    let mut index = 0;
    while let Some(&reached) = sources.get(index) {
        for source in &config.policies {
            let is_known = source.id == policy.id || sources.iter().any(|known| known.id == source.id);
            if !is_known && delivers_to(config, source, reached) {
                sources.push(source);
            }
        }
        index += 1;
    }
    sources
}

fn delivers_to(config: &RealmConfig, source: &ManagementPolicy, policy: &ManagementPolicy) -> bool {
    let mut systems =
        source.scope.iter().flat_map(|scope| config.connected_systems_of(source, scope.connection));
    systems.any(|system| match &system.target {
        SystemTarget::Ldap(target) => policy.scope.iter().any(|scope| {
            is_same_directory(config, target.connection, scope.connection) && !excludes_all(target, scope)
        }),
        SystemTarget::Scim(_) => false,
    })
}

fn excludes_all(target: &LdapTarget, scope: &UserScope) -> bool {
    scope.allowed_ous.is_empty()
        && scope
            .allowed_groups
            .iter()
            .all(|group| target.excluded_groups.iter().any(|excluded| excluded.is_same(group)))
}
