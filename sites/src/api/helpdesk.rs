//! `POST /api/v1/helpdesk/…`: the work of the Helpdesk site for programs through which operators sign in.

use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::request_id;
use super::runs::visitor_and_body;
use axum::extract::Request;
use axum::{Extension, Json};
use http::HeaderMap;
use passquorum_domain::types::ids::RequestId;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::helpdesk::api;
use passquorum_sites_engine::helpdesk::api::{
    OutcomeJson, PersonJson, SessionResponse, SignInResponse, TaskRequest, WorkflowRequest,
};

pub(super) async fn sign_in(
    Extension(app): Extension<App>,
    Extension(caller): Extension<ApiCaller>,
    request: Request,
) -> Result<Json<SessionResponse>, ApiError> {
    let (visitor, body) = visitor_and_body(&app, &caller, request).await?;
    Ok(Json(api::sign_in(&app, &visitor, body.secret_json()?).await?))
}

pub(super) async fn pass_factor(
    Extension(app): Extension<App>,
    Extension(caller): Extension<ApiCaller>,
    request: Request,
) -> Result<Json<SignInResponse>, ApiError> {
    let (visitor, body) = visitor_and_body(&app, &caller, request).await?;
    Ok(Json(api::pass_factor(&app, &visitor, body.secret_json()?).await?))
}

pub(super) async fn find(
    Extension(app): Extension<App>,
    Extension(caller): Extension<ApiCaller>,
    request: Request,
) -> Result<Json<PersonJson>, ApiError> {
    let (visitor, body) = visitor_and_body(&app, &caller, request).await?;
    Ok(Json(api::find(&app, &visitor, body.secret_json()?).await?))
}

pub(super) async fn show_answers(
    Extension(app): Extension<App>,
    Extension(caller): Extension<ApiCaller>,
    request: Request,
) -> Result<Json<OutcomeJson>, ApiError> {
    let (visitor, body) = visitor_and_body(&app, &caller, request).await?;
    Ok(Json(api::show_answers(&app, &visitor, body.secret_json()?).await?))
}

pub(super) async fn withdraw_passcode(
    Extension(app): Extension<App>,
    Extension(caller): Extension<ApiCaller>,
    request: Request,
) -> Result<Json<OutcomeJson>, ApiError> {
    let (visitor, body) = visitor_and_body(&app, &caller, request).await?;
    Ok(Json(api::withdraw_passcode(&app, &visitor, body.secret_json()?).await?))
}

pub(super) async fn verify(
    Extension(app): Extension<App>,
    Extension(caller): Extension<ApiCaller>,
    request: Request,
) -> Result<Json<OutcomeJson>, ApiError> {
    let (visitor, body) = visitor_and_body(&app, &caller, request).await?;
    Ok(Json(api::verify(&app, &visitor, body.secret_json()?).await?))
}

pub(super) async fn act(
    Extension(app): Extension<App>,
    Extension(caller): Extension<ApiCaller>,
    headers: HeaderMap,
    request: Request,
) -> Result<Json<OutcomeJson>, ApiError> {
    let (visitor, body) = visitor_and_body(&app, &caller, request).await?;
    let task: TaskRequest = body.secret_json()?;
    let once = once(&app, &caller, &format!("helpdesk {:?}", task.task), &headers)?;
    Ok(Json(api::act(&app, &visitor, task, once).await?))
}

pub(super) async fn run(
    Extension(app): Extension<App>,
    Extension(caller): Extension<ApiCaller>,
    headers: HeaderMap,
    request: Request,
) -> Result<Json<OutcomeJson>, ApiError> {
    let (visitor, body) = visitor_and_body(&app, &caller, request).await?;
    let workflow: WorkflowRequest = body.secret_json()?;
    let once = once(&app, &caller, &format!("helpdesk {}", workflow.workflow), &headers)?;
    Ok(Json(api::run(&app, &visitor, workflow, once).await?))
}

/// The id of a request, which prevents repetitions. It derives from the `Idempotency-Key`, or is random without one.
fn once(app: &App, caller: &ApiCaller, what: &str, headers: &HeaderMap) -> Result<String, ApiError> {
    let (RequestId::Client(id) | RequestId::Internal(id)) =
        request_id(&app.ports, caller, "POST", what, headers)?;
    Ok(id.to_string())
}
