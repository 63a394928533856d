//! `/api/v1/users/…`: one user's standing and policy, and whether they can reset.

use super::Shared;
use super::auth::Caller;
use super::problem::ApiProblem;
use super::request::Body;
use axum::extract::State;
use axum::{Extension, Json};
use http::StatusCode;
use passquorum_domain::directory::LoginName;
use passquorum_sites_engine::profiles::explained::{PolicyExplanation, explain};
use passquorum_sites_engine::users::standing::claims;
use serde::Deserialize;

/// The name is in the body, so that it does not get into logs of URLs.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct UserQuery {
    name: String,
}

/// The user whom a request asks about.
pub(super) fn name_in(body: &Body) -> Result<LoginName, ApiProblem> {
    let UserQuery { name } = body.json()?;
    LoginName::parse(name.trim()).map_err(|error| ApiProblem::bad_input("name", error.to_string()))
}

pub(super) async fn why(
    State(ports): State<Shared>,
    body: Body,
) -> Result<Json<PolicyExplanation>, ApiProblem> {
    Ok(Json(explain(&ports, &name_in(&body)?).await?))
}

pub(super) async fn forget_claim(
    State(ports): State<Shared>,
    Extension(caller): Extension<Caller>,
    body: Body,
) -> Result<StatusCode, ApiProblem> {
    claims::forget(&ports, caller.actor, &name_in(&body)?).await?;
    Ok(StatusCode::NO_CONTENT)
}
