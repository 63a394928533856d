//! Warnings that do not prevent saving a configuration: names that do not exist in the directory, a profile
//! attribute that is too small, policies that serve no user, passkeys that stop working, issuers that may take only
//! the domain password, resets that a policy begins to refuse, weaker ways in, and parts that were already unusable.

use super::safeguards::always_needs_approval;
use crate::ports::Ports;
use futures::future::join_all;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::config::factors::{AssuranceClaim, OidcIssuer};
use passquorum_domain::config::{DirectoryEndpoint, RealmConfig};
use passquorum_domain::directory::{DirectoryKind, DistinguishedName};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::projections;
use passquorum_domain::types::ids::PolicyId;
use passquorum_factors::passkey::is_public_suffix;

/// The warnings about the next version, in whole sentences. Only newly named objects are looked up in the directory.
pub async fn warnings(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let state = ports.consensus.local_state();
    let mut messages = current.attribute_size_warnings(next);
    messages.extend(next.policies.iter().filter(|policy| has_newly_empty_scope(current, policy)).map(
        |policy| format!("The policy {} serves no user, because it allows no group and no OU.", policy.name),
    ));
    messages.extend(next.policies.iter().filter(|policy| shadowing_policy(current, policy.id).is_none()).filter_map(|policy| {
        let earlier = shadowing_policy(next, policy.id)?;
        Some(format!(
            "The policy {} would serve no user, because the earlier policy {} serves all of its users. Put it before that policy.",
            policy.name, earlier.name
        ))
    }));
    messages.extend(next.policies.iter().flat_map(|policy| method_warnings(current, next, policy)));
    let known = overlap_warnings(current);
    messages.extend(overlap_warnings(next).into_iter().filter(|warning| !known.contains(warning)));
    messages.extend(next.policies.iter().filter_map(|policy| helpdesk_reset_warning(current, policy)));
    messages.extend(attack_path_warnings(ports, current, next));
    messages.extend(approval_warnings(current, next));
    messages.extend(kerberos_warnings(current, next));
    messages.extend(super::scope_warnings::list_added(
        &state.with_renamed_scopes(current),
        &state.with_renamed_scopes(next),
    ));
    messages.extend(super::password_warnings::list_added(current, next));
    messages.extend(super::connected_systems::warnings(ports, current, next).await);
    let known = link_warnings(current);
    messages.extend(link_warnings(next).into_iter().filter(|warning| !known.contains(warning)));
    messages.extend(passkey_domain_warning(ports, current, next).await);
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

/// Warns when some user's weakest way in gets weaker.
pub fn attack_path_warnings(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let state = ports.consensus.local_state();
    let [current, next] = [current, next].map(|config| state.with_renamed_scopes(config));
    super::attack_paths::review::warnings(&current, &next, state.level(), ports.now())
}

pub(super) fn approval_warnings(current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    next.policies
        .iter()
        .filter(|policy| {
            current.policy(policy.id).is_some_and(always_needs_approval) && !always_needs_approval(policy)
        })
        .map(|policy| format!("The policy {} no longer requires approval for every reset.", policy.name))
        .collect()
}

fn kerberos_warnings(current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let existing = &current.general.factors.staff.kerberos;
    let domains = next.general.factors.staff.kerberos.iter();
    domains
        .filter(|domain| existing.iter().all(|other| other.connection != domain.connection))
        .filter_map(|domain| next.connection(domain.connection))
        .map(|connection| {
            format!(
                "With the SPN for Kerberos, any user of {} can request a ticket and guess the service account's password offline. Make sure that it has at least 32 random characters.",
                connection.alias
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
                "the workflow has its own list of methods for a reset. To make it available, use the activity “Authenticate with the policy's methods”"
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

/// Warns when a policy begins to refuse resets that it allowed.
fn method_warnings(current: &RealmConfig, next: &RealmConfig, policy: &ManagementPolicy) -> Vec<String> {
    let mut messages = Vec::new();
    let before = current.policy(policy.id);
    if before.is_some_and(ManagementPolicy::uses_questions) && !policy.uses_questions() {
        messages.push(format!(
            "Users of the policy {} who have only security questions can no longer reset their password, and need a temporary access code. To give them time, set a date until which questions still work.",
            policy.name
        ));
    }
    if policy.uses_questions()
        && policy.requires_more(Location::Outside)
        && before.is_some_and(|before| !before.requires_more(Location::Outside))
    {
        messages.push(format!(
            "Users of the policy {} who have only security questions can no longer reset from outside the company network. Ask them to register more methods.",
            policy.name
        ));
    }
    let is_blocked = |config: &RealmConfig, policy: &ManagementPolicy| {
        let reset_notices =
            policy.workflow(WorkflowKind::ForgotPassword).and_then(|workflow| workflow.notices);
        let notifies = policy.notices.user || reset_notices.is_some_and(|notices| notices.user);
        policy.safeguards.require_notification && (config.general.email.is_none() || !notifies)
    };
    if is_blocked(next, policy) && !before.is_some_and(|before| is_blocked(current, before)) {
        messages.push(format!(
            "The policy {} resets no password until users can be notified. Add a mail server, and keep Notify the user on.",
            policy.name
        ));
    }
    messages
}

/// Warns of the ways in which operators still, or again, get a user a new password.
fn helpdesk_reset_warning(current: &RealmConfig, policy: &ManagementPolicy) -> Option<String> {
    let was_allowed = current.policy(policy.id)?.helpdesk.tasks.contains(&HelpdeskTask::ResetPassword);
    let (name, tasks) = (&policy.name, &policy.helpdesk.tasks);
    match (was_allowed, tasks.contains(&HelpdeskTask::ResetPassword)) {
        (false, true) if policy.safeguards.objection_link => Some(format!(
            "This allows operators to set new passwords in the policy {name}, so that they can secure an account after a “This was not me” report. The policy forbids that today."
        )),
        (true, false) if tasks.contains(&HelpdeskTask::AssignPasscode) && policy.accepts_passcodes() => {
            Some(format!(
                "Operators can still assign a temporary access code in the policy {name}, which can lead to a new password. To prevent that, turn that action off too."
            ))
        }
        _ => None,
    }
}

/// Names the groups and OUs whose users an earlier policy keeps, unless it keeps all users of the later one.
fn overlap_warnings(config: &RealmConfig) -> Vec<String> {
    let mut messages = Vec::new();
    for policy in config.policies.iter().filter(|policy| shadowing_policy(config, policy.id).is_none()) {
        for earlier in config.policies.iter().take_while(|earlier| earlier.id != policy.id) {
            for outer in &earlier.scope {
                let scopes = policy.scope.iter().filter(|scope| scope.connection == outer.connection);
                messages.extend(scopes.flat_map(|scope| kept_names(config, outer, scope)).map(|name| {
                    format!(
                        "The earlier policy {} still applies to the users of {name}, except any that it denies. To change that, move the policy {} above it.",
                        earlier.name, policy.name
                    )
                }));
            }
        }
    }
    messages
}

fn kept_names<'s>(
    config: &RealmConfig,
    earlier: &UserScope,
    later: &'s UserScope,
) -> Vec<&'s DistinguishedName> {
    let allowed = UserScope { denied_groups: Vec::new(), denied_ous: Vec::new(), ..earlier.clone() };
    let has_all = covers_all_users(config, &allowed);
    let groups = later.allowed_groups.iter().filter(|group| {
        let is_in = |names: &[DistinguishedName]| names.iter().any(|name| group.is_same(name));
        (has_all || is_in(&earlier.allowed_groups)) && !is_in(&earlier.denied_groups)
    });
    let ous = later.allowed_ous.iter().filter(|ou| {
        let is_in = |names: &[DistinguishedName]| names.iter().any(|name| ou.is_within(name));
        (has_all || is_in(&earlier.allowed_ous)) && !is_in(&earlier.denied_ous)
    });
    groups.chain(ous).collect()
}

/// The earlier policy that serves all users of this one, as far as the names in their scopes show it.
fn shadowing_policy(config: &RealmConfig, id: PolicyId) -> Option<&ManagementPolicy> {
    let policy = config.policy(id).filter(|policy| policy.has_allowed_scope())?;
    let covers = |outer: &UserScope, scope: &UserScope| {
        let outer = &super::scope_warnings::without_shared_denials(outer, scope);
        let has_group =
            |group: &DistinguishedName| outer.allowed_groups.iter().any(|allowed| allowed.is_same(group));
        let has_ou = |ou: &DistinguishedName| outer.allowed_ous.iter().any(|allowed| ou.is_within(allowed));
        let has_all = scope.allowed_groups.iter().all(has_group) && scope.allowed_ous.iter().all(has_ou);
        outer.connection == scope.connection
            && (covers_all_users(config, outer) || (has_no_denials(outer) && has_all))
    };
    let mut earlier = config.policies.iter().take_while(|earlier| earlier.id != id);
    earlier.find(|earlier| {
        policy.scope.iter().all(|scope| earlier.scope.iter().any(|outer| covers(outer, scope)))
    })
}

fn has_no_denials(scope: &UserScope) -> bool {
    scope.denied_groups.is_empty() && scope.denied_ous.is_empty()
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
    has_no_denials(scope) && (has_all || scope.allowed_ous.iter().any(contains_all))
}

/// A passkey works only in the domain for which it was made.
async fn passkey_domain_warning(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Option<String> {
    let domain = current.general.factors.relying_party_id()?;
    if next.general.factors.relying_party_id().as_ref() == Some(&domain) {
        return None;
    }
    let state = ports.current_state().await.ok()?;
    let count =
        state.all_credentials().filter(|(_, credential)| credential.kind == CredentialKind::Passkey).count();
    (count > 0).then(|| {
        format!("The passkey domain is no longer {domain}, so all registered passkeys stop working. Registered: {count}.")
    })
}

fn public_suffix_warning(current: &RealmConfig, next: &RealmConfig) -> Option<String> {
    let [before, domain] = [current, next].map(|config| config.general.factors.shared_passkey_domain());
    let domain = domain.filter(|domain| Some(domain) != before.as_ref() && is_public_suffix(domain))?;
    Some(format!(
        "Browsers refuse passkeys for {domain}, which is a public suffix. Put the sites into one domain of your own."
    ))
}

fn has_newly_empty_scope(current: &RealmConfig, policy: &ManagementPolicy) -> bool {
    !policy.has_allowed_scope() && current.policy(policy.id).is_none_or(ManagementPolicy::has_allowed_scope)
}
