//! One password reset on three real nodes, during which the leader is killed.
#![allow(clippy::unwrap_used, clippy::panic, clippy::indexing_slicing, reason = "a test fails by a panic")]
#![expect(dead_code, reason = "the other suites use the rest of the shared modules")]

#[path = "../shared/joined.rs"]
mod joined;
#[path = "../shared/program.rs"]
mod program;
#[path = "../shared/realm.rs"]
mod realm;
#[path = "../shared/visitor.rs"]
mod visitor;

use realm::{Realm, until};
use reqwest::Method;
use serde_json::Value;
use std::path::Path;
use visitor::Visitor;

const NEW_PASSWORD: &str = "Failover-Passw0rd-31";

async fn find_leader(realm: &Realm, id: u64) -> Option<u64> {
    let (_, status) = realm.request(Method::GET, id, "/status", "").await;
    serde_json::from_str::<Value>(&status).unwrap()["leader"].as_u64()
}

#[tokio::test]
async fn a_reset_continues_on_another_node_after_the_leader_is_killed() {
    let folder = tempfile::tempdir().unwrap();
    let mut realm = Realm::start(&folder.path().join("realm")).await;
    let alice = realm.line["accounts"][0].clone();
    let leader = until("a leader is elected", || find_leader(&realm, 1)).await;
    let follower = leader % 3 + 1;

    let mut visitor = Visitor::new(&realm.node(leader).health, Path::new(&realm.data_dir(leader)));
    assert_eq!(visitor.start("forgot-password", "alice").await, 200, "{}", visitor.page());
    assert_eq!(visitor.answer_questions(&alice).await, 200, "{}", visitor.page());

    realm.kill(leader).await;
    until("another node leads", || async { find_leader(&realm, follower).await.filter(|id| *id != leader) })
        .await;
    visitor.site = realm.node(follower).health.clone();
    visitor.step(&[("new", NEW_PASSWORD), ("confirm", NEW_PASSWORD)]).await;
    assert!(visitor.page().contains("Your password has been changed"), "{}", visitor.page());

    realm.restart(leader).await;
    visitor.site = realm.node(leader).health.clone();
    for (password, status) in [(alice["password"].as_str().unwrap(), 422), (NEW_PASSWORD, 200)] {
        assert_eq!(visitor.start("manage-profile", "alice").await, 200, "{}", visitor.page());
        assert_eq!(visitor.step(&[("password", password)]).await, status, "{}", visitor.page());
    }
    assert_eq!(realm.stop().await, 0);
}
