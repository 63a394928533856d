//! What a backup file brings back, and when it counts.

use crate::program::{Ran, free_address, run, start_node};
use crate::realm::{Realm, until};
use passquorum_tests::rig::process::Group;
use reqwest::Method;
use serde_json::Value;
use std::path::Path;

fn enter(line: &str) -> Ran {
    run(&line.split(' ').collect::<Vec<_>>())
}

fn succeed(line: &str) -> Ran {
    let ran = enter(line);
    assert_eq!(ran.code, 0, "{line}: {ran:?}");
    ran
}

fn parse(ran: &Ran) -> Value {
    serde_json::from_str(&ran.out).unwrap_or_else(|_| panic!("{ran:?}"))
}

fn new_node_flags(root: &str, name: &str, site: &str) -> String {
    format!("--dir {root}/{name} --name {name} --cluster-address {} --site-address {site}", free_address())
}

async fn start(root: &str, name: &str) -> Group {
    let process = start_node(&Path::new(root).join(name));
    let ready = format!("status --ready --dir {root}/{name}");
    until("the node is ready", || async { (enter(&ready).code == 0).then_some(()) }).await;
    process
}

#[tokio::test]
async fn a_restored_history_continues_and_reaches_a_new_node() {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path().to_str().unwrap();
    succeed(&format!("init {}", new_node_flags(root, "old", &free_address())));
    let old = start(root, "old").await;
    let recipient = succeed(&format!("backup keygen {root}/key")).out;
    succeed(&format!("backup {root}/file --history --recipient {} --dir {root}/old", recipient.trim()));
    drop(old);
    let verified = parse(&succeed(&format!("backup verify {root}/file --key {root}/key --json")));
    let entries = verified["sections"]["history entries"]["records"].as_u64().unwrap();
    assert_eq!(verified["sections"]["audit records"]["records"], entries);

    let site = free_address();
    let restored = succeed(&format!(
        "backup restore {root}/file --replace --key {root}/key {}",
        new_node_flags(root, "first", &site)
    ));
    assert!(
        !restored.out.contains("take a new backup") && restored.err.contains("--dry-run"),
        "{restored:?}"
    );
    assert!(folder.path().join("first/history/history.sqlite").is_file());
    let _first = start(root, "first").await;
    let token = succeed(&format!("token create --role site-learner --dir {root}/first")).out;
    let flags = new_node_flags(root, "second", &free_address());
    succeed(&format!("join --token {} --server https://{site} {flags}", token.trim()));
    let _second = start(root, "second").await;
    for name in ["first", "second"] {
        let verify = format!("history verify --json --dir {root}/{name}");
        let ran =
            until("the history is whole", || async { Some(enter(&verify)).filter(|ran| ran.code == 0) })
                .await;
        let report = parse(&ran);
        assert!(report["stores"][0]["entries"].as_u64().unwrap() > entries, "{report}");
        assert!(report["stores"][0]["findings"].as_array().unwrap().is_empty(), "{report}");
    }
}

async fn assert_current(realm: &Realm, is_current: bool) {
    let report = parse(&enter(&format!("doctor --check --json --dir {}", realm.data_dir(1))));
    let check = report["checks"].as_array().unwrap().iter().find(|check| check["area"] == "backup").unwrap();
    assert_eq!(check["verdict"], if is_current { "ok" } else { "warning" }, "{report}");
    let (_, metrics) = realm.request(Method::GET, 1, "/metrics", "").await;
    assert!(metrics.contains(&format!("\npq_backup_current {}", u8::from(is_current))), "{metrics}");
}

#[tokio::test]
async fn only_a_completed_file_with_the_newest_key_counts() {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path().to_str().unwrap();
    let realm = Realm::start_with(&folder.path().join("realm"), &["--nodes", "1"]).await;
    let dir = realm.data_dir(1);
    let recipient = succeed(&format!("backup keygen {root}/key")).out;
    let backup =
        |file: &str| enter(&format!("backup {file} --recipient {} --dir {dir}", recipient.trim())).code;
    assert_eq!(backup("status"), 64);
    assert_ne!(backup(&format!("{root}/key/no-folder")), 0);
    assert_current(&realm, false).await;
    until("a backup is taken", || async { (backup(&format!("{root}/one")) == 0).then_some(()) }).await;
    assert_current(&realm, true).await;

    assert!(succeed(&format!("key rotate --dir {dir}")).err.contains("Take a new backup"));
    assert_current(&realm, false).await;
    let migrate = format!("user migrate-profiles --domain DEMO --dir {dir}");
    assert!(succeed(&migrate).err.contains("no backup with data key 2"));
    until("a backup has the key", || async { (backup(&format!("{root}/two")) == 0).then_some(()) }).await;
    assert_current(&realm, true).await;
    assert!(!succeed(&migrate).err.contains("no backup"));
    assert_eq!(realm.stop().await, 0);
}
