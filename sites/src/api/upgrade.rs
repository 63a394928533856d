//! Finishes an upgrade: shows which feature level each node supports, and raises that of the realm.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::RawBody;
use axum::extract::State;
use axum::{Extension, Json};
use passquorum_domain::ports::UpgradeStatus;
use passquorum_sites_engine::configuration::finalise::{
    FinaliseError, FinaliseRequest, FinaliseResponse, finalise,
};
use passquorum_sites_engine::error::AppError;

/// `GET /api/v1/upgrade`. It asks every node.
pub(super) async fn get_status(State(ports): State<ApiState>) -> Result<Json<UpgradeStatus>, ApiError> {
    Ok(Json(ports.upgrades.upgrade_status().await?))
}

/// `POST /api/v1/upgrade/finalise`. The body may be empty.
pub(super) async fn finalise_upgrade(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Json<FinaliseResponse>, ApiError> {
    let request = if body.0.is_empty() { FinaliseRequest::default() } else { body.json()? };
    tracing::info!(actor = ?caller.actor, dry_run = request.dry_run, "finish the upgrade");
    // It must not end between the raise and the users' allowances because the caller has given up.
    let work = passquorum_spawn::spawn(async move { finalise(&ports, &caller.actor, &request).await });
    match work.await.map_err(AppError::internal)? {
        Ok(response) => Ok(Json(response)),
        Err(FinaliseError::Raise(error)) => Err(error.into()),
        Err(FinaliseError::Failed(error)) => Err(error.into()),
    }
}
