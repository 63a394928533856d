//! Counts each source's failures within a time window. A source that reaches its limit is refused until the window
//! ends.

use super::NetworkSource;
use crate::types::time::{Span, Timestamp};
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The maximum number of tracked sources. While this many have an open window, new sources are not counted.
const MAX_SOURCES: usize = 4096;

/// Failure counts per source. A source's window starts with its first failure.
#[derive(Debug)]
pub struct WindowLimiter<S: Ord = NetworkSource> {
    max_failures: u32,
    window: Span,
    counts: Mutex<BTreeMap<S, FailureCount>>,
}

#[derive(Debug, Clone, Copy)]
struct FailureCount {
    since: Timestamp,
    failures: u32,
}

impl<S: Ord + Copy> WindowLimiter<S> {
    /// Allows each source `max_failures` failures within `window`.
    #[must_use]
    pub const fn new(max_failures: u32, window: Span) -> Self {
        Self { max_failures, window, counts: Mutex::new(BTreeMap::new()) }
    }

    /// Counts a failure.
    pub fn record_failure(&self, source: S, now: Timestamp) {
        let mut counts = self.lock_counts();
        if counts.len() >= MAX_SOURCES && !counts.contains_key(&source) {
            counts.retain(|_, count| !self.is_expired(*count, now));
            if counts.len() >= MAX_SOURCES {
                return;
            }
        }
        let count = counts.entry(source).or_insert(FailureCount { since: now, failures: 0 });
        if self.is_expired(*count, now) {
            *count = FailureCount { since: now, failures: 0 };
        }
        count.failures = count.failures.saturating_add(1);
    }

    /// How long a source is refused from now on, if it is.
    #[must_use]
    pub fn retry_after(&self, source: S, now: Timestamp) -> Option<Span> {
        self.retry_after_with_limit(self.max_failures, source, now)
    }

    /// Like [`Self::retry_after`], with a limit given by the caller.
    #[must_use]
    pub fn retry_after_with_limit(&self, max_failures: u32, source: S, now: Timestamp) -> Option<Span> {
        let counts = self.lock_counts();
        let count = counts.get(&source).filter(|count| count.failures >= max_failures)?;
        (!self.is_expired(*count, now)).then(|| count.since.plus(self.window).since(now))
    }

    /// A clock that was set back ends a window too, so that no source is refused for long.
    fn is_expired(&self, count: FailureCount, now: Timestamp) -> bool {
        now < count.since || now >= count.since.plus(self.window)
    }

    fn lock_counts(&self) -> MutexGuard<'_, BTreeMap<S, FailureCount>> {
        self.counts.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::net::{IpAddr, Ipv4Addr};

    fn source(number: u32) -> NetworkSource {
        IpAddr::V4(Ipv4Addr::from_bits(number)).into()
    }

    fn second(second: u64) -> Timestamp {
        Timestamp(1_000_000).plus(Span::seconds(second))
    }

    #[test]
    fn a_source_is_refused_from_one_too_many_until_its_window_is_over() {
        let window = WindowLimiter::new(2, Span::seconds(60));
        window.record_failure(source(1), second(0));
        assert_eq!(window.retry_after(source(1), second(1)), None);
        window.record_failure(source(1), second(10));
        assert_eq!(window.retry_after(source(1), second(20)), Some(Span::seconds(40)));
        assert_eq!(window.retry_after(source(2), second(20)), None, "another source is not");
        assert_eq!(window.retry_after(source(1), second(60)), None);
        window.record_failure(source(1), second(60));
        assert_eq!(window.retry_after(source(1), second(61)), None, "a new window begins empty");
    }

    #[test]
    fn clock_set_back_causes_no_refusals() {
        let window = WindowLimiter::new(1, Span::seconds(60));
        window.record_failure(source(1), second(100));
        assert_eq!(window.retry_after(source(1), second(99)), None);
    }

    #[test]
    fn tracked_sources_are_bounded_and_expire() {
        let window = WindowLimiter::new(1, Span::seconds(60));
        let many = u32::try_from(MAX_SOURCES).unwrap();
        (0..=many).for_each(|number| window.record_failure(source(number), second(0)));
        assert_eq!(window.lock_counts().len(), MAX_SOURCES);
        assert_eq!(window.retry_after(source(many), second(1)), None);
        window.record_failure(source(many), second(60));
        assert_eq!(window.lock_counts().len(), 1);
        assert!(window.retry_after(source(many), second(61)).is_some());
    }
}
