//! The rig's demo cluster of the program under test, with requests to its API. Errors are panics.

use crate::program::{Ran, command, run};
use passquorum_tests::rig::cluster::{Cluster, NodeInfo};
use passquorum_tests::rig::https::{self, Trust};
use passquorum_tests::{ports, wait};
use reqwest::{Client, Method, Response};
use serde_json::Value;
use std::path::Path;
use std::time::Duration;

const DEADLINE: Duration = Duration::from_secs(60);
/// The peer ports of the three nodes lie 100 above those of their sites.
pub(crate) const DEMO_PORT_COUNT: u16 = 103;

/// A running demo. Dropping this kills its processes.
pub(crate) struct Realm {
    pub(crate) cluster: Cluster,
    pub(crate) line: Value,
    pub(crate) client: Client,
}

impl Realm {
    /// Starts `demo --json` in `dir/demo` and waits for its output.
    pub(crate) async fn start(dir: &Path) -> Self {
        Self::start_with(dir, &[]).await
    }

    /// Does the same with further arguments.
    pub(crate) async fn start_with(dir: &Path, arguments: &[&str]) -> Self {
        std::fs::create_dir_all(dir).unwrap();
        let port = ports::block(DEMO_PORT_COUNT).unwrap();
        let cluster = Cluster::demo_with(command(), dir, port, arguments).await.unwrap_or_else(|error| {
            panic!("{error}: {}", std::fs::read_to_string(dir.join("demo.log")).unwrap())
        });
        let line = cluster.demo_line().unwrap().json.clone();
        let authority = std::fs::read(line["authority"].as_str().unwrap()).unwrap();
        // A command blocks the test's only thread, so a pool would not see that a node has closed an idle connection.
        let builder = https::builder(Trust::Ca(&authority)).unwrap().pool_max_idle_per_host(0);
        Self { cluster, line, client: builder.timeout(Duration::from_secs(20)).build().unwrap() }
    }

    pub(crate) fn node(&self, id: u64) -> &NodeInfo {
        self.cluster.node(id).unwrap()
    }

    pub(crate) fn data_dir(&self, id: u64) -> String {
        self.node(id).restart.last().unwrap().clone()
    }

    /// Sends a request to a path below a node's health URL, with the API token. If there was no quorum, nothing was
    /// done, and the request is repeated.
    pub(crate) async fn request(&self, method: Method, id: u64, path: &str, body: &str) -> (u16, String) {
        self.request_with_retry(&["PQ-NO-QUORUM"], method, id, path, body).await
    }

    /// Repeats the request while the answer has one of these codes.
    async fn request_with_retry(
        &self,
        codes: &[&str],
        method: Method,
        id: u64,
        path: &str,
        body: &str,
    ) -> (u16, String) {
        until(&format!("node {id} answers {method} {path} without {codes:?}"), || async {
            let response = self.send(method.clone(), id, path, body).await;
            let status = response.status().as_u16();
            let text = response.text().await.unwrap();
            (status < 500 || !codes.iter().any(|code| text.contains(code))).then_some((status, text))
        })
        .await
    }

    /// Sends one request and returns the answer before its body is read.
    pub(crate) async fn send(&self, method: Method, id: u64, path: &str, body: &str) -> Response {
        let url = format!("{}{path}", self.node(id).health);
        let token = self.line["api_token"].as_str().unwrap();
        let request = self.client.request(method, url).bearer_auth(token).body(body.to_owned());
        request.send().await.unwrap()
    }

    pub(crate) async fn put(&self, id: u64, key: &str, value: &str) {
        // Writing the same label again does no harm.
        let codes = ["PQ-NO-QUORUM", "PQ-UNKNOWN-OUTCOME"];
        let answer =
            self.request_with_retry(&codes, Method::PUT, id, &format!("/api/v1/labels/{key}"), value).await;
        assert_eq!(answer.0, 200, "node {id}: {}", answer.1);
    }

    pub(crate) async fn get(&self, id: u64, key: &str) -> String {
        let answer = self.request(Method::GET, id, &format!("/api/v1/labels/{key}"), "").await;
        assert_eq!(answer.0, 200, "node {id}: {}", answer.1);
        answer.1
    }

    /// Kills a node and waits until it is gone.
    pub(crate) async fn kill(&mut self, id: u64) {
        self.cluster.kill9(id).await.unwrap();
    }

    /// Runs a node that must stop by itself, and returns how it ended.
    pub(crate) fn run_until_exit(&self, id: u64) -> Ran {
        run(&["run", "--dir", &self.data_dir(id)])
    }

    /// Starts a killed node, waits until it is ready, and checks its certificate.
    pub(crate) async fn restart(&mut self, id: u64) {
        self.cluster.restart(id).await.unwrap();
        let url = format!("{}/live", self.node(id).health);
        until("the certificate is valid", || async { self.client.get(&url).send().await.ok() }).await;
    }

    /// Stops the demo with SIGTERM and returns its exit code. Fails if a process is still running.
    pub(crate) async fn stop(self) -> i32 {
        self.cluster.stop_demo().await.unwrap().code().unwrap()
    }
}

/// Repeats a request until it gives an answer.
pub(crate) async fn until<T, F: Future<Output = Option<T>>>(what: &str, ask: impl FnMut() -> F) -> T {
    wait::until(what, DEADLINE, ask).await.unwrap()
}
