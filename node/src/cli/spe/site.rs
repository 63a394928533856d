//! Checks one URL: the connection, the redirects, the page at the end, and which nodes answer repeated requests.

use super::connect::{ConnectError, Net, Notes};
use super::proxy;
use super::report::{DiagnosisReport, Fault, Stage};
use bytes::Bytes;
use http::{Response, StatusCode, header};
use passquorum_client::proxy::Way;
use passquorum_client::settings::ProxySettings;
use passquorum_client::target::Target;
use std::collections::{BTreeMap, BTreeSet};

/// How many redirects a client follows.
const HOPS: usize = 5;
/// The least number of repeated requests.
const ROUNDS: usize = 6;
/// The most, however many nodes serve the URL.
const MOST_ROUNDS: usize = 24;
/// A tag in the head of each of our pages, whatever name an organisation gives the product.
const NODE: &str = "<meta name=\"passquorum-node\" content=\"";
/// The link to the task on our page. Its query describes the visitor's computer.
const TASK: &str = "/start/forgot-password";
/// The code on the load balancer's own page when no node answers.
const NO_NODE: &str = "PQ-NO-NODE";

/// Follows a URL to the page and returns whether a client can use it. `nodes` are the nodes that should serve this
/// URL.
pub(super) async fn walk(
    url: &str,
    settings: Option<&ProxySettings>,
    nodes: &BTreeSet<String>,
    net: &Net,
    report: &mut DiagnosisReport,
) -> bool {
    let Some(target) = Target::parse(url) else {
        report.wrong(Stage::Choice, Some(url), Fault::UrlInvalid, "it is not the URL of a web site");
        return false;
    };
    if !target.is_tls {
        report.doubtful(
            Stage::Choice,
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
    target: &Target,
    way: &Way,
    net: &Net,
    report: &mut DiagnosisReport,
) -> Result<(Response<Bytes>, Target), ConnectError> {
    let mut at = target.clone();
    for hop in 0..=HOPS {
        let about = at.to_string();
        let mut notes = Notes::new();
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
        let problem = |fault, saw| ConnectError { stage: Stage::Redirects, fault, saw };
        let Some(next) = next else {
            return Err(problem(
                Fault::RedirectElsewhere,
                format!("{} without a usable Location", answer.status()),
            ));
        };
        if !at.is_same_host(&next) {
            return Err(problem(Fault::RedirectElsewhere, format!("{} leads to {next}", answer.status())));
        }
        report.good(Stage::Redirects, Some(&about), format!("{} leads to {next}", answer.status()));
        at = next;
    }
    let saw = format!("more than {HOPS} redirects");
    Err(ConnectError { stage: Stage::Redirects, fault: Fault::RedirectLoop, saw })
}

/// What kind of page was found.
enum Kind {
    /// Our page, from the node with this id.
    Ours {
        node: String,
        offers: bool,
    },
    /// Our page or the load balancer's, saying that it cannot serve.
    NotNow(Fault, String),
    Stranger(String),
}

fn kind(page: &Response<Bytes>) -> Kind {
    let text = String::from_utf8_lossy(page.body());
    if text.contains(NO_NODE) {
        return Kind::NotNow(
            Fault::NoNodeBehind,
            format!("{}: the load balancer reaches no node", page.status()),
        );
    }
    if !text.contains(NODE) {
        let title = between(&text, "<title>", "</title>").unwrap_or("no title");
        return Kind::Stranger(format!("{} {:?}: not a page of this product", page.status(), title.trim()));
    }
    if page.status() != StatusCode::OK {
        let code = between(&text, "<code>", "</code>").unwrap_or("no code");
        return Kind::NotNow(Fault::SiteNotReady, format!("{} with {code}", page.status()));
    }
    let node = between(&text, NODE, "\"").unwrap_or("?").to_owned();
    Kind::Ours { node, offers: offers(&text) }
}

fn offers(text: &str) -> bool {
    text.split(TASK).skip(1).any(|behind| behind.starts_with(['"', '?']))
}

fn between<'t>(text: &'t str, before: &str, after: &str) -> Option<&'t str> {
    Some(text.split_once(before)?.1.split_once(after)?.0)
}

async fn judge(
    page: &Response<Bytes>,
    at: &Target,
    way: &Way,
    nodes: &BTreeSet<String>,
    net: &Net,
    report: &mut DiagnosisReport,
) -> bool {
    let url = at.to_string();
    let about = Some(url.as_str());
    match kind(page) {
        Kind::NotNow(fault, saw) => report.wrong(Stage::Page, about, fault, saw),
        Kind::Stranger(saw) => report.wrong(Stage::Page, about, Fault::Stranger, saw),
        Kind::Ours { offers: false, node } => {
            let saw = format!("the page of node {node} does not offer Forgot My Password");
            report.wrong(Stage::Page, about, Fault::TaskMissing, saw);
        }
        Kind::Ours { offers: true, node } => {
            report.good(Stage::Page, about, format!("the page of node {node} offers Forgot My Password"));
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
    at: &Target,
    way: &Way,
    nodes: &BTreeSet<String>,
    net: &Net,
    report: &mut DiagnosisReport,
) {
    let url = at.to_string();
    let about = Some(url.as_str());
    let mut answered: BTreeMap<String, usize> = BTreeMap::new();
    let mut failed = Vec::new();
    let rounds = nodes.len().saturating_mul(2).clamp(ROUNDS, MOST_ROUNDS);
    for _ in 0..rounds {
        match net.get(at, way, &mut Notes::new()).await {
            Ok(page) => match kind(&page) {
                Kind::Ours { node, .. } => {
                    let count = answered.entry(node).or_default();
                    *count = count.saturating_add(1);
                }
                Kind::NotNow(_, saw) | Kind::Stranger(saw) => failed.push(saw),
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
        report.wrong(Stage::Balancer, about, Fault::Uneven, format!("{saw}; {count} requests failed: {why}"));
        return;
    }
    let missing: Vec<_> =
        nodes.iter().filter(|node| !answered.contains_key(*node)).map(String::as_str).collect();
    if missing.is_empty() {
        report.good(Stage::Balancer, about, saw);
    } else if answered.len() > 1 || nodes.len() > 1 {
        let saw = format!(
            "{saw}; according to a service connection point, node {} also serves this URL",
            missing.join(", ")
        );
        report.wrong(Stage::Balancer, about, Fault::NodeMissing, saw);
    } else {
        let saw = format!("{saw}; the service connection point names node {}", missing.join(", "));
        report.doubtful(Stage::Balancer, about, Fault::NodeMissing, saw);
    }
}

/// Resolves a `Location` header as the client's browser does.
fn resolve_redirect(base: &Target, location: &str) -> Option<Target> {
    Target::parse(url::Url::parse(&base.to_string()).ok()?.join(location).ok()?.as_str())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_redirect_is_resolved_against_its_page() {
        let base = Target::parse("https://pw.example/PMUser/?x=1").unwrap();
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
