//! The page that the link "This was not me" opens. Only its button acts, since programs that scan emails open links too.

use super::{SiteContext, with_language};
use crate::extract::{CsrfUnchecked, RequestContext};
use crate::page_error::PageError;
use crate::view::{self, PageLayout};
use askama::Template;
use axum::extract::State;
use axum::response::Response;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::notify::objection_link::{OBJECTION_PATH, find_code};
use passquorum_sites_engine::visitor::FormData;

#[derive(Template)]
#[template(path = "self_service/objection.html")]
struct ObjectionPage {
    page: PageLayout,
    /// Where the form goes. None after the confirmation.
    action: Option<&'static str>,
    only_alerted: bool,
}

pub(super) async fn show_page(
    State(context): State<SiteContext>,
    request: RequestContext,
) -> Result<Response, PageError> {
    let csrf = context.fetch_csrf_token(&request).await?;
    view::render(&ObjectionPage {
        page: build_layout(&context, &request, csrf),
        action: Some(OBJECTION_PATH),
        only_alerted: false,
    })
}

/// Services that protect links may encode the `#`, which moves the code into the path.
pub(super) async fn redirect_encoded_link(request: RequestContext) -> Response {
    view::see_other(&format!("{OBJECTION_PATH}#{}", *find_code(&request.path)), None)
}

pub(super) async fn submit_form(
    State(context): State<SiteContext>,
    request: RequestContext,
    CsrfUnchecked(form): CsrfUnchecked<FormData>,
) -> Result<Response, PageError> {
    let only_alerted =
        context.port.submit_objection(&request.visitor(), with_language(form, &request)).await?;
    view::render(&ObjectionPage {
        page: build_layout(&context, &request, String::new()),
        action: None,
        only_alerted,
    })
}

fn build_layout(context: &SiteContext, request: &RequestContext, csrf: String) -> PageLayout {
    let title = request.locale.texts.text("objection-title");
    PageLayout::with_token(&context.app, request, Site::SelfService, title, csrf)
}
