//! Prints the state of the controller from its local folder. Each function returns whether all is well.

use passquorum_local::file::{LocalRules, RulesHeader};
use passquorum_local::folder::{LocalFile, LocalFolder};
use passquorum_rules::controller::published::FailureMode;
use passquorum_rules::controller::report::AgentReport;
use std::io::{self, Write as _};
use std::time::SystemTime;

pub(crate) fn print_heartbeat(folder: &LocalFolder) -> io::Result<bool> {
    let is_running = folder.is_agent_running(SystemTime::now());
    writeln!(io::stdout(), "agent: {}", if is_running { "runs" } else { "does not run; start its service" })?;
    Ok(is_running)
}

pub(crate) fn read_last_report(folder: &LocalFolder) -> Option<AgentReport> {
    serde_json::from_slice(&std::fs::read(folder.path(LocalFile::Report)).ok()?).ok()
}

pub(crate) fn print_status(folder: &LocalFolder) -> io::Result<bool> {
    let mut out = io::stdout().lock();
    let head = LocalRules::load(folder).map(|rules| rules.head);
    match &head {
        Ok(RulesHeader { version, policies, .. }) => {
            writeln!(out, "rules: version {version}")?;
            for policy in policies {
                writeln!(
                    out,
                    "policy: {}{}",
                    policy.name,
                    if policy.shadow { " (shadow mode)" } else { "" }
                )?;
            }
        }
        Err(error) => writeln!(out, "rules: none, since {error}")?,
    }
    let failure_mode = match folder.failure_mode() {
        FailureMode::Open => "open",
        FailureMode::Closed => "closed",
    };
    writeln!(out, "without usable rules: fails {failure_mode}")?;

    let Some(report) = read_last_report(folder) else {
        writeln!(out, "problem: the agent has not finished a round yet")?;
        return Ok(false);
    };
    match report.filter_is_active {
        Some(true) => writeln!(out, "filter: active")?,
        Some(false) => writeln!(out, "filter: not active; {}", crate::platform::ACTIVATION_HINT)?,
        None => writeln!(out, "filter: unknown")?,
    }
    for problem in &report.problems {
        writeln!(out, "problem: {problem}")?;
    }
    Ok(head.is_ok() && report.problems.is_empty() && report.filter_is_active != Some(false))
}
