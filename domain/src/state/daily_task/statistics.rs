//! The result of the daily count of users.

use crate::authentication::credential::CredentialKind;
use crate::config::RealmConfig;
use crate::policy::ManagementPolicy;
use crate::types::ids::Revision;
use crate::types::ids::{ConnectionId, PolicyId};
use crate::types::outcome_streak::UserTag;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::collections::BTreeSet;

/// How many users there were when they were last counted.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct UserStatistics {
    pub counted_at: Timestamp,
    /// Users who were counted.
    pub users: u64,
    /// Users whom no policy serves.
    pub unserved: u64,
    /// The counts per policy, in the order of the policies.
    pub policies: Vec<PolicyStatistics>,
    /// The domains that are missing in whole or in part.
    pub left_out: Vec<ConnectionId>,
    /// Served users with security questions, from feature level 7 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with_questions: Option<u64>,
    /// Served users with a usable credential of each kind, from feature level 8 on.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub with_credentials: BTreeMap<CredentialKind, u64>,
    /// The served users at the last whole count of each day, oldest first, from feature level 7 on.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub trend: Vec<(Timestamp, u64)>,
    /// From feature level 12 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub able_users: Option<AbleUsers>,
}

impl UserStatistics {
    const MAX_TREND_DAYS: usize = 366;

    /// The users whom some policy serves, each once.
    #[must_use]
    pub fn served_users(&self) -> u64 {
        self.users.saturating_sub(self.unserved)
    }

    /// Continues the trend of the count before. A count that missed a domain does not enter it.
    #[must_use]
    pub fn with_trend_from(self, previous: Option<&Self>) -> Self {
        let mut trend = previous.map(|previous| previous.trend.clone()).unwrap_or_default();
        if self.left_out.is_empty() {
            let day = |at: Timestamp| at.0 / Span::days(1).0;
            trend.retain(|(at, _)| day(*at) < day(self.counted_at));
            trend.push((self.counted_at, self.served_users()));
            trend.drain(..trend.len().saturating_sub(Self::MAX_TREND_DAYS));
        }
        Self { trend, ..self }
    }
}

/// The users of one policy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PolicyStatistics {
    pub policy: PolicyId,
    /// Users whom it serves.
    pub users: u64,
    /// Of these, users with a profile.
    pub registered: u64,
    /// Of all whom it serves, users who can pass its reset, from feature level 8 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub can_reset: Option<u64>,
    /// Of these, users who need another method outside, from feature level 10 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub inside_only: Option<u64>,
    /// Of these, users whose profile no longer satisfies the policy.
    pub must_update: u64,
    /// Users who are locked out of self-service, of all whom it serves.
    pub locked: u64,
}

impl PolicyStatistics {
    /// The users whom pages call registered.
    #[must_use]
    pub fn ready_users(&self) -> u64 {
        self.can_reset.unwrap_or(self.registered)
    }
}

impl RealmConfig {
    /// The policies that serve nobody: they allow no group and no OU, or had no users at the last count.
    #[must_use]
    pub fn idle_policies(&self, statistics: Option<&UserStatistics>) -> Vec<&ManagementPolicy> {
        let statistics = statistics.filter(|statistics| statistics.left_out.is_empty());
        let had_no_users = |policy: &ManagementPolicy| {
            let mut policies = statistics.into_iter().flat_map(|statistics| &statistics.policies);
            policies.any(|entry| entry.policy == policy.id && entry.users == 0)
        };
        self.policies.iter().filter(|policy| !policy.has_allowed_scope() || had_no_users(policy)).collect()
    }
}

/// Who could reset at a count, and who has lost that since an earlier one without anybody accepting it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AbleUsers {
    /// When the oldest listing began.
    pub listed_at: Timestamp,
    pub revision: Revision,
    pub total: u64,
    /// All of them, or those with the lowest hashes.
    pub sample: BTreeSet<UserTag>,
}
