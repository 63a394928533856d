//! The tour's reverse proxy. It speaks plain HTTP with the browser and HTTPS with the nodes.
//!
//! Any web page can make a browser send requests to `localhost`, so those with another `Host` or `Origin` are refused.

use crate::cli::commands::fleet::balancer::LoadBalancer;
use axum::Router;
use axum::body::Body;
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{Html, IntoResponse, Response};
use http::{HeaderMap, HeaderValue, StatusCode, header};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

const MAX_BODY_BYTES: usize = 2 * 1024 * 1024;
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(55);
/// Browsers accept cookies with this prefix over HTTPS only.
const SECURE_PREFIX: &str = "__Host-";
const MASTHEAD_TAG: &str = "<header class=\"masthead\">";
const TOUR_BAR_HTML: &str = "<aside class=\"tour-bar\" lang=\"en\" dir=\"ltr\" aria-label=\"Tour\">All users and their history are sample data. \
                   <a href=\"/\">Back to the guide</a></aside>";
const NO_NODE_HTML: &str = "<!doctype html><html lang=\"en\"><title>No node answered</title><h1>No node answered</h1>\
                       <p>Reload this page, or <a href=\"/\">start a node in the guide</a>.</p></html>";

pub(super) struct TourProxy {
    host: String,
    /// Cookies are shared by all ports of a host, so each tour has a prefix of its own.
    cookie_prefix: String,
    balancer: OnceLock<LoadBalancer>,
}

impl TourProxy {
    pub(super) fn new(port: u16) -> Self {
        Self {
            host: format!("localhost:{port}"),
            cookie_prefix: format!("tour{port}-"),
            balancer: OnceLock::new(),
        }
    }

    pub(super) fn origin(&self) -> String {
        format!("http://{}", self.host)
    }

    pub(super) fn set_balancer(&self, balancer: LoadBalancer) {
        self.balancer.get_or_init(|| balancer);
    }

    fn is_same_origin(&self, headers: &HeaderMap) -> bool {
        headers.get_all(header::HOST).iter().eq([&self.host])
            && headers.get_all(header::ORIGIN).iter().all(|origin| *origin == self.origin())
    }

    /// Passes only the tour's own cookies, under the names that the nodes gave them.
    fn restore_cookies(&self, headers: &mut HeaderMap) {
        let lines = headers.get_all(header::COOKIE).iter().filter_map(|line| line.to_str().ok());
        let cookies = lines
            .flat_map(|line| line.split(';'))
            .filter_map(|pair| pair.trim().strip_prefix(&self.cookie_prefix));
        let line = cookies.map(|pair| format!("{SECURE_PREFIX}{pair}")).collect::<Vec<_>>().join("; ");
        headers.remove(header::COOKIE);
        headers.extend(
            HeaderValue::try_from(line)
                .ok()
                .filter(|line| !line.is_empty())
                .map(|line| (header::COOKIE, line)),
        );
    }

    /// Rewrites the cookies that a node sets, so that every browser accepts them over HTTP.
    fn relax_cookies(&self, headers: &mut HeaderMap) {
        let relaxed = |cookie: &HeaderValue| {
            let cookie = cookie.to_str().ok()?.strip_prefix(SECURE_PREFIX)?.replace("; Secure", "");
            Some((header::SET_COOKIE, HeaderValue::try_from(format!("{}{cookie}", self.cookie_prefix)).ok()?))
        };
        let cookies: Vec<_> = headers.get_all(header::SET_COOKIE).iter().filter_map(relaxed).collect();
        headers.remove(header::SET_COOKIE);
        headers.extend(cookies);
    }
}

/// Serves the tour's own routes, and forwards all other requests.
pub(super) fn router(proxy: Arc<TourProxy>, tour_routes: Router) -> Router {
    let nodes = Router::new().fallback(forward).with_state(Arc::clone(&proxy));
    tour_routes.merge(nodes).layer(from_fn_with_state(proxy, require_same_origin))
}

async fn require_same_origin(State(proxy): State<Arc<TourProxy>>, request: Request, next: Next) -> Response {
    if !proxy.is_same_origin(request.headers()) {
        return (StatusCode::FORBIDDEN, format!("Open the tour at {}/\n", proxy.origin())).into_response();
    }
    let mut response = next.run(request).await;
    // Under the nodes' own policy, browsers send `Origin: null` with every form.
    response.headers_mut().insert(header::REFERRER_POLICY, HeaderValue::from_static("same-origin"));
    response
}

async fn forward(State(proxy): State<Arc<TourProxy>>, request: Request) -> Response {
    let (mut parts, body) = request.into_parts();
    let Ok(body) = axum::body::to_bytes(body, MAX_BODY_BYTES).await else {
        return (StatusCode::PAYLOAD_TOO_LARGE, "The tour accepts requests of at most 2 MiB.\n")
            .into_response();
    };
    parts.headers.remove(header::TRANSFER_ENCODING);
    proxy.restore_cookies(&mut parts.headers);
    let response = async {
        proxy.balancer.get()?.send(&http::Request::from_parts(parts, body), RESPONSE_TIMEOUT).await.ok()
    };
    let Some(response) = response.await else {
        return (StatusCode::SERVICE_UNAVAILABLE, Html(NO_NODE_HTML)).into_response();
    };
    let (mut parts, body) = response.into_parts();
    proxy.relax_cookies(&mut parts.headers);
    for name in [header::CONTENT_LENGTH, header::TRANSFER_ENCODING, header::CONNECTION] {
        parts.headers.remove(name);
    }
    let is_page =
        parts.headers.get(header::CONTENT_TYPE).is_some_and(|kind| kind.as_bytes().starts_with(b"text/html"));
    let page = str::from_utf8(&body)
        .ok()
        .filter(|_| is_page)
        .map(|page| page.replacen(MASTHEAD_TAG, &[TOUR_BAR_HTML, MASTHEAD_TAG].concat(), 1));
    Response::from_parts(parts, page.map_or_else(|| Body::from(body), Body::from))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn headers(pairs: &[(&'static str, &str)]) -> HeaderMap {
        pairs.iter().map(|(name, value)| (name.parse().unwrap(), value.parse().unwrap())).collect()
    }

    #[test]
    fn foreign_host_or_origin_is_refused() {
        let proxy = TourProxy::new(8453);
        let host = ("host", "localhost:8453");
        assert!(
            proxy.is_same_origin(&headers(&[host]))
                && proxy.is_same_origin(&headers(&[host, ("origin", "http://localhost:8453")]))
        );
        for origin in ["null", "http://localhost:8454", "https://localhost:8453", "http://other.example"] {
            assert!(!proxy.is_same_origin(&headers(&[host, ("origin", origin)])), "{origin}");
        }
        for hosts in [&[][..], &[("host", "other.example:8453")], &[host, ("host", "other.example")]] {
            assert!(!proxy.is_same_origin(&headers(hosts)), "{hosts:?}");
        }
    }

    #[test]
    fn a_cookie_returns_under_its_own_name_and_those_of_other_programs_stay_out() {
        let proxy = TourProxy::new(8453);
        let mut set = headers(&[
            ("set-cookie", "__Host-pq-a=1; HttpOnly; Secure; Path=/"),
            ("set-cookie", "__Host-pq-b=2"),
        ]);
        proxy.relax_cookies(&mut set);
        assert!(
            set.get_all("set-cookie")
                .iter()
                .eq(["tour8453-pq-a=1; HttpOnly; Path=/", "tour8453-pq-b=2"].iter())
        );
        let mut sent = headers(&[("cookie", "other=9; tour8453-pq-a=1; tour9453-pq-a=3; __Host-pq-a=4")]);
        proxy.restore_cookies(&mut sent);
        assert_eq!(sent["cookie"], "__Host-pq-a=1");
    }
}
