//! Attempts: counted first, decided after.

use super::Change;
use crate::authentication::lockout::{AttemptTarget, AttemptVerdict, Counter, LockoutSettings};
use crate::state::audit::AuditEvent;
use crate::state::outcome::{Effect, Outcome, Rejection};
use crate::state::{CellKey, State};
use crate::types::ids::{AttemptId, KeyedHash, PolicyId};
use crate::types::time::Timestamp;

fn subject_of(target: AttemptTarget) -> Option<KeyedHash> {
    match target {
        AttemptTarget::User(subject) => Some(subject),
        AttemptTarget::Source(_) => None,
    }
}

impl State {
    /// Until when a target is locked, if it is.
    #[must_use]
    pub fn locked_until(&self, target: AttemptTarget, at: Timestamp) -> Option<Timestamp> {
        self.counters.get(&target).and_then(|counter| counter.locked_at(at))
    }

    #[must_use]
    pub fn counter(&self, target: AttemptTarget) -> Option<&Counter> {
        self.counters.get(&target)
    }
}

impl Change<'_> {
    pub(super) fn count_attempt(
        &mut self,
        attempt: AttemptId,
        target: AttemptTarget,
        policy: Option<PolicyId>,
    ) -> Outcome {
        let config = self.state.config.as_ref().ok_or(Rejection::NoRealm)?;
        let settings = match (policy, target) {
            (Some(id), _) => config.policy(id).ok_or(Rejection::NotFound)?.lockout,
            // Guesses at a user are limited more strictly than attempts from a source, even if no policy says
            // how.
            (None, AttemptTarget::User(_)) => LockoutSettings::DEFAULT,
            (None, AttemptTarget::Source(_)) => config.general.source_limit,
        };
        let mut counter = self.state.counters.get(&target).cloned().unwrap_or_default();
        let verdict = match target {
            AttemptTarget::User(_) => counter.count_apart(attempt, self.at, &settings),
            // Attempts of a source are never decided.
            AttemptTarget::Source(_) => counter.count(attempt, self.at, &settings),
        };
        match verdict {
            AttemptVerdict::Locked { until } => Err(Rejection::Locked { until }),
            verdict @ AttemptVerdict::Counted { remaining } => {
                self.state.counters.insert(target, counter);
                self.touch(CellKey::Counter(target));
                self.audit(AuditEvent::AttemptCounted { remaining }, subject_of(target));
                Ok(Effect::Attempt(verdict))
            }
        }
    }

    pub(super) fn decide_attempt(
        &mut self,
        attempt: AttemptId,
        target: AttemptTarget,
        right: bool,
    ) -> Outcome {
        let at = self.at;
        let counter = self.state.counters.get_mut(&target).ok_or(Rejection::NotFound)?;
        // Success clears only this attempt. Otherwise an attacker who knows one answer, or the password, could reset
        // the counter and keep guessing the others.
        let known = if right { counter.take_back(attempt) } else { counter.fail_at(attempt, at) };
        let is_clean = right && counter.failures == 0;
        if !known {
            return Err(Rejection::NotFound);
        }
        if is_clean {
            self.state.counters.remove(&target);
        }
        self.touch(CellKey::Counter(target));
        let event = if right { AuditEvent::AttemptSucceeded } else { AuditEvent::AttemptFailed };
        self.audit(event, subject_of(target));
        Ok(Effect::Done)
    }

    pub(super) fn lift_lock(&mut self, subject: KeyedHash) -> Outcome {
        let target = AttemptTarget::User(subject);
        self.state.counters.remove(&target).ok_or(Rejection::NotFound)?;
        self.touch(CellKey::Counter(target));
        self.audit(AuditEvent::LockLifted, Some(subject));
        Ok(Effect::Done)
    }
}
