//! Looks up what a configuration names in a domain: its search base, groups, OUs, containers and attributes.

use super::tracking::is_bind_refused;
use crate::ports::Ports;
use crate::users::missing_groups::{adopt_command, rename_remedy};
use crate::users::{objects, unique_names};
use passquorum_domain::config::factors::ProviderParameter;
use passquorum_domain::config::{
    ConfigProblem, DirectoryEndpoint, DomainConnection, NamedObject, RealmConfig,
};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::password_policy::PasswordPolicy;
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::ports::{
    Directory, DirectoryError, DirectoryErrorKind, ObjectKind, ObjectQuery, UserFilter,
};
use passquorum_domain::state::known_objects::KnownObjects;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_rules::rule;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::timeout;

/// How long a check waits for the directory at most.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(5);
const MAX_NAMESAKES: u32 = 100;

struct ReferencedEntry {
    /// Such as `group`.
    kind: &'static str,
    name: DistinguishedName,
    used_by: String,
}

/// A warning for each name that the domain lacks, in whole sentences. Names that are in `previous` too are looked up only
/// if they have a recorded id and a new use.
pub async fn describe_missing(
    ports: &Ports,
    config: &RealmConfig,
    connection: &DomainConnection,
    previous: Option<&RealmConfig>,
) -> Vec<String> {
    let mut entries = referenced_entries(config, connection);
    let mut attributes = referenced_attributes(config, connection);
    if let Some((previous, before)) =
        previous.and_then(|previous| Some((previous, previous.connection(connection.id)?)))
    {
        let known = ports.consensus.local_state().known_objects(connection.id);
        let mut existing = referenced_entries(previous, before);
        entries.retain(|entry| {
            if known.get(&entry.name).is_none() {
                return !existing.iter().any(|old| old.name == entry.name && old.kind == entry.kind);
            }
            // Another use may mean a namesake, even one that is not recorded yet.
            let index =
                existing.iter().position(|old| old.name == entry.name && old.used_by == entry.used_by);
            index.map(|index| existing.swap_remove(index)).is_none()
        });
        let names = referenced_attributes(previous, before);
        attributes.retain(|attribute| !names.contains(attribute));
    }
    if entries.is_empty() && attributes.is_empty() {
        return Vec::new();
    }
    let cause = match timeout(LOOKUP_TIMEOUT, check_names(ports, connection, entries, attributes)).await {
        Ok(Ok(warnings)) => return warnings,
        Ok(Err(error)) => error.to_string(),
        Err(_) => "the domain took too long to answer".to_owned(),
    };
    vec![format!(
        "The realm could not check whether the groups and OUs exist in {}: {cause}.",
        connection.alias
    )]
}

async fn check_names(
    ports: &Ports,
    connection: &DomainConnection,
    entries: Vec<ReferencedEntry>,
    attributes: Vec<(String, String)>,
) -> Result<Vec<String>, DirectoryError> {
    let directory = ports.directories.open(connection.id).await?;
    let alias = &connection.alias;
    let state = ports.consensus.local_state();
    let known = state.known_objects(connection.id);
    let base = state.present_base(connection);
    let entry_names = unique_names(entries.iter().map(|entry| &entry.name));
    let missing_entries = objects::find_missing(&known, &*directory, &entry_names).await?;
    let replaced = describe_replaced(&known, &*directory, alias, &entry_names).await?;
    let names: BTreeSet<_> = attributes.iter().map(|(name, _)| name.clone()).collect();
    let unknown = directory.unknown_attributes(&Vec::from_iter(names)).await?;
    let mut unusable_groups = Vec::new();
    if !connection.kind().is_windows_domain() {
        let groups: BTreeSet<_> =
            entries.iter().filter(|entry| entry.kind == "group").map(|entry| &entry.name).collect();
        for group in groups {
            let filter =
                UserFilter { member_of: Some(known.present_name(group).clone()), ..UserFilter::default() };
            match directory.list_users(&filter).await {
                Ok(_) => {}
                Err(error) if error.reason == DirectoryErrorKind::NotFound => {
                    unusable_groups.push(group.clone())
                }
                Err(error) => return Err(error),
            }
        }
    }
    // A container such as CN=Users is named like a group, so only the directory can tell them apart.
    let mut groups_as_ous = Vec::new();
    for ReferencedEntry { kind, name, .. } in &entries {
        if *kind == "OU"
            && name.as_str().to_lowercase().starts_with("cn=")
            && let Some(value) = name.first_value()
        {
            let query = ObjectQuery { kind: ObjectKind::Group, name: value, is_exact: true };
            groups_as_ous.extend(directory.search_objects(&query, MAX_NAMESAKES).await?);
        }
    }
    let entry_warnings = entries.into_iter().filter_map(|ReferencedEntry { kind, name, used_by }| {
        if let Some(description) = replaced.get(&name) {
            return Some(format!("{name}, which {used_by} uses, {description}"));
        }
        if missing_entries.contains(&name) {
            return Some(format!("{alias} has no {kind} {name}, which {used_by} uses."));
        }
        if kind == "group" && unusable_groups.contains(&name) {
            return Some(format!(
                "{name}, which {used_by} uses, is not a group whose members the service account of {alias} can read. Name a group, such as a groupOfNames, or grant that right."
            ));
        }
        if kind == "OU" && groups_as_ous.iter().any(|group| group.is_same(&name)) {
            return Some(format!("{name}, which {used_by} uses as an OU, is a group, so it matches no user. Enter it under groups."));
        }
        let ou = known.present_name(&name);
        let is_outside = kind == "OU" && base.as_ref().is_some_and(|base| !ou.is_within(base) && !base.is_within(ou));
        is_outside.then(|| format!("{name}, which {used_by} uses, is not below the search base of {alias}, so no users are found there."))
    });
    let attribute_warnings = attributes.into_iter().filter(|(name, _)| unknown.contains(name));
    let attribute_warnings = attribute_warnings
        .map(|(name, used_by)| format!("{alias} has no attribute {name}, which {used_by} uses."));
    Ok(entry_warnings.chain(attribute_warnings).collect())
}

/// For each name that has a namesake, the rest of a sentence about it, and the remedy.
async fn describe_replaced(
    known: &KnownObjects,
    directory: &dyn Directory,
    alias: &str,
    names: &[DistinguishedName],
) -> Result<BTreeMap<DistinguishedName, String>, DirectoryError> {
    let mut descriptions = BTreeMap::new();
    for name in names {
        let Some(object) = known.get(name) else { continue };
        if objects::find_namesake(directory, name, object).await?.is_none() {
            continue;
        }
        let rest = match objects::locate(known, directory, std::slice::from_ref(name)).await?.get(name) {
            Some(present) => format!(", which is now {present}. {}", rename_remedy(alias, name, present)),
            None => format!(". To use the present one, run {}.", adopt_command(alias, name)),
        };
        descriptions.insert(name.clone(), format!("refers to an earlier group or OU of that name{rest}"));
    }
    Ok(descriptions)
}

/// Refuses each new use of a name that has a namesake: its author may mean either object. If the directory does not answer, the plan warns.
pub(super) async fn check_namesakes(
    ports: &Ports,
    current: &RealmConfig,
    next: &RealmConfig,
) -> Vec<ConfigProblem> {
    let mut added = next.named_objects();
    for old in current.named_objects() {
        let is_same = |new: &NamedObject<'_>| {
            (new.connection, new.purpose) == (old.connection, old.purpose) && new.name.is_same(old.name)
        };
        if let Some(index) = added.iter().position(is_same) {
            added.remove(index);
        }
    }
    let mut problems = Vec::new();
    for connection in current.connections.iter().filter(|connection| !is_bind_refused(ports, connection)) {
        let known = ports.consensus.local_state().known_objects(connection.id);
        let uses =
            || added.iter().filter(|new| new.connection == connection.id && known.get(new.name).is_some());
        let names = unique_names(uses().map(|new| new.name));
        if names.is_empty() {
            continue;
        }
        let Ok(directory) = ports.directories.open(connection.id).await else { continue };
        let lookup = describe_replaced(&known, &*directory, &connection.alias, &names);
        let Ok(Ok(replaced)) = timeout(LOOKUP_TIMEOUT, lookup).await else { continue };
        problems.extend(uses().filter_map(|new| {
            let message = format!("{} {}", new.name, replaced.get(new.name)?);
            Some(ConfigProblem { field: new.field.clone(), message })
        }));
    }
    problems
}

fn referenced_entries(config: &RealmConfig, connection: &DomainConnection) -> Vec<ReferencedEntry> {
    let mut entries = Vec::new();
    let mut add = |kind, name: Option<DistinguishedName>, used_by: &str| {
        entries.extend(name.map(|name| ReferencedEntry { kind, name, used_by: used_by.to_owned() }));
    };
    for NamedObject { name, owner: used_by, is_group, connection: id, .. } in config.named_objects() {
        add(if is_group { "group" } else { "OU" }, (id == connection.id).then(|| name.clone()), &used_by);
    }
    let DirectoryEndpoint::Ldaps(ldaps) = &connection.endpoint else { return entries };
    add("search base", Some(ldaps.base.clone()), "the connection");
    // The realm creates these objects, but not their parents.
    for mirror in config.general.mirror.iter().filter(|mirror| mirror.connection == connection.id) {
        add("container", mirror.container.parent(), "the storage for legacy clients");
    }
    for rules in config.general.passwords.controllers.iter().filter(|rules| rules.connection == connection.id)
    {
        add("container", rules.container.parent(), "the storage for the controllers' rules");
    }
    entries
}

/// Each attribute's name, and what uses it.
pub fn referenced_attributes(config: &RealmConfig, connection: &DomainConnection) -> Vec<(String, String)> {
    if !connection.has_users() {
        return Vec::new();
    }
    let general = &config.general;
    let mut attributes = BTreeSet::new();
    let mut add = |name: &str, used_by: String| {
        attributes.insert((name.to_owned(), used_by));
    };
    for name in std::iter::once(&connection.profile_attribute).chain(&connection.former_profile_attribute) {
        add(name, "the storage of profiles".to_owned());
    }
    general
        .logon
        .identifier
        .iter()
        .for_each(|identifier| add(&identifier.attribute, "the identification of users".to_owned()));
    general.factors.radius.iter().for_each(|radius| add(radius.user_attribute.name(), "RADIUS".to_owned()));
    for issuer in &general.factors.issuers {
        add(&issuer.attribute, format!("the identity provider {}", issuer.name));
    }
    for provider in &general.factors.providers {
        let account = provider.uses(ProviderParameter::Account).then_some(&provider.user_attribute);
        for attribute in provider.phone_attributes.iter().chain(account) {
            add(attribute.name(), format!("the provider {}", provider.name));
        }
    }
    let policies = config.password_scopes(connection.id).map(|(policy, _)| policy);
    for attribute in rule::required_attributes(policies.flat_map(PasswordPolicy::iter_rules)) {
        add(attribute.as_str(), "a password policy".to_owned());
    }
    for policy in config
        .policies
        .iter()
        .filter(|policy| policy.scope.iter().any(|scope| scope.connection == connection.id))
    {
        let activities = policy.workflows.iter().flat_map(|workflow| &workflow.activities);
        activities
            .flat_map(Activity::readable_attributes)
            .for_each(|attribute| add(attribute.name(), format!("the policy {}", policy.name)));
    }
    attributes.into_iter().collect()
}

/// The OUs that policies serve on this connection, without duplicates.
#[must_use]
pub fn served_ous(config: &RealmConfig, id: ConnectionId) -> Vec<DistinguishedName> {
    let mut ous: Vec<DistinguishedName> = Vec::new();
    let scopes =
        config.policies.iter().flat_map(|policy| &policy.scope).filter(|scope| scope.connection == id);
    for ou in scopes.flat_map(|scope| &scope.allowed_ous) {
        if !ous.contains(ou) {
            ous.push(ou.clone());
        }
    }
    ous
}
