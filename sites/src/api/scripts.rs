//! `GET /api/v1/scripts/runs`: the latest runs of administrators' scripts and commands on the node that gets the request.

use axum::{Extension, Json};
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::app::script_runs::ScriptRun;

pub(super) async fn list_runs(Extension(app): Extension<App>) -> Json<Vec<ScriptRun>> {
    Json(app.script_runs.latest(|_| true))
}
