//! Names the users who can reset their password today, and could not after a change.

use crate::error::AppError;
use crate::ports::Ports;
use crate::profiles::reset_rules::{ResetRules, has_outside_visitors};
use crate::profiles::survey::{SurveyedReset, SurveyedUser, UserSurvey};
use crate::users::listing::Freshness;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::safeguards::Location;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// After this a plan uses the last listing.
pub(crate) const PLAN_FRESHNESS: Freshness = Freshness::FreshWithin(Duration::from_secs(20));
const MAX_SHOWN_NAMES: usize = 50;
const MAX_EXAMPLES: usize = 3;
const INCOMPLETE_WARNING: &str =
    "A directory could not list its users, so more users may be unable to reset than are named here.";

/// Logon names by reason.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct LostResets {
    pub too_few_methods: BTreeSet<String>,
    pub inside_only: BTreeSet<String>,
    pub no_address: BTreeSet<String>,
    pub protected: BTreeSet<String>,
    /// Whether a directory failed.
    pub incomplete: bool,
}

/// Where a user may reset, by the rules for outside even if nobody is outside yet: with their own methods, and with the work
/// mailbox too. Either can be lost.
fn find_access(user: &SurveyedUser<'_>) -> [[bool; 2]; 2] {
    let Some(SurveyedReset { rules, facts, .. }) = &user.reset else { return Default::default() };
    [facts, &facts.with_work_mailbox()].map(|facts| {
        [Location::Inside, Location::Outside].map(|location| rules.access(location, facts).is_ready())
    })
}

impl LostResets {
    /// Compares user by user, so that those who gain a reset hide none who lose it.
    pub async fn find(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Self {
        let mut lost = Self::default();
        if may_lose_resets(ports, current, next) {
            lost.incomplete = !Box::pin(lost.compare(ports, current, next)).await.unwrap_or(false);
        }
        lost
    }

    /// Returns whether all users were listed.
    async fn compare(
        &mut self,
        ports: &Ports,
        current: &RealmConfig,
        next: &RealmConfig,
    ) -> Result<bool, AppError> {
        // The listings for the next version have what the present one needs, too.
        let after = UserSurvey::read(ports, next, |_| true, PLAN_FRESHNESS).await;
        let before = UserSurvey::read(ports, current, |_| true, PLAN_FRESHNESS).await;
        let mut resetting = BTreeMap::new();
        let record = |user: SurveyedUser<'_>| {
            let has_obstacle = user.reset.as_ref().is_none_or(|reset| reset.ability.obstacle.is_some());
            if let access @ [_, [true, _]] = find_access(&user)
                && !has_obstacle
                && !user.account.status.is_closed()
            {
                resetting.insert(user.subject, (user.logon_name(), access));
            }
        };
        before.for_each(ports, record).await?;
        let starts_outside_rules = starts_outside_rules(ports, current, next);
        let compare = |user: SurveyedUser<'_>| {
            let Some((name, had)) = resetting.remove(&user.subject) else { return };
            let lacks_notice = |SurveyedReset { rules, facts, .. }: &SurveyedReset<'_>| {
                rules.lacks_notice(facts.has_address())
            };
            self.no_address.extend(user.reset.as_ref().is_some_and(lacks_notice).then(|| name.clone()));
            let mut changes = had.into_iter().zip(find_access(&user)).filter(|([inside, _], _)| *inside);
            if user.is_excluded {
                self.protected.insert(name);
            } else if changes.clone().any(|(_, [inside, _])| !inside) {
                self.too_few_methods.insert(name);
            } else if changes.any(|([_, had], [_, has])| !has && (had || starts_outside_rules)) {
                self.inside_only.insert(name);
            }
        };
        after.for_each(ports, compare).await?;
        // No policy serves the domain of the others any more.
        self.too_few_methods
            .extend(resetting.into_values().filter(|_| after.left_out.is_empty()).map(|(name, _)| name));
        Ok(before.left_out.is_empty() && after.left_out.is_empty())
    }

    /// The numbers with a few examples, in whole sentences.
    pub(crate) fn summarize(&self, next: &RealmConfig) -> Vec<String> {
        let is_migrating = next
            .policies
            .iter()
            .filter_map(|policy| policy.methods.as_ref())
            .any(|list| list.questions_until.is_some());
        let condition = if is_migrating { ", once questions have stopped working" } else { "" };
        let too_few = format!("their password with what they have registered{condition}");
        let reasons = [
            (&self.too_few_methods, too_few.as_str()),
            (&self.inside_only, "from outside the company network"),
            (&self.no_address, "because the required email cannot be sent"),
            (&self.protected, "because protected accounts are excluded"),
        ];
        let sentences = reasons.into_iter().filter(|(names, _)| !names.is_empty()).map(|(names, reason)| {
            let users = if names.len() == 1 { "user" } else { "users" };
            format!("{} fewer {users} can reset {reason}: {}.", names.len(), list_names(names, MAX_EXAMPLES))
        });
        sentences.chain(self.incomplete.then(|| INCOMPLETE_WARNING.to_owned())).collect()
    }

    /// In whole sentences.
    #[must_use]
    pub fn describe(&self) -> Vec<String> {
        let reasons = [
            (&self.too_few_methods, "can no longer reset once questions stop working, unless they register"),
            (&self.inside_only, "can reset only on the company network until they add a method"),
            (&self.no_address, "can no longer reset, because the directory has no email address for them"),
            (&self.protected, "can no longer reset, because their accounts are protected"),
        ];
        let sentences = reasons
            .into_iter()
            .filter(|(names, _)| !names.is_empty())
            .map(|(names, reason)| format!("These users {reason}: {}.", list_names(names, MAX_SHOWN_NAMES)));
        sentences.chain(self.incomplete.then(|| INCOMPLETE_WARNING.to_owned())).collect()
    }
}

fn list_names(names: &BTreeSet<String>, limit: usize) -> String {
    let shown = names.iter().take(limit).map(String::as_str).collect::<Vec<_>>().join(", ");
    match names.len().saturating_sub(limit) {
        0 => shown,
        count => format!("{shown} and {count} more"),
    }
}

pub(crate) fn may_lose_resets(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> bool {
    starts_outside_rules(ports, current, next) || !keeps_resets(current, next)
}

fn starts_outside_rules(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> bool {
    let state = ports.consensus.local_state();
    !has_outside_visitors(&state, current)
        && has_outside_visitors(&state, next)
        && next.policies.iter().any(|policy| policy.safeguards.has_location_rules())
}

/// Whether the configurations alone show that nobody loses a reset.
fn keeps_resets(current: &RealmConfig, next: &RealmConfig) -> bool {
    current.policies.len() <= next.policies.len()
        && current.policies.iter().zip(&next.policies).all(|(before, after)| {
            before.scope == after.scope
                && before.safeguards.exclude_protected == after.safeguards.exclude_protected
                && current.is_delegated(before.id) == next.is_delegated(after.id)
                && ResetRules::new(current, before).is_equivalent(&ResetRules::new(next, after))
        })
}
