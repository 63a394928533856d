//! What a DMZ node offers for its own upkeep. It holds no key, so it cannot check tokens.

use super::auth::ApiCaller;
use super::keys;
use super::monitors::{can_monitor_dmz_node, direct_peer};
use crate::extract::source::LocalOperator;
use crate::routing::post;
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Router};
use http::StatusCode;
use passquorum_domain::ports::Consensus;
use passquorum_domain::state::audit::Actor;
use passquorum_sites_engine::ports::Ports;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Opens the routes to monitors that connect directly. Everyone else gets 404.
pub fn restrict_to_monitors(routes: Router, ports: &Ports) -> Router {
    routes.route_layer(from_fn_with_state(Arc::clone(&ports.consensus), require_monitor))
}

async fn require_monitor(
    State(consensus): State<Arc<dyn Consensus>>,
    request: Request,
    next: Next,
) -> Response {
    let peer = direct_peer(&request);
    if !peer.is_some_and(|peer| can_monitor_dmz_node(&consensus.local_state(), consensus.node_id(), peer)) {
        return StatusCode::NOT_FOUND.into_response();
    }
    next.run(request).await
}

/// The route of `node renew`, which works only on the local socket.
pub fn renewal_router(ports: &Ports) -> Router {
    Router::new()
        .route("/api/v1/certificate/renew", post(renew_certificate))
        .with_state(Arc::new(ports.clone()))
}

async fn renew_certificate(State(ports): State<Arc<Ports>>, _: Extension<LocalOperator>) -> Response {
    let caller =
        ApiCaller { actor: Actor::LocalOperator(ports.consensus.node_id()), scopes: BTreeSet::new() };
    keys::renew_certificate(State(ports), Extension(caller)).await.into_response()
}
