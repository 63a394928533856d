//! The metrics for Prometheus, following its conventions: base units, counters that end in `_total`, and a help text
//! for each metric.
//!
//! Counters and histograms are updated when something happens, and stored here. Gauges are computed for each scrape
//! ([`gauges`]), so that none remains for a member that is gone. Labels have fixed values or name parts of the realm,
//! never anything that a visitor sends.

pub(crate) mod gauges;
mod process;

use http::StatusCode;
use metrics::{
    Counter, Histogram, counter, describe_counter, describe_histogram, histogram, with_local_recorder,
};
use metrics_exporter_prometheus::{PrometheusBuilder, PrometheusRecorder};
use passquorum_domain::state::ticket::{TicketKind, TicketResult};
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

/// The result label for success. Other results are error codes.
pub(crate) const SUCCESS_LABEL: &str = "ok";

/// The upper limits of the histogram buckets in seconds.
const DURATION_BUCKETS: [f64; 11] = [0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 10.0];
/// Histograms store each measurement until it is sorted into its bucket. A scrape does this, and without scrapes a
/// task does it this often.
const UPKEEP_INTERVAL: Duration = Duration::from_secs(5);

const COUNTERS: [(&str, &str); 9] = [
    ("pq_http_requests_total", "Answered requests, by site and class of status."),
    ("pq_refused_total", "Requests, connections and commands that a limit refused, by limit."),
    (
        "pq_proposals_total",
        "Commands that this node asked the realm to commit, by result: ok or an error code.",
    ),
    (
        "pq_directory_requests_total",
        "Requests to domain controllers, by operation and result: ok or an error code.",
    ),
    ("pq_tickets_closed_total", "Directory changes that this node finished, by kind and result."),
    (
        "pq_attempts_total",
        "Authentication attempts of users on this node, by result: right, wrong or locked.",
    ),
    ("pq_log_lines_lost_total", "Lines that could not be written into the log file."),
    ("pq_otlp_sent_total", "Records that the OTLP collector accepted, by signal: logs or traces."),
    (
        "pq_otlp_dropped_total",
        "Records that the OTLP collector did not get, because the buffer was full or it refused them, by signal.",
    ),
];
const HISTOGRAMS: [(&str, &str); 3] = [
    (
        "pq_http_request_duration_seconds",
        "Time from the headers of a request to those of its response, by site.",
    ),
    ("pq_proposal_duration_seconds", "Time from a command to its outcome."),
    ("pq_directory_request_duration_seconds", "Time that domain controllers took to answer, by operation."),
];

/// The counters and histograms of this node since its start.
pub struct Metrics {
    recorder: PrometheusRecorder,
    /// The answered requests by site and status class. The handles are stored because finding them by name takes
    /// longer than counting.
    requests: Mutex<BTreeMap<(&'static str, &'static str), RequestMetrics>>,
    /// The same for proposals, by result.
    proposals: Mutex<BTreeMap<&'static str, RequestMetrics>>,
}

/// The metrics of requests with the same labels.
struct RequestMetrics {
    count: Counter,
    durations: Histogram,
}

impl RequestMetrics {
    fn record(&self, elapsed: Duration) {
        self.count.increment(1);
        self.durations.record(elapsed);
    }
}

impl Default for Metrics {
    fn default() -> Self {
        // This fails only for an empty list of buckets.
        let builder = PrometheusBuilder::new().set_buckets(&DURATION_BUCKETS).unwrap_or_default();
        let recorder = builder.build_recorder();
        with_local_recorder(&recorder, || {
            COUNTERS.into_iter().for_each(|(name, help)| describe_counter!(name, help));
            HISTOGRAMS.into_iter().for_each(|(name, help)| describe_histogram!(name, help));
        });
        let metrics = Self { recorder, requests: Mutex::default(), proposals: Mutex::default() };
        metrics.register_zero_values();
        metrics
    }
}

impl Metrics {
    /// Creates the counters for alerts with the value 0. Otherwise a rate would miss the first event.
    fn register_zero_values(&self) {
        with_local_recorder(&self.recorder, || {
            for kind in ["reset", "change", "unlock", "write-profile"] {
                for result in ["done", "failed", "unknown"] {
                    counter!("pq_tickets_closed_total", "kind" => kind, "result" => result).increment(0);
                }
            }
            for result in ["right", "wrong", "locked"] {
                counter!("pq_attempts_total", "result" => result).increment(0);
            }
            counter!("pq_proposals_total", "result" => SUCCESS_LABEL).increment(0);
            counter!("pq_directory_requests_total", "operation" => "find", "result" => SUCCESS_LABEL)
                .increment(0);
            let _proposals = histogram!("pq_proposal_duration_seconds");
            let _directory = histogram!("pq_directory_request_duration_seconds", "operation" => "find");
        });
    }

    pub(crate) fn count_request(&self, site: &'static str, status: StatusCode, elapsed: Duration) {
        let class = match status.as_u16() / 100 {
            1 => "1xx",
            2 => "2xx",
            3 => "3xx",
            4 => "4xx",
            _ => "5xx",
        };
        let register = || {
            let count = counter!("pq_http_requests_total", "site" => site, "status" => class);
            RequestMetrics {
                count,
                durations: histogram!("pq_http_request_duration_seconds", "site" => site),
            }
        };
        let mut requests = self.requests.lock().unwrap_or_else(PoisonError::into_inner);
        requests
            .entry((site, class))
            .or_insert_with(|| with_local_recorder(&self.recorder, register))
            .record(elapsed);
    }

    pub(crate) fn count_proposal(&self, result: &'static str, elapsed: Duration) {
        let register = || RequestMetrics {
            count: counter!("pq_proposals_total", "result" => result),
            durations: histogram!("pq_proposal_duration_seconds"),
        };
        let mut proposals = self.proposals.lock().unwrap_or_else(PoisonError::into_inner);
        proposals
            .entry(result)
            .or_insert_with(|| with_local_recorder(&self.recorder, register))
            .record(elapsed);
    }

    pub(crate) fn count_directory_request(
        &self,
        operation: &'static str,
        result: &'static str,
        elapsed: Duration,
    ) {
        with_local_recorder(&self.recorder, || {
            counter!("pq_directory_requests_total", "operation" => operation, "result" => result)
                .increment(1);
            histogram!("pq_directory_request_duration_seconds", "operation" => operation).record(elapsed);
        });
    }

    pub(crate) fn count_ticket(&self, kind: TicketKind, result: &TicketResult) {
        let kind = match kind {
            TicketKind::Reset => "reset",
            TicketKind::Change => "change",
            TicketKind::Unlock => "unlock",
            TicketKind::WriteProfile => "write-profile",
            TicketKind::Enable => "enable",
            TicketKind::MustChange => "must-change",
            TicketKind::EnforceUpdate => "enforce-update",
            TicketKind::RunCommand => "run-command",
            TicketKind::HelpdeskWorkflow => "helpdesk-workflow",
            TicketKind::WritePrivateAddress => "write-private-address",
            TicketKind::ConnectedPassword => "connected-password",
        };
        let result = match result {
            TicketResult::Done => "done",
            TicketResult::Failed { .. } => "failed",
            TicketResult::Unknown => "unknown",
        };
        with_local_recorder(&self.recorder, || {
            counter!("pq_tickets_closed_total", "kind" => kind, "result" => result).increment(1);
        });
    }

    /// Counts one authentication attempt.
    pub(crate) fn count_attempt(&self, result: &'static str) {
        with_local_recorder(&self.recorder, || {
            counter!("pq_attempts_total", "result" => result).increment(1);
        });
    }

    /// Sets a counter that is maintained elsewhere.
    fn set_counter(&self, name: &'static str, labels: &[(&'static str, &'static str)], value: u64) {
        with_local_recorder(&self.recorder, || counter!(name, labels).absolute(value));
    }

    /// All metrics in the text format of Prometheus.
    fn render(&self) -> String {
        self.recorder.handle().render()
    }

    /// Sorts measurements into their buckets regularly, as long as this is polled.
    pub(crate) async fn run_upkeep(&self) {
        loop {
            tokio::time::sleep(UPKEEP_INTERVAL).await;
            self.recorder.handle().run_upkeep();
        }
    }
}
