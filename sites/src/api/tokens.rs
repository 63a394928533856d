//! Lists, creates and revokes tokens. Only the answer to the creation contains the text of a token.

use super::Shared;
use super::auth::Caller;
use super::problem::ApiProblem;
use super::request::{Body, PathPart, ReadConsistency, commit_noted};
use crate::admin::tokens::token_register;
use crate::admin::tokens::token_register::{ApiEntry, JoinEntry};
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use http::header::CACHE_CONTROL;
use http::{HeaderValue, StatusCode};
use passquorum_domain::ports::Consistency;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::Role;
use passquorum_domain::state::token::{ApiScope, ApiToken};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ApiTokenId, JoinTokenId, NodeId};
use passquorum_domain::types::time::Span;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

const DAY: u64 = 24 * 60 * 60;
/// A join token is valid for a minute to a week.
const JOIN_LIFE: RangeInclusive<u64> = 60..=7 * DAY;
/// An API token is valid for a minute to ten years, or without limit.
const API_LIFE: RangeInclusive<u64> = 60..=3650 * DAY;

/// `GET /api/v1/join-tokens`.
pub(super) async fn list_join_tokens(
    State(ports): State<Shared>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Json<Vec<JoinEntry>>, ApiProblem> {
    let state = ports.consensus.read(consistency).await?;
    Ok(Json(token_register::join_tokens(&ports, &state)))
}

/// `GET /api/v1/api-tokens`.
pub(super) async fn list_api_tokens(
    State(ports): State<Shared>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Json<Vec<ApiEntry>>, ApiProblem> {
    let state = ports.consensus.read(consistency).await?;
    Ok(Json(token_register::api_tokens(&ports, &state)))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewJoinToken {
    #[serde(default)]
    role: Option<Role>,
    /// The node that the new one replaces. The new node gets its role.
    #[serde(default)]
    replaces: Option<NodeId>,
    life_seconds: u64,
}

#[derive(Serialize)]
struct Created {
    token: String,
}

/// `POST /api/v1/join-tokens`: for a role, or to replace a node.
pub(super) async fn create_join_token(
    State(ports): State<Shared>,
    Extension(caller): Extension<Caller>,
    body: Body,
) -> Result<Response, ApiProblem> {
    let new: NewJoinToken = body.json()?;
    let life = life(new.life_seconds, &JOIN_LIFE)?;
    let token = match (new.role, new.replaces) {
        (Some(role), None) => ports.admission.create_join_token(caller.actor, role, life).await?,
        (None, Some(node)) => ports.admission.create_replacement_token(caller.actor, node, life).await?,
        _ => return Err(ApiProblem::bad_input("role", "give either role or replaces")),
    };
    Ok(created(token))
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
    State(ports): State<Shared>,
    Extension(caller): Extension<Caller>,
    body: Body,
) -> Result<Response, ApiProblem> {
    let new: NewApiToken = body.json()?;
    if new.scopes.is_empty() {
        return Err(ApiProblem::bad_input("scopes", "give at least one scope"));
    }
    if !new.scopes.is_subset(&caller.scopes) {
        return Err(ApiProblem::new(
            ErrorCode::Forbidden,
            "a token cannot grant a scope that it does not have",
        ));
    }
    let name = new.name.trim();
    if !ApiToken::takes_name(name) {
        return Err(ApiProblem::bad_input(
            "name",
            "use 1 to 100 characters, none of them control characters",
        ));
    }
    let life = new.life_seconds.map(|seconds| life(seconds, &API_LIFE)).transpose()?;
    let token = ports.admission.create_api_token(caller.actor, name, new.scopes, life).await?;
    Ok(created(token))
}

/// `DELETE /api/v1/api-tokens/{id}`.
pub(super) async fn revoke_api_token(
    State(ports): State<Shared>,
    Extension(caller): Extension<Caller>,
    PathPart(id): PathPart<ApiTokenId>,
) -> Result<StatusCode, ApiProblem> {
    let note = token_register::note_of(&ports, id)?;
    commit_noted(&ports, caller.actor, Action::RevokeApiToken(id), note).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// `DELETE /api/v1/join-tokens/{id}`.
pub(super) async fn revoke_join_token(
    State(ports): State<Shared>,
    Extension(caller): Extension<Caller>,
    PathPart(id): PathPart<JoinTokenId>,
) -> Result<StatusCode, ApiProblem> {
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    if let Some(node) = state.join_token(id).and_then(|token| token.used_by) {
        let detail = format!("node {node} has already joined with this token, so no other node can use it");
        return Err(ApiProblem::new(ErrorCode::ConditionFailed, detail));
    }
    commit_noted(&ports, caller.actor, Action::RevokeJoinToken(id), None).await?;
    Ok(StatusCode::NO_CONTENT)
}

fn life(seconds: u64, allowed: &RangeInclusive<u64>) -> Result<Span, ApiProblem> {
    if allowed.contains(&seconds) {
        Ok(Span::seconds(seconds))
    } else {
        let message = format!("use {} to {} seconds", allowed.start(), allowed.end());
        Err(ApiProblem::bad_input("life_seconds", message))
    }
}

fn created(token: String) -> Response {
    let mut response = (StatusCode::CREATED, Json(Created { token })).into_response();
    response.headers_mut().insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}
