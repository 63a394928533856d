//! The route of the local socket for `realm accept-rollback`. The API has none: after a rollback, revoked tokens are valid.

use axum::extract::State;
use axum::routing::post;
use axum::{Json, Router};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites::Ports;
use passquorum_sites_engine::configuration::legacy::{LegacyError, rebuild_mirror};
use passquorum_sites_engine::error::AppError;
use serde::{Deserialize, Serialize};

pub(crate) const ROUTE_PATH: &str = "/local/rollback/accept";

#[derive(Deserialize)]
struct AcceptRequest {
    keep_api_tokens: bool,
}

/// The codes and tokens are void.
#[derive(Serialize, Deserialize)]
pub(crate) struct AcceptOutcome {
    /// Why the mirror was not rebuilt.
    pub(crate) mirror_error: Option<String>,
}

/// The route has no guard: merge it into the router of the local socket only.
pub(crate) fn router(ports: Ports) -> Router {
    Router::new().route(ROUTE_PATH, post(handle_accept)).with_state(ports)
}

async fn handle_accept(
    State(ports): State<Ports>,
    Json(request): Json<AcceptRequest>,
) -> Json<Result<AcceptOutcome, ErrorCode>> {
    Json(accept(&ports, request.keep_api_tokens).await.map_err(|error| error.code))
}

async fn accept(ports: &Ports, keep_api_tokens: bool) -> Result<AcceptOutcome, AppError> {
    let node = ports.consensus.node_id();
    if ports.consensus.local_state().instance(node).is_none_or(|instance| instance.role != NodeRole::Voter) {
        return Err(AppError::new(ErrorCode::NotThisNode));
    }
    // Voters that wait for this choice read nothing before it.
    ports.commit(Actor::LocalOperator(node), Action::VoidAfterRollback { keep_api_tokens }).await?;
    let rebuilt = match rebuild_mirror(ports, Actor::LocalOperator(node), None).await? {
        Err(LegacyError::NotMirrored) => Ok(()),
        result => result,
    };
    Ok(AcceptOutcome { mirror_error: rebuilt.err().map(|error| error.to_string()) })
}
