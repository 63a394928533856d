//! What operators ask of a node's history: its status, a check, and a move to another database.

use super::{NodeHistory, Result};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::{HistoryDatabase, RealmConfig};
use passquorum_domain::ports::Consensus as _;
use passquorum_domain::ports::history::HistoryError;
use passquorum_domain::ports::history_admin::{
    CurrentDatabase, HistoryAdmin, HistoryStatus, MoveStep, StoreStatus, StoreVerification,
};
use passquorum_history::{GapPolicy, HistoryStore, PostgresStore, copy_entries, copy_users, verify};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;

/// How long one step of a move copies entries.
const MOVE_STEP_DURATION: Duration = Duration::from_secs(15);

async fn store_status(store: &dyn HistoryStore, filled: Result<()>) -> StoreStatus {
    let extent = store.extent().await;
    let problem = filled.err().or_else(|| extent.clone().err()).map(|error| error.0);
    StoreStatus { location: store.location(), extent: extent.ok(), problem }
}

fn add_abandon_hint(HistoryError(reason): HistoryError) -> HistoryError {
    HistoryError(format!(
        "{reason}; to go on without the entries that only the current database has, add --abandon"
    ))
}

impl NodeHistory {
    fn config(&self) -> Result<Arc<RealmConfig>> {
        self.cluster
            .local_state()
            .config()
            .cloned()
            .ok_or_else(|| HistoryError("there is no realm yet".to_owned()))
    }

    /// An embedded store only appends, so it cannot take the older entries of a database.
    async fn check_embedded_covers(&self, database: &PostgresStore) -> Result<()> {
        self.expire(database).await?;
        match (database.extent().await?.first, self.embedded.extent().await?.first) {
            (Some(database_first), Some(embedded_first)) if database_first.seq < embedded_first.seq => {
                Err(HistoryError(format!(
                    "the database begins with record {}, and this node's embedded store with record {}",
                    database_first.seq, embedded_first.seq
                )))
            }
            _ => Ok(()),
        }
    }
}

#[async_methods]
impl HistoryAdmin for NodeHistory {
    async fn status(&self) -> Result<HistoryStatus> {
        let config = self.config()?;
        let last_record = self.cluster.local_state().totals().audit_seq;
        let embedded = store_status(&*self.embedded, self.catch_up().await).await;
        let database = match self.database() {
            Ok(Some(database)) => {
                Some(store_status(&*database, self.catch_up_database(&database).await).await)
            }
            Ok(None) => None,
            Err(HistoryError(reason)) => config.general.history.database.as_ref().map(|database| {
                StoreStatus { location: database.label(), extent: None, problem: Some(reason) }
            }),
        };
        let retention_days = config.general.history.retention_days;
        let copied = self.filler.copied_count();
        let hold = self.cluster.local_state().retention_hold(self.clock.now());
        Ok(HistoryStatus { retention_days, hold, last_record, copied, embedded, database })
    }

    async fn verify(&self) -> Result<Vec<StoreVerification>> {
        let busy = |_| HistoryError("this node is checking its history already".to_owned());
        let _guard = self.verify_lock.try_lock().map_err(busy)?;
        self.catch_up().await?;
        let mut stores = vec![verify(&*self.embedded, &self.keys).await?];
        if let Some(database) = self.database()? {
            self.catch_up_database(&database).await?;
            stores.push(verify(&*database, &self.keys).await?);
        }
        self.publish_findings(&stores);
        Ok(stores)
    }

    async fn copy_to(&self, target: Option<&HistoryDatabase>, current: CurrentDatabase) -> Result<MoveStep> {
        self.catch_up().await?;
        let needs_all = matches!(current, CurrentDatabase::Needed);
        let current = match current {
            CurrentDatabase::Needed => self.database().map_err(add_abandon_hint)?,
            CurrentDatabase::Abandoned => None,
        };
        let Some(target) = target else {
            if let Some(current) = current {
                self.check_embedded_covers(&current).await.map_err(add_abandon_hint)?;
            }
            return Ok(MoveStep { copied: 0, done: true });
        };
        if needs_all && current.is_none() {
            self.filler.check_has_oldest_entries().await.map_err(add_abandon_hint)?;
        }
        // A new password for the same database is a move too, and the old password may not work any more.
        let current = current.filter(|current| current.location() != target.label());
        let target = self.open_database(target, self.config()?.general.personal_data)?;
        let mut sources: Vec<&dyn HistoryStore> = Vec::new();
        if let Some(current) = &current {
            // After a restore it has older entries than the embedded stores, so it comes first.
            current.head().await.map_err(add_abandon_hint)?;
            sources.push(&**current);
        }
        sources.push(&*self.embedded);
        let started_at = Instant::now();
        let mut copied = 0;
        for source in &sources {
            while let Some(appended) = copy_entries(*source, &target, GapPolicy::Skip).await? {
                copied += appended;
                if started_at.elapsed() > MOVE_STEP_DURATION {
                    return Ok(MoveStep { copied, done: false });
                }
            }
        }
        for source in sources {
            copy_users(source, &target).await?;
        }
        Ok(MoveStep { copied, done: true })
    }
}
