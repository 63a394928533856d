//! Carries the probes of the site URLs over TLS, and judges the certificates that they meet.

use crate::config::SiteUrl;
use crate::host::data_dir::DataDir;
use crate::host::env::SystemClock;
use crate::host::saved_value::SavedValue;
use crate::http::{client, connection};
use crate::keys::ca::validity_of;
use bytes::Bytes;
use http::{Request, Response, StatusCode};
use passquorum_ad_sync::{PresentedChain, is_certified_for, unverified_config};
use passquorum_containment::contain_async;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::projections::expiries::WARNING_PERIOD;
use passquorum_domain::types::finding_board::FindingBoard;
use passquorum_domain::types::health_report::{Expiry, ExpiryKind};
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_sites::Ports;
use passquorum_sites::way_in::{self, SiteFailure, SiteRecords};
use rustls_pki_types::ServerName;
use std::collections::BTreeMap;
use std::error::Error;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Mutex;
use tokio::time::{Instant, MissedTickBehavior, interval, timeout_at};
use tokio_rustls::TlsConnector;

const BOARD_SOURCE: &str = "site_probe";
const INTERVAL: Duration = Duration::from_secs(10);
const TIMEOUT: Duration = Duration::from_secs(5);

/// Runs until it is dropped.
pub(crate) async fn run(ports: Ports, data: DataDir) {
    let board = ports.consensus.board();
    let mut saved = SavedValue::<SiteRecords>::load(&data, "site-urls.json");
    let mut records = saved.get();
    records.resume(&ports);
    let mut ticks = interval(INTERVAL);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        ticks.tick().await;
        let ends = Arc::new(Mutex::new(BTreeMap::new()));
        let send = |url: SiteUrl, request| {
            let ends = Arc::clone(&ends);
            async move {
                let (response, end) = send_checked(&url, &url.authority(), request).await?;
                ends.lock().await.extend(end.map(|at| (url.to_string(), at)));
                Ok(response)
            }
        };
        records.probe(&ports, send).await;
        saved.save(records.clone()).await;
        let expiries = std::mem::take(&mut *ends.lock().await).into_iter().map(|(subject, at)| Expiry {
            kind: ExpiryKind::SiteCertificate,
            subject,
            at,
        });
        board.set_expiries(
            BOARD_SOURCE,
            expiries.filter(|expiry| !is_presented_by_node(&board, expiry)).collect(),
        );
    }
}

/// A node reports the date of its own certificate, with the remedy that fits it.
fn is_presented_by_node(board: &FindingBoard, expiry: &Expiry) -> bool {
    let mut known = board.peers().into_values().chain([board.own()]).flat_map(|report| report.expiries);
    known.any(|other| other.at.0 / 1000 == expiry.at.0 / 1000 && other.subject.parse::<SiteUrl>().is_err())
}

/// Also returns the end of the certificate, unless that is near only because its life is short. Its issuer is not judged, since browsers
/// may trust one that this host does not.
pub(crate) async fn send_checked(
    url: &SiteUrl,
    address: &str,
    request: Request<Bytes>,
) -> Result<(Response<Bytes>, Option<Timestamp>), SiteFailure> {
    let presented = PresentedChain::default();
    let response = send(url, address, request, Arc::clone(&presented)).await?;
    let certificate = presented.get().and_then(|chain| chain.first()).map_or(&[][..], Vec::as_slice);
    let validity =
        validity_of(&certificate.into()).ok_or_else(|| broken("its certificate cannot be read"))?;
    let now = SystemClock.now();
    if now > validity.until {
        Err(SiteFailure::CertificateExpired(validity.until))
    } else if now < validity.from {
        Err(broken("its certificate is not valid yet"))
    } else if !is_certified_for(certificate, &url.host()) {
        Err(broken("its certificate is for another name"))
    } else {
        Ok((
            response,
            is_end_worth_telling(validity.until.since(now), validity.until.since(validity.from))
                .then_some(validity.until),
        ))
    }
}

/// ACME clients renew while a third of the life is left, or more.
fn is_end_worth_telling(left: Span, life: Span) -> bool {
    left > WARNING_PERIOD || left.0 < life.0 / 4
}

/// Whether a node of any realm answers at the URL, with whatever certificate.
pub(crate) async fn check_answer(url: &SiteUrl) -> Result<(), String> {
    let mut statuses = Vec::new();
    for (path, expected) in way_in::PATHS {
        let request =
            way_in::build_request(url, path).body(Bytes::new()).map_err(|error| error.to_string())?;
        let response =
            send(url, &url.authority(), request, PresentedChain::default()).await.map_err(|failure| {
                match failure {
                    SiteFailure::Unreachable(cause) | SiteFailure::Broken(cause) => cause,
                    _ => "it does not answer in time".to_owned(),
                }
            })?;
        if String::from_utf8_lossy(response.body()).contains(expected)
            || response.status() == StatusCode::TOO_MANY_REQUESTS
        {
            return Ok(());
        }
        statuses.push(format!("to {path} is {}", response.status()));
    }
    Err(format!("the answer {}, and not from a node", statuses.join(", ")))
}

async fn send(
    url: &SiteUrl,
    address: &str,
    request: Request<Bytes>,
    presented: PresentedChain,
) -> Result<Response<Bytes>, SiteFailure> {
    let deadline = Instant::now() + TIMEOUT;
    let stream = timeout_at(deadline, client::dial_any(address))
        .await
        .map_err(|_| SiteFailure::Timeout { has_connected: false })?;
    let stream = stream.map_err(|error| SiteFailure::Unreachable(error.to_string()))?;
    let exchange = async {
        let tls = TlsConnector::from(unverified_config(presented)?);
        let stream = tls.connect(ServerName::try_from(url.host())?, stream).await?;
        Ok::<_, Box<dyn Error + Send + Sync>>(
            connection::send_request(stream, request.map(Into::into)).await?,
        )
    };
    let result = timeout_at(deadline, contain_async(exchange))
        .await
        .map_err(|_| SiteFailure::Timeout { has_connected: true })?;
    result.map_err(broken)?.map_err(broken)
}

fn broken(cause: impl ToString) -> SiteFailure {
    SiteFailure::Broken(cause.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::http::client::tests::acceptor;
    use rcgen::{CertificateParams, KeyPair, date_time_ymd};
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
    use tokio::net::TcpListener;

    #[tokio::test]
    async fn the_name_and_dates_of_the_certificate_count_but_not_its_issuer() {
        for (name, years, expected) in [
            ("127.0.0.1", [2020, 2999], "Ok"),
            ("127.0.0.1", [2020, 2021], "CertificateExpired"),
            ("127.0.0.1", [2998, 2999], "not valid yet"),
            ("other.example", [2020, 2999], "another name"),
        ] {
            let mut params = CertificateParams::new([name.to_owned()]).unwrap();
            [params.not_before, params.not_after] = years.map(|year| date_time_ymd(year, 1, 1));
            let key = KeyPair::generate().unwrap();
            let tls = acceptor(&params.self_signed(&key).unwrap(), &key);
            let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
            let url: SiteUrl = format!("https://{}/reset", listener.local_addr().unwrap()).parse().unwrap();
            let server = async {
                let mut stream = tls.accept(listener.accept().await.unwrap().0).await.unwrap();
                let mut head = [0; 16];
                stream.read_exact(&mut head).await.unwrap();
                assert_eq!(&head, b"GET /reset/live ");
                stream.write_all(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n").await.unwrap();
                stream
            };
            let request = way_in::build_request(&url, "/live").body(Bytes::new()).unwrap();
            let address = url.authority();
            let result = format!("{:?}", tokio::join!(send_checked(&url, &address, request), server).0);
            assert!(result.contains(expected), "{expected}: {result}");
        }
    }

    #[test]
    fn a_short_lived_certificate_is_due_only_in_its_last_quarter() {
        let told = [(6, 6), (2, 6), (1, 6), (13, 90), (60, 90)]
            .map(|(left, life)| is_end_worth_telling(Span::days(left), Span::days(life)));
        assert_eq!(told, [false, false, true, true, true]);
    }
}
