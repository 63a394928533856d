//! Who may ask a node for its status and metrics.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use super::Api;
use axum::Router;
use axum::body::Body;
use axum::routing::get;
use http::Request;
use passquorum_domain::config::{ConfigChange, GeneralSettings};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::token::ApiScope;
use passquorum_domain::types::ids::NodeId;
use passquorum_sites::api::dmz;
use passquorum_sites::{LocalOperator, PeerAddress, ServedSite, SiteSettings, Sites};

fn from(peer: &str) -> Request<Body> {
    let mut request = Request::get("/metrics").body(Body::empty()).unwrap();
    request.extensions_mut().insert(PeerAddress(peer.parse().unwrap()));
    request
}

fn watched() -> Api {
    let mut api = Api::new();
    let mut settings = SiteSettings::new("n1");
    settings.trusted_proxies = vec!["192.0.2.1/32".parse().unwrap()];
    let monitoring = Router::new().route("/metrics", get(|| async { "told" }));
    api.router = Sites::new(api.world.ports(), settings).router_with_monitoring(&ServedSite::ALL, monitoring);
    api
}

#[tokio::test]
async fn the_nodes_own_host_its_operator_and_the_monitors_that_are_named_may_watch() {
    let api = watched();
    for peer in ["127.0.0.1", "::1", "::ffff:127.0.0.1"] {
        assert_eq!(api.send(from(peer)).await.status.as_u16(), 200, "{peer}");
    }
    let mut local = from("203.0.113.9");
    local.extensions_mut().insert(LocalOperator);
    assert_eq!(api.send(local).await.status.as_u16(), 200);
    api.send(from("203.0.113.9")).await.problem(401, "PQ-UNAUTHENTICATED");

    let general = api.consensus.state().config().unwrap().general.clone();
    let monitors = vec!["203.0.113.0/24".parse().unwrap()];
    api.consensus.configure(ConfigChange::SetGeneral(GeneralSettings { monitors, ..general }));
    assert_eq!(api.send(from("203.0.113.9")).await.status.as_u16(), 200);
    api.send(from("203.0.114.9")).await.problem(401, "PQ-UNAUTHENTICATED");
}

#[tokio::test]
async fn a_token_that_may_read_may_watch_and_another_may_not() {
    let api = watched();
    for (id, scope, status) in [(7, ApiScope::Read, 200), (8, ApiScope::Labels, 403)] {
        let token = api.token(id, "monitor", &[scope], None);
        let mut request = from("203.0.113.9");
        request.headers_mut().insert("authorization", token.parse().unwrap());
        assert_eq!(api.send(request).await.status.as_u16(), status, "{scope:?}");
    }
}

#[tokio::test]
async fn a_client_behind_a_proxy_on_this_host_is_not_this_host() {
    let api = watched();
    let mut forwarded = from("192.0.2.1");
    forwarded.headers_mut().insert("x-forwarded-for", "203.0.113.9".parse().unwrap());
    api.send(forwarded).await.problem(401, "PQ-UNAUTHENTICATED");
    let mut word = from("192.0.2.1");
    word.headers_mut().insert("x-forwarded-for", "127.0.0.1".parse().unwrap());
    api.send(word).await.problem(401, "PQ-UNAUTHENTICATED");
    for header in ["x-forwarded-for", "via"] {
        let mut unlisted = from("127.0.0.1");
        unlisted.headers_mut().insert(header, "203.0.113.9".parse().unwrap());
        api.send(unlisted).await.problem(401, "PQ-UNAUTHENTICATED");
    }
    let mut claimed = from("203.0.113.9");
    claimed.headers_mut().insert("x-forwarded-for", "127.0.0.1".parse().unwrap());
    api.send(claimed).await.problem(401, "PQ-UNAUTHENTICATED");
}

#[tokio::test]
async fn a_visitor_without_a_readable_address_is_no_monitor() {
    let api = watched();
    let general = api.consensus.state().config().unwrap().general.clone();
    let monitors = vec!["192.0.2.0/24".parse().unwrap(), "::/64".parse().unwrap()];
    api.consensus.configure(ConfigChange::SetGeneral(GeneralSettings { monitors, ..general }));
    assert_eq!(api.send(from("192.0.2.1")).await.status.as_u16(), 200);
    for header in ["é, 203.0.113.9", "é", "unknown", ""] {
        let mut request = from("192.0.2.1");
        request.headers_mut().insert("x-forwarded-for", header.as_bytes().try_into().unwrap());
        api.send(request).await.problem(401, "PQ-UNAUTHENTICATED");
    }
    // After a header of the PROXY protocol without an address.
    api.send(from("::")).await.problem(401, "PQ-UNAUTHENTICATED");
}

#[tokio::test]
async fn a_dmz_node_admits_only_monitors_that_connect_directly() {
    let mut api = Api::new();
    let metrics = Router::new().route("/metrics", get(|| async { "told" }));
    api.router = dmz::restrict_to_monitors(metrics, &api.world.ports());
    let general = api.consensus.state().config().unwrap().general.clone();
    let monitors = vec!["203.0.113.0/24".parse().unwrap()];
    api.consensus.configure(ConfigChange::SetGeneral(GeneralSettings { monitors, ..general }));
    for (peer, status) in [("127.0.0.1", 200), ("203.0.113.9", 200), ("198.51.100.9", 404)] {
        assert_eq!(api.send(from(peer)).await.status.as_u16(), status, "{peer}");
        let mut proxied = from(peer);
        proxied.headers_mut().insert("x-forwarded-for", "203.0.113.9".parse().unwrap());
        assert_eq!(api.send(proxied).await.status.as_u16(), 404, "{peer}");
    }
}

#[tokio::test]
async fn a_dmz_node_on_a_network_does_not_admit_its_own_host() {
    let mut api = Api::new();
    let metrics = Router::new().route("/metrics", get(|| async { "told" }));
    api.router = dmz::restrict_to_monitors(metrics, &api.world.ports());
    api.consensus.apply(Action::MoveNode(NodeId(1), "192.0.2.4:7400".parse().unwrap())).unwrap();
    for peer in ["127.0.0.1", "::1", "192.0.2.4"] {
        assert_eq!(api.send(from(peer)).await.status.as_u16(), 404, "{peer}");
    }
}
