//! Publishes how far the log is durable, for code that has to wait for the disk.
//!
//! Positions are compared as whole log ids. An index alone is ambiguous after another leader has replaced entries.

use tokio::sync::watch;

use crate::error::StoreError;
use crate::raft_types::LogId;

/// The present end of the log, and how much of it is durable.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct LogProgress {
    /// The last readable entry.
    pub(crate) appended: Option<LogId>,
    /// The last durable entry, or the last purged one. A purged entry is in a snapshot.
    pub(crate) durable: Option<LogId>,
    /// The error after which no more entries become durable.
    pub(crate) failure: Option<String>,
}

/// Follows how far the log is durable.
#[derive(Debug, Clone)]
pub struct DurabilityWatch(watch::Receiver<LogProgress>);

impl DurabilityWatch {
    pub(crate) fn new(progress: watch::Receiver<LogProgress>) -> Self {
        Self(progress)
    }

    /// The last entry that survives a power failure.
    #[must_use]
    pub fn last_durable(&self) -> Option<LogId> {
        self.0.borrow().durable
    }

    /// The last entry of the log.
    #[must_use]
    pub fn last_appended(&self) -> Option<LogId> {
        self.0.borrow().appended
    }

    /// Whether the log has entries that are not durable yet.
    #[must_use]
    pub fn is_behind(&self) -> bool {
        let progress = self.0.borrow();
        progress.durable < progress.appended
    }

    /// Waits until an entry is durable. Returns at once for an entry that is not in the log.
    ///
    /// # Errors
    /// [`StoreError::Stopped`] if the log can no longer be written.
    pub async fn wait_for(&mut self, entry: LogId) -> Result<(), StoreError> {
        let stopped_error = |_| StoreError::Stopped("the log writer has ended".into());
        let is_reached = |progress: &LogProgress| {
            progress.failure.is_some() || progress.durable >= Some(entry) || progress.appended < Some(entry)
        };
        let progress = self.0.wait_for(is_reached).await.map_err(stopped_error)?;
        progress.failure.clone().map_or(Ok(()), |failure| Err(StoreError::Stopped(failure)))
    }
}
