//! Counts how many users each policy serves, and how many of them have registered, must update their profile or are locked. On request
//! it also names the users who still have to register or update.
//!
//! One pass over the directory's lists checks every user of the connections against the scopes. Meanwhile the count holds in memory the
//! identities of the scopes' group members and of users with a profile. It stores nothing. A domain that does not answer is left out and
//! named, so that the numbers of the others still appear.

mod connection;

use crate::error::AppError;
use crate::ports::Ports;
use crate::profiles::profile_tasks::ProfileTaskError;
use crate::profiles::reset_obstacle::ResetObstacle;
use connection::count_connection;
use futures::future::join;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, UserId, UserRef};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::history::{CensusRegistration, CensusUser};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash, PolicyId};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::time::Duration;
use tokio::sync::mpsc;
use tokio::time::timeout;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UserCount {
    /// Users that were checked.
    pub users: u64,
    /// Users whom no policy serves.
    pub unserved: u64,
    /// The policies, in their order.
    pub policies: Vec<PolicyCount>,
    /// The domains whose users were not counted, or only in part.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub left_out: Vec<SkippedDomain>,
    /// Users who have to register or update, if the caller asked for names. Each report has only those since the last one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub people: Vec<PendingUser>,
    /// The users since the last report, for a census.
    #[serde(skip)]
    census_users: Vec<CensusUser>,
    /// The same for disabled and expired accounts, which are not counted.
    #[serde(skip)]
    disabled_users: Vec<CensusUser>,
    /// The users since the last report, for a plan.
    #[serde(skip)]
    abilities: Vec<(KeyedHash, ListedAbility)>,
    /// Whether the count is finished.
    pub done: bool,
}

/// The users of one policy. A user in the scope of several policies counts for the first, which serves them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PolicyCount {
    pub id: PolicyId,
    pub name: String,
    pub users: u64,
    /// Those of them with a profile or with enough credentials. With a list of methods, those who can pass it.
    pub registered: u64,
    /// Those of them who can pass the policy's reset. Pages and reports call only these registered.
    pub can_reset: u64,
    /// Of these, users who need another method for a reset from outside.
    #[serde(default)]
    pub inside_only: u64,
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
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub gone: BTreeSet<DistinguishedName>,
}

/// A user who has to register or update their profile. If several connections show the user, each may name them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PendingUser {
    /// The logon name, with the alias of the connection.
    pub user: String,
    pub policy: PolicyId,
    pub must: RequiredAction,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RequiredAction {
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
    /// All enabled users, with where they can reset.
    Abilities,
}

/// Where one user can reset under a configuration.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ListedAbility {
    pub(crate) user: UserRef,
    pub(crate) name: String,
    pub(crate) inside: bool,
    /// By the rules for outside, even if nobody is outside yet.
    pub(crate) outside: bool,
    /// Whether the policy requires an email about a reset, and none can be sent.
    pub(crate) lacks_notice: bool,
    pub(crate) excludes_protected: bool,
}

#[derive(Default)]
pub(crate) struct AbilityList {
    pub(crate) users: BTreeMap<KeyedHash, ListedAbility>,
    pub(crate) is_complete: bool,
}

#[derive(Clone, Copy)]
struct UserStatus {
    registered: bool,
    has_enough_methods: bool,
    obstacle: Option<ResetObstacle>,
    inside_only: bool,
    profile_only: bool,
    has_profile: bool,
    must_update: bool,
    locked: bool,
}

impl UserStatus {
    fn required_action(self) -> Option<RequiredAction> {
        match self {
            Self { obstacle: Some(_), .. } => None,
            Self { has_enough_methods: false, .. } => Some(RequiredAction::Register),
            Self { must_update: true, .. } | Self { inside_only: true, .. } => Some(RequiredAction::Update),
            _ => None,
        }
    }

    fn registration(self, level: FeatureLevel) -> CensusRegistration {
        match self {
            Self { obstacle: Some(ResetObstacle::SmartCard), .. } if level >= FeatureLevel::ELEVENTH => {
                CensusRegistration::SmartCard
            }
            Self { obstacle: Some(ResetObstacle::NoNotification), .. } if level >= FeatureLevel::ELEVENTH => {
                CensusRegistration::NoNotification
            }
            Self { has_enough_methods: false, .. } => CensusRegistration::Missing,
            Self { inside_only: true, .. } if level >= FeatureLevel::TENTH => CensusRegistration::InsideOnly,
            Self { must_update: true, .. } => CensusRegistration::Outdated,
            _ => CensusRegistration::Current,
        }
    }
}

/// A domain that did not answer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SkippedDomain {
    /// The alias of its connection.
    pub domain: String,
    pub code: String,
    pub why: String,
}

/// Counts the users of one policy within a time limit. Returns what was counted until then, if anything.
pub async fn count_with_timeout(
    limit: Duration,
    ports: &Ports,
    config: &RealmConfig,
    policy_id: PolicyId,
) -> Result<Option<UserCount>, AppError> {
    let mut last = None;
    match timeout(
        limit,
        count_with_callback(ports, config, Some(policy_id), UserListMode::None, |counts| last = Some(counts)),
    )
    .await
    {
        Ok(Err(error)) => Err(error),
        Ok(Ok(())) | Err(_) => Ok(last),
    }
}

/// Returns the users whom the directories list within the time limit.
pub(crate) async fn list_abilities(limit: Duration, ports: &Ports, config: &RealmConfig) -> AbilityList {
    let mut list = AbilityList::default();
    let count = count_with_callback(ports, config, None, UserListMode::Abilities, |counts| {
        list.is_complete = counts.done && counts.left_out.is_empty();
        list.users.extend(counts.abilities);
    });
    let result = timeout(limit, Box::pin(count)).await;
    list.is_complete &= matches!(result, Ok(Ok(())));
    list
}

/// Counts the users of all policies, however long that takes. Also returns each user of the domains that answered to the end.
pub async fn take_census(
    ports: &Ports,
    config: &RealmConfig,
) -> Result<(UserCount, Vec<CensusUser>), AppError> {
    let mut last = None;
    let mut users = BTreeMap::new();
    let started_at = ports.now();
    let can_store_disabled = ports.has_level(FeatureLevel::NINTH);
    let on_progress = |mut counts: UserCount| {
        // A user whom several connections show comes again if an earlier policy serves them there.
        users.extend(
            counts.census_users.drain(..).map(|user| (user.subject, CensusUser { seen: started_at, ..user })),
        );
        for user in counts.disabled_users.drain(..) {
            let registration =
                if can_store_disabled { CensusRegistration::Disabled } else { user.registration };
            users.entry(user.subject).or_insert(CensusUser { registration, seen: started_at, ..user });
        }
        last = Some(counts);
    };
    count_with_callback(ports, config, None, UserListMode::All, on_progress).await?;
    let counts = last.ok_or_else(|| AppError::internal("a count of users ended without a result"))?;
    let is_complete = |user: &CensusUser| {
        let alias = config.connection(user.connection).map(|connection| &connection.alias);
        counts.left_out.iter().all(|skipped| Some(&skipped.domain) != alias)
    };
    let users = users.into_values().filter(is_complete).collect();
    Ok((counts, users))
}

/// Passes each user of one connection to `on_user`, disabled ones too, and keeps none. Fails if the list breaks off.
pub async fn for_each_user(
    ports: &Ports,
    config: &RealmConfig,
    connection: ConnectionId,
    mut on_user: impl FnMut(CensusUser),
) -> Result<(), AppError> {
    let connection = config.connection(connection).ok_or(Rejection::NotFound)?;
    let (sender, mut receiver) = mpsc::channel::<UserCount>(1);
    let work = async move {
        let (mut counts, mut tally) = (UserCount::new(config), CountedUserMap(None));
        count_connection(&mut counts, &mut tally, ports, config, connection, UserListMode::All, &sender).await
    };
    let listen = async {
        while let Some(counts) = receiver.recv().await {
            counts.census_users.into_iter().for_each(&mut on_user);
            for user in counts.disabled_users {
                on_user(CensusUser { registration: CensusRegistration::Disabled, ..user });
            }
        }
    };
    match join(work, listen).await {
        (Err(ProfileTaskError::Failed(error)), ()) => Err(error),
        _ => Ok(()),
    }
}

/// Counts, and passes each report to `on_progress`.
async fn count_with_callback(
    ports: &Ports,
    config: &RealmConfig,
    policy_id: Option<PolicyId>,
    list_mode: UserListMode,
    mut on_progress: impl FnMut(UserCount),
) -> Result<(), AppError> {
    let (sender, mut receiver) = mpsc::channel(1);
    let work = async move { count_users(ports, config, policy_id, list_mode, &sender).await };
    let listen = async {
        while let Some(counts) = receiver.recv().await {
            on_progress(counts);
        }
    };
    match join(work, listen).await {
        (Err(ProfileTaskError::Failed(error)), ()) => Err(error),
        _ => Ok(()),
    }
}

/// Counts the users of all policies, or only in the domains of one. It reports after each page of a list.
pub async fn count_users(
    ports: &Ports,
    config: &RealmConfig,
    policy_id: Option<PolicyId>,
    list_mode: UserListMode,
    sender: &mpsc::Sender<UserCount>,
) -> Result<(), ProfileTaskError> {
    let mut counts = UserCount::new(config);
    let is_selected = |policy: &&ManagementPolicy| policy_id.is_none_or(|policy_id| policy.id == policy_id);
    let referenced = scope_connections(config.policies.iter());
    let selected = scope_connections(config.policies.iter().filter(is_selected));
    // An earlier policy may serve the same users through another connection. Then they count for that policy.
    let may_overlap = |connection: &DomainConnection| {
        let mut selected = config.connections.iter().filter(|candidate| selected.contains(&candidate.id));
        selected.any(|candidate| candidate.id == connection.id || candidate.may_share_users(connection))
    };
    let is_relevant =
        |connection: &&DomainConnection| referenced.contains(&connection.id) && may_overlap(connection);
    let connections: Vec<_> = config.connections.iter().filter(is_relevant).collect();
    let mut is_any_counted = connections.is_empty();
    let mut failure = None;
    let mut tally = CountedUserMap::for_connections(&connections);
    for connection in connections {
        match count_connection(&mut counts, &mut tally, ports, config, connection, list_mode, sender).await {
            Ok(()) => is_any_counted = true,
            Err(ProfileTaskError::Disconnected) => return Err(ProfileTaskError::Disconnected),
            Err(ProfileTaskError::Failed(error)) => {
                let domain = connection.alias.clone();
                let code = error.code.as_str().to_owned();
                counts.left_out.push(SkippedDomain { domain, code, why: error_text(&error) });
                failure = failure.or(Some(error));
            }
        }
    }
    match failure {
        Some(error) if !is_any_counted => Err(ProfileTaskError::Failed(error)),
        _ => {
            counts.done = true;
            send_count(sender, &counts).await
        }
    }
}

/// The connections that policies name.
fn scope_connections<'c>(policies: impl Iterator<Item = &'c ManagementPolicy>) -> BTreeSet<ConnectionId> {
    policies.flat_map(|policy| &policy.scope).map(|scope| scope.connection).collect()
}

/// The text of a failure for administrators.
fn error_text(error: &AppError) -> String {
    error.cause.clone().unwrap_or_else(|| error.user_message().to_string())
}

async fn send_count(sender: &mpsc::Sender<UserCount>, counts: &UserCount) -> Result<(), ProfileTaskError> {
    sender.send(counts.clone()).await.map_err(|_| ProfileTaskError::Disconnected)
}

/// The policy and status under which each user was counted. Only needed if several connections may show the same users.
struct CountedUserMap(Option<HashMap<UserId, (Option<usize>, UserStatus)>>);

impl CountedUserMap {
    fn for_connections(connections: &[&DomainConnection]) -> Self {
        let mut pairs = connections
            .iter()
            .enumerate()
            .flat_map(|(index, first)| connections.iter().skip(index + 1).map(move |second| (first, second)));
        Self(pairs.any(|(first, second)| first.may_share_users(second)).then(HashMap::new))
    }

    /// Counts a user once, for the first policy that serves them through any connection. Returns whether they count for the policy in
    /// this place now.
    fn record(
        &mut self,
        counts: &mut UserCount,
        id: UserId,
        index: Option<usize>,
        status: UserStatus,
    ) -> bool {
        if let Some(seen) = &mut self.0 {
            let before = seen.get(&id).copied();
            let is_earlier = |(before, _): (Option<usize>, UserStatus)| match (index, before) {
                (Some(index), Some(before)) => index < before,
                (index, before) => index.is_some() && before.is_none(),
            };
            match before {
                Some(before) if !is_earlier(before) => return false,
                Some((index, status)) => counts.adjust(index, status, |number, amount| *number -= amount),
                None => {}
            }
            seen.insert(id, (index, status));
        }
        counts.adjust(index, status, |number, amount| *number += amount);
        true
    }
}

impl UserCount {
    fn new(config: &RealmConfig) -> Self {
        let blank = |policy: &ManagementPolicy| PolicyCount {
            id: policy.id,
            name: policy.name.clone(),
            users: 0,
            registered: 0,
            can_reset: 0,
            inside_only: 0,
            profile_only: 0,
            with_profile: 0,
            must_update: 0,
            locked: 0,
            gone: BTreeSet::new(),
        };
        let policies = config.policies.iter().map(blank).collect();
        let left_out = Vec::new();
        let people = Vec::new();
        let census_users = Vec::new();
        Self {
            users: 0,
            unserved: 0,
            policies,
            left_out,
            people,
            census_users,
            disabled_users: Vec::new(),
            abilities: Vec::new(),
            done: false,
        }
    }

    fn adjust(&mut self, index: Option<usize>, status: UserStatus, apply: impl Fn(&mut u64, u64)) {
        apply(&mut self.users, 1);
        match index {
            Some(index) => {
                if let Some(policy) = self.policies.get_mut(index) {
                    apply(&mut policy.users, 1);
                    apply(&mut policy.registered, u64::from(status.registered));
                    apply(
                        &mut policy.can_reset,
                        u64::from(status.has_enough_methods && status.obstacle.is_none()),
                    );
                    apply(&mut policy.inside_only, u64::from(status.inside_only));
                    apply(&mut policy.profile_only, u64::from(status.profile_only));
                    apply(&mut policy.with_profile, u64::from(status.has_profile));
                    apply(&mut policy.must_update, u64::from(status.must_update));
                    apply(&mut policy.locked, u64::from(status.locked));
                }
            }
            None => apply(&mut self.unserved, 1),
        }
    }
}
