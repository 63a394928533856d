//! The page on which an operator decides other operators' requests for approval.

use super::operator::OperatorRequest;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::response::Response;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::approvals::PendingApproval;
use passquorum_sites_engine::helpdesk::approval_review;
use passquorum_sites_engine::locale::MessageKey;

pub(super) const PAGE_PATH: &str = "/helpdesk/approvals";

#[derive(Template)]
#[template(path = "helpdesk/approvals.html")]
struct HelpdeskApprovalsPage {
    page: PageLayout,
    notice: Option<MessageKey>,
    approvals: Vec<PendingApproval>,
}

pub(super) async fn show_list(context: OperatorRequest) -> Result<Response, PageError> {
    render_list(&context, None).await
}

pub(super) async fn submit_decision(
    context: OperatorRequest,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let notice = approval_review::submit(&context.app.ports, &context.staff, &form).await?;
    render_list(&context, Some(notice)).await
}

async fn render_list(context: &OperatorRequest, notice: Option<MessageKey>) -> Result<Response, PageError> {
    let approvals = approval_review::list(&context.app.ports, &context.staff).await?;
    let page = PageLayout::new(&context.app, &context.request, Site::Helpdesk, MessageKey("approvals"))?;
    render(&HelpdeskApprovalsPage { page: page.with_reload_url(PAGE_PATH.to_owned()), notice, approvals })
}
