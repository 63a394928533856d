//! The load of a drill: writers that do not stop at failures. Each write has a label of its own, and the outcome of
//! each write is kept.

use super::{STEP_TIMEOUT, first_line};
use crate::cli::client::ApiProblem;
use crate::cli::client::{ClientError, LocalClient};
use crate::cli::commands::CliError;
use crate::cli::commands::fleet::balancer::LoadBalancer;
use crate::cli::commands::fleet::site::RESPONSE_TIMEOUT;
use crate::cli::commands::fleet::until;
use http::{Method, StatusCode};
use http::{Request, header};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{Instant, MissedTickBehavior, interval};

pub(super) enum LoadTarget {
    /// To one node, over its local socket.
    Node(LocalClient),
    /// To any node that is ready, over the network and with this API token.
    Balancer(LoadBalancer, String),
}

impl LoadTarget {
    /// Writes a label, or returns why that failed.
    async fn put(&self, path: &str) -> Result<(), String> {
        let value = b"drill".to_vec();
        match self {
            Self::Node(client) => {
                let put = client.send(Method::PUT, path, &[], value).await;
                put.map(drop).map_err(|error| first_line(&error))
            }
            Self::Balancer(balancer, token) => {
                let request = Request::put(path).header(header::AUTHORIZATION, format!("Bearer {token}"));
                let request = request.body(value.into()).map_err(|error| first_line(&error))?;
                let answer =
                    balancer.send(&request, RESPONSE_TIMEOUT).await.map_err(|error| first_line(&error))?;
                let refusal = || first_line(&ApiProblem::read(answer.status(), answer.body()));
                answer.status().is_success().then_some(()).ok_or_else(refusal)
            }
        }
    }
}

#[derive(Debug, Clone)]
pub(super) struct LoadSettings {
    pub(super) writers: usize,
    /// The least time between two writes of a writer.
    pub(super) between: Duration,
    /// What the labels' names begin with.
    pub(super) prefix: String,
}

impl LoadSettings {
    /// The pace for a temporary cluster.
    pub(super) fn full() -> Self {
        Self { writers: 4, between: Duration::from_millis(20), prefix: "drill".to_owned() }
    }

    pub(super) fn label(&self, key: u64) -> String {
        format!("{}-{key}", self.prefix)
    }

    pub(super) fn path(&self, key: u64) -> String {
        format!("/api/v1/labels/{}", self.label(key))
    }
}

#[derive(Debug, Clone)]
pub(super) struct LoadWrite {
    pub(super) key: u64,
    pub(super) begun: Instant,
    pub(super) ended: Instant,
    /// Why it was not acknowledged.
    pub(super) failure: Option<String>,
}

impl LoadWrite {
    pub(super) fn is_acknowledged(&self) -> bool {
        self.failure.is_none()
    }
}

/// Whether the object of a request exists. A realm that has no quorum for a moment cannot answer, so it is asked
/// again: that is not a lost write.
pub(super) async fn finds(client: &LocalClient, method: Method, path: &str) -> Result<bool, CliError> {
    let found = until(STEP_TIMEOUT, || async {
        match client.send(method.clone(), path, &[], Vec::new()).await {
            Ok(_) => Some(Ok(true)),
            Err(ClientError::Refused(problem)) if problem.status == StatusCode::NOT_FOUND => Some(Ok(false)),
            Err(ClientError::Refused(problem)) if problem.is_temporary() => None,
            Err(error) => Some(Err(CliError::from(error))),
        }
    });
    found.await.unwrap_or_else(|| Err(CliError::not_now("the realm did not answer in time")))
}

pub(super) struct LoadGenerator {
    pub(super) pace: LoadSettings,
    begun: Instant,
    outcomes: Arc<Mutex<Vec<LoadWrite>>>,
    /// The first number that no writer has taken.
    next_key: Arc<AtomicU64>,
    writers: JoinSet<()>,
}

pub(super) struct LoadResults {
    pub(super) pace: LoadSettings,
    pub(super) begun: Instant,
    /// In the order in which they ended.
    pub(super) outcomes: Vec<LoadWrite>,
    /// Writes below this number have started. Some may have been interrupted, and have no outcome.
    pub(super) keys: u64,
}

impl LoadGenerator {
    /// Starts the writers. A writer whose write failed continues with the next destination.
    pub(super) fn begin(destinations: Vec<LoadTarget>, pace: LoadSettings) -> Self {
        let outcomes = Arc::new(Mutex::new(Vec::new()));
        let next_key = Arc::new(AtomicU64::new(0));
        let destinations = Arc::new(destinations);
        let mut writers = JoinSet::new();
        for writer in 0..pace.writers {
            let outcomes = Arc::clone(&outcomes);
            let keys = Arc::clone(&next_key);
            let destinations = Arc::clone(&destinations);
            let pace = pace.clone();
            writers.spawn(async move {
                let mut ticks = interval(pace.between);
                ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
                let mut turn = destinations.iter().cycle().skip(writer);
                let mut destination = turn.next();
                while let Some(asked) = destination {
                    ticks.tick().await;
                    let key = keys.fetch_add(1, Ordering::Relaxed);
                    let begun = Instant::now();
                    let failure = asked.put(&pace.path(key)).await.err();
                    if failure.is_some() {
                        destination = turn.next();
                    }
                    locked(&outcomes).push(LoadWrite { key, begun, ended: Instant::now(), failure });
                }
            });
        }
        Self { pace, begun: Instant::now(), outcomes, next_key, writers }
    }

    /// Waits for so many more acknowledged writes.
    pub(super) async fn goes_on(&self, more: usize) -> Result<(), CliError> {
        let goal = self.acknowledged().saturating_add(more);
        let reached = until(STEP_TIMEOUT, || async { (self.acknowledged() >= goal).then_some(()) });
        reached.await.ok_or_else(|| CliError::not_now("too few writes were acknowledged in time"))
    }

    /// Waits for the acknowledgement of a write that starts after this call.
    pub(super) async fn serves_again(&self) -> Result<(), CliError> {
        let now = Instant::now();
        let served = until(STEP_TIMEOUT, || async { self.acknowledged_since(now).then_some(()) });
        served.await.ok_or_else(|| CliError::not_now("writes are no longer acknowledged"))
    }

    fn acknowledged(&self) -> usize {
        locked(&self.outcomes).iter().filter(|outcome| outcome.is_acknowledged()).count()
    }

    /// Whether a write that started after this time was acknowledged.
    fn acknowledged_since(&self, at: Instant) -> bool {
        locked(&self.outcomes).iter().any(|outcome| outcome.is_acknowledged() && outcome.begun > at)
    }

    /// The time since the last acknowledged write.
    pub(super) fn silent_for(&self) -> Duration {
        let outcomes = locked(&self.outcomes);
        let last =
            outcomes.iter().filter(|outcome| outcome.is_acknowledged()).map(|outcome| outcome.ended).max();
        last.unwrap_or(self.begun).elapsed()
    }

    pub(super) fn acknowledged_keys(&self) -> Vec<u64> {
        locked(&self.outcomes)
            .iter()
            .filter(|outcome| outcome.is_acknowledged())
            .map(|outcome| outcome.key)
            .collect()
    }

    /// Stops the writers and returns the outcome of each write.
    pub(super) async fn end(mut self) -> LoadResults {
        self.writers.shutdown().await;
        let mut outcomes = std::mem::take(&mut *locked(&self.outcomes));
        outcomes.sort_by_key(|outcome| outcome.ended);
        LoadResults {
            pace: self.pace,
            begun: self.begun,
            outcomes,
            keys: self.next_key.load(Ordering::Relaxed),
        }
    }
}

fn locked(outcomes: &Mutex<Vec<LoadWrite>>) -> MutexGuard<'_, Vec<LoadWrite>> {
    outcomes.lock().unwrap_or_else(PoisonError::into_inner)
}
