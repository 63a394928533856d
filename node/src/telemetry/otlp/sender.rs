//! Sends one kind of record in batches. A batch that the collector does not accept is sent again after increasing
//! pauses.

use super::collector::{CollectorClient, PostError};
use super::outage_log::OutageLog;
use super::queue::{ExportCounters, ExportOutcome, OtlpRecord, OtlpSignal};
use opentelemetry_proto::tonic::collector::logs::v1::{ExportLogsServiceRequest, ExportLogsServiceResponse};
use opentelemetry_proto::tonic::collector::trace::v1::{
    ExportTraceServiceRequest, ExportTraceServiceResponse,
};
use opentelemetry_proto::tonic::common::v1::InstrumentationScope;
use opentelemetry_proto::tonic::logs::v1::{ResourceLogs, ScopeLogs};
use opentelemetry_proto::tonic::resource::v1::Resource;
use opentelemetry_proto::tonic::trace::v1::{ResourceSpans, ScopeSpans};
use passquorum_containment::contain;
use prost::Message as _;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, timeout, timeout_at};

/// The most records in a batch.
const MAX_BATCH_SIZE: usize = 512;
/// How long a record waits for others.
const BATCH_DELAY: Duration = Duration::from_secs(1);
const INITIAL_BACKOFF: Duration = Duration::from_secs(1);
const MAX_BACKOFF: Duration = Duration::from_secs(16);

pub(super) struct BatchSender {
    signal: OtlpSignal,
    inbox: mpsc::Receiver<OtlpRecord>,
    /// The next records to send.
    batch: Vec<OtlpRecord>,
    collector: Arc<CollectorClient>,
    resource: Resource,
    counts: Arc<ExportCounters>,
    trouble: Arc<OutageLog>,
}

impl BatchSender {
    pub(super) fn new(
        signal: OtlpSignal,
        inbox: mpsc::Receiver<OtlpRecord>,
        collector: Arc<CollectorClient>,
        resource: Resource,
        counts: Arc<ExportCounters>,
        trouble: Arc<OutageLog>,
    ) -> Self {
        Self { signal, inbox, batch: Vec::new(), collector, resource, counts, trouble }
    }

    /// Runs until the signal to stop, then sends the remaining records for a short time. If the signal's sender was
    /// dropped, nothing more is sent.
    pub(super) async fn run(mut self, mut stop: oneshot::Receiver<()>, farewell: Duration) {
        let in_order = tokio::select! {
            word = &mut stop => word.is_ok(),
            () = self.send_on() => true,
        };
        if in_order && timeout(farewell, self.flush()).await.is_err() {
            tracing::warn!("the last records were not sent: the OTLP collector is too slow");
        }
    }

    /// The current batch is a field, so this can be cancelled at any point.
    async fn send_on(&mut self) {
        let mut pause = INITIAL_BACKOFF;
        while self.gather().await {
            match self.deliver().await {
                Err(error) if error.may_pass() => {
                    tokio::time::sleep(error.wanted_pause().unwrap_or_default().max(pause)).await;
                    pause = (pause * 2).min(MAX_BACKOFF);
                }
                // After a refusal the batch is gone, so there is no reason for a longer pause.
                Ok(()) | Err(_) => pause = INITIAL_BACKOFF,
            }
        }
    }

    async fn flush(&mut self) {
        self.inbox.close();
        while self.gather().await {
            if self.deliver().await.is_err_and(|error| error.may_pass()) {
                tracing::warn!("the last records were not sent: the OTLP collector does not accept them");
                return;
            }
        }
    }

    /// Fills the batch. Returns `false` when the queue is closed and empty.
    async fn gather(&mut self) -> bool {
        if self.batch.is_empty() {
            match self.inbox.recv().await {
                Some(item) => self.batch.push(item),
                None => return false,
            }
        }
        let end = Instant::now() + BATCH_DELAY;
        while self.batch.len() < MAX_BATCH_SIZE {
            match timeout_at(end, self.inbox.recv()).await {
                Ok(Some(item)) => self.batch.push(item),
                Ok(None) | Err(_) => break,
            }
        }
        true
    }

    /// Sends the batch. After a temporary failure it is kept, after a refusal it is dropped.
    async fn deliver(&mut self) -> Result<(), PostError> {
        if self.batch.is_empty() {
            return Ok(());
        }
        let answer = self.collector.post(self.signal, self.request()).await;
        // An answer that cannot be parsed counts as full acceptance.
        let refused = |answer: Vec<u8>| contain(|| refused(self.signal, &answer)).ok().flatten();
        let result = self.settle(answer.map(refused));
        self.trouble.record(self.signal, &result, self.collector.url());
        result
    }

    fn request(&self) -> Vec<u8> {
        let resource = Some(self.resource.clone());
        match self.signal {
            OtlpSignal::Logs => {
                let log_records = self.batch.iter().filter_map(OtlpRecord::log).cloned().collect();
                let scope_logs = vec![ScopeLogs { scope: scope(), log_records, ..ScopeLogs::default() }];
                let logs = ResourceLogs { resource, scope_logs, ..ResourceLogs::default() };
                ExportLogsServiceRequest { resource_logs: vec![logs] }.encode_to_vec()
            }
            OtlpSignal::Traces => {
                let spans = self.batch.iter().filter_map(OtlpRecord::span).cloned().collect();
                let scope_spans = vec![ScopeSpans { scope: scope(), spans, ..ScopeSpans::default() }];
                let spans = ResourceSpans { resource, scope_spans, ..ResourceSpans::default() };
                ExportTraceServiceRequest { resource_spans: vec![spans] }.encode_to_vec()
            }
        }
    }

    /// Counts the outcome of a batch. A collector may accept a batch but refuse some of its records.
    fn settle(&mut self, answer: Result<Option<i64>, PostError>) -> Result<(), PostError> {
        let count = self.batch.len() as u64;
        let (refused, result) = match answer {
            Ok(refused) => (u64::try_from(refused.unwrap_or(0)).unwrap_or(0).min(count), Ok(())),
            Err(error) if error.may_pass() => return Err(error),
            Err(error) => (count, Err(error)),
        };
        self.counts.add(self.signal, ExportOutcome::Dropped, refused);
        self.counts.add(self.signal, ExportOutcome::Sent, count - refused);
        self.batch.clear();
        result
    }
}

/// How many records of an accepted batch were refused.
pub(crate) fn refused(signal: OtlpSignal, answer: &[u8]) -> Option<i64> {
    match signal {
        OtlpSignal::Logs => {
            Some(ExportLogsServiceResponse::decode(answer).ok()?.partial_success?.rejected_log_records)
        }
        OtlpSignal::Traces => {
            Some(ExportTraceServiceResponse::decode(answer).ok()?.partial_success?.rejected_spans)
        }
    }
}

fn scope() -> Option<InstrumentationScope> {
    let name = "passquorum".to_owned();
    let version = env!("CARGO_PKG_VERSION").to_owned();
    Some(InstrumentationScope { name, version, ..InstrumentationScope::default() })
}

#[cfg(test)]
mod tests;
