//! Writes a run as an HTML page: a timeline with a lane for each node, for the clients and for the faults, and a list of all events.
//! The page needs no script and no network.

use crate::history::{ClientOperation, OpResponse};
use crate::scenario::Scenario;
use crate::simulator::RunReport;
use crate::trace::{TraceEvent, TraceEventKind};
use std::collections::BTreeMap;
use std::fmt::Write as _;

const LANE_HEIGHT: u64 = 22;
const LEFT_MARGIN: u64 = 110;
/// Pixels for each simulated second.
const PIXELS_PER_SECOND: f64 = 60.0;

const PAGE_CSS: &str = "body{font:14px system-ui;margin:2em}svg{font:11px system-ui;background:#fafafa}pre{font-size:12px}\
.up{fill:#d5dbe3}.leads{fill:#3a7d44}.fault{fill:#e0a030;opacity:.75}.ok{fill:#4477aa}.unknown{fill:#bbb}\
.refused{fill:#99bbdd}.nothing{fill:#ddd}.broken{fill:#cc2222}.scroll{overflow-x:auto}";

/// One bar of the timeline.
struct TimelineBar {
    lane: String,
    from: u64,
    to: u64,
    class: &'static str,
    title: String,
}

#[must_use]
pub fn page(plan: &Scenario, report: &RunReport, again: &str) -> String {
    let end = u64::try_from(report.simulated.as_micros()).unwrap_or(u64::MAX);
    let shown_by: &[usize] = report.broken.as_ref().map_or(&[], |broken| &broken.shown_by);
    let mut bars = node_bars(&report.events, end);
    bars.extend(
        report
            .history
            .iter()
            .enumerate()
            .map(|(position, operation)| client_bar(operation, shown_by.contains(&position), end)),
    );
    let mut page = format!(
        "<!doctype html><meta charset=utf-8><title>Seed {}</title><style>{PAGE_CSS}</style>",
        plan.seed
    );
    let _ = write!(page, "<h1>Seed {}</h1>", plan.seed);
    if let Some(broken) = &report.broken {
        let _ = write!(page, "<p><b>{}</b>: {}</p>", broken.invariant, escape(&broken.what));
    }
    let _ = write!(page, "<p>Repeat with <code>{}</code></p><div class=scroll>", escape(again));
    draw(&mut page, &bars, end);
    page.push_str("</div><p>Grey: a process is up; green: it leads; yellow: a fault; blue: an operation (light: refused, \
                   grey: unknown); red: what shows that the property is broken.</p>");
    if !shown_by.is_empty() {
        page.push_str("<h2>What shows it</h2><pre>");
        for operation in shown_by.iter().filter_map(|position| report.history.get(*position)) {
            let _ = writeln!(page, "{}", escape(&crate::history::line(operation)));
        }
        page.push_str("</pre>");
    }
    let _ = write!(page, "<h2>The plan</h2><pre>{}</pre><h2>Events</h2><pre>", escape(&format!("{plan:#?}")));
    for event in &report.events {
        let _ = writeln!(page, "{:>10.3} ms  {}", milliseconds(event.at), escape(&event.what.to_string()));
    }
    page.push_str("</pre>");
    page
}

fn node_bars(events: &[TraceEvent], end: u64) -> Vec<TimelineBar> {
    let mut bars = Vec::new();
    // The open bars by lane and class, each with its start and title.
    let mut open: BTreeMap<(String, &'static str), (u64, String)> = BTreeMap::new();
    let close =
        |bars: &mut Vec<TimelineBar>, open: &mut BTreeMap<_, (u64, String)>, lane: String, class, to| {
            if let Some((from, title)) = open.remove(&(lane.clone(), class)) {
                bars.push(TimelineBar { lane, from, to, class, title });
            }
        };
    for TraceEvent { at, what } in events {
        let lane = |node: &passquorum_domain::types::ids::NodeId| format!("node {node:>2}");
        match what {
            TraceEventKind::Up(node, start) => {
                close(&mut bars, &mut open, lane(node), "up", *at);
                open.insert((lane(node), "up"), (*at, format!("start {start}")));
            }
            TraceEventKind::Down(node, _) => {
                close(&mut bars, &mut open, lane(node), "up", *at);
                close(&mut bars, &mut open, lane(node), "leads", *at);
            }
            TraceEventKind::BecameLeader(node, term) => {
                close(&mut bars, &mut open, lane(node), "leads", *at);
                open.insert((lane(node), "leads"), (*at, format!("term {term}")));
            }
            TraceEventKind::BecameFollower(node) => close(&mut bars, &mut open, lane(node), "leads", *at),
            TraceEventKind::FaultStarted(id, what) => {
                open.insert((format!("fault {id:>3}"), "fault"), (*at, what.clone()));
            }
            TraceEventKind::FaultEnded(id) => {
                close(&mut bars, &mut open, format!("fault {id:>3}"), "fault", *at)
            }
            TraceEventKind::Applied(..)
            | TraceEventKind::Mirrored(..)
            | TraceEventKind::RogueRequest(..)
            | TraceEventKind::Term(..)
            | TraceEventKind::Client(..)
            | TraceEventKind::Operator(_)
            | TraceEventKind::Phase(_) => {}
        }
    }
    bars.extend(open.into_iter().map(|((lane, class), (from, title))| TimelineBar {
        lane,
        from,
        to: end,
        class,
        title,
    }));
    for bar in &mut bars {
        // Faults share a few lanes.
        if let Some(id) = bar.lane.strip_prefix("fault").and_then(|id| id.trim().parse::<u32>().ok()) {
            bar.lane = format!("faults {}", id % 4 + 1);
        }
    }
    bars
}

fn client_bar(operation: &ClientOperation, broken: bool, end: u64) -> TimelineBar {
    let class = match &operation.result {
        _ if broken => "broken",
        None => "unknown",
        Some(OpResponse::NothingDone) => "nothing",
        Some(
            OpResponse::Put(crate::history::PutOutcome::Refused(_))
            | OpResponse::Delete(crate::history::DeleteOutcome::Refused(_)),
        ) => "refused",
        Some(_) => "ok",
    };
    TimelineBar {
        lane: format!("client {:>2}", operation.client),
        from: operation.invoked,
        to: operation.returned.unwrap_or(end),
        class,
        title: crate::history::line(operation),
    }
}

fn draw(page: &mut String, bars: &[TimelineBar], end: u64) {
    let mut lanes: BTreeMap<(u8, &str), u64> = BTreeMap::new();
    for bar in bars {
        let kind = ["node", "faults", "client"].iter().position(|kind| bar.lane.starts_with(kind));
        lanes.insert((kind.and_then(|kind| u8::try_from(kind).ok()).unwrap_or(9), &bar.lane), 0);
    }
    let tops: BTreeMap<&str, u64> =
        lanes.keys().zip(1..).map(|((_, lane), position)| (*lane, position * LANE_HEIGHT)).collect();
    let height = (tops.len() as u64 + 2) * LANE_HEIGHT;
    let position = |at: u64| LEFT_MARGIN as f64 + milliseconds(at) / 1000.0 * PIXELS_PER_SECOND;
    let _ = write!(
        page,
        "<svg width={:.0} height={height} xmlns='http://www.w3.org/2000/svg'>",
        position(end) + 20.0
    );
    for second in 0..=end / 1_000_000 {
        let x = position(second * 1_000_000);
        let _ = write!(
            page,
            "<path d='M{x:.0} 14V{height}' stroke='#e4e4e4'/><text x={x:.0} y=11>{second} s</text>"
        );
    }
    for (lane, top) in &tops {
        let _ = write!(page, "<text x=4 y={}>{lane}</text>", top + 14);
    }
    for bar in bars {
        let top = tops.get(bar.lane.as_str()).copied().unwrap_or(0);
        let (inset, thick) = if bar.class == "leads" { (6, 10) } else { (2, 18) };
        let x = position(bar.from);
        let width = (position(bar.to) - position(bar.from)).max(1.0);
        let _ = write!(
            page,
            "<rect class={} x={x:.1} y={} width={width:.1} height={thick}><title>{}</title></rect>",
            bar.class,
            top + inset,
            escape(&bar.title),
        );
    }
    page.push_str("</svg>");
}

fn milliseconds(micros: u64) -> f64 {
    micros as f64 / 1000.0
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}
