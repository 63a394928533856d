//! The release before runs on a store that this release has recovered, and writes its epoch mark.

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
