//! `/api/v1/offline` and `/api/v1/computers`: the realm's keys for offline reset, and the computers that use them.

use super::Shared;
use super::auth::Caller;
use super::problem::ApiProblem;
use super::request::{Body, PathPart};
use axum::extract::State;
use axum::{Extension, Json};
use http::StatusCode;
use passquorum_domain::directory::ComputerName;
use passquorum_sites_engine::offline::fleet;
use passquorum_sites_engine::offline::fleet::{ListedComputer, OfflineStatus};
use serde::{Deserialize, Serialize};

#[derive(Serialize)]
pub(super) struct Made {
    fingerprint: String,
}

#[derive(Serialize)]
pub(super) struct Computers {
    computers: Vec<ListedComputer>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Revocation {
    name: ComputerName,
    revoked: bool,
}

pub(super) async fn show(State(ports): State<Shared>) -> Result<Json<OfflineStatus>, ApiProblem> {
    Ok(Json(fleet::status(&ports).await?))
}

pub(super) async fn rotate(
    State(ports): State<Shared>,
    Extension(caller): Extension<Caller>,
) -> Result<(StatusCode, Json<Made>), ApiProblem> {
    Ok((StatusCode::CREATED, Json(Made { fingerprint: fleet::rotate(&ports, caller.actor).await? })))
}

pub(super) async fn retire(
    State(ports): State<Shared>,
    Extension(caller): Extension<Caller>,
    PathPart(fingerprint): PathPart<String>,
) -> Result<StatusCode, ApiProblem> {
    if fingerprint.len() != 8 || !fingerprint.bytes().all(|digit| digit.is_ascii_hexdigit()) {
        return Err(ApiProblem::bad_input("id", "a key's fingerprint has eight hexadecimal digits"));
    }
    fleet::retire(&ports, caller.actor, &fingerprint).await?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) async fn computers(State(ports): State<Shared>) -> Result<Json<Computers>, ApiProblem> {
    Ok(Json(Computers { computers: fleet::computers(&ports).await? }))
}

pub(super) async fn set_revoked(
    State(ports): State<Shared>,
    Extension(caller): Extension<Caller>,
    body: Body,
) -> Result<StatusCode, ApiProblem> {
    let Revocation { name, revoked } = body.json()?;
    fleet::set_revoked(&ports, caller.actor, &name, revoked).await?;
    Ok(StatusCode::NO_CONTENT)
}
