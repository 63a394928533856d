//! Collects what happens during a drill and makes the report from it.

use super::interruptions::{AttemptSeries, to_millis};
use super::load::LoadResults;
use super::node_log::NodeLog;
use crate::host::env::SystemClock;
use passquorum_domain::config::clock_zone::ClockZone;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc;
use passquorum_sites::drill_report::{DrillEvent, DrillReport};
use std::time::Duration;
use tokio::time::Instant;

/// What a drill runs on.
pub(super) struct DrillSubject {
    pub(super) realm: String,
    pub(super) is_live: bool,
    pub(super) voters: u64,
    pub(super) zone: ClockZone,
}

#[derive(Default)]
pub(super) struct DrillJournal {
    pub(super) nodes: NodeLog,
    events: Vec<(Instant, String)>,
    /// Has what is known before the end.
    report: DrillReport,
}

impl DrillJournal {
    /// Notes an event with the current time.
    pub(super) fn log_event(&mut self, message: impl Into<String>) {
        self.events.push((Instant::now(), message.into()));
    }

    /// Adds a sentence that the reader of the report needs to know.
    pub(super) fn add_remark(&mut self, message: impl Into<String>) {
        self.report.remarks.push(message.into());
    }

    /// Names what a reader might take "ok" to cover.
    pub(super) fn add_untested(&mut self, part: impl Into<String>) {
        self.report.not_tested.push(part.into());
    }

    /// Records that a promise of the product was broken. The drill has then failed.
    pub(super) fn add_violation(&mut self, message: impl Into<String>) {
        self.report.faults.push(message.into());
    }

    /// Records a figure that only this drill measures.
    pub(super) fn record_metric(&mut self, name: &str, value: u64) {
        self.report.measures.insert(name.to_owned(), value);
    }

    pub(super) fn record_duration(&mut self, name: &str, time: Duration) {
        self.record_metric(name, to_millis(time));
    }

    /// Its longest interruption is the longest time between two acknowledged writes.
    pub(super) fn into_load_report(
        self,
        drill: &str,
        subject: DrillSubject,
        LoadResults { settings, started_at, outcomes, .. }: LoadResults,
        lost: Option<usize>,
    ) -> DrillReport {
        let acknowledged: Vec<_> =
            outcomes.iter().filter(|write| write.is_acknowledged()).map(|write| write.ended_at).collect();
        let gap = acknowledged
            .array_windows()
            .map(|[before, after]| after.saturating_duration_since(*before))
            .max();
        let series =
            AttemptSeries { name: "Writes".to_owned(), interval: settings.interval, attempts: outcomes };
        DrillReport {
            rto_ms: to_millis(gap.unwrap_or_default()),
            ..self.into_report(drill, subject, started_at, &[series], lost)
        }
    }

    pub(super) fn into_report(
        self,
        drill: &str,
        subject: DrillSubject,
        start: Instant,
        series: &[AttemptSeries],
        lost: Option<usize>,
    ) -> DrillReport {
        let since_start = |at: Instant| to_millis(at.saturating_duration_since(start));
        let attempts = series.iter().flat_map(|series| &series.attempts);
        let times =
            attempts.clone().map(|attempt| attempt.ended_at).chain(self.events.iter().map(|(at, _)| *at));
        let end = times.max().unwrap_or(start);
        let at = SystemClock.now().minus(Span(to_millis(start.elapsed())));
        let rfc3339 = |at: Timestamp| utc::strftime(at, "%Y-%m-%dT%H:%M:%SZ").unwrap_or_default();
        let offset_minutes = subject.zone.to_local(at).0.checked_signed_diff(at.0).unwrap_or(0) / 60_000;
        let events = self.events.into_iter().map(|(at, what)| DrillEvent { at_ms: since_start(at), what });
        let mut report = DrillReport {
            drill: drill.to_owned(),
            live: subject.is_live,
            ok: self.report.faults.is_empty(),
            realm: subject.realm,
            operator: operator(),
            program: env!("CARGO_PKG_VERSION").to_owned(),
            build: if cfg!(debug_assertions) { "debug" } else { "release" }.to_owned(),
            nodes: subject.voters,
            at_ms: at.0,
            started: rfc3339(at),
            ended: rfc3339(at.plus(Span(since_start(end)))),
            utc_offset_minutes: offset_minutes.try_into().unwrap_or(0),
            duration_ms: since_start(end),
            rpo_writes: lost,
            requests: attempts.clone().count(),
            timeline: events.collect(),
            entrances: series.iter().map(|series| series.to_history(start, end)).collect(),
            members: self.nodes.to_histories(start, end),
            ..self.report
        };
        for cause in attempts.filter_map(|attempt| attempt.failure.clone()) {
            *report.failures.entry(cause).or_default() += 1;
            report.requests_failed += 1;
        }
        report.rto_ms = report.interruptions().iter().map(|(_, it)| it.length_ms()).max().unwrap_or(0);
        report
    }
}

/// Such as `jo on n1`. Behind `sudo` it is the person, not the node's user.
fn operator() -> String {
    let user = ["SUDO_USER", "LOGNAME", "USER"].into_iter().find_map(|name| std::env::var(name).ok());
    let id = rustix::process::getuid();
    let user = user
        .unwrap_or_else(|| if id.is_root() { "root".to_owned() } else { format!("user {}", id.as_raw()) });
    format!("{user} on {}", rustix::system::uname().nodename().to_string_lossy())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::commands::drill::load::{Attempt, LoadSettings};
    use serde_json::json;

    #[test]
    fn a_report_has_the_longest_gap_between_acknowledged_writes_and_its_faults() {
        let started_at = Instant::now();
        let outcomes = [100, 200, 300, 900, 1000].map(|key| {
            let at = started_at + Duration::from_millis(key);
            Attempt { key, started_at: at, ended_at: at, failure: (key == 300).then(|| "refused".to_owned()) }
        });
        let results = LoadResults {
            settings: LoadSettings::full(),
            started_at,
            outcomes: outcomes.into(),
            key_count: 0,
        };
        let subject =
            DrillSubject { realm: "<Corp>".into(), is_live: true, voters: 3, zone: ClockZone::Offset(-90) };
        let mut journal = DrillJournal::default();
        journal.add_violation("a request failed");
        let report = journal.into_load_report("kill-leader", subject, results, None);
        assert_eq!((report.ok, report.rto_ms, json!(report.failures)), (false, 700, json!({ "refused": 1 })));
        let page = report.to_html().unwrap();
        for words in ["&#60;Corp&#62;", "Failed", "a request failed", "700 ms", "unknown", "UTC-01:30"] {
            assert!(page.contains(words), "{words}: {page}");
        }
    }
}
