//! What real users have met: streaks of failures, and successes, which outrank the checks that failed before them.

use super::{BoardState, FindingBoard};
use crate::types::finding::{Finding, FindingCode};
use crate::types::health_report::UserSuccess;
use crate::types::ids::KeyedHash;
use crate::types::outcome_streak::{OutcomeStreak, UserFailure};
use crate::types::time::{Span, Timestamp};
use std::collections::BTreeMap;

const STREAKS_SOURCE: &str = "streaks";
const SUCCESS_LIFE: Span = Span::minutes(15);
/// Rehearsals try only a few users, so a success this recent outranks even a later failure of theirs.
const SAMPLE_DOUBT: Span = Span::minutes(2);

/// A probe has failed for at least this long when its finding is listed.
const PROBE_LEAD: Span = Span::seconds(15);

impl FindingBoard {
    /// The subject of the streak of users whose resets fail, each perhaps at another step. Only a whole reset ends it.
    pub const ANY_STEP: &str = "resets";

    /// Also counts it as a failed reset.
    pub fn record_failed_step(&self, failure: UserFailure, now: Timestamp) {
        let finding = failure.finding.clone().about(Self::ANY_STEP);
        self.record_failure(UserFailure { finding, ..failure }, now);
        self.record_failure(failure, now);
    }

    pub fn record_failure(&self, failure: UserFailure, now: Timestamp) {
        let subject = failure.finding.subject.clone();
        self.lock()
            .streaks
            .entry(subject.clone())
            .or_insert_with(|| OutcomeStreak::new(failure.finding.clone()));
        self.change_streak(&subject, now, |streak| streak.add_failure(failure, now));
    }

    pub fn end_streak(&self, subject: &str, now: Timestamp) {
        self.change_streak(subject, now, OutcomeStreak::clear);
    }

    /// The user's task has ended, so a failure that they might have overcome counts now.
    pub fn confirm_failure(&self, subject: &str, user: KeyedHash, now: Timestamp) {
        self.change_streak(subject, now, |streak| streak.confirm(user, now));
    }

    /// Ends the refusals for lack of a right, once a check has found the missing right. The check also sees the repair.
    pub fn explain_refused_rights(&self, alias: &str, now: Timestamp) {
        if self.refused_for_rights_at(alias).is_some() {
            self.end_streak(alias, now);
        }
    }

    /// When the directory last refused a reset for lack of a right, on any node.
    #[must_use]
    pub fn refused_for_rights_at(&self, alias: &str) -> Option<Timestamp> {
        self.lock().streaks.get(alias).filter(|streak| streak.lacks_right).map(|streak| streak.changed_at)
    }

    fn change_streak(&self, subject: &str, now: Timestamp, change: impl FnOnce(&mut OutcomeStreak)) {
        let mut state = self.lock();
        let Some(streak) = state.streaks.get_mut(subject) else { return };
        let before = streak.clone();
        change(streak);
        if *streak == before {
            return;
        }
        // Another node's clock may be ahead.
        streak.changed_at = now.max(before.changed_at.plus(Span(1)));
        state.has_changed = true;
        drop(state);
        self.judge_streaks(now, |_| true);
    }

    /// Takes in those that another node has sent, or that this one has saved.
    pub fn merge_streaks(&self, streaks: BTreeMap<String, OutcomeStreak>) {
        let mut state = self.lock();
        for (subject, streak) in streaks {
            if state.streaks.get(&subject).is_none_or(|held| held.changed_at < streak.changed_at) {
                state.streaks.insert(subject, streak);
            }
        }
    }

    /// Brings their findings up to date. A stale one ends if the realm no longer has its kind of request.
    pub fn judge_streaks(&self, now: Timestamp, is_in_use: impl Fn(&str) -> bool) {
        let mut state = self.lock();
        state.streaks.retain(|subject, streak| !streak.is_stale(now) || is_in_use(subject));
        let mut findings = Vec::from_iter(state.streaks.values().filter_map(|streak| streak.finding(now)));
        drop(state);
        let others = Vec::from_iter(
            findings.iter().filter(|other| other.subject != Self::ANY_STEP).map(|other| other.what.clone()),
        );
        findings.retain(|finding| finding.subject != Self::ANY_STEP || !others.contains(&finding.what));
        self.set(STREAKS_SOURCE, findings);
    }

    pub fn record_success(&self, success: UserSuccess) {
        self.lock().successes.insert(success, Span(0));
    }

    /// After a restart: the listed finding had been outranked by a success that is now this old.
    pub fn restore_success(&self, finding: &Finding, success: UserSuccess, age: Span) {
        if age < SUCCESS_LIFE {
            let mut state = self.lock();
            state.successes.insert(success, age);
            state.finding_ages.insert((finding.key(), finding.what.clone()), age);
        }
    }

    /// How long ago some node has seen this success, if the finding was listed before it.
    #[must_use]
    pub fn outranking_age(&self, finding: &Finding, success: &UserSuccess) -> Option<Span> {
        let state = self.lock();
        let of_peers = state.peers.values().flat_map(|peer| {
            peer.report
                .successes
                .iter()
                .filter(|(other, _)| other == success)
                .map(|(_, age)| Span(age.0.saturating_add(peer.age.0)))
        });
        let age = of_peers.chain(state.successes.get(success).copied()).min();
        let listed =
            state.finding_ages.get(&(finding.key(), finding.what.clone())).copied().unwrap_or(Span(0));
        let lead = match finding.code {
            FindingCode::RehearsalFailed => listed.max(SAMPLE_DOUBT),
            FindingCode::BalancerLost => Span(listed.0.saturating_add(PROBE_LEAD.0)),
            _ => listed,
        };
        age.filter(|age| *age < lead)
    }
}

impl BoardState {
    pub(super) fn age_outcomes(&mut self, elapsed: Span) {
        self.successes.retain(|_, age| {
            age.0 = age.0.saturating_add(elapsed.0);
            *age < SUCCESS_LIFE
        });
        let age = |finding: &Finding| {
            let key = (finding.key(), finding.what.clone());
            let age = self.finding_ages.get(&key).map_or(0, |age| age.0.saturating_add(elapsed.0));
            (key, Span(age))
        };
        self.finding_ages = self.reported_findings().map(age).collect();
    }
}
