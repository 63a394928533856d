//! HAProxy with the shipped configuration in front of a realm. Users do not notice when a node stops. Only a trusted
//! proxy may state a client's address. Service resumes after every loss, whatever ids the new nodes have.

use crate::{LIMIT, TURN, ca_file, demo};
use passquorum_tests::rig::cluster::{Cluster, binary};
use passquorum_tests::rig::haproxy::HaProxy;
use passquorum_tests::rig::https::Trust;
use passquorum_tests::rig::realm::write_secret;
use passquorum_tests::rig::{RigError, command_line, https};
use passquorum_tests::{ports, wait};
use reqwest::{Client, StatusCode};
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Instant;

/// An address from the range reserved for documentation (RFC 5737).
const OUTSIDER_ADDRESS: &str = "203.0.113.9";

fn address(realm: &Cluster, slot: u64) -> String {
    realm.node(slot).unwrap().health.trim_start_matches("https://").to_owned()
}

async fn balance(folder: &Path, realm: &Cluster) -> HaProxy {
    let nodes = [1, 2, 3].map(|slot| address(realm, slot));
    let port = ports::block(2).unwrap();
    HaProxy::as_shipped(&folder.join("haproxy"), port, &nodes, &ca_file(folder)).await.unwrap()
}

/// Changes a line of a node's settings and starts it again.
async fn settle(folder: &Path, realm: &mut Cluster, id: u64, changes: &[(&str, &str)]) {
    realm.terminate(id).await.unwrap();
    let file = folder.join(format!("demo/node-{id}/node.toml"));
    let mut text = std::fs::read_to_string(&file).unwrap();
    for (from, to) in changes {
        assert!(text.contains(from), "{from} is not in {text}");
        text = text.replace(from, to);
    }
    std::fs::write(&file, text).unwrap();
    realm.restart(id).await.unwrap();
}

/// The status of `GET path` with a forged `X-Forwarded-For` header.
async fn claiming(client: &Client, base: &str, path: &str) -> StatusCode {
    let request = client.get(format!("{base}{path}")).header("x-forwarded-for", OUTSIDER_ADDRESS);
    request.send().await.unwrap().status()
}

#[tokio::test]
async fn draining_behind_a_trusted_proxy_is_transparent() {
    let _guard = TURN.lock().await;
    let folder = tempfile::Builder::new().prefix("passquorum-ops-").tempdir().unwrap();
    let mut realm = demo(folder.path()).await;
    let draining =
        [("drain = \"0s\"", "drain = \"5s\""), ("trusted_proxies = []", "trusted_proxies = [\"127.0.0.1\"]")];
    settle(folder.path(), &mut realm, 1, &draining).await;
    let balancer = balance(folder.path(), &realm).await;
    let client = https::client(Trust::Ca(&balancer.ca_pem().unwrap())).unwrap();
    let direct = https::client(Trust::Anyone).unwrap();
    let base = |id: u64| realm.node(id).unwrap().health.clone();

    // Node 1 trusts 127.0.0.1 as a proxy; node 2 does not.
    for node in [1, 2] {
        assert_eq!(claiming(&direct, &base(node), "/metrics").await, StatusCode::UNAUTHORIZED);
    }
    for _ in 0..6 {
        let status = claiming(&client, &balancer.url(), "/metrics").await;
        assert_eq!(status, StatusCode::OK, "HAProxy passed on what a client claims of itself");
    }

    let failed = Arc::new(AtomicU64::new(0));
    let answered = Arc::new(AtomicU64::new(0));
    let over = Arc::new(AtomicBool::new(false));
    let load: Vec<_> = (0..4)
        .map(|_| {
            let client = client.clone();
            let url = format!("{}/self-service/", balancer.url());
            let failed = Arc::clone(&failed);
            let answered = Arc::clone(&answered);
            let over = Arc::clone(&over);
            tokio::spawn(async move {
                while !over.load(Ordering::SeqCst) {
                    let good = client.get(&url).send().await.is_ok_and(|answer| answer.status().is_success());
                    if good { &answered } else { &failed }.fetch_add(1, Ordering::SeqCst);
                }
            })
        })
        .collect();
    let more = |count: u64| {
        let before = answered.load(Ordering::SeqCst);
        let answered = Arc::clone(&answered);
        wait::until("requests are answered", LIMIT, move || {
            let enough = answered.load(Ordering::SeqCst) >= before + count;
            async move { enough.then_some(()) }
        })
    };
    more(50).await.unwrap();
    let first = base(1);
    let served = async { realm.terminate(1).await };
    let drains = async {
        let not_ready = || async {
            let ready = direct.get(format!("{first}/ready")).send().await.ok()?;
            (ready.status() == StatusCode::SERVICE_UNAVAILABLE).then_some(())
        };
        wait::until("node 1 is not ready any more", LIMIT, not_ready).await.unwrap();
        let page = direct.get(format!("{first}/self-service/")).send().await.unwrap();
        assert_eq!(page.status(), StatusCode::OK, "but it goes on serving");
    };
    let (ended, ()) = tokio::join!(served, drains);
    ended.unwrap();
    more(50).await.unwrap();
    realm.restart(1).await.unwrap();
    more(50).await.unwrap();
    over.store(true, Ordering::SeqCst);
    for client in load {
        client.await.unwrap();
    }
    assert_eq!(failed.load(Ordering::SeqCst), 0, "of {} requests", answered.load(Ordering::SeqCst));

    balancer.stop().await.unwrap();
    realm.stop().await.unwrap();
}

#[tokio::test]
async fn no_node_stands_for_another_behind_the_balancer() {
    let _guard = TURN.lock().await;
    let folder = tempfile::Builder::new().prefix("passquorum-ops-").tempdir().unwrap();
    let realm = demo(folder.path()).await;
    let nodes = [1, 2, 3].map(|slot| address(&realm, slot));
    let (dir, ca) = (folder.path().join("haproxy"), ca_file(folder.path()));
    let (inside, dmz) = ("node.passquorum", "perimeter.passquorum");
    for (names, count) in [([inside; 3], 3), ([dmz, dmz, inside], 1)] {
        let balancer = HaProxy::expecting(&dir, ports::block(2).unwrap(), &nodes, names, &ca).await.unwrap();
        wait::until("those are ready that show the right name", LIMIT, || async {
            (balancer.ready_nodes().await.ok()? == count).then_some(())
        })
        .await
        .unwrap();
        balancer.stop().await.unwrap();
    }
    realm.stop().await.unwrap();
}

/// A realm that loses servers while its balancer's configuration stays the same. A place is a server: it keeps its
/// address, but its node's id changes.
struct Losses {
    realm: Cluster,
    balancer: HaProxy,
    client: Client,
    /// The last field, so that the folder is removed after the processes in it have ended.
    folder: tempfile::TempDir,
}

impl Losses {
    async fn prepare() -> Self {
        let folder = tempfile::Builder::new().prefix("passquorum-ops-").tempdir().unwrap();
        let realm = demo(folder.path()).await;
        let balancer = balance(folder.path(), &realm).await;
        let client = https::client(Trust::Ca(&balancer.ca_pem().unwrap())).unwrap();
        Self { realm, balancer, client, folder }
    }

    fn dir(&self, slot: u64) -> PathBuf {
        self.folder.path().join(format!("demo/node-{slot}"))
    }

    async fn passquorum(&self, slot: u64, arguments: &[&str]) -> String {
        let what = format!("passquorum {}", arguments.join(" "));
        wait::until(&format!("{what} is not put off"), LIMIT, || async {
            let mut command = tokio::process::Command::new(binary().unwrap());
            command.args(arguments).env("PASSQUORUM_DIR", self.dir(slot));
            match command_line::run(command, &what, None).await {
                Err(RigError::Failed { output, .. }) if command_line::is_put_off(&output) => None,
                result => Some(result.unwrap()),
            }
        })
        .await
        .unwrap()
    }

    async fn lose(&mut self, slot: u64) {
        self.realm.kill9(slot).await.unwrap();
    }

    /// Deletes the disk at a place, and creates a new node there with the previous node's settings.
    async fn make(&mut self, slot: u64, verb: &[&str]) {
        let settings = std::fs::read_to_string(self.dir(slot).join("node.toml")).unwrap();
        std::fs::remove_dir_all(self.dir(slot)).unwrap();
        let site = address(&self.realm, slot);
        let name = format!("node-{slot}");
        let port: u16 = site.rsplit_once(':').unwrap().1.parse().unwrap();
        let peers = format!("127.0.0.1:{}", port + 100);
        let own = ["--name", &name, "--site-address", &site, "--cluster-address", &peers];
        self.passquorum(slot, &[verb, &own].concat()).await;
        std::fs::write(self.dir(slot).join("node.toml"), settings).unwrap();
        self.realm.restart(slot).await.unwrap();
    }

    async fn join(&mut self, slot: u64, token: &str) {
        let server = self.realm.node(1).unwrap().health.clone();
        self.make(slot, &["join", "--server", &server, "--token", token.trim()]).await;
    }

    /// Waits until a ready node serves a page, and prints how long that took.
    async fn people_are_served(&self, since: Instant, what: &str) {
        wait::until(&format!("people are served after {what}"), LIMIT, || async {
            for path in ["/ready", "/self-service/"] {
                let answer = self.client.get(format!("{}{path}", self.balancer.url())).send().await.ok()?;
                answer.status().is_success().then_some(())?;
            }
            Some(())
        })
        .await
        .unwrap();
        eprintln!("people are served {:.1} s after {what}", since.elapsed().as_secs_f64());
    }

    /// Waits until all three nodes are voters and ready behind the balancer.
    async fn is_whole(&self) {
        wait::until("three nodes vote and are ready behind the balancer", LIMIT, || async {
            let status: Value =
                command_line::parse(&self.passquorum(1, &["status", "--json"]).await).unwrap();
            let members = status["members"].as_array()?;
            let votes = members.len() == 3 && members.iter().all(|member| member["role"] == "voter");
            (votes && self.balancer.ready_nodes().await.ok()? == 3).then_some(())
        })
        .await
        .unwrap();
    }
}

#[tokio::test]
async fn people_are_served_again_after_a_server_was_lost_replaced_recovered_and_restored() {
    let _guard = TURN.lock().await;
    let mut realm = Losses::prepare().await;
    let backup = realm.folder.path().join("realm.backup");
    let secret = realm.folder.path().join("secret");
    write_secret(&secret, "planted correct horse battery staple").unwrap();
    let backup = backup.to_str().unwrap().to_owned();
    let secret = secret.to_str().unwrap().to_owned();
    realm.passquorum(1, &["backup", &backup, "--passphrase-file", &secret]).await;

    let since = Instant::now();
    realm.lose(3).await;
    realm.people_are_served(since, "one of three servers was lost").await;
    let token = realm.passquorum(1, &["node", "replace", "3"]).await;
    realm.join(3, &token).await;
    realm.is_whole().await;

    for slot in 1..=3 {
        realm.lose(slot).await;
    }
    let since = Instant::now();
    realm.passquorum(1, &["realm", "recover", "--yes-i-accept-data-loss"]).await;
    realm.realm.restart(1).await.unwrap();
    realm.people_are_served(since, "the recovery of one of three began").await;
    for slot in 2..=3 {
        let token = realm.passquorum(1, &["token", "create", "--role", "voter"]).await;
        realm.join(slot, &token).await;
    }
    realm.is_whole().await;
    // Only nodes with new ids are left.
    let since = Instant::now();
    realm.lose(1).await;
    realm.people_are_served(since, "the only server with an old id was lost").await;

    for slot in 2..=3 {
        realm.lose(slot).await;
    }
    let since = Instant::now();
    realm.make(1, &["backup", "restore", &backup, "--replace", "--passphrase-file", &secret]).await;
    realm.people_are_served(since, "the restoration on a new server began").await;
    for slot in 2..=3 {
        let token = realm.passquorum(1, &["token", "create", "--role", "voter"]).await;
        realm.join(slot, &token).await;
    }
    realm.is_whole().await;
    realm.balancer.stop().await.unwrap();
    realm.realm.stop().await.unwrap();
}
