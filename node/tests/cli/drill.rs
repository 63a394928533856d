//! The drills. Each makes a cluster of its own and must leave only its report.

use crate::drill_report::{drill, timeline};
use crate::program::command;
use serde_json::Value;

#[test]
fn a_leader_is_killed_and_nothing_is_lost() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("kept.json");
    let report = drill("kill-leader", &["--report", file.to_str().unwrap()]);
    assert_eq!(report["rpo_writes"], 0, "{report}");
    let kept: Value = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
    assert_eq!(kept, report);
}

#[test]
fn a_backup_or_a_survivor_brings_the_realm_back() {
    drill("lose-quorum", &[]);
    let report = drill("restore-backup", &[]);
    assert!(report["rpo_writes"].as_u64().unwrap() > 0, "{report}");
}

#[test]
fn a_lost_site_returns_without_a_second_realm() {
    let report = drill("lose-site", &[]);
    let events = timeline(&report);
    assert!(events.contains("every old voter has stopped with PQ-SUPERSEDED"), "{events}");
    assert!(events.ends_with("node 4 is a site learner again"), "{events}");
}

#[test]
fn a_ca_replacement_with_a_killed_node_fails_no_request() {
    let report = drill("rotate-ca", &[]);
    assert_eq!((&report["requests_failed"], &report["rpo_writes"]), (&Value::from(0), &Value::from(0)));
    let events = timeline(&report);
    assert!(events.contains("is killed"), "{events}");
    assert_eq!(events.matches("serves under the new CA alone").count(), 3, "{events}");
}

#[test]
fn isolated_dmz_site_does_not_affect_voters() {
    let report = drill("partition-dmz", &[]);
    assert_eq!((&report["requests_failed"], &report["rpo_writes"]), (&Value::from(0), &Value::from(0)));
    let measures = &report["measures"];
    assert!(measures["dmz_refused"].as_u64().unwrap() > 0, "{report}");
    assert!(measures["dmz_unavailable_ms"].as_u64().unwrap() > 0, "{report}");
    assert!(timeline(&report).ends_with("it has caught up"), "{report}");
}

#[test]
fn every_key_is_replaced_and_no_request_fails() {
    let report = drill("rotate-keys", &[]);
    assert_eq!((&report["requests_failed"], &report["rpo_writes"]), (&Value::from(0), &Value::from(0)));
    assert_eq!(report["measures"]["key_generation"], 2, "{report}");
    let events = timeline(&report);
    for node in 1..=3 {
        assert!(events.contains(&format!("node {node} has a new certificate")), "{events}");
    }
    assert!(events.contains("every node encrypts with data key 2"), "{events}");
}

#[test]
fn each_node_is_upgraded_and_one_goes_back_and_no_request_fails() {
    let report = drill("rolling-upgrade", &["--earlier", env!("CARGO_BIN_EXE_passquorum")]);
    assert_eq!((&report["requests_failed"], &report["rpo_writes"]), (&Value::from(0), &Value::from(0)));
    let events = timeline(&report);
    for node in 1..=3 {
        assert!(events.contains(&format!("node {node} runs the new program")), "{events}");
    }
    assert!(events.contains("went back to the earlier program"), "{events}");
}

#[test]
fn a_drill_refuses_a_directory_that_is_not_empty_and_the_options_of_other_drills() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("mine"), "").unwrap();
    let dir = folder.path().to_str().unwrap();
    let wrong: [(&[&str], &str); 4] = [
        (&["kill-leader", "--dir", dir], "is not empty"),
        (&["kill-leader", "--earlier", "program"], "--earlier is for rolling-upgrade"),
        (&["kill-leader", "--nodes", "4"], "use 3 or 5"),
        (&["kill-leader", "--yes"], "--live"),
    ];
    for (arguments, why) in wrong {
        let output = command().args(["realm", "drill"]).args(arguments).env("TMPDIR", dir).output().unwrap();
        let stderr = String::from_utf8(output.stderr).unwrap();
        assert_eq!(output.status.code(), Some(64), "{arguments:?}: {stderr}");
        assert!(stderr.contains(why), "{arguments:?}: {stderr}");
    }
}

#[test]
fn a_drill_that_cannot_start_names_the_path_and_leaves_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let report_folder = tempfile::tempdir().unwrap();
    let cases = [
        (["kill-leader", "--report", "/dev/null/report.json"], 1, "choose another --report"),
        (["kill-leader", "--report", report_folder.path().to_str().unwrap()], 1, "choose another --report"),
        (["kill-leader", "--dir", "/dev/null/cluster"], 1, "choose another --dir"),
        (["rolling-upgrade", "--earlier", "/nowhere/passquorum"], 64, "No such file"),
    ];
    for (arguments, exit_code, message) in cases {
        let output =
            command().args(["realm", "drill"]).args(arguments).env("TMPDIR", folder.path()).output().unwrap();
        let stderr = String::from_utf8(output.stderr).unwrap();
        assert_eq!(output.status.code(), Some(exit_code), "{arguments:?}: {stderr}");
        assert!(stderr.contains(arguments[2]) && stderr.contains(message), "{arguments:?}: {stderr}");
        assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 0, "{arguments:?}: {stderr}");
    }
}

#[test]
fn a_refused_drill_removes_only_the_folders_that_it_created() {
    let folder = tempfile::tempdir().unwrap();
    let arguments =
        ["realm", "drill", "kill-leader", "--dir", "new/cluster", "--report", "missing/report.json"];
    let output = command().args(arguments).current_dir(&folder).output().unwrap();
    assert_eq!(output.status.code(), Some(1), "{output:?}");
    assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 0);
}

#[test]
fn a_report_that_cannot_be_saved_afterwards_is_printed_and_its_copy_is_named() {
    let folder = tempfile::tempdir().unwrap();
    // The first node's data directory takes this name while the drill runs.
    let arguments = ["realm", "drill", "kill-leader", "--json", "--dir", ".", "--report", "node-1"];
    let output = command().args(arguments).current_dir(&folder).output().unwrap();
    let stderr = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(1), "{stderr}");
    let copy = stderr.split_once("take it from ").unwrap().1.lines().next().unwrap();
    let saved: Value = serde_json::from_slice(&std::fs::read(copy).unwrap()).unwrap();
    assert_eq!(serde_json::from_slice::<Value>(&output.stdout).unwrap(), saved);
}
