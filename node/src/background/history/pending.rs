//! Reads the records that the history keeps whole for webhooks: from this node's store, or else from a voter's.

use super::fill::{BATCH_SIZE, VOTER_TIMEOUT};
use super::maintenance::POLL_INTERVAL;
use super::{CATCH_UP_TIMEOUT, NodeHistory};
use futures::future::join_all;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::history::FullRecord;
use passquorum_history::{HistoryStore as _, peer};
use tokio::time::{Instant, sleep, timeout};

#[async_methods]
pub(crate) trait PendingRecords: Send + Sync {
    /// The records with these numbers, as far as this node's store has them and is up to date.
    async fn find(&self, numbers: Vec<u64>) -> Vec<FullRecord>;

    /// Some of the earliest records after a number, oldest first. They begin later only if no store has the next one.
    async fn read_after(&self, after: u64) -> Vec<FullRecord>;
}

#[async_methods]
impl PendingRecords for NodeHistory {
    async fn find(&self, numbers: Vec<u64>) -> Vec<FullRecord> {
        let found = async {
            self.catch_up().await?;
            self.embedded.find_pending(numbers).await
        };
        timeout(CATCH_UP_TIMEOUT, found).await.ok().and_then(Result::ok).unwrap_or_default()
    }

    async fn read_after(&self, after: u64) -> Vec<FullRecord> {
        let first = |records: &Vec<FullRecord>| records.first().map_or(u64::MAX, |record| record.native.seq);
        let has_next = |records: &Vec<FullRecord>| first(records) == after.saturating_add(1);
        let started_at = Instant::now();
        loop {
            let mut answers = vec![self.read_own(after).await];
            if !answers.iter().flatten().any(has_next) {
                let ask = |voter| {
                    peer::fetch_pending(after, move |request| self.cluster.request_history(voter, request))
                };
                answers.extend(join_all(self.cluster.history_sources().into_iter().map(ask)).await);
            }
            let all_answered = answers.iter().all(Option::is_some);
            let best = answers.into_iter().flatten().min_by_key(first).unwrap_or_default();
            if has_next(&best) || all_answered || started_at.elapsed() >= VOTER_TIMEOUT {
                return best;
            }
            sleep(POLL_INTERVAL).await;
        }
    }
}

impl NodeHistory {
    async fn read_own(&self, after: u64) -> Option<Vec<FullRecord>> {
        let is_current = self.catch_up().await.is_ok();
        let mut records =
            timeout(CATCH_UP_TIMEOUT, self.embedded.pending_after(after, BATCH_SIZE)).await.ok()?.ok()?;
        // A store that is behind may have missed an erasure.
        records.iter_mut().filter(|_| !is_current).for_each(|record| record.flat.note = None);
        Some(records)
    }
}
