//! A real node sends its log and traces to an OpenTelemetry collector, also while the collector fails.

use crate::collector::{Collector, Manner, body, texts};
use opentelemetry_proto::tonic::logs::v1::SeverityNumber;
use opentelemetry_proto::tonic::trace::v1::span::SpanKind;
use passquorum_tests::rig::cluster::Cluster;
use passquorum_tests::rig::https;
use passquorum_tests::rig::https::Trust;
use passquorum_tests::{ports, wait};
use reqwest::Client;
use serde_json::{Value, json};
use std::os::unix::fs::PermissionsExt as _;
use std::time::Duration;

const WAIT_TIMEOUT: Duration = Duration::from_secs(60);
/// This secret is in the headers file, and must appear nowhere else.
const SECRET: &str = "Bearer s3cret-of-the-collector";
/// More than the node's queue and a batch hold.
const FLOOD: usize = 4000;
/// Requests at a time.
const CLIENTS: usize = 8;

struct World {
    realm: Cluster,
    collector: Collector,
    client: Client,
    base: String,
    token: String,
    /// The last field, so that the folder is removed after the processes in it have ended.
    folder: tempfile::TempDir,
}

impl World {
    /// A realm whose node 1 sends to a collector.
    async fn start() -> Self {
        let folder = tempfile::Builder::new().prefix("passquorum-otlp-").tempdir().unwrap();
        let mut realm = Cluster::demo(folder.path(), ports::block(103).unwrap()).await.unwrap();
        let port = ports::block(1).unwrap();
        let collector = Collector::start(port).await;
        realm.terminate(1).await.unwrap();
        let headers = folder.path().join("headers");
        std::fs::write(&headers, format!("Authorization: {SECRET}\n")).unwrap();
        std::fs::set_permissions(&headers, std::fs::Permissions::from_mode(0o600)).unwrap();
        let file = folder.path().join("demo/node-1/node.toml");
        let mut text = std::fs::read_to_string(&file).unwrap();
        text.push_str(&format!("\n[otlp]\nendpoint = \"http://127.0.0.1:{port}\"\n"));
        text.push_str(&format!("headers = \"{}\"\n", headers.display()));
        std::fs::write(&file, text).unwrap();
        realm.restart(1).await.unwrap();
        let base = realm.node(1).unwrap().health.clone();
        let token = realm.demo_line().unwrap().api_token.clone();
        Self { realm, collector, client: https::client(Trust::Anyone).unwrap(), base, token, folder }
    }

    /// How many lines of node 1's log contain `text`.
    fn lines(&self, text: &str) -> usize {
        let log = std::fs::read_to_string(self.folder.path().join("node-1.log")).unwrap();
        log.lines().filter(|line| line.contains(text)).count()
    }

    async fn wait_for_log(&self, text: &str, times: usize) {
        let is_logged = || async { (self.lines(text) >= times).then_some(()) };
        wait::until(&format!("the log says {times} times: {text}"), WAIT_TIMEOUT, is_logged).await.unwrap();
        assert_eq!(self.lines(text), times, "{text}");
    }

    async fn page(&self) {
        let answer = self.client.get(format!("{}/self-service/", self.base)).send().await.unwrap();
        assert!(answer.status().is_success());
    }

    async fn metric(&self, name: &str) -> u64 {
        let answer = self.client.get(format!("{}/metrics", self.base)).send().await.unwrap();
        let text = answer.text().await.unwrap();
        let line = text.lines().find_map(|line| line.strip_prefix(name));
        line.and_then(|value| value.trim().parse().ok()).unwrap_or_else(|| panic!("{name} is not in {text}"))
    }

    /// Requests a page, and waits until its trace arrives.
    async fn flows(&self) {
        self.collector.forget();
        self.page().await;
        let traced = || async { self.collector.look(|got| !got.spans.is_empty()).then_some(()) };
        wait::until("traces are sent", WAIT_TIMEOUT, traced).await.unwrap();
    }

    /// Sets the logging rules in the realm's configuration.
    async fn log_by(&self, rules: &[&str]) {
        let url = format!("{}/api/v1/config", self.base);
        let shown = self.client.get(&url).bearer_auth(&self.token).send().await.unwrap();
        let shown: Value = shown.json().await.unwrap();
        let mut general = shown["general"].clone();
        general["logging"] = json!(rules);
        let change = json!({ "base": shown["revision"], "change": { "SetGeneral": general } });
        let request = self.client.post(format!("{url}/changes")).bearer_auth(&self.token).json(&change);
        let answer = request.send().await.unwrap();
        assert!(answer.status().is_success(), "{}", answer.text().await.unwrap());
    }
}

#[tokio::test]
async fn a_collector_gets_the_log_with_its_fields_and_the_traces_of_requests() {
    let mut world = World::start().await;
    let started = || async {
        world
            .collector
            .look(|got| got.logs.iter().find(|record| body(record) == "the node is running").cloned())
    };
    let record =
        wait::until("the start is in the log at the collector", WAIT_TIMEOUT, started).await.unwrap();
    assert_eq!(record.severity_number, SeverityNumber::Info as i32);
    assert_eq!(record.severity_text, "INFO");
    assert!(record.time_unix_nano > 0);
    let fields = texts(&record.attributes);
    assert_eq!((fields["component"].as_str(), fields["node"].as_str()), ("node", "1"), "{fields:?}");
    assert!(fields["target"].starts_with("passquorum_node"), "{fields:?}");
    let resource = world.collector.look(|got| got.resource.clone());
    assert_eq!(resource["service.name"], "passquorum");
    assert_eq!(resource["service.instance.id"], "1");
    assert!(resource["service.version"].starts_with("0."), "{resource:?}");
    assert!(resource["service.namespace"].parse::<uuid::Uuid>().is_ok(), "{resource:?}");
    assert!(world.collector.look(|got| got.authorization.iter().all(|attributes| attributes == SECRET)));
    assert_eq!(world.lines("s3cret"), 0);

    // A configuration change is a request with a proposal. The new logging rule also applies to the exported records.
    assert!(world.collector.look(|got| got.logs.iter().all(|record| record.severity_text != "DEBUG")));
    world.log_by(&["1:debug"]).await;
    let traced = || async {
        world.collector.look(|got| {
            // The node records the use of a token outside the request, so that proposal has no parent span.
            let mut proposed = got.spans.iter().filter(|span| span.name == "propose");
            proposed.find_map(|propose| {
                let request = got.spans.iter().find(|span| span.span_id == propose.parent_span_id)?;
                Some((propose.clone(), request.clone()))
            })
        })
    };
    let (propose, request) = wait::until("the change is traced", WAIT_TIMEOUT, traced).await.unwrap();
    assert_eq!(propose.trace_id, request.trace_id);
    assert_eq!(texts(&propose.attributes)["result"], "ok");
    assert_eq!((request.name.as_str(), request.kind), ("request", SpanKind::Server as i32));
    let attributes = texts(&request.attributes);
    assert_eq!(
        (attributes["site"].as_str(), attributes["http.request.method"].as_str()),
        ("api", "POST"),
        "{attributes:?}"
    );
    assert_eq!(attributes["http.response.status_code"], "200");
    assert!(request.start_time_unix_nano <= propose.start_time_unix_nano);
    assert!(request.end_time_unix_nano >= propose.end_time_unix_nano);
    let debugging = || async {
        let found =
            |got: &crate::collector::Got| got.logs.iter().any(|record| record.severity_text == "DEBUG");
        world.collector.look(found).then_some(())
    };
    wait::until("the rule for the level holds", WAIT_TIMEOUT, debugging).await.unwrap();
    assert_eq!(world.lines("http.request.method"), 0, "traces are in no line of the log");

    world.realm.terminate(1).await.unwrap();
    let last =
        |got: &crate::collector::Got| got.logs.iter().any(|record| body(record) == "the node has stopped");
    assert!(world.collector.look(last), "what is left is sent when the node ends");
    world.realm.stop().await.unwrap();
}

#[tokio::test]
async fn collector_outage_does_not_block_the_node() {
    let mut world = World::start().await;
    let worse = "does not accept records";
    let better = "accepts records again";
    world.flows().await;
    let none = world.metric("pq_otlp_dropped_total{signal=\"traces\"}").await;
    assert_eq!(none, 0);
    assert!(world.metric("pq_otlp_sent_total{signal=\"traces\"}").await > 0);

    // Overflows the node's queue while the collector is busy.
    world.collector.be(Manner::Busy);
    world.page().await;
    world.wait_for_log(worse, 1).await;
    let flood = (0..CLIENTS).map(|_| {
        let client = world.client.clone();
        let url = format!("{}/self-service/", world.base);
        tokio::spawn(async move {
            for _ in 0..FLOOD / CLIENTS {
                assert!(client.get(&url).send().await.unwrap().status().is_success());
            }
        })
    });
    for client in flood.collect::<Vec<_>>() {
        client.await.unwrap();
    }
    let dropped = world.metric("pq_otlp_dropped_total{signal=\"traces\"}").await;
    assert!(dropped > 0 && dropped < FLOOD as u64, "{dropped}");
    assert_eq!(world.lines(worse), 1, "one line, not one for each record");
    world.collector.forget();
    world.collector.be(Manner::Good);
    world.wait_for_log(better, 1).await;
    // The queue has room again once the second batch is sent. The node logs the recovery just before that.
    let goes_on = || async { world.collector.look(|got| got.spans.len() > FLOOD / 4).then_some(()) };
    wait::until("a second batch is sent", WAIT_TIMEOUT, goes_on).await.unwrap();
    let dropped = world.metric("pq_otlp_dropped_total{signal=\"traces\"}").await;
    world.flows().await;
    let dropped_since = world.metric("pq_otlp_dropped_total{signal=\"traces\"}").await;
    assert_eq!(dropped_since, dropped, "nothing more is dropped");
    let about = |got: &crate::collector::Got| got.logs.iter().any(|record| body(record).contains("OTLP"));
    assert!(!world.collector.look(about), "what the sending thread says is not sent");

    for (outage, manner) in [(2, Some(Manner::Nonsense)), (3, None), (4, Some(Manner::Silent))] {
        match manner {
            Some(manner) => world.collector.be(manner),
            None => world.collector.close().await,
        }
        world.page().await;
        world.wait_for_log(worse, outage).await;
        world.page().await;
        match manner {
            Some(_) => world.collector.be(Manner::Good),
            None => world.collector.open().await,
        }
        world.wait_for_log(better, outage).await;
        world.flows().await;
    }

    // A node ends although its collector never answers.
    world.collector.be(Manner::Silent);
    world.page().await;
    let requests = world.collector.look(|got| got.request_count);
    let hangs = || async { (world.collector.look(|got| got.request_count) > requests).then_some(()) };
    wait::until("the collector is asked", WAIT_TIMEOUT, hangs).await.unwrap();
    world.realm.terminate(1).await.unwrap();
    world.realm.stop().await.unwrap();
}
