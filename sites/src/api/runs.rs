//! `POST /api/v1/workflows/run` and `step`: workflows of the Self-Service site for programs that lead users through them.

use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::RawBody;
use crate::extract::source::trace_source;
use axum::extract::{FromRequest as _, Request};
use axum::{Extension, Json};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::self_service::SelfService;
use passquorum_sites_engine::self_service::api::{ApiUser, RunPosition, StartRunRequest};
use passquorum_sites_engine::visitor::Visitor;
use std::sync::Arc;

/// The visitor who talks to the program, and the body of the request.
pub(super) async fn extract_visitor_and_body(
    app: &App,
    caller: &ApiCaller,
    request: Request,
) -> Result<(Visitor, RawBody), ApiError> {
    let (source, is_behind_proxy) = trace_source(&request, &app.settings);
    let visitor = Visitor::for_program(&app.ports, &caller.actor, source)?.behind_proxy(is_behind_proxy);
    Ok((visitor, RawBody::from_request(request, &()).await?))
}

pub(super) async fn start_run(
    Extension(app): Extension<App>,
    Extension(engine): Extension<Arc<dyn SelfService>>,
    Extension(caller): Extension<ApiCaller>,
    request: Request,
) -> Result<Json<RunPosition>, ApiError> {
    let (visitor, body) = extract_visitor_and_body(&app, &caller, request).await?;
    let start_request: StartRunRequest = body.json()?;
    ApiUser::start_run(&app, engine, visitor, start_request).await.map(Json).map_err(|refusal| match refusal
        .code
    {
        // The types of the other fields are checked already, so the error is about the name.
        ErrorCode::BadInput => ApiError::for_field("name", refusal.message),
        _ => ApiError::for_user(refusal),
    })
}

pub(super) async fn submit_step(
    Extension(app): Extension<App>,
    Extension(engine): Extension<Arc<dyn SelfService>>,
    Extension(caller): Extension<ApiCaller>,
    request: Request,
) -> Result<Json<RunPosition>, ApiError> {
    let (visitor, body) = extract_visitor_and_body(&app, &caller, request).await?;
    let step_request = body.secret_json()?;
    ApiUser::continue_run(&app, engine, visitor, step_request).await.map(Json).map_err(ApiError::for_user)
}
