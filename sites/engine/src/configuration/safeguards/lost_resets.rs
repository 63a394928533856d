//! Names the users who can reset their password today, and could not after a change.

use crate::error::AppError;
use crate::ports::Ports;
use crate::profiles::reset_ability::{ResetRules, has_outside_visitors};
use crate::profiles::user_count;
use crate::users::{self, standing};
use futures::future::join;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRef;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::{Instant, timeout_at};

const DIRECTORY_TIMEOUT: Duration = Duration::from_secs(20);
const MAX_SHOWN_NAMES: usize = 50;
const MAX_EXAMPLES: usize = 3;
const INCOMPLETE_WARNING: &str = "A directory did not list all its users in time, so more users may be unable to reset than are named here.";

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
        Self::find_within(DIRECTORY_TIMEOUT, ports, current, next).await
    }

    /// Compares user by user, so that those who gain a reset hide none who lose it.
    pub(crate) async fn find_within(
        limit: Duration,
        ports: &Ports,
        current: &RealmConfig,
        next: &RealmConfig,
    ) -> Self {
        if !may_lose_resets(ports, current, next) {
            return Self::default();
        }
        let starts_outside_rules = starts_outside_rules(ports, current, next);
        let deadline = Instant::now() + limit;
        let (before, after) = join(
            user_count::list_abilities(limit, ports, current),
            user_count::list_abilities(limit, ports, next),
        )
        .await;
        let mut lost = Self { incomplete: !(before.is_complete && after.is_complete), ..Self::default() };
        let mut maybe_protected = Vec::new();
        for (subject, old) in before.users {
            if !old.inside || old.lacks_notice {
                continue;
            }
            let Some(new) = after.users.get(&subject) else {
                // A complete list omits the domains that no policy serves.
                lost.too_few_methods.extend(after.is_complete.then_some(old.name));
                continue;
            };
            if !new.inside {
                lost.too_few_methods.insert(old.name.clone());
            } else if !new.outside && (old.outside || starts_outside_rules) {
                lost.inside_only.insert(old.name.clone());
            }
            if new.lacks_notice {
                lost.no_address.insert(old.name.clone());
            }
            if new.excludes_protected && !old.excludes_protected {
                maybe_protected.push(old);
            }
        }
        // Last, because it takes requests for each user and so may not finish.
        for listed in maybe_protected {
            let Ok(Ok(excluded)) =
                timeout_at(deadline, Box::pin(is_excluded(ports, next, &listed.user))).await
            else {
                lost.incomplete = true;
                break;
            };
            lost.protected.extend(excluded.then_some(listed.name));
        }
        lost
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

async fn is_excluded(ports: &Ports, config: &RealmConfig, user: &UserRef) -> Result<bool, AppError> {
    let Some(matches) = users::find_by_ref(ports, config, user).await? else { return Ok(false) };
    let assessment = standing::assess(config, &matches).await?;
    Ok(assessment.standing.is_protected() && assessment.serving_policy()?.is_none())
}
