//! A request or a round of tasks. Its parts share each listing that has started after it.

use crate::ports::Ports;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeSet;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;
use tokio::time::{Instant, timeout};

/// Orders the starts of jobs and listings, which a clock may not tell apart.
pub(super) fn next_sequence_number() -> u64 {
    static SEQUENCE: AtomicU64 = AtomicU64::new(0);
    SEQUENCE.fetch_add(1, Ordering::SeqCst)
}

#[derive(Clone)]
pub struct Job {
    pub(super) number: u64,
    pub(super) started_at: Instant,
    /// It takes no recent listing in place of a fresh one.
    pub(crate) is_by_hand: bool,
    /// Its caller sees the progress of listings, so it waits for them without a limit.
    pub shows_progress: bool,
    pub(super) shared: Arc<JobState>,
}

#[derive(Default)]
pub(super) struct JobState {
    /// The time of an earlier listing that had to do.
    pub(super) fallback: OnceLock<Timestamp>,
    awaited: Mutex<BTreeSet<ConnectionId>>,
}

tokio::task_local! {
    static JOB: Job;
}

impl Job {
    #[must_use]
    pub fn start() -> Self {
        Self {
            number: next_sequence_number(),
            started_at: Instant::now(),
            is_by_hand: false,
            shows_progress: false,
            shared: Arc::default(),
        }
    }

    #[must_use]
    pub fn current() -> Self {
        JOB.try_with(Self::clone).unwrap_or_else(|_| Self::start())
    }

    pub fn run<F: Future>(self, work: F) -> impl Future<Output = F::Output> {
        JOB.scope(self, work)
    }

    /// The same for a request, whose parts also share what they read of single users.
    pub fn share_reads<F: Future>(self, work: F) -> impl Future<Output = F::Output> {
        self.run(passquorum_request_cache::scope(work))
    }

    fn awaited(&self) -> MutexGuard<'_, BTreeSet<ConnectionId>> {
        self.shared.awaited.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn record_wait(&self, connection: ConnectionId) {
        tracing::trace!("waiting for a listing");
        self.awaited().insert(connection);
    }

    /// How far the listings have come that it waits for. None if it waits for none.
    #[must_use]
    pub fn describe_progress(&self, ports: &Ports) -> Option<String> {
        let awaited = self.awaited().clone();
        let listings = awaited.into_iter().filter_map(|id| ports.listings.progress(id));
        let parts: Vec<_> = listings.map(|(alias, users)| format!("{alias}, {users} so far")).collect();
        (!parts.is_empty()).then(|| format!("reading the users of {}", parts.join("; ")))
    }
}

/// Waits for work that takes a listing. None if the present job has waited long enough.
pub(crate) async fn within<F: Future>(limit: Duration, work: F) -> Option<F::Output> {
    if Job::current().shows_progress { Some(work.await) } else { timeout(limit, work).await.ok() }
}
