//! Admits a new node. The join token in the body is its credential, so the route needs no API token.

use super::Shared;
use super::problem::ApiProblem;
use super::request::Body;
use axum::Json;
use axum::extract::State;
use http::HeaderMap;
use passquorum_domain::ports::{JoinGrant, JoinRequest, STORAGE_ENGINE, SUPPORTED_LEVEL};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::storage_engine::StorageEngine;

/// `POST /api/v1/join`.
pub(super) async fn join(
    State(ports): State<Shared>,
    headers: HeaderMap,
    body: Body,
) -> Result<Json<JoinGrant>, ApiProblem> {
    let request: JoinRequest = body.secret_json()?;
    if let Some(name) = headers.get(STORAGE_ENGINE) {
        let refused = |why: String| ApiProblem::bad_input(STORAGE_ENGINE, why);
        let engine = name.to_str().unwrap_or_default().parse::<StorageEngine>();
        let engine = engine.map_err(|error| refused(error.to_string()))?;
        engine.check(ports.consensus.status().level).map_err(|error| refused(error.to_string()))?;
    }
    Ok(Json(ports.admission.admit(request, supported(&headers)?).await?))
}

/// The highest feature level that the new node supports. A node without this header is too old for any realm.
fn supported(headers: &HeaderMap) -> Result<FeatureLevel, ApiProblem> {
    let Some(value) = headers.get(SUPPORTED_LEVEL) else { return Ok(FeatureLevel::START) };
    let level = value.to_str().ok().and_then(|text| text.parse().ok());
    level.ok_or_else(|| ApiProblem::bad_input(SUPPORTED_LEVEL, "use one number"))
}
