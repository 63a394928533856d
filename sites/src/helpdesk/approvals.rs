//! The page on which an operator decides other operators' requests for approval.

use super::operator::OperatorRequest;
use super::user_page::HOME_PATH;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render, see_other};
use askama::Template;
use axum::extract::Path;
use axum::response::{IntoResponse as _, Response};
use http::StatusCode;
use passquorum_sites_engine::approvals::{ApprovalDecision, PendingApproval};
use passquorum_sites_engine::helpdesk::{approval_review, approval_status};
use passquorum_sites_engine::locale::MessageKey;

pub(super) const PAGE_PATH: &str = "/helpdesk/approvals";

#[derive(Template)]
#[template(path = "helpdesk/approvals.html")]
struct HelpdeskApprovalsPage {
    page: PageLayout,
    decision: Option<ApprovalDecision>,
    approvals: Vec<PendingApproval>,
}

pub(super) async fn show_list(context: OperatorRequest) -> Result<Response, PageError> {
    render_list(&context, None).await
}

pub(super) async fn submit_decision(
    context: OperatorRequest,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let decision = approval_review::submit(&context.app.ports, &context.staff, &form).await?;
    render_list(&context, Some(decision)).await
}

/// Answers the script on the requesting operator's page, which a redirect reloads.
pub(super) async fn poll_own_request(
    context: OperatorRequest,
    Path(id): Path<String>,
) -> Result<Response, PageError> {
    let is_waiting = approval_status::is_waiting(&context, &id).await?;
    Ok(if is_waiting { StatusCode::NO_CONTENT.into_response() } else { see_other(HOME_PATH, None) })
}

async fn render_list(
    context: &OperatorRequest,
    decision: Option<ApprovalDecision>,
) -> Result<Response, PageError> {
    let approvals = approval_review::list_with_contacts(&context.app.ports, &context.staff).await?;
    let page = context.page_layout(MessageKey("approvals")).await?;
    render(&HelpdeskApprovalsPage { page: page.with_reload_url(PAGE_PATH.to_owned()), decision, approvals })
}
