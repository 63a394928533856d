//! Logs the collector's outages: one line when an outage begins, whatever kinds of records it concerns, and one when it ends,
//! with the number of lost records.

use super::collector::PostError;
use super::queue::{ExportCounters, OtlpSignal};
use std::sync::{Arc, Mutex, PoisonError};

/// What was already logged.
struct OutageState {
    of_trouble: bool,
    /// Whether the last batch of each kind failed.
    is_failing: [bool; 2],
    /// The number of dropped records before the outage.
    before: u64,
    /// The number of dropped records at the last batch.
    lately: u64,
}

/// Shared by the senders of both kinds.
pub(super) struct OutageLog {
    counts: Arc<ExportCounters>,
    told: Mutex<OutageState>,
}

impl OutageLog {
    pub(super) fn new(counts: Arc<ExportCounters>) -> Self {
        let dropped = counts.dropped();
        let told =
            OutageState { of_trouble: false, is_failing: [false; 2], before: dropped, lately: dropped };
        Self { counts, told: Mutex::new(told) }
    }

    /// Records the result of a batch, and logs a change.
    pub(super) fn record(&self, signal: OtlpSignal, result: &Result<(), PostError>, collector: &str) {
        let dropped = self.counts.dropped();
        let mut told = self.told.lock().unwrap_or_else(PoisonError::into_inner);
        let was_failing = told.is_failing.contains(&true);
        let [logs, traces] = &mut told.is_failing;
        match signal {
            OtlpSignal::Logs => *logs = result.is_err(),
            OtlpSignal::Traces => *traces = result.is_err(),
        }
        let is_failing = told.is_failing.contains(&true);
        let goes_on = dropped > std::mem::replace(&mut told.lately, dropped);
        match result {
            Err(error) if !told.of_trouble => {
                told.of_trouble = true;
                tracing::warn!(
                    collector,
                    kind = signal.as_str(),
                    %error,
                    "the OTLP collector does not accept records; the node keeps running, and drops records once its buffer is full"
                );
            }
            Ok(()) if told.of_trouble && !is_failing && (was_failing || !goes_on) => {
                told.of_trouble = false;
                let dropped = dropped - std::mem::replace(&mut told.before, dropped);
                tracing::info!(dropped, "the OTLP collector accepts records again");
            }
            Ok(()) if !told.of_trouble && goes_on => {
                told.of_trouble = true;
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
    fn told(trouble: &OutageLog, steps: Vec<(OtlpSignal, Result<(), PostError>, u64)>) -> Vec<bool> {
        let step = |(signal, result, dropped)| {
            trouble.counts.add(signal, ExportOutcome::Dropped, dropped);
            trouble.record(signal, &result, "x");
            trouble.told.lock().unwrap().of_trouble
        };
        steps.into_iter().map(step).collect()
    }

    #[test]
    fn trouble_is_told_when_it_begins_and_when_it_is_over() {
        let trouble = OutageLog::new(Arc::default());
        let steps =
            [(Ok(()), 0), (Ok(()), 5), (Ok(()), 5), (Ok(()), 0), (busy(), 0), (busy(), 5), (Ok(()), 4)];
        let steps = steps.into_iter().map(|(result, dropped)| (OtlpSignal::Logs, result, dropped)).collect();
        assert_eq!(told(&trouble, steps), [false, true, true, false, true, true, false]);
        assert_eq!(trouble.told.lock().unwrap().before, 19);
    }

    #[test]
    fn it_is_over_when_it_is_over_for_every_kind() {
        let trouble = OutageLog::new(Arc::default());
        let logs = OtlpSignal::Logs;
        let traces = OtlpSignal::Traces;
        let steps = vec![
            (logs, busy(), 0),
            (traces, Ok(()), 0),
            (traces, busy(), 0),
            (logs, Ok(()), 0),
            (traces, Ok(()), 0),
        ];
        assert_eq!(told(&trouble, steps), [true, true, true, true, false]);
    }
}
