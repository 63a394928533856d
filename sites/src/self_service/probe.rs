//! The page and the form with which nodes test a site URL. Both answer with the browser's CSRF token, which only this realm can derive.
//! A form with the pass of a drill gets a [`ProbeResponse`] instead.

use super::SiteContext;
use crate::extract::{CsrfUnchecked, RequestContext};
use crate::page_error::PageError;
use axum::Json;
use axum::extract::State;
use axum::response::{Html, IntoResponse as _, Response};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::self_service::drill::{DrillAnswer, PASS_FIELD};
use passquorum_sites_engine::visitor::FormData;
use serde::{Deserialize, Serialize};

pub(crate) const PROBE_PATH: &str = "/self-service/start/probe";
pub(crate) const FILL_FIELD: &str = "fill";
/// These are as large as real ones, so that they need several packets.
pub(crate) const FORM_BYTES: usize = 2_000;
const PAGE_BYTES: usize = 12_000;

#[derive(Debug, Serialize, Deserialize)]
pub struct ProbeResponse {
    /// The one that took the form.
    pub node: NodeId,
    /// An error is its code.
    pub result: Result<DrillAnswer, String>,
}

pub(super) async fn show_page(
    State(context): State<SiteContext>,
    request: RequestContext,
) -> Result<Html<String>, PageError> {
    let token = context.fetch_csrf_token(&request).await?;
    Ok(Html(format!("<!doctype html><title>passquorum-probe</title>{}{token}\n", " ".repeat(PAGE_BYTES))))
}

pub(super) async fn submit_form(
    context: State<SiteContext>,
    request: RequestContext,
    CsrfUnchecked(form): CsrfUnchecked<FormData>,
) -> Result<Response, PageError> {
    if form.text(FILL_FIELD).map(str::len) != Some(FORM_BYTES) {
        return Err(AppError::new(ErrorCode::BadInput).into());
    }
    if form.text(PASS_FIELD).is_none() {
        return Ok(show_page(context, request).await?.into_response());
    }
    let result = context.port.probe(&request.visitor(), form).await;
    let result = result.map_err(|error| error.code.to_string());
    Ok(Json(ProbeResponse { node: context.app.ports.consensus.node_id(), result }).into_response())
}
