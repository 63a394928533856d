//! The store in a company's PostgreSQL database. All nodes share it. It holds notes and names in clear, or not at all.

mod entries;
mod session;
mod users;

pub use session::PostgresConnector;

use crate::keys::HistoryKeys;
use crate::row::{EntryRow, StoreHead, millis, signed};
use crate::store::{HistoryStore, Result};
use async_trait::async_trait;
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
    server: PostgresConnector,
    keys: HistoryKeys,
    shown: PersonalData,
    idle: Mutex<Vec<Arc<PostgresSession>>>,
    turns: Semaphore,
}

impl PostgresStore {
    /// The first use connects. Unless personal data is shown, the database gets no notes and only masked names.
    #[must_use]
    pub fn new(server: PostgresConnector, shown: PersonalData) -> Self {
        let keys = HistoryKeys::new(Arc::clone(&server.vault));
        Self { server, keys, shown, idle: Mutex::default(), turns: Semaphore::new(MAX_CONNECTIONS) }
    }

    /// Removes the notes and masks the names that the database got while personal data was shown.
    ///
    /// # Errors
    /// The database cannot be used.
    pub async fn conceal(&self) -> Result<()> {
        if self.shown == PersonalData::Shown {
            return Ok(());
        }
        while self.run(|on| async move { entries::remove_notes(&on.client).await }).await? > 0 {}
        let mut users = self.users(None, usize::MAX).await?;
        users.retain(|user| self.shown.account(&user.name) != user.name);
        self.keep_users(users).await
    }

    fn idle(&self) -> MutexGuard<'_, Vec<Arc<PostgresSession>>> {
        self.idle.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// A connection is used again only after work that has succeeded, so none is left within a transaction.
    async fn run<T, F>(&self, work: impl FnOnce(Arc<PostgresSession>) -> F) -> Result<T>
    where
        F: Future<Output = entries::PostgresResult<T>>,
    {
        let call = async {
            let _turn = self.turns.acquire().await;
            self.idle().retain(|session| !session.client.is_closed());
            let idle = self.idle().pop();
            let session = match idle {
                Some(session) => session,
                None => Arc::new(self.server.connect(&self.keys).await?),
            };
            session.client.batch_execute(session::BEGIN_SQL).await?;
            // The work has dropped its prepared statements when it returns, so they are closed within the transaction.
            let result = work(Arc::clone(&session)).await?;
            session.client.batch_execute("COMMIT").await?;
            self.idle().push(session);
            Ok(result)
        };
        let late = |_| Err(PostgresError(format!("no answer within {} seconds", CALL_TIMEOUT.as_secs())));
        let done = tokio::time::timeout(CALL_TIMEOUT, call).await.unwrap_or_else(late);
        done.map_err(|PostgresError(why)| HistoryError(format!("PostgreSQL at {}: {why}", self.location())))
    }
}

#[async_trait]
impl HistoryStore for PostgresStore {
    fn location(&self) -> String {
        self.server.database.label()
    }

    async fn head(&self) -> Result<Option<StoreHead>> {
        self.run(|on| async move { Ok(entries::last(&on.client).await?.as_ref().map(EntryRow::head)) }).await
    }

    async fn append(&self, after: Option<StoreHead>, mut rows: Vec<EntryRow>) -> Result<u64> {
        if self.shown != PersonalData::Shown {
            rows.iter_mut().for_each(|row| row.note = None);
        }
        self.run(|on| async move { entries::append(&on.client, &self.keys, after, rows).await }).await
    }

    async fn following(&self, head: Option<StoreHead>, most: usize) -> Result<Vec<EntryRow>> {
        self.run(|on| async move { entries::following(&on.client, head, most).await }).await
    }

    async fn rows(&self, after: i64, most: usize) -> Result<Vec<EntryRow>> {
        self.run(|on| async move { entries::rows(&on.client, after, most).await }).await
    }

    async fn start_mark(&self) -> Result<Option<Vec<u8>>> {
        self.run(|on| async move { entries::start_mark(&on.client).await }).await
    }

    async fn read(
        &self,
        selection: &HistoryFilter,
        before: Option<HistoryOffset>,
        most: usize,
    ) -> Result<Vec<(HistoryOffset, HistoryEntry)>> {
        let before = before.map_or(i64::MAX, |place| signed(place.0));
        let rows =
            self.run(|on| async move { entries::read(&on.client, selection, before, most).await }).await?;
        rows.into_iter().map(EntryRow::into_entry).collect()
    }

    async fn keep_users(&self, counted: Vec<CensusUser>) -> Result<()> {
        self.run(|on| async move { users::keep(&on.client, &counted, self.shown).await }).await
    }

    async fn users(&self, after: Option<KeyedHash>, most: usize) -> Result<Vec<CensusUser>> {
        let rest = "WHERE subject > $1 ORDER BY subject LIMIT $2";
        let after = after.map(KeyedHash::to_hex).unwrap_or_default();
        self.run(|on| async move { users::select(&on.client, rest, &[&after, &signed(most)]).await }).await
    }

    async fn user(&self, subject: KeyedHash) -> Result<Option<CensusUser>> {
        let rest = "WHERE subject = $1";
        self.run(|on| async move { Ok(users::select(&on.client, rest, &[&subject.to_hex()]).await?.pop()) })
            .await
    }

    async fn counted_at(&self) -> Result<Option<Timestamp>> {
        self.run(|on| async move { users::counted_at(&on.client).await }).await
    }

    async fn expire(&self, before: Timestamp) -> Result<u64> {
        self.run(|on| async move { entries::expire(&on.client, &self.keys, millis(before)).await }).await
    }

    async fn extent(&self) -> Result<StoreExtent> {
        self.run(|on| async move { entries::extent(&on.client).await }).await
    }
}
