//! The page that the link "This was not me" opens. Only its button acts, since programs that scan emails open links too.

use super::{SiteContext, with_language};
use crate::extract::{CsrfUnchecked, RequestContext};
use crate::page_error::PageError;
use crate::view::{self, PageLayout};
use askama::Template;
use axum::extract::{RawQuery, State};
use axum::response::Response;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::locale::MessageKey;
use passquorum_sites_engine::notify::objection_link::{CONTACT_QUERY, OBJECTION_PATH, find_code};
use passquorum_sites_engine::self_service::ObjectionOutcome;
use passquorum_sites_engine::visitor::FormData;

#[derive(Template)]
#[template(path = "self_service/objection.html")]
struct ObjectionPage {
    page: PageLayout,
    text: MessageKey,
    /// None after the confirmation.
    button: Option<MessageKey>,
}

pub(super) async fn show_page(
    State(context): State<SiteContext>,
    RawQuery(query): RawQuery,
    request: RequestContext,
) -> Result<Response, PageError> {
    let csrf = context.fetch_csrf_token(&request).await?;
    let is_about_contact = query.is_some_and(|query| query.starts_with(CONTACT_QUERY));
    let (text, button) = if is_about_contact {
        (MessageKey("contact-objection-lead"), MessageKey("contact-objection-confirm"))
    } else {
        (MessageKey("objection-lead"), MessageKey("objection-confirm"))
    };
    view::render(&ObjectionPage {
        page: build_layout(&context, &request, is_about_contact, csrf),
        text,
        button: Some(button),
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
    let outcome = context.port.submit_objection(&request.visitor(), with_language(form, &request)).await?;
    let text = match outcome {
        ObjectionOutcome::Locked => MessageKey("objection-done"),
        ObjectionOutcome::OnlyAlerted => MessageKey("objection-only-alerted"),
        ObjectionOutcome::ContactSuspended => MessageKey("contact-objection-done"),
    };
    let page = build_layout(&context, &request, outcome == ObjectionOutcome::ContactSuspended, String::new());
    view::render(&ObjectionPage { page, text, button: None })
}

fn build_layout(
    context: &SiteContext,
    request: &RequestContext,
    is_about_contact: bool,
    csrf: String,
) -> PageLayout {
    let title =
        if is_about_contact { MessageKey("contact-objection-title") } else { MessageKey("objection-title") };
    PageLayout::with_token(&context.app, request, Site::SelfService, title, csrf)
}
