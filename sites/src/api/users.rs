//! `/api/v1/users/…`: one user's standing and policy, whether they can reset, and the unlock of their account.

use super::ApiState;
use super::auth::ApiCaller;
use super::methods::{parse_login_name, parse_ticket};
use super::problem::ApiError;
use super::request::RawBody;
use axum::extract::State;
use axum::{Extension, Json};
use http::StatusCode;
use passquorum_domain::directory::LoginName;
use passquorum_domain::ports::ProposeError;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_sites_engine::helpdesk::unattended_unlock::{self, UnlockedAccount};
use passquorum_sites_engine::reset_ability::explanation::{PolicyExplanation, explain};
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
    parse_login_name(&name)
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

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct UnlockRequest {
    name: String,
    ticket: Option<String>,
}

pub(super) async fn unlock_account(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Json<UnlockedAccount>, ApiError> {
    let UnlockRequest { name, ticket } = body.json()?;
    let (name, ticket) = (parse_login_name(&name)?, parse_ticket(ticket.as_deref())?);
    // Nodes of the previous release would not count it.
    let level = ports.current_state().await?.level();
    if !level.has_safe_defaults() {
        return Err(ProposeError::LevelTooLow { needs: FeatureLevel::TWELFTH, level }.into());
    }
    Ok(Json(unattended_unlock::unlock(&ports, caller.actor, &name, ticket.as_deref()).await?))
}
