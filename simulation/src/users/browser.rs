//! A browser without JavaScript. It keeps cookies, follows redirects, and sends its requests to any node, like a load balancer.
//! Requests and answers can be lost.

use super::form::{ParsedForm, ParsedPage};
use super::recording_consensus::RUN;
use super::sites::SimulatedSites;
use crate::context::node::SimulatedNode;
use crate::context::{SimContext, SimPhase};
use crate::fact_log::{RunNumber, SECRET_MARKER};
use axum::body::Body;
use axum::response::Response;
use http::{Method, Request, header};
use http_body_util::BodyExt as _;
use passquorum_sites::PeerAddress;
use rand::RngExt as _;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;
use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{sleep, timeout};
use tower::ServiceExt as _;

/// How long a user waits for a page.
const PAGE_TIMEOUT: Duration = Duration::from_secs(12);
/// The probability that a request or an answer is lost during faults.
const LOSS_RATE: f64 = 0.02;

pub(super) struct SimulatedBrowser {
    stage: Arc<SimContext>,
    sites: Arc<SimulatedSites>,
    pub(super) rng: SmallRng,
    pub(super) cookies: BTreeMap<String, String>,
    /// The run for which it is used.
    pub(super) run: RunNumber,
    address: IpAddr,
    /// Whether each request may go to another node.
    roams: bool,
    at: Option<Arc<SimulatedNode>>,
}

/// The result of a request.
#[derive(Debug)]
pub(super) struct BrowserResponse {
    /// The page after all redirects.
    pub(super) page: ParsedPage,
    /// Whether the page came by a redirect that carried no result of the form.
    pub(super) redirected: bool,
}

type BufferedResponse = (u16, http::HeaderMap, Vec<u8>);

impl SimulatedBrowser {
    /// A browser without cookies.
    #[must_use]
    pub(super) fn new(stage: &Arc<SimContext>, sites: &Arc<SimulatedSites>) -> Self {
        let mut rng = stage.generator();
        let address = IpAddr::V4(Ipv4Addr::new(10, rng.random(), rng.random(), rng.random()));
        let stage = Arc::clone(stage);
        let sites = Arc::clone(sites);
        Self { stage, sites, roams: rng.random(), rng, cookies: BTreeMap::new(), run: 0, address, at: None }
    }

    /// A second window with the same cookies. It chooses its nodes independently.
    #[must_use]
    pub(super) fn twin(&self) -> Self {
        let twin = Self::new(&self.stage, &self.sites);
        Self { cookies: self.cookies.clone(), run: self.run, address: self.address, ..twin }
    }

    pub(super) async fn get(&mut self, path: &str) -> Option<BrowserResponse> {
        self.follow(Method::GET, path, String::new()).await
    }

    pub(super) async fn post(&mut self, form: &ParsedForm) -> Option<BrowserResponse> {
        self.follow(Method::POST, &form.action, form.encoded()).await
    }

    async fn follow(&mut self, method: Method, path: &str, body: String) -> Option<BrowserResponse> {
        let mut method = method;
        let mut path = path.to_owned();
        let mut body = body;
        let mut redirected = false;
        let mut has_flash = false;
        for _ in 0..6 {
            let Some((status, headers, bytes)) = self.send(method.clone(), &path, body.clone()).await else {
                // The browser repeats the request for a page, but not a form.
                if !redirected {
                    return None;
                }
                sleep(Duration::from_millis(100)).await;
                continue;
            };
            let location = headers.get(header::LOCATION).and_then(|to| to.to_str().ok());
            match location.filter(|_| (300..400).contains(&status)) {
                Some(to) => {
                    // This cookie carries the result of the form, which the last page shows.
                    let mut cookies = headers.get_all(header::SET_COOKIE).iter();
                    has_flash |= cookies.any(|cookie| cookie.as_bytes().starts_with(b"__Host-pq-said="));
                    (method, path, body, redirected) = (Method::GET, to.to_owned(), String::new(), true);
                }
                None => {
                    let html = String::from_utf8_lossy(&bytes).into_owned();
                    return Some(BrowserResponse {
                        page: ParsedPage { status, html },
                        redirected: redirected && !has_flash,
                    });
                }
            }
        }
        None
    }

    async fn send(&mut self, method: Method, path: &str, body: String) -> Option<BufferedResponse> {
        let loses = self.stage.act() == SimPhase::Faults;
        if loses && self.rng.random_bool(LOSS_RATE) {
            sleep(Duration::from_millis(500)).await;
            return None;
        }
        let node = self.pick()?;
        let cookies: Vec<_> = self.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
        let request = Request::builder()
            .method(method)
            .uri(path)
            .header(header::COOKIE, cookies.join("; "))
            .header(header::CONTENT_TYPE, "application/x-www-form-urlencoded")
            .extension(PeerAddress(self.address))
            .body(Body::from(body))
            .ok()?;
        let sites = Arc::clone(&self.sites);
        let run = self.run;
        let answer = node.run_job(move |ports| {
            RUN.scope(run, async move { whole(sites.of(ports.node)?.oneshot(request).await.ok()?).await })
        });
        let lost = loses && self.rng.random_bool(LOSS_RATE);
        let whole = timeout(PAGE_TIMEOUT, answer).await.ok().and_then(Result::ok).flatten();
        let Some(whole) = whole.filter(|_| !lost) else {
            self.at = None;
            return None;
        };
        for cookie in whole.1.get_all(header::SET_COOKIE).iter().filter_map(|cookie| cookie.to_str().ok()) {
            if let Some((name, rest)) = cookie.split_once('=') {
                let value = rest.split(';').next().unwrap_or("");
                self.cookies.insert(name.to_owned(), value.to_owned());
            }
        }
        if contains(&whole.2, SECRET_MARKER.as_bytes()) {
            self.stage.surroundings.watch.breaks(crate::invariant::InvariantError::new(
                "no-secret-at-rest",
                format!("the page {path} shows a secret that was typed"),
            ));
        }
        Some(whole)
    }

    /// Chooses a running node with the realm key.
    fn pick(&mut self) -> Option<Arc<SimulatedNode>> {
        if let Some(node) = self.at.as_ref().filter(|node| node.is_up() && !self.roams) {
            return Some(Arc::clone(node));
        }
        let serves = |node: &Arc<SimulatedNode>| node.is_up() && node.role.holds_keys();
        let nodes: Vec<_> = self.stage.nodes().into_iter().filter(serves).collect();
        self.at = nodes.choose(&mut self.rng).cloned();
        self.at.clone()
    }
}

async fn whole(response: Response) -> Option<BufferedResponse> {
    let (parts, body) = response.into_parts();
    let bytes = body.collect().await.ok()?.to_bytes().to_vec();
    Some((parts.status.as_u16(), parts.headers, bytes))
}

fn contains(text: &[u8], part: &[u8]) -> bool {
    text.windows(part.len()).any(|window| window == part)
}
