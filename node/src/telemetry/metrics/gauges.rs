//! Gauges, which are computed at each scrape.

use super::{Metrics, process};
use crate::host::data_dir::DataDir;
use crate::host::env::SystemClock;
use crate::telemetry::health::HealthChecker;
use crate::telemetry::log_file;
use crate::telemetry::otlp::{self, ExportOutcome, OtlpSignal};
use metrics::{counter, describe_counter, describe_gauge, gauge, with_local_recorder};
use metrics_exporter_prometheus::PrometheusBuilder;
use passquorum_ad_sync::mirror::MirrorStatus;
use passquorum_domain::ports::{Clock as _, MemberRole};
use passquorum_domain::projections::controllers::DomainControllers;
use passquorum_domain::projections::findings::{Finding, Severity, VerdictState};
use passquorum_domain::rate_limit::LimitKind;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::controllers::EnforcementStatus;
use passquorum_domain::state::webhook::WebhookStatus;
use passquorum_domain::types::health_report::Expiry;
use passquorum_domain::types::time::Timestamp;
use std::cmp::Reverse;
use std::collections::BTreeMap;

const GAUGE_HELP: [(&str, &str); 49] = [
    ("pq_build_info", "Always 1; the label is the program's version."),
    ("pq_ready", "1 when the node should get traffic, as /ready says."),
    ("pq_verdict", "1 for the verdict of passquorum status, and 0 for its other states."),
    ("pq_finding", "1 for each finding of passquorum status, by code, severity and affected node."),
    (
        "pq_expiry_timestamp_seconds",
        "When an account, a password, a certificate or a token expires, in seconds since the Unix epoch.",
    ),
    ("pq_raft_term", "The Raft term."),
    ("pq_raft_has_leader", "1 when this node knows a leader that has a majority."),
    ("pq_raft_is_leader", "1 when this node is the leader."),
    ("pq_raft_members", "Nodes of the realm."),
    ("pq_raft_voters", "Nodes of the realm that vote."),
    ("pq_raft_log_index", "Index of the last entry of this node's log."),
    ("pq_raft_durable_index", "Index of the last entry of this node's log that survives a power cut."),
    ("pq_raft_applied_index", "Index of the last entry that this node has applied."),
    ("pq_raft_snapshot_index", "Index of the last entry in this node's newest snapshot."),
    ("pq_raft_purged_index", "Index of the last entry that was removed from this node's log."),
    ("pq_raft_lag_entries", "Entries that this node is behind the leader's log."),
    ("pq_raft_apply_lag_entries", "Entries of this node's log that it has not applied yet."),
    (
        "pq_raft_member_lag_entries",
        "Entries that a member is behind the leader's log, as far as this node knows.",
    ),
    ("pq_raft_member_answers", "1 when a member answered when this node last asked every member."),
    ("pq_state_bytes", "Encoded size of the replicated state. A node needs about twice as much memory."),
    ("pq_config_revision", "Revision of the realm's configuration."),
    ("pq_clock_ahead_seconds", "How far this node's clock is ahead of the other voters'."),
    ("pq_clock_fit", "1 when this node's clock is close enough to the majority's for this node to lead."),
    (
        "pq_state_checked_index",
        "Log index up to which this node's state was compared with a majority's and found equal.",
    ),
    ("pq_mirror_failing", "1 when the mirror in the directory cannot be written."),
    ("pq_points_failing", "1 when the service connection points cannot be written."),
    (
        "pq_certificate_expiry_timestamp_seconds",
        "When a certificate of this node expires, in seconds since the Unix epoch.",
    ),
    ("pq_backup_current", "1 when the realm has a recent, completed backup with its present keys."),
    (
        "pq_backup_completed_timestamp_seconds",
        "When a member last completed a backup, in seconds since the Unix epoch; 0 for never.",
    ),
    ("pq_mail_waiting", "Mails that wait to be sent."),
    ("pq_users", "Users whom policies served at the last count, by registration status."),
    ("pq_users_can_reset", "Users who could pass the reset of their policy at the last count."),
    (
        "pq_users_counted_timestamp_seconds",
        "When the users were last counted, in seconds since the Unix epoch.",
    ),
    (
        "pq_daily_task_timestamp_seconds",
        "When a daily task last finished, in seconds since the Unix epoch; with several domains, the earliest of them.",
    ),
    ("pq_mail_most_attempts", "The highest number of failed attempts among the mails that wait."),
    ("pq_webhook_waiting", "Audit records that wait for a webhook."),
    ("pq_webhook_failing", "1 while a webhook does not accept messages."),
    (
        "pq_webhook_delivered_timestamp_seconds",
        "When a webhook last accepted a message, in seconds since the Unix epoch.",
    ),
    (
        "pq_controller_state",
        "1 for the state in which the leader last found a domain controller, and 0 for its other states.",
    ),
    ("pq_controller_agent_runs", "1 when the agent on a domain controller runs."),
    (
        "pq_controller_rules_failing",
        "1 when the leader cannot write the password rules to a domain, or cannot list its controllers.",
    ),
    ("pq_perimeter_voters", "On a node in the perimeter: the number of connected voters."),
    ("pq_data_key_generation", "Number of the realm's current data key; each rotation increases it."),
    ("pq_data_free_bytes", "Bytes that are free on the disk of the data directory."),
    ("pq_data_size_bytes", "Size of the disk of the data directory."),
    ("process_start_time_seconds", "When the process started, in seconds since the Unix epoch."),
    ("process_resident_memory_bytes", "Resident memory of the process."),
    ("process_open_fds", "Open file descriptors."),
    ("process_max_fds", "Most file descriptors that may be open."),
];

/// What a scrape reads apart from the node's health.
pub(crate) struct ScrapeContext {
    pub(crate) data: DataDir,
    /// When the node started.
    pub(crate) started_at: Timestamp,
}

/// All metrics in the text format of Prometheus.
pub(crate) fn render(metrics: &Metrics, health: &HealthChecker, context: &ScrapeContext) -> String {
    for limit in LimitKind::ALL {
        metrics.set_counter("pq_refused_total", &[("limit", limit.as_str())], health.refusals().count(limit));
    }
    metrics.set_counter("pq_log_lines_lost_total", &[], log_file::lines_lost());
    for signal in OtlpSignal::ALL {
        let labels = [("signal", signal.as_str())];
        metrics.set_counter("pq_otlp_sent_total", &labels, otlp::export_count(signal, ExportOutcome::Sent));
        metrics.set_counter(
            "pq_otlp_dropped_total",
            &labels,
            otlp::export_count(signal, ExportOutcome::Dropped),
        );
    }
    let recorder = PrometheusBuilder::new().build_recorder();
    with_local_recorder(&recorder, || {
        GAUGE_HELP.into_iter().for_each(|(name, help)| describe_gauge!(name, help));
        describe_counter!(
            "pq_audit_records_total",
            "Audit records since the realm was created; equal on all nodes that have applied the same entries."
        );
        record_consensus(health);
        record_host(context);
    });
    format!("{}{}", metrics.render(), recorder.handle().render())
}

fn record_consensus(health: &HealthChecker) {
    let (node_status, verdict) = health.status_with_verdict();
    record_verdict(verdict);
    let status = &node_status.cluster;
    let local = status.members.iter().find(|member| member.id == status.node);
    set_gauge("pq_ready", u64::from(health.readiness().is_ready()));
    node_status.findings.iter().for_each(record_finding);
    record_expiries(health.consensus.board().own().expiries);
    set_gauge("pq_raft_term", status.term);
    set_gauge("pq_raft_has_leader", u64::from(status.leader.is_some() && status.quorum));
    set_gauge("pq_raft_is_leader", u64::from(status.leader == Some(status.node)));
    set_gauge("pq_raft_members", status.members.len() as u64);
    let voters = status.members.iter().filter(|member| member.role == MemberRole::Voter).count();
    set_gauge("pq_raft_voters", voters as u64);
    let applied = local.and_then(|local| local.applied).unwrap_or(0);
    set_gauge("pq_raft_log_index", status.log.last);
    set_gauge("pq_raft_durable_index", status.log.durable);
    set_gauge("pq_raft_applied_index", applied);
    set_gauge("pq_raft_snapshot_index", status.log.snapshot);
    set_gauge("pq_raft_purged_index", status.log.purged);
    set_gauge("pq_raft_lag_entries", local.and_then(|local| local.lag).unwrap_or(0));
    set_gauge("pq_raft_apply_lag_entries", status.log.last.saturating_sub(applied));
    for member in &status.members {
        let id = member.id.to_string();
        if let Some(lag) = member.lag {
            gauge!("pq_raft_member_lag_entries", "member" => id.clone()).set(as_gauge(lag));
        }
        if let Some(answers) = member.is_responsive {
            gauge!("pq_raft_member_answers", "member" => id).set(as_gauge(u64::from(answers)));
        }
    }
    set_gauge("pq_state_bytes", status.state_bytes);
    set_gauge("pq_config_revision", status.revision);
    let ahead = i32::try_from(status.clock_ahead_ms.unwrap_or(0)).unwrap_or(i32::MAX);
    gauge!("pq_clock_ahead_seconds").set(f64::from(ahead) / 1000.0);
    set_gauge("pq_clock_fit", u64::from(status.clock_fit));
    set_gauge("pq_state_checked_index", status.checked.unwrap_or(0));
    set_gauge("pq_mirror_failing", u64::from(matches!(node_status.mirror, MirrorStatus::Failing { .. })));
    set_gauge("pq_points_failing", u64::from(matches!(node_status.points, MirrorStatus::Failing { .. })));
    let expiries = [
        ("node", node_status.certificates.get(&status.node).copied()),
        ("site", node_status.site_certificate),
    ];
    for (certificate, end) in expiries {
        if let Some(end) = end {
            gauge!("pq_certificate_expiry_timestamp_seconds", "certificate" => certificate)
                .set(as_seconds(end));
        }
    }
    if let Some(connected_voters) = &node_status.connected_voters {
        set_gauge("pq_perimeter_voters", connected_voters.len() as u64);
    }
    let state = health.consensus.local_state();
    if let Some(keys) = state.keys() {
        set_gauge("pq_data_key_generation", u64::from(keys.sealing));
    }
    let waiting = state.outbox().filter(|email| email.content().is_some());
    let max = waiting.map(|email| email.attempts).max().unwrap_or(0);
    set_gauge("pq_mail_waiting", state.outbox_count().waiting as u64);
    set_gauge("pq_mail_most_attempts", u64::from(max));
    record_webhooks(&state);
    record_backups(&state, SystemClock.now());
    node_status.controllers.iter().for_each(record_controllers);
    record_users(&state);
    counter!("pq_audit_records_total").absolute(state.totals().audit_seq);
}

fn record_verdict(verdict: VerdictState) {
    use VerdictState::{CanReset, CannotReset, NotInService, SomeCannotReset, Unchecked, Unknown};
    for (state, is_current) in [
        ("can-reset", verdict == CanReset),
        ("some-cannot-reset", verdict == SomeCannotReset),
        ("cannot-reset", verdict == CannotReset),
        ("not-in-service", verdict == NotInService),
        ("unknown", matches!(verdict, Unknown | Unchecked)),
    ] {
        gauge!("pq_verdict", "state" => state).set(u8::from(is_current));
    }
}

fn record_finding(finding: &Finding) {
    let severity = match finding.severity {
        Severity::Bad => "bad",
        Severity::Warning => "warning",
        Severity::Note => "note",
    };
    let affected = finding.node.map_or_else(|| "realm".to_owned(), |node| node.to_string());
    gauge!("pq_finding", "code" => finding.code.as_str(), "severity" => severity, "affected" => affected)
        .set(1.0);
}

fn record_expiries(mut expiries: Vec<Expiry>) {
    // Of dates with equal labels, the earliest is written last.
    expiries.sort_by_key(|expiry| Reverse(expiry.at));
    for Expiry { kind, subject, at } in expiries {
        gauge!("pq_expiry_timestamp_seconds", "kind" => kind.as_str(), "subject" => subject)
            .set(as_seconds(at));
    }
}

fn record_controllers(DomainControllers { domain, status }: &DomainControllers) {
    gauge!("pq_controller_rules_failing", "domain" => domain.clone())
        .set(u8::from(status.last_error.is_some()));
    for controller in &status.controllers {
        let name = || controller.name.clone();
        gauge!("pq_controller_agent_runs", "controller" => name()).set(u8::from(controller.agent_runs));
        for state in EnforcementStatus::ALL {
            let is_current = u8::from(state == controller.enforcement);
            gauge!("pq_controller_state", "controller" => name(), "state" => state.name()).set(is_current);
        }
    }
}

fn record_backups(state: &RealmState, now: Timestamp) {
    let status = state.backup_status();
    set_gauge("pq_backup_current", u64::from(status.check_current(now).is_ok()));
    for member in &status.nodes {
        let at = member.backups.last_completed().map_or(0.0, |backup| as_seconds(backup.at));
        gauge!("pq_backup_completed_timestamp_seconds", "member" => member.node.to_string()).set(at);
    }
}

fn record_webhooks(state: &RealmState) {
    for WebhookStatus { webhook, progress, waiting } in state.webhooks() {
        let name = || webhook.name.clone();
        gauge!("pq_webhook_waiting", "webhook" => name()).set(as_gauge(waiting as u64));
        let is_failing = u64::from(waiting > 0 && progress.current_failure().is_some());
        gauge!("pq_webhook_failing", "webhook" => name()).set(as_gauge(is_failing));
        if let Some(at) = progress.delivered_at {
            gauge!("pq_webhook_delivered_timestamp_seconds", "webhook" => name()).set(as_seconds(at));
        }
    }
}

/// The last count of users, and when each daily task last finished.
fn record_users(state: &RealmState) {
    let mut finished_at: BTreeMap<&'static str, Timestamp> = BTreeMap::new();
    for (task, record) in state.tasks() {
        if let Some(end) = record.run.as_ref().and_then(|run| run.ended_at) {
            finished_at.entry(task.name()).and_modify(|first| *first = end.min(*first)).or_insert(end);
        }
    }
    for (task, end) in finished_at {
        gauge!("pq_daily_task_timestamp_seconds", "task" => task).set(as_seconds(end));
    }
    let (Some(statistics), Some(config)) = (state.statistics(), state.config()) else { return };
    gauge!("pq_users_counted_timestamp_seconds").set(as_seconds(statistics.counted_at));
    for counts in &statistics.policies {
        let Some(policy) = config.policy(counts.policy) else { continue };
        let by_status = [
            ("registered", counts.registered),
            ("unregistered", counts.users.saturating_sub(counts.registered)),
            ("must-update", counts.must_update),
            ("locked", counts.locked),
        ];
        gauge!("pq_users_can_reset", "policy" => policy.name.clone()).set(as_gauge(counts.ready_users()));
        for (status, users) in by_status {
            gauge!("pq_users", "policy" => policy.name.clone(), "standing" => status).set(as_gauge(users));
        }
    }
}

fn record_host(context: &ScrapeContext) {
    gauge!("pq_build_info", "version" => env!("CARGO_PKG_VERSION")).set(1.0);
    gauge!("process_start_time_seconds").set(as_seconds(context.started_at));
    if let Some((free, total)) = process::disk_space(context.data.path()) {
        set_gauge("pq_data_free_bytes", free);
        set_gauge("pq_data_size_bytes", total);
    }
    if let Some(bytes) = process::resident_bytes() {
        set_gauge("process_resident_memory_bytes", bytes);
    }
    if let Some((open, max)) = process::file_descriptors() {
        set_gauge("process_open_fds", open);
        set_gauge("process_max_fds", max);
    }
}

fn set_gauge(name: &'static str, value: u64) {
    gauge!(name).set(as_gauge(value));
}

/// Gauges are floats, which represent whole numbers up to 2^53 exactly.
#[expect(clippy::cast_precision_loss, reason = "an index past 2^53 would take millennia")]
fn as_gauge(value: u64) -> f64 {
    value as f64
}

fn as_seconds(at: Timestamp) -> f64 {
    as_gauge(at.0) / 1000.0
}
