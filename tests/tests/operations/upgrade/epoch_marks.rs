//! The release before runs on a store that this release has recovered, and writes its epoch mark. It leaves the position
//! of the log alone.

use super::Site;
use crate::{LIMIT, TURN};
use passquorum_tests::rig::cluster::PREVIOUS_LEVEL;
use passquorum_tests::wait;

fn has_mark(site: &Site) -> bool {
    let directory = std::fs::read_to_string(site.folder.path().join("demo/directory.json")).unwrap();
    directory.contains("passquorum-epoch:")
}

#[tokio::test]
async fn the_release_before_writes_the_mark_of_a_recovery_by_this_one() {
    let _guard = TURN.lock().await;
    let mut site = Site::of_the_release_before().await;
    for id in 1..=3 {
        site.realm.terminate(id).await.unwrap();
    }
    site.run_cli(&site.new, 1, &["realm", "recover", "--yes-i-accept-data-loss"]).await.unwrap();
    assert!(!has_mark(&site));
    site.realm.restart(1).await.unwrap();
    wait::until("the mark is written", LIMIT, || async { has_mark(&site).then_some(()) }).await.unwrap();
    assert_eq!(site.json(1, &["status", "--json"]).await["level"], PREVIOUS_LEVEL);
    site.realm.stop().await.unwrap();
}

#[tokio::test]
async fn the_release_before_serves_beside_the_position_of_this_one() {
    let _guard = TURN.lock().await;
    let mut site = Site::of_the_release_before().await;
    let (old, new) = (site.old.clone(), site.new.clone());
    let directory = site.folder.path().join("demo/directory.json");
    let has_position = || std::fs::read_to_string(&directory).unwrap().contains("passquorum-position:");
    site.change(1, &new).await;
    if site.leader().await != 1 {
        site.run_cli(&new, 1, &["node", "transfer-leader", "--to", "1"]).await.unwrap();
    }
    wait::until("the position is written", LIMIT, || async { has_position().then_some(()) }).await.unwrap();
    // A node reads the marks when it starts.
    for (id, program) in [(2, &old), (1, &old), (1, &new)] {
        site.change(id, program).await;
        site.run_cli(program, id, &["token", "create", "--role", "voter"]).await.unwrap();
    }
    assert!(has_position());
    site.realm.stop().await.unwrap();
}
