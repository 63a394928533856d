//! Carries the result of a posted form to the page that shows it (Post/Redirect/Get). The site redirects to the form's
//! own URL, and a cookie holds the result. So reloading or going back does not send the form twice.
//!
//! The result is shown once. The cookie holds only what the page shows, so that nodes without the realm key can show it
//! too. Only this site can set such a cookie.

use crate::extract::entry_point::EntryPoint;
use crate::extract::{RequestContext, cookies};
use crate::view;
use axum::response::Response;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use http::{HeaderValue, Method, header};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::error::field_errors::RejectedForm;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

const COOKIE_NAME: &str = "__Host-pq-said";
/// The maximum length of the cookie's value: what the other cookies leave of 4,000 bytes.
const MAX_COOKIE_LEN: usize = 800;
/// The room for the cookies and the address of a redirect: what the other headers leave of 3,500 bytes.
const MAX_HEADER_BYTES: usize = 2_500;

/// The result of a posted form.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct FlashMessage {
    /// The form's address.
    path: String,
    /// The request id under which the post was logged.
    request: Uuid,
    what: FlashContent,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
enum FlashContent {
    Failed { failure: AppError, again: bool },
    Wrong(RejectedForm),
}

/// The target of *try again* for a form that uses this redirect. `None` for any other path.
fn again(path: &str) -> Option<&'static str> {
    let door = EntryPoint::of(path);
    if path == door.step() {
        Some(door.step())
    } else if path.strip_prefix(door.home()).is_some_and(|rest| rest.starts_with("start/")) {
        Some(door.home())
    } else {
        ["/admin/sign-in", "/helpdesk/sign-in"].into_iter().find(|known| *known == path)
    }
}

/// Whether a failure concerns the values that were sent. A malformed or stale form needs no redirect, since sending it
/// again shows the same error page.
fn is_about_the_form(code: ErrorCode) -> bool {
    !matches!(
        code,
        ErrorCode::Csrf
            | ErrorCode::SessionExpired
            | ErrorCode::BadInput
            | ErrorCode::TooLarge
            | ErrorCode::NotFound
            | ErrorCode::Unauthenticated
    )
}

impl FlashMessage {
    /// The result that the browser's cookie holds for the requested page.
    pub(crate) fn brought(method: &Method, visit: &RequestContext) -> Option<Self> {
        let held = cookies::value(&visit.cookies, COOKIE_NAME).filter(|_| method == Method::GET)?;
        let said: Self = serde_json::from_slice(&URL_SAFE_NO_PAD.decode(held).ok()?).ok()?;
        (said.path == visit.path).then_some(said)
    }

    /// The failure, with the request id under which it was logged.
    pub(crate) fn failure(&self) -> Option<(Uuid, AppError)> {
        let FlashContent::Failed { failure, again: may_try } = &self.what else { return None };
        let again = again(&self.path).filter(|_| *may_try);
        Some((self.request, AppError { again, ..failure.clone() }))
    }

    /// The problems of the form's fields.
    pub(crate) fn wrong(self) -> Option<RejectedForm> {
        match self.what {
            FlashContent::Wrong(wrong) => Some(wrong),
            FlashContent::Failed { .. } => None,
        }
    }

    /// Redirects to the form's page with the result in the cookie. Returns `None` if the result is too long, or before
    /// feature level 7: a node of the previous release may serve the page, and does not know the cookie.
    fn send(self, app: &App, visit: &RequestContext, other_cookies: usize) -> Option<Response> {
        if app.ports.consensus.local().level() < FeatureLevel::SEVENTH {
            return None;
        }
        let carried = URL_SAFE_NO_PAD.encode(serde_json::to_vec(&self).ok()?);
        let address = visit.own_address();
        let fits = carried.len() <= MAX_COOKIE_LEN
            && carried.len() + address.len() + other_cookies <= MAX_HEADER_BYTES;
        fits.then(|| view::go_to(&address, Some(cookies::strict(COOKIE_NAME, carried))))
    }
}

/// Redirects with a failure, if both the form and the failure qualify for it. The response is to set `other_cookies` bytes
/// besides.
pub(crate) fn failed(
    app: &App,
    visit: &RequestContext,
    failure: &AppError,
    other_cookies: usize,
) -> Option<Response> {
    again(&visit.path).filter(|_| is_about_the_form(failure.code))?;
    let failure = failure.clone().said_in(&visit.spoken.texts);
    let what = FlashContent::Failed { again: failure.again.is_some(), failure };
    FlashMessage { path: visit.path.clone(), request: visit.request, what }.send(app, visit, other_cookies)
}

/// Redirects with the problems of a form's fields.
pub(crate) fn wrong(app: &App, visit: &RequestContext, wrong: &RejectedForm) -> Option<Response> {
    let RejectedForm { problems, entered } = wrong.clone();
    let what = FlashContent::Wrong(RejectedForm { problems: problems.said_in(&visit.spoken.texts), entered });
    FlashMessage { path: visit.path.clone(), request: visit.request, what }.send(app, visit, 0)
}

/// The `Set-Cookie` that clears the result, if the browser has one.
pub(crate) fn over(visit: &RequestContext) -> Option<HeaderValue> {
    let held = cookies::value(&visit.cookies, COOKIE_NAME).filter(|held| !held.is_empty());
    held.map(|_| cookies::cleared(COOKIE_NAME))
}

/// Whether a response sets this cookie itself.
pub(crate) fn is_sent(response: &Response) -> bool {
    let mut cookies = response.headers().get_all(header::SET_COOKIE).iter();
    cookies.any(|cookie| cookie.as_bytes().starts_with(COOKIE_NAME.as_bytes()))
}
