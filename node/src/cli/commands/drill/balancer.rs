//! A load balancer between the clients and the nodes, with the settings of `ops/haproxy`. It asks each node regularly
//! whether it is ready. A node gets no more requests after two negative answers, and gets requests again after two
//! positive ones. While no node is ready, all of them get requests. A refused connection is tried at the next node. A
//! failed request is not tried again, so what a drill counts as failed would have failed for a real client.

use super::first_line;
use super::site::{Site, SiteError};
use crate::cli::client::ApiProblem;
use http::Method;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::interval;

/// The time between two readiness checks of a node. A node that stops must go on serving for twice as long: its
/// `site.drain`.
const CHECK: Duration = Duration::from_secs(1);
/// The number of equal answers in a row after which a node counts as ready or not ready. While leadership moves, no
/// node is ready for a moment.
const IN_A_ROW: u32 = 2;

struct Backend {
    site: Site,
    ready: AtomicBool,
}

pub(super) struct Balancer {
    backends: Arc<Vec<Backend>>,
    token: String,
    turn: AtomicUsize,
    _checks: JoinSet<()>,
}

impl Balancer {
    /// Starts the checks. Nodes count as ready until a check says otherwise.
    pub(super) fn begin(sites: Vec<Site>, token: String) -> Self {
        let backends = sites.into_iter().map(|site| Backend { site, ready: AtomicBool::new(true) });
        let backends: Arc<Vec<Backend>> = Arc::new(backends.collect());
        let mut checks = JoinSet::new();
        for place in 0..backends.len() {
            let backends = Arc::clone(&backends);
            checks.spawn(async move {
                let mut ticks = interval(CHECK);
                let mut against = 0_u32;
                while let Some(backend) = backends.get(place) {
                    ticks.tick().await;
                    let said = backend.site.ask(Method::GET, "/ready", None, Vec::new()).await;
                    let ready = said.is_ok_and(|said| said.status().is_success());
                    let differs = ready != backend.ready.load(Ordering::Relaxed);
                    against = if differs { against.saturating_add(1) } else { 0 };
                    if against >= IN_A_ROW {
                        backend.ready.store(ready, Ordering::Relaxed);
                        against = 0;
                    }
                }
            });
        }
        Self { backends, token, turn: AtomicUsize::new(0), _checks: checks }
    }

    /// Writes through the next node that accepts the connection, or returns why the write failed.
    pub(super) async fn put(&self, path: &str, value: Vec<u8>) -> Result<(), String> {
        let turn = self.turn.fetch_add(1, Ordering::Relaxed) % self.backends.len().max(1);
        let round = || self.backends.iter().cycle().skip(turn).take(self.backends.len());
        let ready: Vec<_> = round().filter(|backend| backend.ready.load(Ordering::Relaxed)).collect();
        let asked = if ready.is_empty() { round().collect() } else { ready };
        let mut refused = "there is no node".to_owned();
        for Backend { site, .. } in asked {
            match site.ask(Method::PUT, path, Some(&self.token), value.clone()).await {
                Ok(answer) if answer.status().is_success() => return Ok(()),
                Ok(answer) => return Err(first_line(&ApiProblem::read(answer.status(), answer.body()))),
                Err(error @ SiteError::Connect(_)) => refused = first_line(&error),
                Err(error) => return Err(first_line(&error)),
            }
        }
        Err(refused)
    }
}
