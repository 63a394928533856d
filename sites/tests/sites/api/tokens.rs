//! The register of tokens over the API: the list, the last use, and revocation.

use super::Api;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::token::{JoinToken, TokenRecord};
use passquorum_domain::state::{CellKey, RealmState};
use passquorum_domain::types::ids::{ApiTokenId, JoinTokenId, KeyedHash};
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_sites_engine::tokens::revocation::find_descendants;
use serde_json::Value;
use std::collections::BTreeSet;
use uuid::Uuid;

const OWN: ApiTokenId = ApiTokenId(Uuid::from_u128(1));

impl Api {
    /// When this test's token was last used. Lets the background tasks of its requests finish first.
    async fn last_used(&self) -> Option<Timestamp> {
        for _ in 0..100 {
            tokio::task::yield_now().await;
        }
        self.consensus.state().api_token_record(OWN).and_then(|record| record.last_used)
    }
}

#[tokio::test]
async fn a_use_is_noted_beside_the_request_and_every_ten_minutes_at_most() {
    let api = Api::new();
    assert_eq!(api.last_used().await, None);
    api.call("GET", "/api/v1/status", &[], "").await;
    let first = api.last_used().await;
    assert!(first.is_some());
    api.world.clock.forward(TokenRecord::USE_RECORD_INTERVAL);
    api.call("GET", "/api/v1/status", &[], "").await;
    let second = api.last_used().await;
    assert!(second > first);
    api.world.clock.forward(Span::minutes(9));
    api.call("GET", "/api/v1/status", &[], "").await;
    assert_eq!(api.last_used().await, second);
    let listed = api.call("GET", "/api/v1/api-tokens", &[], "").await.json();
    assert_eq!((&listed[0]["name"], &listed[0]["last_used_at"]), (&"test".into(), &second.unwrap().0.into()));
    assert_eq!((&listed[0]["made_by"], &listed[0]["expires_at"]), (&"the realm".into(), &Value::Null));
    assert!(!listed.to_string().contains("secret"), "{listed}");
}

#[tokio::test]
async fn the_audit_page_names_a_token() {
    let api = Api::new();
    let html = crate::staff::administrator(&api.world).await.get("/admin/audit").await.html;
    assert!(html.contains("API token test created</td>\n<td>The service<"), "{html}");
}

#[tokio::test]
async fn a_join_token_is_revoked_until_a_node_has_used_it() {
    let api = Api::new();
    let expires_at = api.consensus.state().totals().latest.plus(Span::hours(1));
    let id = JoinTokenId(Uuid::from_u128(5));
    let token =
        JoinToken { id, secret: KeyedHash([5; 32]), role: NodeRole::Voter, expires_at, used_by: None };
    api.consensus.apply(Action::CreateJoinToken(token)).unwrap();
    let listed = api.call("GET", "/api/v1/join-tokens", &[], "").await.json();
    assert_eq!((&listed[0]["role"], &listed[0]["used_by"]), (&"voter".into(), &Value::Null));
    let path = format!("/api/v1/join-tokens/{id}");
    assert_eq!(api.call("DELETE", &path, &[], "").await.status, 204);
    api.call("DELETE", &path, &[], "").await.problem(404, "PQ-NOT-FOUND");
    assert_eq!(api.consensus.state().join_tokens().count(), 0);
}

#[tokio::test]
async fn descendants_are_found_after_the_audit_window_has_moved_on() {
    let api = Api::new();
    crate::staff::tokens::make_chain(&api.world).await;
    let id = |number| ApiTokenId(Uuid::from_u128(number));
    api.consensus.apply(Action::RevokeApiToken(id(13))).unwrap();
    let state = api.consensus.state();
    let mut forgetful = RealmState::default();
    for key in state.cell_keys().filter(|key| !matches!(key, CellKey::Audit(_))) {
        forgetful.restore_cell(key.clone(), state.cell(&key).unwrap()).unwrap();
    }
    let found = find_descendants(&forgetful, id(12).0, &mut BTreeSet::new());
    assert_eq!(Vec::from_iter(found.iter().map(|token| token.id)), [id(14).0]);
}

#[tokio::test]
async fn descendants_are_found_through_a_revoked_token_and_end_only_on_request() {
    let api = Api::new();
    crate::staff::tokens::make_chain(&api.world).await;
    let path = |number| format!("/api/v1/api-tokens/{}/revoke", Uuid::from_u128(number));
    for (number, body, survives) in [(13, "{}", true), (12, r#"{"with_descendants":true}"#, false)] {
        let response = api.call("POST", &path(number), &[], body).await.json();
        assert_eq!(response["descendants"][0]["name"], "link 14");
        assert_eq!(api.consensus.state().api_token(ApiTokenId(Uuid::from_u128(14))).is_some(), survives);
        api.call("POST", &path(number), &[], body).await.problem(404, "PQ-NOT-FOUND");
    }
}
