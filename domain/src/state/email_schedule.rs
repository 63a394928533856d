//! Which email leaves next, and when. The pace is read from the outbox alone, so a new leader keeps it.

use super::RealmState;
use crate::email::{EmailDeliveryError, EmailResult, EmailState, QueuedEmail};
use crate::types::time::{Span, Timestamp};

const MINUTE: Span = Span::minutes(1);
/// Somebody waits for an email that is of no use after this time.
const MAX_AWAITED_LIFETIME: Span = Span::hours(2);
/// The most emails that one window counts. The outbox must still remember them all.
const MAX_PER_WINDOW: u64 = QueuedEmail::MAX_CLOSED as u64 / 2;
/// How many refusals within a minute, with no success since, pause bulk email.
const MAX_REFUSALS: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum EmailPriority {
    /// Codes, passcodes, requests for approval and tests.
    Awaited,
    Notice,
    /// Emails of daily and bulk tasks.
    Bulk,
}

impl RealmState {
    /// The email that may leave now. Claim it before you ask for the next one.
    #[must_use]
    pub fn next_email(&self, now: Timestamp) -> Option<&QueuedEmail> {
        let settings = self.config()?.general.email.as_ref()?;
        let email = self.outbox.values().filter(|email| email.is_due(now)).min_by_key(|email| {
            (
                self.email_priority(email),
                email.attempts > QueuedEmail::MAX_ORDINARY_FAILURES,
                email.not_after,
                email.id,
            )
        })?;
        let per_minute = settings.max_per_minute.map(u64::from);
        let per_day = settings.max_per_day.map(u64::from);
        let may_leave = match self.email_priority(email) {
            EmailPriority::Awaited => self.is_below_rate(per_minute, MINUTE, now),
            EmailPriority::Notice => self.is_below_rate(per_minute.map(without_reserve), MINUTE, now),
            EmailPriority::Bulk => {
                self.is_below_rate(per_minute.map(without_reserve), MINUTE, now)
                    && self.is_below_rate(per_day.map(without_reserve), Span::days(1), now)
                    && !self.is_bulk_email_paused(now)
            }
        };
        may_leave.then_some(email)
    }

    /// Why emails wait, if an administrator has to act. Greylisting and a new leader are no failures.
    #[must_use]
    pub fn outbox_failure(&self) -> Option<EmailDeliveryError> {
        let last_sent_at = self.last_email_sent_at();
        self.outbox.values().filter(|email| email.content().is_some()).find_map(|email| {
            email.tries.last_error.filter(|error| match error {
                EmailDeliveryError::Handover
                | EmailDeliveryError::Unanswered
                | EmailDeliveryError::Relay(_) => false,
                EmailDeliveryError::Deferred(_) => {
                    email.attempts > QueuedEmail::MAX_ORDINARY_FAILURES
                        && !email.has_unfinished_attempt()
                        && last_sent_at < Some(email.queued_at)
                }
                EmailDeliveryError::Unsendable => true,
                // The server works again, perhaps for another leader, long before the next attempt.
                _ => last_sent_at <= Some(email.queued_at),
            })
        })
    }

    fn email_priority(&self, email: &QueuedEmail) -> EmailPriority {
        if email.id.is_from_task() {
            return EmailPriority::Bulk;
        }
        let passcode = email.subject.and_then(|subject| self.passcodes.get(&subject));
        let has_passcode =
            passcode.is_some_and(|passcode| passcode.link.is_none() && passcode.until == email.not_after);
        if has_passcode || email.not_after.since(email.queued_at) <= MAX_AWAITED_LIFETIME {
            EmailPriority::Awaited
        } else {
            EmailPriority::Notice
        }
    }

    /// A large limit is spread over equal windows of its period.
    fn is_below_rate(&self, limit: Option<u64>, period: Span, now: Timestamp) -> bool {
        let Some(limit) = limit else { return true };
        let windows = limit.div_ceil(MAX_PER_WINDOW).max(1);
        let window = Span(period.0.div_ceil(windows));
        let counted = self.outbox.values().filter(|email| match &email.state {
            EmailState::Closed { result, at } => {
                *result != EmailResult::Expired && is_within(*at, window, now)
            }
            EmailState::Waiting { .. } => {
                email.has_unfinished_attempt()
                    && email.last_attempt_at().is_some_and(|at| is_within(at, MINUTE, now))
            }
        });
        (counted.count() as u64) < limit / windows
    }

    fn is_bulk_email_paused(&self, now: Timestamp) -> bool {
        use EmailDeliveryError::{Account, Deferred, Relay};
        let last_sent_at = self.last_email_sent_at();
        let mut refusals = 0;
        for email in self.outbox.values() {
            let (Some(Account | Deferred(_) | Relay(_)), Some(at)) =
                (email.tries.last_error, email.last_attempt_at())
            else {
                continue;
            };
            // Its next attempt must not find the server's limit used up again.
            if self.email_priority(email) == EmailPriority::Awaited
                && email.attempts <= QueuedEmail::MAX_ORDINARY_FAILURES
                && is_within(at, email.next_retry_delay(), now)
            {
                return true;
            }
            if is_within(at, MINUTE, now) && Some(at) >= last_sent_at {
                refusals += 1;
            }
        }
        refusals >= MAX_REFUSALS
    }

    fn last_email_sent_at(&self) -> Option<Timestamp> {
        self.outbox
            .values()
            .filter(|email| matches!(email.state, EmailState::Closed { result: EmailResult::Sent, .. }))
            .filter_map(QueuedEmail::closed_at)
            .max()
    }
}

/// A fifth of each limit is kept for more urgent email.
fn without_reserve(limit: u64) -> u64 {
    (limit * 4 / 5).max(1)
}

/// A time far ahead comes from a wrong clock, and must not stop all email.
fn is_within(at: Timestamp, window: Span, now: Timestamp) -> bool {
    now.since(at) <= window && at.since(now) <= MINUTE
}
