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
pub(super) async fn walk(
    url: &str,
    settings: Option<&ProxySettings>,
    nodes: &BTreeSet<String>,
    net: &DiagnosisClient,
    report: &mut DiagnosisReport,
) -> bool {
    let Some(target) = TargetUrl::parse(url) else {
        report.wrong(DiagnosisStage::Choice, Some(url), Fault::UrlInvalid, "it is not the URL of a web site");
        return false;
    };
    if !target.is_tls {
        report.doubtful(
            DiagnosisStage::Choice,
            Some(url),
            Fault::UrlInClear,
            "what users type there can be read on the network",
        );
    }
    let mut last = None;
    for way in proxy::ways(settings, &target, net, report).await {
        match arrive(&target, &way, net, report).await {
            Ok((page, at)) => return judge(&page, &at, &way, nodes, net, report).await,
            Err(problem) => {
                // A client tries the next connection only if the proxy itself cannot be reached.
                let ends = problem.fault != Fault::ProxyUnreachable;
                let ConnectError { stage, fault, saw } = problem;
                if ends {
                    report.wrong(stage, Some(url), fault, saw);
                    return false;
                }
                last = Some((stage, fault, saw));
            }
        }
    }
    if let Some((stage, fault, saw)) = last {
        report.wrong(stage, Some(url), fault, saw);
    }
    false
}

/// Follows redirects to a page.
async fn arrive(
    target: &TargetUrl,
    way: &ProxyChoice,
    net: &DiagnosisClient,
    report: &mut DiagnosisReport,
) -> Result<(Response<Bytes>, TargetUrl), ConnectError> {
    let mut at = target.clone();
    for hop in 0..=MAX_REDIRECTS {
        let about = at.to_string();
        let mut notes = StageNotes::new();
        let answer = net.get(&at, way, &mut notes).await;
        // Later hops use the same connection, so their notes would repeat.
        if hop == 0 || answer.is_err() {
            for (stage, saw) in notes {
                report.good(stage, Some(&about), saw);
            }
        }
        let answer = answer?;
        if !answer.status().is_redirection() {
            return Ok((answer, at));
        }
        let location = answer.headers().get(header::LOCATION).and_then(|value| value.to_str().ok());
        let next = location.and_then(|location| resolve_redirect(&at, location));
        let problem = |fault, saw| ConnectError { stage: DiagnosisStage::Redirects, fault, saw };
        let Some(next) = next else {
            return Err(problem(
                Fault::RedirectElsewhere,
                format!("{} without a usable Location", answer.status()),
            ));
        };
        if !at.is_same_host(&next) {
            return Err(problem(Fault::RedirectElsewhere, format!("{} leads to {next}", answer.status())));
        }
        report.good(DiagnosisStage::Redirects, Some(&about), format!("{} leads to {next}", answer.status()));
        at = next;
    }
    let saw = format!("more than {MAX_REDIRECTS} redirects");
    Err(ConnectError { stage: DiagnosisStage::Redirects, fault: Fault::RedirectLoop, saw })
}

/// What kind of page was found.
enum PageKind {
    /// Our page, from the node with this id.
    Passquorum {
        node: String,
        offers: bool,
    },
    /// Our page or the load balancer's, saying that it cannot serve.
    Unavailable(Fault, String),
    Other(String),
}

fn kind(page: &Response<Bytes>) -> PageKind {
    let text = String::from_utf8_lossy(page.body());
    if text.contains(NO_NODE_CODE) {
        return PageKind::Unavailable(
            Fault::NoNodeBehind,
            format!("{}: the load balancer reaches no node", page.status()),
        );
    }
    if !text.contains(NODE_META_TAG) {
        let title = between(&text, "<title>", "</title>").unwrap_or("no title");
        return PageKind::Other(format!("{} {:?}: not a page of this product", page.status(), title.trim()));
    }
    if page.status() != StatusCode::OK {
        let code = between(&text, "<code>", "</code>").unwrap_or("no code");
        return PageKind::Unavailable(Fault::SiteNotReady, format!("{} with {code}", page.status()));
    }
    let node = between(&text, NODE_META_TAG, "\"").unwrap_or("?").to_owned();
    PageKind::Passquorum { node, offers: offers(&text) }
}

fn offers(text: &str) -> bool {
    text.split(TASK_PATH).skip(1).any(|behind| behind.starts_with(['"', '?']))
}

fn between<'t>(text: &'t str, before: &str, after: &str) -> Option<&'t str> {
    Some(text.split_once(before)?.1.split_once(after)?.0)
}

async fn judge(
    page: &Response<Bytes>,
    at: &TargetUrl,
    way: &ProxyChoice,
    nodes: &BTreeSet<String>,
    net: &DiagnosisClient,
    report: &mut DiagnosisReport,
) -> bool {
    let url = at.to_string();
    let about = Some(url.as_str());
    match kind(page) {
        PageKind::Unavailable(fault, saw) => report.wrong(DiagnosisStage::Page, about, fault, saw),
        PageKind::Other(saw) => report.wrong(DiagnosisStage::Page, about, Fault::Stranger, saw),
        PageKind::Passquorum { offers: false, node } => {
            let saw = format!("the page of node {node} does not offer Forgot My Password");
            report.wrong(DiagnosisStage::Page, about, Fault::TaskMissing, saw);
        }
        PageKind::Passquorum { offers: true, node } => {
            report.good(
                DiagnosisStage::Page,
                about,
                format!("the page of node {node} offers Forgot My Password"),
            );
            ask_again(page, at, way, nodes, net, report).await;
            report.url = Some(url);
            return true;
        }
    }
    false
}

/// Repeats the request, each time over a new connection, to see which nodes answer at this URL.
async fn ask_again(
    first: &Response<Bytes>,
    at: &TargetUrl,
    way: &ProxyChoice,
    nodes: &BTreeSet<String>,
    net: &DiagnosisClient,
    report: &mut DiagnosisReport,
) {
    let url = at.to_string();
    let about = Some(url.as_str());
    let mut answered: BTreeMap<String, usize> = BTreeMap::new();
    let mut failed = Vec::new();
    let rounds = nodes.len().saturating_mul(2).clamp(MIN_PROBES, MAX_PROBES);
    for _ in 0..rounds {
        match net.get(at, way, &mut StageNotes::new()).await {
            Ok(page) => match kind(&page) {
                PageKind::Passquorum { node, .. } => {
                    let count = answered.entry(node).or_default();
                    *count = count.saturating_add(1);
                }
                PageKind::Unavailable(_, saw) | PageKind::Other(saw) => failed.push(saw),
            },
            Err(problem) => failed.push(problem.saw),
        }
    }
    let who: Vec<_> = answered.iter().map(|(node, count)| format!("node {node} {count} times")).collect();
    let mut saw = format!("{rounds} repeated requests: {}", who.join(", "));
    let cookies = first.headers().get_all(header::SET_COOKIE).iter();
    let sticky: Vec<_> = cookies
        .filter_map(|cookie| Some(cookie.to_str().ok()?.split_once('=')?.0))
        .filter(|name| !name.starts_with("__Host-pq-"))
        .collect();
    saw.push_str(match (sticky.is_empty(), answered.len()) {
        (true, 0..=1) => "; there is one node, or the load balancer assigns clients to nodes by address",
        (true, _) => "; the load balancer is not sticky, as recommended",
        (false, _) => "; a cookie of the load balancer keeps a client on one node, which is not needed",
    });
    if let Some(why) = failed.first() {
        let count = failed.len();
        report.wrong(
            DiagnosisStage::Balancer,
            about,
            Fault::Uneven,
            format!("{saw}; {count} requests failed: {why}"),
        );
        return;
    }
    let missing: Vec<_> =
        nodes.iter().filter(|node| !answered.contains_key(*node)).map(String::as_str).collect();
    if missing.is_empty() {
        report.good(DiagnosisStage::Balancer, about, saw);
    } else if answered.len() > 1 || nodes.len() > 1 {
        let saw = format!(
            "{saw}; according to a service connection point, node {} also serves this URL",
            missing.join(", ")
        );
        report.wrong(DiagnosisStage::Balancer, about, Fault::NodeMissing, saw);
    } else {
        let saw = format!("{saw}; the service connection point names node {}", missing.join(", "));
        report.doubtful(DiagnosisStage::Balancer, about, Fault::NodeMissing, saw);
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
        assert!(offers(r#"<a href="/start/forgot-password">"#));
        assert!(offers(r#"<a href="/self-service/start/forgot-password?dc=dc1.corp.example">"#));
        assert!(!offers(r#"<a href="/start/forgot-password-x"> <a href="/start/register">"#));
    }
}
