//! Makes a link to the set-up in the browser.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use axum::extract::State;
use axum::{Extension, Json};
use passquorum_sites_engine::configuration::setup;
use serde::Serialize;

#[derive(Serialize)]
pub(super) struct SetupLinkResponse {
    link: String,
}

/// `POST /api/v1/setup-link`.
pub(super) async fn create_link(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
) -> Result<Json<SetupLinkResponse>, ApiError> {
    Ok(Json(SetupLinkResponse { link: setup::issue_link(&ports, caller.actor).await? }))
}
