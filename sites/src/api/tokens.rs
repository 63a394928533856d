//! Lists, creates and revokes tokens. Only the answer to the creation contains the text of a token.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::{PathParam, RawBody, ReadConsistency};
use super::types::{CreateTokenResponse, RevokeTokenResponse};
use super::warnings::warning_headers;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use http::header::CACHE_CONTROL;
use http::{HeaderValue, StatusCode};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ApiTokenId, JoinTokenId, NodeId};
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::tokens::list::{self, ApiTokenView, JoinTokenView};
use passquorum_sites_engine::tokens::revocation;
use passquorum_sites_engine::tokens::{API_TOKEN_TTL_RANGE, NewApiToken, SECS_PER_DAY, TokenProblem};
use serde::Deserialize;
use std::ops::RangeInclusive;

/// A join token is valid for a minute to a week.
const JOIN_TOKEN_TTL_RANGE: RangeInclusive<u64> = 60..=7 * SECS_PER_DAY;

/// `GET /api/v1/join-tokens`.
pub(super) async fn list_join_tokens(
    State(ports): State<ApiState>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Json<Vec<JoinTokenView>>, ApiError> {
    let state = ports.consensus.read(consistency).await?;
    Ok(Json(list::join_tokens(&ports, &state)))
}

/// `GET /api/v1/api-tokens`.
pub(super) async fn list_api_tokens(
    State(ports): State<ApiState>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Json<Vec<ApiTokenView>>, ApiError> {
    let state = ports.consensus.read(consistency).await?;
    Ok(Json(list::api_tokens(&ports, &state)))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewJoinToken {
    #[serde(default)]
    role: Option<NodeRole>,
    /// The node that the new one replaces. The new node gets its role.
    #[serde(default)]
    replaces: Option<NodeId>,
    life_seconds: u64,
}

/// `POST /api/v1/join-tokens`: for a role, or to replace a node.
pub(super) async fn create_join_token(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Response, ApiError> {
    let request: NewJoinToken = body.json()?;
    if !JOIN_TOKEN_TTL_RANGE.contains(&request.life_seconds) {
        return Err(ttl_error(&JOIN_TOKEN_TTL_RANGE));
    }
    let ttl = Span::seconds(request.life_seconds);
    let warning =
        request.replaces.and_then(|node| ports.consensus.local_state().backup_status().removal_warning(node));
    let token = match (request.role, request.replaces) {
        (Some(role), None) => ports.admission.create_join_token(caller.actor, role, ttl).await?,
        (None, Some(node)) => ports.admission.create_replacement_token(caller.actor, node, ttl).await?,
        _ => return Err(ApiError::bad_input("role", "give either role or replaces")),
    };
    Ok((warning_headers(warning), created_response(token)).into_response())
}

/// `POST /api/v1/api-tokens`. Callers can only grant scopes that they have.
pub(super) async fn create_api_token(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Response, ApiError> {
    let request: NewApiToken = body.json()?;
    let config = ports.current_config().await?;
    let token = request.validate(&caller.scopes, &config.general.factors.staff).map_err(first_problem)?;
    Ok(created_response(token.create(&ports, caller.actor, "").await?))
}

fn first_problem(problems: Vec<TokenProblem>) -> ApiError {
    match problems.into_iter().next() {
        Some(TokenProblem::NoScope) | None => ApiError::bad_input("scopes", "give at least one scope"),
        Some(TokenProblem::ForbiddenScope) => {
            ApiError::new(ErrorCode::Forbidden, "a token cannot grant a scope that it does not have")
        }
        Some(TokenProblem::InvalidName) => {
            ApiError::bad_input("name", "use 1 to 100 characters, none of them control characters")
        }
        Some(TokenProblem::LifetimeOutOfRange) => ttl_error(&API_TOKEN_TTL_RANGE),
        Some(TokenProblem::AboveRealmLimit(message)) => ApiError::bad_input("life_seconds", message),
    }
}

/// `DELETE /api/v1/api-tokens/{id}`.
pub(super) async fn revoke_api_token(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(id): PathParam<ApiTokenId>,
) -> Result<StatusCode, ApiError> {
    revocation::revoke_api_token(&ports, &caller.actor, id).await?;
    Ok(StatusCode::NO_CONTENT)
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RevokeTokenRequest {
    #[serde(default)]
    with_descendants: bool,
}

/// `POST /api/v1/api-tokens/{id}/revoke`.
pub(super) async fn revoke_and_list_descendants(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(id): PathParam<ApiTokenId>,
    body: RawBody,
) -> Result<Json<RevokeTokenResponse>, ApiError> {
    let request: RevokeTokenRequest = body.json()?;
    let descendants = revocation::revoke(&ports, &caller.actor, id.0, request.with_descendants).await?;
    Ok(Json(RevokeTokenResponse { descendants }))
}

/// `DELETE /api/v1/join-tokens/{id}`.
pub(super) async fn revoke_join_token(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(id): PathParam<JoinTokenId>,
) -> Result<StatusCode, ApiError> {
    revocation::revoke_join_token(&ports, &caller.actor, id).await?;
    Ok(StatusCode::NO_CONTENT)
}

fn ttl_error(allowed: &RangeInclusive<u64>) -> ApiError {
    ApiError::bad_input("life_seconds", format!("use {} to {} seconds", allowed.start(), allowed.end()))
}

fn created_response(token: String) -> Response {
    let mut response = (StatusCode::CREATED, Json(CreateTokenResponse { token })).into_response();
    response.headers_mut().insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}
