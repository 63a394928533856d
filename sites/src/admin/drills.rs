//! The reports of past drills on this realm.

use super::context::AdminContext;
use crate::drill_report::{DrillPage, DrillReport};
use crate::page_error::PageError;
use crate::static_files;
use crate::view::render;
use axum::Json;
use axum::extract::Path;
use axum::response::{IntoResponse as _, Response};
use http::header::CONTENT_DISPOSITION;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::outcome::Rejection;
use passquorum_sites_engine::error::AppError;

/// Each with its number, the latest first.
pub(super) fn list_reports(state: &RealmState) -> impl Iterator<Item = (u64, DrillReport)> {
    let reports = state.drill_reports();
    reports.filter_map(|(number, json)| Some((number, serde_json::from_slice(json.as_bytes()).ok()?)))
}

/// Works without a quorum, as the list does.
fn find_report(context: &AdminContext, id: &str) -> Result<DrillReport, AppError> {
    let state = context.app.ports.consensus.local_state();
    let found = list_reports(&state).find(|(number, _)| id.parse() == Ok(*number));
    Ok(found.ok_or(Rejection::NotFound)?.1)
}

pub(super) async fn show_report(
    context: AdminContext,
    Path(id): Path<String>,
) -> Result<Response, PageError> {
    let style_url = Some(static_files::url("drill.css"));
    render(&DrillPage { report: &find_report(&context, &id)?, style_url })
}

pub(super) async fn download_report(
    context: AdminContext,
    Path(id): Path<String>,
) -> Result<Response, PageError> {
    let report = find_report(&context, &id)?;
    Ok(([(CONTENT_DISPOSITION, format!("attachment; filename=\"drill-{id}.json\""))], Json(report))
        .into_response())
}
