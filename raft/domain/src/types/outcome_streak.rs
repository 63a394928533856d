//! Real requests that fail for several users in a row, whatever the server answers.
//!
//! Key holders exchange their streaks and save them, so a finding outlasts a restart. The newest copy of a streak wins.

use super::finding::{Effect, Finding, Severity};
use super::ids::KeyedHash;
use super::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Fewer users may have reasons of their own.
const MIN_USERS: usize = 3;
const MAX_USERS: usize = 100;

/// One user's failed request.
pub struct UserFailure {
    pub user: KeyedHash,
    /// What is raised once it has happened to enough users. Its subject names the streak.
    pub finding: Finding,
    /// Until then the user may still succeed.
    pub counts_from: Timestamp,
    /// How long it counts.
    pub life: Span,
    pub lacks_right: bool,
}

impl UserFailure {
    /// One that counts at once, and for an hour.
    #[must_use]
    pub fn new(user: KeyedHash, finding: Finding, now: Timestamp) -> Self {
        Self { user, finding, counts_from: now, life: Span::hours(1), lacks_right: false }
    }
}

/// The start of a user's keyed hash, which is enough to tell a few users apart.
type UserTag = u32;
/// Each with the time from which their failure counts.
type FailedUsers = BTreeMap<UserTag, Timestamp>;

fn count(users: &FailedUsers, now: Timestamp) -> usize {
    users.values().filter(|from| **from <= now).count()
}

fn tag(KeyedHash([a, b, c, d, ..]): KeyedHash) -> UserTag {
    UserTag::from_be_bytes([a, b, c, d])
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutcomeStreak {
    pub(super) changed_at: Timestamp,
    pub(super) ends_at: Timestamp,
    finding: Finding,
    /// Whether the directory has refused the latest request for lack of a right.
    pub(super) lacks_right: bool,
    /// Those who have failed since the last success.
    in_a_row: FailedUsers,
    /// Those of earlier rows that were long enough. Only their success ends the finding.
    affected: FailedUsers,
}

impl OutcomeStreak {
    pub(super) fn new(finding: Finding) -> Self {
        let never = Timestamp(0);
        Self {
            changed_at: never,
            ends_at: never,
            finding,
            lacks_right: false,
            in_a_row: BTreeMap::new(),
            affected: BTreeMap::new(),
        }
    }

    fn is_raised(&self, now: Timestamp) -> bool {
        count(&self.affected, now).max(count(&self.in_a_row, now)) >= MIN_USERS
    }

    pub(super) fn add_failure(&mut self, failure: UserFailure, now: Timestamp) {
        let UserFailure { user, finding, counts_from, life, lacks_right } = failure;
        if now >= self.ends_at {
            self.clear();
        }
        let mildness = |finding: &Finding| (finding.severity, finding.effect() == Effect::None);
        // What a user may have caused must not hide or prolong an outage.
        if self.is_raised(now) && mildness(&finding) > mildness(&self.finding) {
            return;
        }
        (self.finding, self.lacks_right) = (finding, lacks_right);
        let from = self.in_a_row.get(&tag(user)).filter(|from| **from <= now).copied();
        if self.in_a_row.len() >= MAX_USERS {
            self.in_a_row.pop_first();
        }
        self.in_a_row.insert(tag(user), from.unwrap_or(counts_from));
        self.ends_at = self.ends_at.max(counts_from.plus(life));
    }

    pub(super) fn add_success(&mut self, user: KeyedHash, now: Timestamp) {
        // A user who overcomes a refusal within their task has not failed.
        for users in [&mut self.in_a_row, &mut self.affected] {
            users.retain(|other, from| *other != tag(user) || *from <= now);
        }
        if self.in_a_row.len() >= MIN_USERS || self.is_raised(now) {
            self.affected.append(&mut self.in_a_row);
        }
        self.in_a_row.clear();
        if self.affected.contains_key(&tag(user)) || self.affected.len() < MIN_USERS {
            self.affected.clear();
        }
        while self.affected.len() > MAX_USERS {
            self.affected.pop_first();
        }
    }

    /// The user has given up, so their failure counts from now on.
    pub(super) fn confirm(&mut self, user: KeyedHash, now: Timestamp) {
        for users in [&mut self.in_a_row, &mut self.affected] {
            users.entry(tag(user)).and_modify(|from| *from = now.min(*from));
        }
    }

    pub(super) fn clear(&mut self) {
        self.lacks_right = false;
        self.in_a_row.clear();
        self.affected.clear();
    }

    pub(super) fn finding(&self, now: Timestamp) -> Option<Finding> {
        let finding = (now < self.ends_at).then(|| self.finding.clone())?;
        let is_mentioned_early =
            finding.code.severity() == Severity::Note && finding.severity == Severity::Bad;
        let partial = Finding { impact: finding.code.impact().to_owned(), ..finding.clone() };
        if !self.is_raised(now) {
            let note = partial.with_severity(Severity::Note).with_effect(Effect::None);
            return (is_mentioned_early && count(&self.in_a_row, now) > 0).then_some(note);
        }
        // Another user has passed since.
        let is_partial = finding.effect() == Effect::StopsDirectory && !self.affected.is_empty();
        let finding = if is_partial { partial.with_effect(Effect::StopsSome) } else { finding };
        Some(Finding {
            what: format!("{} This has happened to several users in a row.", finding.what),
            ..finding
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::finding::FindingCode;

    /// `-` is a failure, `?` one that counts after five minutes, `!` the end of that user's task, `+` a success, and `=` minutes.
    fn effect_after(events: &str) -> Option<Effect> {
        let finding = Finding::new(FindingCode::StepsFailing, "", "").with_effect(Effect::StopsDirectory);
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
                "+" => streak.add_success(user, now),
                _ => now = now.plus(Span::minutes(number.into())),
            }
        }
        streak.finding(now).map(|finding| finding.effect())
    }

    #[test]
    fn three_users_in_a_row_count_until_one_of_them_succeeds_or_an_hour_has_passed() {
        let (all, some) = (Some(Effect::StopsDirectory), Some(Effect::StopsSome));
        for (events, expected) in [
            ("-1 -1 -1 -2", None),
            ("-1 -2 +4 -3", None),
            ("-1 -2 -3", all.clone()),
            ("-1 -2 -3 +4 +5", some.clone()),
            ("-1 -2 -3 +4 -5 +5", None),
            ("-1 -2 -3 +4 +2", None),
            ("-1 -2 -3 ?5 +5", some.clone()),
            ("?1 ?2 ?3 +4 =5", some.clone()),
            ("?1 ?2 ?3 +4 +1 =5", None),
            ("-1 -2 -3 +4 =59", some),
            ("-1 -2 -3 =60", None),
            ("-1 -2 -3 =60 -4", None),
            ("?1 ?2 ?3 =4", None),
            ("?1 ?2 ?3 +3 =5", None),
            ("?1 ?2 ?3 =5", all.clone()),
            ("?1 ?2 ?3 =5 ?1", all.clone()),
            ("?1 ?2 ?3 !1 !2 !3", all),
        ] {
            assert_eq!(effect_after(events), expected, "{events}");
        }
    }
}
