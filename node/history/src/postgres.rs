//! The store in a company's PostgreSQL database. All nodes share it. It holds notes and names in clear, or not at all.

mod entries;
mod session;
mod users;

pub use session::PostgresConnector;

use crate::keys::HistoryKeys;
use crate::row::{EntryRow, StoreHead, to_i64, to_millis};
use crate::store::{HistoryStore, Result};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::PersonalData;
use passquorum_domain::ports::history::{
    CensusUser, HistoryEntry, HistoryError, HistoryFilter, HistoryOffset,
};
use passquorum_domain::ports::history_admin::StoreExtent;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use session::{PostgresError, PostgresSession};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::Semaphore;

/// The most connections of one node.
const MAX_CONNECTIONS: usize = 3;
/// The time limit for one call, with the wait for a connection.
const CALL_TIMEOUT: Duration = Duration::from_secs(45);

pub struct PostgresStore {
    connector: PostgresConnector,
    keys: HistoryKeys,
    personal_data: PersonalData,
    idle: Mutex<Vec<Arc<PostgresSession>>>,
    permits: Semaphore,
}

impl PostgresStore {
    /// The first use connects. Unless personal data is shown, the database gets no notes and only masked names.
    #[must_use]
    pub fn new(connector: PostgresConnector, personal_data: PersonalData) -> Self {
        let keys = HistoryKeys::new(Arc::clone(&connector.vault));
        Self {
            connector,
            keys,
            personal_data,
            idle: Mutex::default(),
            permits: Semaphore::new(MAX_CONNECTIONS),
        }
    }

    /// Removes the notes and masks the names that the database got while personal data was shown.
    ///
    /// # Errors
    /// The database cannot be used.
    pub async fn redact_personal_data(&self) -> Result<()> {
        if self.personal_data == PersonalData::Shown {
            return Ok(());
        }
        while self
            .with_transaction(|session| async move { entries::remove_notes(&session.client).await })
            .await?
            > 0
        {}
        let mut users = self.users_after(None, usize::MAX).await?;
        users.retain(|user| self.personal_data.account_name(&user.name) != user.name);
        self.upsert_users(users).await
    }

    fn lock_idle(&self) -> MutexGuard<'_, Vec<Arc<PostgresSession>>> {
        self.idle.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// A connection is used again only after work that has succeeded, so none is left within a transaction.
    async fn with_transaction<T, F>(&self, work: impl FnOnce(Arc<PostgresSession>) -> F) -> Result<T>
    where
        F: Future<Output = entries::PostgresResult<T>>,
    {
        let call = async {
            let _permit = self.permits.acquire().await;
            self.lock_idle().retain(|session| !session.client.is_closed());
            let idle = self.lock_idle().pop();
            let session = match idle {
                Some(session) => session,
                None => Arc::new(self.connector.connect(&self.keys).await?),
            };
            session.client.batch_execute(session::BEGIN_SQL).await?;
            // The work has dropped its prepared statements when it returns, so they are closed within the transaction.
            let result = work(Arc::clone(&session)).await?;
            session.client.batch_execute("COMMIT").await?;
            self.lock_idle().push(session);
            Ok(result)
        };
        let timeout_error =
            |_| Err(PostgresError(format!("no answer within {} seconds", CALL_TIMEOUT.as_secs())));
        let result = tokio::time::timeout(CALL_TIMEOUT, call).await.unwrap_or_else(timeout_error);
        result.map_err(|PostgresError(reason)| {
            HistoryError(format!("PostgreSQL at {}: {reason}", self.location()))
        })
    }
}

#[async_methods]
impl HistoryStore for PostgresStore {
    fn location(&self) -> String {
        self.connector.database.label()
    }

    async fn head(&self) -> Result<Option<StoreHead>> {
        self.with_transaction(|session| async move {
            Ok(entries::last_row(&session.client).await?.as_ref().map(EntryRow::head))
        })
        .await
    }

    async fn append(&self, after: Option<StoreHead>, mut rows: Vec<EntryRow>) -> Result<u64> {
        if self.personal_data != PersonalData::Shown {
            rows.iter_mut().for_each(|row| row.note = None);
        }
        self.with_transaction(|session| async move {
            entries::append(&session.client, &self.keys, after, rows).await
        })
        .await
    }

    async fn rows_after_head(&self, head: Option<StoreHead>, limit: usize) -> Result<Vec<EntryRow>> {
        self.with_transaction(|session| async move {
            entries::rows_after_head(&session.client, head, limit).await
        })
        .await
    }

    async fn rows_after(&self, after: i64, limit: usize) -> Result<Vec<EntryRow>> {
        self.with_transaction(
            |session| async move { entries::rows_after(&session.client, after, limit).await },
        )
        .await
    }

    async fn start_mark(&self) -> Result<Option<Vec<u8>>> {
        self.with_transaction(|session| async move { entries::start_mark(&session.client).await }).await
    }

    async fn read(
        &self,
        filter: &HistoryFilter,
        before: Option<HistoryOffset>,
        limit: usize,
    ) -> Result<Vec<(HistoryOffset, HistoryEntry)>> {
        let before = before.map_or(i64::MAX, |offset| to_i64(offset.0));
        let rows = self
            .with_transaction(|session| async move {
                entries::query_entries(&session.client, filter, before, limit).await
            })
            .await?;
        rows.into_iter().map(EntryRow::into_entry).collect()
    }

    async fn upsert_users(&self, users: Vec<CensusUser>) -> Result<()> {
        self.with_transaction(|session| async move {
            users::upsert(&session.client, &users, self.personal_data).await
        })
        .await
    }

    async fn users_after(&self, after: Option<KeyedHash>, limit: usize) -> Result<Vec<CensusUser>> {
        let clauses = "WHERE subject > $1 ORDER BY subject LIMIT $2";
        let after = after.map(KeyedHash::to_hex).unwrap_or_default();
        self.with_transaction(|session| async move {
            users::select(&session.client, clauses, &[&after, &to_i64(limit)]).await
        })
        .await
    }

    async fn find_user(&self, subject: KeyedHash) -> Result<Option<CensusUser>> {
        let clauses = "WHERE subject = $1";
        self.with_transaction(|session| async move {
            Ok(users::select(&session.client, clauses, &[&subject.to_hex()]).await?.pop())
        })
        .await
    }

    async fn last_census_at(&self) -> Result<Option<Timestamp>> {
        self.with_transaction(|session| async move { users::last_census_at(&session.client).await }).await
    }

    async fn expire(&self, before: Timestamp) -> Result<u64> {
        self.with_transaction(|session| async move {
            entries::expire(&session.client, &self.keys, to_millis(before)).await
        })
        .await
    }

    async fn count_before(&self, until: Timestamp) -> Result<u64> {
        self.with_transaction(|session| async move {
            entries::count_before(&session.client, to_millis(until)).await
        })
        .await
    }

    async fn count_users(&self) -> Result<u64> {
        self.with_transaction(|session| async move { entries::count_users(&session.client).await }).await
    }

    async fn extent(&self) -> Result<StoreExtent> {
        self.with_transaction(|session| async move { entries::extent(&session.client).await }).await
    }
}
