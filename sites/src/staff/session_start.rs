//! Lets a browser into a site once its sign-in is complete.

use super::{home_path, with_cookie};
use crate::extract::{RequestContext, cookies};
use crate::view::see_other;
use axum::response::Response;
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
    let cookie = StaffSession::cookie(site);
    // The user's next sign-out would not reach the earlier session.
    if cookies::get(&request.cookies, cookie.name()) != Some(session.as_str())
        && let Some(previous) = request.staff_session(app, site)
        && let Err(error) =
            cookies::end_session(&app.ports, &request.cookies, &previous, "signed in again").await
    {
        error.log(request.request_id);
    }
    let target = return_path(request, site);
    let response = see_other(target.unwrap_or(home_path(site)), Some(cookies::set_sealed(cookie, session)));
    let pending =
        cookies::pending_sign_in(&request.cookies).map(|_| cookies::clear(SealedCookie::SignIn.name()));
    pending.into_iter().chain(target.map(|_| cookies::clear_return_path())).fold(response, with_cookie)
}

pub(super) fn return_path(request: &RequestContext, site: Site) -> Option<&str> {
    cookies::return_path(&request.cookies).filter(|_| site == Site::Admin)
}
