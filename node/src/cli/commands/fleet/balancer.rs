//! A load balancer between the clients and the nodes, with the settings of `ops/haproxy`. It asks each node regularly
//! whether it is ready. A node gets no more requests after two negative answers, and gets requests again after two
//! positive ones. While no node is ready, all of them get requests. A refused connection is tried at the next node. A
//! failed request is not tried again, so what a drill counts as failed would have failed for a real client.

use super::site::{SiteClient, SiteClientError};
use bytes::Bytes;
use http::{Request, Response};
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::interval;

/// The time between two readiness checks of a node. A node that stops must go on serving for twice as long: its
/// `site.drain`.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// The number of equal answers in a row after which a node counts as ready or not ready. While leadership moves, no
/// node is ready for a moment.
const READINESS_THRESHOLD: u32 = 2;

struct Backend {
    site: SiteClient,
    ready: AtomicBool,
}

pub(in crate::cli::commands) struct LoadBalancer {
    backends: Arc<Vec<Backend>>,
    next_index: AtomicUsize,
    _checks: JoinSet<()>,
}

impl LoadBalancer {
    /// Starts the checks. Nodes count as ready until a check says otherwise.
    pub(in crate::cli::commands) fn start(sites: Vec<SiteClient>) -> Self {
        let backends = sites.into_iter().map(|site| Backend { site, ready: AtomicBool::new(true) });
        let backends: Arc<Vec<Backend>> = Arc::new(backends.collect());
        let mut checks = JoinSet::new();
        for index in 0..backends.len() {
            let backends = Arc::clone(&backends);
            checks.spawn(async move {
                let mut ticks = interval(CHECK_INTERVAL);
                let mut mismatches = 0_u32;
                while let Some(backend) = backends.get(index) {
                    ticks.tick().await;
                    let response = backend.site.get("/ready").await;
                    let ready = response.is_ok_and(|response| response.status().is_success());
                    let differs = ready != backend.ready.load(Ordering::Relaxed);
                    mismatches = if differs { mismatches.saturating_add(1) } else { 0 };
                    if mismatches >= READINESS_THRESHOLD {
                        backend.ready.store(ready, Ordering::Relaxed);
                        mismatches = 0;
                    }
                }
            });
        }
        Self { backends, next_index: AtomicUsize::new(0), _checks: checks }
    }

    pub(in crate::cli::commands) fn are_all_ready(&self) -> bool {
        self.backends.iter().all(|backend| backend.ready.load(Ordering::Relaxed))
    }

    /// Sends a request to the next node that accepts the connection.
    pub(in crate::cli::commands) async fn send(
        &self,
        request: &Request<Bytes>,
        timeout: Duration,
    ) -> Result<Response<Bytes>, SiteClientError> {
        let start = self.next_index.fetch_add(1, Ordering::Relaxed) % self.backends.len().max(1);
        let rotation = || self.backends.iter().cycle().skip(start).take(self.backends.len());
        let ready: Vec<_> = rotation().filter(|backend| backend.ready.load(Ordering::Relaxed)).collect();
        let candidates = if ready.is_empty() { rotation().collect() } else { ready };
        let mut last_error = io::Error::other("there is no node");
        for Backend { site, .. } in candidates {
            match site.send(request.clone(), timeout).await {
                Err(SiteClientError::Connect(error)) => last_error = error,
                result => return result,
            }
        }
        Err(last_error.into())
    }
}
