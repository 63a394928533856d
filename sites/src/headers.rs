//! The middleware around every request. It adds the request id, the visit, the error page and the security headers.

use crate::extract::computer::ComputerParams;
use crate::extract::source::{self, with_limit_kind};
use crate::extract::tab::BrowserTab;
use crate::extract::{LANGUAGE_PARAM, RequestContext, cookies, is_translated_path, stored_cookies};
use crate::page_error::PageError;
use crate::view;
use crate::view::flash;
use crate::view::flash::FlashMessage;
use axum::Router;
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{Html, IntoResponse, Response};
use http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, header};
use passquorum_domain::ports::random_uuid;
use passquorum_domain::rate_limit::LimitKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::language::Language;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::app::source_limits::SourceLimitError;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::{LanguagePreferences, Locale, MessageKey, text};
use passquorum_sites_engine::ports::request_state;
use passquorum_sites_engine::request_log;
use passquorum_sites_engine::visitor::session::BrowserId;
use tokio::time::Instant;
use tracing::Instrument as _;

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

/// Completes the sites' router: adds a page for unsupported methods, and wraps all routes in [`site_middleware`].
pub(crate) fn with_middleware(sites: Router<App>, app: App) -> Router {
    sites
        .method_not_allowed_fallback(|| async {
            PageError(
                AppError::bad_input(MessageKey("bad-method"))
                    .with_status(StatusCode::METHOD_NOT_ALLOWED.as_u16()),
            )
        })
        .layer(from_fn_with_state(app.clone(), site_middleware))
        .with_state(app)
}

async fn site_middleware(State(app): State<App>, mut request: Request, next: Next) -> Response {
    let known_browser = cookies::browser_id(request.headers());
    let entropy = &*app.ports.entropy;
    let (id, browser) = known_browser.map_or_else(
        || BrowserId::generate_with_request_id(entropy),
        |browser| (random_uuid(entropy), browser),
    );
    let (locale, selected_language) = negotiate_locale(&app, &request);
    let cookies = request.headers().get_all(header::COOKIE).iter();
    let (address, is_behind_proxy) = source::trace_source(&request, &app.settings);
    let mut request_context = RequestContext {
        is_post: request.method() == Method::POST,
        request_id: id,
        browser,
        source: address.into(),
        is_behind_proxy,
        host: request_host(&request),
        prefix: request.extensions().get().cloned().unwrap_or_default(),
        path: request.uri().path().to_owned(),
        cookies: cookies.map(|cookie| (header::COOKIE, cookie.clone())).collect(),
        locale,
        computer: ComputerParams::from_uri(request.uri()),
        tab: BrowserTab::from_uri(request.uri()),
        rejected_form: None,
    };
    let flash_message = FlashMessage::from_cookie(request.method(), &request_context);
    let flash_error = flash_message.as_ref().and_then(FlashMessage::error);
    request_context.rejected_form = flash_message.and_then(FlashMessage::into_rejected_form);
    let is_form = request.method() == Method::POST;
    let is_staff_page = stored_cookies::is_staff_path(&request_context.path);
    let mut response = match app.sources.admit_request(source::rate_limit_key(&request, &app.settings)) {
        Ok(_permit) => {
            if is_staff_page {
                request_context.cookies =
                    stored_cookies::resolve_references(&app.ports, &request_context.cookies).await;
            }
            request.extensions_mut().insert(request_context.clone());
            match flash_error {
                Some((request_id, error)) => view::render_error_page(
                    &app,
                    &RequestContext { request_id, ..request_context.clone() },
                    &error,
                ),
                None if is_staff_page && request.method() == Method::GET => {
                    request_state::read_once(Box::pin(run_logged(request, next)))
                        .instrument(request_log::span(id))
                        .await
                }
                None => run_logged(request, next).instrument(request_log::span(id)).await,
            }
        }
        Err(SourceLimitError) => {
            let error = AppError::new(ErrorCode::TooManyRequests).with_message(text::SOURCE_LIMIT_REACHED);
            with_limit_kind(PageError(error).into_response(), LimitKind::SourceRequests)
        }
    };
    if is_staff_page {
        stored_cookies::store_values(&app.ports, response.headers_mut()).await;
    }
    if let Some(error) = response.extensions_mut().remove::<AppError>() {
        error.log(request_context.request_id);
        let other_cookies_len =
            response.headers().get_all(header::SET_COOKIE).iter().map(HeaderValue::len).sum();
        let flash_redirect = is_form
            .then(|| flash::redirect_with_error(&request_context, &error, other_cookies_len))
            .flatten();
        let mut page =
            flash_redirect.unwrap_or_else(|| view::render_error_page(&app, &request_context, &error));
        *page.extensions_mut() = std::mem::take(response.extensions_mut());
        for cookie in response.headers().get_all(header::SET_COOKIE) {
            page.headers_mut().append(header::SET_COOKIE, cookie.clone());
        }
        response = page;
    }
    if !flash::sets_cookie(&response)
        && let Some(clear_cookie) = flash::clear_cookie(&request_context)
    {
        response.headers_mut().append(header::SET_COOKIE, clear_cookie);
    }
    let is_page = !request_context.path.starts_with("/api/") && !request_context.path.starts_with("/static/");
    if known_browser.is_none() && is_page {
        response
            .headers_mut()
            .append(header::SET_COOKIE, cookies::set_browser(&app.ports, request_context.browser));
    }
    if let Some(language) = selected_language {
        response.headers_mut().append(header::SET_COOKIE, cookies::set_language(&language));
    }
    if is_page {
        add_language_headers(response.headers_mut(), &request_context);
    }
    let csp = match response.extensions().get() {
        None => &PAGE_CSP,
        Some(view::CspException::WebAssembly) => &PASSWORD_PAGE_CSP,
        Some(view::CspException::InlineImages) => &LOGO_PAGE_CSP,
    };
    add_page_headers(response.headers_mut(), csp, &request_context);
    response
}

/// The line has no path, since that may contain a name or a code.
async fn run_logged(request: Request, next: Next) -> Response {
    let started = Instant::now();
    let response = passquorum_sites_engine::users::share_reads(next.run(request)).await;
    tracing::debug!(
        status = response.status().as_u16(),
        elapsed_ms = request_log::elapsed_ms(started),
        "page"
    );
    response
}

/// HTTP/2 has the host in the URL, and HTTP/1.1 in a header.
fn request_host(request: &Request) -> Option<String> {
    let in_header = || request.headers().get(header::HOST)?.to_str().ok();
    request.uri().authority().map(|authority| authority.as_str()).or_else(in_header).map(str::to_owned)
}

/// Adds the security headers that a response lacks. For responses of the API, of probes, and those sent before a
/// request reaches a handler.
pub fn add_security_headers(headers: &mut HeaderMap) {
    insert_defaults(headers, &DENY_ALL_CSP);
}

/// A page that is no part of a site, with the same security headers.
pub fn page_response(html: String) -> Response {
    let mut response = Html(html).into_response();
    insert_defaults(response.headers_mut(), &PAGE_CSP);
    response
}

fn insert_defaults(headers: &mut HeaderMap, csp: &HeaderValue) {
    headers.entry(header::CONTENT_SECURITY_POLICY).or_insert_with(|| csp.clone());
    for (name, value) in &SECURITY_HEADERS {
        headers.entry(name).or_insert_with(|| value.clone());
    }
}

/// Returns the visitor's language. Also returns the language that this request selects, if any, to keep for later ones.
fn negotiate_locale(app: &App, request: &Request) -> (Locale, Option<Language>) {
    if !is_translated_path(request.uri().path()) {
        let mut locale = Locale::english();
        locale.texts = locale.texts.with_zone(app.ports.zone());
        return (locale, None);
    }
    let locales = app.locales();
    let mut pairs =
        request.uri().query().unwrap_or_default().split('&').filter_map(|pair| pair.split_once('='));
    let requested = pairs.find(|(key, _)| *key == LANGUAGE_PARAM).and_then(|(_, tag)| tag.parse().ok());
    let requested = requested.filter(|language| locales.is_offered(language));
    let config = app.ports.local_config();
    let preferences = LanguagePreferences {
        selected: requested.clone().or_else(|| cookies::language(request.headers())),
        accept_language: request.headers().get(header::ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok()),
        realm_default: config
            .as_ref()
            .and_then(|config| config.general.email.as_ref())
            .map(|email| &email.language),
    };
    (locales.negotiate(preferences), requested)
}

fn add_language_headers(headers: &mut HeaderMap, request_context: &RequestContext) {
    if let Ok(language) = HeaderValue::try_from(request_context.locale.texts.language().as_str()) {
        headers.insert(header::CONTENT_LANGUAGE, language);
    }
    if request_context.is_translated() {
        headers.append(header::VARY, HeaderValue::from_static("Accept-Language, Cookie"));
    }
}

fn add_page_headers(headers: &mut HeaderMap, csp: &HeaderValue, request_context: &RequestContext) {
    insert_defaults(headers, csp);
    if let Ok(id) = HeaderValue::try_from(request_context.request_id.to_string()) {
        headers.insert(HeaderName::from_static("x-request-id"), id);
    }
}
