//! Finds the interruptions among the attempts of a drill.

use super::load::Attempt;
use passquorum_sites::drill_report::{EntranceHistory, Interruption};
use std::time::Duration;
use tokio::time::Instant;

/// An attempt that takes this much longer than the median was held up, as by an election.
const DELAY: Duration = Duration::from_secs(1);
/// A load balancer with one bad node lets some attempts pass, so this many do not end an interruption.
const PASSES_WITHIN: u32 = 3;
/// A picture has no more columns.
const MAX_MARKS: u64 = 400;

pub(super) fn to_millis(time: Duration) -> u64 {
    u64::try_from(time.as_millis()).unwrap_or(u64::MAX)
}

/// The attempts through one entrance, which were made at this interval.
pub(super) struct AttemptSeries {
    pub(super) name: String,
    pub(super) interval: Duration,
    pub(super) attempts: Vec<Attempt>,
}

impl AttemptSeries {
    pub(super) fn to_history(&self, start: Instant, end: Instant) -> EntranceHistory {
        let since_start = |at: Instant| to_millis(at.saturating_duration_since(start));
        let length = |attempt: &Attempt| attempt.ended_at.saturating_duration_since(attempt.started_at);
        let mut attempts: Vec<_> = self.attempts.iter().collect();
        attempts.sort_by_key(|attempt| attempt.started_at);
        let mut lengths: Vec<_> =
            attempts.iter().filter(|attempt| attempt.is_acknowledged()).map(|it| length(it)).collect();
        lengths.sort();
        let limit = lengths.get(lengths.len() / 2).copied().unwrap_or_default() + DELAY;

        // Each disturbance lasts until an attempt passes that began no earlier.
        let mut next_pass = end;
        let mut disturbed = Vec::new();
        for attempt in attempts.into_iter().rev() {
            if attempt.is_acknowledged() {
                next_pass = next_pass.min(attempt.ended_at);
            }
            if !attempt.is_acknowledged() || length(attempt) > limit {
                disturbed.push((since_start(attempt.started_at), since_start(next_pass), &attempt.failure));
            }
        }

        let (mut interruptions, mut failed_ms) = (Vec::<Interruption>::new(), Vec::new());
        let pause = to_millis(self.interval * PASSES_WITHIN);
        for (from_ms, until_ms, failure) in disturbed.into_iter().rev() {
            let interruption = match interruptions.last_mut() {
                Some(last) if from_ms < last.until_ms.saturating_add(pause) => last,
                _ => interruptions.push_mut(Interruption { from_ms, until_ms, failures: [].into() }),
            };
            interruption.until_ms = until_ms;
            if let Some(cause) = failure {
                *interruption.failures.entry(cause.clone()).or_default() += 1;
                failed_ms.push(from_ms);
            }
        }
        failed_ms.dedup_by_key(|at| *at / (since_start(end) / MAX_MARKS).max(1));
        EntranceHistory { name: self.name.clone(), attempts: self.attempts.len(), failed_ms, interruptions }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// One attempt each second: `.` takes the usual time, a digit that many seconds more, and `x` fails.
    fn interruptions(pattern: &str, usual_ms: u64) -> Vec<(u64, u64, usize)> {
        let start = Instant::now();
        let attempts = (0..).zip(pattern.chars()).map(|(key, mark)| {
            let started_at = start + Duration::from_secs(key);
            let length = Duration::from_millis(usual_ms + 1000 * u64::from(mark.to_digit(10).unwrap_or(0)));
            Attempt {
                key,
                started_at,
                ended_at: started_at + length,
                failure: (mark == 'x').then(String::new),
            }
        });
        let series = AttemptSeries {
            name: String::new(),
            interval: Duration::from_secs(1),
            attempts: attempts.collect(),
        };
        let history = series.to_history(start, start + Duration::from_secs(pattern.len() as u64));
        history.interruptions.iter().map(|it| (it.from_ms, it.until_ms, it.failures.values().sum())).collect()
    }

    #[test]
    fn an_interruption_lasts_from_the_first_disturbed_attempt_to_the_next_pass() {
        assert_eq!(interruptions("........", 100), []);
        assert_eq!(interruptions("........", 1500), [], "a distant site is not interrupted");
        assert_eq!(interruptions("..xxx...", 100), [(2000, 5100, 3)]);
        assert_eq!(interruptions("..321.....", 100), [(2000, 5100, 0)], "an election");
        assert_eq!(interruptions(".x..x..x....x.", 100), [(1000, 8100, 3), (12_000, 13_100, 1)]);
        assert_eq!(interruptions("......xx", 100), [(6000, 8000, 2)]);
        assert_eq!(interruptions("xxx", 100), [(0, 3000, 3)]);
    }
}
