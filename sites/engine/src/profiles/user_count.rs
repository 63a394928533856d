//! Counts how many users each policy serves, and how many of them have registered, must update their profile or are locked. On request
//! it also names the users who still have to register or update.
//!
//! One pass over the directory's lists checks every user of the connections against the scopes. Meanwhile the count holds in memory the
//! identities of the scopes' group members and of users with a profile. It stores nothing. A domain that does not answer is left out and
//! named, so that the numbers of the others still appear.

use crate::error::AppError;
use crate::passwords::age;
use crate::ports::Ports;
use crate::profiles::profile_tasks::ProfileTaskError;
use crate::profiles::reset_ability::{ResetProofs, UserRegistration};
use crate::profiles::user_methods;
use crate::users;
use crate::users::standing;
use futures::future::join;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, ObjectGuid, UserId};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::profile::RequirementsDigest;
use passquorum_domain::policy::scope::{ScopeMemberships, UserScope};
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::ports::history::{CensusRegistration, CensusUser};
use passquorum_domain::ports::{Directory, ProfileFilter, UserFilter};
use passquorum_domain::types::ids::{ConnectionId, PolicyId};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::time::Duration;
use tokio::sync::mpsc;
use tokio::time::timeout;

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct UserCount {
    /// Users that were checked.
    pub users: u64,
    /// Users whom no policy serves.
    pub unserved: u64,
    /// The policies, in their order.
    pub policies: Vec<PolicyCount>,
    /// The domains whose users were not counted, or only in part.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub left_out: Vec<SkippedDomain>,
    /// Users who have to register or update, if the caller asked for names. Each report has only those since the last one.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    people: Vec<PendingUser>,
    /// The users since the last report, for a census.
    #[serde(skip)]
    found: Vec<CensusUser>,
    /// Whether the count is finished.
    pub done: bool,
}

/// The users of one policy. A user in the scope of several policies counts for the first, which serves them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PolicyCount {
    pub id: PolicyId,
    pub name: String,
    pub users: u64,
    /// Those of them with a profile or with enough credentials. With a list of methods, those who can pass it.
    pub registered: u64,
    /// Those of them who can pass the policy's reset. Pages and reports call only these registered.
    pub can_reset: u64,
    /// Those of them with a profile and no factor. Only the Admin site shows it.
    #[serde(skip)]
    pub profile_only: u64,
    /// Those of them with a profile.
    #[serde(skip)]
    pub with_profile: u64,
    /// Those of them whose profile was created under other requirements than the present ones.
    pub must_update: u64,
    /// Those of them who are locked after wrong answers.
    pub locked: u64,
    /// The groups and OUs in its scope that do not exist.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub gone: BTreeSet<DistinguishedName>,
}

/// A user who has to register or update their profile. If several connections show the user, each may name them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
struct PendingUser {
    /// The logon name, with the alias of the connection.
    user: String,
    policy: PolicyId,
    must: RequiredAction,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
enum RequiredAction {
    Register,
    Update,
}

/// The users whom a count names.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum UserListMode {
    None,
    /// Those who have to register or update.
    Pending,
    All,
}

#[derive(Clone, Copy)]
struct UserStatus {
    registered: bool,
    can_reset: bool,
    profile_only: bool,
    has_profile: bool,
    must_update: bool,
    locked: bool,
}

impl UserStatus {
    fn must(self) -> Option<RequiredAction> {
        match self {
            Self { can_reset: false, .. } => Some(RequiredAction::Register),
            Self { must_update: true, .. } => Some(RequiredAction::Update),
            _ => None,
        }
    }

    fn registration(self) -> CensusRegistration {
        match self.must() {
            Some(RequiredAction::Register) => CensusRegistration::Missing,
            Some(RequiredAction::Update) => CensusRegistration::Outdated,
            None => CensusRegistration::Current,
        }
    }
}

/// A domain that did not answer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SkippedDomain {
    /// The alias of its connection.
    pub domain: String,
    pub code: &'static str,
    pub why: String,
}

/// Counts the users of one policy within a time limit. Returns what was counted until then, if anything.
pub async fn within(
    limit: Duration,
    ports: &Ports,
    config: &RealmConfig,
    only: PolicyId,
) -> Result<Option<UserCount>, AppError> {
    let mut last = None;
    match timeout(
        limit,
        gather(ports, config, Some(only), UserListMode::None, |counted| last = Some(counted)),
    )
    .await
    {
        Ok(Err(why)) => Err(why),
        Ok(Ok(())) | Err(_) => Ok(last),
    }
}

/// How many users can reset their password under a configuration. None if not all could be counted in time.
pub async fn who_can_reset(limit: Duration, ports: &Ports, config: &RealmConfig) -> Option<u64> {
    let mut last = None;
    timeout(limit, gather(ports, config, None, UserListMode::None, |counted| last = Some(counted)))
        .await
        .ok()?
        .ok()?;
    let offers_reset = |counted: &&PolicyCount| {
        config
            .policy(counted.id)
            .is_some_and(|policy| policy.workflow(WorkflowKind::ForgotPassword).is_some())
    };
    let count = last.filter(|count| count.done && count.left_out.is_empty())?;
    Some(count.policies.iter().filter(offers_reset).map(|counted| counted.can_reset).sum())
}

/// Counts the users of all policies, however long that takes. Also returns each user of the domains that answered to the end.
pub async fn with_users(
    ports: &Ports,
    config: &RealmConfig,
) -> Result<(UserCount, Vec<CensusUser>), AppError> {
    let mut last = None;
    let mut users = BTreeMap::new();
    let began = ports.now();
    let take = |mut counted: UserCount| {
        // A user whom several connections show comes again if an earlier policy serves them there.
        users.extend(counted.found.drain(..).map(|user| (user.subject, CensusUser { seen: began, ..user })));
        last = Some(counted);
    };
    gather(ports, config, None, UserListMode::All, take).await?;
    let counted = last.ok_or_else(|| AppError::internal("a count of users ended without a result"))?;
    let is_whole = |user: &CensusUser| {
        let alias = config.connection(user.connection).map(|connection| &connection.alias);
        counted.left_out.iter().all(|out| Some(&out.domain) != alias)
    };
    let users = users.into_values().filter(is_whole).collect();
    Ok((counted, users))
}

/// Counts, and passes each report to `take`.
async fn gather(
    ports: &Ports,
    config: &RealmConfig,
    only: Option<PolicyId>,
    naming: UserListMode,
    mut take: impl FnMut(UserCount),
) -> Result<(), AppError> {
    let (line, mut told) = mpsc::channel(1);
    let work = async move { count(ports, config, only, naming, &line).await };
    let listen = async {
        while let Some(counted) = told.recv().await {
            take(counted);
        }
    };
    match join(work, listen).await {
        (Err(ProfileTaskError::Failed(why)), ()) => Err(why),
        _ => Ok(()),
    }
}

/// Counts the users of all policies, or only in the domains of one. It reports after each page of a list.
pub async fn count(
    ports: &Ports,
    config: &RealmConfig,
    only: Option<PolicyId>,
    naming: UserListMode,
    line: &mpsc::Sender<UserCount>,
) -> Result<(), ProfileTaskError> {
    let blank = |policy: &ManagementPolicy| PolicyCount {
        id: policy.id,
        name: policy.name.clone(),
        users: 0,
        registered: 0,
        can_reset: 0,
        profile_only: 0,
        with_profile: 0,
        must_update: 0,
        locked: 0,
        gone: BTreeSet::new(),
    };
    let policies = config.policies.iter().map(blank).collect();
    let left_out = Vec::new();
    let people = Vec::new();
    let found = Vec::new();
    let mut counted = UserCount { users: 0, unserved: 0, policies, left_out, people, found, done: false };
    let is_meant = |policy: &&ManagementPolicy| only.is_none_or(|only| policy.id == only);
    let named = connections_of(config.policies.iter());
    let meant = connections_of(config.policies.iter().filter(is_meant));
    // An earlier policy may serve the same users through another connection. Then they count for that policy.
    let may_show_them = |connection: &DomainConnection| {
        let mut meant = config.connections.iter().filter(|one| meant.contains(&one.id));
        meant.any(|one| one.id == connection.id || one.may_share_users(connection))
    };
    let is_wanted =
        |connection: &&DomainConnection| named.contains(&connection.id) && may_show_them(connection);
    let connections: Vec<_> = config.connections.iter().filter(is_wanted).collect();
    let mut is_any_counted = connections.is_empty();
    let mut failure = None;
    let mut tally = CountedUserMap::over(&connections);
    for connection in connections {
        match count_in(&mut counted, &mut tally, ports, config, connection, naming, line).await {
            Ok(()) => is_any_counted = true,
            Err(ProfileTaskError::Disconnected) => return Err(ProfileTaskError::Disconnected),
            Err(ProfileTaskError::Failed(why)) => {
                let domain = connection.alias.clone();
                let code = why.code.as_str();
                counted.left_out.push(SkippedDomain { domain, code, why: said(&why) });
                failure = failure.or(Some(why));
            }
        }
    }
    match failure {
        Some(why) if !is_any_counted => Err(ProfileTaskError::Failed(why)),
        _ => {
            counted.done = true;
            send_count(line, &counted).await
        }
    }
}

/// The connections that policies name.
fn connections_of<'c>(policies: impl Iterator<Item = &'c ManagementPolicy>) -> BTreeSet<ConnectionId> {
    policies.flat_map(|policy| &policy.scope).map(|scope| scope.connection).collect()
}

/// The text of a failure for administrators.
fn said(failure: &AppError) -> String {
    failure.cause.clone().unwrap_or_else(|| failure.what().to_string())
}

async fn send_count(line: &mpsc::Sender<UserCount>, counted: &UserCount) -> Result<(), ProfileTaskError> {
    line.send(counted.clone()).await.map_err(|_| ProfileTaskError::Disconnected)
}

/// The policy and status under which each user was counted. Only needed if several connections may show the same users.
struct CountedUserMap(Option<HashMap<UserId, (Option<usize>, UserStatus)>>);

impl CountedUserMap {
    fn over(connections: &[&DomainConnection]) -> Self {
        let mut pairs = connections
            .iter()
            .enumerate()
            .flat_map(|(place, one)| connections.iter().skip(place + 1).map(move |other| (one, other)));
        Self(pairs.any(|(one, other)| one.may_share_users(other)).then(HashMap::new))
    }

    /// Counts a user once, for the first policy that serves them through any connection. Returns whether they count for the policy in
    /// this place now.
    fn count(
        &mut self,
        counted: &mut UserCount,
        id: UserId,
        place: Option<usize>,
        status: UserStatus,
    ) -> bool {
        if let Some(seen) = &mut self.0 {
            let before = seen.get(&id).copied();
            let is_earlier = |(before, _): (Option<usize>, UserStatus)| match (place, before) {
                (Some(place), Some(before)) => place < before,
                (place, before) => place.is_some() && before.is_none(),
            };
            match before {
                Some(before) if !is_earlier(before) => return false,
                Some((place, status)) => counted.add(place, status, |number, by| *number -= by),
                None => {}
            }
            seen.insert(id, (place, status));
        }
        counted.add(place, status, |number, by| *number += by);
        true
    }
}

impl UserCount {
    fn add(&mut self, place: Option<usize>, status: UserStatus, add: impl Fn(&mut u64, u64)) {
        add(&mut self.users, 1);
        match place {
            Some(place) => {
                if let Some(policy) = self.policies.get_mut(place) {
                    add(&mut policy.users, 1);
                    add(&mut policy.registered, u64::from(status.registered));
                    add(&mut policy.can_reset, u64::from(status.can_reset));
                    add(&mut policy.profile_only, u64::from(status.profile_only));
                    add(&mut policy.with_profile, u64::from(status.has_profile));
                    add(&mut policy.must_update, u64::from(status.must_update));
                    add(&mut policy.locked, u64::from(status.locked));
                }
            }
            None => add(&mut self.unserved, 1),
        }
    }
}

async fn count_in(
    counted: &mut UserCount,
    tally: &mut CountedUserMap,
    ports: &Ports,
    config: &RealmConfig,
    connection: &DomainConnection,
    naming: UserListMode,
    line: &mpsc::Sender<UserCount>,
) -> Result<(), ProfileTaskError> {
    let directory = ports.directories.open(connection.id).await?;
    let directory = directory.as_ref();
    let scopes = config.policies.iter().flat_map(|policy| &policy.scope);
    let scopes: Vec<_> = scopes.filter(|scope| scope.connection == connection.id).collect();
    // A census also needs each user's password policy, if one of them ends passwords.
    let has_ages = naming == UserListMode::All && age::possible_ends(config, ports.now()).next().is_some();
    let of_passwords = || config.password_scopes(connection.id).filter(|_| has_ages).map(|(_, scope)| scope);
    // Only a delegated policy treats staff differently.
    let has_delegated = config.policies.iter().any(|policy| config.is_delegated(policy.id));
    let staff = if has_delegated { standing::staff_groups(config) } else { Vec::new() };
    let local_staff: Vec<_> =
        staff.iter().filter(|role| role.connection == connection.id).map(|role| &role.group).collect();
    let groups = scopes.iter().flat_map(|scope| scope.groups()).chain(local_staff.iter().copied());
    let groups: BTreeSet<_> = groups.chain(of_passwords().flat_map(|scope| &scope.groups)).collect();
    let ous = scopes.iter().flat_map(|scope| scope.ous());
    let ous: BTreeSet<_> = ous.chain(of_passwords().flat_map(|scope| &scope.ous)).collect();
    let named: BTreeSet<_> = groups.union(&ous).copied().collect();
    let gone = directory.missing(&named.into_iter().cloned().collect::<Vec<_>>()).await?;
    note_gone(counted, config, connection.id, &gone);
    let mut members: BTreeMap<&DistinguishedName, HashSet<ObjectGuid>> = BTreeMap::new();
    for group in groups.into_iter().filter(|group| !gone.contains(group)) {
        let listing = UserFilter { member_of: Some(group.clone()), ..UserFilter::default() };
        members.insert(group, identities(directory, &listing, line, counted).await?);
    }
    let having = UserFilter { profile: ProfileFilter::InEitherAttribute, ..UserFilter::default() };
    let registered = identities(directory, &having, line, counted).await?;
    let requirements: Vec<_> =
        config.policies.iter().map(|policy| RequirementsDigest::of(&policy.qa)).collect();
    let mut outdated: BTreeMap<RequirementsDigest, HashSet<ObjectGuid>> = BTreeMap::new();
    for requirements in &requirements {
        if !outdated.contains_key(requirements) {
            let profile = ProfileFilter::DigestOtherThan(*requirements);
            let listing = UserFilter { profile, ..UserFilter::default() };
            outdated.insert(*requirements, identities(directory, &listing, line, counted).await?);
        }
    }
    let outdated_for = |place: usize| requirements.get(place).and_then(|one| outdated.get(one));
    let state = ports.consensus.local();
    let now = ports.now();
    let proofs: Vec<_> = config.policies.iter().map(|policy| ResetProofs::of(config, policy)).collect();

    let mut pages =
        directory.list(&UserFilter { expiry: naming == UserListMode::All, ..UserFilter::default() }).await?;
    while let Some(page) = pages.next().await? {
        for listed in page {
            let guid = listed.user.guid;
            let holding = members.iter().filter(|(_, members)| members.contains(&guid));
            let lies_in = ous.iter().filter(|ou| listed.dn.is_within(ou));
            let to = holding.map(|(group, _)| *group).chain(lies_in.copied()).cloned().collect();
            let belonging = ScopeMemberships { to, gone: gone.clone(), ..ScopeMemberships::default() };
            let serves = |scope: &UserScope| scope.connection == connection.id && scope.includes(&belonging);
            let subject = users::subject(ports, &listed.user)?;
            let is_staff = belonging.to.iter().any(|group| local_staff.contains(&group))
                || state.claimed_groups(subject, now).iter().any(|group| standing::is_among(group, &staff));
            let place =
                standing::find_policy_index(config, is_staff, |policy| policy.scope.iter().any(serves));
            let policy = place.and_then(|place| config.policies.get(place));
            // A list does not show private addresses.
            let has_enough =
                policy.is_some_and(|policy| user_methods::are_enough(policy, &state, subject, false));
            let has_profile = registered.contains(&guid);
            let answers_count =
                policy.is_none_or(|policy| user_methods::answers_count(policy, &state, subject));
            let is_registered = (has_profile && answers_count) || has_enough;
            let user = UserRegistration { subject, is_registered, has_answers: has_profile };
            let reset = place.and_then(|index| proofs.get(index));
            let status = UserStatus {
                registered: is_registered,
                can_reset: reset.map_or(is_registered, |proofs| proofs.are_passed_by(&state, user)),
                has_profile,
                profile_only: has_profile
                    && reset.is_some_and(|proofs| !proofs.presumes_factor(&state, subject)),
                must_update: !has_enough
                    && answers_count
                    && place.and_then(outdated_for).is_some_and(|outdated| outdated.contains(&guid)),
                locked: state.any_lock(subject, now).is_some(),
            };
            let counts = tally.count(counted, config.user_id(&listed.user), place, status);
            let name = || format!("{}\\{}", connection.alias, listed.account);
            if naming == UserListMode::All && counts {
                counted.found.push(CensusUser {
                    subject,
                    connection: connection.id,
                    name: name(),
                    unit: listed.dn.parent(),
                    policy: policy.map(|policy| policy.id),
                    registration: status.registration(),
                    password_expires: age::end_of_listed(ports, config, &listed, subject, &belonging.to),
                    seen: now,
                });
            }
            if naming == UserListMode::Pending
                && counts
                && let Some(policy) = policy
                && let Some(must) = status.must()
            {
                counted.people.push(PendingUser { user: name(), policy: policy.id, must });
            }
        }
        send_count(line, counted).await?;
        counted.people.clear();
        counted.found.clear();
    }
    Ok(())
}

/// Notes missing groups and OUs with their policies. They do not stop the count.
fn note_gone(
    counted: &mut UserCount,
    config: &RealmConfig,
    connection: ConnectionId,
    gone: &[DistinguishedName],
) {
    for (policy, of_it) in config.policies.iter().zip(&mut counted.policies) {
        let scopes = policy.scope.iter().filter(|scope| scope.connection == connection);
        let named = scopes.flat_map(|scope| scope.groups().chain(scope.ous()));
        of_it.gone.extend(named.filter(|name| gone.contains(name)).cloned());
    }
}

async fn identities(
    directory: &dyn Directory,
    listing: &UserFilter,
    line: &mpsc::Sender<UserCount>,
    counted: &UserCount,
) -> Result<HashSet<ObjectGuid>, ProfileTaskError> {
    let mut pages = directory.list(listing).await?;
    let mut found = HashSet::new();
    while let Some(page) = pages.next().await? {
        found.extend(page.into_iter().map(|listed| listed.user.guid));
        send_count(line, counted).await?;
    }
    Ok(found)
}
