//! The realm's data key and CA, and the certificate of the node that gets the request.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::{PathParam, RawBody, ReadConsistency};
use super::types::{KeysResponse, RenewCertificateResponse, RotateKeyResponse};
use super::warnings::warning_headers;
use axum::extract::State;
use axum::{Extension, Json};
use http::{HeaderMap, StatusCode};
use passquorum_domain::ports::{CaRequest, CompanyCa};
use passquorum_domain::state::outcome::Rejection;
use serde::Deserialize;

/// `GET /api/v1/keys`.
pub(super) async fn list_keys(
    State(ports): State<ApiState>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Json<KeysResponse>, ApiError> {
    let state = ports.consensus.read(consistency).await?;
    let keys = state.keys().cloned().ok_or(Rejection::NoRealm)?;
    Ok(Json(KeysResponse { keys, uses: state.key_use_counts(), ca: state.ca_status() }))
}

/// `POST /api/v1/keys/rotate`.
pub(super) async fn rotate_key(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
) -> Result<(StatusCode, HeaderMap, Json<RotateKeyResponse>), ApiError> {
    let warnings = warning_headers([ports.consensus.local_state().backup_status().rotation_warning()]);
    tracing::info!(actor = ?caller.actor, "rotate the data key");
    let generation = ports.key_admin.rotate(caller.actor).await?;
    Ok((StatusCode::ACCEPTED, warnings, Json(RotateKeyResponse { generation })))
}

#[derive(Deserialize)]
#[serde(tag = "action", rename_all = "kebab-case", deny_unknown_fields)]
enum RotateCaRequest {
    Begin {
        authority: Option<AuthorityPem>,
        #[serde(default)]
        stolen: bool,
    },
    // Without braces, serde would ignore other fields.
    Continue {},
    Cancel {},
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct AuthorityPem {
    certificate: String,
    key: String,
}

/// `POST /api/v1/keys/ca`.
pub(super) async fn rotate_ca(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<StatusCode, ApiError> {
    let request: RotateCaRequest = body.secret_json()?;
    let request = match request {
        RotateCaRequest::Begin { authority, stolen } => CaRequest::Begin {
            ca: authority.map(|pem| CompanyCa { certificate: pem.certificate, key: pem.key.into() }),
            is_stolen: stolen,
        },
        RotateCaRequest::Continue {} => CaRequest::Continue,
        RotateCaRequest::Cancel {} => CaRequest::Cancel,
    };
    ports.key_admin.rotate_ca(request, caller.actor).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// `DELETE /api/v1/keys/{generation}`.
pub(super) async fn retire_key(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(generation): PathParam<u32>,
) -> Result<(StatusCode, HeaderMap), ApiError> {
    let warnings = warning_headers(ports.consensus.local_state().backup_status().missing_key_warning());
    tracing::info!(actor = ?caller.actor, generation, "retire a data key");
    ports.key_admin.retire(generation, caller.actor).await?;
    Ok((StatusCode::NO_CONTENT, warnings))
}

/// `POST /api/v1/certificate/renew`: renews the certificate of the node that gets the request.
pub(super) async fn renew_certificate(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
) -> Result<Json<RenewCertificateResponse>, ApiError> {
    tracing::info!(actor = ?caller.actor, "renew the node's certificate");
    let ends_at = ports.key_admin.renew_certificate(caller.actor).await?;
    Ok(Json(RenewCertificateResponse { ends_at }))
}
