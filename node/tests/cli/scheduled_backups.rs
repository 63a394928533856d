//! Scheduled backups of three voters and a site learner, as real processes.

mod first_day;

use crate::joined::Joined;
use crate::program::{Ran, run};
use crate::realm::{Realm, until};
use passquorum_domain::state::backups::{BackupStatus, NodeBackupStatus};
use std::fs;
use std::path::Path;

fn status(ran: &Ran) -> BackupStatus {
    serde_json::from_str(&ran.out).unwrap_or_else(|_| panic!("{ran:?}"))
}

fn last_file(node: &NodeBackupStatus) -> &Path {
    Path::new(&node.backups.scheduled.as_ref().unwrap().file.path)
}

#[tokio::test]
async fn each_key_holder_follows_the_schedule_of_backups() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
    let realm = Realm::start(&folder.path().join("realm")).await;
    let uploads = path("uploads");
    fs::create_dir(&uploads).unwrap();
    let voter_settings = fs::read_to_string(format!("{}/node.toml", realm.data_dir(1))).unwrap();
    let (_, demo) = voter_settings.split_once("[demo]").unwrap();
    let settle = |settings: String| {
        format!("{settings}\n[demo]{demo}\n[commands]\nupload = ['/bin/cp', '-t', '{uploads}']\n")
    };
    let learner = Joined::start(&realm, folder.path(), "site-learner", settle).await;
    let voter = realm.data_dir(1);
    let schedule = |dir: &str, words: &[&str]| {
        run(&[&["backup", "schedule"][..], words, &["--json", "--dir", dir][..]].concat())
    };
    let key = path("backup.key");
    let recipient = run(&["backup", "keygen", &key]).out.trim().to_owned();
    let set = |dir: &str, words: &[&str]| {
        let common = ["set", "--recipient", &recipient, "--every", "30d", "--keep", "1"];
        schedule(dir, &[&common[..], words].concat())
    };
    let backups = path("backups");

    assert!(schedule(&voter, &["run"]).err.contains("no schedule"));
    assert_eq!(set(&voter, &["--folder", "relative"]).code, 64);
    assert_eq!(set(&voter, &["--folder", &format!("{voter}/backups")]).code, 64);
    assert!(set(learner.data_dir(), &["--folder", &backups]).err.contains("PQ-NOT-THIS-NODE"));
    assert_eq!(set(&voter, &["--folder", &backups, "--command", "upload"]).code, 1);
    assert_eq!(status(&schedule(&voter, &["show"])).schedule, None);
    for is_changed in [true, false] {
        let ran = set(&voter, &["--folder", &backups, "--command", "upload", "--force"]);
        assert!(ran.out.contains(&format!("\"changed\":{is_changed}")), "{ran:?}");
        assert!(ran.err.contains("has no command upload"), "{ran:?}");
    }

    // Only the learner allows the command.
    let first = status(&schedule(&voter, &["run"]));
    assert!(first.nodes[0].backups.failure.as_ref().unwrap().has_file, "{first:?}");
    assert_eq!(first.nodes[3].backups.failure, None);
    let uploaded = Path::new(&uploads).join(last_file(&first.nodes[3]).file_name().unwrap());
    let verified = run(&["backup", "verify", uploaded.to_str().unwrap(), "--key", &key]);
    assert_eq!(verified.code, 0, "{verified:?}");

    let mut latest = first;
    for kind in [&["key"][..], &["key", "offline"]] {
        let ran = run(&[kind, &["rotate", "--dir", &voter]].concat());
        assert!(ran.code == 0 && ran.err.contains("take new backups"), "{ran:?}");
        let rotated = until("each node has a backup with the new key", || async {
            let shown = status(&schedule(&voter, &["show"]));
            let is_new =
                |node: &NodeBackupStatus| node.backups.last_completed().unwrap().file.keys != latest.keys;
            shown.nodes.iter().all(is_new).then_some(shown)
        })
        .await;
        assert!(!latest.nodes.iter().any(|node| last_file(node).exists()));
        latest = rotated;
    }

    // A file is no folder.
    assert_eq!(set(&voter, &["--folder", &key]).code, 1);
    assert_eq!(set(&voter, &["--folder", &key, "--force"]).code, 0);
    let failed = schedule(&voter, &["run"]);
    assert_eq!(failed.code, 1, "{failed:?}");
    for (node, before) in status(&failed).nodes.iter().zip(&latest.nodes) {
        assert!(node.backups.failure.as_ref().unwrap().message.contains(&key), "{node:?}");
        assert!(failed.err.contains(&format!("node {}", node.node)), "{failed:?}");
        assert_eq!(node.backups.scheduled, before.backups.scheduled);
        assert!(last_file(node).exists());
    }

    assert_eq!(schedule(&voter, &["off"]).code, 0);
    let manual = path("manual.backup");
    assert_eq!(run(&["backup", &manual, "--recipient", &recipient, "--dir", &voter]).code, 0);
    let temporary = path("temporary.backup");
    assert_eq!(
        run(&["backup", &temporary, "--temporary", "--recipient", &recipient, "--dir", &voter]).code,
        0
    );
    let last = status(&schedule(&voter, &["show"]));
    assert_eq!(last.schedule, None);
    assert_eq!(last.nodes[0].backups.failure, None);
    assert_eq!(last.nodes[0].backups.last_completed().unwrap().file.path, manual);
    assert_eq!(realm.stop().await, 0);
}
