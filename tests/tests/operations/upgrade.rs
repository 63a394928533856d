//! Upgrades a realm from the previous release, node by node, behind a load balancer and under load. All nodes are rolled
//! back and upgraded again before the upgrade is finished. The realm then refuses the old program.
//!
//! `ops/previous-release.sh` builds the previous release. Without it these tests fail.

mod browser_runs;
mod commands;
mod directories;
mod epoch_marks;
mod safe_defaults;
mod settings;

use crate::{LIMIT, TURN, ca_file};
use passquorum_tests::rig::cluster::{self, Cluster, PREVIOUS_LEVEL};
use passquorum_tests::rig::haproxy::HaProxy;
use passquorum_tests::rig::https::Trust;
use passquorum_tests::rig::{RigError, command_line, https};
use passquorum_tests::{ports, wait};
use reqwest::Client;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use tokio::process::Command;
use tokio::task::JoinSet;

const NEW_LEVEL: u64 = PREVIOUS_LEVEL + 1;
const READERS: u64 = 3;
const WRITERS: u64 = 2;
/// Labels of one writer, which it writes in turn.
const LABELS: u64 = 20;

fn words(command: &str) -> Vec<&str> {
    command.split(' ').collect()
}

/// A realm under upgrade.
struct Site {
    realm: Cluster,
    token: String,
    old: PathBuf,
    new: PathBuf,
    /// The last field, so that the folder is removed after the processes in it have ended.
    folder: tempfile::TempDir,
}

impl Site {
    async fn of_the_release_before() -> Self {
        let folder = tempfile::Builder::new().prefix("passquorum-ops-").tempdir().unwrap();
        let old = cluster::previous_binary().unwrap();
        let new = cluster::binary().unwrap();
        let realm = Cluster::demo_of(&old, folder.path(), ports::block(103).unwrap()).await.unwrap();
        let token = realm.demo_line().unwrap().api_token.clone();
        Self { realm, token, old, new, folder }
    }

    fn dir(&self, id: u64) -> PathBuf {
        self.folder.path().join(format!("demo/node-{id}"))
    }

    /// Lets every node go on serving for a while after it was told to stop, as behind a load balancer.
    async fn drain(&mut self) {
        for id in 1..=3 {
            self.realm.terminate(id).await.unwrap();
            let file = self.dir(id).join("node.toml");
            let text = std::fs::read_to_string(&file).unwrap();
            assert!(text.contains("drain = \"0s\""), "{text}");
            std::fs::write(&file, text.replace("drain = \"0s\"", "drain = \"2s\"")).unwrap();
            self.realm.restart(id).await.unwrap();
        }
    }

    fn addresses(&self) -> [String; 3] {
        [1, 2, 3].map(|id| self.realm.node(id).unwrap().health.trim_start_matches("https://").to_owned())
    }

    async fn balance(&self) -> HaProxy {
        let dir = self.folder.path().join("haproxy");
        let port = ports::block(2).unwrap();
        HaProxy::as_shipped(&dir, port, &self.addresses(), &ca_file(self.folder.path())).await.unwrap()
    }

    /// Stops a node gracefully and starts it with another program.
    async fn change(&mut self, id: u64, program: &Path) {
        self.realm.terminate(id).await.unwrap();
        self.realm.run_by(id, program).unwrap();
        self.realm.restart(id).await.unwrap();
    }

    async fn run_cli(&self, program: &Path, id: u64, arguments: &[&str]) -> Result<String, RigError> {
        let mut command = Command::new(program);
        command.args(arguments).env("PASSQUORUM_DIR", self.dir(id));
        command_line::run(command, &format!("passquorum {}", arguments.join(" ")), None).await
    }

    async fn json(&self, id: u64, arguments: &[&str]) -> Value {
        command_line::parse(&self.run_cli(&self.new, id, arguments).await.unwrap()).unwrap()
    }

    async fn refusal(&self, program: &Path, id: u64, arguments: &[&str]) -> String {
        match self.run_cli(program, id, arguments).await {
            Err(RigError::Failed { output, .. }) => output,
            other => panic!("{arguments:?}: {other:?}"),
        }
    }

    /// The command with which a new node joins through `via`. Its site has this port, and its peers use the next one.
    async fn join_command(&self, via: u64, role: &str, port: u16) -> String {
        let token = self.json(via, &["token", "create", "--role", role, "--json"]).await;
        format!(
            "join --name node-{port} --site-address 127.0.0.1:{port} --cluster-address 127.0.0.1:{} --server {} --token {}",
            port + 1,
            self.realm.node(via).unwrap().health,
            token["token"].as_str().unwrap(),
        )
    }

    async fn leader(&self) -> u64 {
        wait::until("a leader is known", LIMIT, || async {
            let status = self.run_cli(&self.new, 1, &["status", "--json"]).await.ok()?;
            command_line::parse(&status).ok()?["leader"].as_u64()
        })
        .await
        .unwrap()
    }

    /// Posts to a node's API, and returns the body of a successful answer.
    async fn post(&self, client: &Client, id: u64, path: &str, body: &Value) -> Value {
        let url = format!("{}{path}", self.realm.node(id).unwrap().api);
        let answer = client.post(url).bearer_auth(&self.token).json(body).send().await.unwrap();
        let status = answer.status();
        let body = answer.json().await.unwrap_or(Value::Null);
        assert!(status.is_success(), "{path} at node {id}: {body}");
        body
    }

    fn password(&self, user: &str) -> &str {
        &self
            .realm
            .demo_line()
            .unwrap()
            .accounts
            .iter()
            .find(|account| account.user == user)
            .unwrap()
            .password
    }

    /// Alice's run after her password, and Hugo's session, both from this node.
    async fn sign_in(&self, client: &Client, id: u64) -> [Value; 2] {
        let first = json!({ "workflow": "manage-profile", "name": "alice" });
        let run = &self.post(client, id, "/workflows/run", &first).await["run"];
        let proof = json!({ "run": run, "fields": { "password": self.password("alice") } });
        let hugo = json!({ "name": "hugo", "password": self.password("hugo") });
        [
            self.post(client, id, "/workflows/step", &proof).await["run"].take(),
            self.post(client, id, "/helpdesk/sign-in", &hugo).await["session"].take(),
        ]
    }

    /// Checks that every node continues this run and this session.
    async fn continues(&self, client: &Client, [run, session]: &[Value; 2]) {
        for id in 1..=3 {
            let turn = self.post(client, id, "/workflows/step", &json!({ "run": run })).await;
            assert_eq!(turn["step"]["kind"], "EditProfile", "node {id}: {turn}");
            self.post(client, id, "/helpdesk/person", &json!({ "session": session, "name": "bob" })).await;
        }
    }
}

/// Visitors and scripts behind the load balancer.
struct Load {
    failures: Arc<std::sync::Mutex<Vec<String>>>,
    answered: Arc<AtomicU64>,
    over: Arc<AtomicBool>,
    readers: JoinSet<()>,
    /// Each writer returns the last acknowledged value of each of its labels.
    writers: JoinSet<BTreeMap<String, String>>,
}

impl Load {
    fn start(client: &Client, base: &str, token: &str) -> Self {
        let mut load = Self {
            failures: Arc::default(),
            answered: Arc::default(),
            over: Arc::default(),
            readers: JoinSet::new(),
            writers: JoinSet::new(),
        };
        for _ in 0..READERS {
            let client = client.clone();
            let url = format!("{base}/self-service/");
            let count = load.counter();
            let over = Arc::clone(&load.over);
            load.readers.spawn(async move {
                while !over.load(Ordering::SeqCst) {
                    count(client.get(&url).send().await);
                }
            });
        }
        for writer in 0..WRITERS {
            let client = client.clone();
            let base = base.to_owned();
            let token = token.to_owned();
            let count = load.counter();
            let over = Arc::clone(&load.over);
            load.writers.spawn(async move {
                let mut acknowledged = BTreeMap::new();
                for number in 0_u64.. {
                    if over.load(Ordering::SeqCst) {
                        break;
                    }
                    let label = format!("upgrade-{writer}-{}", number % LABELS);
                    let value = number.to_string();
                    let request = client.put(format!("{base}/api/v1/labels/{label}"));
                    let answer = request.bearer_auth(&token).body(value.clone()).send().await;
                    if count(answer) {
                        acknowledged.insert(label, value);
                    }
                }
                acknowledged
            });
        }
        load
    }

    /// Returns a function that counts a response and returns whether it was successful.
    fn counter(&self) -> impl Fn(reqwest::Result<reqwest::Response>) -> bool + Send + use<> {
        let failures = Arc::clone(&self.failures);
        let answered = Arc::clone(&self.answered);
        move |answer| {
            let failure = match answer {
                Ok(answer) if answer.status().is_success() => {
                    answered.fetch_add(1, Ordering::SeqCst);
                    return true;
                }
                Ok(answer) => format!("{} of {}", answer.status(), answer.url()),
                Err(error) => format!("{error:?}"),
            };
            failures.lock().unwrap().push(failure);
            false
        }
    }

    async fn more(&self, count: u64) {
        let enough = self.answered.load(Ordering::SeqCst) + count;
        wait::until("requests are answered", LIMIT, || async {
            (self.answered.load(Ordering::SeqCst) >= enough).then_some(())
        })
        .await
        .unwrap();
    }

    /// Ends the load and checks that no request failed. Returns the expected values of the labels.
    async fn end(self) -> BTreeMap<String, String> {
        self.over.store(true, Ordering::SeqCst);
        self.readers.join_all().await;
        let acknowledged = self.writers.join_all().await.into_iter().flatten().collect();
        let failures = self.failures.lock().unwrap();
        assert!(failures.is_empty(), "of {}: {failures:?}", self.answered.load(Ordering::SeqCst));
        acknowledged
    }
}

#[tokio::test]
async fn a_realm_is_upgraded_under_load_and_can_go_back_until_the_level_rises() {
    let _guard = TURN.lock().await;
    let mut site = Site::of_the_release_before().await;
    site.drain().await;
    let old = site.old.clone();
    let new = site.new.clone();
    let balancer = site.balance().await;
    let client = https::client(Trust::Ca(&balancer.ca_pem().unwrap())).unwrap();
    let direct = https::client(Trust::Anyone).unwrap();
    let load = Load::start(&client, &balancer.url(), &site.token);
    load.more(50).await;
    let of_old = site.sign_in(&direct, 1).await;

    // The leader is upgraded second.
    let leader = site.leader().await;
    let mut order: Vec<u64> = (1..=3).filter(|id| *id != leader).collect();
    order.insert(1, leader);
    for id in &order {
        site.change(*id, &new).await;
        load.more(50).await;
    }

    let via = order[0];
    let status = site.json(via, &["upgrade", "status", "--json"]).await;
    assert_eq!(status["level"], PREVIOUS_LEVEL, "only a command raises it: {status}");
    assert_eq!((&status["supported"], &status["obstacles"]), (&json!(NEW_LEVEL), &json!([])), "{status}");
    let of_new = site.sign_in(&direct, via).await;

    // The first node that is rolled back blocks the raise.
    let back = order[2];
    site.change(back, &old).await;
    load.more(50).await;
    for held in [&of_old, &of_new] {
        site.continues(&direct, held).await;
    }
    let status = site.json(via, &["upgrade", "status", "--json"]).await;
    let obstacles = status["obstacles"].as_array().unwrap();
    assert!(
        obstacles.len() == 1 && obstacles[0].as_str().unwrap().contains(&format!("node {back} ")),
        "{status}"
    );
    let refusal = site.refusal(&new, via, &["upgrade", "finalise"]).await;
    assert!(
        refusal.contains("PQ-UPGRADE-NOT-READY") && refusal.contains(&format!("node {back} ")),
        "{refusal}"
    );
    commands::check_manual_backups(&site, &[via, back]).await;

    for id in &order[..2] {
        site.change(*id, &old).await;
        load.more(50).await;
    }
    site.continues(&direct, &of_new).await;
    for id in &order {
        site.change(*id, &new).await;
        load.more(50).await;
    }

    assert_eq!(site.json(via, &["upgrade", "status", "--json"]).await["level"], PREVIOUS_LEVEL);
    let finished = site.json(via, &["upgrade", "finalise", "--json"]).await;
    assert_eq!(finished["level"], NEW_LEVEL);
    assert_ne!(finished["differences"], json!([]), "it turns safeguards on");
    let again = site.json(back, &["upgrade", "finalise", "--json"]).await;
    assert_eq!(
        (&again["revision"], &again["differences"]),
        (&finished["revision"], &json!([])),
        "it is done once"
    );
    // Hugo's sessions had no second factor, but the token through which he signs in is an existing one.
    let [_, session] = site.sign_in(&direct, via).await;
    for [run, _] in [of_old, of_new] {
        site.continues(&direct, &[run, session.clone()]).await;
    }
    load.more(50).await;

    let acknowledged = load.end().await;
    assert_eq!(acknowledged.len() as u64, WRITERS * LABELS);
    for (label, value) in acknowledged {
        let url = format!("{}/labels/{label}", site.realm.node(1).unwrap().api);
        let answer = direct.get(url).bearer_auth(&site.token).send().await.unwrap();
        assert_eq!(answer.text().await.unwrap(), value, "{label}");
    }
    let raised = in_the_audit(&site, &direct).await;
    assert_eq!(raised, (2..=NEW_LEVEL).map(|level| json!({ "LevelRaised": level })).collect::<Vec<_>>());

    keeps_the_old_program_out(&mut site, back).await;
    balancer.stop().await.unwrap();
    site.realm.stop().await.unwrap();
}

#[tokio::test]
async fn both_releases_apply_the_commands_and_settings_of_the_old_level() {
    let _guard = TURN.lock().await;
    let mut site = Site::of_the_release_before().await;
    site.change(2, &site.new.clone()).await;
    commands::check_results(&site, 2, 3).await;
    safe_defaults::check_that_none_applies_yet(&site, 2, 3).await;
    settings::check_results(&site, 2, 3).await;
    // Last, because it leaves node 3 as the only voter.
    commands::check_standby(&site).await;
    site.realm.stop().await.unwrap();
}

/// The raises of the feature level in the audit window.
async fn in_the_audit(site: &Site, client: &Client) -> Vec<Value> {
    let mut after = 0;
    let mut found = Vec::new();
    loop {
        let url = format!("{}/audit?after={after}&limit=1000", site.realm.node(1).unwrap().api);
        let page: Value =
            client.get(url).bearer_auth(&site.token).send().await.unwrap().json().await.unwrap();
        let records = page["records"].as_array().unwrap();
        let Some(last) = records.last() else { return found };
        after = last["seq"].as_u64().unwrap();
        let events = records.iter().map(|record| record["event"].clone());
        found.extend(events.filter(|event| !event["LevelRaised"].is_null()));
    }
}

/// Checks that the old program cannot start on a disk of the new level, join, or read a backup. Its attempts must
/// damage nothing.
async fn keeps_the_old_program_out(site: &mut Site, id: u64) {
    let old = site.old.clone();
    let new = site.new.clone();
    site.realm.terminate(id).await.unwrap();
    let refusal = site.refusal(&old, id, &["run"]).await;
    let reason = format!("storage format {NEW_LEVEL}, and this release supports up to {PREVIOUS_LEVEL}");
    assert!(refusal.contains(&reason), "{refusal}");

    let via = if id == 1 { 2 } else { 1 };
    let join = site.join_command(via, "voter", ports::block(2).unwrap()).await;
    let join = words(&join);
    let refusal = site.refusal(&old, 9, &join).await;
    assert!(refusal.contains("PQ-PROGRAM-TOO-OLD"), "{refusal}");
    site.run_cli(&new, 9, &join).await.unwrap();

    let backup = site.folder.path().join("realm.backup");
    let key = site.folder.path().join("key");
    let backup = backup.to_str().unwrap();
    let key = key.to_str().unwrap();
    let recipient = site.run_cli(&new, via, &["backup", "keygen", key]).await.unwrap();
    site.run_cli(&new, via, &["backup", backup, "--recipient", recipient.trim()]).await.unwrap();
    let refusal = site.refusal(&old, via, &["backup", "verify", backup, "--key", key]).await;
    assert!(refusal.contains("PQ-PROGRAM-TOO-OLD"), "{refusal}");
    site.run_cli(&new, via, &["backup", "verify", backup, "--key", key]).await.unwrap();

    site.realm.restart(id).await.unwrap();
}
