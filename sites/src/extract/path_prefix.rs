//! Serves a router under a path prefix such as `/pwreset`, so that handlers and templates know only paths from the root.
//!
//! A request is under the prefix if its path begins with it, or if a proxy has removed it and names it in `X-Forwarded-Prefix`. Its response
//! gets the prefix in `Location` and in the URLs of a page. Other requests are served at the root, for health checks and joining nodes.
//!
//! Add any new HTML attribute with a URL to this layer.

use axum::Router;
use axum::body::{Body, to_bytes};
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, Uri, header};
use passquorum_domain::types::address::SiteUrl;
use std::sync::Arc;

/// The attributes in which the templates have URLs.
const URL_ATTRIBUTES: [&str; 8] =
    ["action", "data-address", "data-lookup-at", "data-refresh", "formaction", "href", "src", "srcset"];

/// The prefix of a request. Empty at the root.
#[derive(Debug, Clone, Default)]
pub(crate) struct PathPrefix(Option<Arc<str>>);

impl PathPrefix {
    pub(crate) fn as_str(&self) -> &str {
        self.0.as_deref().unwrap_or_default()
    }
}

/// Serves `router` under the path of `site` too.
pub fn mount_under_prefix(router: Router, site: &SiteUrl) -> Router {
    if site.prefix().is_empty() {
        return router;
    }
    // A layer of `router` itself would run after the route is chosen.
    Router::new().fallback_service(router).layer(from_fn_with_state(Arc::from(site.prefix()), rewrite_paths))
}

async fn rewrite_paths(State(prefix): State<Arc<str>>, mut request: Request, next: Next) -> Response {
    let forwarded_prefix = request.headers().get("x-forwarded-prefix").and_then(|value| value.to_str().ok());
    match strip_prefix(&prefix, request.uri()) {
        Some(inner) => *request.uri_mut() = inner,
        None if forwarded_prefix
            .is_some_and(|forwarded_prefix| forwarded_prefix.trim_end_matches('/') == &*prefix) => {}
        None => return next.run(request).await,
    }
    request.extensions_mut().insert(PathPrefix(Some(Arc::clone(&prefix))));
    let (mut head, body) = next.run(request).await.into_parts();
    let text = |name| head.headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default();
    let is_page = text(header::CONTENT_TYPE).starts_with("text/html");
    let target = Some(text(header::LOCATION)).filter(|target| is_root_relative(target));
    if let Some(Ok(target)) = target.map(|target| HeaderValue::try_from(format!("{prefix}{target}"))) {
        head.headers.insert(header::LOCATION, target);
    }
    if !is_page {
        return Response::from_parts(head, body);
    }
    let Ok(page) = to_bytes(body, usize::MAX).await else {
        return StatusCode::INTERNAL_SERVER_ERROR.into_response();
    };
    head.headers.remove(header::CONTENT_LENGTH);
    Response::from_parts(head, Body::from(prefix_urls(&prefix, &String::from_utf8_lossy(&page))))
}

/// The URL after the prefix. People and IIS ignore the case of a path.
pub(crate) fn strip_prefix(prefix: &str, uri: &Uri) -> Option<Uri> {
    let (start, rest) = uri.path().split_at_checked(prefix.len())?;
    let rest = if rest.is_empty() { "/" } else { rest };
    let query = uri.query().map(|query| format!("?{query}")).unwrap_or_default();
    let has_prefix = start.eq_ignore_ascii_case(prefix) && is_root_relative(rest);
    has_prefix.then(|| format!("{rest}{query}").parse().ok()).flatten()
}

fn is_root_relative(url: &str) -> bool {
    url.starts_with('/') && !url.starts_with("//")
}

/// Pages escape every quotation mark in a text, so each `="` begins the value of an attribute.
pub(crate) fn prefix_urls(prefix: &str, page: &str) -> String {
    let mut output = String::with_capacity(page.len() + page.len() / 8);
    for chunk in page.split_inclusive("=\"") {
        let name = output.strip_suffix("=\"").and_then(|before| before.rsplit(char::is_whitespace).next());
        if is_root_relative(chunk) && name.is_some_and(|name| URL_ATTRIBUTES.contains(&name)) {
            output.push_str(prefix);
        }
        output.push_str(chunk);
    }
    output
}
