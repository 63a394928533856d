//! Remembers when this member last heard from a leader.

use std::sync::{Mutex, MutexGuard, PoisonError};
use tokio::time::Instant;

/// The time of the last message from a leader, or of this node's last vote for a candidate.
pub(crate) struct LeaderContact(Mutex<Instant>);

impl LeaderContact {
    pub(crate) fn new() -> Self {
        Self(Mutex::new(Instant::now()))
    }

    fn lock(&self) -> MutexGuard<'_, Instant> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Records a contact now.
    pub(crate) fn record(&self) {
        *self.lock() = Instant::now();
    }

    pub(crate) fn last(&self) -> Instant {
        *self.lock()
    }
}
