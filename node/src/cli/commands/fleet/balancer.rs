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
    turn: AtomicUsize,
    _checks: JoinSet<()>,
}

impl LoadBalancer {
    /// Starts the checks. Nodes count as ready until a check says otherwise.
    pub(in crate::cli::commands) fn begin(sites: Vec<SiteClient>) -> Self {
        let backends = sites.into_iter().map(|site| Backend { site, ready: AtomicBool::new(true) });
        let backends: Arc<Vec<Backend>> = Arc::new(backends.collect());
        let mut checks = JoinSet::new();
        for place in 0..backends.len() {
            let backends = Arc::clone(&backends);
            checks.spawn(async move {
                let mut ticks = interval(CHECK_INTERVAL);
                let mut against = 0_u32;
                while let Some(backend) = backends.get(place) {
                    ticks.tick().await;
                    let said = backend.site.get("/ready").await;
                    let ready = said.is_ok_and(|said| said.status().is_success());
                    let differs = ready != backend.ready.load(Ordering::Relaxed);
                    against = if differs { against.saturating_add(1) } else { 0 };
                    if against >= READINESS_THRESHOLD {
                        backend.ready.store(ready, Ordering::Relaxed);
                        against = 0;
                    }
                }
            });
        }
        Self { backends, turn: AtomicUsize::new(0), _checks: checks }
    }

    /// Sends a request to the next node that accepts the connection.
    pub(in crate::cli::commands) async fn send(
        &self,
        request: &Request<Bytes>,
        limit: Duration,
    ) -> Result<Response<Bytes>, SiteClientError> {
        let turn = self.turn.fetch_add(1, Ordering::Relaxed) % self.backends.len().max(1);
        let round = || self.backends.iter().cycle().skip(turn).take(self.backends.len());
        let ready: Vec<_> = round().filter(|backend| backend.ready.load(Ordering::Relaxed)).collect();
        let asked = if ready.is_empty() { round().collect() } else { ready };
        let mut refused = io::Error::other("there is no node");
        for Backend { site, .. } in asked {
            match site.send(request.clone(), limit).await {
                Err(SiteClientError::Connect(error)) => refused = error,
                answered => return answered,
            }
        }
        Err(refused.into())
    }
}
