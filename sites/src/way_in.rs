//! Sends a page request and a form through each site URL, as a user does, and judges the URL by what comes back.
//!
//! A URL to which no node has ever connected proves nothing: a firewall may be in between, or its load balancer may not exist yet.

pub use crate::self_service::probe::ProbeResponse;

use crate::extract::cookies::BROWSER_COOKIE;
use crate::self_service::probe::{FILL_FIELD, FORM_BYTES, PROBE_PATH};
use bytes::Bytes;
use futures::future::join_all;
use http::{Method, Request, Response, StatusCode, header};
use passquorum_domain::projections::findings::{Effect, Finding, FindingCode, Severity};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::instance::Instance;
use passquorum_domain::types::address::SiteUrl;
use passquorum_domain::types::health_report::UserSuccess;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::visitor::csrf;
use passquorum_sites_engine::visitor::session::BrowserId;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The path of the probe, and what its page contains. Nodes of 0.5.0 have only the second.
pub const PATHS: [(&str, &str); 2] = [(PROBE_PATH, "passquorum-probe"), ("/live", "alive")];
const BOARD_SOURCE: &str = "site_probe";
/// A restart of a proxy, or of the only node behind it, may cause fewer in a row.
const MIN_FAILURES: u8 = 3;
/// A layer 4 balancer loses the connections that it sends back to their own node.
const TRIES_AFTER_TIMEOUT: usize = 3;
const MAX_QUOTED_BYTES: usize = 4096;

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum SiteFailure {
    /// No connection came about.
    Unreachable(String),
    CertificateExpired(Timestamp),
    Timeout {
        has_connected: bool,
    },
    Broken(String),
    ForeignAnswer {
        is_form: bool,
        status: u16,
        text: String,
    },
}

impl SiteFailure {
    #[must_use]
    pub fn has_connected(&self) -> bool {
        !matches!(self, Self::Unreachable(_) | Self::Timeout { has_connected: false })
    }

    /// A proxy's page may differ in each answer.
    fn is_like(&self, other: &Self) -> bool {
        match (self, other) {
            (
                Self::ForeignAnswer { is_form, status, .. },
                Self::ForeignAnswer { is_form: other_is_form, status: other_status, .. },
            ) => (is_form, status) == (other_is_form, other_status),
            _ => std::mem::discriminant(self) == std::mem::discriminant(other),
        }
    }
}

/// The probes that have failed since one passed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
struct SiteRecord {
    failures: u8,
    last: Option<SiteFailure>,
    /// A pass from before the start must not outweigh the failures of other nodes.
    #[serde(skip)]
    has_passed: bool,
    /// When a user last finished a task despite this failure. The board forgets that at a restart.
    #[serde(default)]
    outranked_at: Option<Timestamp>,
}

/// By URL: those to which this node has connected.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SiteRecords(BTreeMap<String, SiteRecord>);

impl SiteRecords {
    /// `send` makes one request over a new connection.
    pub async fn probe<F>(&mut self, ports: &Ports, send: impl Fn(SiteUrl, Request<Bytes>) -> F)
    where
        F: Future<Output = Result<Response<Bytes>, SiteFailure>>,
    {
        let (state, board) = (ports.consensus.local_state(), ports.consensus.board());
        let urls: BTreeSet<_> =
            self_service_nodes(ports, &state).iter().map(|node| node.site_url.as_str()).collect();
        if !urls.is_empty() {
            self.0.retain(|url, _| urls.contains(url.as_str()));
        }
        let mut rounds = Vec::new();
        for url in &urls {
            let has_timed_out = self
                .0
                .get(*url)
                .is_some_and(|record| matches!(record.last, Some(SiteFailure::Timeout { .. })));
            rounds.push(join_all(
                (0..if has_timed_out { TRIES_AFTER_TIMEOUT } else { 1 }).map(|_| try_url(ports, url, &send)),
            ));
        }
        for (url, results) in urls.into_iter().zip(join_all(rounds).await) {
            if let Some(best) = results.into_iter().flatten().min_by_key(Result::is_err) {
                self.record(url, best.err());
            }
        }
        self.publish(ports);
        for (url, record) in &mut self.0 {
            let failure = record.last.as_ref().filter(|_| record.failures == MIN_FAILURES);
            let age = failure.and_then(|failure| {
                board.outranking_age(&finding(ports, url, failure), &UserSuccess::TaskAt(url.clone()))
            });
            record.outranked_at = age.map(|age| ports.now().minus(age)).or(record.outranked_at);
        }
    }

    /// After a start, with the saved records.
    pub fn resume(&self, ports: &Ports) {
        self.publish(ports);
        for (url, record) in &self.0 {
            if let Some((failure, at)) = record.last.as_ref().zip(record.outranked_at) {
                let success = UserSuccess::TaskAt(url.clone());
                ports.consensus.board().restore_success(
                    &finding(ports, url, failure),
                    success,
                    ports.now().since(at),
                );
            }
        }
    }

    fn record(&mut self, url: &str, failure: Option<SiteFailure>) {
        if failure.as_ref().is_none_or(SiteFailure::has_connected) || self.0.contains_key(url) {
            let record = self.0.entry(url.to_owned()).or_default();
            record.failures =
                if failure.is_some() { MIN_FAILURES.min(record.failures.saturating_add(1)) } else { 0 };
            record.has_passed |= failure.is_none();
            let is_same =
                record.last.as_ref().zip(failure.as_ref()).is_some_and(|(last, new)| last.is_like(new));
            record.outranked_at = record.outranked_at.filter(|_| is_same);
            record.last = failure;
        }
    }

    fn publish(&self, ports: &Ports) {
        let board = ports.consensus.board();
        let works = |record: &SiteRecord| record.failures < MIN_FAILURES;
        let known = self.0.iter().filter(|(_, record)| record.has_passed || !works(record));
        board.set_site_urls(known.map(|(url, record)| (url.clone(), works(record))).collect());
        let peers = board.peers();
        let findings = self.0.iter().filter_map(|(url, record)| {
            let is_reached =
                works(record) || peers.values().any(|peer| peer.site_urls.get(url) == Some(&true));
            let finding = finding(ports, url, record.last.as_ref().filter(|_| !is_reached)?);
            if record.outranked_at.is_none() || finding.code != FindingCode::BalancerLost {
                return Some(finding);
            }
            let remedy = format!(
                "Users have finished tasks there despite this. Let GET and POST pass from the nodes to \
                 {PROBE_PATH}, with the user agent passquorum-probe."
            );
            Some(Finding { remedy, ..finding }.in_doubt(Effect::StopsSite))
        });
        board.set(BOARD_SOURCE, findings.collect());
    }
}

pub(crate) fn self_service_nodes<'a>(ports: &Ports, state: &'a RealmState) -> Vec<&'a Instance> {
    let board = ports.consensus.board();
    let mut reports = board.peers();
    reports.insert(ports.consensus.node_id(), board.own());
    let serves = |node: &&Instance| reports.get(&node.id).is_none_or(|report| !report.lacks_self_service);
    state.instances().filter(|node| !node.is_removed()).filter(serves).collect()
}

/// Makes a request the probe's form, with more fields such as `&name=value`.
pub fn into_form(request: http::request::Builder, fields: &str) -> http::Result<Request<Bytes>> {
    let request =
        request.method(Method::POST).header(header::CONTENT_TYPE, "application/x-www-form-urlencoded");
    request.body(format!("{FILL_FIELD}={}{fields}", "x".repeat(FORM_BYTES)).into())
}

pub fn build_request(url: &SiteUrl, path: &str) -> http::request::Builder {
    Request::get(format!("{}{path}", url.prefix()))
        .header(header::HOST, url.authority().trim_end_matches(":443"))
        .header(header::USER_AGENT, "passquorum-probe")
}

/// None if it proves nothing. A limit says only that this node has asked too often.
async fn try_url<F>(
    ports: &Ports,
    url: &str,
    send: &impl Fn(SiteUrl, Request<Bytes>) -> F,
) -> Option<Result<(), SiteFailure>>
where
    F: Future<Output = Result<Response<Bytes>, SiteFailure>>,
{
    let (url, has_probe): (SiteUrl, _) = (url.parse().ok()?, ports.has_safe_defaults());
    for is_form in [false, true].into_iter().filter(|is_form| has_probe || !is_form) {
        let (_, browser) = BrowserId::generate_with_request_id(&*ports.entropy);
        let token = csrf::token(ports, browser).ok()?;
        let [_, live] = PATHS;
        let (path, expected) = if has_probe { (PROBE_PATH, token.as_str()) } else { live };
        let request = build_request(&url, path)
            .header(header::COOKIE, format!("{BROWSER_COOKIE}={}", browser.encode()));
        let request = if is_form { into_form(request, "") } else { request.body(Bytes::new()) };
        let response = match send(url.clone(), request.ok()?).await {
            Ok(response) if response.status() == StatusCode::TOO_MANY_REQUESTS => return None,
            Ok(response) => response,
            Err(failure) => return Some(Err(failure)),
        };
        if !String::from_utf8_lossy(response.body()).contains(expected) {
            return Some(Err(SiteFailure::ForeignAnswer {
                is_form,
                status: response.status().as_u16(),
                text: quote(response.body()),
            }));
        }
    }
    Some(Ok(()))
}

/// The first words outside markup.
fn quote(body: &[u8]) -> String {
    let text = String::from_utf8_lossy(body.get(..MAX_QUOTED_BYTES).unwrap_or(body));
    let parts = text.split('<').map(|part| part.split_once('>').map_or(part, |(_, after)| after));
    Vec::from_iter(parts.flat_map(str::split_whitespace).take(30)).join(" ")
}

fn finding(ports: &Ports, url: &str, failure: &SiteFailure) -> Finding {
    let lost = |what: String| {
        Finding::new(
            FindingCode::BalancerLost,
            what,
            "Check that the load balancer, proxy or node at that address runs, reaches the nodes' site port, and passes pages, forms and cookies below /self-service/, also those of the nodes to /self-service/start/probe. If users have another address now: passquorum node set-url",
        )
    };
    let unreached = || lost(format!("No node reaches the sites at {url} any more."));
    let finding = match failure {
        SiteFailure::CertificateExpired(at) => Finding::new(
            FindingCode::CertificateExpired,
            format!("The certificate of {url} expired at {}. Browsers refuse it.", utc::format(*at)),
            "Renew it on the load balancer, proxy or node at that address.",
        ),
        SiteFailure::Timeout { .. } if count_serving(ports, url) == 1 => {
            let what = format!(
                "The probe of {url} times out. One node serves it, and a load balancer may be unable to send that node's connection back to it."
            );
            return lost(what).about(url).in_doubt(Effect::StopsSite);
        }
        SiteFailure::Timeout { .. } => lost(format!("The sites at {url} do not answer in time.")),
        SiteFailure::Unreachable(cause) => unreached().with_diagnostic(cause),
        SiteFailure::Broken(cause) => {
            lost(format!("Connections to the sites at {url} fail.")).with_diagnostic(cause)
        }
        SiteFailure::ForeignAnswer { is_form, status, text } => {
            let request = if *is_form { "a form" } else { "a request for a page" };
            let status = StatusCode::from_u16(*status).unwrap_or_default();
            lost(format!("At {url}, {request} gets the answer “{status}”, and not the realm's page."))
                .with_diagnostic(text)
        }
    };
    let impact = "Users cannot reach the sites at this address.".to_owned();
    Finding { impact, ..finding }.about(url).with_severity(Severity::Bad).with_effect(Effect::StopsSite)
}

/// The voters do not believe a DMZ node that it is ready.
fn count_serving(ports: &Ports, url: &str) -> usize {
    let (state, board) = (ports.consensus.local_state(), ports.consensus.board());
    let mut reports = board.peers();
    reports.insert(ports.consensus.node_id(), board.own());
    state
        .instances()
        .filter(|node| {
            node.site_url == url
                && reports.get(&node.id).is_some_and(|report| report.ready || !node.role.holds_keys())
        })
        .count()
}
