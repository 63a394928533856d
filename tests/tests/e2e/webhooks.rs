//! Webhooks: three nodes send the audit to a receiver that sometimes reports a failure. The leader dies meanwhile.

use crate::TURNS;
use crate::demo::leader;
use passquorum_tests::http_request::HttpRequest;
use passquorum_tests::https::{self, Trust};
use passquorum_tests::rig::cluster::Cluster;
use passquorum_tests::{ports, wait};
use reqwest::{Client, StatusCode};
use serde_json::{Value, json};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::io::AsyncWriteExt as _;
use tokio::net::TcpListener;
use tokio::task::JoinHandle;

const SOON: Duration = Duration::from_secs(60);
const WEBHOOK: &str = "00000000-0000-4000-8000-000000000001";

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
                    noted.push((id, serde_json::from_slice(&request.body).unwrap()));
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
        let mut records: Vec<Value> = Vec::new();
        for (id, message) in messages.iter() {
            assert_eq!(message["missed"], 0, "{id}");
            for record in message["records"].as_array().unwrap() {
                let seq = |record: &Value| record["seq"].as_u64().unwrap();
                let next = records.last().map_or(seq(record), |last| seq(last) + 1);
                assert!(seq(record) <= next, "{id} goes on at {} after {}", seq(record), next - 1);
                if seq(record) == next {
                    records.push(record.clone());
                }
            }
        }
        records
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

    async fn tell(&self, siem: &Siem) {
        let seen = self.get(1, "/config").await.unwrap()["revision"].as_u64().unwrap();
        let url = format!("{}/webhooks/{WEBHOOK}", self.cluster.node(1).unwrap().api);
        let secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
        let body = json!({ "name": "SIEM", "url": siem.url, "secret": secret, "events": ["everything"] });
        let request = self.client.put(url).bearer_auth(&self.token).json(&body);
        let answer = request.header("if-match", format!("\"{seen}\"")).send().await.unwrap();
        assert_eq!(answer.status(), StatusCode::OK, "{}", answer.text().await.unwrap());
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
    let _turn = TURNS.acquire().await.unwrap();
    let dir = tempfile::Builder::new().prefix("passquorum-webhooks-").tempdir().unwrap();
    let cluster = Cluster::demo(dir.path(), ports::block(103).unwrap()).await.unwrap();
    let token = cluster.demo_line().unwrap().api_token.clone();
    let mut world = World { cluster, client: https::client(Trust::Anyone).unwrap(), token };
    let siem = Siem::start().await;
    world.tell(&siem).await;

    let first = wait::until("a leader", SOON, || leader(&world.cluster, 1)).await.unwrap();
    let other = (1..=3).find(|id| *id != first).unwrap();
    world.write(other, 0..150).await;
    let begun = || async { (siem.records().len() > 50).then_some(()) };
    wait::until("the first records came", SOON, begun).await.unwrap();
    world.write(other, 150..200).await;
    world.cluster.kill9(first).await.unwrap();
    world.write(other, 200..300).await;

    let after = siem.records()[0]["seq"].as_u64().unwrap() - 1;
    let audit = wait::until("the audit", SOON, || world.audit(other, after)).await.unwrap();
    assert!(audit.len() > 300, "{}", audit.len());
    let all = || async { Some(siem.records()).filter(|records| records.len() >= audit.len()) };
    let records = wait::until("every record came", SOON, all).await.unwrap();
    assert!(records[..audit.len()] == audit, "what came is what the audit has");
    let told = world.get(other, "/webhooks").await.unwrap();
    assert!(told[0]["delivered_at"].is_u64(), "{told}");

    world.cluster.restart(first).await.unwrap();
    world.cluster.stop().await.unwrap();
}
