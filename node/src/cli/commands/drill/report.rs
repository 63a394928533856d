//! The report of a drill, as JSON and as text with a diagram.

use super::load::LoadWrite;
use crate::cli::args::DrillName;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use serde_json::json;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::time::Duration;
use tokio::time::Instant;

/// The width of the diagram in columns.
const DIAGRAM_WIDTH: usize = 80;
const BAR_CHARS: [char; 9] = [' ', '▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'];

pub(super) struct DrillResults {
    pub(super) drill: DrillName,
    pub(super) live: bool,
    pub(super) nodes: u64,
    pub(super) at: Timestamp,
    pub(super) started_at: Instant,
    pub(super) outcomes: Vec<LoadWrite>,
    pub(super) events: Vec<(Instant, String)>,
    /// Lost acknowledged writes, including those that this drill is expected to lose.
    pub(super) lost: usize,
    /// Figures that only this drill measures, by name.
    pub(super) metrics: BTreeMap<&'static str, u64>,
    /// What a reader needs to know to understand the figures.
    pub(super) remarks: Vec<String>,
    /// Broken promises. With one of them, the drill has failed.
    pub(super) violations: Vec<String>,
}

pub(super) struct DrillReport {
    results: DrillResults,
    failed: usize,
    /// The longest time between two acknowledged writes.
    rto: Duration,
    duration: Duration,
    /// When each acknowledged write ended, counted from the start.
    acknowledged: Vec<Duration>,
}

impl DrillReport {
    pub(super) fn new(results: DrillResults) -> Self {
        let since = |at: Instant| at.saturating_duration_since(results.started_at);
        let acknowledged: Vec<Duration> = results
            .outcomes
            .iter()
            .filter(|outcome| outcome.is_acknowledged())
            .map(|outcome| since(outcome.ended_at))
            .collect();
        let gaps = acknowledged.windows(2).filter_map(|pair| match pair {
            [before, after] => Some(after.saturating_sub(*before)),
            _ => None,
        });
        Self {
            failed: results.outcomes.len().saturating_sub(acknowledged.len()),
            rto: gaps.max().unwrap_or_default(),
            duration: results.outcomes.last().map_or(Duration::ZERO, |last| since(last.ended_at)),
            acknowledged,
            results,
        }
    }

    pub(super) fn is_ok(&self) -> bool {
        self.results.violations.is_empty()
    }

    /// What a reader might take "ok" to cover.
    fn not_tested(&self) -> Vec<&'static str> {
        let DrillResults { drill, live, .. } = self.results;
        let mut parts = Vec::new();
        if live {
            parts.push(
                "resets, the directory and the load balancer: the load only writes labels, through this node",
            );
        } else {
            parts.push(
                "your realm, directory, network and load balancer: the drill ran on a cluster of its own",
            );
        }
        parts.extend(match drill {
            DrillName::KillLeader if live => Some("the crash of a leader"),
            DrillName::RotateKeys if live => Some("the renewal of the other nodes' certificates"),
            DrillName::RestoreBackup if live => {
                Some("your backup files and their key, and the start of a restored node: the drill took a backup of its own")
            }
            _ => None,
        });
        parts
    }

    /// The file name: time and drill.
    pub(super) fn file_name(&self) -> String {
        let at = utc::strftime(self.results.at, "%Y%m%dT%H%M%SZ");
        format!("{}-{}.json", at.as_deref().unwrap_or("19700101T000000Z"), self.results.drill.as_str())
    }

    pub(super) fn to_json(&self) -> String {
        let since = |at: Instant| to_millis(at.saturating_duration_since(self.results.started_at));
        let timeline: Vec<_> = self
            .results
            .events
            .iter()
            .map(|(at, message)| json!({ "at_ms": since(*at), "what": message }))
            .collect();
        let failures: BTreeMap<&str, usize> =
            self.results.outcomes.iter().filter_map(|outcome| outcome.failure.as_deref()).fold(
                BTreeMap::new(),
                |mut failures, reason| {
                    failures.entry(reason).and_modify(|count| *count = count.saturating_add(1)).or_insert(1);
                    failures
                },
            );
        json!({
            "drill": self.results.drill.as_str(),
            "live": self.results.live,
            "nodes": self.results.nodes,
            "at_ms": self.results.at.0,
            "program": env!("CARGO_PKG_VERSION"),
            "build": if cfg!(debug_assertions) { "debug" } else { "release" },
            "rto_ms": to_millis(self.rto),
            "rpo_writes": self.results.lost,
            "requests": self.results.outcomes.len(),
            "requests_failed": self.failed,
            "failures": failures,
            "ok": self.is_ok(),
            "measures": self.results.metrics,
            "remarks": self.results.remarks,
            "not_tested": self.not_tested(),
            "faults": self.results.violations,
            "timeline": timeline,
        })
        .to_string()
    }

    pub(super) fn to_text(&self) -> String {
        let mut out = String::new();
        let verdict = if self.is_ok() { "ok" } else { "FAILED" };
        let target = if self.results.live { "the real realm" } else { "a temporary cluster" };
        // Writing to a string cannot fail.
        let mut line = |text: String| {
            let _ = writeln!(out, "{text}");
        };
        line(format!(
            "drill {} on {target} of {} nodes: {verdict}",
            self.results.drill.as_str(),
            self.results.nodes
        ));
        self.results.violations.iter().for_each(|violation| line(format!("  ERROR: {violation}")));
        line(format!("  no write was acknowledged for {} ms (RTO)", self.rto.as_millis()));
        line(format!("  {} acknowledged writes are lost (RPO)", self.results.lost));
        line(format!("  {} requests, {} of them failed", self.results.outcomes.len(), self.failed));
        self.results.metrics.iter().for_each(|(name, value)| line(format!("  {name}: {value}")));
        self.results.remarks.iter().for_each(|remark| line(format!("  {remark}")));
        self.not_tested().iter().for_each(|part| line(format!("  not tested: {part}")));
        line(format!("\n  acknowledged writes over {:.1} s:", self.duration.as_secs_f64()));
        line(format!("  |{}|", render_histogram(&self.acknowledged, self.duration)));
        for (at, message) in &self.results.events {
            let at = at.saturating_duration_since(self.results.started_at);
            line(format!("  {:>6.1} s  {message}", at.as_secs_f64()));
        }
        out.trim_end().to_owned()
    }
}

pub(super) fn to_millis(time: Duration) -> u64 {
    u64::try_from(time.as_millis()).unwrap_or(u64::MAX)
}

/// Draws the number of times in each part of the whole as bars.
fn render_histogram(times: &[Duration], total: Duration) -> String {
    let mut counts = [0_usize; DIAGRAM_WIDTH];
    let total = total.as_micros().max(1);
    for time in times {
        let column = time.as_micros().saturating_mul(DIAGRAM_WIDTH as u128) / total;
        let column = usize::try_from(column).unwrap_or(DIAGRAM_WIDTH).min(DIAGRAM_WIDTH - 1);
        if let Some(count) = counts.get_mut(column) {
            *count = count.saturating_add(1);
        }
    }
    let max_count = counts.iter().copied().max().unwrap_or(0).max(1);
    let bar = |count: usize| {
        // Rounds up, so that a single write is visible.
        let height = count.saturating_mul(BAR_CHARS.len() - 1).div_ceil(max_count);
        BAR_CHARS.get(height).copied().unwrap_or(' ')
    };
    counts.into_iter().map(bar).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn outcome(started_at: Instant, ended: u64, acknowledged: bool) -> LoadWrite {
        let at = started_at + Duration::from_millis(ended);
        LoadWrite {
            key: ended,
            started_at: at,
            ended_at: at,
            failure: (!acknowledged).then(|| "refused".to_owned()),
        }
    }

    fn report(started_at: Instant, faults: &[&str]) -> DrillReport {
        let outcomes = [(100, true), (200, true), (300, false), (900, true), (1000, true)]
            .map(|(at, yes)| outcome(started_at, at, yes));
        DrillReport::new(DrillResults {
            drill: DrillName::KillLeader,
            live: false,
            nodes: 3,
            at: Timestamp(1_800_000_000_000),
            started_at,
            outcomes: outcomes.into(),
            events: vec![(started_at + Duration::from_millis(250), "broken".to_owned())],
            lost: 0,
            metrics: BTreeMap::from([("dark_ms", 7)]),
            remarks: vec!["a remark".to_owned()],
            violations: faults.iter().map(|violation| (*violation).to_owned()).collect(),
        })
    }

    #[test]
    fn rto_is_the_maximum_gap_between_acknowledged_writes() {
        let report = report(Instant::now(), &[]);
        let json: serde_json::Value = serde_json::from_str(&report.to_json()).unwrap();
        assert_eq!(json["drill"], "kill-leader");
        assert_eq!((&json["rto_ms"], &json["requests_failed"]), (&json!(700), &json!(1)));
        assert_eq!(json["failures"], json!({ "refused": 1 }));
        assert_eq!(json["timeline"][0], json!({ "at_ms": 250, "what": "broken" }));
        assert!(report.to_text().contains("0.2 s  broken") || report.to_text().contains("0.3 s  broken"));
        let untested = json["not_tested"][0].as_str().unwrap();
        assert!(
            untested.contains("directory") && report.to_text().contains(&format!("not tested: {untested}"))
        );
        assert_eq!(report.file_name(), "20270115T080000Z-kill-leader.json");
    }

    #[test]
    fn failed_drill_report_lists_its_errors() {
        let good: serde_json::Value = serde_json::from_str(&report(Instant::now(), &[]).to_json()).unwrap();
        assert_eq!((&good["ok"], &good["measures"]["dark_ms"]), (&json!(true), &json!(7)));
        let report = report(Instant::now(), &["a request failed"]);
        let bad: serde_json::Value = serde_json::from_str(&report.to_json()).unwrap();
        assert_eq!((&bad["ok"], &bad["faults"][0]), (&json!(false), &json!("a request failed")));
        assert!(report.to_text().contains("FAILED\n  ERROR: a request failed"), "{}", report.to_text());
    }

    #[test]
    fn the_picture_shows_where_nothing_was_acknowledged() {
        let times: Vec<Duration> = (0..40).chain(60..80).map(Duration::from_secs).collect();
        let drawn = render_histogram(&times, Duration::from_secs(80));
        assert_eq!(drawn.chars().count(), DIAGRAM_WIDTH);
        assert_eq!(drawn.chars().filter(|bar| *bar == ' ').count(), 20);
    }
}
