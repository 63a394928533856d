//! The data directories of three voters that were killed under load, which `tests/golden/write_voters.py` had a release write.
//!
//! The voters run at the real time, because TLS between nodes ignores a drill's clock. If their certificates have
//! expired, they sign temporary ones.

use super::data::{Node, PASSPHRASE, assert_stored_at_floor, copy_of, present, request, restore, run_on};
use super::openapi::{entries, items};
use crate::golden::parts;
use crate::program::{command, free_address, run_with_input};
use http::Method;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_node::cli::client::LocalClient;
use passquorum_node::host::data_dir::DataDir;
use passquorum_tests::rig::https::{self, Trust};
use passquorum_tests::rig::process::none_left;
use passquorum_tests::wait;
use serde_json::{Value, json};
use std::cell::RefCell;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;
use tempfile::TempDir;
use tokio::io::{AsyncBufReadExt as _, BufReader};

const NODES: [u64; 3] = [1, 2, 3];
/// The raise may wait for new certificates, and a renewal that fails is repeated only after 70 seconds.
const RAISE_DEADLINE: Duration = Duration::from_secs(180);
const REFUSAL: &str = "PQ-UPGRADE-UNFINISHED";

/// A copy of a release's voters, moved to free ports.
struct Voters {
    folder: TempDir,
    held: Value,
    sites: [String; 3],
}

impl Voters {
    fn copy_of(data: &Path) -> Self {
        let (folder, held) = copy_of(data);
        let voters = Self { folder, held, sites: NODES.map(|_| free_address()) };
        let clusters = NODES.map(|_| free_address());
        let peers: Vec<_> = NODES.iter().zip(&clusters).map(|(id, at)| format!("{id}={at}")).collect();
        let directory = voters.folder.path().join("directory.json");
        for ((id, cluster), site) in NODES.into_iter().zip(&clusters).zip(&voters.sites) {
            let settings = format!(
                "name = 'node-{id}'\ncluster.address = '{cluster}'\nsite.address = '{site}'\nsite.url = 'https://{site}'\n\
                 demo.directory = {directory:?}\n"
            );
            std::fs::write(voters.dir(id).join("node.toml"), settings).unwrap();
            voters.run(id, &format!("node set-peers {}", peers.join(" ")));
        }
        voters
    }

    fn dir(&self, id: u64) -> PathBuf {
        self.folder.path().join(format!("node-{id}"))
    }

    fn run(&self, id: u64, words: &str) {
        let ran = run_on(&self.dir(id), words);
        assert_eq!(ran.code, 0, "{words}: {}{}", ran.out, ran.err);
    }

    /// Its log is the most complete.
    fn last_leader(&self) -> u64 {
        self.held["last_leader"].as_u64().unwrap()
    }

    fn launch(&self, ids: &[u64]) -> Vec<Node> {
        ids.iter().map(|id| Node::launch(self.dir(*id))).collect()
    }

    /// Each node is at the floor with every acknowledged write, Bob resets his password, and the nodes agree on the audit.
    async fn assert_whole_at_floor(&self, nodes: &[Node]) {
        for node in nodes {
            until_ready(&node.dir).await;
            assert_labels(node, &self.held["labels"]).await;
            assert_labels(node, &self.held["later_labels"]).await;
            node.assert_config_and_audit(&self.held).await;
        }
        nodes[0].reset_password("bob").await;
        let now = json!({ "config": self.held["config"], "audit": nodes[0].audit().await });
        for node in nodes {
            node.assert_config_and_audit(&now).await;
            node.assert_at_floor().await;
        }
    }

    async fn assert_serves_no_user(&self, id: u64) {
        let site = &self.sites[usize::try_from(id - 1).unwrap()];
        let browser = https::client(Trust::Anyone).unwrap();
        let open = |path: &str| browser.get(format!("https://{site}{path}")).send();
        assert_eq!(open("/live").await.unwrap().status(), 200);
        assert_eq!(open("/ready").await.unwrap().status(), 503);
        for path in ["/self-service/", "/self-service/start/forgot-password", "/helpdesk/", "/admin/"] {
            let response = open(path).await.unwrap();
            assert_eq!(response.status(), 503, "{path}");
            let page = response.text().await.unwrap();
            assert!(page.contains(REFUSAL), "{path}: {page}");
        }
        let client = LocalClient::new(DataDir::new(&self.dir(id)));
        let body = json!({ "workflow": "forgot-password", "name": "bob" }).to_string();
        let response =
            client.send_raw(Method::POST, "/api/v1/workflows/run", &[], body.into()).await.unwrap();
        let problem: Value = serde_json::from_slice(response.body()).unwrap();
        assert_eq!((response.status().as_u16(), problem["code"].as_str()), (503, Some(REFUSAL)), "{problem}");
    }
}

async fn until_ready(dir: &Path) {
    let what = format!("{} is ready", dir.display());
    wait::until(&what, RAISE_DEADLINE, || request(dir, Method::GET, "/ready", String::new())).await.unwrap();
}

async fn assert_labels(node: &Node, labels: &Value) {
    assert!(entries(labels).next().is_some());
    for (key, value) in entries(labels) {
        assert_eq!(node.get(&format!("labels/{key}")).await, value.as_str().unwrap());
    }
}

/// Whether the node has a quorum, and its `status` says that the upgrade waits for another node.
fn waits_for(dir: &Path, missing: u64) -> bool {
    let status: Value = serde_json::from_str(&run_on(dir, "status --json").out).unwrap_or_default();
    let names_it = |finding: &Value| {
        finding["code"] == "upgrade-unfinished"
            && finding["severity"] == "bad"
            && finding.to_string().contains(&format!("node-{missing}"))
    };
    status["quorum"] == true && items(&status["findings"]).iter().any(names_it)
}

/// Runs a node until this is dropped. Whenever it logs a step of the raise, it is killed and started again.
async fn kill_at_each_step(dir: PathBuf, kills: &RefCell<Vec<u32>>) {
    loop {
        let mut command = tokio::process::Command::from(command());
        command.args(["run", "--dir"]).arg(&dir).stdout(Stdio::null()).stderr(Stdio::piped());
        let mut process = command.kill_on_drop(true).spawn().unwrap();
        let mut log = BufReader::new(process.stderr.take().unwrap()).lines();
        let mut line = String::new();
        while !line.contains("raised the realm's feature level") {
            line = log.next_line().await.unwrap().unwrap_or_else(|| panic!("the node has ended: {line}"));
        }
        process.kill().await.unwrap();
        let level = line.split(' ').find_map(|word| word.strip_prefix("level="));
        kills.borrow_mut().push(level.unwrap().parse().unwrap());
    }
}

#[tokio::test]
async fn three_voters_of_each_release_reach_the_floor_by_themselves() {
    for data in parts("voters") {
        let voters = Voters::copy_of(&data);
        voters.assert_whole_at_floor(&voters.launch(&NODES)).await;
    }
}

#[tokio::test]
async fn the_raise_goes_on_when_the_leader_is_killed_at_each_step() {
    for data in parts("voters") {
        let voters = Voters::copy_of(&data);
        let kills = RefCell::new(Vec::new());
        let [one, two, three] = NODES.map(|id| kill_at_each_step(voters.dir(id), &kills));
        let raised = async {
            let killed = || async { kills.borrow().first().copied() };
            wait::until("a leader is killed", RAISE_DEADLINE, killed).await.unwrap();
            for id in NODES {
                until_ready(&voters.dir(id)).await;
            }
        };
        tokio::select! {
            _ = async { tokio::join!(one, two, three) } => {}
            () = raised => {}
        }
        none_left(voters.folder.path()).await.unwrap();

        let nodes = voters.launch(&NODES);
        voters.assert_whole_at_floor(&nodes).await;
        let first = u32::try_from(voters.held["level"].as_u64().unwrap()).unwrap() + 1;
        let steps: Vec<_> = (first..=FeatureLevel::FLOOR.number()).collect();
        // A leader may commit the next step before the signal arrives, and die before it logs that one.
        assert!(kills.borrow().iter().all(|level| steps.contains(level)), "{kills:?}");
        let audit = nodes[0].audit().await;
        let since = &items(&audit)[items(&voters.held["audit"]).len()..];
        let audited: Vec<_> = since.iter().filter_map(|record| record["event"].get("LevelRaised")).collect();
        assert_eq!(json!(audited), json!(steps));
    }
}

#[tokio::test]
async fn two_voters_wait_below_the_floor_until_the_third_is_removed() {
    for data in parts("voters") {
        let voters = Voters::copy_of(&data);
        let missing = voters.last_leader();
        let ids: Vec<_> = NODES.into_iter().filter(|id| *id != missing).collect();
        let nodes = voters.launch(&ids);
        for (id, node) in ids.iter().zip(&nodes) {
            let waits = || async { waits_for(&node.dir, missing).then_some(()) };
            wait::until("the status names the missing voter", RAISE_DEADLINE, waits).await.unwrap();
            voters.assert_serves_no_user(*id).await;
        }

        // The restored realm needs a directory of its own, because Bob resets his password in both.
        let (elsewhere, _) = copy_of(&data);
        let backup = elsewhere.path().join("waiting.backup");
        let [file, dir] = [&backup, &nodes[0].dir].map(|path| path.to_str().unwrap());
        let taken = run_with_input(&["backup", file, "--passphrase-file", "-", "--dir", dir], PASSPHRASE);
        assert_eq!(taken.code, 0, "{}", taken.err);
        restore(&backup, elsewhere.path());
        voters.assert_whole_at_floor(&[Node::start(elsewhere.path(), &present()).await]).await;

        for node in &nodes {
            assert_eq!(node.get_json("status").await["level"], voters.held["level"]);
        }
        voters.run(ids[0], &format!("node remove {missing}"));
        voters.assert_whole_at_floor(&nodes).await;
    }
}

#[tokio::test]
async fn the_last_voter_of_each_release_recovers_the_whole_realm_at_the_floor() {
    for data in parts("voters") {
        let voters = Voters::copy_of(&data);
        let survivor = voters.last_leader();
        voters.run(survivor, "realm recover --yes-i-accept-data-loss");
        assert_stored_at_floor(&voters.dir(survivor));
        voters.assert_whole_at_floor(&voters.launch(&[survivor])).await;
    }
}

#[tokio::test]
async fn the_backup_of_three_voters_is_restored_whole() {
    for backup in parts("voters/realm.backup") {
        let (folder, held) = copy_of(backup.parent().unwrap());
        restore(&backup, folder.path());
        let node = Node::start(folder.path(), &present()).await;
        assert_labels(&node, &held["labels"]).await;
        node.assert_config_and_audit(&held).await;
        node.reset_password("bob").await;
        node.assert_at_floor().await;
    }
}
