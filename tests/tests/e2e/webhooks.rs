//! Webhooks: three nodes send the audit to a receiver that sometimes reports a failure, and to a real rsyslog.
//! The leader and rsyslog die meanwhile.

mod rsyslog;

use crate::demo::leader;
use crate::turn::Turn;
use crate::visitor::Visitor;
use passquorum_tests::http_request::HttpRequest;
use passquorum_tests::rig::cluster::Cluster;
use passquorum_tests::rig::https;
use passquorum_tests::rig::https::Trust;
use passquorum_tests::{ports, wait};
use reqwest::{Client, StatusCode};
use rsyslog::Rsyslog;
use serde_json::{Value, json};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::io::AsyncWriteExt as _;
use tokio::net::TcpListener;
use tokio::task::JoinHandle;

const SOON: Duration = Duration::from_secs(60);
const SECRET: &str = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
/// A name that would end its field in each format, if it were not escaped.
const HOSTILE: &str = r#"ä"|x=y] \n\"#;
const CEF: u128 = 3;
const UNTRUSTED: u128 = 5;
const UNWELCOME: u128 = 6;
const CLOSING: u128 = 8;

fn id(webhook: u128) -> uuid::Uuid {
    uuid::Uuid::from_u128(webhook)
}

/// Each record at its first arrival. Checks that none was skipped.
fn in_order<T>(arrived: impl IntoIterator<Item = T>, seq: impl Fn(&T) -> u64) -> Vec<T> {
    let mut records: Vec<T> = Vec::new();
    for record in arrived {
        let next = records.last().map_or(seq(&record), |last| seq(last) + 1);
        assert!(seq(&record) <= next, "it goes on at {} after {}", seq(&record), next - 1);
        if seq(&record) == next {
            records.push(record);
        }
    }
    records
}

fn seq(record: &Value) -> u64 {
    record["seq"].as_u64().unwrap()
}

/// What rsyslog has of the flat, the CEF and the OCSF receiver.
fn logged(rsyslog: &Rsyslog) -> (Vec<Value>, Vec<String>, Vec<Value>) {
    let mut flat = Vec::new();
    let mut cef = Vec::new();
    let mut ocsf = Vec::new();
    for message in rsyslog.messages() {
        assert!(message.facility == "13" && message.text.contains(&message.id), "{message:?}");
        if message.text.starts_with("CEF:0|") {
            cef.push(message.text);
        } else {
            let record: Value = serde_json::from_str(&message.text).unwrap();
            if record["class_uid"].is_null() { flat.push(record) } else { ocsf.push(record) }
        }
    }
    let external = |line: &String| {
        line.split_once(" externalId=").unwrap().1.split(' ').next().unwrap().parse::<u64>().unwrap()
    };
    let sequence = |event: &Value| event["metadata"]["sequence"].as_u64().unwrap();
    (in_order(flat, seq), in_order(cef, external), in_order(ocsf, sequence))
}

/// A server that records every message, but answers every third one with an error.
struct Siem {
    url: String,
    messages: Arc<Mutex<Vec<(String, Value)>>>,
    served: JoinHandle<()>,
}

impl Siem {
    async fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}/audit", listener.local_addr().unwrap());
        let messages: Arc<Mutex<Vec<(String, Value)>>> = Arc::default();
        let noted = Arc::clone(&messages);
        let served = tokio::spawn(async move {
            while let Ok((mut stream, _)) = listener.accept().await {
                let Ok(Some(request)) = HttpRequest::read(&mut stream).await else { continue };
                let id = request.headers["webhook-id"].clone();
                let count = {
                    let mut noted = noted.lock().unwrap_or_else(PoisonError::into_inner);
                    let is_json = request.headers["content-type"] == "application/json";
                    let text = String::from_utf8(request.body.to_vec()).unwrap();
                    noted
                        .push((id, if is_json { serde_json::from_str(&text).unwrap() } else { text.into() }));
                    noted.len()
                };
                let status = if count % 3 == 0 { "503 Later" } else { "204 Taken" };
                let answer = format!("HTTP/1.1 {status}\r\nContent-Length: 0\r\n\r\n");
                // The write fails if the leader was killed.
                let _ = stream.write_all(answer.as_bytes()).await;
            }
        });
        Self { url, messages, served }
    }

    /// The records in the order of their first arrival. Checks that none was skipped.
    fn records(&self) -> Vec<Value> {
        let messages = self.messages.lock().unwrap_or_else(PoisonError::into_inner);
        assert!(messages.iter().all(|(_, message)| message["missed"] == 0));
        in_order(messages.iter().flat_map(|(_, message)| message["records"].as_array().unwrap().clone()), seq)
    }
}

impl Drop for Siem {
    fn drop(&mut self) {
        self.served.abort();
    }
}

struct World {
    cluster: Cluster,
    client: Client,
    token: String,
}

impl World {
    async fn get(&self, node: u64, path: &str) -> Option<Value> {
        let url = format!("{}{path}", self.cluster.node(node).ok()?.api);
        let answer = self.client.get(url).bearer_auth(&self.token).send().await.ok()?;
        answer.error_for_status().ok()?.json().await.ok()
    }

    async fn tell(&self, webhook: u128, body: Value) {
        let seen = self.get(1, "/config").await.unwrap()["revision"].as_u64().unwrap();
        let url = format!("{}/webhooks/{}", self.cluster.node(1).unwrap().api, id(webhook));
        let request = self.client.put(url).bearer_auth(&self.token).json(&body);
        let answer = request.header("if-match", format!("\"{seen}\"")).send().await.unwrap();
        assert_eq!(answer.status(), StatusCode::OK, "{}", answer.text().await.unwrap());
    }

    async fn tell_rsyslog(&self, rsyslog: &Rsyslog) {
        let body = |name: &str, format: &str, details: &[&str]| {
            json!({
                "name": name, "url": rsyslog.url(), "authorities": rsyslog.ca_pem(), "events": ["everything"],
                "format": format, "details": details,
            })
        };
        self.tell(2, body("Flat", "flat", &[])).await;
        self.tell(CEF, body(HOSTILE, "cef", &["note"])).await;
        self.tell(4, body("OCSF", "ocsf-1.8", &["note"])).await;
        let mut untrusted = body("Untrusted", "flat", &[]);
        let mut unwelcome = body("Unwelcome", "flat", &[]);
        untrusted["authorities"] = "".into();
        unwelcome["url"] = rsyslog.strict_url().into();
        self.tell(UNTRUSTED, untrusted).await;
        self.tell(UNWELCOME, unwelcome).await;
        let mut closing = body("Closing", "flat", &[]);
        closing["url"] = rsyslog.closing_twin().await.into();
        self.tell(CLOSING, closing).await;
    }

    /// Gives one HTTP webhook each format in turn. It gets the record of that change.
    async fn post_each_format(&self) {
        for (format, destination) in
            [("flat", "/records/0/event"), ("ocsf-1.8", "/0/metadata/event_code"), ("cef", "")]
        {
            let siem = Siem::start().await;
            let events = ["configuration"];
            self.tell(7, json!({ "name": "HTTP", "url": siem.url, "secret": SECRET, "events": events, "format": format })).await;
            let first = || async { siem.messages.lock().unwrap().first().cloned() };
            let (_, body) = wait::until("a message", SOON, first).await.unwrap();
            let text = body.pointer(destination).and_then(Value::as_str).unwrap_or_default();
            assert!(text.contains("config.change"), "{format}: {body}");
        }
    }

    /// Presses *Send a test* for a receiver that works and for three that do not.
    async fn send_tests(&self, node: u64) {
        let base = self.cluster.node(node).unwrap().admin.trim_end_matches("/admin/");
        let accounts = &self.cluster.demo_line().unwrap().accounts;
        let ada = accounts.iter().find(|account| account.user == "ada").unwrap();
        let mut browser = Visitor::new();
        browser.open(base, "/admin/sign-in").await;
        browser.send(base, "/admin/sign-in", &[("name", "ada"), ("password", &ada.password)]).await;
        browser.open(base, "/admin/webhooks").await;
        for (webhook, result) in [
            (CEF, " accepted the test: record "),
            (
                UNTRUSTED,
                "Untrusted did not accept the test: its certificate is not trusted or is for another name",
            ),
            (UNWELCOME, "Unwelcome did not accept the test: it closes the connection early"),
            (CLOSING, "Closing did not accept the test: it closes the connection early"),
        ] {
            browser.send(base, &format!("/admin/webhooks?test={}", id(webhook)), &[]).await;
            assert!(browser.page().contains(result), "{result}: {}", browser.page());
        }
    }

    /// Writes labels through one node. Each write adds an audit record.
    async fn write(&self, node: u64, labels: std::ops::Range<u32>) {
        for number in labels {
            let url = format!("{}/labels/webhook-{number}", self.cluster.node(node).unwrap().api);
            let written = || async {
                let request = self.client.put(&url).bearer_auth(&self.token).body("x");
                request.send().await.ok()?.error_for_status().ok()
            };
            wait::until("a label is written", SOON, written).await.unwrap();
        }
    }

    /// Reads the audit records after `after` from the API.
    async fn audit(&self, node: u64, after: u64) -> Option<Vec<Value>> {
        let page = self.get(node, &format!("/audit?after={after}&limit=1000")).await?;
        page["records"].as_array().cloned()
    }
}

#[tokio::test]
async fn every_record_of_the_audit_arrives_in_order_though_the_leader_is_killed() {
    let _turn = Turn::take().await;
    let dir = tempfile::Builder::new().prefix("passquorum-webhooks-").tempdir().unwrap();
    let cluster = Cluster::demo(dir.path(), ports::block(103).unwrap()).await.unwrap();
    let token = cluster.demo_line().unwrap().api_token.clone();
    let mut world = World { cluster, client: https::client(Trust::Anyone).unwrap(), token };
    let siem = Siem::start().await;
    world
        .tell(1, json!({ "name": "SIEM", "url": siem.url, "secret": SECRET, "events": ["everything"] }))
        .await;
    let files = tempfile::Builder::new().prefix("passquorum-rsyslog-").tempdir().unwrap();
    let mut rsyslog = Rsyslog::start(files.path()).await;
    world.tell_rsyslog(&rsyslog).await;

    let first = wait::until("a leader", SOON, || leader(&world.cluster, 1)).await.unwrap();
    let other = (1..=3).find(|id| *id != first).unwrap();
    world.post_each_format().await;
    world.send_tests(other).await;
    world.write(other, 0..150).await;
    let under_way = || async { (logged(&rsyslog).0.len() > 50).then_some(()) };
    wait::until("rsyslog has the first records", SOON, under_way).await.unwrap();
    rsyslog.kill9();
    rsyslog.restart().await;
    world.send_tests(other).await;
    let has_started = || async { (siem.records().len() > 50).then_some(()) };
    wait::until("the first records came", SOON, has_started).await.unwrap();
    world.write(other, 150..200).await;
    world.cluster.kill9(first).await.unwrap();
    world.write(other, 200..300).await;

    let after = siem.records()[0]["seq"].as_u64().unwrap() - 1;
    let audit = wait::until("the audit", SOON, || world.audit(other, after)).await.unwrap();
    assert!(audit.len() > 300, "{}", audit.len());
    let all = || async { Some(siem.records()).filter(|records| records.len() >= audit.len()) };
    let records = wait::until("every record came", SOON, all).await.unwrap();
    assert!(records[..audit.len()] == audit, "what came is what the audit has");
    let response = world.get(other, "/webhooks").await.unwrap();
    assert!(response[0]["delivered_at"].is_u64(), "{response}");
    assert!((4..=6).all(|refusing| response[refusing]["delivered_at"].is_null()), "{response}");

    let last = seq(audit.last().unwrap());
    let all = || async {
        let (flat, cef, ocsf) = logged(&rsyslog);
        let is_whole = |first: u64, count: usize| first + count as u64 > last;
        // Each receiver begins with the change that added it.
        let whole = is_whole(after + 2, flat.len())
            && is_whole(after + 3, cef.len())
            && is_whole(after + 4, ocsf.len());
        whole.then_some((flat, cef, ocsf))
    };
    let (flat, cef, ocsf) = wait::until("rsyslog has every record", SOON, all).await.unwrap();
    let page = world.get(other, &format!("/audit?form=flat&after={}&limit={}", after + 1, flat.len())).await;
    assert!(page.unwrap()["records"] == json!(flat), "what rsyslog has is what the API has");
    let note = r#" cs2=Test of ä"|x\=y] \\n\\, by Ada Field cs4Label="#;
    assert!(cef.iter().any(|line| line.contains("|webhook.test|") && line.contains(note)), "{cef:?}");
    let note = format!("Test of {HOSTILE}, by Ada Field");
    assert!(ocsf.iter().any(|event| event["unmapped"]["note"] == note.as_str()), "{ocsf:?}");

    world.cluster.restart(first).await.unwrap();
    world.cluster.stop().await.unwrap();
}
