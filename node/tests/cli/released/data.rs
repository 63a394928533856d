//! The data directories and the backup of a realm of one node, which `tests/golden/write_data.py` had a release write.

use super::openapi::{entries, items};
use crate::golden::{golden, parts, read_json};
use crate::program::{Ran, command, free_address, run_with_input};
use crate::realm::until;
use http::Method;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::sealed::Sealed;
use passquorum_node::cli::client::LocalClient;
use passquorum_node::host::data_dir::DataDir;
use passquorum_tests::rig::process::{Group, Output};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::SystemTime;
use tempfile::TempDir;

pub(super) const PASSPHRASE: &str = "a long enough passphrase\n";
const NEW_PASSWORD: &str = "Quiet-Plum7-Vortex!";
/// The answers of the registered user, by a word of the question.
const ANSWERS: [(&str, &str); 3] =
    [("school", "Northside Primary"), ("pet", "Biscuit the cat"), ("town", "Lakeford")];

/// The commands that are spelled otherwise in the `held.json` of releases before 0.5.0.
const FORMER_COMMANDS: [(&str, &str); 6] = [
    ("connected-system", "password connected-system"),
    ("methods list", "user methods"),
    ("offline", "key offline"),
    ("person show", "user data"),
    ("policy explain", "user policy"),
    ("reports", "report"),
];

fn respell(line: &str) -> String {
    let respelled =
        |(former, present): &(&str, &str)| Some(format!("{present}{}", line.strip_prefix(former)?));
    FORMER_COMMANDS.iter().find_map(respelled).unwrap_or_else(|| line.to_owned())
}

/// Stands for a `held.json` where a node is to run at the real time.
pub(super) fn present() -> Value {
    json!({ "written": SystemTime::UNIX_EPOCH.elapsed().unwrap().as_millis() })
}

/// Runs a command on a data directory.
pub(super) fn run_on(dir: &Path, words: &str) -> Ran {
    let words: Vec<_> = words.split(' ').chain(["--dir", dir.to_str().unwrap()]).collect();
    crate::program::run(&words)
}

/// Asks the node of a data directory. Gives `None` if it does not run, or refuses.
pub(super) async fn request(dir: &Path, method: Method, path: &str, body: String) -> Option<String> {
    let client = LocalClient::new(DataDir::new(dir));
    let response = client.send(method, path, &[], body.into_bytes()).await.ok()?;
    String::from_utf8(response.body().to_vec()).ok()
}

pub(super) fn assert_stored_at_floor(dir: &Path) {
    let format = std::fs::read_to_string(dir.join("store/FORMAT")).unwrap();
    assert_eq!(format, format!("passquorum storage format {}\n", FeatureLevel::FLOOR));
}

/// Restores a backup as the node in `folder`.
pub(super) fn restore(backup: &Path, folder: &Path) {
    let dir = folder.join("node");
    let flags = new_node_flags("node-1") + " --replace --yes --passphrase-file -";
    let words = ["backup", "restore", backup.to_str().unwrap(), "--dir", dir.to_str().unwrap()];
    let restored = run_with_input(&words.into_iter().chain(flags.split(' ')).collect::<Vec<_>>(), PASSPHRASE);
    assert_eq!(restored.code, 0, "{}", restored.err);
    assert_stored_at_floor(&dir);
}

/// What `init`, `join` and `backup restore` require.
pub(super) fn new_node_flags(name: &str) -> String {
    let site = free_address();
    let cluster = free_address();
    format!("--name {name} --cluster-address {cluster} --site-address {site}")
}

/// A running node. Dropping this kills its process.
pub(super) struct Node {
    pub(super) dir: PathBuf,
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

    /// Starts a node that has its settings.
    pub(super) fn launch(dir: PathBuf) -> Self {
        let mut command = command();
        // A stored schedule writes its backups below the working directory.
        command.args(["run", "--dir"]).arg(&dir).current_dir(dir.parent().unwrap());
        let process = Group::start(command, &dir.with_extension("log"), Output::Log).unwrap();
        Self { _process: process, dir }
    }

    pub(super) fn spawn(folder: &Path, held: &Value) -> Self {
        Self::write_settings(folder, held);
        Self::launch(folder.join("node"))
    }

    /// Also waits until the node serves, for which it needs a quorum and the floor.
    pub(super) async fn start(folder: &Path, held: &Value) -> Self {
        let node = Self::spawn(folder, held);
        until("the node serves", || request(&node.dir, Method::GET, "/api/v1/config", String::new())).await;
        node
    }

    /// Without a quorum nothing was done, so the request is repeated.
    pub(super) async fn send(&self, method: Method, path: &str, body: &str) -> String {
        let client = LocalClient::new(DataDir::new(&self.dir));
        let path = format!("/api/v1/{path}");
        until(&format!("{path} finds a quorum"), || async {
            match client.send(method.clone(), &path, &[], body.into()).await {
                Ok(response) => Some(String::from_utf8(response.body().to_vec()).unwrap()),
                Err(error) if error.to_string().contains("PQ-NO-QUORUM") => None,
                Err(error) => panic!("{}: {path}: {error}", self.dir.display()),
            }
        })
        .await
    }

    pub(super) async fn get(&self, path: &str) -> String {
        self.send(Method::GET, path, "").await
    }

    pub(super) async fn get_json(&self, path: &str) -> Value {
        serde_json::from_str(&self.get(path).await).unwrap()
    }

    async fn post(&self, path: &str, body: Value) -> Value {
        serde_json::from_str(&self.send(Method::POST, path, &body.to_string()).await).unwrap()
    }

    async fn begin(&self, workflow: &str, name: &str) -> Value {
        self.post("workflows/run", json!({ "workflow": workflow, "name": name })).await
    }

    async fn step(&self, turn: &Value, fields: Value) -> Value {
        self.post("workflows/step", json!({ "run": turn["run"], "fields": fields })).await
    }

    pub(super) fn run(&self, words: &str) -> Value {
        let ran = run_on(&self.dir, words);
        assert_eq!(ran.code, 0, "{words}: {}{}", ran.out, ran.err);
        serde_json::from_str(&ran.out).unwrap()
    }

    pub(super) async fn audit(&self) -> Value {
        self.get_json("audit?limit=1000").await["records"].take()
    }

    pub(super) async fn assert_at_floor(&self) {
        assert_eq!(self.get_json("status").await["level"], json!(FeatureLevel::FLOOR));
        assert_stored_at_floor(&self.dir);
    }

    pub(super) fn finalise(&self) {
        assert_eq!(self.run("upgrade finalise --json")["level"], json!(FeatureLevel::CURRENT));
    }

    /// The history must also have the audit's records, in an unbroken hash chain.
    pub(super) async fn assert_config_and_audit(&self, held: &Value) {
        let [shown, mut expected]: [RealmConfig; 2] = [self.run("config show"), held["config"].clone()]
            .map(|config| serde_json::from_value(config).unwrap());
        if self.get_json("status").await["level"] == json!(FeatureLevel::CURRENT) {
            expected = RealmConfig { revision: shown.revision, ..expected.with_safe_defaults() };
        }
        let [shown, mut expected] = [json!(shown), json!(expected)];
        take_resealed(&mut expected, &shown);
        assert_eq!(shown, expected);
        let audit = self.audit().await;
        let hashes = |records: &Value| -> Vec<Value> {
            records.as_array().unwrap().iter().map(|record| record["hash"].clone()).collect()
        };
        assert!(hashes(&audit).starts_with(&hashes(&held["audit"])), "{audit}");

        let last = items(&audit).last().unwrap()["seq"].as_u64();
        let extent = until("the history has the audit's records", || async {
            let extent = self.get_json("history").await["embedded"]["extent"].take();
            (extent["last"]["seq"].as_u64() >= last).then_some(extent)
        })
        .await;
        assert_eq!(extent["entries"], extent["last"]["seq"], "{extent}");
        let stores = self.run("history verify --json");
        assert_eq!(stores["stores"][0]["findings"], json!([]), "{stores}");
    }

    /// Takes a user to the step that asks for the new password. The profile opens only with the realm's keys.
    async fn answer_questions(&self, name: &str) -> Value {
        let turn = self.begin("forgot-password", name).await;
        let answer = |field: &Value| {
            let (_, answer) =
                ANSWERS.iter().find(|(word, _)| field["label"].to_string().contains(word)).unwrap();
            (field["name"].as_str().unwrap().to_owned(), json!(answer))
        };
        let turn = self.step(&turn, items(&turn["step"]["fields"]).iter().map(answer).collect()).await;
        assert_eq!(turn["step"]["kind"], "ResetPassword", "{turn}");
        turn
    }

    pub(super) async fn reset_password(&self, name: &str) {
        let turn = self.answer_questions(name).await;
        let turn = self.step(&turn, json!({ "new": NEW_PASSWORD, "confirm": NEW_PASSWORD })).await;
        assert_eq!(turn["end"]["outcome"], "done", "{turn}");

        let turn = self.begin("change-password", name).await;
        let turn = self.step(&turn, json!({ "password": NEW_PASSWORD })).await;
        assert_eq!(turn["step"]["kind"], "ChangePassword", "{turn}");
    }

    /// The realm is whole at the floor, Alice resets her password, and it is still whole after `upgrade finalise`.
    pub(super) async fn assert_upgrades_whole(&self, held: &Value) {
        self.assert_whole(held).await;
        self.reset_password("alice").await;
        self.assert_at_floor().await;
        self.finalise();
        self.assert_whole(held).await;
        self.answer_questions("alice").await;
    }

    /// Compares the state with what the release held. Bob's app opens only with the realm's keys.
    async fn assert_whole(&self, held: &Value) {
        assert_eq!([self.get("labels/in-snapshot").await, self.get("labels/in-log").await], ["one", "two"]);
        self.assert_config_and_audit(held).await;
        let methods = self.run("user methods bob --json").to_string();
        assert!(methods.contains("Work phone"), "{methods}");
        for (command, part) in entries(&held["kept"]) {
            let now = self.run(&respell(command));
            assert!(is_found_in(part, &now), "{command} printed {part}, and now {now}");
        }
        // The node tries to connect only once it has opened the system's secret.
        for system in items(&held["config"]["general"]["passwords"]["connected_systems"]) {
            let path = format!("connected-systems/{}/check", system["name"].as_str().unwrap());
            let check = self.post(&path, json!({})).await.to_string();
            assert!(check.contains("cannot be reached"), "{check}");
        }
    }

    fn assert_outputs(&self, held: &Value) {
        for (command, output) in entries(&held["outputs"]) {
            let now = self.run(&respell(command));
            assert!(is_part_of(output, &now), "{command} printed {output}, and now {now}");
        }
        // A new store would get the entries from the audit, but not the users of the last census.
        let extent = &self.run("history status --json")["embedded"]["extent"];
        assert_eq!(extent["users"], held["users"], "{extent}");
    }

    async fn assert_passcode(&self, passcode: &Value) {
        let turn = self.begin("use-passcode", "bob").await;
        let turn = self.step(&turn, json!({ "passcode": passcode })).await;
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

/// A restore or a recovery replaces the data key, and the node seals each secret anew when it gets to it.
fn take_resealed(expected: &mut Value, shown: &Value) {
    let generation = |value: &Value| serde_json::from_value::<Sealed>(value.clone()).ok()?.generation();
    match expected {
        Value::Object(fields) => {
            fields.iter_mut().for_each(|(name, field)| take_resealed(field, &shown[name]));
        }
        Value::Array(list) => {
            list.iter_mut().enumerate().for_each(|(at, item)| take_resealed(item, &shown[at]));
        }
        _ if generation(expected).is_some() && generation(expected) < generation(shown) => {
            expected.clone_from(shown);
        }
        _ => {}
    }
}

#[tokio::test]
async fn the_data_directory_of_each_release_opens_whole() {
    for data in [parts("data"), parts("data-sled")].concat() {
        let (folder, held) = copy_of(&data);
        let node = Node::start(folder.path(), &held).await;
        node.assert_outputs(&held);
        node.assert_upgrades_whole(&held).await;
        node.assert_outputs(&held);
        if let Some(passcode) = held.get("passcode") {
            node.assert_passcode(passcode).await;
        }
        assert_eq!(node.dir.join("store/raft").exists(), held["engine"] == "sled");
    }
}

#[tokio::test]
async fn the_backup_of_each_release_is_restored_whole() {
    for data in parts("data") {
        let (folder, held) = copy_of(&data);
        std::fs::remove_dir_all(folder.path().join("node")).unwrap();
        restore(&data.join("realm.backup"), folder.path());
        Node::start(folder.path(), &held).await.assert_upgrades_whole(&held).await;
    }
}

#[tokio::test]
async fn a_data_directory_of_the_sixth_level_opens_whole_and_again_after_its_log_has_left_sled() {
    let (folder, held) = copy_of(&golden().join("13072faf/level-6"));
    let node = Node::start(folder.path(), &held).await;
    node.assert_config_and_audit(&held).await;
    node.send(Method::PUT, "labels/later", "three").await;
    assert!(!node.dir.join("store/raft").exists());
    drop(node);
    let node = Node::start(folder.path(), &held).await;
    node.assert_at_floor().await;
    node.finalise();
    node.assert_config_and_audit(&held).await;
    assert_eq!([node.get("labels/in-log").await, node.get("labels/later").await], ["two", "three"]);
}
