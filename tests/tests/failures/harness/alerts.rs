//! Scrapes a node, and lets `promtool` evaluate the shipped alerts on the result.

use super::world::DMZ_NODE;
use super::{World, eventually, require};
use serde_json::{Value, json};
use std::time::UNIX_EPOCH;
use tokio::process::Command;

const RULES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../ops/prometheus/alerts.yml");
const FINDING: &str = "pq_finding{";
const EXPIRY: &str = "pq_expiry_timestamp_seconds{";
const WARNING_SECONDS: f64 = 14.0 * 86_400.0;

/// The codes that may stay notes. Every other one has to raise an alert.
const NOTICES: [&str; 14] = [
    "controller-down",
    "expiring",
    "idle-policy",
    "missing-group",
    "node-not-reporting",
    "node-stopping",
    "node-unknown",
    "repaired",
    "shared-id",
    "snapshot-rewritten",
    "staff-unprotected",
    "test-copy",
    "upgrade-unfinished",
    "voter-count",
];

pub(super) async fn check(world: &World, code: &str, node: u64) {
    let label = format!("code=\"{code}\"");
    let is_alarming = |line: &str| line.contains(&label) && !line.contains("severity=\"note\"");
    // A DMZ node exports only its own dates.
    let has_date = code == "expiring" && node != DMZ_NODE;
    let is_near = |line: &str| line.starts_with(EXPIRY) && sample(line).1 < WARNING_SECONDS;
    let scrape = eventually(&format!("the metrics of node {node} show {code}"), || async {
        let metrics = world.get(node, "/metrics").await?;
        let lines = metrics.lines().filter(|line| line.starts_with(FINDING) || line.starts_with(EXPIRY));
        let scrape = lines.collect::<Vec<_>>().join("\n");
        require(!has_date || scrape.lines().any(is_near), &scrape)?;
        let is_notice = NOTICES.contains(&code) && scrape.contains(&label);
        require(is_notice || scrape.lines().any(is_alarming), &scrape).map(|()| scrape)
    })
    .await;

    let fires = scrape.lines().any(is_alarming);
    let mut expected = vec![expectation(&format!("alertname=\"PassquorumFinding\",{label}"), fires)];
    if has_date {
        expected.push(expectation("alertname=\"PassquorumExpiring\"", true));
    }
    let input: Vec<_> = scrape.lines().map(series).collect();
    let test = json!({ "interval": "1m", "input_series": input, "promql_expr_test": expected });
    let file = world.dir.join("alerts_test.yml");
    std::fs::write(&file, json!({ "rule_files": [RULES], "tests": [test] }).to_string()).unwrap();
    let output = Command::new("promtool").args(["test", "rules"]).arg(file).output().await.unwrap();
    assert!(output.status.success(), "the alerts for node {node}: {output:?}\n{scrape}");
}

fn expectation(labels: &str, fires: bool) -> Value {
    let samples = Vec::from_iter(fires.then(|| json!({ "labels": "{}", "value": 1 })));
    let query = format!("max(ALERTS{{alertstate=\"firing\",{labels}}})");
    json!({ "expr": query, "eval_time": "65m", "exp_samples": samples })
}

/// Name and value. The clock of `promtool` starts at 0, so dates count from now.
fn sample(line: &str) -> (&str, f64) {
    let (name, value) = line.rsplit_once(' ').unwrap();
    let origin = if line.starts_with(EXPIRY) { UNIX_EPOCH.elapsed().unwrap().as_secs_f64() } else { 0.0 };
    (name, value.parse::<f64>().unwrap() - origin)
}

fn series(line: &str) -> Value {
    let (name, value) = sample(line);
    let name = name.replacen('{', "{job=\"passquorum\",instance=\"node\",", 1);
    json!({ "series": name, "values": format!("{value:.0}+0x70") })
}
