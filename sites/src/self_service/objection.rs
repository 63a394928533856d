//! The page that the link "This was not me" opens. Only its button acts, since programs that scan emails open links too.

use super::{SiteContext, with_language};
use crate::extract::{CsrfUnchecked, RequestContext};
use crate::page_error::PageError;
use crate::view::{self, PageLayout};
use askama::Template;
use axum::extract::State;
use axum::response::Response;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::notify::objection_link::OBJECTION_PATH;
use passquorum_sites_engine::visitor::FormData;

#[derive(Template)]
#[template(path = "self_service/objection.html")]
struct ObjectionPage {
    page: PageLayout,
    /// Where the form goes. None after the confirmation.
    action: Option<&'static str>,
    has_spared_passcode: bool,
}

pub(super) async fn show_page(
    State(context): State<SiteContext>,
    request: RequestContext,
) -> Result<Response, PageError> {
    let csrf = context.fetch_csrf_token(&request).await?;
    view::render(&ObjectionPage {
        page: build_layout(&context, &request, csrf),
        action: Some(OBJECTION_PATH),
        has_spared_passcode: false,
    })
}

pub(super) async fn submit_form(
    State(context): State<SiteContext>,
    request: RequestContext,
    CsrfUnchecked(form): CsrfUnchecked<FormData>,
) -> Result<Response, PageError> {
    // A voter of a lower level cannot read the request.
    if !context.app.ports.has_level(FeatureLevel::NINTH) {
        return Err(AppError::new(ErrorCode::NotFound).into());
    }
    let has_spared_passcode =
        context.port.submit_objection(&request.visitor(), with_language(form, &request)).await?;
    view::render(&ObjectionPage {
        page: build_layout(&context, &request, String::new()),
        action: None,
        has_spared_passcode,
    })
}

fn build_layout(context: &SiteContext, request: &RequestContext, csrf: String) -> PageLayout {
    let title = request.locale.texts.text("objection-title");
    PageLayout::with_token(&context.app, request, Site::SelfService, title, csrf)
}
