//! The page that a link for a first password opens. It only shows a button, since programs that scan emails open links too.

use super::SiteContext;
use crate::extract::{CsrfUnchecked, RequestContext};
use crate::page_error::PageError;
use crate::view::{self, PageLayout};
use askama::Template;
use axum::extract::State;
use axum::response::Response;
use http::Uri;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::first_password::{CODE_FIELD, LINK_PATH};
use passquorum_sites_engine::locale::MessageKey;
use passquorum_sites_engine::self_service::tasks::RequestedTask;
use passquorum_sites_engine::visitor::FormData;

#[derive(Template)]
#[template(path = "self_service/first_password.html")]
struct FirstPasswordPage {
    page: PageLayout,
    action: &'static str,
    code: String,
}

pub(super) async fn show_page(
    State(context): State<SiteContext>,
    request: RequestContext,
    uri: Uri,
) -> Result<Response, PageError> {
    let query = FormData::parse(uri.query().unwrap_or_default().as_bytes())?;
    let code =
        query.text(CODE_FIELD).ok_or_else(|| AppError::bad_input(MessageKey("link-not-whole")))?.to_owned();
    let title = request.locale.texts.text("link-title");
    let csrf = context.fetch_csrf_token(&request).await?;
    let page = PageLayout::with_token(&context.app, &request, Site::SelfService, title, csrf);
    view::render(&FirstPasswordPage { page, action: LINK_PATH, code })
}

pub(super) async fn submit_code(
    State(context): State<SiteContext>,
    request: RequestContext,
    CsrfUnchecked(form): CsrfUnchecked<FormData>,
) -> Result<Response, PageError> {
    let code = form.text(CODE_FIELD).unwrap_or_default().to_owned();
    let run = context
        .start_run(
            &request,
            RequestedTask::Kind(WorkflowKind::UsePasscode),
            form.with_field(CODE_FIELD, Some(code)),
        )
        .await?;
    context.redirect_to_first_step(&request, run)
}
