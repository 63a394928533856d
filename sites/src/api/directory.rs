//! Shows and cleans up the objects that the realm keeps in the directory for legacy clients.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::RawBody;
use axum::extract::State;
use axum::{Extension, Json};
use http::StatusCode;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::Consistency;
use passquorum_sites_engine::configuration::legacy::{self, MirrorReport, PointListing};
use serde::Deserialize;

/// `GET /api/v1/directory/points`.
pub(super) async fn list_points(State(ports): State<ApiState>) -> Result<Json<PointListing>, ApiError> {
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    Ok(Json(legacy::list_points(&ports, &state).await))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DnParam {
    dn: DistinguishedName,
}

/// `POST /api/v1/directory/points/remove`, with `{"dn": "CN=…"}`.
pub(super) async fn remove_point(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<StatusCode, ApiError> {
    let DnParam { dn } = body.json()?;
    legacy::remove_point(&ports, caller.actor, None, &dn).await??;
    Ok(StatusCode::NO_CONTENT)
}

/// `GET /api/v1/directory/mirror`.
pub(super) async fn get_mirror(State(ports): State<ApiState>) -> Result<Json<MirrorReport>, ApiError> {
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    Ok(Json(legacy::check_mirror(&ports, &state).await))
}

/// `POST /api/v1/directory/mirror/rebuild`.
pub(super) async fn rebuild_mirror(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
) -> Result<StatusCode, ApiError> {
    legacy::rebuild_mirror(&ports, caller.actor, None).await??;
    Ok(StatusCode::NO_CONTENT)
}
