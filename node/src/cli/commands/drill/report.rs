//! The report of a drill as text for the terminal.

use crate::cli::commands::escape_controls;
use passquorum_sites::drill_report::{DrillReport, format_length};

pub(super) fn to_text(report: &DrillReport) -> String {
    let DrillReport { drill, realm, requests, requests_failed, .. } = report;
    let mut lines = vec![format!("drill {drill} on {realm}: {}", if report.ok { "ok" } else { "FAILED" })];
    lines.extend(report.faults.iter().map(|fault| format!("  ERROR: {fault}")));
    lines.push(format!("  longest interruption (RTO): {}", report.longest_interruption()));
    lines.push(format!("  acknowledged writes lost (RPO): {}", report.lost_writes()));
    lines.push(format!("  {requests} attempts, {requests_failed} of them failed"));
    lines.extend(report.measures.iter().map(|(name, value)| format!("  {name}: {value}")));
    lines.extend(report.remarks.iter().map(|remark| format!("  {remark}")));
    lines.extend(report.not_tested.iter().map(|part| format!("  not tested: {part}")));

    let mut events: Vec<_> = report.timeline.iter().map(|event| (event.at_ms, event.what.clone())).collect();
    events.extend(report.interruptions().into_iter().map(|(name, interruption)| {
        let length = format_length(interruption.length_ms());
        (interruption.from_ms, format!("{name}: interrupted for {length} ({})", interruption.describe()))
    }));
    events.sort_by_key(|(at_ms, _)| *at_ms);
    lines.extend(events.first().map(|_| String::new()));
    lines.extend(events.into_iter().map(|(at_ms, what)| format!("  {}  {what}", report.clock(at_ms))));
    Vec::from_iter(lines.iter().map(|line| escape_controls(line))).join("\n")
}
