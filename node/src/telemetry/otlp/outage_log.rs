//! Logs the collector's outages: one line when an outage begins, whatever kinds of records it concerns, and one when it ends,
//! with the number of lost records.

use super::collector::PostError;
use super::queue::{ExportCounters, OtlpSignal};
use std::sync::{Arc, Mutex, PoisonError};

/// What was already logged.
struct OutageState {
    is_reported: bool,
    /// Whether the last batch of each kind failed.
    is_failing: [bool; 2],
    /// The number of dropped records before the outage.
    dropped_before_outage: u64,
    /// The number of dropped records at the last batch.
    dropped_at_last_batch: u64,
}

/// Shared by the senders of both kinds.
pub(super) struct OutageLog {
    counts: Arc<ExportCounters>,
    state: Mutex<OutageState>,
}

impl OutageLog {
    pub(super) fn new(counts: Arc<ExportCounters>) -> Self {
        let dropped = counts.dropped();
        let state = OutageState {
            is_reported: false,
            is_failing: [false; 2],
            dropped_before_outage: dropped,
            dropped_at_last_batch: dropped,
        };
        Self { counts, state: Mutex::new(state) }
    }

    /// Records the result of a batch, and logs a change.
    pub(super) fn record(&self, signal: OtlpSignal, result: &Result<(), PostError>, collector: &str) {
        let dropped = self.counts.dropped();
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        let was_failing = state.is_failing.contains(&true);
        let [logs, traces] = &mut state.is_failing;
        match signal {
            OtlpSignal::Logs => *logs = result.is_err(),
            OtlpSignal::Traces => *traces = result.is_err(),
        }
        let is_failing = state.is_failing.contains(&true);
        let is_dropping = dropped > std::mem::replace(&mut state.dropped_at_last_batch, dropped);
        match result {
            Err(error) if !state.is_reported => {
                state.is_reported = true;
                tracing::warn!(
                    collector,
                    kind = signal.as_str(),
                    %error,
                    "the OTLP collector does not accept records; the node keeps running, and drops records once its buffer is full"
                );
            }
            Ok(()) if state.is_reported && !is_failing && (was_failing || !is_dropping) => {
                state.is_reported = false;
                let dropped = dropped - std::mem::replace(&mut state.dropped_before_outage, dropped);
                tracing::info!(dropped, "the OTLP collector accepts records again");
            }
            Ok(()) if !state.is_reported && is_dropping => {
                state.is_reported = true;
                tracing::warn!("dropping records for the OTLP collector: it is too slow, or refuses some");
            }
            Err(_) | Ok(()) => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::queue::ExportOutcome;
    use super::*;
    use http::StatusCode;

    fn busy() -> Result<(), PostError> {
        Err(PostError::Busy(StatusCode::SERVICE_UNAVAILABLE, None))
    }

    /// Whether the last log line reported an outage, after each of these steps.
    fn logged_steps(
        outage_log: &OutageLog,
        steps: Vec<(OtlpSignal, Result<(), PostError>, u64)>,
    ) -> Vec<bool> {
        let step = |(signal, result, dropped)| {
            outage_log.counts.add(signal, ExportOutcome::Dropped, dropped);
            outage_log.record(signal, &result, "x");
            outage_log.state.lock().unwrap().is_reported
        };
        steps.into_iter().map(step).collect()
    }

    #[test]
    fn outage_start_and_end_are_logged() {
        let outage_log = OutageLog::new(Arc::default());
        let steps =
            [(Ok(()), 0), (Ok(()), 5), (Ok(()), 5), (Ok(()), 0), (busy(), 0), (busy(), 5), (Ok(()), 4)];
        let steps = steps.into_iter().map(|(result, dropped)| (OtlpSignal::Logs, result, dropped)).collect();
        assert_eq!(logged_steps(&outage_log, steps), [false, true, true, false, true, true, false]);
        assert_eq!(outage_log.state.lock().unwrap().dropped_before_outage, 19);
    }

    #[test]
    fn outage_ends_when_every_signal_recovers() {
        let outage_log = OutageLog::new(Arc::default());
        let logs = OtlpSignal::Logs;
        let traces = OtlpSignal::Traces;
        let steps = vec![
            (logs, busy(), 0),
            (traces, Ok(()), 0),
            (traces, busy(), 0),
            (logs, Ok(()), 0),
            (traces, Ok(()), 0),
        ];
        assert_eq!(logged_steps(&outage_log, steps), [true, true, true, true, false]);
    }
}
