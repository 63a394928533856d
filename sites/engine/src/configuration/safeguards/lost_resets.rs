//! Names the users who can reset their password today, and could not with more safeguards.

use crate::error::AppError;
use crate::ports::Ports;
use crate::profiles::user_count;
use crate::users::{self, standing};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{ListedUser, UserRef};
use passquorum_domain::email::EmailAddress;
use passquorum_domain::policy::safeguards::{Location, Safeguards};
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::ports::UserFilter;
use passquorum_domain::ports::history::{CensusRegistration, CensusUser};
use passquorum_domain::types::ids::KeyedHash;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::timeout;

const DIRECTORY_TIMEOUT: Duration = Duration::from_secs(20);
const MAX_SHOWN_NAMES: usize = 50;
const INCOMPLETE_WARNING: &str =
    "A directory did not list all its users in time, so more users may lose their reset than are named here.";

type UsersBySubject = BTreeMap<KeyedHash, CensusUser>;

/// Logon names by reason.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct LostResets {
    pub too_few_methods: BTreeSet<String>,
    pub inside_only: BTreeSet<String>,
    pub no_address: BTreeSet<String>,
    pub protected: BTreeSet<String>,
    /// Whether a directory failed or was too slow.
    pub incomplete: bool,
}

impl LostResets {
    pub async fn find(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Self {
        let mut lost = Self::default();
        if current.policies != next.policies {
            let result = timeout(DIRECTORY_TIMEOUT, Box::pin(lost.compare(ports, current, next))).await;
            lost.incomplete |= !matches!(result, Ok(Ok(())));
        }
        lost
    }

    /// In whole sentences.
    #[must_use]
    pub fn describe(&self) -> Vec<String> {
        let reasons = [
            (&self.too_few_methods, "can no longer reset once questions stop working, unless they register"),
            (&self.inside_only, "can reset only inside until they add a method"),
            (&self.no_address, "can no longer reset, because the directory has no email address for them"),
            (&self.protected, "can no longer reset, because their accounts are protected"),
        ];
        let sentences = reasons.into_iter().filter(|(names, _)| !names.is_empty()).map(|(names, reason)| {
            let shown: Vec<_> = names.iter().take(MAX_SHOWN_NAMES).map(String::as_str).collect();
            let rest = match names.len() - shown.len() {
                0 => String::new(),
                count => format!(" and {count} more"),
            };
            format!("These users {reason}: {}{rest}.", shown.join(", "))
        });
        sentences.chain(self.incomplete.then(|| INCOMPLETE_WARNING.to_owned())).collect()
    }

    async fn compare(
        &mut self,
        ports: &Ports,
        current: &RealmConfig,
        next: &RealmConfig,
    ) -> Result<(), AppError> {
        let before = self.list_able_users(ports, current).await?;
        let after = self.list_able_users(ports, next).await?;
        let lost = before.values().filter(|user| !after.contains_key(&user.subject));
        self.too_few_methods = lost.map(|user| user.name.clone()).collect();

        let needs_more =
            |user: &CensusUser| is_raised(current, next, user, |safeguards| safeguards.outside_methods);
        if after.values().any(needs_more) {
            let outside = self.list_able_users(ports, &with_outside_needs(next)).await?;
            let lost = after.values().filter(|user| needs_more(user) && !outside.contains_key(&user.subject));
            self.inside_only = lost.map(|user| user.name.clone()).collect();
        }
        self.check_accounts(ports, current, next, &before).await
    }

    async fn list_able_users(
        &mut self,
        ports: &Ports,
        config: &RealmConfig,
    ) -> Result<UsersBySubject, AppError> {
        let (count, users) = user_count::take_census(ports, config).await?;
        self.incomplete |= !count.left_out.is_empty();
        let can_reset = |user: &CensusUser| {
            let reset = user.policy.and_then(|id| config.policy(id)?.workflow(WorkflowKind::ForgotPassword));
            reset.is_some() && user.registration != CensusRegistration::Missing
        };
        Ok(users.into_iter().filter(can_reset).map(|user| (user.subject, user)).collect())
    }

    /// Checks what a census does not show.
    async fn check_accounts(
        &mut self,
        ports: &Ports,
        current: &RealmConfig,
        next: &RealmConfig,
        able_users: &UsersBySubject,
    ) -> Result<(), AppError> {
        let filter =
            UserFilter { with_search_values: true, with_disabled_flag: true, ..UserFilter::default() };
        let connections: BTreeSet<_> = able_users.values().map(|user| user.connection).collect();
        let mut maybe_protected = Vec::new();
        for connection in connections {
            let directory = ports.directories.open(connection).await?;
            let mut pages = directory.list_users(&filter).await?;
            while let Some(page) = pages.next_page().await? {
                for listed in page {
                    let Some(user) = able_users.get(&users::subject(ports, &listed.user)?) else { continue };
                    if listed.is_disabled {
                        self.too_few_methods.remove(&user.name);
                        self.inside_only.remove(&user.name);
                        continue;
                    }
                    if is_raised(current, next, user, |safeguards| safeguards.require_notification)
                        && !has_address(&listed)
                    {
                        self.no_address.insert(user.name.clone());
                    }
                    if is_raised(current, next, user, |safeguards| safeguards.exclude_protected) {
                        maybe_protected.push((listed.user, user.name.clone()));
                    }
                }
            }
        }
        // Last, because it takes requests for each user and so may not finish.
        for (user, name) in maybe_protected {
            if is_excluded(ports, next, &user).await? {
                self.protected.insert(name);
            }
        }
        Ok(())
    }
}

/// Whether the change raises a setting of this user's policy.
fn is_raised<T: Ord>(
    current: &RealmConfig,
    next: &RealmConfig,
    user: &CensusUser,
    setting: fn(&Safeguards) -> T,
) -> bool {
    let read = |config: &RealmConfig| Some(setting(&config.policy(user.policy?)?.safeguards));
    read(current) < read(next)
}

/// A census counts with what a reset needs inside.
fn with_outside_needs(config: &RealmConfig) -> RealmConfig {
    let mut outside = config.clone();
    for policy in &mut outside.policies {
        *policy = policy.at_location(Location::Outside).into_owned();
    }
    outside
}

fn has_address(user: &ListedUser) -> bool {
    let address = user.search_values.get("mail");
    address.is_some_and(|address| {
        passquorum_text::strip_invisible(address).trim().parse::<EmailAddress>().is_ok()
    })
}

async fn is_excluded(ports: &Ports, config: &RealmConfig, user: &UserRef) -> Result<bool, AppError> {
    let Some(matches) = users::find_by_ref(ports, config, user).await? else { return Ok(false) };
    let assessment = standing::assess(config, &matches).await?;
    Ok(assessment.standing.is_protected() && assessment.serving_policy()?.is_none())
}
