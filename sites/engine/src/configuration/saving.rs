//! Warnings that do not prevent saving a configuration: groups and OUs that do not exist in the directory, a profile
//! attribute that is too small, policies that serve no user, passkeys that stop working, issuers that may take only
//! the domain password, resets that a policy begins to refuse, weaker ways in, and parts that were already unusable.

use crate::ports::Ports;
use futures::future::join_all;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::config::factors::Issuer;
use passquorum_domain::config::{DirectoryEndpoint, DomainConnection, NamedObject, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::projections;
use passquorum_domain::types::ids::{ConnectionId, PolicyId};
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::timeout;

/// How long saving waits for the directory at most.
const LOOKING: Duration = Duration::from_secs(5);

/// The warnings about the next version, in whole sentences. Only newly named objects are looked up in the directory.
pub async fn warnings(ports: &Ports, present: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let mut told = present.small_attributes(next);
    told.extend(next.policies.iter().filter(|policy| serves_nobody_anew(present, policy)).map(|policy| {
        format!("The policy {} serves no user, because it allows no group and no OU.", policy.name)
    }));
    told.extend(next.policies.iter().filter(|policy| hidden_by(present, policy.id).is_none()).filter_map(|policy| {
        let earlier = hidden_by(next, policy.id)?;
        Some(format!(
            "The policy {} would serve no user, because the earlier policy {} serves all of its users. Put it before that policy.",
            policy.name, earlier.name
        ))
    }));
    told.extend(next.policies.iter().flat_map(|policy| about_methods(present, next, policy)));
    told.extend(super::ways_in::weakened(present, next, ports.now()));
    told.extend(super::password_warnings::of(present, next));
    told.extend(useless_passkeys(ports, present, next).await);
    let is_new = |issuer: &&Issuer| present.unassured_issuers().all(|known| known != *issuer);
    let unassured = next.unassured_issuers().filter(is_new).map(projections::factors::unassured);
    told.extend(unassured.map(|finding| format!("{} {}", finding.what, finding.remedy)));
    let known: BTreeSet<_> = present.named_objects().iter().map(identity).collect();
    let objects = next.named_objects();
    let added: Vec<_> = objects.iter().filter(|object| !known.contains(&identity(object))).collect();
    let looked = next.connections.iter().map(|connection| {
        let named = added.iter().filter(|object| object.connection == connection.id).copied().collect();
        // A connection that this change adds cannot be opened yet.
        let is_open = present.connection(connection.id).is_some();
        async move { if is_open { about(ports, connection, named).await } else { Vec::new() } }
    });
    told.extend(join_all(looked).await.into_iter().flatten());
    told.extend(
        next.unusable_parts()
            .into_iter()
            .map(|problem| format!("{problem}. This was already so and does not change.")),
    );
    told
}

/// Warns when a policy begins to refuse resets that it allowed.
fn about_methods(present: &RealmConfig, next: &RealmConfig, policy: &ManagementPolicy) -> Vec<String> {
    let (mut told, before) = (Vec::new(), present.policy(policy.id));
    if before.is_some_and(ManagementPolicy::uses_questions) && !policy.uses_questions() {
        told.push(format!(
            "Users of the policy {} who have only security questions can no longer reset their password, and need a passcode. To give them time, set a date until which questions still work.",
            policy.name
        ));
    }
    let is_blocked = |config: &RealmConfig, policy: &ManagementPolicy| {
        policy.safeguards.require_notification && (config.general.mail.is_none() || !policy.notices.user)
    };
    if is_blocked(next, policy) && !before.is_some_and(|before| is_blocked(present, before)) {
        told.push(format!(
            "The policy {} resets no password until users can be notified. Add a mail server, and keep Notify the user on.",
            policy.name
        ));
    }
    told
}

/// The earlier policy that serves all users of this one, as far as the names in their scopes show it.
fn hidden_by(config: &RealmConfig, id: PolicyId) -> Option<&ManagementPolicy> {
    let policy = config.policy(id).filter(|policy| policy.allows_anybody())?;
    let covers = |wide: &UserScope, scope: &UserScope| {
        let has_group = |group: &DistinguishedName| wide.allowed_groups.iter().any(|one| one.is_same(group));
        let has_ou = |ou: &DistinguishedName| wide.allowed_ous.iter().any(|one| ou.is_within(one));
        let has_all = scope.allowed_groups.iter().all(has_group) && scope.allowed_ous.iter().all(has_ou);
        wide.connection == scope.connection
            && (is_everybody(config, wide) || (denies_nobody(wide) && has_all))
    };
    let mut earlier = config.policies.iter().take_while(|earlier| earlier.id != id);
    earlier
        .find(|earlier| policy.scope.iter().all(|scope| earlier.scope.iter().any(|wide| covers(wide, scope))))
}

fn denies_nobody(scope: &UserScope) -> bool {
    scope.denied_groups.is_empty() && scope.denied_ous.is_empty()
}

/// Whether a scope holds every user of its domain: it allows Domain Users, the domain or the search base.
pub fn is_everybody(config: &RealmConfig, scope: &UserScope) -> bool {
    let begins = |name: &DistinguishedName, start: &str| name.as_str().to_lowercase().starts_with(start);
    let holds_all =
        |ou: &DistinguishedName| match config.connection(scope.connection).map(|one| &one.endpoint) {
            Some(DirectoryEndpoint::Ldaps(ldaps)) => ldaps.base.is_within(ou),
            _ => begins(ou, "dc="),
        };
    let has_all = scope.allowed_groups.iter().any(|group| begins(group, "cn=domain users,"));
    denies_nobody(scope) && (has_all || scope.allowed_ous.iter().any(holds_all))
}

/// A passkey works only in the domain for which it was made.
async fn useless_passkeys(ports: &Ports, present: &RealmConfig, next: &RealmConfig) -> Option<String> {
    let domain = present.general.factors.relying_party()?;
    if next.general.factors.relying_party().as_ref() == Some(&domain) {
        return None;
    }
    let state = ports.current().await.ok()?;
    let count = state.all_credentials().filter(|(_, one)| one.kind == CredentialKind::Passkey).count();
    (count > 0).then(|| {
        format!("The passkey domain is no longer {domain}, so all registered passkeys stop working. Registered: {count}.")
    })
}

/// The key that identifies a group or OU across versions.
fn identity(object: &NamedObject<'_>) -> (ConnectionId, String) {
    (object.connection, object.name.to_string())
}

fn serves_nobody_anew(present: &RealmConfig, policy: &ManagementPolicy) -> bool {
    !policy.allows_anybody() && present.policy(policy.id).is_none_or(ManagementPolicy::allows_anybody)
}

/// The warnings about the named groups and OUs of one domain.
async fn about(ports: &Ports, connection: &DomainConnection, named: Vec<&NamedObject<'_>>) -> Vec<String> {
    if named.is_empty() {
        return Vec::new();
    }
    let alias = &connection.alias;
    let names: BTreeSet<_> = named.iter().map(|object| object.name.clone()).collect();
    let names: Vec<DistinguishedName> = names.into_iter().collect();
    let ask = async { ports.directories.open(connection.id).await?.missing(&names).await };
    let gone = match timeout(LOOKING, ask).await {
        Ok(Ok(gone)) => gone,
        Ok(Err(error)) => {
            return vec![format!(
                "The service could not check whether the groups and OUs exist in {alias}: {error}."
            )];
        }
        Err(_) => {
            return vec![format!(
                "The service could not check whether the groups and OUs exist in {alias}: the domain took too long to answer."
            )];
        }
    };
    let said = named.into_iter().filter_map(|object| {
        let NamedObject { name, whose, is_group, .. } = object;
        if gone.contains(name) {
            let sort = if *is_group { "group" } else { "OU" };
            return Some(format!("{alias} has no {sort} {name}, which {whose} uses."));
        }
        let is_outside = !is_group && !is_searched(connection, name);
        is_outside.then(|| format!("{name}, which {whose} uses, is not below the search base of {alias}, so no users are found there."))
    });
    said.collect()
}

fn is_searched(connection: &DomainConnection, container: &DistinguishedName) -> bool {
    match &connection.endpoint {
        DirectoryEndpoint::Ldaps(ldaps) => {
            container.is_within(&ldaps.base) || ldaps.base.is_within(container)
        }
        DirectoryEndpoint::Embedded => true,
    }
}
