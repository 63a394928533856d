//! What administrators do with connected systems: add, change, remove and check them.

use crate::app::App;
use crate::connected_systems::support_warning;
use crate::error::AppError;
use crate::ports::Ports;
use crate::users::{self, UserMatch};
use futures::future::join_all;
use passquorum_domain::config::connected_systems::{ConnectedSystem, SystemTarget};
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::types::ids::PolicyId;

/// Adds a system, or replaces the one with its name. With `policies`, exactly these use it afterwards.
pub fn put(current: &RealmConfig, system: ConnectedSystem, policies: Option<&[PolicyId]>) -> ConfigChange {
    let mut next = current.clone();
    if let Some(policies) = policies {
        assign_to_policies(&mut next, &system.name, policies);
    }
    let systems = &mut next.general.passwords.connected_systems;
    match systems.iter_mut().find(|stored| stored.name == system.name) {
        Some(stored) => *stored = system,
        None => systems.push(system),
    }
    ConfigChange::between(current, next)
}

/// Removes a system, also from the policies that use it.
pub fn remove(current: &RealmConfig, name: &Identifier) -> ConfigChange {
    let mut next = current.clone();
    assign_to_policies(&mut next, name, &[]);
    next.general.passwords.connected_systems.retain(|system| system.name != *name);
    ConfigChange::between(current, next)
}

fn assign_to_policies(config: &mut RealmConfig, name: &Identifier, policies: &[PolicyId]) {
    for policy in &mut config.policies {
        if !policies.contains(&policy.id) {
            policy.connected_systems.retain(|other| other != name);
        } else if !policy.connected_systems.contains(name) {
            policy.connected_systems.push(name.clone());
        }
    }
}

/// The names of the policies that use a system.
pub fn policies_using<'c>(config: &'c RealmConfig, name: &Identifier) -> Vec<&'c str> {
    let policies = config.policies.iter().filter(|policy| policy.connected_systems.contains(name));
    policies.map(|policy| policy.name.as_str()).collect()
}

/// The URL of a service, or the alias of a connection.
pub fn target_name<'c>(config: &'c RealmConfig, system: &'c ConnectedSystem) -> &'c str {
    match &system.target {
        SystemTarget::Ldap(ldap) => {
            config.connection(ldap.connection).map_or("", |connection| &connection.alias)
        }
        SystemTarget::Scim(scim) => scim.url.as_str(),
    }
}

/// Checks a system, and with a name also the account of that user. Both inner results are a sentence.
pub async fn check_connected_system(
    app: &App,
    config: &RealmConfig,
    system: &ConnectedSystem,
    user: Option<&LoginName>,
) -> Result<Result<String, String>, AppError> {
    let Some(name) = user else {
        return Ok(crate::connected_systems::check(app, config, system, None).await);
    };
    Ok(match users::find(&app.ports, config, name).await? {
        UserMatch::One(matches) => {
            crate::connected_systems::check(app, config, system, Some(&*matches.first.record)).await
        }
        UserMatch::NotFound => Err("No user in any domain has this name.".to_owned()),
        UserMatch::Ambiguous => {
            Err("More than one user has this name. Use DOMAIN\\name or the user principal name.".to_owned())
        }
    })
}

/// The preview of an edit must not send a stored token under CAs that are not saved yet.
fn changes_trusted_cas(current: &RealmConfig, system: &ConnectedSystem) -> bool {
    let Some(target) = system.scim() else { return false };
    let mut stored = current.general.passwords.connected_systems.iter().filter_map(ConnectedSystem::scim);
    stored.any(|stored| stored.context() == target.context() && stored.authorities != target.authorities)
}

/// Warns about each new or changed system that excludes nobody, or that may take no passwords.
pub(super) async fn warnings(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let has_no_exclusions = |system: &&ConnectedSystem| match &system.target {
        SystemTarget::Ldap(ldap) => ldap.excluded_groups.is_empty(),
        SystemTarget::Scim(scim) => scim.excluded_groups.is_empty(),
    };
    let systems = next.general.passwords.connected_systems.iter();
    let changed: Vec<_> =
        systems.filter(|system| current.connected_system(&system.name) != Some(system)).collect();
    let lookups: Vec<_> = changed
        .iter()
        .filter(|system| !changes_trusted_cas(current, system))
        .map(|system| support_warning(ports, system))
        .collect();
    let unsupported = join_all(lookups).await;
    let warning = |system: &ConnectedSystem| {
        format!(
            "The connected system {} excludes no group, so its administrators can get a new password too. Exclude their groups.",
            system.name
        )
    };
    changed
        .into_iter()
        .filter(has_no_exclusions)
        .map(warning)
        .chain(unsupported.into_iter().flatten())
        .collect()
}
