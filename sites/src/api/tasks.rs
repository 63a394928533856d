//! Shows the daily tasks, and starts one at once.

use super::Shared;
use super::auth::Caller;
use super::config::no_realm;
use super::problem::ApiProblem;
use super::request::{Body, ReadConsistency};
use axum::extract::State;
use axum::{Extension, Json};
use http::StatusCode;
use passquorum_sites_engine::daily_tasks::{self, TaskOverview};
use serde::{Deserialize, Serialize};

/// `GET /api/v1/tasks`.
pub(super) async fn show(
    State(ports): State<Shared>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Json<TaskOverview>, ApiProblem> {
    let state = ports.consensus.read(consistency).await?;
    let config = state.config().ok_or_else(no_realm)?;
    Ok(Json(TaskOverview::of(&state, config, ports.now())))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RunRequest {
    task: String,
    #[serde(default)]
    domain: Option<String>,
}

/// The number of tasks that will run.
#[derive(Serialize)]
pub(super) struct RequestedRuns {
    asked: usize,
}

/// `POST /api/v1/tasks/run`.
pub(super) async fn run(
    State(ports): State<Shared>,
    Extension(caller): Extension<Caller>,
    body: Body,
) -> Result<(StatusCode, Json<RequestedRuns>), ApiProblem> {
    let RunRequest { task, domain } = body.json()?;
    let asked = daily_tasks::ask(&ports, &caller.actor, &task, domain.as_deref()).await?;
    Ok((StatusCode::ACCEPTED, Json(RequestedRuns { asked })))
}
