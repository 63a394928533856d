//! Lists, creates and revokes tokens. Only the answer to the creation contains the text of a token.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::{PathParam, RawBody, ReadConsistency, commit_with_detail};
use crate::admin::tokens::revocation::{self, DescendantToken};
use crate::admin::tokens::token_list;
use crate::admin::tokens::token_list::{ApiTokenView, JoinTokenView};
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use http::header::CACHE_CONTROL;
use http::{HeaderValue, StatusCode};
use passquorum_domain::ports::Consistency;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::token::{ApiScope, ApiToken};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ApiTokenId, JoinTokenId, NodeId};
use passquorum_domain::types::time::Span;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

const SECS_PER_DAY: u64 = 24 * 60 * 60;
/// A join token is valid for a minute to a week.
const JOIN_TOKEN_TTL_RANGE: RangeInclusive<u64> = 60..=7 * SECS_PER_DAY;
/// An API token is valid for a minute to ten years, or without limit.
const API_TOKEN_TTL_RANGE: RangeInclusive<u64> = 60..=3650 * SECS_PER_DAY;

/// `GET /api/v1/join-tokens`.
pub(super) async fn list_join_tokens(
    State(ports): State<ApiState>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Json<Vec<JoinTokenView>>, ApiError> {
    let state = ports.consensus.read(consistency).await?;
    Ok(Json(token_list::join_tokens(&ports, &state)))
}

/// `GET /api/v1/api-tokens`.
pub(super) async fn list_api_tokens(
    State(ports): State<ApiState>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Json<Vec<ApiTokenView>>, ApiError> {
    let state = ports.consensus.read(consistency).await?;
    Ok(Json(token_list::api_tokens(&ports, &state)))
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

#[derive(Serialize)]
struct CreateTokenResponse {
    token: String,
}

/// `POST /api/v1/join-tokens`: for a role, or to replace a node.
pub(super) async fn create_join_token(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Response, ApiError> {
    let request: NewJoinToken = body.json()?;
    let ttl = validate_ttl(request.life_seconds, &JOIN_TOKEN_TTL_RANGE)?;
    let token = match (request.role, request.replaces) {
        (Some(role), None) => ports.admission.create_join_token(caller.actor, role, ttl).await?,
        (None, Some(node)) => ports.admission.create_replacement_token(caller.actor, node, ttl).await?,
        _ => return Err(ApiError::bad_input("role", "give either role or replaces")),
    };
    Ok(created_response(token))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewApiToken {
    name: String,
    scopes: BTreeSet<ApiScope>,
    #[serde(default)]
    life_seconds: Option<u64>,
}

/// `POST /api/v1/api-tokens`. Callers can only grant scopes that they have.
pub(super) async fn create_api_token(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Response, ApiError> {
    let request: NewApiToken = body.json()?;
    if request.scopes.is_empty() {
        return Err(ApiError::bad_input("scopes", "give at least one scope"));
    }
    if !request.scopes.is_subset(&caller.scopes) {
        return Err(ApiError::new(
            ErrorCode::Forbidden,
            "a token cannot grant a scope that it does not have",
        ));
    }
    let name = request.name.trim();
    if !ApiToken::is_valid_name(name) {
        return Err(ApiError::bad_input("name", "use 1 to 100 characters, none of them control characters"));
    }
    let ttl = request.life_seconds.map(|seconds| validate_ttl(seconds, &API_TOKEN_TTL_RANGE)).transpose()?;
    let ttl = ports.current_config().await?.general.factors.staff.token_lifetime(ttl);
    let ttl = ttl.map_err(|error| ApiError::bad_input("life_seconds", error.to_string()))?;
    let token = ports.admission.create_api_token(caller.actor, name, request.scopes, ttl).await?;
    Ok(created_response(token))
}

/// `DELETE /api/v1/api-tokens/{id}`.
pub(super) async fn revoke_api_token(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(id): PathParam<ApiTokenId>,
) -> Result<StatusCode, ApiError> {
    let note = token_list::seal_revocation_note(&ports, id)?;
    commit_with_detail(&ports, caller.actor, Action::RevokeApiToken(id), note).await?;
    Ok(StatusCode::NO_CONTENT)
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RevokeTokenRequest {
    #[serde(default)]
    with_descendants: bool,
}

#[derive(Serialize)]
pub(super) struct RevokeTokenResponse {
    descendants: Vec<DescendantToken>,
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
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    if let Some(node) = state.join_token(id).and_then(|token| token.used_by) {
        let detail = format!("node {node} has already joined with this token, so no other node can use it");
        return Err(ApiError::new(ErrorCode::ConditionFailed, detail));
    }
    commit_with_detail(&ports, caller.actor, Action::RevokeJoinToken(id), None).await?;
    Ok(StatusCode::NO_CONTENT)
}

fn validate_ttl(seconds: u64, allowed: &RangeInclusive<u64>) -> Result<Span, ApiError> {
    if allowed.contains(&seconds) {
        Ok(Span::seconds(seconds))
    } else {
        let message = format!("use {} to {} seconds", allowed.start(), allowed.end());
        Err(ApiError::bad_input("life_seconds", message))
    }
}

fn created_response(token: String) -> Response {
    let mut response = (StatusCode::CREATED, Json(CreateTokenResponse { token })).into_response();
    response.headers_mut().insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}
