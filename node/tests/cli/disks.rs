//! How a real node reacts to a disk that is old or damaged.

use crate::program::run;
use crate::realm::{Realm, until};
use passquorum_node::realm::position_mark::PositionMark;
use reqwest::Method;
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::Command;

fn copy(from: &Path, to: &Path) {
    assert!(Command::new("cp").arg("-a").arg(from).arg(to).status().unwrap().success());
}

#[tokio::test]
async fn an_old_copy_of_a_data_directory_is_refused_and_the_realm_goes_on() {
    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().join("d");
    let mut realm = Realm::start(&dir).await;
    let data = PathBuf::from(realm.data_dir(2));
    let old = folder.path().join("old");
    realm.put(1, "before", "1").await;
    realm.kill(2).await;
    copy(&data, &old);
    realm.restart(2).await;
    realm.put(1, "while-it-ran", "1").await;
    realm.kill(2).await;
    std::fs::rename(&data, folder.path().join("newest")).unwrap();
    copy(&old, &data);

    for _ in 0..2 {
        let refused = realm.run_until_exit(2);
        assert_eq!(refused.code, 1, "{}", refused.err);
        assert!(refused.err.contains("PQ-OLD-DISK"), "{}", refused.err);
    }
    realm.put(3, "after", "1").await;
    assert_eq!(realm.get(1, "while-it-ran").await, "1");
    let (_, metrics) = realm.request(Method::GET, 1, "/metrics", "").await;
    assert!(metrics.contains("pq_clock_fit 1"), "{metrics}");
    assert_eq!(realm.stop().await, 0);
}

#[tokio::test]
async fn damage_of_any_stored_file_is_named_at_start_and_nothing_is_served() {
    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().join("d");
    let mut realm = Realm::start(&dir).await;
    for number in 0..30 {
        realm.put(1, &format!("label-{number}"), &"x".repeat(3000)).await;
    }
    realm.kill(2).await;
    let data = PathBuf::from(realm.data_dir(2));
    let good = folder.path().join("good");
    copy(&data, &good);
    for (file, code) in [
        ("store/log/0000000001.segment", "PQ-CORRUPT"),
        ("store/log/mark", "PQ-CORRUPT"),
        ("store/FORMAT", "PQ-CORRUPT"),
        ("keys/node.key", "keys"),
        ("keys/wrap.key", "PQ-CORRUPT"),
        ("node.toml", "node.toml"),
    ] {
        let path = data.join(file);
        let mut bytes = std::fs::read(&path).unwrap();
        let at = bytes.len() / 3;
        bytes[at] ^= 0x10;
        std::fs::write(&path, &bytes).unwrap();
        let ran = realm.run_until_exit(2);
        assert_eq!(ran.code, 1, "{file}: {}", ran.err);
        assert!(ran.err.contains(code), "{file}: {}", ran.err);
        assert!(!ran.err.contains("panicked"), "{file}: {}", ran.err);
        // Only this file goes back: if the node has taken part for a moment, the whole copy is an old disk.
        std::fs::copy(good.join(file), &path).unwrap();
    }
    realm.restart(2).await;
    assert_eq!(realm.get(2, "label-29").await.len(), 3000);
    assert_eq!(realm.stop().await, 0);
}

/// The highest log index among the positions in the demo's directory.
fn written_index(directory: &Path) -> Option<u64> {
    let text = std::fs::read_to_string(directory).unwrap();
    let marks = text.split('"').filter_map(|key| PositionMark::parse(key.strip_prefix("mark ")?));
    marks.map(|mark| mark.position.id.index).max()
}

async fn revert_all_voters(count: u64) {
    let folder = tempfile::tempdir().unwrap();
    let mut realm = Realm::start_with(&folder.path().join("d"), &["--nodes", &count.to_string()]).await;
    let dirs: Vec<_> = (1..=count).map(|id| PathBuf::from(realm.data_dir(id))).collect();
    let directory = dirs[0].with_file_name("directory.json");
    let at = |id: u64, line: &str| {
        let dir = dirs[usize::try_from(id).unwrap() - 1].to_str().unwrap();
        run(&line.split(' ').chain(["--dir", dir]).collect::<Vec<_>>())
    };
    let restart_all = async |realm: &mut Realm, change_disk: fn(&Path)| {
        for id in 1..=count {
            realm.kill(id).await;
        }
        dirs.iter().for_each(|dir| change_disk(dir));
        (1..=count).for_each(|id| realm.cluster.launch(id).unwrap());
    };
    let await_stop = async |realm: &Realm| {
        for id in 1..=count {
            let is_stopped = || at(id, "token list").err.contains("PQ-ROLLED-BACK");
            until("the voter is stopped", || async { is_stopped().then_some(()) }).await;
            let (_, refusal) = realm.request(Method::GET, id, "/api/v1/config", "").await;
            assert!(refusal.contains("PQ-ROLLED-BACK"), "{refusal}");
        }
    };

    assert_eq!(at(1, "token create --api --name stolen --scope read").code, 0);
    restart_all(&mut realm, |dir| copy(dir, &dir.with_extension("old"))).await;
    until("the realm serves", || async { (at(1, "status --ready").code == 0).then_some(()) }).await;
    realm.put(1, "lost", "1").await;
    let status: Value = serde_json::from_str(&at(1, "status --json").out).unwrap();
    let before =
        status["members"].as_array().unwrap().iter().filter_map(|node| node["applied"].as_u64()).max();
    assert_eq!(at(1, "token revoke stolen").code, 0);
    until("the position is written", || async { (written_index(&directory) > before).then_some(()) }).await;

    restart_all(&mut realm, |dir| {
        std::fs::remove_dir_all(dir).unwrap();
        std::fs::rename(dir.with_extension("old"), dir).unwrap();
    })
    .await;
    await_stop(&realm).await;
    let with_position = std::fs::read_to_string(&directory).unwrap();
    let replace_directory = |text: &str| {
        std::fs::write(directory.with_extension("edited"), text).unwrap();
        std::fs::rename(directory.with_extension("edited"), &directory).unwrap();
    };
    replace_directory(&with_position.replace("passquorum-position:", "other:"));
    restart_all(&mut realm, |_| {}).await;
    await_stop(&realm).await;
    assert_ne!(at(count, "status --check").code, 0);

    assert_eq!(at(count, "realm accept-rollback").code, 64);
    until("the rollback is accepted", || async {
        (at(count, "realm accept-rollback --yes").code == 0).then_some(())
    })
    .await;
    assert_eq!(realm.request(Method::GET, count, "/api/v1/config", "").await.0, 401);
    for id in 1..=count {
        realm.kill(id).await;
    }
    replace_directory(&with_position);
    (1..=count).for_each(|id| realm.cluster.launch(id).unwrap());
    let old = with_position.split('"').rfind(|key| key.contains("passquorum-position:")).unwrap();
    until("the position that came back is replaced", || async {
        (!std::fs::read_to_string(&directory).unwrap().contains(old)).then_some(())
    })
    .await;
    until("the realm serves", || async { (at(1, "status --ready").code == 0).then_some(()) }).await;
    assert_eq!(realm.stop().await, 0);
}

#[tokio::test]
async fn a_single_node_that_was_reverted_waits_until_the_rollback_is_accepted() {
    revert_all_voters(1).await;
}

#[tokio::test]
async fn three_voters_that_were_reverted_wait_until_the_rollback_is_accepted() {
    revert_all_voters(3).await;
}
