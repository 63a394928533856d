//! The two tasks that keep the stores filled and remove what has expired. A slow database does not delay the embedded store.

use super::fill::BATCH_SIZE;
use super::{FillProgress, NodeHistory, Result};
use passquorum_domain::ports::Consensus as _;
use passquorum_domain::ports::history::HistoryError;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use passquorum_history::{HistoryStore, PostgresStore};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// The time between two rounds.
pub(super) const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The time after a round that has failed.
const RETRY_DELAY: Duration = Duration::from_secs(5);
/// The time between two removals of expired entries.
const EXPIRY_INTERVAL: Duration = Duration::from_secs(3_600);

/// What a task remembers between its rounds.
#[derive(Default)]
struct MaintenanceState {
    /// The last record that the store got.
    stored_seq: Option<u64>,
    /// With the retention of that time.
    last_expiry: Option<(Instant, Option<u16>)>,
    /// The last record that no webhook waited for at that time.
    delivered_seq: u64,
    last_error: Option<HistoryError>,
}

impl MaintenanceState {
    fn is_expiry_due(&self, retention_days: Option<u16>) -> bool {
        self.last_expiry
            .is_none_or(|(last, days)| days != retention_days || last.elapsed() >= EXPIRY_INTERVAL)
    }

    /// Logs a change between trouble and success, and waits for the next round.
    async fn finish_round(&mut self, result: Result<()>) {
        match (&result, &self.last_error) {
            (Err(error), last_error) if last_error.as_ref() != Some(error) => {
                tracing::warn!(%error, "cannot fill the history")
            }
            (Ok(()), Some(_)) => tracing::info!("the history is being filled again"),
            _ => {}
        }
        self.last_error = result.err();
        sleep(if self.last_error.is_some() { RETRY_DELAY } else { POLL_INTERVAL }).await;
    }
}

impl NodeHistory {
    pub(crate) async fn run(self: Arc<Self>) {
        // A node gets the realm's key some time after its start.
        while self.vault.keyed_hash(KeyPurpose::History, &[]).is_err() {
            sleep(POLL_INTERVAL).await;
        }
        tokio::join!(
            self.maintain_embedded(),
            self.maintain_database(),
            self.follow_censuses(),
            self.scrub()
        );
    }

    async fn maintain_embedded(&self) {
        let mut maintenance = MaintenanceState::default();
        loop {
            let result = self.run_embedded_round(&mut maintenance).await;
            let mut states = self.cluster.states();
            let has_failed = result.is_err();
            let batch_end = states.borrow().totals().audit_seq.saturating_add(BATCH_SIZE as u64);
            // Under load the window can drop records within one pause.
            tokio::select! {
                biased;
                () = maintenance.finish_round(result) => {}
                true = async { states.wait_for(|state| state.totals().audit_seq >= batch_end).await.is_ok() }, if !has_failed => {}
            }
        }
    }

    async fn run_embedded_round(&self, maintenance: &mut MaintenanceState) -> Result<()> {
        // This also runs without new records: a reader may have found the file damaged.
        let filled = loop {
            match self.fill_batch().await {
                Ok(FillProgress::More) => {}
                result => break result.map(drop),
            }
        };
        // A store that takes nothing more may only lack room.
        let retention_days = self.retention_days();
        if maintenance.is_expiry_due(retention_days) {
            self.expire(&*self.embedded).await?;
            // One interval late, so that a removed webhook still gets its records.
            let delivered = self.cluster.local_state().last_delivered_record();
            self.embedded.release_pending(delivered.min(maintenance.delivered_seq)).await?;
            maintenance.delivered_seq = delivered;
            maintenance.last_expiry = Some((Instant::now(), retention_days));
        }
        filled
    }

    async fn maintain_database(&self) {
        let mut maintenance = MaintenanceState::default();
        let mut current = None;
        loop {
            let result = match self.is_leader().then(|| self.database()).transpose().map(Option::flatten) {
                Ok(Some(database)) => {
                    let previous = current.replace(Arc::clone(&database));
                    if previous.is_none_or(|previous| !Arc::ptr_eq(&previous, &database)) {
                        maintenance = MaintenanceState::default();
                    }
                    self.run_database_round(&database, &mut maintenance).await
                }
                other => {
                    current = None;
                    other.map(drop)
                }
            };
            maintenance.finish_round(result).await;
        }
    }

    async fn run_database_round(
        &self,
        database: &PostgresStore,
        maintenance: &mut MaintenanceState,
    ) -> Result<()> {
        // The other task reports trouble with the embedded store.
        let last = self.embedded.head().await.ok().flatten().map(|head| head.seq);
        let copy_result =
            if maintenance.stored_seq == last { Ok(()) } else { self.copy_to_database(database).await };
        if copy_result.is_ok() {
            maintenance.stored_seq = last;
        }
        let retention_days = self.retention_days();
        if maintenance.is_expiry_due(retention_days) {
            database.redact_personal_data().await?;
            self.expire(database).await?;
            maintenance.last_expiry = Some((Instant::now(), retention_days));
        }
        copy_result
    }

    pub(super) async fn expire(&self, store: &dyn HistoryStore) -> Result<()> {
        let Some(before) = self.expiry_cutoff() else { return Ok(()) };
        while store.expire(before).await? > 0 {}
        Ok(())
    }

    /// A test copy expires nothing, so that an old backup can answer an auditor.
    pub(super) fn expiry_cutoff(&self) -> Option<Timestamp> {
        self.cluster.local_state().expiry_cutoff(self.clock.now()).filter(|_| !self.is_test_copy)
    }

    fn retention_days(&self) -> Option<u16> {
        self.cluster.local_state().retention_days(self.clock.now())
    }
}
