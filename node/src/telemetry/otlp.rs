//! Sends the log and the traces of requests to an OpenTelemetry collector, with OTLP over HTTP in protobuf.
//!
//! A layer of the log subscriber ([`layer`]) puts records into queues of limited size, one for each kind ([`queue`]).
//! A separate thread takes them out in batches ([`sender`]) and sends them to the collector ([`collector`]).
//!
//! Code that logs never waits for the collector. Records that do not fit into the queue are dropped and counted. The
//! thread's own log lines are not sent to the collector, because they could cause an endless loop. The log filter
//! decides which records exist. Nothing is redacted here, since no secret gets into the log (see
//! [`crate::telemetry::log`]).
//!
//! A caller's `traceparent` is ignored, because anybody could write into another's trace.

mod collector;
mod fields;
mod layer;
mod outage_log;
mod queue;
mod sender;

pub use collector::CollectorError;

pub(crate) use layer::OtlpLayer;
pub(crate) use queue::{ExportOutcome, OtlpSignal};

#[cfg(any(test, fuzzing))]
pub(crate) use {collector::parse_headers, sender::rejected_count};

use crate::config::OtlpSettings;
use collector::CollectorClient;
use opentelemetry_proto::tonic::common::v1::any_value::Value;
use opentelemetry_proto::tonic::resource::v1::Resource;
use outage_log::OutageLog;
use passquorum_raft::PeerIdentity;
use queue::ExportCounters;
use sender::BatchSender;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::sync::oneshot;

/// The target of trace spans. They do not appear in the log lines.
pub(crate) const TRACE_TARGET: &str = "passquorum_trace";
/// The time limit for sending the remaining records when the node stops. After that they are lost.
const FLUSH_TIMEOUT: Duration = Duration::from_secs(2);
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(3);

/// The counts of this process, which has only one exporter.
static EXPORT_COUNTERS: OnceLock<Arc<ExportCounters>> = OnceLock::new();

/// The number of records of one kind with this outcome, or 0 without a collector.
pub(crate) fn export_count(signal: OtlpSignal, outcome: ExportOutcome) -> u64 {
    EXPORT_COUNTERS.get().map_or(0, |counts| counts.get(signal, outcome))
}

/// The sending thread. Dropping this ends it. Only [`OtlpExporter::finish`] sends the remaining records.
#[derive(Debug)]
pub struct OtlpExporter {
    stop: [oneshot::Sender<()>; 2],
    done: oneshot::Receiver<()>,
}

impl OtlpExporter {
    /// Starts the thread. The caller adds the layer to the log subscriber.
    ///
    /// # Errors
    /// A file in the settings cannot be used, or the thread cannot be started.
    pub(crate) fn start(
        settings: &OtlpSettings,
        resource: Resource,
    ) -> Result<(Self, OtlpLayer), CollectorError> {
        let collector = Arc::new(CollectorClient::new(settings)?);
        let counts = Arc::clone(EXPORT_COUNTERS.get_or_init(Arc::default));
        let (outbox, inboxes) = queue::channel(Arc::clone(&counts));
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        let runtime = runtime.map_err(CollectorError::Thread)?;
        let (stop_logs, logs_stopped) = oneshot::channel();
        let (stop_traces, traces_stopped) = oneshot::channel();
        let (done_tx, done) = oneshot::channel();
        let outage_log = Arc::new(OutageLog::new(Arc::clone(&counts)));
        let sender = |signal, inbox| {
            let collector = Arc::clone(&collector);
            let counts = Arc::clone(&counts);
            BatchSender::new(signal, inbox, collector, resource.clone(), counts, Arc::clone(&outage_log))
        };
        let logs = sender(OtlpSignal::Logs, inboxes.logs);
        let traces = sender(OtlpSignal::Traces, inboxes.traces);
        let run = move || {
            layer::exclude_current_thread();
            runtime.block_on(async {
                tokio::join!(logs.run(logs_stopped, FLUSH_TIMEOUT), traces.run(traces_stopped, FLUSH_TIMEOUT))
            });
            // Does not wait for a name lookup that is still running.
            runtime.shutdown_background();
            // If the node no longer waits, nothing receives this.
            let _ = done_tx.send(());
        };
        std::thread::Builder::new().name("otlp".to_owned()).spawn(run).map_err(CollectorError::Thread)?;
        Ok((Self { stop: [stop_logs, stop_traces], done }, OtlpLayer::new(outbox, settings.signals)))
    }

    /// Sends the remaining records, for a short time at most.
    pub async fn finish(self) {
        let signalled = self.stop.map(|stop| stop.send(()).is_ok());
        if signalled.contains(&true) && tokio::time::timeout(SHUTDOWN_TIMEOUT, self.done).await.is_err() {
            tracing::warn!("could not send the last records to the OTLP collector in time");
        }
    }
}

/// Identifies the sender with the attributes that OpenTelemetry defines to distinguish processes.
pub(crate) fn resource(name: &str, identity: &PeerIdentity) -> Resource {
    let attributes = [
        ("service.name", "passquorum".to_owned()),
        ("service.version", env!("CARGO_PKG_VERSION").to_owned()),
        ("service.namespace", identity.realm.to_string()),
        ("service.instance.id", identity.node.to_string()),
        ("passquorum.node.name", name.to_owned()),
        ("passquorum.node.role", identity.role.to_string()),
    ];
    let attributes =
        attributes.into_iter().map(|(key, value)| fields::attribute(key, Value::StringValue(value)));
    Resource { attributes: attributes.collect(), ..Resource::default() }
}
