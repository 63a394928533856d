//! `POST /api/v1/users/explain`: explains whether a user can reset, and which policy serves them.

use super::Shared;
use super::problem::ApiProblem;
use super::request::Body;
use axum::Json;
use axum::extract::State;
use passquorum_domain::directory::LoginName;
use passquorum_sites_engine::profiles::explained::{PolicyExplanation, explain};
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
