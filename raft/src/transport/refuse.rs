//! Counts refusals by a limit, and logs some of them.

use passquorum_domain::rate_limit::{LimitKind, RefusalCounters};

/// Counts one refusal, and writes a log line from time to time.
pub fn record_refusal(refusals: &RefusalCounters, limit: LimitKind) {
    if let Some(times) = refusals.record(limit) {
        tracing::warn!(%limit, times, "a limit was reached; requests above it were refused");
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use passquorum_domain::ports::Clock;
    use passquorum_domain::types::time::Timestamp;
    use std::sync::atomic::{AtomicU64, Ordering};

    /// A clock that stands still until the test sets it, in milliseconds.
    #[derive(Default)]
    pub(crate) struct Hand(pub(crate) AtomicU64);

    impl Clock for Hand {
        fn now(&self) -> Timestamp {
            Timestamp(self.0.load(Ordering::Relaxed))
        }
    }
}
