//! `POST /api/v1/helpdesk/sign-out`: ends the session of an operator who signed in through a program.

use super::auth::ApiCaller;
use super::problem::ApiError;
use super::runs::extract_visitor_and_body;
use axum::Extension;
use axum::extract::Request;
use http::StatusCode;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::helpdesk::api;

pub(super) async fn sign_out(
    Extension(app): Extension<App>,
    Extension(caller): Extension<ApiCaller>,
    request: Request,
) -> Result<StatusCode, ApiError> {
    let (visitor, body) = extract_visitor_and_body(&app, &caller, request).await?;
    api::sign_out(&app, &visitor, body.secret_json()?).await?;
    Ok(StatusCode::NO_CONTENT)
}
