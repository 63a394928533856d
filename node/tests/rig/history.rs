//! The history of real nodes, in their embedded stores and in a real PostgreSQL server with TLS.

mod erasure;
mod markers;

use crate::joined::Joined;
use crate::program::{Ran, run, run_with_input};
use crate::realm::{Realm, until};
use crate::visitor::Visitor;
use passquorum_tests::rig::postgres::{PASSWORD, PostgresServer};
use reqwest::Method;
use serde_json::{Value, json};
use std::path::Path;

fn json_of(dir: &str, arguments: &[&str]) -> Value {
    let ran = run(&[arguments, &["--json", "--dir", dir]].concat());
    assert_eq!(ran.code, 0, "{arguments:?}: {}{}", ran.out, ran.err);
    serde_json::from_str(&ran.out).unwrap()
}

fn move_to(dir: &str, server: &PostgresServer, database: &str, password: &str) -> Ran {
    let authority = server.ca_file();
    let to = ["--to", server.address(), "--database", database, "--authorities", authority.to_str().unwrap()];
    run_with_input(&[&["history", "move", "--dir", dir], to.as_slice()].concat(), &format!("{password}\n"))
}

/// The hashes of all audit records in hexadecimal digits, oldest first.
async fn audit(realm: &Realm, id: u64) -> Vec<String> {
    let (_, page) = realm.request(Method::GET, id, "/api/v1/audit?limit=1000", "").await;
    let page: Value = serde_json::from_str(&page).unwrap();
    let hex = |byte: &Value| format!("{:02x}", byte.as_u64().unwrap());
    let hash = |record: &Value| record["hash"].as_array().unwrap().iter().map(hex).collect();
    page["records"].as_array().unwrap().iter().map(hash).collect()
}

/// Waits until the leader has put each record into the database once, in order. No reader helps it.
async fn until_filled(realm: &Realm, id: u64, server: &PostgresServer, database: &str) {
    until("the database has each record once", || async {
        let stored =
            server.sql(database, "SELECT encode(hash, 'hex') FROM passquorum_entries ORDER BY place");
        (stored.unwrap() == audit(realm, id).await.join("\n")).then_some(())
    })
    .await;
}

/// Waits until a node's own store has this many records, and checks that they are one chain from the first on.
async fn until_whole(dir: &str, records: usize) -> Value {
    let status = until("the embedded store has each record", || async {
        let status = json_of(dir, &["history", "status"]);
        (status["embedded"]["extent"]["last"]["seq"].as_u64() >= Some(records as u64)).then_some(status)
    })
    .await;
    let extent = &status["embedded"]["extent"];
    assert_eq!(extent["entries"], extent["last"]["seq"], "{status}");
    for store in json_of(dir, &["history", "verify"])["stores"].as_array().unwrap() {
        assert_eq!(store["findings"], json!([]), "{store}");
    }
    status
}

#[tokio::test]
async fn each_record_is_once_in_every_store_after_the_leader_died_and_after_an_erasure_and_a_move() {
    let folder = tempfile::tempdir().unwrap();
    let server = PostgresServer::start(folder.path()).await.unwrap();
    let mut realm = Realm::start(&folder.path().join("realm")).await;
    let leader = json_of(&realm.data_dir(1), &["status"])["leader"].as_u64().unwrap();
    let other = leader % 3 + 1;
    let dir = realm.data_dir(other);

    let refused = move_to(&dir, &server, "one", "a wrong password");
    assert!(refused.code != 0 && refused.err.contains("password authentication failed"), "{refused:?}");
    assert_eq!(json_of(&dir, &["history", "status"])["database"], Value::Null);
    let moved = move_to(&dir, &server, "one", PASSWORD);
    assert_eq!(moved.code, 0, "{}", moved.err);

    for number in 0..60 {
        if number == 30 {
            realm.kill(leader).await;
        }
        realm.put(other, &format!("key-{number}"), "value").await;
    }
    until_filled(&realm, other, &server, "one").await;
    realm.restart(leader).await;
    let records = audit(&realm, other).await.len();
    for id in 1..=3 {
        until_whole(&realm.data_dir(id), records).await;
    }

    a_node_with_a_damaged_file_copies_from_a_voter(&mut realm, leader, records).await;
    let learner = a_new_node_copies_from_a_voter(&realm, folder.path(), records).await;
    an_erased_user_leaves_no_note(&realm, other, &server, &learner).await;
    the_password_survives_a_tree_and_a_new_key(&dir, folder.path()).await;
    drop(learner);

    let moved = move_to(&dir, &server, "two", PASSWORD);
    assert_eq!(moved.code, 0, "{}", moved.err);
    realm.put(other, "after-the-move", "value").await;
    until_filled(&realm, other, &server, "two").await;
    assert_eq!(server.sql("two", ABOUT_ALICE).unwrap(), "0");
    server.sql("two", "UPDATE passquorum_entries SET outcome = 'unknown' WHERE seq = 9").unwrap();
    let verified = run(&["history", "verify", "--dir", &dir]);
    assert!(verified.code == 1 && verified.out.contains("ERROR: record 9 was changed"), "{verified:?}");

    server.stop().await.unwrap();
    realm.put(other, "without-the-database", "value").await;
    assert!(json_of(&dir, &["history", "status"])["database"]["problem"].is_string());
    let refused = run(&["history", "move", "--embedded", "--dir", &dir]);
    assert!(refused.code != 0 && refused.err.contains("--abandon"), "{refused:?}");
    json_of(&dir, &["history", "move", "--embedded", "--abandon"]);
    until("the node uses no database", || async {
        json_of(&dir, &["history", "status"])["database"].is_null().then_some(())
    })
    .await;
}

async fn a_node_with_a_damaged_file_copies_from_a_voter(realm: &mut Realm, id: u64, records: usize) {
    realm.kill(id).await;
    let folder = Path::new(&realm.data_dir(id)).join("history");
    std::fs::remove_dir_all(&folder).unwrap();
    std::fs::create_dir(&folder).unwrap();
    std::fs::write(folder.join("history.sqlite"), [7; 8192]).unwrap();
    realm.restart(id).await;
    let status = until_whole(&realm.data_dir(id), records).await;
    assert!(status["copied"].as_u64() >= Some(records as u64), "{status}");
    assert!(folder.join("history.sqlite.damaged").exists());
}

async fn a_new_node_copies_from_a_voter(realm: &Realm, folder: &Path, records: usize) -> Joined {
    let of_the_demo = std::fs::read_to_string(format!("{}/node.toml", realm.data_dir(1))).unwrap();
    let (_, demo) = of_the_demo.split_once("[demo]").unwrap();
    let settle = |settings: String| format!("{settings}\n[demo]{demo}");
    let learner = Joined::start(realm, folder, "site-learner", settle).await;
    let status = until_whole(learner.data_dir(), records).await;
    assert!(status["copied"].as_u64() >= Some(records as u64), "{status}");
    learner
}

const ABOUT_ALICE: &str = "SELECT count(*) FROM passquorum_entries WHERE note ILIKE '%alice%'";

async fn an_erased_user_leaves_no_note(realm: &Realm, id: u64, server: &PostgresServer, learner: &Joined) {
    let answers = realm.line["accounts"][0]["answers"].as_object().unwrap().iter();
    let answers: Vec<_> =
        answers.map(|(question, _)| (question.clone(), "not her answer".to_owned())).collect();
    let mut visitor = Visitor::of(learner);
    assert_eq!(visitor.start("forgot-password", "alice").await, 200, "{}", visitor.page());
    let given = visitor.in_order(&answers);
    visitor.step(&given.iter().map(|(field, answer)| (field.as_str(), *answer)).collect::<Vec<_>>()).await;
    until_filled(realm, id, server, "one").await;
    assert_ne!(server.sql("one", ABOUT_ALICE).unwrap(), "0");

    let dir = realm.data_dir(id);
    for (name, exists) in [("alice", true), ("nobody-at-all", false)] {
        let unconfirmed = run(&["user", "erase-history", name, "--dir", &dir]);
        assert_eq!(unconfirmed.code, 64, "it wants a confirmation");
        assert_eq!(unconfirmed.err.contains("exists today"), exists, "{unconfirmed:?}");
    }
    // This names her in a record that has no subject.
    let unregistered =
        run(&["user", "unregister", "--domain", "DEMO", "--user", "alice", "--yes", "--dir", &dir]);
    assert_eq!(unregistered.code, 0, "{unregistered:?}");
    let subject = json_of(&dir, &["user", "erase-history", "alice", "--yes"])["subject"].clone();
    until_filled(realm, id, server, "one").await;
    assert_eq!(server.sql("one", ABOUT_ALICE).unwrap(), "0");
    let erased = server.sql("one", "SELECT subject FROM passquorum_entries WHERE event = 'history.erase'");
    assert_eq!(erased.unwrap(), subject);
    until_whole(&dir, audit(realm, id).await.len()).await;
}

async fn the_password_survives_a_tree_and_a_new_key(dir: &str, folder: &Path) {
    let tree = folder.join("tree");
    let exported = run(&["config", "export", "--tree", tree.to_str().unwrap(), "--dir", dir]);
    assert_eq!(exported.code, 0, "{}", exported.err);
    let plan = || run(&["config", "plan", tree.to_str().unwrap(), "--dir", dir]);
    assert_eq!(plan().code, 0, "{:?}", plan());
    let general = std::fs::read_to_string(tree.join("general.toml")).unwrap();
    assert!(general.contains("password = \"kept\""), "{general}");
    std::fs::write(tree.join("general.toml"), general.replace("user = \"passquorum\"", "user = \"other\""))
        .unwrap();
    assert!(plan().err.contains("keeps no password for this server and user"), "{:?}", plan());

    let sealed = || {
        let config: Value = serde_json::from_str(&run(&["config", "show", "--dir", dir]).out).unwrap();
        config["general"]["history"]["database"]["password"].clone()
    };
    let before = sealed();
    assert!(before.is_string());
    json_of(dir, &["key", "rotate"]);
    until("the password is sealed under the new key", || async { (sealed() != before).then_some(()) }).await;
    assert_eq!(json_of(dir, &["history", "status"])["database"]["problem"], Value::Null);
}
