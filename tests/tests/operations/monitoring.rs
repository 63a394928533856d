//! A real Prometheus reads the metrics of a real realm, with the shipped settings, alerts and dashboard.

use crate::{LIMIT, TURN, ca_file, demo, shipped};
use passquorum_tests::rig::cluster::Cluster;
use passquorum_tests::rig::https;
use passquorum_tests::rig::https::Trust;
use passquorum_tests::rig::process::{Group, Output};
use passquorum_tests::{ports, wait};
use reqwest::Client;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::io::Write as _;
use std::path::Path;
use std::process::{Command, Stdio};

const FILES: [&str; 3] = ["prometheus.yml", "alerts.yml", "alerts_test.yml"];

fn promtool(folder: &Path, arguments: &[&str], input: &str) {
    let mut command = Command::new("promtool");
    command
        .args(arguments)
        .current_dir(folder)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    let reported = [output.stdout, output.stderr].concat();
    assert!(output.status.success(), "promtool {arguments:?}: {}", String::from_utf8_lossy(&reported));
}

/// Every metric of ours that a text names.
fn named(text: &str) -> BTreeSet<&str> {
    text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_')
        .filter(|word| word.starts_with("pq_") || word.starts_with("process_"))
        .map(|word| word.strip_suffix("_bucket").unwrap_or(word))
        .collect()
}

/// Every metric that a node exports.
fn metric_names(metrics: &str) -> BTreeSet<&str> {
    metrics.lines().filter_map(|line| line.strip_prefix("# TYPE ")?.split(' ').next()).collect()
}

/// Starts Prometheus with the shipped files, to scrape a realm.
fn start_prometheus(folder: &Path, realm: &Cluster, realm_folder: &Path, port: u16) -> Group {
    for file in FILES {
        std::fs::copy(shipped("prometheus").join(file), folder.join(file)).unwrap();
    }
    std::fs::copy(ca_file(realm_folder), folder.join("nodes-ca.pem")).unwrap();
    let targets: Vec<&str> = realm.nodes().map(|node| node.health.trim_start_matches("https://")).collect();
    std::fs::write(folder.join("targets.json"), json!([{ "targets": targets }]).to_string()).unwrap();
    promtool(folder, &["check", "config", "prometheus.yml"], "");
    promtool(folder, &["test", "rules", "alerts_test.yml"], "");
    let mut command = Command::new("prometheus");
    command.arg(format!("--config.file={}", folder.join("prometheus.yml").display()));
    command.arg(format!("--storage.tsdb.path={}", folder.join("data").display()));
    command.arg(format!("--web.listen-address=127.0.0.1:{port}"));
    Group::start(command, &folder.join("prometheus.log"), Output::Log).unwrap()
}

/// Adds a webhook, since some metrics need one. No server listens at its URL.
async fn add_webhook(client: &Client, realm: &Cluster) {
    let api = &realm.node(1).unwrap().api;
    let token = &realm.demo_line().unwrap().api_token;
    let config = client.get(format!("{api}/config")).bearer_auth(token).send().await.unwrap();
    let seen = config.json::<Value>().await.unwrap()["revision"].clone();
    let secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    let webhook =
        json!({ "name": "SIEM", "url": "http://127.0.0.1:9/", "secret": secret, "events": ["nodes"] });
    let url = format!("{api}/webhooks/00000000-0000-4000-8000-000000000001");
    let request = client.put(url).bearer_auth(token).json(&webhook).header("if-match", format!("\"{seen}\""));
    request.send().await.unwrap().error_for_status().unwrap();
}

#[tokio::test]
async fn prometheus_reads_every_node_and_finds_each_metric_that_alerts_and_dashboard_name() {
    let _guard = TURN.lock().await;
    let folder = tempfile::Builder::new().prefix("passquorum-ops-").tempdir().unwrap();
    let realm = demo(folder.path()).await;
    let monitor = folder.path().join("prometheus");
    std::fs::create_dir(&monitor).unwrap();
    let port = ports::block(1).unwrap();
    let prometheus = start_prometheus(&monitor, &realm, folder.path(), port);

    let client = https::client(Trust::Anyone).unwrap();
    let metrics_of = |id: u64| {
        let url = format!("{}/metrics", realm.node(id).unwrap().health);
        let request = client.get(url).send();
        async { request.await.unwrap().text().await.unwrap() }
    };
    add_webhook(&client, &realm).await;
    let dashboard = std::fs::read_to_string(shipped("grafana/passquorum.json")).unwrap();
    let parsed: Value = serde_json::from_str(&dashboard).unwrap();
    assert!(parsed["panels"].as_array().unwrap().len() > 20);
    let alerts = std::fs::read_to_string(shipped("prometheus/alerts.yml")).unwrap();
    for id in 1..=3 {
        let with_webhooks =
            || async { Some(metrics_of(id).await).filter(|reported| reported.contains("pq_webhook_")) };
        let metrics = wait::until("the node tells of its webhook", LIMIT, with_webhooks).await.unwrap();
        promtool(&monitor, &["check", "metrics"], &metrics);
        let reported = metric_names(&metrics);
        for (file, text) in [("alerts.yml", &alerts), ("passquorum.json", &dashboard)] {
            // Only a DMZ node has this one.
            let expected = named(text).into_iter().filter(|name| *name != "pq_perimeter_voters");
            // A healthy realm has no finding. The suite of failures looks for those.
            let expected = expected.filter(|name| *name != "pq_finding");
            let missing: Vec<_> = expected.filter(|name| !reported.contains(name)).collect();
            assert!(missing.is_empty(), "{file} names {missing:?}, which node {id} does not tell");
        }
    }

    let ask = |path: String| {
        let request = client.get(format!("http://127.0.0.1:{port}/api/v1/{path}")).send();
        async { request.await.ok()?.json::<Value>().await.ok() }
    };
    let scraped = || async {
        let answer = ask("query?query=sum(up{job=\"passquorum\"})".to_owned()).await?;
        (answer["data"]["result"][0]["value"][1] == "3").then_some(())
    };
    wait::until("Prometheus has read all three nodes", LIMIT, scraped).await.unwrap();
    let evaluated = || async {
        let answer = ask("rules".to_owned()).await?;
        let groups = answer["data"]["groups"].as_array()?.clone();
        let rules: Vec<Value> =
            groups.iter().flat_map(|group| group["rules"].as_array().cloned()).flatten().collect();
        // This alert is active from before the first scrape until the next evaluation.
        let no_node = rules.iter().find(|rule| rule["name"] == "PassquorumNoNodeScraped")?;
        let has_scraped = no_node["state"] == "inactive";
        (has_scraped && rules.iter().all(|rule| rule["health"] != "unknown")).then_some(rules)
    };
    let rules = wait::until("Prometheus has evaluated every alert since its first scrape", LIMIT, evaluated)
        .await
        .unwrap();
    assert!(rules.len() > 20, "{rules:?}");
    for rule in &rules {
        assert_eq!(rule["health"], "ok", "{rule}");
        // A nearly full disk on this machine does not matter, since that alert waits before it fires.
        let alerts = rule["alerts"].as_array().into_iter().flatten();
        let mut unexpected = alerts.filter(|alert| alert["labels"]["code"] != "webhook-failing");
        assert!(unexpected.all(|alert| alert["state"] != "firing"), "{rule}");
    }

    prometheus.stop().await.unwrap();
    realm.stop().await.unwrap();
}
