//! The report of a drill: its JSON, and the page for an auditor. The command line writes both, and the Admin site shows those of live
//! drills.

use askama::Template;
use passquorum_domain::config::clock_zone::ClockZone;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc;
use passquorum_sites_engine::self_service::drill::NodeState;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

const STYLE: &str = include_str!("../static/drill.css");

/// The width of the picture's time axis.
const AXIS_WIDTH: f64 = 680.0;
const LANE_HEIGHT: usize = 38;
const MAX_TICKS: u64 = 7;
const TICK_SECONDS: [u64; 11] = [1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600];

/// Times that end in `_ms` count from `at_ms`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct DrillReport {
    pub drill: String,
    pub live: bool,
    pub ok: bool,
    pub realm: String,
    pub operator: String,
    pub program: String,
    pub build: String,
    /// The number of voters.
    pub nodes: u64,
    pub at_ms: u64,
    /// This and the next are in UTC, as RFC 3339 writes them.
    pub started: String,
    pub ended: String,
    /// Of the realm's time zone.
    pub utc_offset_minutes: i16,
    pub duration_ms: u64,
    /// The longest interruption.
    pub rto_ms: u64,
    /// Acknowledged writes that are lost, also as the drill intends. None if that is unknown.
    pub rpo_writes: Option<usize>,
    pub requests: usize,
    pub requests_failed: usize,
    /// By cause.
    pub failures: BTreeMap<String, usize>,
    /// Figures that only this drill measures.
    pub measures: BTreeMap<String, u64>,
    pub remarks: Vec<String>,
    /// What a reader might take "ok" to cover.
    pub not_tested: Vec<String>,
    /// Broken promises.
    pub faults: Vec<String>,
    pub timeline: Vec<DrillEvent>,
    pub entrances: Vec<EntranceHistory>,
    pub members: Vec<NodeHistory>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct DrillEvent {
    pub at_ms: u64,
    pub what: String,
}

/// The attempts through one site URL, or the writes of a drill's load.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct EntranceHistory {
    pub name: String,
    pub attempts: usize,
    /// When failed attempts began, without those that a picture could not tell apart.
    pub failed_ms: Vec<u64>,
    pub interruptions: Vec<Interruption>,
}

/// A time in which attempts failed or were held up.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Interruption {
    pub from_ms: u64,
    pub until_ms: u64,
    /// By cause.
    pub failures: BTreeMap<String, usize>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct NodeHistory {
    pub name: String,
    /// Between them its state is unknown.
    pub periods: Vec<NodePeriod>,
}

#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
pub struct NodePeriod {
    pub from_ms: u64,
    pub until_ms: u64,
    pub state: NodeState,
}

impl Interruption {
    #[must_use]
    pub fn length_ms(&self) -> u64 {
        self.until_ms.saturating_sub(self.from_ms)
    }

    #[must_use]
    pub fn describe(&self) -> String {
        let causes = self.failures.iter().map(|(cause, count)| format!("{count} × {cause}"));
        causes
            .reduce(|all, next| format!("{all}; {next}"))
            .unwrap_or("answers came late, and none failed".into())
    }
}

/// Such as `2.4 s`.
#[must_use]
pub fn format_length(milliseconds: u64) -> String {
    match milliseconds / 1000 {
        0 => format!("{milliseconds} ms"),
        1..120 => format!("{:.1} s", milliseconds as f64 / 1000.0),
        seconds => format!("{} min {} s", seconds / 60, seconds % 60),
    }
}

impl DrillReport {
    /// Whether its attempts were probes of the sites, not only writes.
    #[must_use]
    pub fn is_watch(&self) -> bool {
        self.drill == "watch"
    }

    #[must_use]
    pub fn longest_interruption(&self) -> String {
        if self.rto_ms == 0 { "none".to_owned() } else { format_length(self.rto_ms) }
    }

    #[must_use]
    pub fn lost_writes(&self) -> String {
        self.rpo_writes.map_or("unknown".to_owned(), |count| count.to_string())
    }

    /// With the name of its entrance, in the order of time.
    #[must_use]
    pub fn interruptions(&self) -> Vec<(&str, &Interruption)> {
        let all = self.entrances.iter().flat_map(|entrance| {
            entrance.interruptions.iter().map(|interruption| (entrance.name.as_str(), interruption))
        });
        let mut all: Vec<_> = all.collect();
        all.sort_by_key(|(_, interruption)| interruption.from_ms);
        all
    }

    fn zone(&self) -> ClockZone {
        ClockZone::Offset(self.utc_offset_minutes.into())
    }

    fn format_time(&self, after_ms: u64, pattern: &str) -> String {
        let at = self.zone().to_local(Timestamp(self.at_ms).plus(Span(after_ms)));
        utc::strftime(at, pattern).unwrap_or_default()
    }

    /// The time of day in the realm's zone.
    #[must_use]
    pub fn clock(&self, after_ms: u64) -> String {
        self.format_time(after_ms, "%H:%M:%S")
    }

    fn date_and_clock(&self, after_ms: u64) -> String {
        format!("{} {}", self.format_time(after_ms, "%Y-%m-%d %H:%M:%S"), self.zone())
    }

    /// One file that needs no other.
    pub fn to_html(&self) -> Result<String, askama::Error> {
        DrillPage { report: self, style_url: None }.render()
    }
}

#[derive(Template)]
#[template(path = "admin/drill_report.html")]
pub(crate) struct DrillPage<'a> {
    pub(crate) report: &'a DrillReport,
    /// A site allows no style inside a page.
    pub(crate) style_url: Option<String>,
}

struct Lane<'a> {
    name: &'a str,
    top: usize,
    /// Each with its CSS class, left edge and width.
    bars: Vec<(&'static str, f64, f64)>,
}

impl DrillPage<'_> {
    fn x(&self, at_ms: u64) -> f64 {
        let share = at_ms as f64 / self.report.duration_ms.max(1) as f64;
        (share.min(1.0) * AXIS_WIDTH * 10.0).round() / 10.0
    }

    fn bar(&self, class: &'static str, from_ms: u64, until_ms: u64) -> (&'static str, f64, f64) {
        (class, self.x(from_ms), self.x(until_ms.saturating_sub(from_ms)).max(1.5))
    }

    fn lanes(&self) -> Vec<Lane<'_>> {
        let entrances = self.report.entrances.iter().map(|entrance| {
            let mut bars = vec![("works", 0.0, AXIS_WIDTH)];
            bars.extend(
                entrance.interruptions.iter().map(|it| self.bar("interrupted", it.from_ms, it.until_ms)),
            );
            bars.extend(entrance.failed_ms.iter().map(|at| self.bar("failed", *at, *at)));
            (&entrance.name, bars)
        });
        let nodes = self.report.members.iter().map(|node| {
            let bars = node.periods.iter().map(|period| {
                let class = match period.state {
                    NodeState::Leader => "leader",
                    NodeState::Running => "running",
                    NodeState::Silent => "silent",
                };
                self.bar(class, period.from_ms, period.until_ms)
            });
            (&node.name, bars.collect())
        });
        let lanes = entrances.chain(nodes).enumerate();
        lanes.map(|(index, (name, bars))| Lane { name, top: index * LANE_HEIGHT, bars }).collect()
    }

    fn axis_top(&self) -> usize {
        (self.report.entrances.len() + self.report.members.len()) * LANE_HEIGHT
    }

    /// Round times of day, each with its place.
    fn ticks(&self) -> Vec<(f64, String)> {
        let DrillReport { at_ms, duration_ms, .. } = *self.report;
        let step = TICK_SECONDS
            .map(|seconds| seconds * 1000)
            .into_iter()
            .find(|step| duration_ms / step < MAX_TICKS);
        let times = step.into_iter().flat_map(|step| (1..=MAX_TICKS).map(move |n| n * step - at_ms % step));
        times.filter(|at| *at <= duration_ms).map(|at| (self.x(at), self.report.clock(at))).collect()
    }
}
