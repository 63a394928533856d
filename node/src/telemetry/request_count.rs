//! Counts answered requests by site and status class, measures their duration, and counts requests that a limit
//! refused. Each request except health checks gets a trace span. Paths are not recorded, because they may contain
//! names of users.

use crate::telemetry::metrics::Metrics;
use crate::telemetry::otlp;
use axum::extract::Request;
use axum::response::Response;
use http::Method;
use passquorum_domain::rate_limit::{LimitKind, RefusalCounters};
use passquorum_raft::record_refusal;

use tokio::time::Instant;
use tracing::field::Empty;
use tracing::{Instrument as _, Span};

/// These paths are requested every few seconds and would only fill the traces.
const PROBE_PATHS: [&str; 3] = ["live", "ready", "metrics"];

pub(crate) async fn count<F: Future<Output = Response>>(
    metrics: &Metrics,
    refusals: &RefusalCounters,
    request: Request,
    answer: impl FnOnce(Request) -> F,
) -> Response {
    let site = site_label(request.uri().path());
    let span = request_span(request.method(), site);
    let started = Instant::now();
    let response = answer(request).instrument(span.clone()).await;
    span.record("http.response.status_code", response.status().as_u16());
    if response.status().is_server_error() {
        span.record("error", response.status().as_str());
    }
    metrics.count_request(site, response.status(), started.elapsed());
    if let Some(limit) = response.extensions().get::<LimitKind>() {
        record_refusal(refusals, *limit);
    }
    response
}

/// The trace span of a request. Unusual methods are replaced, because any client can invent one.
fn request_span(method: &Method, site: &'static str) -> Span {
    let standard = [Method::GET, Method::HEAD, Method::POST, Method::PUT, Method::PATCH, Method::DELETE];
    let method = standard.iter().find(|standard| *standard == method).map_or("_OTHER", Method::as_str);
    if PROBE_PATHS.contains(&site) {
        return Span::none();
    }
    tracing::info_span!(
        target: otlp::TRACE_TARGET,
        "request",
        kind = "server",
        site,
        http.request.method = method,
        http.response.status_code = Empty,
        error = Empty,
    )
}

fn site_label(path: &str) -> &'static str {
    let first = path.split('/').nth(1).unwrap_or_default();
    [
        "self-service",
        "logon",
        "logon-old",
        "admin",
        "helpdesk",
        "api",
        "static",
        "live",
        "ready",
        "status",
        "metrics",
    ]
    .into_iter()
    .find(|site| *site == first)
    .unwrap_or("other")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::data_dir::DataDir;
    use crate::host::env::{SystemClock, SystemEntropy};
    use crate::host::fake_consensus::FakeConsensus;
    use crate::keys::keyring::Keyring;
    use crate::telemetry::health::HealthChecker;
    use crate::telemetry::metrics::gauges::ScrapeContext;
    use crate::telemetry::monitoring::{self, MonitoringState};
    use axum::Router;
    use axum::body::Body;
    use axum::routing::get;
    use http_body_util::BodyExt as _;
    use passquorum_ad_sync::mirror::MirrorStatus;
    use passquorum_domain::state::instance::NodeRole;
    use passquorum_domain::types::time::Timestamp;
    use std::path::Path;
    use std::sync::Arc;
    use tokio::sync::watch;
    use tower::ServiceExt as _;

    #[test]
    fn a_path_is_counted_by_its_first_part_only() {
        assert_eq!(site_label("/self-service/identify"), "self-service");
        assert_eq!(site_label("/PMUser/x"), "other");
        assert_eq!(site_label("*"), "other");
    }

    #[tokio::test]
    async fn refusals_appear_in_metrics_by_limit_name() {
        let (_mirror, mirrored) = watch::channel(MirrorStatus::Waiting);
        let refusals = RefusalCounters::new(Arc::new(SystemClock));
        let keyring = Arc::new(Keyring::empty(Arc::new(SystemEntropy)));
        let tls = crate::keys::site_tls::tests::any();
        let alone = Arc::new(FakeConsensus::default());
        let role = NodeRole::Voter;
        let health = Arc::new(HealthChecker::new(
            alone,
            keyring,
            role,
            [mirrored.clone(), mirrored],
            Arc::clone(&refusals),
            tls,
        ));
        let metrics = Arc::new(Metrics::default());
        let context = ScrapeContext { data: DataDir::new(Path::new("/")), started_at: Timestamp(1_000) };
        let scraped = MonitoringState { health, metrics: Arc::clone(&metrics), context };
        let refusing = get(|| async {
            let mut response = Response::new(Body::empty());
            response.extensions_mut().insert(LimitKind::WrongTokens);
            response
        });
        let router = Router::new().route("/refusing", refusing).merge(monitoring::router(scraped));

        let ask = async |path: &str| {
            let request = Request::get(path).body(Body::empty()).unwrap();
            let answer = async |request| router.clone().oneshot(request).await.unwrap();
            let body = count(&metrics, &refusals, request, answer).await.into_body();
            String::from_utf8(body.collect().await.unwrap().to_bytes().to_vec()).unwrap()
        };
        for _ in 0..2 {
            ask("/refusing").await;
        }
        let metrics = ask("/metrics").await;
        for line in [
            "pq_refused_total{limit=\"wrong-tokens\"} 2",
            "pq_refused_total{limit=\"proposals\"} 0",
            "pq_http_request_duration_seconds_count{site=\"other\"} 2",
            "pq_certificate_expiry_timestamp_seconds{certificate=\"site\"} ",
            "# HELP pq_raft_term The Raft term.",
        ] {
            assert!(metrics.contains(line), "{line} is not in {metrics}");
        }
    }
}
