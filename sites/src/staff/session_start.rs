//! Lets a browser into a site once its sign-in is complete.

use super::{home_path, with_cookie};
use crate::extract::{RequestContext, cookies};
use crate::view::see_other;
use axum::response::Response;
use http::HeaderValue;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::visitor::session::{SealedCookie, StaffSession};

/// Gives the browser a sealed session in place of any earlier one, and redirects to the page that it wanted.
pub(super) async fn start_session(
    app: &App,
    request: &RequestContext,
    site: Site,
    session: String,
) -> Response {
    let cookie = replace_session(app, request, site, session).await;
    clear_sign_in(request, site, see_other(onward_path(request, site), Some(cookie)))
}

/// Ends the browser's earlier session, and returns the cookie of the new one.
pub(super) async fn replace_session(
    app: &App,
    request: &RequestContext,
    site: Site,
    session: String,
) -> HeaderValue {
    let cookie = StaffSession::cookie(site);
    // The user's next sign-out would not reach the earlier session.
    if cookies::get(&request.cookies, cookie.name()) != Some(session.as_str())
        && let Some(previous) = request.staff_session(app, site)
        && let Err(error) =
            cookies::end_session(&app.ports, &request.cookies, &previous, "signed in again").await
    {
        error.log(request.request_id);
    }
    cookies::set_sealed(cookie, session)
}

pub(super) fn onward_path(request: &RequestContext, site: Site) -> &str {
    return_path(request, site).unwrap_or(home_path(site))
}

/// Clears the cookies that only the sign-in needed.
pub(super) fn clear_sign_in(request: &RequestContext, site: Site, response: Response) -> Response {
    let target = return_path(request, site);
    let pending =
        cookies::pending_sign_in(&request.cookies).map(|_| cookies::clear(SealedCookie::SignIn.name()));
    pending.into_iter().chain(target.map(|_| cookies::clear_return_path())).fold(response, with_cookie)
}

pub(super) fn return_path(request: &RequestContext, site: Site) -> Option<&str> {
    cookies::return_path(&request.cookies).filter(|path| path.starts_with(home_path(site)))
}
