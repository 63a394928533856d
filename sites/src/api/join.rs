//! Admits a new node. The join token in the body is its credential, so the route needs no API token.

use super::ApiState;
use super::problem::ApiError;
use super::request::RawBody;
use axum::Json;
use axum::extract::State;
use http::HeaderMap;
use passquorum_domain::ports::{JoinGrant, JoinRequest, STORAGE_ENGINE_HEADER, SUPPORTED_LEVEL_HEADER};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::storage_engine::StorageEngine;

/// `POST /api/v1/join`.
pub(super) async fn admit_node(
    State(ports): State<ApiState>,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Json<JoinGrant>, ApiError> {
    let request: JoinRequest = body.secret_json()?;
    if let Some(name) = headers.get(STORAGE_ENGINE_HEADER) {
        let bad_header = |message: String| ApiError::bad_input(STORAGE_ENGINE_HEADER, message);
        let engine = name.to_str().unwrap_or_default().parse::<StorageEngine>();
        let engine = engine.map_err(|error| bad_header(error.to_string()))?;
        engine.check(ports.consensus.status().level).map_err(|error| bad_header(error.to_string()))?;
    }
    Ok(Json(ports.admission.admit(request, supported_level(&headers)?).await?))
}

/// The highest feature level that the new node supports. A node without this header is too old for any realm.
fn supported_level(headers: &HeaderMap) -> Result<FeatureLevel, ApiError> {
    let Some(value) = headers.get(SUPPORTED_LEVEL_HEADER) else { return Ok(FeatureLevel::START) };
    let level = value.to_str().ok().and_then(|text| text.parse().ok());
    level.ok_or_else(|| ApiError::bad_input(SUPPORTED_LEVEL_HEADER, "use one number"))
}
