//! The page to which issuers send browsers back, for all doors and for staff.
//!
//! A browser that comes from another site sends no cookie of a run or a sign-in. So this page only hands the return on, by a form of
//! this site with its CSRF token. It ends no run, and needs no key.

use super::SiteContext;
use crate::extract::RequestContext;
use crate::extract::entry_point::EntryPoint;
use crate::extract::tab::BrowserTab;
use crate::page_error::PageError;
use crate::view::issuer_link::{CallbackTarget, request_site_url};
use crate::view::{self, PageLayout};
use askama::Template;
use axum::extract::State;
use axum::response::Response;
use http::Uri;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::MessageKey;
use passquorum_sites_engine::methods::openid::{AuthorizationResponse, redirect_uri};

/// The forms of staff that take a return.
const STAFF_CALLBACK_TARGETS: [(&str, Site); 4] = [
    ("/admin/sign-in/openid", Site::Admin),
    ("/admin/sign-in/factor", Site::Admin),
    ("/helpdesk/sign-in/openid", Site::Helpdesk),
    ("/helpdesk/sign-in/factor", Site::Helpdesk),
];

#[derive(Template)]
#[template(path = "self_service/returned.html")]
struct OpenIdCallbackPage {
    page: PageLayout,
    action: String,
    marker: String,
    callback_url: String,
}

pub(super) async fn show_callback(
    State(context): State<SiteContext>,
    request: RequestContext,
    uri: Uri,
) -> Result<Response, PageError> {
    let app = &context.app;
    let callback_url =
        format!("{}?{}", redirect_uri(&request_site_url(app, &request)?), uri.query().unwrap_or_default());
    let stale_error = || AppError::bad_input(MessageKey("identity-stale"));
    let CallbackTarget { action, marker } =
        CallbackTarget::from_response(&AuthorizationResponse::parse(&callback_url))
            .ok_or_else(stale_error)?;
    let action: Uri = action.parse().map_err(|_| stale_error())?;
    let steps = EntryPoint::ALL.map(|entry_point| (entry_point.step_path(), Site::SelfService));
    let (path, site) = steps
        .into_iter()
        .chain(STAFF_CALLBACK_TARGETS)
        .find(|(path, _)| *path == action.path())
        .ok_or_else(stale_error)?;
    let csrf = context.fetch_csrf_token(&request).await?;
    // The page looks like the one that the user left.
    let request = RequestContext { path: path.to_owned(), ..request };
    let mut page = PageLayout::with_token(app, &request, site, MessageKey("identity-back"), csrf);
    // A link to another language would lose the return.
    page.languages = None;
    view::render(&OpenIdCallbackPage {
        page,
        action: BrowserTab::from_uri(&action).append_to(path.to_owned()),
        marker,
        callback_url,
    })
}
