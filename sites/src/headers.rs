//! The middleware around every request. It adds the request id, the visit, the error page and the security headers.

use crate::extract::computer::ComputerParams;
use crate::extract::source::{self, marked};
use crate::extract::tab::BrowserTab;
use crate::extract::{LANGUAGE_PARAM, RequestContext, cookies, speaks, stored_cookies};
use crate::page_error::PageError;
use crate::view;
use crate::view::flash;
use crate::view::flash::FlashMessage;
use axum::Router;
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{Html, IntoResponse, Response};
use http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, header};
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::rate_limit::LimitKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::language::Language;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::app::source_limits::SourceLimitError;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::{LanguagePreferences, Locale, MessageKey, text};
use passquorum_sites_engine::visitor::session::BrowserId;

/// The Content Security Policy of pages.
static PAGE_CSP: HeaderValue = HeaderValue::from_static(
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; \
     form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
);

/// The same for pages that ask for a new password. Only they may run WebAssembly.
static PASSWORD_PAGE_CSP: HeaderValue = HeaderValue::from_static(
    "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self'; connect-src 'self'; \
     form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
);

/// The same for pages that preview a logo. Only they may contain an image.
static LOGO_PAGE_CSP: HeaderValue = HeaderValue::from_static(
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; \
     form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
);

/// The Content Security Policy of all other responses: the browser may load, run and frame nothing.
static DENY_ALL_CSP: HeaderValue = HeaderValue::from_static("default-src 'none'; frame-ancestors 'none'");

/// The other headers of every response.
static SECURITY_HEADERS: [(HeaderName, HeaderValue); 8] = [
    (header::CACHE_CONTROL, HeaderValue::from_static("no-store")),
    (header::STRICT_TRANSPORT_SECURITY, HeaderValue::from_static("max-age=31536000")),
    (header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff")),
    (header::X_FRAME_OPTIONS, HeaderValue::from_static("DENY")),
    (header::REFERRER_POLICY, HeaderValue::from_static("no-referrer")),
    (
        HeaderName::from_static("permissions-policy"),
        HeaderValue::from_static("camera=(), microphone=(), geolocation=()"),
    ),
    (HeaderName::from_static("cross-origin-opener-policy"), HeaderValue::from_static("same-origin")),
    (HeaderName::from_static("cross-origin-resource-policy"), HeaderValue::from_static("same-origin")),
];

/// Completes the sites' router: adds a page for unsupported methods, and wraps all routes in [`around`].
pub(crate) fn wrap(sites: Router<App>, app: App) -> Router {
    sites
        .method_not_allowed_fallback(|| async {
            PageError(
                AppError::bad_input(MessageKey("bad-method")).status(StatusCode::METHOD_NOT_ALLOWED.as_u16()),
            )
        })
        .layer(from_fn_with_state(app.clone(), around))
        .with_state(app)
}

async fn around(State(app): State<App>, mut request: Request, next: Next) -> Response {
    let known = cookies::browser(request.headers());
    let entropy = &*app.ports.entropy;
    let (id, browser) =
        known.map_or_else(|| BrowserId::fresh(entropy), |browser| (fresh_uuid(entropy), browser));
    let (spoken, chosen) = spoken(&app, &request);
    let cookies = request.headers().get_all(header::COOKIE).iter();
    let mut visit = RequestContext {
        request: id,
        browser,
        source: source::source_of(&request, &app.settings).into(),
        host: host_of(&request),
        prefix: request.extensions().get().cloned().unwrap_or_default(),
        path: request.uri().path().to_owned(),
        cookies: cookies.map(|cookie| (header::COOKIE, cookie.clone())).collect(),
        spoken,
        computer: ComputerParams::of(request.uri()),
        tab: BrowserTab::of(request.uri()),
        wrong: None,
    };
    let said = FlashMessage::brought(request.method(), &visit);
    let failed = said.as_ref().and_then(FlashMessage::failure);
    visit.wrong = said.and_then(FlashMessage::wrong);
    let is_form = request.method() == Method::POST;
    let is_of_staff = stored_cookies::apply_to(&visit.path);
    let mut response = match app.sources.enter(source::counted(&request, &app.settings)) {
        Ok(_until_answered) => {
            if is_of_staff {
                visit.cookies = stored_cookies::fetched(&app.ports, &visit.cookies).await;
            }
            request.extensions_mut().insert(visit.clone());
            match failed {
                Some((request, failure)) => {
                    view::failure_page(&app, &RequestContext { request, ..visit.clone() }, &failure)
                }
                None => next.run(request).await,
            }
        }
        Err(SourceLimitError) => {
            let failure = AppError::new(ErrorCode::TooManyRequests).saying(text::SOURCE_LIMIT_REACHED);
            marked(PageError(failure).into_response(), LimitKind::SourceRequests)
        }
    };
    if is_of_staff {
        stored_cookies::store(&app.ports, response.headers_mut()).await;
    }
    if let Some(failure) = response.extensions_mut().remove::<AppError>() {
        failure.log(visit.request);
        let other_cookies = response.headers().get_all(header::SET_COOKIE).iter().map(HeaderValue::len).sum();
        let told = is_form.then(|| flash::failed(&app, &visit, &failure, other_cookies)).flatten();
        let mut page = told.unwrap_or_else(|| view::failure_page(&app, &visit, &failure));
        *page.extensions_mut() = std::mem::take(response.extensions_mut());
        for cookie in response.headers().get_all(header::SET_COOKIE) {
            page.headers_mut().append(header::SET_COOKIE, cookie.clone());
        }
        response = page;
    }
    if !flash::is_sent(&response)
        && let Some(over) = flash::over(&visit)
    {
        response.headers_mut().append(header::SET_COOKIE, over);
    }
    let for_people = !visit.path.starts_with("/api/") && !visit.path.starts_with("/static/");
    if known.is_none() && for_people {
        response.headers_mut().append(header::SET_COOKIE, cookies::set_browser(&app.ports, visit.browser));
    }
    if let Some(language) = chosen {
        response.headers_mut().append(header::SET_COOKIE, cookies::set_language(&language));
    }
    if for_people {
        tell_language(response.headers_mut(), &visit);
    }
    let policy = match response.extensions().get() {
        None => &PAGE_CSP,
        Some(view::CspException::WebAssembly) => &PASSWORD_PAGE_CSP,
        Some(view::CspException::InlineImages) => &LOGO_PAGE_CSP,
    };
    secure(response.headers_mut(), policy, &visit);
    response
}

/// HTTP/2 has the host in the URL, and HTTP/1.1 in a header.
fn host_of(request: &Request) -> Option<String> {
    let in_header = || request.headers().get(header::HOST)?.to_str().ok();
    request.uri().authority().map(|authority| authority.as_str()).or_else(in_header).map(str::to_owned)
}

/// Adds the security headers that a response lacks. For responses of the API, of probes, and those sent before a
/// request reaches a handler.
pub fn guard(headers: &mut HeaderMap) {
    fill(headers, &DENY_ALL_CSP);
}

/// A page that is no part of a site, with the same security headers.
pub fn page_response(html: String) -> Response {
    let mut response = Html(html).into_response();
    fill(response.headers_mut(), &PAGE_CSP);
    response
}

fn fill(headers: &mut HeaderMap, policy: &HeaderValue) {
    headers.entry(header::CONTENT_SECURITY_POLICY).or_insert_with(|| policy.clone());
    for (name, value) in &SECURITY_HEADERS {
        headers.entry(name).or_insert_with(|| value.clone());
    }
}

/// Returns the visitor's language. Also returns the language that this request selects, if any, to keep for later ones.
fn spoken(app: &App, request: &Request) -> (Locale, Option<Language>) {
    if !speaks(request.uri().path()) {
        return (Locale::english(), None);
    }
    let locales = app.locales();
    let mut pairs =
        request.uri().query().unwrap_or_default().split('&').filter_map(|pair| pair.split_once('='));
    let asked = pairs.find(|(key, _)| *key == LANGUAGE_PARAM).and_then(|(_, tag)| tag.parse().ok());
    let asked = asked.filter(|language| locales.has(language));
    let config = app.ports.local_config();
    let wishes = LanguagePreferences {
        chosen: asked.clone().or_else(|| cookies::language(request.headers())),
        accepted: request.headers().get(header::ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok()),
        usual: config.as_ref().and_then(|config| config.general.mail.as_ref()).map(|mail| &mail.language),
    };
    (locales.choose(wishes), asked)
}

fn tell_language(headers: &mut HeaderMap, visit: &RequestContext) {
    if let Ok(language) = HeaderValue::try_from(visit.spoken.texts.language().as_str()) {
        headers.insert(header::CONTENT_LANGUAGE, language);
    }
    if visit.has_languages() {
        headers.append(header::VARY, HeaderValue::from_static("Accept-Language, Cookie"));
    }
}

fn secure(headers: &mut HeaderMap, policy: &HeaderValue, visit: &RequestContext) {
    fill(headers, policy);
    if let Ok(id) = HeaderValue::try_from(visit.request.to_string()) {
        headers.insert(HeaderName::from_static("x-request-id"), id);
    }
}
