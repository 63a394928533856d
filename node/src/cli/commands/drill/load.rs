//! The load of a drill: writers that do not stop at failures. Each write has a label of its own, and the outcome of
//! each write is kept.

use super::{STEP_TIMEOUT, first_line};
use crate::cli::client::ApiProblem;
use crate::cli::client::{ClientError, LocalClient};
use crate::cli::commands::CliError;
use crate::cli::commands::fleet::balancer::LoadBalancer;
use crate::cli::commands::fleet::poll_until;
use crate::cli::commands::fleet::site::RESPONSE_TIMEOUT;
use http::{Method, StatusCode};
use http::{Request, header};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::RwLock;
use tokio::task::JoinSet;
use tokio::time::{Instant, MissedTickBehavior, interval};

/// Each request holds the read lock, so the write lock gives a moment without requests.
pub(super) type SharedBalancer = Arc<RwLock<LoadBalancer>>;

pub(super) enum LoadTarget {
    /// To one node, over its local socket.
    Node(LocalClient),
    /// To any node that is ready, over the network and with this API token.
    Balancer(SharedBalancer, String),
}

impl LoadTarget {
    /// Writes a label, or returns why that failed.
    async fn put_label(&self, path: &str) -> Result<(), String> {
        let value = b"drill".to_vec();
        match self {
            Self::Node(client) => {
                let result = client.send(Method::PUT, path, &[], value).await;
                result.map(drop).map_err(|error| first_line(&error))
            }
            Self::Balancer(balancer, token) => {
                let request = Request::put(path).header(header::AUTHORIZATION, format!("Bearer {token}"));
                let request = request.body(value.into()).map_err(|error| first_line(&error))?;
                let balancer = balancer.read().await;
                let response =
                    balancer.send(&request, RESPONSE_TIMEOUT).await.map_err(|error| first_line(&error))?;
                let refusal = || first_line(&ApiProblem::from_response(response.status(), response.body()));
                response.status().is_success().ok_or_else(refusal)
            }
        }
    }
}

#[derive(Debug, Clone)]
pub(super) struct LoadSettings {
    pub(super) writers: usize,
    /// The least time between two writes of a writer.
    pub(super) interval: Duration,
    /// What the labels' names begin with.
    pub(super) prefix: String,
}

impl LoadSettings {
    /// The pace for a temporary cluster.
    pub(super) fn full() -> Self {
        Self { writers: 4, interval: Duration::from_millis(20), prefix: "drill".to_owned() }
    }

    pub(super) fn label(&self, key: u64) -> String {
        format!("{}-{key}", self.prefix)
    }

    pub(super) fn path(&self, key: u64) -> String {
        format!("/api/v1/labels/{}", self.label(key))
    }
}

#[derive(Debug, Clone)]
pub(super) struct Attempt {
    /// The number of its write.
    pub(super) key: u64,
    pub(super) started_at: Instant,
    pub(super) ended_at: Instant,
    /// Why it was not acknowledged.
    pub(super) failure: Option<String>,
}

impl Attempt {
    pub(super) fn is_acknowledged(&self) -> bool {
        self.failure.is_none()
    }
}

/// Whether the object of a request exists. A realm that has no quorum for a moment cannot answer, so it is asked
/// again: that is not a lost write.
pub(super) async fn send_with_retry(
    client: &LocalClient,
    method: Method,
    path: &str,
) -> Result<bool, CliError> {
    let found = poll_until(STEP_TIMEOUT, || async {
        match client.send(method.clone(), path, &[], Vec::new()).await {
            Ok(_) => Some(Ok(true)),
            Err(ClientError::Refused(problem)) if problem.status == StatusCode::NOT_FOUND => Some(Ok(false)),
            Err(ClientError::Refused(problem)) if problem.is_temporary() => None,
            Err(error) => Some(Err(CliError::from(error))),
        }
    });
    found.await.unwrap_or_else(|| Err(CliError::unavailable("the realm did not answer in time")))
}

pub(super) struct LoadGenerator {
    pub(super) settings: LoadSettings,
    started_at: Instant,
    outcomes: Arc<Mutex<Vec<Attempt>>>,
    /// The first number that no writer has taken.
    next_key: Arc<AtomicU64>,
    writers: JoinSet<()>,
}

pub(super) struct LoadResults {
    pub(super) settings: LoadSettings,
    pub(super) started_at: Instant,
    /// In the order in which they ended.
    pub(super) outcomes: Vec<Attempt>,
    /// Writes below this number have started. Some may have been interrupted, and have no outcome.
    pub(super) key_count: u64,
}

impl LoadGenerator {
    /// Starts the writers. A writer whose write failed continues with the next destination.
    pub(super) fn start(destinations: Vec<LoadTarget>, settings: LoadSettings) -> Self {
        let outcomes = Arc::new(Mutex::new(Vec::new()));
        let next_key = Arc::new(AtomicU64::new(0));
        let destinations = Arc::new(destinations);
        let mut writers = JoinSet::new();
        for writer in 0..settings.writers {
            let outcomes = Arc::clone(&outcomes);
            let keys = Arc::clone(&next_key);
            let destinations = Arc::clone(&destinations);
            let settings = settings.clone();
            writers.spawn(async move {
                let mut ticks = interval(settings.interval);
                ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
                let mut rotation = destinations.iter().cycle().skip(writer);
                let mut destination = rotation.next();
                while let Some(target) = destination {
                    ticks.tick().await;
                    let key = keys.fetch_add(1, Ordering::Relaxed);
                    let started_at = Instant::now();
                    let failure = target.put_label(&settings.path(key)).await.err();
                    if failure.is_some() {
                        destination = rotation.next();
                    }
                    lock(&outcomes).push(Attempt { key, started_at, ended_at: Instant::now(), failure });
                }
            });
        }
        Self { settings, started_at: Instant::now(), outcomes, next_key, writers }
    }

    /// Waits for so many more acknowledged writes.
    pub(super) async fn wait_for_writes(&self, count: usize) -> Result<(), CliError> {
        let goal = self.acknowledged_count().saturating_add(count);
        let reached =
            poll_until(STEP_TIMEOUT, || async { (self.acknowledged_count() >= goal).then_some(()) });
        reached.await.ok_or_else(|| CliError::unavailable("too few writes were acknowledged in time"))
    }

    /// Waits for the acknowledgement of a write that starts after this call.
    pub(super) async fn wait_until_writable(&self) -> Result<(), CliError> {
        let now = Instant::now();
        let served = poll_until(STEP_TIMEOUT, || async { self.has_ack_since(now).then_some(()) });
        served.await.ok_or_else(|| CliError::unavailable("writes are no longer acknowledged"))
    }

    fn acknowledged_count(&self) -> usize {
        lock(&self.outcomes).iter().filter(|outcome| outcome.is_acknowledged()).count()
    }

    /// Whether a write that started after this time was acknowledged.
    fn has_ack_since(&self, at: Instant) -> bool {
        lock(&self.outcomes).iter().any(|outcome| outcome.is_acknowledged() && outcome.started_at > at)
    }

    /// The time since the last acknowledged write.
    pub(super) fn time_since_last_ack(&self) -> Duration {
        let outcomes = lock(&self.outcomes);
        let last =
            outcomes.iter().filter(|outcome| outcome.is_acknowledged()).map(|outcome| outcome.ended_at).max();
        last.unwrap_or(self.started_at).elapsed()
    }

    pub(super) fn acknowledged_keys(&self) -> Vec<u64> {
        lock(&self.outcomes)
            .iter()
            .filter(|outcome| outcome.is_acknowledged())
            .map(|outcome| outcome.key)
            .collect()
    }

    /// Stops the writers and returns the outcome of each write.
    pub(super) async fn stop(mut self) -> LoadResults {
        self.writers.shutdown().await;
        let mut outcomes = std::mem::take(&mut *lock(&self.outcomes));
        outcomes.sort_by_key(|outcome| outcome.ended_at);
        LoadResults {
            settings: self.settings,
            started_at: self.started_at,
            outcomes,
            key_count: self.next_key.load(Ordering::Relaxed),
        }
    }
}

fn lock(outcomes: &Mutex<Vec<Attempt>>) -> MutexGuard<'_, Vec<Attempt>> {
    outcomes.lock().unwrap_or_else(PoisonError::into_inner)
}
