//! Real requests of one kind that fail for several users in a row, whatever the server answers.
//!
//! Invariant: time never ends a raised streak. Key holders exchange their streaks and save them, and the newest copy wins.

use super::finding::{Effect, Finding, Severity};
use super::ids::{KeyedHash, NodeId};
use super::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Fewer users may have reasons of their own.
const MIN_USERS: usize = 3;
const MAX_USERS: usize = 100;
const FRESH_FOR: Span = Span::hours(1);

/// One user's failed request.
pub struct UserFailure {
    pub user: UserTag,
    /// What is raised once it has happened to enough users. Its subject names the streak.
    pub finding: Finding,
    /// Until then the user may still succeed.
    pub counts_from: Timestamp,
    pub lacks_right: bool,
    /// The node on which a rehearsal with this user has failed in the same way.
    pub reproduced_on: Option<NodeId>,
}

impl UserFailure {
    #[must_use]
    pub fn new(user: impl Into<UserTag>, finding: Finding, now: Timestamp) -> Self {
        Self { user: user.into(), finding, counts_from: now, lacks_right: false, reproduced_on: None }
    }
}

/// The start of a user's keyed hash, which is enough to tell a few users apart.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct UserTag(u32);

impl From<KeyedHash> for UserTag {
    fn from(KeyedHash([a, b, c, d, ..]): KeyedHash) -> Self {
        Self(u32::from_be_bytes([a, b, c, d]))
    }
}

/// Each with the time from which their failure counts.
type FailedUsers = BTreeMap<UserTag, Timestamp>;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutcomeStreak {
    pub(super) changed_at: Timestamp,
    #[serde(rename = "ends_at")]
    stale_at: Timestamp,
    finding: Finding,
    /// Whether the directory has refused the latest request for lack of a right.
    pub(super) lacks_right: bool,
    /// Those who have failed since the last success.
    in_a_row: FailedUsers,
    /// Nodes of 0.5.0 need the field.
    affected: FailedUsers,
    /// A rehearsal that has passed while users failed is too small a check, so only this one can end the streak.
    #[serde(default)]
    reproduced: Option<(NodeId, UserTag)>,
}

impl OutcomeStreak {
    pub(super) fn new(finding: Finding) -> Self {
        let (changed_at, stale_at, in_a_row, affected) = Default::default();
        Self { changed_at, stale_at, finding, lacks_right: false, in_a_row, affected, reproduced: None }
    }

    fn count(&self, now: Timestamp) -> usize {
        self.in_a_row.values().filter(|from| **from <= now).count()
    }

    fn is_raised(&self, now: Timestamp) -> bool {
        self.count(now) >= MIN_USERS
    }

    pub(super) fn is_stale(&self, now: Timestamp) -> bool {
        now >= self.stale_at
    }

    /// The failure that this node can try again.
    #[must_use]
    pub fn repeatable(&self, node: NodeId, now: Timestamp) -> Option<UserFailure> {
        let (_, user) = self.reproduced.filter(|(on, _)| *on == node && self.is_raised(now))?;
        Some(UserFailure { reproduced_on: Some(node), ..UserFailure::new(user, self.finding.clone(), now) })
    }

    pub(super) fn add_failure(&mut self, failure: UserFailure, now: Timestamp) {
        let UserFailure { user, finding, counts_from, lacks_right, reproduced_on } = failure;
        if self.is_stale(now) && self.finding(now).is_none() {
            self.clear();
        }
        let mildness = |finding: &Finding| (finding.severity, finding.effect() == Effect::None);
        // What a user may have caused must not hide or prolong an outage.
        if self.is_raised(now) && mildness(&finding) > mildness(&self.finding) {
            return;
        }
        (self.finding, self.lacks_right, self.reproduced) =
            (finding, lacks_right, reproduced_on.map(|node| (node, user)));
        // Whoever fails twice has not overcome it.
        let from = self.in_a_row.get(&user).map(|from| now.min(*from));
        if self.in_a_row.len() >= MAX_USERS {
            self.in_a_row.pop_first();
        }
        self.in_a_row.insert(user, from.unwrap_or(counts_from));
        self.stale_at = self.stale_at.max(counts_from.plus(FRESH_FOR));
    }

    /// The user has given up, so their failure counts from now on.
    pub(super) fn confirm(&mut self, user: KeyedHash, now: Timestamp) {
        self.in_a_row.entry(user.into()).and_modify(|from| *from = now.min(*from));
    }

    pub(super) fn clear(&mut self) {
        (self.lacks_right, self.reproduced) = (false, None);
        self.in_a_row.clear();
        self.affected.clear();
    }

    pub(super) fn finding(&self, now: Timestamp) -> Option<Finding> {
        let finding = self.finding.clone();
        if !self.is_raised(now) {
            let is_mentioned_early =
                finding.code.severity() == Severity::Note && finding.severity == Severity::Bad;
            let note = Finding { impact: finding.code.impact().to_owned(), ..finding }
                .with_severity(Severity::Note)
                .with_effect(Effect::None);
            return (is_mentioned_early && self.count(now) > 0 && !self.is_stale(now)).then_some(note);
        }
        let what = format!("{} This has happened to several users in a row.", finding.what);
        if !self.is_stale(now) {
            return Some(Finding {
                what,
                remedy: format!("{} The next success of this kind ends it.", finding.remedy),
                ..finding
            });
        }
        let effect = Some(finding.effect()).filter(|effect| *effect != Effect::None)?;
        let what = format!("{what} Nobody has tried for an hour.");
        let remedy = format!("Reset a test user's password; a success ends this. {}", finding.remedy);
        Some(Finding { what, remedy, ..finding }.in_doubt(effect))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::finding::FindingCode;

    /// `-` is a failure, `?` one that counts after five minutes, `!` the end of that user's task, `+` a success, and `=` minutes.
    fn effect_after(events: &str) -> Option<Effect> {
        let finding = Finding::new(FindingCode::StepsFailing, "", "");
        let (mut streak, mut now) = (OutcomeStreak::new(finding.clone()), Timestamp(1));
        for (sign, number) in events.split(' ').map(|event| event.split_at(1)) {
            let number: u8 = number.parse().unwrap();
            let user = KeyedHash([number; 32]);
            let failure = UserFailure::new(user, finding.clone(), now);
            match sign {
                "-" => streak.add_failure(failure, now),
                "?" => streak
                    .add_failure(UserFailure { counts_from: now.plus(Span::minutes(5)), ..failure }, now),
                "!" => streak.confirm(user, now),
                "+" => streak.clear(),
                _ => now = now.plus(Span::minutes(number.into())),
            }
        }
        streak.finding(now).map(|finding| finding.effect())
    }

    #[test]
    fn three_users_in_a_row_count_until_a_success_and_are_in_doubt_after_an_hour() {
        let (stops, may_stop) = (Some(Effect::StopsSome), Some(Effect::InDoubt(Box::new(Effect::StopsSome))));
        for (events, expected) in [
            ("-1 -1 -1 -2", None),
            ("-1 -2 +4 -3", None),
            ("-1 -2 =60 -3", None),
            ("-1 -2 -3 =59", stops.clone()),
            ("-1 -2 -3 +4", None),
            ("-1 -2 -3 =60", may_stop),
            ("-1 -2 -3 =60 -4", stops.clone()),
            ("-1 -2 -3 =60 +4", None),
            ("?1 ?2 ?3 =4", None),
            ("?1 ?2 ?3 +3 =5", None),
            ("?1 ?2 ?3 =5 ?1", stops.clone()),
            ("?1 ?2 ?3 ?1 ?2", None),
            ("?1 ?2 ?3 ?1 ?2 ?3", stops.clone()),
            ("?1 ?2 ?3 !1 !2 !3", stops),
        ] {
            assert_eq!(effect_after(events), expected, "{events}");
        }
    }

    #[test]
    fn a_streak_of_the_previous_release_opens() {
        let finding = serde_json::json!(Finding::new(FindingCode::StepsFailing, "", ""));
        let saved = serde_json::json!({ "changed_at": 1, "ends_at": 9, "finding": finding, "lacks_right": false, "in_a_row": { "1": 1, "2": 1, "3": 1 }, "affected": {} });
        assert!(serde_json::from_str::<OutcomeStreak>(&saved.to_string()).unwrap().is_raised(Timestamp(2)));
    }
}
