//! The queues between code that logs and the sending thread. Each kind of record has its own queue, so that records
//! that the collector refuses do not block the other kind. The queues have a limited size, and nobody waits when one
//! is full.

use opentelemetry_proto::tonic::logs::v1::LogRecord;
use opentelemetry_proto::tonic::trace::v1::Span;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use tokio::sync::mpsc;

/// The most records in a queue. Each has at most 16 KiB ([`super::fields`]).
pub(super) const QUEUE_CAPACITY: usize = 2048;

/// The kind of a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OtlpSignal {
    Logs,
    Traces,
}

impl OtlpSignal {
    pub(crate) const ALL: [Self; 2] = [Self::Logs, Self::Traces];

    /// The name in settings, metrics and URLs.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Logs => "logs",
            Self::Traces => "traces",
        }
    }
}

/// The outcome of a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ExportOutcome {
    /// The collector accepted it.
    Sent,
    /// The queue was full, or the collector refused it.
    Dropped,
}

/// The number of records by kind and outcome.
#[derive(Debug, Default)]
pub(super) struct ExportCounters([[AtomicU64; 2]; 2]);

impl ExportCounters {
    fn counter(&self, signal: OtlpSignal, outcome: ExportOutcome) -> &AtomicU64 {
        let [logs, traces] = &self.0;
        let [sent, dropped] = match signal {
            OtlpSignal::Logs => logs,
            OtlpSignal::Traces => traces,
        };
        match outcome {
            ExportOutcome::Sent => sent,
            ExportOutcome::Dropped => dropped,
        }
    }

    pub(super) fn add(&self, signal: OtlpSignal, outcome: ExportOutcome, amount: u64) {
        self.counter(signal, outcome).fetch_add(amount, Ordering::Relaxed);
    }

    pub(super) fn get(&self, signal: OtlpSignal, outcome: ExportOutcome) -> u64 {
        self.counter(signal, outcome).load(Ordering::Relaxed)
    }

    /// The dropped records of both kinds.
    pub(super) fn dropped(&self) -> u64 {
        OtlpSignal::ALL.into_iter().map(|signal| self.get(signal, ExportOutcome::Dropped)).sum()
    }
}

#[derive(Debug)]
pub(super) enum OtlpRecord {
    Log(LogRecord),
    Span(Span),
}

impl OtlpRecord {
    pub(super) fn as_log(&self) -> Option<&LogRecord> {
        if let Self::Log(record) = self { Some(record) } else { None }
    }

    pub(super) fn as_span(&self) -> Option<&Span> {
        if let Self::Span(span) = self { Some(span) } else { None }
    }

    fn signal(&self) -> OtlpSignal {
        match self {
            Self::Log(_) => OtlpSignal::Logs,
            Self::Span(_) => OtlpSignal::Traces,
        }
    }
}

/// The end of the queues where records are added.
#[derive(Debug)]
pub(super) struct QueueSenders {
    logs: mpsc::Sender<OtlpRecord>,
    traces: mpsc::Sender<OtlpRecord>,
    counts: Arc<ExportCounters>,
}

impl QueueSenders {
    /// Never waits. If the queue is full, the record is dropped and counted.
    pub(super) fn enqueue(&self, item: OtlpRecord) {
        let signal = item.signal();
        let queue = match signal {
            OtlpSignal::Logs => &self.logs,
            OtlpSignal::Traces => &self.traces,
        };
        if queue.try_send(item).is_err() {
            self.counts.add(signal, ExportOutcome::Dropped, 1);
        }
    }
}

/// The ends of the queues where records are taken out.
pub(super) struct QueueReceivers {
    pub(super) logs: mpsc::Receiver<OtlpRecord>,
    pub(super) traces: mpsc::Receiver<OtlpRecord>,
}

/// Creates the queues.
pub(super) fn channel(counts: Arc<ExportCounters>) -> (QueueSenders, QueueReceivers) {
    let (logs, logs_out) = mpsc::channel(QUEUE_CAPACITY);
    let (traces, traces_out) = mpsc::channel(QUEUE_CAPACITY);
    (QueueSenders { logs, traces, counts }, QueueReceivers { logs: logs_out, traces: traces_out })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dropped_records_are_counted_by_signal() {
        let counts = Arc::new(ExportCounters::default());
        let (outbox, inboxes) = channel(Arc::clone(&counts));
        let dropped = || OtlpSignal::ALL.map(|signal| counts.get(signal, ExportOutcome::Dropped));
        (0..QUEUE_CAPACITY).for_each(|_| outbox.enqueue(OtlpRecord::Log(LogRecord::default())));
        assert_eq!(dropped(), [0, 0]);
        outbox.enqueue(OtlpRecord::Log(LogRecord::default()));
        outbox.enqueue(OtlpRecord::Span(Span::default()));
        assert_eq!(dropped(), [1, 0], "there is room for the other kind");
        drop(inboxes);
        outbox.enqueue(OtlpRecord::Span(Span::default()));
        outbox.enqueue(OtlpRecord::Span(Span::default()));
        assert_eq!(dropped(), [1, 2]);
    }
}
