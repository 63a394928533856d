//! What releases from feature level 9 on have stored for an operator: scheduled backups, a half replaced CA, and a site learner or standby.

use super::data::{Node, assert_stored_at_floor, copy_of, new_node_flags, present, request};
use crate::golden::{fields, hold, parts};
use crate::program::command;
use crate::realm::until;
use http::Method;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::Path;
use tempfile::TempDir;

/// Runs a command, which must succeed, in a copy of a golden folder.
fn run_in(folder: &Path, line: &str) -> String {
    let output =
        command().args(line.split(' ')).current_dir(folder).env("PASSQUORUM_DIR", "node").output().unwrap();
    assert!(output.status.success(), "{line}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

async fn recover(folder: &Path, held: &Value) -> Node {
    Node::write_settings(folder, held);
    run_in(folder, "realm recover --yes-i-accept-data-loss");
    assert_stored_at_floor(&folder.join("node"));
    Node::start(folder, held).await
}

fn copies_with_schedule() -> impl Iterator<Item = (TempDir, Value)> {
    parts("data/scheduled.backup").into_iter().map(|backup| copy_of(backup.parent().unwrap()))
}

#[tokio::test]
async fn the_scheduled_backup_of_each_release_is_restored_with_its_history() {
    for (folder, held) in copies_with_schedule() {
        std::fs::remove_dir_all(folder.path().join("node")).unwrap();
        run_in(
            folder.path(),
            &format!(
                "backup restore scheduled.backup --replace --yes --key backup.key {}",
                new_node_flags("node-1")
            ),
        );
        assert!(folder.path().join("node/history/history.sqlite").exists());
        assert_stored_at_floor(&folder.path().join("node"));
        Node::start(folder.path(), &held).await.assert_upgrades_whole(&held).await;
    }
}

#[tokio::test]
async fn the_ca_replacement_and_the_backup_schedule_of_each_release_go_on() {
    let mut offered = BTreeSet::new();
    for (folder, held) in copies_with_schedule() {
        // The renewal needs the real time. The recovery replaces the node's certificate, which may have expired by then.
        let node = recover(folder.path(), &present()).await;
        let mut run = |name: &str, arguments: &str| {
            let output = run_in(folder.path(), format!("{name} --json {arguments}").trim_end());
            let output: Value = serde_json::from_str(&output).unwrap();
            fields(&format!("{name}:"), &output, &mut offered);
            output
        };
        let trusted = || node.run("key status --json")["ca"]["certificates"].take();
        assert!(node.run("node list --json").to_string().contains(r#""zone":"berlin""#));
        assert_eq!(trusted(), held["ca"]);
        run("key rotate-ca", "--continue");
        until("the old CA is dropped", || async { (trusted() == json!([held["ca"][1]])).then_some(()) })
            .await;

        let status = run("backup schedule run", "");
        let file = status["nodes"][0]["backups"]["scheduled"]["file"]["path"].as_str().unwrap();
        run_in(folder.path(), &format!("backup verify {file} --key backup.key"));
        run("backup verify", "scheduled.backup --key backup.key");
        let [recipient, target] =
            ["recipient", "folder"].map(|name| status["schedule"][name].as_str().unwrap());
        run("backup schedule set", &format!("--recipient {recipient} --folder {target}"));
    }
    hold("maintenance.txt", &offered);
}

#[tokio::test]
async fn the_site_learner_of_each_release_recovers_the_whole_realm() {
    for data in parts("data-learner") {
        let (folder, held) = copy_of(&data);
        recover(folder.path(), &held).await.assert_upgrades_whole(&held).await;
    }
}

#[tokio::test]
async fn the_standby_of_each_release_keeps_its_mark() {
    // Releases have both a standby and this file from feature level 10 on.
    for mark in parts("data-learner/node/store/epoch-mark") {
        let (folder, held) = copy_of(mark.ancestors().nth(3).unwrap());
        let node = Node::spawn(folder.path(), &held);
        until("the node answers", || request(&node.dir, Method::GET, "/api/v1/status", String::new())).await;
        let status = node.get_json("status").await;
        assert_eq!(status["members"][0]["standby"], true, "{status}");
    }
}
