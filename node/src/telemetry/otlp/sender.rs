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
    outage_log: Arc<OutageLog>,
}

impl BatchSender {
    pub(super) fn new(
        signal: OtlpSignal,
        inbox: mpsc::Receiver<OtlpRecord>,
        collector: Arc<CollectorClient>,
        resource: Resource,
        counts: Arc<ExportCounters>,
        outage_log: Arc<OutageLog>,
    ) -> Self {
        Self { signal, inbox, batch: Vec::new(), collector, resource, counts, outage_log }
    }

    /// Runs until the signal to stop, then sends the remaining records for a short time. If the signal's sender was
    /// dropped, nothing more is sent.
    pub(super) async fn run(mut self, mut stop: oneshot::Receiver<()>, flush_timeout: Duration) {
        let is_graceful = tokio::select! {
            result = &mut stop => result.is_ok(),
            () = self.send_loop() => true,
        };
        if is_graceful && timeout(flush_timeout, self.flush()).await.is_err() {
            tracing::warn!("the last records were not sent: the OTLP collector is too slow");
        }
    }

    /// The current batch is a field, so this can be cancelled at any point.
    async fn send_loop(&mut self) {
        let mut backoff = INITIAL_BACKOFF;
        while self.fill_batch().await {
            match self.send_batch().await {
                Err(error) if error.is_temporary() => {
                    tokio::time::sleep(error.retry_after().unwrap_or_default().max(backoff)).await;
                    backoff = (backoff * 2).min(MAX_BACKOFF);
                }
                // After a refusal the batch is gone, so there is no reason for a longer pause.
                Ok(()) | Err(_) => backoff = INITIAL_BACKOFF,
            }
        }
    }

    async fn flush(&mut self) {
        self.inbox.close();
        while self.fill_batch().await {
            if self.send_batch().await.is_err_and(|error| error.is_temporary()) {
                tracing::warn!("the last records were not sent: the OTLP collector does not accept them");
                return;
            }
        }
    }

    /// Fills the batch. Returns `false` when the queue is closed and empty.
    async fn fill_batch(&mut self) -> bool {
        if self.batch.is_empty() {
            match self.inbox.recv().await {
                Some(item) => self.batch.push(item),
                None => return false,
            }
        }
        let deadline = Instant::now() + BATCH_DELAY;
        while self.batch.len() < MAX_BATCH_SIZE {
            match timeout_at(deadline, self.inbox.recv()).await {
                Ok(Some(item)) => self.batch.push(item),
                Ok(None) | Err(_) => break,
            }
        }
        true
    }

    /// Sends the batch. After a temporary failure it is kept, after a refusal it is dropped.
    async fn send_batch(&mut self) -> Result<(), PostError> {
        if self.batch.is_empty() {
            return Ok(());
        }
        let response = self.collector.post(self.signal, self.encode_request()).await;
        // An answer that cannot be parsed counts as full acceptance.
        let refused = |response: Vec<u8>| contain(|| rejected_count(self.signal, &response)).ok().flatten();
        let result = self.record_outcome(response.map(refused));
        self.outage_log.record(self.signal, &result, self.collector.url());
        result
    }

    fn encode_request(&self) -> Vec<u8> {
        let resource = Some(self.resource.clone());
        match self.signal {
            OtlpSignal::Logs => {
                let log_records = self.batch.iter().filter_map(OtlpRecord::as_log).cloned().collect();
                let scope_logs = vec![ScopeLogs { scope: scope(), log_records, ..ScopeLogs::default() }];
                let logs = ResourceLogs { resource, scope_logs, ..ResourceLogs::default() };
                ExportLogsServiceRequest { resource_logs: vec![logs] }.encode_to_vec()
            }
            OtlpSignal::Traces => {
                let spans = self.batch.iter().filter_map(OtlpRecord::as_span).cloned().collect();
                let scope_spans = vec![ScopeSpans { scope: scope(), spans, ..ScopeSpans::default() }];
                let spans = ResourceSpans { resource, scope_spans, ..ResourceSpans::default() };
                ExportTraceServiceRequest { resource_spans: vec![spans] }.encode_to_vec()
            }
        }
    }

    /// Counts the outcome of a batch. A collector may accept a batch but refuse some of its records.
    fn record_outcome(&mut self, response: Result<Option<i64>, PostError>) -> Result<(), PostError> {
        let count = self.batch.len() as u64;
        let (refused, result) = match response {
            Ok(refused) => (u64::try_from(refused.unwrap_or(0)).unwrap_or(0).min(count), Ok(())),
            Err(error) if error.is_temporary() => return Err(error),
            Err(error) => (count, Err(error)),
        };
        self.counts.add(self.signal, ExportOutcome::Dropped, refused);
        self.counts.add(self.signal, ExportOutcome::Sent, count - refused);
        self.batch.clear();
        result
    }
}

/// How many records of an accepted batch were refused.
pub(crate) fn rejected_count(signal: OtlpSignal, response: &[u8]) -> Option<i64> {
    match signal {
        OtlpSignal::Logs => {
            Some(ExportLogsServiceResponse::decode(response).ok()?.partial_success?.rejected_log_records)
        }
        OtlpSignal::Traces => {
            Some(ExportTraceServiceResponse::decode(response).ok()?.partial_success?.rejected_spans)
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
