//! Attempts: counted first, decided after.

use super::ApplyContext;
use crate::authentication::lockout::{AttemptCounter, AttemptTarget, AttemptVerdict, LockoutSettings};
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::ids::{AttemptId, KeyedHash, PolicyId};
use crate::types::time::Timestamp;

fn subject_of(target: AttemptTarget) -> Option<KeyedHash> {
    match target {
        AttemptTarget::User(subject) => Some(subject),
        _ => None,
    }
}

impl RealmState {
    /// Until when a target is locked, if it is.
    #[must_use]
    pub fn locked_until(&self, target: AttemptTarget, at: Timestamp) -> Option<Timestamp> {
        self.counters.get(&target).and_then(|counter| counter.lock_end(at))
    }

    /// The counter that locks a user's self-service for every browser, or else one for unknown browsers.
    #[must_use]
    pub fn user_counter(&self, subject: KeyedHash, at: Timestamp) -> Option<&AttemptCounter> {
        let targets = [AttemptTarget::User, AttemptTarget::UnknownBrowsers, AttemptTarget::Outside]
            .map(|target| target(subject));
        let counters = targets.into_iter().filter_map(|target| self.counter(target));
        counters
            .max_by_key(|counter| (counter.admin_lock_end(at), counter.lock_end(at), counter.last_attempt))
    }

    /// When the last lock of a user ends, including those of their password and of their known browsers.
    #[must_use]
    pub fn latest_lock_end(&self, subject: KeyedHash, at: Timestamp) -> Option<Timestamp> {
        self.attempt_targets(subject)
            .filter_map(|target| self.locked_until(target, at))
            .chain(self.objection_lock_end(subject, at))
            .max()
    }

    fn attempt_targets(&self, subject: KeyedHash) -> impl Iterator<Item = AttemptTarget> {
        let browsers = self.known_browsers.get(&subject).into_iter().flatten();
        self.with_typed_names(subject)
            .flat_map(AttemptTarget::shared_by)
            .chain(browsers.map(|browser| AttemptTarget::Separate(browser.id)))
    }

    /// How many attempts from this address were right lately.
    #[must_use]
    pub fn successful_attempts(&self, source: KeyedHash, at: Timestamp) -> u32 {
        self.successful_attempts.get(&source).map_or(0, |successes| successes.recent_count(at))
    }

    #[must_use]
    pub fn counter(&self, target: AttemptTarget) -> Option<&AttemptCounter> {
        self.counters.get(&target)
    }
}

impl ApplyContext<'_> {
    pub(super) fn count_attempt(
        &mut self,
        attempt: AttemptId,
        target: AttemptTarget,
        policy: Option<PolicyId>,
    ) -> CommandOutcome {
        let config = self.state.config.as_ref().ok_or(Rejection::NoRealm)?;
        let settings = match (policy, target) {
            (Some(id), _) => config.policy(id).ok_or(Rejection::NotFound)?.lockout,
            (None, AttemptTarget::Source(_)) => config.general.source_limit,
            // Guesses at a user are limited more strictly than attempts from a source, even if no policy says
            // how.
            (None, _) => LockoutSettings::DEFAULT,
        };
        let mut counter = self.state.counters.get(&target).cloned().unwrap_or_default();
        let verdict = match target {
            // Right attempts must not keep the wrong ones of a busy office from expiring.
            AttemptTarget::Source(_) if config.general.attempts.counts_only_failures() => {
                counter.count_in_period(attempt, self.at, &settings)
            }
            // Attempts of a source are never decided.
            AttemptTarget::Source(_) => counter.count(attempt, self.at, &settings),
            _ => counter.count_provisionally(attempt, self.at, &settings),
        };
        match verdict {
            AttemptVerdict::Locked { until } => Err(Rejection::Locked { until }),
            verdict @ (AttemptVerdict::Counted { remaining } | AttemptVerdict::Barred { remaining }) => {
                self.state.edit().counters().insert(target, counter);
                self.audit(AuditEvent::AttemptCounted { remaining }, subject_of(target));
                Ok(CommandEffect::Attempt(verdict))
            }
        }
    }

    pub(super) fn decide_attempt(
        &mut self,
        attempt: AttemptId,
        target: AttemptTarget,
        is_correct: bool,
    ) -> CommandOutcome {
        if !self.record_verdict(target, attempt, is_correct) {
            return Err(Rejection::NotFound);
        }
        self.audit_decision(is_correct, subject_of(target));
        Ok(CommandEffect::Done)
    }

    /// Returns false if the attempt is not among the undecided ones of this target.
    pub(super) fn record_verdict(
        &mut self,
        target: AttemptTarget,
        attempt: AttemptId,
        is_correct: bool,
    ) -> bool {
        let Some(counter) = self.state.edit().counters().get_mut(&target) else { return false };
        // Success clears only this attempt. Otherwise an attacker who knows one answer, or the password, could reset
        // the counter and keep guessing the others.
        let was_pending =
            if is_correct { counter.refund(attempt) } else { counter.fail_at(attempt, self.at) };
        if was_pending && is_correct && counter.failures == 0 {
            self.state.edit().counters().remove(&target);
        }
        was_pending
    }

    pub(super) fn audit_decision(&mut self, is_correct: bool, subject: Option<KeyedHash>) {
        self.audit(
            if is_correct { AuditEvent::AttemptSucceeded } else { AuditEvent::AttemptFailed },
            subject,
        );
    }

    pub(super) fn refund_attempts(&mut self, source: KeyedHash, attempts: &[AttemptId]) -> CommandOutcome {
        for attempt in attempts {
            self.record_verdict(AttemptTarget::Source(source), *attempt, true);
        }
        let successes = self.state.edit().successful_attempts().get_or_default(source);
        *successes = successes.incremented(self.at);
        Ok(CommandEffect::Done)
    }

    pub(super) fn lift_lock(&mut self, subject: KeyedHash) -> CommandOutcome {
        let counted =
            self.state.attempt_targets(subject).filter(|target| self.state.counters.contains_key(target));
        let targets: Vec<_> = counted.collect();
        let had_objection_lock = self.lift_objection_lock(subject);
        if targets.is_empty() && !had_objection_lock {
            return Err(Rejection::NotFound);
        }
        for target in targets {
            self.state.edit().counters().remove(&target);
        }
        self.audit(AuditEvent::LockLifted, Some(subject));
        Ok(CommandEffect::Done)
    }
}
