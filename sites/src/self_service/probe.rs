//! The page and the form with which nodes test a site URL. Both answer with the browser's CSRF token, which only this realm can derive.

use super::SiteContext;
use crate::extract::{CsrfUnchecked, RequestContext};
use crate::page_error::PageError;
use axum::extract::State;
use axum::response::Html;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::visitor::FormData;

pub(crate) const PROBE_PATH: &str = "/self-service/start/probe";
pub(crate) const FILL_FIELD: &str = "fill";
/// These are as large as real ones, so that they need several packets.
pub(crate) const FORM_BYTES: usize = 2_000;
const PAGE_BYTES: usize = 12_000;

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
) -> Result<Html<String>, PageError> {
    if form.text(FILL_FIELD).map(str::len) != Some(FORM_BYTES) {
        return Err(AppError::new(ErrorCode::BadInput).into());
    }
    show_page(context, request).await
}
