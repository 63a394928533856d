//! Attempt counters. An attempt is counted in the log **before** the answer is checked, so a crash costs the
//! attacker a try.

use crate::types::ids::{AttemptId, KeyedHash};
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// How many wrong guesses cause a lock, how long it lasts, and when the counter is reset (the guide's *Lock Q&A
/// profile* activity).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LockoutSettings {
    /// The number of failures that causes a lock. At least 1.
    pub threshold: u32,
    /// How long the lock lasts.
    pub duration: Span,
    /// Failures older than this no longer count.
    pub reset_after: Span,
}

impl LockoutSettings {
    /// Five failures within 15 minutes lock for 15 minutes.
    pub const DEFAULT: Self =
        Self { threshold: 5, duration: Span::minutes(15), reset_after: Span::minutes(15) };
}

/// What attempts are counted against.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum AttemptTarget {
    /// A user's profile, by keyed hash of its `objectGUID`.
    User(KeyedHash),
    /// Where requests come from, by keyed hash of the network address.
    Source(KeyedHash),
    /// All who guess at a user from browsers that are not known. Its lock stops only their attempts.
    UnknownBrowsers(KeyedHash),
    /// One known browser, or one run or sign-in with a method that cannot be guessed.
    Separate(KeyedHash),
    /// The passwords of a user that go to the domain, from all sites.
    Password(KeyedHash),
    /// As `UnknownBrowsers`, outside the company network.
    Outside(KeyedHash),
}

impl AttemptTarget {
    /// The counters that all visitors of a user or a name share.
    #[must_use]
    pub fn shared_by(subject: KeyedHash) -> [Self; 4] {
        [Self::User, Self::UnknownBrowsers, Self::Password, Self::Outside].map(|target| target(subject))
    }
}

/// The state of one counter.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct AttemptCounter {
    /// Attempts that count, those still undecided included.
    pub failures: u32,
    /// The last attempt.
    pub last_attempt: Timestamp,
    /// Set when the threshold is reached.
    pub locked_until: Option<Timestamp>,
    /// Attempts whose check has not been reported yet.
    pub undecided: BTreeSet<AttemptId>,
    /// When this counter can be forgotten.
    pub forget_at: Timestamp,
}

/// The verdict on one attempt.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum AttemptVerdict {
    /// The attempt was counted, so the caller may check the answer.
    Counted {
        /// Attempts left after this one, before the lock.
        remaining: u32,
    },
    /// Locked: the check must not take place.
    Locked {
        /// When the lock ends.
        until: Timestamp,
    },
    /// Counted for the typed name only. The account is locked, which the visitor must not learn: the answer is wrong without a check.
    Barred { remaining: u32 },
}

impl AttemptCounter {
    /// When the lock ends, if the target is locked at `at`.
    #[must_use]
    pub fn lock_end(&self, at: Timestamp) -> Option<Timestamp> {
        self.locked_until.filter(|until| *until > at)
    }

    /// Counts an attempt. The one that reaches the threshold is still checked; only its success lifts the lock.
    pub fn count(&mut self, attempt: AttemptId, at: Timestamp, settings: &LockoutSettings) -> AttemptVerdict {
        if let Some(until) = self.lock_end(at) {
            return AttemptVerdict::Locked { until };
        }
        let lock_is_over = self.locked_until.is_some();
        if lock_is_over || at.since(self.last_attempt) >= settings.reset_after {
            *self = Self::default();
        }
        self.failures = self.failures.saturating_add(1);
        self.last_attempt = self.last_attempt.max(at);
        self.undecided.insert(attempt);
        if self.failures >= settings.threshold {
            self.locked_until = Some(at.plus(settings.duration));
        }
        self.forget_at = at.plus(settings.reset_after.max(settings.duration));
        AttemptVerdict::Counted { remaining: settings.threshold.saturating_sub(self.failures) }
    }

    /// Like [`Self::count`], but does not delay the reset of earlier failures, since this attempt may turn out right.
    pub fn count_provisionally(
        &mut self,
        attempt: AttemptId,
        at: Timestamp,
        settings: &LockoutSettings,
    ) -> AttemptVerdict {
        let is_old = self.locked_until.is_none() && at.since(self.last_attempt) >= settings.reset_after;
        if is_old && at < self.forget_at && !self.undecided.is_empty() {
            // The old failures expire, but undecided attempts still count.
            self.failures = u32::try_from(self.undecided.len()).unwrap_or(u32::MAX);
            self.last_attempt = at;
            return self.count(attempt, at, settings);
        }
        self.count_in_period(attempt, at, settings)
    }

    /// Like [`Self::count`], but the counter is reset a fixed time after its first attempt, however many follow.
    pub(crate) fn count_in_period(
        &mut self,
        attempt: AttemptId,
        at: Timestamp,
        settings: &LockoutSettings,
    ) -> AttemptVerdict {
        let last = self.last_attempt;
        let verdict = self.count(attempt, at, settings);
        if self.failures > 1 {
            self.last_attempt = last;
        }
        verdict
    }

    /// Locks for at least `span`, and returns when the lock ends. An attempt that is being checked can no longer lift it.
    pub(crate) fn lock(&mut self, at: Timestamp, span: Span) -> Timestamp {
        let until = at.plus(span).max(self.locked_until.unwrap_or_default());
        *self = Self { last_attempt: at, locked_until: Some(until), forget_at: until, ..Self::default() };
        until
    }

    /// Sets or lifts the lock as these settings would have, for a counter that has several thresholds.
    pub(crate) fn reevaluate_lock(&mut self, settings: &LockoutSettings) {
        let until = self.locked_until.unwrap_or(self.last_attempt.plus(settings.duration));
        self.locked_until = (self.failures >= settings.threshold).then_some(until);
    }

    /// When the lock of an administrator ends, if there is one. Only such a lock has no failures.
    #[must_use]
    pub fn admin_lock_end(&self, at: Timestamp) -> Option<Timestamp> {
        self.lock_end(at).filter(|_| self.failures == 0)
    }

    /// Uncounts an attempt that turned out right. Other failures still count. Returns false if the attempt is not among
    /// the undecided ones.
    pub fn refund(&mut self, attempt: AttemptId) -> bool {
        let was_pending = self.undecided.remove(&attempt);
        if was_pending {
            self.failures = self.failures.saturating_sub(1);
            // Counting stops at the threshold, so without this attempt the counter is below it.
            self.locked_until = None;
        }
        was_pending
    }

    /// Records that an attempt counted by [`Self::count_provisionally`] was wrong.
    pub fn fail_at(&mut self, attempt: AttemptId, at: Timestamp) -> bool {
        let was_pending = self.fail(attempt);
        if was_pending {
            self.last_attempt = self.last_attempt.max(at);
        }
        was_pending
    }

    /// Reports that an attempt was wrong: it stays counted.
    pub fn fail(&mut self, attempt: AttemptId) -> bool {
        self.undecided.remove(&attempt)
    }

    /// Returns the counter shifted back to `at`, if a fast clock dated its last attempt in the future.
    pub(crate) fn clamped_to(&self, at: Timestamp) -> Option<Self> {
        let ahead = self.last_attempt.since(at);
        (self.last_attempt > at).then(|| Self {
            last_attempt: at,
            locked_until: self.locked_until.map(|until| until.minus(ahead)),
            forget_at: self.forget_at.minus(ahead),
            ..self.clone()
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use uuid::Uuid;

    const SETTINGS: LockoutSettings =
        LockoutSettings { threshold: 3, duration: Span::minutes(10), reset_after: Span::minutes(5) };

    fn id(n: u128) -> AttemptId {
        AttemptId(Uuid::from_u128(n))
    }

    #[test]
    fn the_attempt_that_reaches_the_threshold_is_checked_and_the_next_is_refused() {
        let mut counter = AttemptCounter::default();
        let at = Timestamp(1_000_000);
        for n in 0..3 {
            assert_eq!(
                counter.count(id(n), at, &SETTINGS),
                AttemptVerdict::Counted { remaining: 2 - u32::try_from(n).unwrap() }
            );
        }
        let until = at.plus(SETTINGS.duration);
        assert_eq!(counter.count(id(9), at, &SETTINGS), AttemptVerdict::Locked { until });
        assert_eq!(counter.count(id(10), until, &SETTINGS), AttemptVerdict::Counted { remaining: 2 });
    }

    #[test]
    fn failures_are_forgotten_though_right_attempts_come_after_them() {
        let mut counter = AttemptCounter::default();
        let at = |minutes| Timestamp(0).plus(Span::minutes(minutes));
        counter.count_provisionally(id(1), at(1), &SETTINGS);
        assert!(counter.fail_at(id(1), at(1)));
        for (number, minutes) in (2..).zip([3, 5]) {
            counter.count_provisionally(id(number), at(minutes), &SETTINGS);
            assert!(counter.refund(id(number)));
        }
        assert_eq!(counter.failures, 1);
        let verdict = counter.count_provisionally(id(9), at(6), &SETTINGS);
        assert_eq!(verdict, AttemptVerdict::Counted { remaining: 2 }, "the first one is five minutes old");
        counter.count_provisionally(id(10), at(7), &SETTINGS);
        assert!(counter.fail_at(id(10), at(7)));
        assert_eq!(counter.last_attempt, at(7));
        assert!(counter.fail_at(id(9), at(7)));

        let mut counter = AttemptCounter::default();
        counter.count_provisionally(id(1), at(1), &SETTINGS);
        assert!(counter.fail_at(id(1), at(1)));
        counter.count_provisionally(id(2), at(5), &SETTINGS);
        let verdict = counter.count_provisionally(id(3), at(6), &SETTINGS);
        assert_eq!(verdict, AttemptVerdict::Counted { remaining: 1 }, "the second one is being checked");
    }

    #[test]
    fn an_attempt_that_is_taken_back_forgives_no_other() {
        let mut counter = AttemptCounter::default();
        for n in 0..3 {
            counter.count(id(n), Timestamp(1), &SETTINGS);
        }
        assert!(counter.fail(id(0)) && counter.fail(id(1)));
        assert!(!counter.refund(id(1)), "it was decided");
        assert!(counter.refund(id(2)));
        assert_eq!((counter.failures, counter.lock_end(Timestamp(2))), (2, None));
        assert_eq!(counter.count(id(3), Timestamp(2), &SETTINGS), AttemptVerdict::Counted { remaining: 0 });
    }

    #[test]
    fn failures_are_forgotten_after_the_reset_span() {
        let mut counter = AttemptCounter::default();
        counter.count(id(1), Timestamp(0), &SETTINGS);
        counter.count(id(2), Timestamp(1), &SETTINGS);
        let later = Timestamp(1).plus(SETTINGS.reset_after);
        assert_eq!(counter.count(id(3), later, &SETTINGS), AttemptVerdict::Counted { remaining: 2 });
    }

    proptest! {
        #[test]
        fn no_more_checks_than_the_threshold_happen_within_one_lock(times in prop::collection::vec(0u64..120_000, 1..60)) {
            let mut counter = AttemptCounter::default();
            let mut sorted = times;
            sorted.sort_unstable();
            let checked = sorted
                .iter()
                .zip(0u128..)
                .filter(|(at, n)| {
                    matches!(counter.count(id(*n), Timestamp(**at), &SETTINGS), AttemptVerdict::Counted { .. })
                })
                .count();
            prop_assert!(checked <= 3, "two minutes lie within one lock of ten");
        }
    }
}
