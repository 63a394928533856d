//! Counts how many users each policy serves, and how many of them can reset, must update their profile or are locked. It stores nothing.
//! A domain that does not answer is left out and named, so that the numbers of the others still appear.

use crate::error::AppError;
use crate::passwords::age;
use crate::ports::Ports;
use crate::profile_tasks::{ProfileTaskError, REPORT_INTERVAL};
use crate::reset_ability::ResetAbility;
use crate::reset_ability::obstacle::ResetObstacle;
use crate::survey::{SurveyedReset, SurveyedUser, UserSurvey};
use crate::users::listing::{self, Freshness};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::ports::history::{CensusRegistration, CensusUser};
use passquorum_domain::types::ids::PolicyId;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::pin::pin;
use std::time::Duration;
use tokio::sync::mpsc;
use tokio::time::timeout;

const NAMES_PER_REPORT: usize = 1000;
/// The time that is kept for counting an earlier listing.
const FALLBACK_TIME: Duration = Duration::from_secs(1);

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UserCount {
    /// Users that were checked.
    pub users: u64,
    /// Users whom no policy serves.
    pub unserved: u64,
    /// The policies, in their order.
    pub policies: Vec<PolicyCount>,
    /// The domains whose users were not counted.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub left_out: Vec<SkippedDomain>,
    /// Users who have to register or update, if the caller asked for names. Each report has only those since the last one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub people: Vec<PendingUser>,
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
    /// Those of them with security questions.
    #[serde(skip)]
    pub with_questions: u64,
    /// Those of them whose profile was created under other requirements than the present ones.
    pub must_update: u64,
    /// Those of them who are locked after wrong answers.
    pub locked: u64,
    /// The groups and OUs in its scope that do not exist.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub gone: BTreeSet<DistinguishedName>,
}

/// A user who has to register or update their profile.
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

/// A domain that did not answer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SkippedDomain {
    /// The alias of its connection.
    pub domain: String,
    pub code: String,
    pub why: String,
}

/// Counts the users in the domains of one policy. Returns none if there is no listing within the time limit.
pub async fn count_with_timeout(
    limit: Duration,
    ports: &Ports,
    config: &RealmConfig,
    policy: &ManagementPolicy,
) -> Result<Option<UserCount>, AppError> {
    let is_selected = |connection| policy.scope.iter().any(|scope| scope.connection == connection);
    let freshness = Freshness::FreshWithin(limit.saturating_sub(FALLBACK_TIME));
    let Ok(survey) = timeout(limit, UserSurvey::read(ports, config, is_selected, freshness)).await else {
        return Ok(None);
    };
    UserCount::from_survey(ports, config, survey, |_| {}).await.map(Some)
}

/// Counts the users of all policies, however long that takes. Also returns each user of the domains that answered.
pub async fn take_census(
    ports: &Ports,
    config: &RealmConfig,
) -> Result<(UserCount, Vec<CensusUser>), AppError> {
    take_census_with(ports, config, Freshness::Fresh).await
}

pub(crate) async fn take_census_with(
    ports: &Ports,
    config: &RealmConfig,
    freshness: Freshness,
) -> Result<(UserCount, Vec<CensusUser>), AppError> {
    let survey = UserSurvey::read(ports, config, |_| true, freshness).await;
    // With a later time, a user who was erased since the listing would get their name back.
    let seen = survey.listings.iter().map(|listing| listing.listed_at).min().unwrap_or_default();
    let mut users = Vec::new();
    let on_user = |user: &SurveyedUser<'_>| {
        users.push(CensusUser {
            subject: user.subject,
            connection: user.listing.connection.id,
            name: user.logon_name(),
            unit: user.account.dn.parent(),
            policy: user.policy().map(|policy| policy.id),
            registration: census_registration(user),
            password_expires: age::listed_user_expiry(
                ports,
                config,
                user.listing,
                user.account,
                user.subject,
                user.memberships,
            ),
            seen,
        });
    };
    let counts = UserCount::from_survey(ports, config, survey, on_user).await?;
    users.sort_unstable_by_key(|user| user.subject);
    Ok((counts, users))
}

/// Counts the users of all policies. With `names` it also reports those who have to register or update.
pub async fn count_users(
    ports: &Ports,
    config: &RealmConfig,
    names: bool,
    sender: &mpsc::Sender<UserCount>,
) -> Result<(), ProfileTaskError> {
    let report = |counts| async { sender.send(counts).await.map_err(|_| ProfileTaskError::Disconnected) };
    let mut reading = pin!(UserSurvey::read(ports, config, |_| true, Freshness::Fresh));
    let survey = loop {
        match listing::within(REPORT_INTERVAL, &mut reading).await {
            Some(survey) => break survey,
            None => report(UserCount::new(config)).await?,
        }
    };
    let mut people = Vec::new();
    let on_user = |user: &SurveyedUser<'_>| {
        let must = match census_registration(user) {
            CensusRegistration::Missing => RequiredAction::Register,
            CensusRegistration::Outdated | CensusRegistration::InsideOnly => RequiredAction::Update,
            _ => return,
        };
        let policy = user.policy().filter(|_| names);
        people.extend(policy.map(|policy| PendingUser { user: user.logon_name(), policy: policy.id, must }));
    };
    let counts = UserCount::from_survey(ports, config, survey, on_user).await?;
    people.sort_unstable_by(|left, right| left.user.cmp(&right.user));
    for people in people.chunks(NAMES_PER_REPORT) {
        report(UserCount { people: people.to_vec(), done: false, ..counts.clone() }).await?;
    }
    report(counts).await
}

fn census_registration(user: &SurveyedUser<'_>) -> CensusRegistration {
    use CensusRegistration as Registration;
    if user.account.status.is_closed() {
        return Registration::Disabled;
    }
    let Some(SurveyedReset { ability, .. }) = &user.reset else {
        return if user.account.has_profile { Registration::Current } else { Registration::Missing };
    };
    let is_stuck = ability.inside.missing().is_some() && ability.gap().is_none();
    let cause = match ability.lasting_obstacle() {
        Some(ResetObstacle::SmartCard) => Some(Registration::SmartCard),
        Some(ResetObstacle::NoNotification) => Some(Registration::NoNotification),
        _ if is_stuck && ability.needs_work_mailbox => Some(Registration::WorkMailbox),
        _ => is_stuck.then_some(Registration::NoSuitableMethod),
    };
    cause.unwrap_or(match ability {
        ResetAbility { is_registered: false, .. } | ResetAbility { needs_private_address: true, .. } => {
            Registration::Missing
        }
        _ if ability.missing().is_some_and(|missing| !missing.suitable.is_empty()) => {
            Registration::InsideOnly
        }
        ResetAbility { must_update: true, .. } => Registration::Outdated,
        _ => Registration::Current,
    })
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
            with_questions: 0,
            must_update: 0,
            locked: 0,
            gone: BTreeSet::new(),
        };
        let policies = config.policies.iter().map(blank).collect();
        Self { users: 0, unserved: 0, policies, left_out: Vec::new(), people: Vec::new(), done: false }
    }

    /// Fails if no domain has answered. `on_user` also gets disabled and expired accounts, which are not counted.
    async fn from_survey(
        ports: &Ports,
        config: &RealmConfig,
        survey: UserSurvey<'_>,
        mut on_user: impl FnMut(&SurveyedUser<'_>),
    ) -> Result<Self, AppError> {
        let mut counts = Self { done: true, ..Self::new(config) };
        for (connection, error) in &survey.left_out {
            let error = AppError::from(error.clone());
            if survey.listings.is_empty() {
                return Err(error);
            }
            let why = error.cause.clone().unwrap_or_else(|| error.user_message().to_string());
            counts.left_out.push(SkippedDomain {
                domain: connection.alias.clone(),
                code: error.code.as_str().to_owned(),
                why,
            });
        }
        for (policy, count) in config.policies.iter().zip(&mut counts.policies) {
            for listing in &survey.listings {
                let scopes = policy.scope.iter().filter(|scope| scope.connection == listing.connection.id);
                let names = scopes.flat_map(|scope| scope.groups().chain(scope.ous()));
                count.gone.extend(names.filter(|name| listing.members(name).is_none()).cloned());
            }
        }
        let (state, now) = (ports.consensus.local_state(), ports.now());
        let count_user = |user: SurveyedUser<'_>| {
            on_user(&user);
            if !user.account.status.is_closed() {
                counts.add(&user, state.latest_lock_end(user.subject, now).is_some());
            }
        };
        survey.for_each(ports, count_user).await?;
        Ok(counts)
    }

    fn add(&mut self, user: &SurveyedUser<'_>, is_locked: bool) {
        self.users += 1;
        let count =
            self.policies.iter_mut().find(|count| Some(count.id) == user.policy().map(|policy| policy.id));
        let Some((count, SurveyedReset { rules, facts, ability })) = count.zip(user.reset.as_ref()) else {
            self.unserved += 1;
            return;
        };
        let has_answers = user.account.answers.is_some();
        let can_reset = ability.is_registered && ability.can_reset(Location::Inside);
        let has_any =
            rules.policy.has_derived_list() && (user.account.has_profile || ability.has_other_methods);
        count.users += 1;
        count.registered += u64::from(ability.is_registered || has_any);
        count.can_reset += u64::from(can_reset);
        count.inside_only += u64::from(can_reset && ability.missing().is_some());
        count.profile_only += u64::from(user.account.has_profile && !facts.has_factor());
        count.with_questions += u64::from(has_answers);
        count.must_update += u64::from(ability.must_update);
        count.locked += u64::from(is_locked);
    }
}
