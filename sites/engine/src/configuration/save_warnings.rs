//! Warnings of likely mistakes in a change. They prevent no saving and send no alert.

use crate::ports::Ports;
use futures::future::join_all;
use passquorum_domain::config::factors::{AssuranceClaim, OidcIssuer};
use passquorum_domain::config::{DirectoryEndpoint, RealmConfig};
use passquorum_domain::directory::{DirectoryKind, DistinguishedName};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::projections;
use passquorum_factors::passkey::is_public_suffix;

/// The warnings about the next version, in whole sentences. Only newly named objects are looked up in the directory.
pub(super) async fn warnings(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let state = ports.consensus.local_state();
    let current = &with_names_of(current, next);
    let mut messages = current.attribute_size_warnings(next);
    messages.extend(next.policies.iter().filter_map(|policy| notification_warning(current, next, policy)));
    messages.extend(next.policies.iter().filter_map(|policy| helpdesk_reset_warning(current, policy)));
    messages.extend(super::scope_warnings::list_added(
        &state.with_renamed_scopes(current),
        &state.with_renamed_scopes(next),
    ));
    let known = unused_password_policies(current);
    messages.extend(unused_password_policies(next).into_iter().filter(|warning| !known.contains(warning)));
    messages.extend(super::connected_systems::warnings(ports, current, next).await);
    let known = link_warnings(current);
    messages.extend(link_warnings(next).into_iter().filter(|warning| !known.contains(warning)));
    let is_new = |issuer: &&OidcIssuer| current.unassured_issuers().all(|existing| existing != *issuer);
    let unassured =
        next.unassured_issuers().filter(is_new).map(projections::factors::unassured_issuer_finding);
    let providers = next.general.factors.providers.iter();
    let providers = providers.filter(|provider| !current.general.factors.providers.contains(provider));
    messages.extend(
        unassured
            .chain(providers.filter_map(projections::factors::outdated_provider_finding))
            .map(|finding| format!("{} {}", finding.what, finding.remedy)),
    );
    let known = context_warnings(current);
    messages.extend(context_warnings(next).into_iter().filter(|warning| !known.contains(warning)));
    messages.extend(super::notices::list_added(ports, current, next));
    messages.extend(crate::locale::text_review::warnings(&current.general, &next.general));
    messages.extend(super::logo_warnings::list_added(&current.general, &next.general));
    let known = location_warnings(current);
    messages.extend(location_warnings(next).into_iter().filter(|warning| !known.contains(warning)));
    if current.general.inside_networks != next.general.inside_networks
        || next.policies.iter().any(|policy| tightens_location_rules(current, policy))
    {
        messages.extend(super::safeguards::location_advice(next));
    }
    let known = passcode_warnings(current);
    messages.extend(passcode_warnings(next).into_iter().filter(|warning| !known.contains(warning)));
    messages.extend(public_suffix_warning(current, next));
    // A connection that this change adds cannot be opened yet.
    let existing_connections =
        next.connections.iter().filter(|connection| current.connection(connection.id).is_some());
    let lookups = existing_connections
        .map(|connection| super::directory_names::describe_missing(ports, next, connection, Some(current)));
    messages.extend(join_all(lookups).await.into_iter().flatten());
    messages
}

/// Warnings are compared by their words, so a renamed policy would get its old ones again.
fn with_names_of(current: &RealmConfig, next: &RealmConfig) -> RealmConfig {
    let mut renamed = current.clone();
    for policy in &mut renamed.policies {
        if let Some(later) = next.policy(policy.id) {
            policy.name.clone_from(&later.name);
        }
    }
    renamed
}

/// A policy's own rules hold only for users who have no password policy.
pub(super) fn unused_rule_notes(current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let note = |policy: &ManagementPolicy| {
        current.policy(policy.id).filter(|old| old.password_rules != policy.password_rules)?;
        let covering =
            policy.scope.iter().map(|scope| next.password_policies_of(scope.connection, &[]).enforced);
        let name = &covering.collect::<Option<Vec<_>>>()?.pop()?.name;
        Some(format!(
            "The password rules of the policy {} affect nobody, because the password policy {name} applies to its users. Change that one.",
            policy.name
        ))
    };
    next.policies.iter().filter_map(note).collect()
}

fn unused_password_policies(config: &RealmConfig) -> Vec<String> {
    let policies = config.general.passwords.active_policies().filter(|policy| config.is_overridden(policy));
    policies
        .map(|policy| {
            format!(
                "The password policy {} reaches no user, because earlier policies apply to all of its users. Move it up.",
                policy.name
            )
        })
        .collect()
}

fn context_warnings(config: &RealmConfig) -> Vec<String> {
    let issuers = config.general.factors.issuers.iter();
    issuers
        .filter(|issuer| issuer.assurance_claim == AssuranceClaim::Acrs && !issuer.assurance_values.is_empty())
        .map(|issuer| {
            format!(
                "The identity provider {} relies on {} in acrs. Entra ID also issues a context that no policy guards. Make sure that a Conditional Access policy demands MFA for it, is turned on and excludes no user.",
                issuer.name.as_str(),
                issuer.assurance_values.join(" or ")
            )
        })
        .collect()
}

fn tightens_location_rules(current: &RealmConfig, policy: &ManagementPolicy) -> bool {
    let after = &policy.safeguards;
    let Some(before) = current.policy(policy.id).map(|policy| &policy.safeguards) else {
        return after.has_location_rules();
    };
    after.outside_methods > before.outside_methods
        || (after.registration_inside_only && !before.registration_inside_only)
        || !after.inside_only_tasks.is_subset(&before.inside_only_tasks)
}

fn location_warnings(config: &RealmConfig) -> Vec<String> {
    let mut messages = Vec::new();
    for policy in &config.policies {
        let closed = policy.workflows.iter().filter(|workflow| {
            workflow.enabled
                && policy.safeguards.allows_task(workflow.kind, Location::Outside)
                && !policy.is_open(workflow, Location::Outside)
        });
        messages.extend(closed.map(|workflow| {
            let reason = if policy.allows_tasks_of(workflow, Location::Outside) {
                "the workflow has its own list of methods for a reset or unlock. To make it available, use the activity “Authenticate with the policy's methods”"
            } else {
                "one of its steps performs a task that the policy allows only on the company network"
            };
            format!(
                "The workflow {} of the policy {} is unavailable outside the company network, because {reason}.",
                workflow.display_name(),
                policy.name
            )
        }));
    }
    messages
}

/// Only Microsoft's directories show whether users can change their own address.
fn passcode_warnings(config: &RealmConfig) -> Vec<String> {
    let mut messages = Vec::new();
    for policy in config.policies.iter().filter(|policy| policy.safeguards.send_passcodes) {
        let connections = policy.scope.iter().filter_map(|scope| config.connection(scope.connection));
        let affected = connections.filter(|connection| {
            !matches!(connection.kind(), DirectoryKind::ActiveDirectory | DirectoryKind::AdLds)
        });
        messages.extend(affected.map(|connection| {
            format!(
                "No user of {} can receive a temporary access code from the helpdesk until they have registered a private address. Make sure that a workflow of the policy {} asks for one, or leave send_passcodes off.",
                connection.alias, policy.name
            )
        }));
    }
    messages
}

fn link_warnings(config: &RealmConfig) -> Vec<String> {
    let mut messages = Vec::new();
    for policy in config.policies.iter().filter(|policy| policy.first_password.enabled) {
        let connections = policy.scope.iter().filter_map(|scope| config.connection(scope.connection));
        messages.extend(connections.filter(|connection| !connection.kind().is_windows_domain()).map(|connection| {
            format!(
                "The policy {} sends no links for a first password to users of {}: only Active Directory shows that an account is unused. Give them a temporary access code.",
                policy.name, connection.alias
            )
        }));
    }
    messages
}

fn notification_warning(
    current: &RealmConfig,
    next: &RealmConfig,
    policy: &ManagementPolicy,
) -> Option<String> {
    let before = current.policy(policy.id);
    let is_blocked = |config: &RealmConfig, policy: &ManagementPolicy| {
        let reset_notices =
            policy.workflow(WorkflowKind::ForgotPassword).and_then(|workflow| workflow.notices);
        let notifies = policy.notices.user || reset_notices.is_some_and(|notices| notices.user);
        policy.safeguards.require_notification && (config.general.email.is_none() || !notifies)
    };
    (is_blocked(next, policy) && !before.is_some_and(|before| is_blocked(current, before))).then(|| {
        format!(
            "The policy {} resets no password until users can be notified. Add a mail server, and keep Notify the user on.",
            policy.name
        )
    })
}

/// Warns of the ways in which operators still, or again, get a user a new password.
fn helpdesk_reset_warning(current: &RealmConfig, policy: &ManagementPolicy) -> Option<String> {
    let was_allowed = current.policy(policy.id)?.helpdesk.tasks.contains(&HelpdeskTask::ResetPassword);
    let (name, tasks) = (&policy.name, &policy.helpdesk.tasks);
    match (was_allowed, tasks.contains(&HelpdeskTask::ResetPassword)) {
        (true, false) if tasks.contains(&HelpdeskTask::AssignPasscode) && policy.accepts_passcodes() => {
            Some(format!(
                "Operators can still assign a temporary access code in the policy {name}, which can lead to a new password. To prevent that, turn that action off too."
            ))
        }
        _ => None,
    }
}

/// Whether a scope holds every user of its domain: it allows Domain Users, the domain or the search base.
pub fn covers_all_users(config: &RealmConfig, scope: &UserScope) -> bool {
    let has_prefix =
        |name: &DistinguishedName, prefix: &str| name.as_str().to_lowercase().starts_with(prefix);
    let contains_all = |ou: &DistinguishedName| match config
        .connection(scope.connection)
        .map(|connection| &connection.endpoint)
    {
        Some(DirectoryEndpoint::Ldaps(ldaps)) => ldaps.base.is_within(ou),
        _ => has_prefix(ou, "dc="),
    };
    let has_all = scope.allowed_groups.iter().any(|group| has_prefix(group, "cn=domain users,"));
    scope.denied_groups.is_empty()
        && scope.denied_ous.is_empty()
        && (has_all || scope.allowed_ous.iter().any(contains_all))
}

fn public_suffix_warning(current: &RealmConfig, next: &RealmConfig) -> Option<String> {
    let [before, domain] = [current, next].map(|config| config.general.factors.shared_passkey_domain());
    let domain = domain.filter(|domain| Some(domain) != before.as_ref() && is_public_suffix(domain))?;
    Some(format!(
        "Browsers refuse passkeys for {domain}, which is a public suffix. Put the sites into one domain of your own."
    ))
}
