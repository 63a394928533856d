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
fn retry_path(path: &str) -> Option<&'static str> {
    let entry_point = EntryPoint::from_path(path);
    if path == entry_point.step_path() {
        Some(entry_point.step_path())
    } else if path.strip_prefix(entry_point.home_path()).is_some_and(|rest| rest.starts_with("start/")) {
        Some(entry_point.home_path())
    } else {
        ["/admin/sign-in", "/helpdesk/sign-in"].into_iter().find(|candidate| *candidate == path)
    }
}

/// Whether a failure concerns the values that were sent. A malformed or stale form needs no redirect, since sending it
/// again shows the same error page.
fn needs_redirect(code: ErrorCode) -> bool {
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
    pub(crate) fn from_cookie(method: &Method, request: &RequestContext) -> Option<Self> {
        let cookie = cookies::get(&request.cookies, COOKIE_NAME).filter(|_| method == Method::GET)?;
        let message: Self = serde_json::from_slice(&URL_SAFE_NO_PAD.decode(cookie).ok()?).ok()?;
        (message.path == request.path).then_some(message)
    }

    /// The failure, with the request id under which it was logged.
    pub(crate) fn error(&self) -> Option<(Uuid, AppError)> {
        let FlashContent::Failed { failure: error, again: can_retry } = &self.what else { return None };
        let retry_target = retry_path(&self.path).filter(|_| *can_retry);
        Some((self.request, AppError { retry_path: retry_target, ..error.clone() }))
    }

    /// The problems of the form's fields.
    pub(crate) fn into_rejected_form(self) -> Option<RejectedForm> {
        match self.what {
            FlashContent::Wrong(rejected) => Some(rejected),
            FlashContent::Failed { .. } => None,
        }
    }

    /// Redirects to the form's page with the result in the cookie. Returns `None` if the result is too long.
    fn into_redirect(self, request: &RequestContext, other_cookies_len: usize) -> Option<Response> {
        let encoded = URL_SAFE_NO_PAD.encode(serde_json::to_vec(&self).ok()?);
        let url = request.page_url();
        let fits = encoded.len() <= MAX_COOKIE_LEN
            && encoded.len() + url.len() + other_cookies_len <= MAX_HEADER_BYTES;
        fits.then(|| view::see_other(&url, Some(cookies::set_strict(COOKIE_NAME, encoded))))
    }
}

/// Redirects with a failure, if both the form and the failure qualify for it. The response is to set `other_cookies_len` bytes
/// besides.
pub(crate) fn redirect_with_error(
    request: &RequestContext,
    error: &AppError,
    other_cookies_len: usize,
) -> Option<Response> {
    retry_path(&request.path).filter(|_| needs_redirect(error.code))?;
    let error = error.clone().localize(&request.locale.texts);
    let content = FlashContent::Failed { again: error.retry_path.is_some(), failure: error };
    FlashMessage { path: request.path.clone(), request: request.request_id, what: content }
        .into_redirect(request, other_cookies_len)
}

/// Redirects with the problems of a form's fields.
pub(crate) fn redirect_with_problems(request: &RequestContext, rejected: &RejectedForm) -> Option<Response> {
    let RejectedForm { problems, entered: values } = rejected.clone();
    let content = FlashContent::Wrong(RejectedForm {
        problems: problems.localize(&request.locale.texts),
        entered: values,
    });
    FlashMessage { path: request.path.clone(), request: request.request_id, what: content }
        .into_redirect(request, 0)
}

/// The `Set-Cookie` that clears the result, if the browser has one.
pub(crate) fn clear_cookie(request: &RequestContext) -> Option<HeaderValue> {
    let cookie = cookies::get(&request.cookies, COOKIE_NAME).filter(|cookie| !cookie.is_empty());
    cookie.map(|_| cookies::clear(COOKIE_NAME))
}

/// Whether a response sets this cookie itself.
pub(crate) fn sets_cookie(response: &Response) -> bool {
    let mut cookies = response.headers().get_all(header::SET_COOKIE).iter();
    cookies.any(|cookie| cookie.as_bytes().starts_with(COOKIE_NAME.as_bytes()))
}
