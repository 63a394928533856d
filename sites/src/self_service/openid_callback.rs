//! The page to which issuers send browsers back, for all doors and for staff.
//!
//! A browser that comes from another site sends no cookie of a run or a sign-in. So this page only hands the return on, by a form of
//! this site with its CSRF token. It ends no run, and needs no key.

use super::SiteContext;
use crate::extract::RequestContext;
use crate::extract::entry_point::EntryPoint;
use crate::extract::tab::BrowserTab;
use crate::page_error::PageError;
use crate::view::issuer_link::{CallbackTarget, site_of};
use crate::view::{self, PageLayout};
use askama::Template;
use axum::extract::State;
use axum::response::Response;
use http::Uri;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::MessageKey;
use passquorum_sites_engine::methods::openid::{AuthorizationResponse, return_address};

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
    returned: String,
}

pub(super) async fn show(
    State(front): State<SiteContext>,
    visit: RequestContext,
    uri: Uri,
) -> Result<Response, PageError> {
    let app = &front.app;
    let returned = format!("{}?{}", return_address(&site_of(app, &visit)?), uri.query().unwrap_or_default());
    let stale = || AppError::bad_input(MessageKey("identity-stale"));
    let CallbackTarget { action, marker } =
        CallbackTarget::of(&AuthorizationResponse::parse(&returned)).ok_or_else(stale)?;
    let action: Uri = action.parse().map_err(|_| stale())?;
    let steps = EntryPoint::ALL.map(|door| (door.step(), Site::SelfService));
    let (path, site) = steps
        .into_iter()
        .chain(STAFF_CALLBACK_TARGETS)
        .find(|(path, _)| *path == action.path())
        .ok_or_else(stale)?;
    let csrf = front.enter(&visit).await?;
    // The page looks like the one that the user left.
    let visit = RequestContext { path: path.to_owned(), ..visit };
    let mut page = PageLayout::with_token(app, &visit, site, MessageKey("identity-back"), csrf);
    // A link to another language would lose the return.
    page.languages.clear();
    view::render(&OpenIdCallbackPage {
        page,
        action: BrowserTab::of(&action).onto(path.to_owned()),
        marker,
        returned,
    })
}
