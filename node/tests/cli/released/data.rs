//! The data directories and the backup of a realm of one node, which `tests/golden/write_data.py` had a release write.

use super::openapi::{entries, items};
use crate::golden::{golden, parts, read_json};
use crate::program::{command, free_address, run, run_with_input};
use crate::realm::until;
use http::Method;
use passquorum_node::cli::client::LocalClient;
use passquorum_node::host::data_dir::DataDir;
use passquorum_tests::rig::process::{Group, Output};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::SystemTime;
use tempfile::TempDir;

const PASSPHRASE: &str = "a long enough passphrase\n";

/// What `init`, `join` and `restore` require.
pub(super) fn new_node_flags(name: &str) -> String {
    let site = free_address();
    let cluster = free_address();
    format!("--name {name} --cluster-address {cluster} --site-address {site}")
}

/// A running node. Dropping this kills its process.
pub(super) struct Node {
    dir: PathBuf,
    _process: Group,
}

impl Node {
    /// Gives the node in `folder` free ports. Its clock shows the time of the writing, so nothing has expired.
    pub(super) fn write_settings(folder: &Path, held: &Value) {
        let site = free_address();
        let cluster = free_address();
        let now = i64::try_from(SystemTime::UNIX_EPOCH.elapsed().unwrap().as_millis()).unwrap();
        let offset = held["written"].as_i64().unwrap() + 1000 - now;
        let directory = folder.join("directory.json");
        let engine = held.get("engine").map(|name| format!("storage.engine = {name}\n")).unwrap_or_default();
        let settings = format!(
            "name = 'node-1'\ncluster.address = '{cluster}'\nsite.address = '{site}'\nsite.url = 'https://{site}'\n\
             demo.directory = {directory:?}\ndrill.clock_offset_ms = {offset}\n{engine}"
        );
        std::fs::write(folder.join("node/node.toml"), settings).unwrap();
    }

    pub(super) fn spawn(folder: &Path, held: &Value) -> Self {
        Self::write_settings(folder, held);
        let dir = folder.join("node");
        let mut command = command();
        // A stored schedule writes its backups below the working directory.
        command.args(["run", "--dir"]).arg(&dir).current_dir(folder);
        let process = Group::start(command, &dir.with_extension("log"), Output::Log).unwrap();
        Self { _process: process, dir }
    }

    /// Also waits for a quorum.
    pub(super) async fn start(folder: &Path, held: &Value) -> Self {
        let node = Self::spawn(folder, held);
        until("the node answers", || node.request(Method::GET, "config", String::new())).await;
        node
    }

    pub(super) async fn request(&self, method: Method, path: &str, body: String) -> Option<String> {
        let client = LocalClient::new(DataDir::new(&self.dir));
        let path = format!("/api/v1/{path}");
        let response = client.send(method, &path, &[], body.into_bytes()).await.ok()?;
        String::from_utf8(response.body().to_vec()).ok()
    }

    async fn get(&self, path: &str) -> String {
        self.request(Method::GET, path, String::new()).await.unwrap()
    }

    async fn post(&self, path: &str, body: Value) -> Value {
        serde_json::from_str(&self.request(Method::POST, path, body.to_string()).await.unwrap()).unwrap()
    }

    pub(super) fn run(&self, words: &str) -> Value {
        let words: Vec<_> = words.split(' ').chain(["--dir", self.dir.to_str().unwrap()]).collect();
        let ran = run(&words);
        assert_eq!(ran.code, 0, "{words:?}: {}{}", ran.out, ran.err);
        serde_json::from_str(&ran.out).unwrap()
    }

    async fn assert_config_and_audit(&self, held: &Value) {
        assert_eq!(self.run("config show"), held["config"]);
        let audit: Value = serde_json::from_str(&self.get("audit?limit=1000").await).unwrap();
        let hashes = |records: &Value| -> Vec<Value> {
            records.as_array().unwrap().iter().map(|record| record["hash"].clone()).collect()
        };
        assert!(hashes(&audit["records"]).starts_with(&hashes(&held["audit"])), "{audit}");
    }

    /// Compares the state with what the release held. Bob's app and Alice's profile open only with the realm's keys.
    pub(super) async fn assert_whole(&self, held: &Value) {
        assert_eq!([self.get("labels/in-snapshot").await, self.get("labels/in-log").await], ["one", "two"]);
        self.assert_config_and_audit(held).await;
        let methods = self.run("methods list bob --json").to_string();
        assert!(methods.contains("Work phone"), "{methods}");
        for (command, part) in entries(&held["kept"]) {
            let now = self.run(command);
            assert!(is_found_in(part, &now), "{command} printed {part}, and now {now}");
        }
        // The node tries to connect only once it has opened the system's secret.
        for system in items(&held["config"]["general"]["passwords"]["connected_systems"]) {
            let path = format!("connected-systems/{}/check", system["name"].as_str().unwrap());
            let check = self.post(&path, json!({})).await.to_string();
            assert!(check.contains("cannot be reached"), "{check}");
        }

        let turn =
            self.post("workflows/run", json!({ "workflow": "forgot-password", "name": "alice" })).await;
        let answer = |field: &Value| {
            let answers = [("school", "Northside Primary"), ("pet", "Biscuit the cat"), ("town", "Lakeford")];
            let (_, answer) =
                answers.iter().find(|(word, _)| field["label"].to_string().contains(word)).unwrap();
            (field["name"].as_str().unwrap().to_owned(), json!(answer))
        };
        let fields: serde_json::Map<_, _> =
            turn["step"]["fields"].as_array().unwrap().iter().map(answer).collect();
        let turn = self.post("workflows/step", json!({ "run": turn["run"], "fields": fields })).await;
        assert_eq!(turn["step"]["kind"], "ResetPassword", "{turn}");
    }

    async fn assert_passcode(&self, passcode: &Value) {
        let turn = self.post("workflows/run", json!({ "workflow": "use-passcode", "name": "bob" })).await;
        let fields = json!({ "passcode": passcode });
        let turn = self.post("workflows/step", json!({ "run": turn["run"], "fields": fields })).await;
        assert_eq!(turn["step"]["kind"], "RegisterMethods", "{turn}");
    }
}

/// A copy of a golden folder that a node may use, and what the release said that it holds.
pub(super) fn copy_of(data: &Path) -> (TempDir, Value) {
    let folder = tempfile::tempdir().unwrap();
    let succeeds = |command: &mut Command| assert!(command.arg(folder.path()).status().unwrap().success());
    succeeds(Command::new("cp").arg("-R").arg(data.join(".")));
    // Git keeps no rights, and the checkout may be read-only.
    succeeds(Command::new("chmod").args(["-R", "u+w,go="]));
    (folder, read_json(&data.join("held.json")))
}

/// Whether two values are equal, apart from fields that only the second has.
fn is_part_of(part: &Value, whole: &Value) -> bool {
    match (part, whole) {
        (Value::Object(fields), _) => fields.iter().all(|(name, field)| is_part_of(field, &whole[name])),
        (Value::Array(part), Value::Array(whole)) => {
            part.len() == whole.len() && part.iter().zip(whole).all(|(part, whole)| is_part_of(part, whole))
        }
        _ => part == whole,
    }
}

/// The same, apart also from items that only the second value's arrays have.
fn is_found_in(part: &Value, whole: &Value) -> bool {
    match (part, whole) {
        (Value::Object(fields), _) => fields.iter().all(|(name, field)| is_found_in(field, &whole[name])),
        (Value::Array(part), Value::Array(whole)) => {
            part.iter().all(|item| whole.iter().any(|other| is_found_in(item, other)))
        }
        _ => part == whole,
    }
}

#[tokio::test]
async fn the_data_directory_of_each_release_opens_whole() {
    for data in [parts("data"), parts("data-sled")].concat() {
        let (folder, held) = copy_of(&data);
        let node = Node::start(folder.path(), &held).await;
        for (command, output) in entries(&held["outputs"]) {
            let now = node.run(command);
            assert!(is_part_of(output, &now), "{command} printed {output}, and now {now}");
        }
        node.assert_whole(&held).await;
        if let Some(passcode) = held.get("passcode") {
            node.assert_passcode(passcode).await;
        }
        assert_eq!(node.dir.join("store/raft").exists(), held["engine"] == "sled");

        let stores = node.run("history verify --json");
        assert_eq!(stores["stores"][0]["findings"], json!([]), "{stores}");
        let extent = &node.run("history status --json")["embedded"]["extent"];
        assert_eq!(extent["entries"], extent["last"]["seq"], "{extent}");
        // A new store would get the entries from the audit, but not the users of the last census.
        assert_eq!(extent["users"], held["users"], "{extent}");
        assert!(extent["entries"].as_u64() >= u64::try_from(held["audit"].as_array().unwrap().len()).ok());

        node.run("upgrade finalise --json");
        node.assert_config_and_audit(&held).await;
    }
}

#[tokio::test]
async fn the_backup_of_each_release_is_restored_whole() {
    for data in parts("data") {
        let (folder, held) = copy_of(&data);
        let backup = data.join("realm.backup");
        let dir = folder.path().join("node");
        std::fs::remove_dir_all(&dir).unwrap();
        let words = new_node_flags("node-1") + " --passphrase-file -";
        let restore = ["restore", backup.to_str().unwrap(), "--dir", dir.to_str().unwrap()];
        let restored =
            run_with_input(&restore.into_iter().chain(words.split(' ')).collect::<Vec<_>>(), PASSPHRASE);
        assert_eq!(restored.code, 0, "{}", restored.err);
        let format = |folder: &Path| std::fs::read_to_string(folder.join("node/store/FORMAT")).unwrap();
        assert_eq!(format(folder.path()), format(&data));
        Node::start(folder.path(), &held).await.assert_whole(&held).await;
    }
}

#[tokio::test]
async fn a_data_directory_of_the_sixth_level_opens_whole_and_again_after_its_log_has_left_sled() {
    let (folder, held) = copy_of(&golden().join("13072faf/level-6"));
    let node = Node::start(folder.path(), &held).await;
    node.assert_config_and_audit(&held).await;
    node.run("upgrade finalise --json");
    node.request(Method::PUT, "labels/later", "three".into()).await.unwrap();
    assert!(!node.dir.join("store/raft").exists());
    drop(node);
    let node = Node::start(folder.path(), &held).await;
    node.assert_config_and_audit(&held).await;
    assert_eq!([node.get("labels/in-log").await, node.get("labels/later").await], ["two", "three"]);
}

#[tokio::test]
async fn the_journal_is_refused_at_the_sixth_level_by_join_and_by_run() {
    let (folder, held) = copy_of(&golden().join("13072faf/level-6"));
    let node = Node::start(folder.path(), &held).await;
    let dir = node.dir.to_str().unwrap().to_owned();
    let new = folder.path().join("new");
    let settings = std::fs::read_to_string(node.dir.join("node.toml")).unwrap();
    let site = settings.lines().find_map(|line| line.strip_prefix("site.url = ")).unwrap().trim_matches('\'');
    let token = run(&["token", "create", "--role", "site-learner", "--dir", &dir]).out;
    let words = format!("{} --server {site} --engine journal", new_node_flags("n2"));
    let join = ["join", "--dir", new.to_str().unwrap(), "--token", token.trim()];
    let refused = run(&join.into_iter().chain(words.split(' ')).collect::<Vec<_>>());
    assert!(refused.code != 0 && refused.err.contains("needs feature level 7"), "{}", refused.err);
    assert_eq!(
        node.run("status --json")["members"].as_array().unwrap().len(),
        1,
        "the token admitted no node"
    );

    drop(node);
    std::fs::write(Path::new(&dir).join("node.toml"), settings + "storage.engine = 'journal'\n").unwrap();
    let refused = run(&["run", "--dir", &dir]);
    assert!(refused.code != 0 && refused.err.contains("needs feature level 7"), "{}", refused.err);
    assert_eq!(["raft", "log"].map(|name| Path::new(&dir).join("store").join(name).exists()), [true, false]);
    Node::start(folder.path(), &held).await.assert_config_and_audit(&held).await;
}
