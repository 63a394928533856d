//! The status of the cluster and the realm's notices, as this node sees them. `passquorum status` prints both.

use super::ApiState;
use axum::Json;
use axum::extract::State;
use passquorum_domain::ports::ClusterStatus;
use passquorum_domain::projections::findings::Finding;
use passquorum_domain::projections::zones::ZoneLoss;
use passquorum_sites_engine::configuration::notices;
use serde::Serialize;

#[derive(Serialize)]
pub(super) struct ClusterStatusResponse {
    #[serde(flatten)]
    cluster: ClusterStatus,
    zone_loss: ZoneLoss,
}

/// `GET /api/v1/status`.
pub(super) async fn get_status(State(ports): State<ApiState>) -> Json<ClusterStatusResponse> {
    let cluster = ports.consensus.status();
    Json(ClusterStatusResponse { zone_loss: ZoneLoss::from_members(&cluster.members), cluster })
}

/// `GET /api/v1/notices`.
pub(super) async fn list_notices(State(ports): State<ApiState>) -> Json<Vec<Finding>> {
    Json(notices::list(&ports).await)
}
