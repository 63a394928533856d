//! Checks one URL: the connection, the redirects, the page at the end, and which nodes answer repeated requests.

use super::connect::{ConnectError, DiagnosisClient, StageNotes};
use super::proxy;
use super::report::{DiagnosisReport, DiagnosisStage, Fault};
use bytes::Bytes;
use http::{Response, StatusCode, header};
use passquorum_client::proxy::ProxyChoice;
use passquorum_client::settings::ProxySettings;
use passquorum_client::target_url::TargetUrl;
use std::collections::{BTreeMap, BTreeSet};

/// How many redirects a client follows.
const MAX_REDIRECTS: usize = 5;
/// The least number of repeated requests.
const MIN_PROBES: usize = 6;
/// The most, however many nodes serve the URL.
const MAX_PROBES: usize = 24;
/// A tag in the head of each of our pages, whatever name an organisation gives the product.
const NODE_META_TAG: &str = "<meta name=\"passquorum-node\" content=\"";
/// The link to the task on our page. Its query describes the visitor's computer.
const TASK_PATH: &str = "/start/forgot-password";
/// The code on the load balancer's own page when no node answers.
const NO_NODE_CODE: &str = "PQ-NO-NODE";

/// Follows a URL to the page and returns whether a client can use it. `nodes` are the nodes that should serve this
/// URL.
pub(super) async fn check_url(
    url: &str,
    settings: Option<&ProxySettings>,
    nodes: &BTreeSet<String>,
    client: &DiagnosisClient,
    report: &mut DiagnosisReport,
) -> bool {
    let Some(target) = TargetUrl::parse(url) else {
        report.fail(DiagnosisStage::Choice, Some(url), Fault::UrlInvalid, "it is not the URL of a web site");
        return false;
    };
    if !target.is_tls {
        report.warn(
            DiagnosisStage::Choice,
            Some(url),
            Fault::UrlInClear,
            "what users type there can be read on the network",
        );
    }
    let mut last = None;
    for route in proxy::resolve_routes(settings, &target, client, report).await {
        match follow_redirects(&target, &route, client, report).await {
            Ok((page, page_url)) => return check_page(&page, &page_url, &route, nodes, client, report).await,
            Err(error) => {
                // A client tries the next connection only if the proxy itself cannot be reached.
                let is_fatal = error.fault != Fault::ProxyUnreachable;
                let ConnectError { stage, fault, detail } = error;
                if is_fatal {
                    report.fail(stage, Some(url), fault, detail);
                    return false;
                }
                last = Some((stage, fault, detail));
            }
        }
    }
    if let Some((stage, fault, detail)) = last {
        report.fail(stage, Some(url), fault, detail);
    }
    false
}

/// Follows redirects to a page.
async fn follow_redirects(
    target: &TargetUrl,
    route: &ProxyChoice,
    client: &DiagnosisClient,
    report: &mut DiagnosisReport,
) -> Result<(Response<Bytes>, TargetUrl), ConnectError> {
    let mut page_url = target.clone();
    for hop in 0..=MAX_REDIRECTS {
        let subject = page_url.to_string();
        let mut notes = StageNotes::new();
        let response = client.get(&page_url, route, &mut notes).await;
        // Later hops use the same connection, so their notes would repeat.
        if hop == 0 || response.is_err() {
            for (stage, detail) in notes {
                report.pass(stage, Some(&subject), detail);
            }
        }
        let response = response?;
        if !response.status().is_redirection() {
            return Ok((response, page_url));
        }
        let location = response.headers().get(header::LOCATION).and_then(|value| value.to_str().ok());
        let next = location.and_then(|location| resolve_redirect(&page_url, location));
        let error = |fault, detail| ConnectError { stage: DiagnosisStage::Redirects, fault, detail };
        let Some(next) = next else {
            return Err(error(
                Fault::RedirectElsewhere,
                format!("{} without a usable Location", response.status()),
            ));
        };
        if !page_url.is_same_host(&next) {
            return Err(error(Fault::RedirectElsewhere, format!("{} leads to {next}", response.status())));
        }
        report.pass(
            DiagnosisStage::Redirects,
            Some(&subject),
            format!("{} leads to {next}", response.status()),
        );
        page_url = next;
    }
    let detail = format!("more than {MAX_REDIRECTS} redirects");
    Err(ConnectError { stage: DiagnosisStage::Redirects, fault: Fault::RedirectLoop, detail })
}

/// What kind of page was found.
enum PageKind {
    /// Our page, from the node with this id.
    Passquorum {
        node: String,
        offers_reset: bool,
    },
    /// Our page or the load balancer's, saying that it cannot serve.
    Unavailable(Fault, String),
    Other(String),
}

fn classify_page(page: &Response<Bytes>) -> PageKind {
    let text = String::from_utf8_lossy(page.body());
    if text.contains(NO_NODE_CODE) {
        return PageKind::Unavailable(
            Fault::NoNodeBehind,
            format!("{}: the load balancer reaches no node", page.status()),
        );
    }
    if !text.contains(NODE_META_TAG) {
        let title = text_between(&text, "<title>", "</title>").unwrap_or("no title");
        return PageKind::Other(format!("{} {:?}: not a page of this product", page.status(), title.trim()));
    }
    if page.status() != StatusCode::OK {
        let code = text_between(&text, "<code>", "</code>").unwrap_or("no code");
        return PageKind::Unavailable(Fault::SiteNotReady, format!("{} with {code}", page.status()));
    }
    let node = text_between(&text, NODE_META_TAG, "\"").unwrap_or("?").to_owned();
    PageKind::Passquorum { node, offers_reset: offers_reset(&text) }
}

fn offers_reset(text: &str) -> bool {
    text.split(TASK_PATH).skip(1).any(|rest| rest.starts_with(['"', '?']))
}

fn text_between<'t>(text: &'t str, before: &str, after: &str) -> Option<&'t str> {
    Some(text.split_once(before)?.1.split_once(after)?.0)
}

async fn check_page(
    page: &Response<Bytes>,
    page_url: &TargetUrl,
    route: &ProxyChoice,
    nodes: &BTreeSet<String>,
    client: &DiagnosisClient,
    report: &mut DiagnosisReport,
) -> bool {
    let url = page_url.to_string();
    let subject = Some(url.as_str());
    match classify_page(page) {
        PageKind::Unavailable(fault, detail) => report.fail(DiagnosisStage::Page, subject, fault, detail),
        PageKind::Other(detail) => report.fail(DiagnosisStage::Page, subject, Fault::Stranger, detail),
        PageKind::Passquorum { offers_reset: false, node } => {
            let detail = format!("the page of node {node} does not offer Forgot my password");
            report.fail(DiagnosisStage::Page, subject, Fault::TaskMissing, detail);
        }
        PageKind::Passquorum { offers_reset: true, node } => {
            report.pass(
                DiagnosisStage::Page,
                subject,
                format!("the page of node {node} offers Forgot my password"),
            );
            probe_balancer(page, page_url, route, nodes, client, report).await;
            report.url = Some(url);
            return true;
        }
    }
    false
}

/// Repeats the request, each time over a new connection, to see which nodes answer at this URL.
async fn probe_balancer(
    first: &Response<Bytes>,
    page_url: &TargetUrl,
    route: &ProxyChoice,
    nodes: &BTreeSet<String>,
    client: &DiagnosisClient,
    report: &mut DiagnosisReport,
) {
    let url = page_url.to_string();
    let subject = Some(url.as_str());
    let mut hits: BTreeMap<String, usize> = BTreeMap::new();
    let mut failures = Vec::new();
    let rounds = nodes.len().saturating_mul(2).clamp(MIN_PROBES, MAX_PROBES);
    for _ in 0..rounds {
        match client.get(page_url, route, &mut StageNotes::new()).await {
            Ok(page) => match classify_page(&page) {
                PageKind::Passquorum { node, .. } => {
                    let count = hits.entry(node).or_default();
                    *count = count.saturating_add(1);
                }
                PageKind::Unavailable(_, detail) | PageKind::Other(detail) => failures.push(detail),
            },
            Err(error) => failures.push(error.detail),
        }
    }
    let hit_counts: Vec<_> = hits.iter().map(|(node, count)| format!("node {node} {count} times")).collect();
    let mut detail = format!("{rounds} repeated requests: {}", hit_counts.join(", "));
    let cookies = first.headers().get_all(header::SET_COOKIE).iter();
    let sticky: Vec<_> = cookies
        .filter_map(|cookie| Some(cookie.to_str().ok()?.split_once('=')?.0))
        .filter(|name| !name.starts_with("__Host-pq-"))
        .collect();
    detail.push_str(match (sticky.is_empty(), hits.len()) {
        (true, 0..=1) => "; there is one node, or the load balancer assigns clients to nodes by address",
        (true, _) => "; the load balancer is not sticky, as recommended",
        (false, _) => "; a cookie of the load balancer keeps a client on one node, which is not needed",
    });
    if let Some(reason) = failures.first() {
        let count = failures.len();
        report.fail(
            DiagnosisStage::Balancer,
            subject,
            Fault::Uneven,
            format!("{detail}; {count} requests failed: {reason}"),
        );
        return;
    }
    let missing: Vec<_> = nodes.iter().filter(|node| !hits.contains_key(*node)).map(String::as_str).collect();
    if missing.is_empty() {
        report.pass(DiagnosisStage::Balancer, subject, detail);
    } else if hits.len() > 1 || nodes.len() > 1 {
        let detail = format!(
            "{detail}; according to a service connection point, node {} also serves this URL",
            missing.join(", ")
        );
        report.fail(DiagnosisStage::Balancer, subject, Fault::NodeMissing, detail);
    } else {
        let detail = format!("{detail}; the service connection point names node {}", missing.join(", "));
        report.warn(DiagnosisStage::Balancer, subject, Fault::NodeMissing, detail);
    }
}

/// Resolves a `Location` header as the client's browser does.
fn resolve_redirect(base: &TargetUrl, location: &str) -> Option<TargetUrl> {
    TargetUrl::parse(url::Url::parse(&base.to_string()).ok()?.join(location).ok()?.as_str())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_redirect_is_resolved_against_its_page() {
        let base = TargetUrl::parse("https://pw.example/PMUser/?x=1").unwrap();
        let resolve = |location| resolve_redirect(&base, location).map(|target| target.to_string());
        assert_eq!(resolve("/logon-old/#top").unwrap(), "https://pw.example:443/logon-old/");
        assert_eq!(resolve("Login.aspx").unwrap(), "https://pw.example:443/PMUser/Login.aspx");
        assert_eq!(resolve("../logon/").unwrap(), "https://pw.example:443/logon/");
        assert_eq!(resolve("//b.example/").unwrap(), "https://b.example:443/");
        assert_eq!(resolve("ftp://b.example/"), None);
    }

    #[test]
    fn a_link_with_a_query_also_offers_the_task() {
        assert!(offers_reset(r#"<a href="/start/forgot-password">"#));
        assert!(offers_reset(r#"<a href="/self-service/start/forgot-password?dc=dc1.corp.example">"#));
        assert!(!offers_reset(r#"<a href="/start/forgot-password-x"> <a href="/start/register">"#));
    }
}
