//! Zones, the tie-breaker, and a move of all nodes at once.

use crate::program::{free_address, run, run_with_input, start_node};
use crate::realm::{Realm, until};
use serde_json::{Value, json};
use std::path::Path;

/// Repeats a command until it succeeds.
async fn run_json(dir: &str, arguments: &[&str]) -> Value {
    until(&format!("{arguments:?} succeeds"), || async {
        let ran = run(&[arguments, &["--json", "--dir", dir]].concat());
        (ran.code == 0).then(|| serde_json::from_str(&ran.out).unwrap())
    })
    .await
}

async fn wait_for_status(dir: &str, what: &str, condition: impl Fn(&Value) -> bool) -> Value {
    until(what, || async { Some(run_json(dir, &["status"]).await).filter(&condition) }).await
}

fn column(rows: &Value, field: &str) -> Value {
    rows.as_array().unwrap().iter().map(|row| row[field].clone()).collect()
}

#[tokio::test]
async fn a_tie_breaker_in_a_third_zone_hands_leadership_on() {
    let folder = tempfile::tempdir().unwrap();
    let realm = Realm::start(folder.path()).await;
    let dir = realm.data_dir(1);
    for (node, zone) in [("1", "east"), ("2", "west"), ("3", "cloud")] {
        run_json(&dir, &["node", "set-zone", node, zone]).await;
    }
    let status = wait_for_status(&dir, "any zone may fail", |status| {
        status["zone_loss"]["survives"] == true
            && status["verdict"] == "Users can reset"
            && status["leader"].is_u64()
    })
    .await;
    let marked = &status["leader"];
    run_json(&dir, &["node", "set-tie-breaker", &marked.to_string()]).await;
    wait_for_status(&dir, "another voter leads", |status| {
        status["quorum"] == true && status["leader"] != *marked
    })
    .await;
    run_json(&dir, &["node", "set-tie-breaker", &marked.to_string(), "--off"]).await;
    assert_eq!(column(&run_json(&dir, &["node", "list"]).await, "tie_breaker"), json!([false, false, false]));
    run_json(&dir, &["node", "set-zone", "3", "--off"]).await;
    assert_eq!(column(&run_json(&dir, &["node", "list"]).await, "zone"), json!(["east", "west", null]));
}

#[tokio::test]
async fn init_join_and_restore_take_a_zone() {
    const PASSPHRASE: &str = "a long enough passphrase for zones\n";
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
    let create = |command: &[&str], zone: &str| {
        let dir = path(zone);
        let site = free_address();
        let cluster = free_address();
        let node = [
            "--dir",
            &dir,
            "--name",
            zone,
            "--zone",
            zone,
            "--site-address",
            &site,
            "--cluster-address",
            &cluster,
        ];
        let arguments = [command, &node[..]].concat();
        let ran =
            if command[0] == "backup" { run_with_input(&arguments, PASSPHRASE) } else { run(&arguments) };
        assert_eq!(ran.code, 0, "{}", ran.err);
        format!("https://{site}")
    };
    let url = create(&["init"], "east");
    let first = path("east");
    let process = start_node(Path::new(&first));
    run_json(&first, &["status", "--ready"]).await;
    let token = run(&["token", "create", "--role", "site-learner", "--dir", &first]);
    create(&["join", "--token", token.out.trim(), "--server", &url], "west");
    let status = run(&["status", "--dir", &first]);
    assert!(status.out.contains("The loss of data centre east stops the realm."), "{status:?}");
    assert!(status.out.contains("site learner  zone west"), "{status:?}");

    let backup = path("realm.backup");
    let ran = run_with_input(&["backup", &backup, "--passphrase-file", "-", "--dir", &first], PASSPHRASE);
    assert_eq!(ran.code, 0, "{}", ran.err);
    drop(process);
    create(&["backup", "restore", &backup, "--replace", "--passphrase-file", "-"], "north");
    let _restored = start_node(Path::new(&path("north")));
    assert_eq!(
        column(&run_json(&path("north"), &["node", "list"]).await, "zone"),
        json!(["east", "west", "north"])
    );
}

fn edit_address(dir: &str, old: &str, new: &str) {
    let file = Path::new(dir).join("node.toml");
    let settings = std::fs::read_to_string(&file).unwrap();
    std::fs::write(file, settings.replace(old, new)).unwrap();
}

#[tokio::test]
async fn nodes_that_all_moved_find_each_other_and_can_move_back() {
    let folder = tempfile::tempdir().unwrap();
    let mut realm = Realm::start(folder.path()).await;
    let dirs = [1, 2, 3].map(|id| realm.data_dir(id));
    let old = column(&run_json(&dirs[0], &["node", "list"]).await, "cluster_address");
    let new = [free_address(), free_address(), free_address()];
    let peers = [0, 1, 2].map(|index: usize| format!("{}={}", index + 1, new[index]));
    assert_ne!(run(&["node", "set-peers", &peers[1], "--dir", &dirs[0]]).code, 0, "the node runs");
    for id in 1..=3 {
        realm.kill(id).await;
    }
    for (index, dir) in dirs.iter().enumerate() {
        edit_address(dir, old[index].as_str().unwrap(), &new[index]);
        run_json(dir, &["node", "set-peers", &peers[0], &peers[1], &peers[2]]).await;
    }
    for (node, address, reason) in [
        (9, &new[2], "knows no node 9"),
        (3, &new[1], "named twice"),
        (1, &new[2], "contradicts"),
        (3, &new[0], "contradicts"),
    ] {
        let refused = run(&["node", "set-peers", &peers[1], &format!("{node}={address}"), "--dir", &dirs[0]]);
        assert!(refused.err.contains(reason), "{refused:?}");
    }
    for id in 1..=3 {
        realm.cluster.launch(id).unwrap();
    }
    for dir in &dirs {
        wait_for_status(dir, "the moves are recorded", |status| {
            column(&status["members"], "cluster_address") == json!(new)
        })
        .await;
    }
    // This returns once Raft's membership has the address too.
    run_json(&dirs[0], &["node", "move", "3", &new[2]]).await;

    // With a remaining override, no leader would reach node 3 there.
    realm.kill(3).await;
    edit_address(&dirs[2], &new[2], old[2].as_str().unwrap());
    realm.cluster.launch(3).unwrap();
    wait_for_status(&dirs[2], "node 3 follows again", |status| {
        status["quorum"] == true
            && column(&status["members"], "cluster_address") == json!([new[0], new[1], old[2]])
    })
    .await;
}
