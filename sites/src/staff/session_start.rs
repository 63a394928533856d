//! Lets a browser into a site once its sign-in is complete.

use super::{home, with_cookie};
use crate::extract::{RequestContext, cookies};
use crate::view::go_to;
use axum::response::Response;
use passquorum_domain::state::audit::Site;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::visitor::session::{SealedCookie, StaffSession};

/// Gives the browser a sealed session in place of any earlier one, and redirects to the page that it wanted.
pub(super) async fn enter(app: &App, visit: &RequestContext, site: Site, session: String) -> Response {
    let cookie = StaffSession::cookie(site);
    // The user's next sign-out would not reach the earlier session.
    if cookies::value(&visit.cookies, cookie.name()) != Some(session.as_str())
        && let Some(earlier) = visit.staff(app, site)
        && let Err(failure) =
            cookies::end_session(&app.ports, &visit.cookies, &earlier, "signed in again").await
    {
        failure.log(visit.request);
    }
    let wanted = return_path(visit, site);
    let response = go_to(wanted.unwrap_or(home(site)), Some(cookies::set_sealed(cookie, session)));
    let pending = cookies::pending(&visit.cookies).map(|_| cookies::cleared(SealedCookie::SignIn.name()));
    pending.into_iter().chain(wanted.map(|_| cookies::clear_return())).fold(response, with_cookie)
}

pub(super) fn return_path(visit: &RequestContext, site: Site) -> Option<&str> {
    cookies::return_path(&visit.cookies).filter(|_| site == Site::Admin)
}
