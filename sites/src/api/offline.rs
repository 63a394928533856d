//! `/api/v1/offline` and `/api/v1/computers`: the realm's keys for offline reset, and the computers that use them.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::{PathParam, RawBody};
use super::types::{ComputersResponse, OfflineKeyResponse};
use super::warnings::warning_headers;
use axum::extract::State;
use axum::{Extension, Json};
use http::{HeaderMap, StatusCode};
use passquorum_domain::directory::ComputerName;
use passquorum_sites_engine::offline::management;
use passquorum_sites_engine::offline::management::OfflineStatus;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RevokeComputerRequest {
    name: ComputerName,
    revoked: bool,
}

pub(super) async fn get_status(State(ports): State<ApiState>) -> Result<Json<OfflineStatus>, ApiError> {
    Ok(Json(management::read_status(&ports).await?))
}

pub(super) async fn rotate_key(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
) -> Result<(StatusCode, HeaderMap, Json<OfflineKeyResponse>), ApiError> {
    let warnings =
        warning_headers([ports.consensus.local_state().backup_status().offline_rotation_warning()]);
    Ok((
        StatusCode::CREATED,
        warnings,
        Json(OfflineKeyResponse { fingerprint: management::rotate_key(&ports, caller.actor).await? }),
    ))
}

pub(super) async fn retire_key(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(fingerprint): PathParam<String>,
) -> Result<StatusCode, ApiError> {
    if fingerprint.len() != 8 || !fingerprint.bytes().all(|digit| digit.is_ascii_hexdigit()) {
        return Err(ApiError::bad_input("id", "a key's fingerprint has eight hexadecimal digits"));
    }
    management::retire_key(&ports, caller.actor, &fingerprint).await?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) async fn list_computers(
    State(ports): State<ApiState>,
) -> Result<Json<ComputersResponse>, ApiError> {
    Ok(Json(ComputersResponse { computers: management::list_computers(&ports).await? }))
}

pub(super) async fn set_revoked(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<StatusCode, ApiError> {
    let RevokeComputerRequest { name, revoked } = body.json()?;
    management::set_revoked(&ports, caller.actor, &name, revoked).await?;
    Ok(StatusCode::NO_CONTENT)
}
