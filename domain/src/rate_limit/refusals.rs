//! Counts the refusals of each limit for the metrics. Throttles their log lines, so that a flood cannot fill the log.

use crate::ports::Clock;
use crate::types::time::{Span, Timestamp};
use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// The shortest time between two log lines about one limit.
const LOG_INTERVAL: Span = Span::seconds(60);

/// What is limited.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LimitKind {
    /// Commands that wait for the next entry of the log.
    Proposals,
    /// Readers that wait for the next round.
    Reads,
    /// Calls that wait for the stream to another node.
    PeerCalls,
    /// Handshakes of one source: those in progress with unknown peers, and those that failed.
    PeerHandshakes,
    /// Connections to the sites, of all sources.
    Connections,
    /// Connections to the sites, of one source.
    SourceConnections,
    /// Requests of one source that are being answered.
    SourceRequests,
    /// Wrong tokens of one source.
    WrongTokens,
    /// Requests from visitors of a DMZ node.
    Gateway,
}

impl LimitKind {
    pub const ALL: [Self; 9] = [
        Self::Proposals,
        Self::Reads,
        Self::PeerCalls,
        Self::PeerHandshakes,
        Self::Connections,
        Self::SourceConnections,
        Self::SourceRequests,
        Self::WrongTokens,
        Self::Gateway,
    ];

    /// Its name in metrics and in the log.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Proposals => "proposals",
            Self::Reads => "reads",
            Self::PeerCalls => "peer-calls",
            Self::PeerHandshakes => "peer-handshakes",
            Self::Connections => "connections",
            Self::SourceConnections => "source-connections",
            Self::SourceRequests => "source-requests",
            Self::WrongTokens => "wrong-tokens",
            Self::Gateway => "gateway",
        }
    }
}

impl fmt::Display for LimitKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// Counts refusals of one node.
pub struct RefusalCounters {
    clock: Arc<dyn Clock>,
    counts: Mutex<BTreeMap<LimitKind, RefusalCount>>,
}

#[derive(Default)]
struct RefusalCount {
    count: u64,
    logged_count: u64,
    logged_at: Option<Timestamp>,
}

impl RefusalCounters {
    #[must_use]
    pub fn new(clock: Arc<dyn Clock>) -> Arc<Self> {
        Arc::new(Self { clock, counts: Mutex::default() })
    }

    /// Counts a refusal. When it is time for a log line, returns how many there were since the last one.
    #[must_use]
    pub fn record(&self, limit: LimitKind) -> Option<u64> {
        let now = self.clock.now();
        let mut counts = self.lock_counts();
        let entry = counts.entry(limit).or_default();
        entry.count += 1;
        if entry.logged_at.is_some_and(|logged_at| now >= logged_at && now < logged_at.plus(LOG_INTERVAL)) {
            return None;
        }
        entry.logged_at = Some(now);
        Some(entry.count - std::mem::replace(&mut entry.logged_count, entry.count))
    }

    /// The total number of refusals by this limit.
    #[must_use]
    pub fn count(&self, limit: LimitKind) -> u64 {
        self.lock_counts().get(&limit).map_or(0, |entry| entry.count)
    }

    fn lock_counts(&self) -> MutexGuard<'_, BTreeMap<LimitKind, RefusalCount>> {
        self.counts.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl fmt::Debug for RefusalCounters {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(LimitKind::ALL.map(|limit| (limit, self.count(limit)))).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;
    use std::sync::atomic::{AtomicU64, Ordering};

    #[derive(Default)]
    struct Hand(AtomicU64);

    impl Clock for Hand {
        fn now(&self) -> Timestamp {
            Timestamp(self.0.load(Ordering::Relaxed))
        }
    }

    #[test]
    fn refusals_are_logged_first_then_summarised_each_minute() {
        let clock = Arc::new(Hand::default());
        let refusals = RefusalCounters::new(Arc::clone(&clock) as _);
        assert_eq!(refusals.record(LimitKind::Reads), Some(1));
        assert_eq!(refusals.record(LimitKind::Reads), None);
        assert_eq!(refusals.record(LimitKind::Proposals), Some(1), "each limit is told of by itself");
        clock.0.store(LOG_INTERVAL.0, Ordering::Relaxed);
        assert_eq!(refusals.record(LimitKind::Reads), Some(2));
        clock.0.store(0, Ordering::Relaxed);
        assert_eq!(refusals.record(LimitKind::Reads), Some(1), "a clock that was set back silences nothing");
        assert_eq!((refusals.count(LimitKind::Reads), refusals.count(LimitKind::WrongTokens)), (4, 0));
    }

    #[test]
    fn every_limit_has_a_name_of_its_own() {
        let names: BTreeSet<_> = LimitKind::ALL.iter().map(|limit| limit.as_str()).collect();
        assert_eq!(names.len(), LimitKind::ALL.len());
    }
}
