//! The page on which an administrator decides operators' requests for approval.

use super::context::AdminContext;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::response::Response;
use passquorum_sites_engine::approvals::{ApprovalDecision, PendingApproval};
use passquorum_sites_engine::helpdesk::approval_review;

pub(super) const PAGE_PATH: &str = "/admin/approvals";

#[derive(Template)]
#[template(path = "admin/approvals.html")]
struct AdminApprovalsPage {
    page: PageLayout,
    menu_path: &'static str,
    decision: Option<ApprovalDecision>,
    approvals: Vec<PendingApproval>,
}

pub(super) async fn show_list(context: AdminContext) -> Result<Response, PageError> {
    render_list(&context, None).await
}

pub(super) async fn submit_decision(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let decision = approval_review::submit(&context.app.ports, &context.staff, &form).await?;
    render_list(&context, Some(decision)).await
}

async fn render_list(
    context: &AdminContext,
    decision: Option<ApprovalDecision>,
) -> Result<Response, PageError> {
    let approvals = approval_review::list_with_contacts(&context.app.ports, &context.staff).await?;
    let page = context.page_layout("Approvals")?;
    render(&AdminApprovalsPage {
        page: page.with_reload_url(PAGE_PATH.to_owned()),
        menu_path: PAGE_PATH,
        decision,
        approvals,
    })
}
