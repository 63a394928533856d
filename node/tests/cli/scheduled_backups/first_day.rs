//! The backups of a realm whose operator has configured none.

use super::{last_file, status};
use crate::host::Host;
use crate::program::{free_address, run, run_with_input};
use crate::realm::until;
use http::Method;
use passquorum_ad_sync::demo::{self, DemoSeed};
use passquorum_domain::state::backups::{BackupSchedule, BackupStatus};
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_factors::totp::{TotpKey, step_at};
use passquorum_node::cli::client::LocalClient;
use passquorum_node::host::data_dir::DataDir;
use serde_json::{Value, json};
use std::fs;
use std::path::Path;
use std::time::SystemTime;

const TWO_DAYS: Span = Span::days(2);

fn now() -> Timestamp {
    Timestamp(SystemTime::UNIX_EPOCH.elapsed().unwrap().as_millis().try_into().unwrap())
}

impl Host {
    fn backups(&self) -> BackupStatus {
        status(&self.must("backup schedule show --json"))
    }

    fn json(&self, command: &str) -> Value {
        serde_json::from_str(&self.must(&format!("{command} --json")).out).unwrap()
    }

    fn add_settings(&self, text: &str) {
        fs::write(self.dir.join("node.toml"), [self.read("node.toml"), text.into()].concat()).unwrap();
    }

    async fn post(&self, path: &str, body: Value) -> Value {
        let client = LocalClient::new(DataDir::new(&self.dir));
        let answer =
            client.send(Method::POST, &format!("/api/v1/{path}"), &[], body.to_string().into()).await;
        serde_json::from_slice(answer.unwrap().body()).unwrap()
    }

    async fn step(&self, turn: &Value, fields: Value) -> Value {
        self.post("workflows/step", json!({ "run": turn["run"], "fields": fields })).await
    }

    /// Waits until every node has a backup of the present round that is not older than this.
    async fn await_backups(&self, since: Timestamp) -> BackupStatus {
        until("each node has a backup", || async {
            let status = self.backups();
            let mut nodes = status.nodes.iter().map(|node| &node.backups);
            let is_done = nodes.all(|node| {
                node.round == status.round && node.scheduled.as_ref().is_some_and(|last| last.at >= since)
            });
            (is_done && !status.is_key_lost()).then_some(status)
        })
        .await
    }

    async fn set_up(&self) {
        let connection = json!({ "id": "00000000-0000-4000-8000-000000000001", "alias": "DEMO", "endpoint": "Embedded", "profile_attribute": "comment" });
        self.post("config/changes", json!({ "base": 0, "change": { "PutConnection": connection } })).await;
        self.must(&format!("policy add --name Everyone --domain DEMO --ou {}", demo::BASE_DN));
    }

    async fn register_app(&self) -> TotpKey {
        let turn = self.post("workflows/run", json!({ "workflow": "register", "name": "bob" })).await;
        let turn = self.step(&turn, json!({ "password": "Amber-Bridge-2" })).await;
        let turn = self.step(&turn, json!({ "add-app": "on" })).await;
        let text = turn["step"].to_string();
        let key = text.split('"').filter(|part| part.replace(' ', "").len() == 32).find_map(TotpKey::parse);
        let key = key.unwrap_or_else(|| panic!("{turn}"));
        self.step(&turn, json!({ "code": key.code(step_at(now())).as_str(), "name": "Work phone" })).await;
        key
    }
}

fn opens(file: &Path, key: &str) -> bool {
    run(&["backup", "verify", file.to_str().unwrap(), "--key", key]).code == 0
}

#[tokio::test]
async fn a_node_that_is_lost_two_days_after_init_comes_back_from_its_folder_and_key() {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path().to_str().unwrap();
    demo::seed(&folder.path().join("directory.json"), &DemoSeed::demo()).unwrap();
    let directory = format!("\n[demo]\ndirectory = '{root}/directory.json'\n");
    let later = format!("\n[drill]\nclock_offset_ms = {}\n", TWO_DAYS.0);
    let lost = Host::create(&folder.path().join("lost"), "n1", "init");
    lost.add_settings(&directory);
    let process = lost.start().await;
    assert!(lost.backups().schedule.is_some());
    lost.await_backups(Timestamp(0)).await;
    lost.must(&format!("backup key export {root}/key"));
    lost.set_up().await;
    let app = lost.register_app().await;
    let methods = lost.json("user methods bob");
    assert!(methods.to_string().contains("Work phone"), "{methods}");

    drop(process);
    lost.add_settings(&later);
    let process = lost.start().await;
    let status = lost.await_backups(now().plus(Span::days(1))).await;
    let file = last_file(&status.nodes[0]);
    assert!(file.starts_with(folder.path().join("lost/n1-backups")), "{status:?}");
    drop(process);
    fs::copy(file, folder.path().join("file")).unwrap();
    fs::remove_dir_all(folder.path().join("lost")).unwrap();

    let verified =
        run(&["backup", "verify", &format!("{root}/file"), "--key", &format!("{root}/key"), "--json"]);
    let sections = serde_json::from_str::<Value>(&verified.out).unwrap()["sections"].take();
    let entries = sections["history entries"]["records"].as_u64().unwrap();
    assert_eq!(sections["audit records"]["records"], entries);
    let new = Host { dir: folder.path().join("new/other"), site: free_address() };
    let place = format!("--name other --cluster-address {} --site-address {}", free_address(), new.site);
    let restored = new.must(&format!("backup restore {root}/file --key {root}/key --replace --yes {place}"));
    assert!(restored.out.contains(&format!("history is restored, with {entries} entries")), "{restored:?}");
    new.add_settings(&format!("{directory}{later}"));
    let _process = new.start().await;
    assert_eq!(new.json("user methods bob")["credentials"], methods["credentials"]);
    assert_eq!(new.json("history verify")["stores"][0]["findings"], json!([]));
    let turn = new.post("workflows/run", json!({ "workflow": "forgot-password", "name": "bob" })).await;
    let turn = new.step(&turn, json!({ "method": "0" })).await;
    let turn = new.step(&turn, json!({ "code": app.code(step_at(now().plus(TWO_DAYS))).as_str() })).await;
    assert_eq!(turn["step"]["kind"], "ResetPassword", "{turn}");

    let status = new.await_backups(Timestamp(0)).await;
    let file = last_file(&status.nodes[0]);
    assert!(file.starts_with(folder.path().join("new/other-backups")), "{status:?}");
    assert_eq!(
        (status.key_holder, status.schedule.clone()),
        (None, Some(BackupSchedule::new(status.schedule.clone().unwrap().recipient)))
    );
    assert!(!new.dir.join("keys/backup.key").exists());
}

#[tokio::test]
async fn only_the_right_copy_in_a_safe_place_deletes_the_key() {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path().to_str().unwrap();
    let host = Host::create(folder.path(), "n1", "init");
    let _process = host.start().await;
    let status = host.await_backups(Timestamp(0)).await;
    for place in ["n1/key", "n1-backups/key"] {
        assert_eq!(host.run(&format!("backup key export {root}/{place}")).code, 64);
    }
    run(&["backup", "keygen", &format!("{root}/other")]);
    for wrong in ["other", "n1/keys/backup.key", "n1/keys/wrap.key", "missing"] {
        assert_ne!(host.run(&format!("backup key confirm {root}/{wrong}")).code, 0);
    }
    assert_eq!(host.json(&format!("backup key export {root}/key"))["path"], format!("{root}/key"));
    assert!(opens(last_file(&status.nodes[0]), &format!("{root}/key")));
    assert_eq!(host.backups().key_holder, Some(status.nodes[0].node));

    let printed = host.must("backup key export -").out;
    let confirmed =
        run_with_input(&["backup", "key", "confirm", "-", "--dir", &format!("{root}/n1")], &printed);
    assert_eq!(confirmed.code, 0, "{confirmed:?}");
    assert!(!host.dir.join("keys/backup.key").exists() && host.backups().key_holder.is_none());
    assert_eq!(host.run("backup key export -").code, 1);
}

#[tokio::test]
async fn a_key_that_leaves_with_its_node_is_replaced() {
    let folder = tempfile::tempdir().unwrap();
    let key = folder.path().join("key").display().to_string();
    let first = Host::create(folder.path(), "n1", "init");
    let first_process = first.start().await;
    let second = Host::create(folder.path(), "n2", &first.invite("join", "site-learner"));
    let second_process = second.start().await;
    second.await_backups(Timestamp(0)).await;
    assert!(second.run(&format!("backup key export {key}")).err.contains("node 1 has"));
    drop((first_process, second_process));

    second.must("realm recover --yes-i-accept-data-loss");
    let _process = second.start().await;
    let status = second.await_backups(Timestamp(0)).await;
    second.must(&format!("backup key export {key}"));
    assert_eq!(status.key_holder, Some(status.nodes[0].node));
    until("the new key opens a backup", || async {
        opens(last_file(&second.backups().nodes[0]), &key).then_some(())
    })
    .await;
}

#[tokio::test]
async fn set_keeps_what_it_is_not_given_and_clears_each_setting() {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path().to_str().unwrap();
    let host = Host::create(folder.path(), "n1", "init");
    let _process = host.start().await;
    let schedule = || json!(host.backups().schedule);
    let default = schedule();
    let other = format!("{root}/other");
    let settings = [
        ("folder", format!("--folder {other}"), json!(other)),
        ("every", "--every 2d".to_owned(), json!(TWO_DAYS)),
        ("keep", "--keep 3".to_owned(), json!(3)),
        ("history", "--no-history".to_owned(), json!(false)),
        ("command", "--command upload --force".to_owned(), json!("upload")),
        ("off_host", "--off-host".to_owned(), json!(true)),
    ];
    let mut expected = default.clone();
    for (field, option, value) in &settings {
        host.must(&format!("backup schedule set {option}"));
        expected[field] = value.clone();
        assert_eq!(schedule(), expected);
    }
    host.must("backup schedule set --folder= --every 1d --keep 7 --history --command= --no-off-host");
    assert_eq!(schedule(), default);
}

#[tokio::test]
async fn a_backup_is_taken_without_an_unreadable_history_and_warns() {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path().to_str().unwrap();
    let host = Host::create(folder.path(), "n1", "init");
    fs::create_dir_all(host.dir.join("history/history.sqlite")).unwrap();
    let _process = host.start().await;
    let status = host.await_backups(Timestamp(0)).await;
    assert!(opens(last_file(&status.nodes[0]), &format!("{root}/n1/keys/backup.key")));
    let findings = status.findings(now());
    assert!(findings[0].what.contains("without the history"), "{findings:?}");

    let recipient = status.schedule.unwrap().recipient;
    let ran = host.must(&format!("backup {root}/file --recipient {recipient}"));
    assert!(ran.err.contains("lacks the history"), "{ran:?}");
    assert!(!host.backups().nodes[0].backups.manual.clone().unwrap().file.history);
}
