//! Warnings that do not prevent saving a configuration: names that do not exist in the directory, a profile
//! attribute that is too small, policies that serve no user, passkeys that stop working, issuers that may take only
//! the domain password, resets that a policy begins to refuse, weaker ways in, and parts that were already unusable.

use crate::ports::Ports;
use futures::future::join_all;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::config::factors::OidcIssuer;
use passquorum_domain::config::{DirectoryEndpoint, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::projections;
use passquorum_domain::types::ids::PolicyId;
use passquorum_factors::passkey::is_public_suffix;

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
    told.extend(weaker_ways(ports, present, next));
    told.extend(super::password_warnings::of(present, next));
    told.extend(super::connected_systems::warnings(present, next));
    told.extend(useless_passkeys(ports, present, next).await);
    let is_new = |issuer: &&OidcIssuer| present.unassured_issuers().all(|known| known != *issuer);
    let unassured = next.unassured_issuers().filter(is_new).map(projections::factors::unassured);
    let providers = next.general.factors.providers.iter();
    let providers = providers.filter(|provider| !present.general.factors.providers.contains(provider));
    told.extend(
        unassured
            .chain(providers.filter_map(projections::factors::outdated))
            .map(|finding| format!("{} {}", finding.what, finding.remedy)),
    );
    told.extend(super::notices::list_added(ports, present, next));
    told.extend(public_suffix(present, next));
    // A connection that this change adds cannot be opened yet.
    let open = next.connections.iter().filter(|connection| present.connection(connection.id).is_some());
    let looked =
        open.map(|connection| super::directory_names::missing(ports, next, connection, Some(present)));
    told.extend(join_all(looked).await.into_iter().flatten());
    told.extend(
        next.unusable_parts()
            .into_iter()
            .map(|problem| format!("{problem}. This was already so and does not change.")),
    );
    told
}

/// Warns when some user's weakest way in gets weaker.
pub fn weaker_ways(ports: &Ports, present: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let level = ports.consensus.local().level();
    super::attack_paths::review::warnings(present, next, level, ports.now())
}

/// Warns when a policy begins to refuse resets that it allowed.
fn about_methods(present: &RealmConfig, next: &RealmConfig, policy: &ManagementPolicy) -> Vec<String> {
    let mut told = Vec::new();
    let before = present.policy(policy.id);
    if before.is_some_and(ManagementPolicy::uses_questions) && !policy.uses_questions() {
        told.push(format!(
            "Users of the policy {} who have only security questions can no longer reset their password, and need a passcode. To give them time, set a date until which questions still work.",
            policy.name
        ));
    }
    let is_blocked = |config: &RealmConfig, policy: &ManagementPolicy| {
        let of_reset = policy.workflow(WorkflowKind::ForgotPassword).and_then(|workflow| workflow.notices);
        let notifies = policy.notices.user || of_reset.is_some_and(|notices| notices.user);
        policy.safeguards.require_notification && (config.general.mail.is_none() || !notifies)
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

fn public_suffix(present: &RealmConfig, next: &RealmConfig) -> Option<String> {
    let [before, domain] = [present, next].map(|config| config.general.factors.shared_passkey_domain());
    let domain = domain.filter(|domain| Some(domain) != before.as_ref() && is_public_suffix(domain))?;
    Some(format!(
        "Browsers refuse passkeys for {domain}, which is a public suffix. Put the sites into one domain of your own."
    ))
}

fn serves_nobody_anew(present: &RealmConfig, policy: &ManagementPolicy) -> bool {
    !policy.allows_anybody() && present.policy(policy.id).is_none_or(ManagementPolicy::allows_anybody)
}
