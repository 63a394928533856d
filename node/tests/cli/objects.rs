//! The grouped help, `list`, `show` and `user`.

use crate::program::{command, ran, run};
use crate::realm::Realm;
use clap::CommandFactory as _;
use passquorum_node::cli::args::Cli;
use passquorum_tests::rig::https::{self, Trust};
use reqwest::Method;
use serde_json::{Value, json};
use std::net::TcpListener;

#[test]
fn the_help_has_each_command_in_one_group() {
    let help = run(&["--help"]).out;
    assert!(help.contains("\nHelp users:\n  user "), "{help}");
    assert!(help.lines().all(|line| line.chars().count() <= 100), "{help}");
    for verb in Cli::command().get_subcommands() {
        let name = verb.get_name();
        assert_eq!(help.matches(&format!("\n  {name} ")).count(), usize::from(!verb.is_hide_set()), "{name}");
    }
}

#[test]
fn each_kind_of_object_has_list_and_show() {
    let without_list = ["directory", "history", "realm", "upgrade", "user"];
    for verb in Cli::command().get_subcommands().filter(|verb| verb.has_subcommands()) {
        let has_both = ["list", "show"].iter().all(|name| verb.find_subcommand(name).is_some());
        assert_eq!(has_both, !without_list.contains(&verb.get_name()), "{verb}");
    }
}

#[test]
fn doctor_explains_a_code_without_the_flag() {
    let short = run(&["doctor", "PQ-NO-QUORUM"]);
    assert_eq!(short.code, 0);
    assert_eq!(short.out, run(&["doctor", "--explain", "PQ-NO-QUORUM"]).out);
    assert_eq!(run(&["doctor", "PQ-NO-QUORUM", "--check"]).code, 64);
}

#[test]
fn a_command_word_is_not_silently_taken_as_a_path() {
    let folder = tempfile::tempdir().unwrap();
    let enter = |line: &str| ran(command().current_dir(&folder).args(line.split(' ')).output().unwrap());
    for (line, code) in [("backup --dir . status", 64), ("backup keygen list", 0), ("manual show", 0)] {
        let result = enter(line);
        assert!(result.code == code && result.err.contains("write ./"), "{line}: {result:?}");
    }
    assert_eq!(folder.path().read_dir().unwrap().count(), 2);
    assert!(enter("config export --dir . check").err.contains("warning: check is taken as a path"));
    assert!(!enter("backup keygen ./status").err.contains("write ./"));
}

#[tokio::test]
async fn a_webhook_is_shown_without_the_path_of_its_url() {
    let folder = tempfile::tempdir().unwrap();
    let realm = Realm::start_with(folder.path(), &["--nodes", "1"]).await;
    let receiver = TcpListener::bind("127.0.0.1:0").unwrap();
    let origin = format!("http://{}", receiver.local_addr().unwrap());
    let webhook = json!({
        "name": "SIEM",
        "url": format!("{origin}/planted-path?token=planted-query"),
        "secret": "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw",
        "events": ["lockouts"],
    });
    let (_, config) = realm.request(Method::GET, 1, "/api/v1/config", "").await;
    let config: Value = serde_json::from_str(&config).unwrap();
    let request = https::client(Trust::Anyone)
        .unwrap()
        .put(format!("{}/webhooks/00000000-0000-0000-0000-000000000001", realm.node(1).api))
        .bearer_auth(realm.line["api_token"].as_str().unwrap())
        .header("if-match", format!("\"{}\"", config["revision"]));
    request.json(&webhook).send().await.unwrap().error_for_status().unwrap();
    let dir = realm.data_dir(1);
    for line in [
        "config webhook show SIEM",
        "config webhook show SIEM --json",
        "config webhook list",
        "config webhook list --json",
    ] {
        let result = run(&line.split(' ').chain(["--dir", dir.as_str()]).collect::<Vec<_>>());
        assert!(result.out.contains(&origin) && !result.out.contains("planted"), "{line}: {result:?}");
    }
}

#[tokio::test]
async fn listed_objects_are_shown_by_name() {
    let folder = tempfile::tempdir().unwrap();
    let realm = Realm::start_with(folder.path(), &["--nodes", "1"]).await;
    let dir = realm.data_dir(1);
    let enter = |words: &[&str]| run(&[words, &["--dir", dir.as_str()]].concat());
    for kind in [&["connection"][..], &["policy"], &["policy", "workflow"], &["node"], &["token"]] {
        let enter = |words: &[&str]| enter(&[kind, words].concat());
        let list: Value = serde_json::from_str(&enter(&["list", "--json"]).out).unwrap();
        let first = &list.get("api_tokens").unwrap_or(&list)[0];
        let shown = enter(&["show", first["name"].as_str().unwrap(), "--json"]);
        assert_eq!(serde_json::from_str::<Value>(&shown.out).unwrap()["name"], first["name"], "{kind:?}");
        assert_eq!(enter(&["show", "missing"]).code, 64, "{kind:?}");
    }
    for (line, expected) in [
        ("policy list", "Everyone  DEMO"),
        ("policy list", "DENIED GROUPS"),
        ("policy show everyone", "[lockout]"),
        ("access list", "  full  "),
        ("access list", "  helpdesk  "),
        ("factor list", "none yet"),
        ("report show served-users", "alice"),
        ("user show alice", "1. Everyone"),
        ("user alice", "1. Everyone"),
        ("user alice", "DEMO\\alice: 0 registered"),
    ] {
        let result = enter(&line.split(' ').collect::<Vec<_>>());
        assert!(result.code == 0 && result.out.contains(expected), "{line}: {result:?}");
    }
    assert!(enter(&["user", "Bob Miller"]).err.contains("not the display name"));
    assert_eq!(enter(&["user", "missing"]).code, 1);
    let token = enter(&["token", "create", "--role", "voter"]);
    assert!(token.out.lines().count() == 1 && token.err.is_empty(), "a script gets only the token");
}
