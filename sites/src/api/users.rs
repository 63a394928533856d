//! `/api/v1/users/…`: one user's standing and policy, and whether they can reset.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::RawBody;
use axum::extract::State;
use axum::{Extension, Json};
use http::StatusCode;
use passquorum_domain::directory::LoginName;
use passquorum_sites_engine::profiles::explanation::{PolicyExplanation, explain};
use passquorum_sites_engine::users::standing::claims;
use serde::Deserialize;

/// The name is in the body, so that it does not get into logs of URLs.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct UserQuery {
    name: String,
}

/// The user whom a request asks about.
pub(super) fn parse_user_name(body: &RawBody) -> Result<LoginName, ApiError> {
    let UserQuery { name } = body.json()?;
    LoginName::parse(name.trim()).map_err(|error| ApiError::bad_input("name", error.to_string()))
}

pub(super) async fn explain_user(
    State(ports): State<ApiState>,
    body: RawBody,
) -> Result<Json<PolicyExplanation>, ApiError> {
    Ok(Json(explain(&ports, &parse_user_name(&body)?).await?))
}

pub(super) async fn forget_claim(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<StatusCode, ApiError> {
    claims::forget(&ports, caller.actor, &parse_user_name(&body)?).await?;
    Ok(StatusCode::NO_CONTENT)
}
