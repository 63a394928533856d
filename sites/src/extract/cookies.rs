//! Reads the cookies of requests and sets those of responses.
//!
//! Invariant: every cookie is `__Host-`, `Secure` and `HttpOnly`.

use cookie::{Cookie, SameSite};
use http::{HeaderMap, HeaderValue, header};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::language::Language;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::visitor::session::{BrowserId, SealedCookie, SealedRun, StaffSession};

pub(crate) const BROWSER_COOKIE: &str = "__Host-pq-browser";
/// The maximum that browsers accept.
const BROWSER_COOKIE_TTL: time::Duration = time::Duration::days(400);
/// The cookie with the language that a visitor chose.
const LANGUAGE_COOKIE: &str = "__Host-pq-language";
const LANGUAGE_COOKIE_TTL: time::Duration = time::Duration::days(365);
const RETURN_COOKIE: &str = "__Host-pq-return";
const RETURN_COOKIE_TTL: time::Duration = time::Duration::minutes(15);
/// With its query, such as the filters of a report.
const MAX_RETURN_PATH_LEN: usize = 600;
/// The value of the progress cookie after its run has ended.
const RUN_ENDED_VALUE: &str = "ended";

/// The value of the request's cookie with this name.
pub(crate) fn get<'h>(headers: &'h HeaderMap, name: &str) -> Option<&'h str> {
    headers
        .get_all(header::COOKIE)
        .iter()
        .filter_map(|value| value.to_str().ok())
        .flat_map(|line| line.split(';'))
        .filter_map(|pair| pair.trim().split_once('='))
        .find_map(|(key, value)| (key == name).then_some(value))
}

/// The browser's id.
pub(crate) fn browser_id(headers: &HeaderMap) -> Option<BrowserId> {
    BrowserId::parse(get(headers, BROWSER_COOKIE)?)
}

/// Sets the browser's id. `SameSite=Lax`, so that a link from an email arrives with the same id. It outlives the browser's session only if
/// the realm remembers browsers.
pub(crate) fn set_browser(ports: &Ports, browser: BrowserId) -> HeaderValue {
    let mut cookie = build(BROWSER_COOKIE, browser.encode(), SameSite::Lax);
    if ports.local_config().is_some_and(|config| config.remembers_browsers()) {
        cookie.set_max_age(BROWSER_COOKIE_TTL);
    }
    header_value(&cookie)
}

/// Sets a cookie to a sealed value.
pub(crate) fn set_sealed(cookie: SealedCookie, sealed: String) -> HeaderValue {
    set_strict(cookie.name(), sealed)
}

/// The run in the progress cookie, still sealed.
pub(crate) fn sealed_run(headers: &HeaderMap) -> Option<SealedRun> {
    let sealed = get(headers, SealedCookie::Progress.name())?;
    Some(SealedRun(sealed.to_owned())).filter(SealedRun::is_well_formed)
}

/// Stores a run in the progress cookie.
pub(crate) fn set_run(run: SealedRun) -> Result<HeaderValue, AppError> {
    if !run.is_well_formed() {
        return Err(AppError::internal("a run that is to be kept is no sealed value"));
    }
    Ok(set_sealed(SealedCookie::Progress, run.0))
}

/// Replaces the run with a marker, so that a window that still shows one of its pages can report the end.
pub(crate) fn end_run() -> HeaderValue {
    set_sealed(SealedCookie::Progress, RUN_ENDED_VALUE.to_owned())
}

/// Whether a run of this browser was ended, and none has begun since.
pub(crate) fn has_ended_run(headers: &HeaderMap) -> bool {
    get(headers, SealedCookie::Progress.name()) == Some(RUN_ENDED_VALUE)
}

/// Who is signed in with this browser on a site, as far as this node knows.
pub(crate) fn staff_session(
    ports: &Ports,
    browser: BrowserId,
    headers: &HeaderMap,
    site: Site,
) -> Option<StaffSession> {
    StaffSession::open(ports, browser, get(headers, StaffSession::cookie(site).name())?, site)
}

/// Whether this state knows that the browser's session has ended.
pub(crate) fn has_session_ended(
    ports: &Ports,
    state: &RealmState,
    headers: &HeaderMap,
    staff: &StaffSession,
) -> bool {
    get(headers, StaffSession::cookie(staff.site).name())
        .is_none_or(|sealed| staff.has_ended(ports, state, sealed))
}

/// The sign-in of this browser that waits for a factor, still sealed.
pub(crate) fn pending_sign_in(headers: &HeaderMap) -> Option<&str> {
    get(headers, SealedCookie::SignIn.name())
}

/// Remembers the page to return to after a sign-in. `SameSite=Lax`, since an issuer may send the browser back.
pub(crate) fn set_return_path(path: &str) -> Option<HeaderValue> {
    is_staff_path(path).then(|| {
        let mut cookie = build(RETURN_COOKIE, path.to_owned(), SameSite::Lax);
        cookie.set_max_age(RETURN_COOKIE_TTL);
        header_value(&cookie)
    })
}

/// The page of the Admin or Helpdesk site to return to after a sign-in.
pub(crate) fn return_path(headers: &HeaderMap) -> Option<&str> {
    get(headers, RETURN_COOKIE).filter(|path| is_staff_path(path))
}

pub(crate) fn clear_return_path() -> HeaderValue {
    clear(RETURN_COOKIE)
}

fn is_staff_path(url: &str) -> bool {
    let (path, query) = url.split_once('?').unwrap_or((url, ""));
    let has_only = |text: &str, others: &[u8]| {
        text.bytes().all(|byte| byte.is_ascii_alphanumeric() || others.contains(&byte))
    };
    ["/admin/", "/helpdesk/"].iter().any(|site| path.starts_with(site))
        && url.len() <= MAX_RETURN_PATH_LEN
        && has_only(path, b"/-_")
        && has_only(query, b"=&%+.-_*:")
}

/// Clears the session cookie.
pub(crate) fn clear_session(site: Site) -> HeaderValue {
    clear(StaffSession::cookie(site).name())
}

/// Ends the session that a browser carries, on every node.
pub(crate) async fn end_session(
    ports: &Ports,
    headers: &HeaderMap,
    staff: &StaffSession,
    reason: &str,
) -> Result<(), AppError> {
    match get(headers, StaffSession::cookie(staff.site).name()) {
        Some(sealed) => staff.end(ports, sealed, reason).await,
        None => Ok(()),
    }
}

/// Stores the language that a visitor chose.
pub(crate) fn set_language(language: &Language) -> HeaderValue {
    let mut cookie = build(LANGUAGE_COOKIE, language.to_string(), SameSite::Lax);
    cookie.set_max_age(LANGUAGE_COOKIE_TTL);
    header_value(&cookie)
}

/// The language that a visitor chose before.
pub(crate) fn language(headers: &HeaderMap) -> Option<Language> {
    get(headers, LANGUAGE_COOKIE)?.parse().ok()
}

/// Sets a cookie that the browser does not send with requests from other sites.
pub(crate) fn set_strict(name: &'static str, value: String) -> HeaderValue {
    set(name, value, SameSite::Strict)
}

/// Removes a cookie.
pub(crate) fn clear(name: &'static str) -> HeaderValue {
    let mut cookie = build(name, String::new(), SameSite::Strict);
    cookie.set_max_age(time::Duration::ZERO);
    header_value(&cookie)
}

fn set(name: &'static str, value: String, same_site: SameSite) -> HeaderValue {
    header_value(&build(name, value, same_site))
}

fn build(name: &'static str, value: String, same_site: SameSite) -> Cookie<'static> {
    Cookie::build((name, value)).path("/").secure(true).http_only(true).same_site(same_site).build()
}

#[expect(
    clippy::expect_used,
    reason = "names are constants and values base64 or tags: all are visible ASCII"
)]
fn header_value(cookie: &Cookie<'_>) -> HeaderValue {
    HeaderValue::try_from(cookie.to_string()).expect("a cookie of ASCII parts is a header value")
}
