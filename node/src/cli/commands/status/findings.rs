//! Gets the findings of a running or a stopped node, and prints them.

use crate::cli::client::{ClientError, LocalClient, within};
use crate::cli::commands::escape_controls;
use crate::config::file::{self, ConfigFileError};
use crate::host::data_dir::DataDir;
use crate::host::env::SystemEntropy;
use crate::host::key_protection::KeyProtection;
use crate::host::{last_stop, own_files};
use crate::keys::node_keys::{KeyFolder, NodeKeys};
use crate::telemetry::health::NodeStatus;
use passquorum_domain::projections::findings::{Finding, FindingCode, Severity};
use passquorum_domain::types::ids::NodeId;
use std::sync::{Arc, mpsc};
use std::time::Duration;
use tokio::time::timeout;

// `status` has ten seconds for these three.
const NOTICES_TIMEOUT: Duration = Duration::from_secs(3);
pub(super) const STATUS_TIMEOUT: Duration = Duration::from_secs(5);
pub(super) const CONFIG_TIMEOUT: Duration = Duration::from_secs(1);

/// Has the node look for notices, which `/status` does not wait for.
pub(crate) async fn refresh_notices(client: &LocalClient) {
    // A DMZ node lacks the route, and a node below the floor refuses it.
    let _ = timeout(NOTICES_TIMEOUT, client.get::<Vec<Finding>>("/api/v1/notices")).await;
}

pub(crate) async fn fetch_status(client: &LocalClient) -> Result<NodeStatus, ClientError> {
    within(STATUS_TIMEOUT, client.get("/status")).await
}

/// Why the node stopped, and what is wrong with its files. Empty unless `error` says that it does not run.
pub(crate) fn of_stopped_node(data: &DataDir, error: &ClientError, limit: Duration) -> Vec<Finding> {
    if !matches!(error, ClientError::NotRunning { .. }) {
        return Vec::new();
    }
    let of_files = check_settings(data)
        .into_iter()
        .chain(check_files(data, limit))
        .map(|finding| Finding { node: read_node_id(data), ..finding });
    last_stop::read(data).into_iter().chain(of_files).collect()
}

/// The runtime would wait for a blocking task before the command exits, but not for a thread.
fn check_files(data: &DataDir, limit: Duration) -> Vec<Finding> {
    let (sender, receiver) = mpsc::channel();
    let data = data.clone();
    drop(std::thread::Builder::new().spawn(move || sender.send(own_files::check(&data)).is_ok()));
    receiver.recv_timeout(limit).unwrap_or_else(|_| {
        let what = format!("The node's store could not be checked within {} s.", limit.as_secs());
        vec![Finding::new(
            FindingCode::Other,
            what,
            "Check that its disk answers. The node checks the store when it starts.",
        )]
    })
}

pub(crate) fn check_settings(data: &DataDir) -> Option<Finding> {
    // The node's user may be able to read what this one cannot.
    let error =
        file::load(data).err().filter(|error| !matches!(error, ConfigFileError::Unreadable { .. }))?;
    let cause = error.to_string().split_whitespace().collect::<Vec<_>>().join(" ");
    let what = format!("The node cannot start: {cause}");
    let remedy = format!("Correct the node's node.toml, then start it with: {}", data.start_command());
    Some(Finding::new(FindingCode::Other, what, remedy).with_severity(Severity::Bad).about("node.toml"))
}

/// `None` if the node's keys are sealed or damaged. It uses no credential, with which loading would seal plain keys.
fn read_node_id(data: &DataDir) -> Option<NodeId> {
    let protection = KeyProtection::from_credentials_dir(None, Arc::new(SystemEntropy)).ok()?;
    let folder = KeyFolder { path: data.keys_dir(), protection };
    Some(NodeKeys::load(&folder).ok()?.tls.identity.node)
}

pub(super) fn severity_label(severity: Severity) -> &'static str {
    match severity {
        Severity::Bad => "ERROR",
        Severity::Warning => "WARNING",
        Severity::Note => "NOTE",
    }
}

/// The lines between a finding's message and its remedy.
pub(crate) fn detail_lines(finding: &Finding) -> Vec<String> {
    let impact = match finding.node {
        Some(node) => format!("Affects node {node}. {}", finding.impact),
        None => finding.impact.clone(),
    };
    let diagnostic = (!finding.diagnostic.is_empty()).then(|| format!("Diagnostic: {}", finding.diagnostic));
    [impact].into_iter().chain(diagnostic).filter(|line| !line.is_empty()).collect()
}

/// Each finding begins with a line break. Its texts may come from other servers.
pub(super) fn render_list(list: &[Finding]) -> String {
    let mut out = String::new();
    for finding in list {
        let mut lines =
            vec![format!("{}: {} [{}]", severity_label(finding.severity), finding.what, finding.code)];
        lines.extend(detail_lines(finding).iter().chain([&finding.remedy]).map(|line| format!("    {line}")));
        for line in lines {
            out.push('\n');
            out.push_str(&escape_controls(&line));
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use passquorum_domain::projections::findings::FindingCode;

    #[test]
    fn the_manual_lists_every_code() {
        let page =
            std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/findings.md")).unwrap();
        for code in FindingCode::ALL {
            assert!(page.contains(&format!("| `{code}` |")), "docs/findings.md lacks {code}");
        }
    }
}
