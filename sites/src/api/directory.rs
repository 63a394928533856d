//! Shows and cleans up the objects that the realm keeps in the directory for legacy clients.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::{RawBody, commit_with_detail};
use axum::extract::State;
use axum::{Extension, Json};
use http::StatusCode;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::Consistency;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::command::Action;
use passquorum_sites_engine::configuration::legacy::{
    self, MirrorRebuild, MirrorReport, PointListing, PointRemoval,
};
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
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let removal = PointRemoval::find(&ports, &state, &dn).await?;
    let detail = ports.seal_detail(&removal.audit_note())?;
    let action = Action::Record { event: AuditEvent::PointRemoved, subject: None };
    commit_with_detail(&ports, caller.actor, action, Some(detail)).await?;
    removal.execute().await?;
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
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let rebuild = MirrorRebuild::find(&ports, &state).await?;
    let action = Action::Record { event: AuditEvent::MirrorRebuilt, subject: None };
    commit_with_detail(&ports, caller.actor, action, None).await?;
    rebuild.execute().await?;
    Ok(StatusCode::NO_CONTENT)
}
