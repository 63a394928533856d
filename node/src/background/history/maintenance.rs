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
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The time after a round that has failed.
const RETRY_DELAY: Duration = Duration::from_secs(5);
/// The time between two removals of expired entries.
const EXPIRY_INTERVAL: Duration = Duration::from_secs(3_600);

/// What a task remembers between its rounds.
#[derive(Default)]
struct MaintenanceState {
    /// The last record that the store got.
    stored: Option<u64>,
    expired: Option<Instant>,
    trouble: Option<HistoryError>,
}

impl MaintenanceState {
    fn is_expiry_due(&self) -> bool {
        self.expired.is_none_or(|last| last.elapsed() >= EXPIRY_INTERVAL)
    }

    /// Logs a change between trouble and success, and waits for the next round.
    async fn end(&mut self, round: Result<()>) {
        match (&round, &self.trouble) {
            (Err(error), known) if known.as_ref() != Some(error) => {
                tracing::warn!(%error, "cannot fill the history")
            }
            (Ok(()), Some(_)) => tracing::info!("the history is being filled again"),
            _ => {}
        }
        self.trouble = round.err();
        sleep(if self.trouble.is_some() { RETRY_DELAY } else { POLL_INTERVAL }).await;
    }
}

impl NodeHistory {
    pub(crate) async fn run(self: Arc<Self>) {
        // A node gets the realm's key some time after its start.
        while self.vault.keyed_hash(KeyPurpose::History, &[]).is_err() {
            sleep(POLL_INTERVAL).await;
        }
        tokio::join!(self.keep_embedded(), self.keep_database());
    }

    async fn keep_embedded(&self) {
        let mut rounds = MaintenanceState::default();
        loop {
            let round = self.embedded_round(&mut rounds).await;
            let mut states = self.cluster.states();
            let has_failed = round.is_err();
            let full = states.borrow().totals().audit_seq.saturating_add(BATCH_SIZE as u64);
            // Under load the window can drop records within one pause.
            tokio::select! {
                biased;
                () = rounds.end(round) => {}
                true = async { states.wait_for(|state| state.totals().audit_seq >= full).await.is_ok() }, if !has_failed => {}
            }
        }
    }

    async fn embedded_round(&self, rounds: &mut MaintenanceState) -> Result<()> {
        // This also runs without new records: a reader may have found the file damaged.
        let filled = loop {
            match self.filler.fill().await {
                Ok(FillProgress::More) => {}
                ended => break ended.map(drop),
            }
        };
        // A store that takes nothing more may only lack room.
        if rounds.is_expiry_due() {
            self.expire(&*self.embedded).await?;
            rounds.expired = Some(Instant::now());
        }
        filled
    }

    async fn keep_database(&self) {
        let mut rounds = MaintenanceState::default();
        let mut present = None;
        loop {
            let round = match self.leads().then(|| self.database()).transpose().map(Option::flatten) {
                Ok(Some(database)) => {
                    let before = present.replace(Arc::clone(&database));
                    if before.is_none_or(|before| !Arc::ptr_eq(&before, &database)) {
                        rounds = MaintenanceState::default();
                    }
                    self.database_round(&database, &mut rounds).await
                }
                other => {
                    present = None;
                    other.map(drop)
                }
            };
            rounds.end(round).await;
        }
    }

    async fn database_round(&self, database: &PostgresStore, rounds: &mut MaintenanceState) -> Result<()> {
        // The other task reports trouble with the embedded store.
        let last = self.embedded.head().await.ok().flatten().map(|head| head.seq);
        let passed = if rounds.stored == last { Ok(()) } else { self.pass_on(database).await };
        if passed.is_ok() {
            rounds.stored = last;
        }
        if rounds.is_expiry_due() {
            database.conceal().await?;
            self.expire(database).await?;
            rounds.expired = Some(Instant::now());
        }
        passed
    }

    pub(super) async fn expire(&self, store: &dyn HistoryStore) -> Result<()> {
        let Some(before) = self.expiry() else { return Ok(()) };
        while store.expire(before).await? > 0 {}
        Ok(())
    }

    /// Both this node's clock and the realm's last record must be past the retention, so that one wrong clock removes nothing.
    fn expiry(&self) -> Option<Timestamp> {
        let state = self.cluster.local();
        let now = self.clock.now().min(state.audit().next_back()?.at);
        Some(now.minus(state.config()?.general.history.retention()))
    }
}
