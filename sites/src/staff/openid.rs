//! Sends a member of staff to an OpenID Connect issuer, takes their return, and offers the sign-out at the issuer.

use super::session_start::start_session;
use super::{factor, request_site, sign_in_path, with_cookie};
use crate::extract::{CsrfCheckedForm, RequestContext, cookies};
use crate::page_error::PageError;
use crate::view::issuer_link::CallbackTarget;
use crate::view::{PageLayout, render, see_other};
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
    sign_out_url: String,
    sign_in_url: &'static str,
}

/// Redirects to the issuer. A link leads here, since a browser would not follow a form to another site.
pub(crate) async fn redirect_to_issuer(
    State(app): State<App>,
    request: RequestContext,
    Path(name): Path<String>,
) -> Result<Response, PageError> {
    let site = request_site(&request);
    let with_retry_link = |error: AppError| error.with_retry_path(sign_in_path(site));
    let name = name.parse().map_err(|_| AppError::new(ErrorCode::NotFound))?;
    // The Admin site has asked for a fresh proof. A session from any other trip is as old as the one at the issuer.
    let is_fresh = site == Site::Admin
        && cookies::return_path(&request.cookies).is_some()
        && request.staff_session(&app, site).is_some();
    let (authorization, link) = AuthorizationRequest::begin(&app, request.browser, site, name, is_fresh)
        .await
        .map_err(with_retry_link)?;
    let callback = CallbackTarget { action: format!("{}/openid", sign_in_path(site)), marker: String::new() };
    let link = callback.link_with_callback(&app, &request, &link).map_err(with_retry_link)?;
    Ok(see_other(&link, Some(cookies::set_strict(cookie_name(site), authorization.encode()?))))
}

/// Takes the form of the page to which the issuer has sent the browser back.
pub(crate) async fn submit_callback(
    State(app): State<App>,
    request: RequestContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let site = request_site(&request);
    let attempt =
        async { stored_authorization(&request, site)?.finish(&app, &request.visitor(), &form).await };
    match app.with_fixed_timing(attempt).await.map_err(|error| error.with_retry_path(sign_in_path(site)))? {
        SignInOutcome::Session(session) => Ok(start_session(&app, &request, site, session).await),
        SignInOutcome::Pending(pending) => factor::redirect_to_factor(&app, &request, *pending).await,
    }
}

/// The page after a sign-out, if the user can sign out at their issuer too.
pub(super) async fn render_signed_out_page(
    app: &App,
    request: &RequestContext,
    staff: &StaffSession,
) -> Option<Response> {
    let site = staff.site;
    let sign_in_url = sign_in_path(staff.site);
    let (issuer, sign_out_url) =
        sign_out_link(app, request.browser, staff.issuer()?, stored_authorization(request, site).ok())
            .await?;
    let mut page = PageLayout::without_forms(app, request, site, MessageKey("signed-out"))
        .with_reload_url(sign_in_url.to_owned());
    page.signed_in = None;
    let issuer = page.translate(&issuer);
    let response = render(&SignedOutPage { page, issuer, sign_out_url, sign_in_url }).ok()?;
    Some(with_cookie(response, cookies::clear(cookie_name(site))))
}

fn stored_authorization(request: &RequestContext, site: Site) -> Result<AuthorizationRequest, AppError> {
    AuthorizationRequest::parse(cookies::get(&request.cookies, cookie_name(site)).unwrap_or(""), site)
}

/// The cookie with the browser's last trip to an issuer.
fn cookie_name(site: Site) -> &'static str {
    match site {
        Site::Helpdesk => "__Host-pq-helpdesk-trip",
        Site::Admin | Site::SelfService => "__Host-pq-admin-trip",
    }
}
