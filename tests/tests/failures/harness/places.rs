//! Reads findings from `status`, `doctor` and the dashboard.

use super::world::DMZ_NODE;
use super::{Row, World, eventually, require, users};
use passquorum_tests::rig::visitor::Visitor;
use serde_json::Value;

pub(crate) const STATUS: &[&str] = &["status", "--json"];
const DOCTOR: &[&str] = &["doctor", "--check", "--json"];

pub(crate) fn is_alarming(finding: &Value) -> bool {
    finding["severity"] != "note"
}

/// The findings that a command prints, whatever its exit code.
pub(crate) async fn findings(world: &World, node: u64, args: &[&str]) -> Result<Vec<Value>, String> {
    let output = world.command(node, args).output().await.unwrap();
    let report: Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
    report["findings"].as_array().cloned().ok_or_else(|| format!("{output:?}"))
}

/// Waits until `node` shows the code for the affected node, and for no other.
pub(crate) async fn await_affected(world: &World, node: u64, code: &str, affected: u64) {
    eventually(&format!("node {node} shows {code} for node {affected} only"), || async {
        let findings = findings(world, node, STATUS).await?;
        let matching: Vec<_> = findings.iter().filter(|finding| finding["code"] == code).collect();
        let is_right = !matching.is_empty() && matching.iter().all(|finding| finding["node"] == affected);
        require(is_right, Value::from(findings))
    })
    .await;
}

pub(super) async fn await_in_commands(world: &World, row: &Row, node: u64) {
    for args in [STATUS, DOCTOR] {
        let what = format!("{} on node {node} shows {} with {:?}", args[0], row.code, row.remedy);
        eventually(&what, || async {
            let findings = findings(world, node, args).await?;
            require(findings.iter().any(|finding| row.matches(finding)), Value::from(findings))
        })
        .await;
    }
}

pub(super) async fn await_on_dashboard(world: &World, row: &Row, node: u64, administrator: &mut Visitor) {
    if node == DMZ_NODE {
        return;
    }
    administrator.open(world.site(node), "/admin/").await;
    // A new epoch ends all sessions.
    if users::asks_for_password(administrator) {
        users::sign_in(world, administrator, node).await;
    }
    let administrator = &*administrator;
    eventually(&format!("the dashboard of node {node} shows {}", row.code), || async {
        let mut tab = administrator.clone();
        tab.open(world.site(node), "/admin/").await;
        users::shows(&tab, &format!("data-finding=\"{}\"", row.code))
    })
    .await;
}
