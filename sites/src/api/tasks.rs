//! Shows the daily tasks, starts one at once, and confirms leavers.

use super::ApiState;
use super::auth::ApiCaller;
use super::config::no_realm;
use super::problem::ApiError;
use super::request::{RawBody, ReadConsistency};
use axum::extract::State;
use axum::{Extension, Json};
use http::StatusCode;
use passquorum_sites_engine::daily_tasks::{self, LeaverList, TaskOverview};
use serde::{Deserialize, Serialize};

/// `GET /api/v1/tasks`.
pub(super) async fn list_tasks(
    State(ports): State<ApiState>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Json<TaskOverview>, ApiError> {
    let state = ports.consensus.read(consistency).await?;
    let config = state.config().ok_or_else(no_realm)?;
    Ok(Json(TaskOverview::new(&state, config, ports.now())))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RunTaskRequest {
    task: String,
    #[serde(default)]
    domain: Option<String>,
    #[serde(default)]
    accept_losses: bool,
}

/// The number of tasks that will run.
#[derive(Serialize)]
pub(super) struct RunTaskResponse {
    #[serde(rename = "asked")]
    requested: usize,
}

/// `POST /api/v1/tasks/run`.
pub(super) async fn run_task(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<(StatusCode, Json<RunTaskResponse>), ApiError> {
    let RunTaskRequest { task, domain, accept_losses } = body.json()?;
    let requested = if accept_losses {
        daily_tasks::accept_losses(&ports, &caller.actor, &task).await?
    } else {
        daily_tasks::request_run(&ports, &caller.actor, &task, domain.as_deref()).await?
    };
    Ok((StatusCode::ACCEPTED, Json(RunTaskResponse { requested })))
}

/// `GET /api/v1/tasks/leavers`.
pub(super) async fn list_leavers(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
) -> Result<Json<LeaverList>, ApiError> {
    Ok(Json(daily_tasks::list_leavers(&ports, caller.actor).await?))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ConfirmLeaversRequest {
    id: String,
}

#[derive(Serialize)]
pub(super) struct ConfirmLeaversResponse {
    confirmed: usize,
}

/// `POST /api/v1/tasks/leavers`.
pub(super) async fn confirm_leavers(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<(StatusCode, Json<ConfirmLeaversResponse>), ApiError> {
    let ConfirmLeaversRequest { id } = body.json()?;
    let confirmed = daily_tasks::confirm_leavers(&ports, &caller.actor, &id).await?;
    Ok((StatusCode::ACCEPTED, Json(ConfirmLeaversResponse { confirmed })))
}
