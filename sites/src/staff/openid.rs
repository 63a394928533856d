//! Sends a member of staff to an OpenID Connect issuer, takes their return, and offers the sign-out at the issuer.

use super::session_start::enter;
use super::{factor, sign_in_path, site_of, with_cookie};
use crate::extract::{CsrfCheckedForm, RequestContext, cookies};
use crate::page_error::PageError;
use crate::view::issuer_link::CallbackTarget;
use crate::view::{PageLayout, go_to, render};
use askama::Template;
use axum::extract::{Path, State};
use axum::response::Response;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::MessageKey;
use passquorum_sites_engine::staff::sign_in::openid::{AuthorizationRequest, SignInOutcome, sign_out_link};
use passquorum_sites_engine::visitor::session::StaffSession;

#[derive(Template)]
#[template(path = "layout/signed_out.html")]
struct SignedOutPage {
    page: PageLayout,
    issuer: String,
    address: String,
    sign_in: &'static str,
}

/// Redirects to the issuer. A link leads here, since a browser would not follow a form to another site.
pub(crate) async fn leave(
    State(app): State<App>,
    visit: RequestContext,
    Path(name): Path<String>,
) -> Result<Response, PageError> {
    let site = site_of(&visit);
    let again = |failure: AppError| failure.again(sign_in_path(site));
    let name = name.parse().map_err(|_| AppError::new(ErrorCode::NotFound))?;
    // The Admin site has asked for a fresh proof. A session from any other trip is as old as the one at the issuer.
    let is_fresh = site == Site::Admin && cookies::return_path(&visit.cookies).is_some();
    let (trip, link) =
        AuthorizationRequest::begin(&app, visit.browser, site, name, is_fresh).await.map_err(again)?;
    let waiting = CallbackTarget { action: format!("{}/openid", sign_in_path(site)), marker: String::new() };
    let link = waiting.link(&app, &visit, &link).map_err(again)?;
    Ok(go_to(&link, Some(cookies::strict(cookie(site), trip.text()?))))
}

/// Takes the form of the page to which the issuer has sent the browser back.
pub(crate) async fn arrive(
    State(app): State<App>,
    visit: RequestContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let site = site_of(&visit);
    let finished = async { trip(&visit, site)?.finish(&app, &visit.visitor(), &form).await };
    match app.with_fixed_timing(finished).await.map_err(|failure| failure.again(sign_in_path(site)))? {
        SignInOutcome::Session(session) => Ok(enter(&app, &visit, site, session).await),
        SignInOutcome::Pending(pending) => factor::begin(&app, &visit, *pending).await,
    }
}

/// The page after a sign-out, if the user can sign out at their issuer too.
pub(super) async fn signed_out(app: &App, visit: &RequestContext, staff: &StaffSession) -> Option<Response> {
    let site = staff.site;
    let sign_in = sign_in_path(staff.site);
    let (issuer, address) =
        sign_out_link(app, visit.browser, staff.issuer()?, trip(visit, site).ok()).await?;
    let mut page = PageLayout::without_forms(app, visit, site, MessageKey("signed-out"))
        .reloaded_from(sign_in.to_owned());
    page.signed_in = None;
    let issuer = page.written(&issuer);
    let response = render(&SignedOutPage { page, issuer, address, sign_in }).ok()?;
    Some(with_cookie(response, cookies::cleared(cookie(site))))
}

fn trip(visit: &RequestContext, site: Site) -> Result<AuthorizationRequest, AppError> {
    AuthorizationRequest::parse(cookies::value(&visit.cookies, cookie(site)).unwrap_or(""), site)
}

/// The cookie with the browser's last trip to an issuer.
fn cookie(site: Site) -> &'static str {
    match site {
        Site::Helpdesk => "__Host-pq-helpdesk-trip",
        Site::Admin | Site::SelfService => "__Host-pq-admin-trip",
    }
}
