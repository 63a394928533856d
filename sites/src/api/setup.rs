//! Makes a link to the set-up in the browser.

use super::Shared;
use super::auth::Caller;
use super::problem::ApiProblem;
use axum::extract::State;
use axum::{Extension, Json};
use passquorum_sites_engine::configuration::setup;
use serde::Serialize;

#[derive(Serialize)]
pub(super) struct Link {
    link: String,
}

/// `POST /api/v1/setup-link`.
pub(super) async fn link(
    State(ports): State<Shared>,
    Extension(caller): Extension<Caller>,
) -> Result<Json<Link>, ApiProblem> {
    Ok(Json(Link { link: setup::another_link(&ports, caller.actor).await? }))
}
