//! Admits a new node. The join token in the body is its credential, so the route needs no API token.

use super::ApiState;
use super::problem::ApiError;
use super::request::RawBody;
use axum::Json;
use axum::extract::State;
use http::HeaderMap;
use passquorum_domain::ports::{JoinGrant, JoinRequest, SUPPORTED_LEVEL_HEADER};
use passquorum_domain::types::feature_level::FeatureLevel;

/// `POST /api/v1/join`.
pub(super) async fn admit_node(
    State(ports): State<ApiState>,
    headers: HeaderMap,
    body: RawBody,
) -> Result<Json<JoinGrant>, ApiError> {
    let request: JoinRequest = body.secret_json()?;
    Ok(Json(ports.admission.admit(request, supported_level(&headers)?).await?))
}

/// The highest feature level that the new node supports. A node without this header is too old for any realm.
fn supported_level(headers: &HeaderMap) -> Result<FeatureLevel, ApiError> {
    let Some(value) = headers.get(SUPPORTED_LEVEL_HEADER) else { return Ok(FeatureLevel::default()) };
    let level = value.to_str().ok().and_then(|text| text.parse().ok());
    level.ok_or_else(|| ApiError::bad_input(SUPPORTED_LEVEL_HEADER, "use one number"))
}
