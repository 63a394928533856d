//! Attempts that name their method and browser: which counters they go to, streaks of failures, and known browsers.

use super::ApplyContext;
use crate::authentication::lockout::{AttemptCounter, AttemptTarget, AttemptVerdict, LockoutSettings};
use crate::authentication::method_attempt::{
    AttemptOrigin, FailureStreak, GuessRules, GuessableMethod, KnownBrowser, MethodAttempt, StreakKey,
};
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::{CellKey, RealmState};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::KeyedHash;
use crate::types::time::Timestamp;
use std::collections::BTreeSet;

/// From this limit on, unknown browsers leave one password to the known ones.
const RESERVE_THRESHOLD: u32 = 3;

/// What counting an attempt changes.
pub(super) struct AttemptUpdate {
    counters: Vec<(AttemptTarget, AttemptCounter)>,
    streak: Option<(StreakKey, FailureStreak)>,
    known_browser: Option<KeyedHash>,
    pub(super) remaining: u32,
}

impl AttemptUpdate {
    fn count(
        &mut self,
        target: AttemptTarget,
        mut counter: AttemptCounter,
        attempt: &MethodAttempt,
        at: Timestamp,
        settings: &LockoutSettings,
    ) -> Result<(), Rejection> {
        match counter.count_provisionally(attempt.id, at, settings) {
            AttemptVerdict::Locked { until } => return Err(Rejection::Locked { until }),
            AttemptVerdict::Counted { remaining } | AttemptVerdict::Barred { remaining } => {
                self.remaining = self.remaining.min(remaining);
            }
        }
        self.counters.push((target, counter));
        Ok(())
    }
}

/// Browsers that are known only for the password have their own limit, so that its thief evicts none that is known for a method.
fn evict_oldest(browsers: &mut Vec<KnownBrowser>) {
    let (mut by_password, mut by_method) = (0_usize, 0_usize);
    browsers.retain(|browser| {
        let is_by_password = browser.methods.iter().all(|method| *method == GuessableMethod::Password);
        let count = if is_by_password { &mut by_password } else { &mut by_method };
        *count = count.saturating_add(1);
        *count <= KnownBrowser::MAX_PER_USER
    });
}

pub(super) fn streak_key(attempt: &MethodAttempt) -> Option<StreakKey> {
    let method = attempt.method.filter(|method| GuessableMethod::ALL.contains(method))?;
    (attempt.origin != AttemptOrigin::Call).then_some(StreakKey {
        subject: attempt.subject,
        origin: attempt.origin,
        method,
    })
}

impl RealmState {
    /// Why an attempt would not be counted at this time.
    #[must_use]
    pub fn attempt_rejection(&self, attempt: &MethodAttempt, at: Timestamp) -> Option<Rejection> {
        self.plan_attempt(attempt, at).err()
    }

    /// The methods of a user that have failed too often in a row on the Self-Service site, inside or outside.
    pub fn disabled_methods(
        &self,
        subject: KeyedHash,
        rules: GuessRules,
    ) -> impl Iterator<Item = GuessableMethod> {
        GuessableMethod::ALL.into_iter().filter(move |&method| {
            let streaks = AttemptOrigin::SELF_SERVICE
                .map(|origin| self.streaks.get(&StreakKey { subject, origin, method }));
            streaks
                .into_iter()
                .flatten()
                .any(|streak| rules.max_failures.is_some_and(|max| streak.failures >= max))
        })
    }

    pub(super) fn known_browser(&self, attempt: &MethodAttempt, at: Timestamp) -> Option<KeyedHash> {
        let (id, method) = attempt.browser.zip(attempt.method)?;
        let browser = self.known_browsers.get(&attempt.subject)?.iter().find(|browser| browser.id == id)?;
        (at < browser.until
            && browser.failures < KnownBrowser::MAX_FAILURES
            && browser.methods.contains(&method))
        .then_some(id)
    }

    pub(super) fn plan_attempt(
        &self,
        attempt: &MethodAttempt,
        at: Timestamp,
    ) -> Result<AttemptUpdate, Rejection> {
        let config = self.config.as_ref().ok_or(Rejection::NoRealm)?;
        let policy = attempt.policy.map(|id| config.policy(id).ok_or(Rejection::NotFound)).transpose()?;
        let lockout = policy.map_or(LockoutSettings::DEFAULT, |policy| policy.lockout);
        let rules = config.guess_rules(attempt.origin, attempt.policy);
        let known_browser = self.known_browser(attempt, at).filter(|_| rules.is_enabled());
        let mut update =
            AttemptUpdate { counters: Vec::new(), streak: None, known_browser, remaining: u32::MAX };
        let current_counter = |target: AttemptTarget| self.counters.get(&target).cloned().unwrap_or_default();

        if let Some((key, max)) =
            streak_key(attempt).zip(rules.max_failures).filter(|_| known_browser.is_none())
        {
            let failures = self.streaks.get(&key).map_or(0, |streak| streak.failures).saturating_add(1);
            update.remaining = max.checked_sub(failures).ok_or(Rejection::MethodOff)?;
            update.streak = Some((key, FailureStreak { failures, last: at }));
        }
        let user = AttemptTarget::User(attempt.counter);
        if let Some(until) = self.locked_until(user, at) {
            return Err(Rejection::Locked { until });
        }
        let target = match (rules.separate_counters, attempt.method, known_browser) {
            (false, ..) => user,
            (true, None, _) => AttemptTarget::Separate(attempt.dialogue),
            (true, Some(_), Some(browser)) => AttemptTarget::Separate(browser),
            (true, Some(_), None) if attempt.origin.is_outside() => AttemptTarget::Outside(attempt.counter),
            (true, Some(_), None) => AttemptTarget::UnknownBrowsers(attempt.counter),
        };
        update.count(target, current_counter(target), attempt, at, &lockout)?;
        if let Some(limit) = attempt.password_limit {
            let target = AttemptTarget::Password(attempt.subject);
            let mut counter = current_counter(target);
            let has_reserve =
                limit.threshold >= RESERVE_THRESHOLD && rules.separate_counters && known_browser.is_none();
            let mut threshold = limit.threshold.saturating_sub(has_reserve.into());
            // Outside leaves one more to the inside, unless the domain tolerates only one.
            if attempt.origin.is_outside() && threshold > 1 {
                threshold = threshold.saturating_sub(1);
            }
            let limit = LockoutSettings { threshold, ..limit };
            counter.reevaluate_lock(&limit);
            update.count(target, counter, attempt, at, &limit)?;
        }
        Ok(update)
    }
}

impl ApplyContext<'_> {
    pub(super) fn count_method_attempt(&mut self, attempt: &MethodAttempt) -> CommandOutcome {
        let update = self.state.plan_attempt(attempt, self.at)?;
        let remaining = self.store_attempt(attempt, update);
        self.audit(AuditEvent::AttemptCounted { remaining }, Some(attempt.counter));
        Ok(CommandEffect::Attempt(AttemptVerdict::Counted { remaining }))
    }

    /// Returns how many attempts remain.
    pub(super) fn store_attempt(&mut self, attempt: &MethodAttempt, update: AttemptUpdate) -> u32 {
        let AttemptUpdate { counters, streak, known_browser, remaining } = update;
        for (target, counter) in counters {
            self.state.edit().counters().insert(target, counter);
        }
        if let Some((key, streak)) = streak {
            if self.state.streaks.len() >= FailureStreak::MAX_STORED
                && !self.state.streaks.contains_key(&key)
                && let Some(&(_, shortest)) = self.state.streaks_by_length.get_min()
            {
                self.state.edit().streaks().remove(&shortest);
            }
            self.state.edit().streaks().insert(key, streak);
        }
        if let Some(browser) = known_browser.and_then(|id| self.known_browser_mut(attempt.subject, id)) {
            browser.failures = browser.failures.saturating_add(1);
        }
        remaining
    }

    pub(super) fn decide_method_attempt(
        &mut self,
        attempt: &MethodAttempt,
        is_correct: bool,
    ) -> CommandOutcome {
        if !self.store_verdict(attempt, is_correct) {
            return Err(Rejection::NotFound);
        }
        self.audit_decision(is_correct, Some(attempt.counter));
        Ok(CommandEffect::Done)
    }

    /// Returns false if no counter has the attempt among its undecided ones.
    pub(super) fn store_verdict(&mut self, attempt: &MethodAttempt, is_correct: bool) -> bool {
        let MethodAttempt { id, subject, counter, .. } = *attempt;
        // The rules or the browser's state may have changed since the attempt was counted.
        let in_browser = attempt
            .browser
            .is_some_and(|browser| self.record_verdict(AttemptTarget::Separate(browser), id, is_correct));
        let others = [
            AttemptTarget::User(counter),
            AttemptTarget::UnknownBrowsers(counter),
            AttemptTarget::Separate(attempt.dialogue),
            AttemptTarget::Password(subject),
            AttemptTarget::Outside(counter),
        ];
        let was_pending =
            others.map(|target| self.record_verdict(target, id, is_correct)).contains(&true) || in_browser;
        if was_pending && is_correct {
            self.record_success(attempt);
        }
        was_pending
    }

    fn record_success(&mut self, attempt: &MethodAttempt) {
        let config = self.state.config.as_ref();
        if !config.is_some_and(|config| config.guess_rules(attempt.origin, attempt.policy).is_enabled()) {
            return;
        }
        match self
            .state
            .known_browser(attempt, self.at)
            .and_then(|id| self.known_browser_mut(attempt.subject, id))
        {
            Some(browser) => browser.failures = browser.failures.saturating_sub(1),
            // The user's daily success in their own browser must not give strangers new guesses.
            None => self.remove_cells(streak_key(attempt).map(CellKey::Streak).into_iter().collect()),
        }
        if let Some((browser, method)) = attempt.browser.zip(attempt.method) {
            self.remember_browser(attempt.subject, browser, [method].into());
        }
    }

    fn known_browser_mut(&mut self, subject: KeyedHash, id: KeyedHash) -> Option<&mut KnownBrowser> {
        self.state.edit().known_browsers().get_mut(&subject)?.iter_mut().find(|browser| browser.id == id)
    }

    /// Makes it the user's latest browser. The one that was used longest ago gives way.
    pub(super) fn remember_browser(
        &mut self,
        subject: KeyedHash,
        id: KeyedHash,
        mut methods: BTreeSet<GuessableMethod>,
    ) {
        let (at, level) = (self.at, self.state.level);
        let mut failures = 0;
        let browsers = self.state.edit().known_browsers().get_or_default(subject);
        browsers.retain(|browser| at < browser.until && browser.failures < KnownBrowser::MAX_FAILURES);
        for former in browsers.extract_if(.., |browser| browser.id == id) {
            methods.extend(former.methods);
            failures = former.failures;
        }
        browsers.insert(0, KnownBrowser { id, methods, failures, until: at.plus(KnownBrowser::LIFETIME) });
        if level < FeatureLevel::TENTH {
            browsers.truncate(KnownBrowser::MAX_PER_USER);
        } else {
            evict_oldest(browsers);
        }
    }

    pub(super) fn forget_browsers(&mut self, subject: KeyedHash) {
        self.state.edit().known_browsers().remove(&subject);
    }

    /// Turns all methods of a user on again.
    pub(super) fn end_streaks(&mut self, subject: KeyedHash) {
        for subject in Vec::from_iter(self.state.with_typed_names(subject)) {
            for origin in AttemptOrigin::WITH_STREAKS {
                for method in GuessableMethod::ALL {
                    self.state.edit().streaks().remove(&StreakKey { subject, origin, method });
                }
            }
        }
    }
}
