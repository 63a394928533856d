//! Requests each site URL of the realm as a browser would, and reports one that no node reaches any more.
//!
//! A URL that has never answered proves nothing: a firewall may be in between, or its load balancer may not exist yet.

use crate::config::SiteUrl;
use crate::host::data_dir::DataDir;
use crate::host::env::SystemClock;
use crate::host::saved_value::SavedValue;
use crate::http::{client, connection};
use crate::keys::ca::validity_of;
use crate::telemetry::health::ALIVE;
use futures::future::join_all;
use http::{Request, StatusCode, header};
use passquorum_ad_sync::{PresentedChain, is_certified_for, unverified_config};
use passquorum_containment::contain_async;
use passquorum_domain::ports::{Clock as _, Consensus};
use passquorum_domain::projections::expiries::WARNING_PERIOD;
use passquorum_domain::projections::findings::{Effect, Finding, FindingCode, Severity};
use passquorum_domain::types::finding_board::FindingBoard;
use passquorum_domain::types::health_report::{Expiry, ExpiryKind};
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc;
use rustls_pki_types::ServerName;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{MissedTickBehavior, interval, timeout};
use tokio_rustls::TlsConnector;

const BOARD_SOURCE: &str = "site_probe";
const INTERVAL: Duration = Duration::from_secs(10);
const TIMEOUT: Duration = Duration::from_secs(5);
/// A restart of a proxy, or of the only node behind it, may cause fewer in a row.
const MIN_FAILURES: u8 = 3;

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
enum SiteFailure {
    Unreachable(String),
    CertificateExpired(Timestamp),
}

/// The requests that have failed since one was answered.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
struct SiteRecord {
    failures: u8,
    last: Option<SiteFailure>,
    /// An answer from before the start must not outweigh the failures of other nodes.
    #[serde(skip)]
    was_answered: bool,
}

/// By URL: those that this node has reached.
type SiteRecords = BTreeMap<String, SiteRecord>;

/// Runs until it is dropped.
pub(crate) async fn run(consensus: Arc<dyn Consensus>, data: DataDir) {
    let board = consensus.board();
    let mut saved = SavedValue::<SiteRecords>::load(&data, "site-urls.json");
    let mut records = saved.get();
    let mut ticks = interval(INTERVAL);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        publish(&board, &records);
        saved.save(records.clone()).await;
        ticks.tick().await;
        let state = consensus.local_state();
        let nodes = state.instances().filter(|node| !node.is_removed());
        let urls: BTreeSet<_> = nodes.map(|node| node.site_url.as_str()).collect();
        if !urls.is_empty() {
            records.retain(|url, _| urls.contains(url.as_str()));
        }
        let results = join_all(urls.iter().map(|url| request(url))).await;
        let mut expiries = Vec::new();
        for (url, result) in urls.into_iter().zip(results) {
            let kind = ExpiryKind::SiteCertificate;
            expiries.extend(result.clone().ok().flatten().map(|at| Expiry {
                kind,
                subject: url.to_owned(),
                at,
            }));
            record(&mut records, url, result.err());
        }
        expiries.retain(|expiry| !is_presented_by_node(&board, expiry));
        board.set_expiries(BOARD_SOURCE, expiries);
    }
}

fn record(records: &mut SiteRecords, url: &str, failure: Option<SiteFailure>) {
    if failure.is_none() {
        records.insert(url.to_owned(), SiteRecord { was_answered: true, ..SiteRecord::default() });
    } else if let Some(record) = records.get_mut(url) {
        (record.failures, record.last) = (MIN_FAILURES.min(record.failures.saturating_add(1)), failure);
    }
}

/// A node reports the date of its own certificate, with the remedy that fits it.
fn is_presented_by_node(board: &FindingBoard, expiry: &Expiry) -> bool {
    let mut known = board.peers().into_values().chain([board.own()]).flat_map(|report| report.expiries);
    known.any(|other| other.at.0 / 1000 == expiry.at.0 / 1000 && other.subject.parse::<SiteUrl>().is_err())
}

fn publish(board: &FindingBoard, records: &SiteRecords) {
    let works = |record: &SiteRecord| record.failures < MIN_FAILURES;
    let known = records.iter().filter(|(_, record)| record.was_answered || !works(record));
    board.set_site_urls(known.map(|(url, record)| (url.clone(), works(record))).collect());
    let peers = board.peers();
    let findings = records.iter().filter_map(|(url, record)| {
        let is_reached = works(record) || peers.values().any(|peer| peer.site_urls.get(url) == Some(&true));
        Some(finding(url, record.last.as_ref().filter(|_| !is_reached)?))
    });
    board.set(BOARD_SOURCE, findings.collect());
}

fn finding(url: &str, failure: &SiteFailure) -> Finding {
    let finding = match failure {
        SiteFailure::CertificateExpired(at) => Finding::new(
            FindingCode::CertificateExpired,
            format!("The certificate of {url} expired at {}. Browsers refuse it.", utc::format(*at)),
            "Renew it on the load balancer, proxy or node at that address.",
        ),
        SiteFailure::Unreachable(cause) => Finding::new(
            FindingCode::BalancerLost,
            format!("No node reaches the sites at {url} any more."),
            "Check that the load balancer, proxy or node at that address runs, and that it reaches the nodes' site port. If users \
             have another address now: passquorum node set-url",
        )
        .with_diagnostic(cause),
    };
    let impact = "Users cannot reach the sites at this address.".to_owned();
    Finding { impact, ..finding }.about(url).with_severity(Severity::Bad).with_effect(Effect::StopsSite)
}

/// Returns the end of the certificate, unless that is near only because its life is short. Its issuer is not judged, since browsers may
/// trust one that this host does not.
async fn request(url: &str) -> Result<Option<Timestamp>, SiteFailure> {
    let url: SiteUrl = url.parse().map_err(unreachable)?;
    let presented = PresentedChain::default();
    check_answer(&url, Arc::clone(&presented)).await.map_err(unreachable)?;
    let certificate = presented.get().and_then(|chain| chain.first()).map_or(&[][..], Vec::as_slice);
    let validity =
        validity_of(&certificate.into()).ok_or_else(|| unreachable("its certificate cannot be read"))?;
    let now = SystemClock.now();
    if now > validity.until {
        Err(SiteFailure::CertificateExpired(validity.until))
    } else if now < validity.from {
        Err(unreachable("its certificate is not valid yet"))
    } else if !is_certified_for(certificate, &url.host()) {
        Err(unreachable("its certificate is for another name"))
    } else {
        Ok(is_end_worth_telling(validity.until.since(now), validity.until.since(validity.from))
            .then_some(validity.until))
    }
}

/// ACME clients renew while a third of the life is left, or more.
fn is_end_worth_telling(left: Span, life: Span) -> bool {
    left > WARNING_PERIOD || left.0 < life.0 / 4
}

/// Whether a node answers at the URL, with whatever certificate.
pub(crate) async fn check_answer(url: &SiteUrl, presented: PresentedChain) -> Result<(), String> {
    let exchange = timeout(TIMEOUT, contain_async(fetch_live(url, presented))).await;
    let result = exchange.map_err(|_| "it does not answer in time")?.map_err(|error| error.to_string())?;
    result.map_err(|error| error.to_string())
}

async fn fetch_live(url: &SiteUrl, presented: PresentedChain) -> Result<(), Box<dyn Error + Send + Sync>> {
    let name = ServerName::try_from(url.host())?;
    let tls = TlsConnector::from(unverified_config(presented)?);
    let stream = client::dial_any(url.authority()).await?;
    let stream = tls.connect(name, stream).await?;
    let request = Request::get(format!("{}/live", url.prefix()))
        .header(header::HOST, url.authority().trim_end_matches(":443"))
        .header(header::USER_AGENT, "passquorum-probe")
        .body(Default::default())?;
    let response = connection::send_request(stream, request).await?;
    // A limit says only that this node has asked too often.
    if response.body() == ALIVE || response.status() == StatusCode::TOO_MANY_REQUESTS {
        return Ok(());
    }
    Err(format!("the answer to /live is {}, and not from a node", response.status()).into())
}

fn unreachable(cause: impl ToString) -> SiteFailure {
    SiteFailure::Unreachable(cause.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::http::client::tests::acceptor;
    use passquorum_domain::types::ids::NodeId;
    use rcgen::{CertificateParams, KeyPair, date_time_ymd};
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
    use tokio::net::TcpListener;

    /// A server whose certificate has signed itself.
    async fn request_from(
        name: &str,
        years: [i32; 2],
        status: u16,
        body: &str,
    ) -> Result<Option<Timestamp>, SiteFailure> {
        let mut params = CertificateParams::new([name.to_owned()]).unwrap();
        [params.not_before, params.not_after] = years.map(|year| date_time_ymd(year, 1, 1));
        let key = KeyPair::generate().unwrap();
        let tls = acceptor(&params.self_signed(&key).unwrap(), &key);
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("https://{}/reset", listener.local_addr().unwrap());
        let server = async {
            let mut stream = tls.accept(listener.accept().await.unwrap().0).await.unwrap();
            let mut head = [0; 16];
            stream.read_exact(&mut head).await.unwrap();
            assert_eq!(&head, b"GET /reset/live ");
            let answer = format!("HTTP/1.1 {status} -\r\nContent-Length: {}\r\n\r\n{body}", body.len());
            stream.write_all(answer.as_bytes()).await.unwrap();
            stream
        };
        tokio::join!(request(&url), server).0
    }

    #[tokio::test]
    async fn the_answer_and_the_name_and_dates_of_the_certificate_count_but_not_its_issuer() {
        for (name, years, status, body, expected) in [
            ("127.0.0.1", [2020, 2999], 200, ALIVE, "Ok"),
            ("127.0.0.1", [2020, 2999], 429, "", "Ok"),
            ("127.0.0.1", [2020, 2021], 200, ALIVE, "CertificateExpired"),
            ("127.0.0.1", [2998, 2999], 200, ALIVE, "not valid yet"),
            ("other.example", [2020, 2999], 200, ALIVE, "another name"),
            ("127.0.0.1", [2020, 2999], 503, "No node", "503"),
            ("127.0.0.1", [2020, 2999], 200, "Welcome", "not from a node"),
        ] {
            let result = format!("{:?}", request_from(name, years, status, body).await);
            assert!(result.contains(expected), "{expected}: {result}");
        }
    }

    #[test]
    fn a_short_lived_certificate_is_due_only_in_its_last_quarter() {
        let told = [(6, 6), (2, 6), (1, 6), (13, 90), (60, 90)]
            .map(|(left, life)| is_end_worth_telling(Span::days(left), Span::days(life)));
        assert_eq!(told, [false, false, true, true, true]);
    }

    /// `+` is an answer, `-` a failure and `|` a restart.
    #[test]
    fn a_url_fails_once_no_node_that_has_reached_it_still_does() {
        let board_after = |answers: &str, peer: Option<&FindingBoard>| {
            let (board, mut records) = (FindingBoard::default(), SiteRecords::new());
            peer.inspect(|peer| board.receive(NodeId(2), peer.response()));
            for answer in answers.chars() {
                if answer == '|' {
                    records = serde_json::from_value(serde_json::json!(records)).unwrap();
                } else {
                    record(&mut records, "https://site", (answer == '-').then(|| unreachable("refused")));
                }
            }
            publish(&board, &records);
            board
        };
        for (own, other, fails) in [
            ("----", "", false),
            ("+--", "", false),
            ("+--+-", "", false),
            ("+---", "", true),
            ("+---", "----", true),
            ("+---", "+", false),
            ("+---+", "", false),
            ("+---|", "", true),
            ("+|-", "", false),
            ("+|---", "", true),
            ("+---", "+|", true),
        ] {
            let board = board_after(own, Some(&board_after(other, None)));
            assert_eq!(!board.list().is_empty(), fails, "{own} beside {other}");
        }
    }
}
