//! Finishes an upgrade: shows which feature level each node supports, and raises that of the realm.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use axum::extract::State;
use axum::{Extension, Json};
use passquorum_domain::ports::UpgradeStatus;
use passquorum_domain::types::feature_level::FeatureLevel;
use serde::Serialize;

/// `GET /api/v1/upgrade`. It asks every node.
pub(super) async fn get_status(State(ports): State<ApiState>) -> Result<Json<UpgradeStatus>, ApiError> {
    Ok(Json(ports.upgrades.upgrade_status().await?))
}

#[derive(Serialize)]
pub(super) struct FinaliseResponse {
    level: FeatureLevel,
}

/// `POST /api/v1/upgrade/finalise`.
pub(super) async fn finalise_upgrade(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
) -> Result<Json<FinaliseResponse>, ApiError> {
    tracing::info!(actor = ?caller.actor, "finish the upgrade");
    let level = ports.upgrades.finalise_upgrade(caller.actor).await?;
    Ok(Json(FinaliseResponse { level }))
}
