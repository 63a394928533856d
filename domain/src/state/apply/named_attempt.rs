//! Attempts before any proof, which count for the account and for the name that was typed.
//!
//! Invariant: what the visitor learns depends only on the name's counters, which change exactly as those of a name without an account.

use super::ApplyContext;
use super::method_attempt::streak_key;
use crate::authentication::lockout::{AttemptTarget, AttemptVerdict};
use crate::authentication::method_attempt::{MethodAttempt, NamedAttempt, TypedNames};
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::ids::KeyedHash;
use crate::types::time::Timestamp;

fn for_name(NamedAttempt { account, name }: &NamedAttempt) -> MethodAttempt {
    MethodAttempt { subject: name.subject, counter: name.counter, browser: None, ..account.clone() }
}

impl RealmState {
    /// Why the visitor is told that the attempt is not counted.
    #[must_use]
    pub fn named_attempt_rejection(&self, attempt: &NamedAttempt, at: Timestamp) -> Option<Rejection> {
        let shown = if self.shows_account(attempt, at) { attempt.account.clone() } else { for_name(attempt) };
        self.attempt_rejection(&shown, at)
    }

    /// A known browser has given a proof before, and a method that cannot be guessed shares no counter. An administrator's lock is
    /// told to its user.
    fn shows_account(&self, NamedAttempt { account, .. }: &NamedAttempt, at: Timestamp) -> bool {
        account.method.is_none()
            || self.known_browser(account, at).is_some()
            || self.locked_until(AttemptTarget::User(account.counter), at).is_some()
    }

    /// A user, and the names under which attempts at them have failed.
    pub(super) fn with_typed_names(&self, subject: KeyedHash) -> impl Iterator<Item = KeyedHash> {
        let names = self.typed_names.get(&subject).into_iter().flat_map(|typed| &typed.subjects);
        std::iter::once(subject).chain(names.copied())
    }
}

impl ApplyContext<'_> {
    pub(super) fn count_named_attempt(&mut self, attempt: &NamedAttempt) -> CommandOutcome {
        let (account, name) = (&attempt.account, for_name(attempt));
        let verdict = if self.state.shows_account(attempt, self.at) {
            self.count_method_attempt(account)?
        } else {
            let update = self.state.plan_attempt(&name, self.at)?;
            let remaining = self.store_attempt(&name, update);
            CommandEffect::Attempt(if self.count_method_attempt(account).is_ok() {
                AttemptVerdict::Counted { remaining }
            } else {
                self.audit(AuditEvent::AttemptCounted { remaining: 0 }, Some(account.counter));
                AttemptVerdict::Barred { remaining }
            })
        };
        // Also for a passcode, which must turn on the methods of the name under which it is used.
        let until = self.at.plus(TypedNames::LIFETIME);
        let typed = self.state.edit().typed_names().get_or_default(account.subject);
        typed.subjects.retain(|other| *other != name.subject);
        typed.subjects.insert(0, name.subject);
        typed.subjects.truncate(TypedNames::MAX_PER_USER);
        typed.until = until;
        Ok(verdict)
    }

    pub(super) fn decide_named_attempt(
        &mut self,
        attempt: &NamedAttempt,
        is_correct: bool,
    ) -> CommandOutcome {
        let (account, name) = (&attempt.account, for_name(attempt));
        let for_account = self.store_verdict(account, is_correct);
        if !self.store_verdict(&name, is_correct) && !for_account {
            return Err(Rejection::NotFound);
        }
        if is_correct {
            self.forget_clean_name(account.subject, &name);
        }
        self.audit_decision(is_correct, Some(account.counter));
        Ok(CommandEffect::Done)
    }

    /// Most attempts succeed, and must leave no row.
    fn forget_clean_name(&mut self, subject: KeyedHash, name: &MethodAttempt) {
        let state = &self.state;
        let is_clean = state.typed_names.get(&subject).is_some_and(|typed| typed.subjects == [name.subject])
            && AttemptTarget::shared_by(name.subject)
                .iter()
                .all(|target| !state.counters.contains_key(target))
            && streak_key(name).is_none_or(|key| !state.streaks.contains_key(&key));
        if is_clean {
            self.state.edit().typed_names().remove(&subject);
        }
    }
}
