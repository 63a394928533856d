//! Who a name belongs to: the user in one domain or several, their policy and their roles. Every unknown name looks the same from
//! outside.

pub(crate) mod closed_account;
pub mod contact;
pub mod credential_content;
pub(crate) mod current_password;
pub mod decoy;
mod decoy_user;
pub(crate) mod directory_number;
pub mod domain_lockouts;
pub(crate) mod group_members;
pub(crate) mod id_owners;
pub mod identity;
pub mod listing;
pub(crate) mod missing_groups;
mod namesakes;
pub mod objects;
pub(crate) mod other_domains;
pub(crate) mod own_domains;
pub(crate) mod private_address;
pub(crate) mod read_back;
pub mod roles;
pub mod short_names;
pub mod standing;
pub(crate) mod stored_profile;

pub(crate) use identity::Subjects;
pub use identity::subject;

pub(crate) use decoy_user::DecoyUser;
pub use decoy_user::decoy_subject;

use crate::error::AppError;
use crate::locale::text;
use crate::ports::Ports;
use futures::future::try_join_all;
use namesakes::LookupMode;
use other_domains::OtherDomains;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{ClientController, DistinguishedName, LoginName, UserRecord, UserRef};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::scope::{RoleScope, ScopeDecision};
use passquorum_domain::ports::{Directory, DirectoryError, DirectoryErrorKind, RetrySafety, UserLookup};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::ids::PolicyId;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout;

/// How long a lookup waits for a domain that it can do without.
const OPTIONAL_DOMAIN_TIMEOUT: Duration = Duration::from_secs(3);

/// Does the work of one request, whose parts share what they read of the directories.
pub fn share_reads<F: Future>(work: F) -> impl Future<Output = F::Output> {
    listing::Job::start().share_reads(work)
}

/// The result of a lookup over all connections.
pub enum UserMatch {
    One(DirectoryMatches),
    NotFound,
    /// More than one user has this name, or its user's key. passquorum never guesses which one is meant.
    Ambiguous,
}

/// A user as one connection shows them.
#[derive(Clone)]
pub struct DirectoryMatch {
    pub record: Box<UserRecord>,
    pub directory: Arc<dyn Directory>,
}

/// A user through every connection that shows the same object, in the order of the connections.
pub struct DirectoryMatches {
    pub first: DirectoryMatch,
    others: Vec<DirectoryMatch>,
    /// The groups that an issuer has claimed for the user at a recent sign-in. They protect the user, and give no role.
    claimed_groups: Vec<RoleScope>,
    excepting_policies: Vec<PolicyId>,
    /// For the ids of groups and OUs.
    state: Arc<RealmState>,
    other_domains: Box<OtherDomains>,
}

impl DirectoryMatches {
    pub(crate) fn new(ports: &Ports, mut matches: impl Iterator<Item = DirectoryMatch>) -> Option<Self> {
        let first = matches.next()?;
        // A node without the realm key fails at the next use of the subject, before any change.
        let state = ports.consensus.local_state();
        let (claimed_groups, excepting_policies) = subject(ports, &first.record.user)
            .map(|subject| {
                (state.claimed_groups(subject, ports.now()).to_vec(), state.excepting_policies(subject))
            })
            .unwrap_or_default();
        Some(Self {
            first,
            others: matches.collect(),
            claimed_groups,
            excepting_policies,
            state,
            other_domains: Box::new(OtherDomains::new(ports)),
        })
    }

    pub fn iter(&self) -> impl Iterator<Item = &DirectoryMatch> {
        std::iter::once(&self.first).chain(&self.others)
    }

    /// Whether it is the access account of one of the realm's connections.
    pub fn is_access_account(&self, config: &RealmConfig) -> bool {
        let is_access_account = |matched: &DirectoryMatch| {
            config.connections.iter().any(|connection| connection.is_access_account(&matched.record))
        };
        self.iter().any(is_access_account)
    }

    /// A record that shows the account closed, or else the one with the newest password. A domain controller may lag behind another.
    pub(crate) fn strictest_record(&self) -> &UserRecord {
        let records = self.iter().map(|matched| &*matched.record);
        records
            .max_by_key(|record| (record.status.is_closed(), record.password_set))
            .unwrap_or(&self.first.record)
    }

    pub fn user(&self) -> &UserRef {
        &self.first.record.user
    }
}

/// The connections that `DOMAIN\name` can mean. The NetBIOS name comes last, so that reading it redirects no name that has a meaning.
pub(crate) fn resolve_domain<'c>(
    ports: &Ports,
    config: &'c RealmConfig,
    domain: &str,
) -> Vec<&'c DomainConnection> {
    let configured = config.resolve_domain(domain);
    if !configured.is_empty() {
        return configured;
    }
    let has_name = |connection: &&DomainConnection| {
        ports
            .directories
            .netbios_name(connection)
            .is_some_and(|name| passquorum_text::eq_folded(&name, domain))
    };
    config.user_connections().filter(has_name).collect()
}

/// Looks a name up in the connections that it may belong to. The exact name wins over its reading as pasted text.
pub async fn find(
    ports: &Ports,
    config: &RealmConfig,
    name: &LoginName,
) -> Result<UserMatch, DirectoryError> {
    let used = used_connections(config);
    let exact = find_in_connections(ports, config, name, LookupMode::SingleMatch, &used).await?;
    let bare = name.without_decoration();
    // A value is an issuer's claim, which must match exactly.
    if !matches!(exact, UserMatch::NotFound) || bare == *name || matches!(name, LoginName::Value { .. }) {
        return Ok(exact);
    }
    find_in_connections(ports, config, &bare, LookupMode::SingleMatch, &used).await
}

/// The same in one directory. The caller checks the name's domain.
pub async fn find_in_directory(
    directory: &dyn Directory,
    name: &LoginName,
) -> Result<UserLookup, DirectoryError> {
    let bare = name.without_decoration();
    match directory.find_user(name).await? {
        UserLookup::NotFound if bare != *name && bare.domain() == name.domain() => {
            directory.find_user(&bare).await
        }
        exact => Ok(exact),
    }
}

/// The same for Self-Service's name page, preferably at the domain controller that the visitor's computer uses. Only here do email aliases
/// count, and accounts give way to one that is enabled and served.
pub async fn find_near(
    ports: &Ports,
    config: &RealmConfig,
    name: &LoginName,
    client_dc: Option<&ClientController>,
) -> Result<UserMatch, DirectoryError> {
    find_normalized(ports, config, name, LookupMode::NamePage(client_dc), &used_connections(config)).await
}

/// The same for the sign-in of staff, which needs no domain without a role.
pub async fn find_staff(
    ports: &Ports,
    config: &RealmConfig,
    name: &LoginName,
) -> Result<UserMatch, AppError> {
    let found =
        find_normalized(ports, config, name, LookupMode::SingleMatch, &staff_connections(config).collect())
            .await;
    found.map_err(|error| lookup_error(error, config, name))
}

/// Ignores pasted decoration and extra blanks whether the directory does or not, as [`DecoyUser`] does. An account that really has them is still found.
async fn find_normalized(
    ports: &Ports,
    config: &RealmConfig,
    name: &LoginName,
    mode: LookupMode<'_>,
    used: &BTreeSet<ConnectionId>,
) -> Result<UserMatch, DirectoryError> {
    let exact = find_in_connections(ports, config, name, mode, used).await?;
    let normalized = name.normalize();
    if normalized == *name {
        return Ok(exact);
    }
    // Also after a match, so that the time does not show who exists.
    let fallback = find_in_connections(ports, config, &normalized, mode, used).await?;
    Ok(if matches!(exact, UserMatch::NotFound) { fallback } else { exact })
}

fn used_connections(config: &RealmConfig) -> BTreeSet<ConnectionId> {
    let served = config.policies.iter().flat_map(|policy| &policy.scope).map(|scope| scope.connection);
    served.chain(staff_connections(config)).collect()
}

fn staff_connections(config: &RealmConfig) -> impl Iterator<Item = ConnectionId> {
    let operators = config.policies.iter().flat_map(|policy| &policy.helpdesk.groups).chain(&config.helpdesk);
    operators.map(|scope| scope.connection).chain(config.administrators.iter().map(|group| group.connection))
}

/// If the name contains one of several connections to the same domain, all of them are searched: a user must not choose their policy by
/// what they type. A domain that fails is passed over only if nothing that is `used` can depend on it, whether the name exists or not. Any
/// domain may have an address with the suffix of another, and its owner must not be treated as unknown.
async fn find_in_connections(
    ports: &Ports,
    config: &RealmConfig,
    name: &LoginName,
    mode: LookupMode<'_>,
    used: &BTreeSet<ConnectionId>,
) -> Result<UserMatch, DirectoryError> {
    let named: Vec<_> = match name.domain() {
        Some(domain) => resolve_domain(ports, config, domain),
        None => config.user_connections().collect(),
    };
    let is_named = |connection: &DomainConnection| named.iter().any(|one| one.id == connection.id);
    let overlaps = |connection: &DomainConnection, others: &[&DomainConnection]| {
        others.iter().any(|one| one.id == connection.id || one.may_share_users(connection))
    };
    let in_use: Vec<_> = named.iter().copied().filter(|connection| used.contains(&connection.id)).collect();
    let suffix = if let LoginName::Address(address) = name { address.rsplit_once('@') } else { None };
    let is_home = |connection: &&DomainConnection| {
        suffix
            .zip(connection.dns_domain())
            .is_some_and(|((_, suffix), value)| suffix.eq_ignore_ascii_case(&value))
    };
    let home: Vec<_> = config.user_connections().filter(is_home).collect();
    let candidates = config.user_connections().filter(|connection| overlaps(connection, &named));
    let lookups = candidates.map(|connection| {
        let is_unused = !in_use.is_empty() && !overlaps(connection, &in_use) && !overlaps(connection, &home);
        let lookup = async move {
            let directory = ports.directories.open(connection.id).await?;
            let response = mode.read_accounts(&*directory, name).await?;
            Ok::<_, DirectoryError>((is_named(connection), response, directory))
        };
        async move {
            if !is_unused {
                return lookup.await.map(Some);
            }
            Ok(timeout(OPTIONAL_DOMAIN_TIMEOUT, lookup).await.ok().and_then(Result::ok))
        }
    });
    let mut found = Vec::new();
    for (is_named, records, directory) in try_join_all(lookups).await?.into_iter().flatten() {
        if is_named && records.is_none() {
            return Ok(UserMatch::Ambiguous);
        }
        for record in records.into_iter().flatten() {
            found.push((
                is_named,
                DirectoryMatch { record: Box::new(record), directory: Arc::clone(&directory) },
            ));
        }
    }
    let found = mode.narrow(ports, config, name, found).await;
    let result = single_user(ports, config, found);
    if let UserMatch::One(matches) = &result {
        if identity::has_duplicate_id(ports, config, &matches.first.record).await {
            return Ok(UserMatch::Ambiguous);
        }
    } else if let Some(connection) = home.first().or(in_use.first()).or(named.first()) {
        identity::simulate_duplicate_search(ports, config, connection).await;
        // A user's standing waits for the other domains, so an unknown name must too.
        other_domains::read_all(ports, config, connection.id).await;
    }
    Ok(result)
}

/// Each match comes with whether the name means its connection.
fn single_user(ports: &Ports, config: &RealmConfig, found: Vec<(bool, DirectoryMatch)>) -> UserMatch {
    let id_of = |matched: &DirectoryMatch| config.user_id(&matched.record.user);
    let mut candidates = found.iter().filter(|(is_named, _)| *is_named).map(|(_, matched)| id_of(matched));
    let Some(id) = candidates.next() else { return UserMatch::NotFound };
    if candidates.any(|other| other != id) {
        return UserMatch::Ambiguous;
    }
    let matches = found.into_iter().map(|(_, matched)| matched).filter(|matched| id_of(matched) == id);
    DirectoryMatches::new(ports, matches).map_or(UserMatch::NotFound, UserMatch::One)
}

/// Finds a known user of one connection through every connection that may show the same object.
pub async fn find_by_ref(
    ports: &Ports,
    config: &RealmConfig,
    user: &UserRef,
) -> Result<Option<DirectoryMatches>, DirectoryError> {
    find_by_ref_cached(ports, config, user, None).await
}

/// The same. A `cached` record, which this request has just read, is not read again.
pub(crate) async fn find_by_ref_cached(
    ports: &Ports,
    config: &RealmConfig,
    user: &UserRef,
    cached: Option<&UserRecord>,
) -> Result<Option<DirectoryMatches>, DirectoryError> {
    let user_connection = config.connection(user.connection);
    let may_show = |connection: &&DomainConnection| {
        user_connection.is_some_and(|user_connection| {
            user_connection.id == connection.id || user_connection.may_share_users(connection)
        })
    };
    let lookups = config.user_connections().filter(may_show).map(|connection| async move {
        let directory = match ports.directories.open(connection.id).await {
            // The connection is new, and this node does not know it yet.
            Err(error) if error.reason == DirectoryErrorKind::NotFound => return Ok(None),
            opened => opened?,
        };
        let record = match cached.filter(|_| user.connection == connection.id) {
            Some(record) => Ok(record.clone()),
            None => directory.read_user(&UserRef { connection: connection.id, ..user.clone() }).await,
        };
        match record {
            Ok(record) if is_in_search_base(ports, &record, connection) => {
                Ok(Some(DirectoryMatch { record: Box::new(record), directory }))
            }
            Ok(_) => Ok(None),
            Err(error) if error.reason == DirectoryErrorKind::NotFound => Ok(None),
            Err(error) => Err(error),
        }
    });
    let found = try_join_all(lookups).await?;
    let Some(matches) = DirectoryMatches::new(ports, found.into_iter().flatten()) else { return Ok(None) };
    // Not `None`, which callers take for an account that is gone and needs no protection.
    if identity::has_duplicate_id(ports, config, &matches.first.record).await {
        return Err(DirectoryError {
            dc: matches.user().dc.clone(),
            operation: "compare ids across directories",
            reason: DirectoryErrorKind::Ambiguous,
            ad_code: None,
            retry: RetrySafety::Pointless,
        });
    }
    Ok(Some(matches))
}

/// Whether a search by name through this connection would find the user. Reading by identity also finds objects outside its base.
pub(crate) fn is_in_search_base(ports: &Ports, record: &UserRecord, connection: &DomainConnection) -> bool {
    ports.consensus.local_state().present_base(connection).is_none_or(|base| record.dn.is_within(&base))
}

/// The failure for a visitor when a domain does not answer. If they typed no domain, the text asks for it: they may belong to another one.
pub fn lookup_error(error: DirectoryError, config: &RealmConfig, name: &LoginName) -> AppError {
    let error = AppError::from(error);
    if error.code == ErrorCode::DirectoryUnreachable
        && name.domain().is_none()
        && config.user_connections().count() > 1
    {
        return error.with_message(text::DOMAIN_REQUIRED);
    }
    error
}

/// Returns the first policy that serves a user through any connection, and that connection's view of them.
pub async fn find_serving_policy<'c, 'w>(
    config: &'c RealmConfig,
    matches: &'w DirectoryMatches,
) -> Result<Option<(&'c ManagementPolicy, &'w DirectoryMatch)>, DirectoryError> {
    let serving = standing::assess(config, matches).await?.serving_policy()?;
    Ok(serving.map(|serving| (serving.policy, serving.matched)))
}

/// Whether the sites ever send a password of this user to the directory.
pub(crate) async fn is_served_or_staff(
    config: &RealmConfig,
    matches: &DirectoryMatches,
) -> Result<bool, DirectoryError> {
    let assessment = standing::assess(config, matches).await?;
    Ok(assessment.standing.is_staff() || !matches!(assessment.serving_policy(), Ok(None)))
}

/// Returns the first policy that serves a user or may serve them. For decisions where a guess is better than none.
pub async fn find_likely_policy<'c>(
    config: &'c RealmConfig,
    matches: &DirectoryMatches,
) -> Result<Option<&'c ManagementPolicy>, DirectoryError> {
    let mut decisions = standing::assess(config, matches).await?.decisions;
    decisions
        .retain(|decision| !matches!(decision.scope, ScopeDecision::Denied(_) | ScopeDecision::NotNamed));
    Ok(decisions.iter().min_by_key(|decision| decision.skip_reason.is_some()).map(|decision| decision.policy))
}

pub(crate) fn unique_names<'n>(names: impl Iterator<Item = &'n DistinguishedName>) -> Vec<DistinguishedName> {
    names.collect::<BTreeSet<_>>().into_iter().cloned().collect()
}
