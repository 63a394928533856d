//! The metrics with their labels, and the check that no metric is left out.

use super::data::{Node, new_node_flags};
use super::running::ANY;
use crate::golden::{golden, hold, read_json};
use crate::program::run;
use crate::realm::until;
use http::Method;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::{Consensus as _, random_uuid};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Command;
use passquorum_domain::types::ids::RequestId;
use passquorum_node::cli::client::LocalClient;
use passquorum_node::config::file;
use passquorum_node::host::data_dir::DataDir;
use passquorum_node::host::env::NodeEnv;
use passquorum_node::keys::node_keys::{KeyFolder, NodeKeys};
use passquorum_node::server::compose;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::Path;

/// The files that name all metrics.
const SOURCES: [&str; 2] = [
    include_str!("../../../src/telemetry/metrics.rs"),
    include_str!("../../../src/telemetry/metrics/gauges.rs"),
];
const DMZ_ONLY_METRIC: &str = "pq_perimeter_voters";

/// Each metric with its labels.
fn parse(text: &str) -> BTreeSet<String> {
    let samples = text.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let name = |sample: &str| match sample.split_once('{') {
        Some((name, labels)) => {
            let labels: Vec<_> =
                labels.split("=\"").filter_map(|part| part.rsplit(['"', ',']).next()).collect();
            format!("{name}{{{}}}", labels[..labels.len() - 1].join(","))
        }
        None => sample.split(' ').next().unwrap().to_owned(),
    };
    samples.map(name).collect()
}

async fn scrape(dir: &Path) -> String {
    let response =
        LocalClient::new(DataDir::new(dir)).send(Method::GET, "/metrics", &[], Vec::new()).await.unwrap();
    String::from_utf8(response.body().to_vec()).unwrap()
}

/// Compares the metrics of a DMZ node.
pub(crate) fn check_dmz_metrics(scraped: &str) {
    hold("perimeter-metrics.txt", &parse(scraped));
}

/// Compares the metrics of a voter, together with those about domain controllers.
pub(super) async fn hold_metrics(scraped: String) {
    let text = scraped + scrape_with_controller().await.as_str();
    let literals = SOURCES.iter().flat_map(|source| source.split('"'));
    let mut names: BTreeSet<_> =
        literals.filter(|text| text.starts_with("pq_") || text.starts_with("process_")).collect();
    for name in text
        .lines()
        .filter_map(|line| line.strip_prefix("# TYPE ")?.split(' ').next())
        .collect::<BTreeSet<_>>()
    {
        assert!(names.remove(name), "Add the file that names {name} to SOURCES in {}.", file!());
    }
    assert_eq!(Vec::from_iter(names), [DMZ_ONLY_METRIC], "Let a node of this test show each metric.");
    hold("metrics.txt", &parse(&text));
}

/// The metrics of a realm that has seen a domain controller. It cannot open the domain's password, so it asks no server.
async fn scrape_with_controller() -> String {
    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().join("node");
    let init = format!("init {} --dir", new_node_flags("node-1"));
    let created = run(&init.split(' ').chain(dir.to_str()).collect::<Vec<_>>());
    assert_eq!(created.code, 0, "{}", created.err);

    let mut connection = read_json(&golden().join("8474ecdc/config/config.json"))["connections"][1].take();
    connection["id"] = json!(ANY);
    connection["endpoint"]["Ldaps"]["servers"] = json!(["ldaps://127.0.0.1:9"]);
    connection["endpoint"]["Ldaps"]["push_sites"] = json!([]);
    let container = "CN=rules,DC=corp,DC=example";
    let mut config = json!(RealmConfig::empty());
    config["connections"] = json!([connection]);
    config["general"]["passwords"]["controllers"] =
        json!([{ "connection": ANY, "container": container, "on_failure": "open" }]);
    let controller = json!({ "name": "dc1", "enforcement": "enforces", "agent_runs": true, "problems": [] });
    let status = json!({ "container": container, "controllers": [controller] });
    let actions = [
        json!({ "EditConfig": { "base": 0, "change": { "Replace": config } } }),
        json!({ "RecordControllers": { "connection": ANY, "status": status } }),
    ];
    let env = NodeEnv::system().unwrap();
    commit(&DataDir::new(&dir), &env, &actions).await;
    let _node = Node::start(folder.path(), &json!({ "written": env.clock.now() })).await;
    scrape(&dir).await
}

/// Commits actions in the data directory of a stopped node.
async fn commit(data: &DataDir, env: &NodeEnv, actions: &[Value]) {
    let keys =
        NodeKeys::load(&KeyFolder { path: data.keys_dir(), protection: env.protection.clone() }).unwrap();
    let tls = compose::peer_tls(&keys).unwrap();
    let cluster = compose::start_cluster(&file::load(data).unwrap(), tls, env).await.unwrap();
    for action in actions {
        let at = env.clock.now();
        let request = RequestId::internal(at, random_uuid(&*env.entropy));
        let action = serde_json::from_value(action.clone()).unwrap();
        let command = Command { request, at, actor: Actor::Realm, detail: None, action };
        until("the node leads", || async { cluster.propose(command.clone()).await.ok() }).await.unwrap();
    }
    cluster.stop().await;
}
