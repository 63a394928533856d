//! What tokens and sessions get at a node that lags or has lost the leader.

use super::Api;
use crate::browser::Browser;
use crate::fakes::{Quorum, World};
use crate::staff::{location, look, sign_in};
use http::StatusCode;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::ApiTokenId;
use std::time::Duration;
use uuid::Uuid;

#[tokio::test(start_paused = true)]
async fn a_token_gets_only_the_cluster_after_five_seconds_without_a_quorum() {
    const CONFIG: &str = "/api/v1/config?consistency=local";
    let api = Api::new();
    api.call("GET", CONFIG, &[], "").await;
    tokio::task::yield_now().await;
    api.fail(Quorum::Lost);
    assert_eq!(api.call("GET", CONFIG, &[], "").await.status, StatusCode::OK, "the leader is not asked");
    tokio::time::advance(Duration::from_secs(5)).await;
    for path in [CONFIG, "/api/v1/reports", "/api/v1/scripts/runs"] {
        api.call("GET", path, &[], "").await.problem(503, "PQ-NO-QUORUM");
    }
    for path in ["/api/v1/status", "/api/v1/nodes?consistency=local"] {
        assert_eq!(api.call("GET", path, &[], "").await.status, StatusCode::OK, "{path}");
    }
}

#[tokio::test]
async fn a_revoked_token_writes_no_label_at_a_lagging_node() {
    let api = Api::new();
    api.consensus.fall_behind();
    api.consensus.apply(Action::RevokeApiToken(ApiTokenId(Uuid::from_u128(1)))).unwrap();
    api.call("PUT", "/api/v1/labels/k", &[], "x").await.problem(401, "PQ-UNAUTHENTICATED");
}

#[tokio::test]
async fn an_ended_session_reads_nothing_at_a_stale_node() {
    for (site, name, path) in [("admin", "root", "/admin/audit"), ("helpdesk", "hilda", "/helpdesk/")] {
        let world = World::new();
        let mut browser = Browser::new(world.node("n1"));
        sign_in(&mut browser, site, name, &world.directory.user(name).password).await;
        browser.get(path).await;
        let mut copy = browser.clone();
        world.consensus.fall_behind();
        browser.submit(&format!("/{site}/sign-out"), &[]).await;
        world.consensus.set_quorum(Quorum::Lost);
        assert_eq!(look(&mut copy, path).await.status, StatusCode::SERVICE_UNAVAILABLE, "{site}");
        world.consensus.set_quorum(Quorum::Whole);
        assert_eq!(location(&look(&mut copy, path).await), format!("/{site}/sign-in"));
    }
}
