//! How a real node reacts to a disk that is old or damaged.

use crate::program::run;
use crate::realm::{Realm, until};
use reqwest::Method;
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

#[tokio::test]
async fn a_rollback_of_all_voters_is_reported_until_it_is_accepted() {
    let folder = tempfile::tempdir().unwrap();
    let mut realm = Realm::start_with(&folder.path().join("d"), &["--nodes", "1"]).await;
    let dir = realm.data_dir(1);
    let status_has = |text: &str| run(&["status", "--dir", &dir]).out.contains(text);
    let old = folder.path().join("old");
    realm.kill(1).await;
    copy(Path::new(&dir), &old);
    realm.restart(1).await;
    for number in 0..30 {
        realm.put(1, "lost", &number.to_string()).await;
    }
    realm.kill(1).await;
    realm.restart(1).await;
    until("the mirror is written", || async { status_has("mirror current").then_some(()) }).await;
    realm.kill(1).await;
    std::fs::remove_dir_all(&dir).unwrap();
    copy(&old, Path::new(&dir));
    // By the third start the leader has overwritten the fence.
    for _ in 0..3 {
        realm.restart(1).await;
        until("the rollback is named", || async { status_has("[rolled-back]").then_some(()) }).await;
        realm.kill(1).await;
    }
    realm.restart(1).await;
    until("it is still named", || async { status_has("[rolled-back]").then_some(()) }).await;

    assert_eq!(run(&["realm", "accept-rollback", "--dir", &dir]).code, 64);
    let accepted = run(&["realm", "accept-rollback", "--yes", "--dir", &dir]);
    assert_eq!(accepted.code, 0, "{}", accepted.err);
    assert_eq!(realm.request(Method::GET, 1, "/api/v1/config", "").await.0, 401);
    until("the finding ends", || async {
        (status_has("mirror current") && !status_has("[rolled-back]")).then_some(())
    })
    .await;
    assert_eq!(realm.stop().await, 0);
}
