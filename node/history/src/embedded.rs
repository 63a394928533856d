//! The embedded store: one SQLite file of one node. Notes and users are encrypted in it.

mod file;
mod pending;
mod tables;

use crate::keys::HistoryKeys;
use crate::row::{EntryRow, StoreHead, to_i64, to_millis};
use crate::store::{HistoryStore, Result};
use file::SqliteError;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::history::{
    CensusUser, FullRecord, HistoryEntry, HistoryError, HistoryFilter, HistoryOffset,
};
use passquorum_domain::ports::history_admin::StoreExtent;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use rusqlite::{Connection, params};
use std::path::PathBuf;
use std::sync::Arc;
use tables::SqliteTables;
use tokio::sync::Mutex;

pub struct EmbeddedStore {
    /// None for a store in memory.
    path: Option<PathBuf>,
    keys: HistoryKeys,
    /// Callers wait for it without a thread, so a slow disk takes only one.
    connection: Arc<Mutex<Option<Connection>>>,
}

impl EmbeddedStore {
    /// The first use creates or opens the file.
    #[must_use]
    pub fn new(path: PathBuf, keys: HistoryKeys) -> Self {
        Self { path: Some(path), keys, connection: Arc::default() }
    }

    /// A store without a file. It uses no thread, so that a simulated run can be repeated exactly.
    #[must_use]
    pub fn in_memory(keys: HistoryKeys) -> Self {
        Self { path: None, keys, connection: Arc::default() }
    }

    /// Like [`HistoryStore::append`], for rows that take long to make. Returns how many there were, and how many it appended.
    ///
    /// # Errors
    /// The rows cannot be made, or the store cannot be written.
    pub async fn append_with<M>(&self, after: Option<StoreHead>, build_rows: M) -> Result<(usize, u64)>
    where
        M: FnOnce(&HistoryKeys) -> Result<Vec<EntryRow>> + Send + 'static,
    {
        self.with_tables(move |tables| {
            let rows = build_rows(tables.keys)?;
            Ok((rows.len(), tables.append(after.as_ref(), &rows)?))
        })
        .await
    }

    /// Runs blocking work on its own thread. A damaged file is set aside, and the next call finds an empty store.
    async fn with_tables<T, W>(&self, work: W) -> Result<T>
    where
        T: Send + 'static,
        W: FnOnce(&SqliteTables<'_>) -> std::result::Result<T, SqliteError> + Send + 'static,
    {
        let mut guard = Arc::clone(&self.connection).lock_owned().await;
        let path = self.path.clone();
        let keys = self.keys.clone();
        let job = move || {
            let path = path.as_deref();
            let open = || path.map_or_else(|| file::open_in_memory(&keys), |path| file::open(path, &keys));
            let result = guard.take().map_or_else(open, Ok).and_then(|connection| {
                let result = work(&SqliteTables { connection: &connection, keys: &keys, path })?;
                *guard = Some(connection);
                Ok(result)
            });
            result.map_err(|error| match (error, path) {
                (SqliteError::Damaged(reason), Some(path)) => match file::quarantine(path) {
                    Ok(quarantine_path) => {
                        format!(
                            "{reason}; it was renamed to {}, and the node fills a new one",
                            quarantine_path.display()
                        )
                    }
                    Err(error) => format!("{reason}; it cannot be renamed: {error}"),
                },
                (SqliteError::Damaged(reason) | SqliteError::Other(reason), _) => reason,
            })
        };
        let result = match self.path {
            Some(_) => tokio::task::spawn_blocking(job).await.unwrap_or_else(|error| Err(error.to_string())),
            None => job(),
        };
        result.map_err(|reason| HistoryError(format!("{}: {reason}", self.location())))
    }
}

#[async_methods]
impl HistoryStore for EmbeddedStore {
    fn location(&self) -> String {
        self.path.as_ref().map_or_else(|| "memory".to_owned(), |path| path.display().to_string())
    }

    async fn head(&self) -> Result<Option<StoreHead>> {
        self.with_tables(|tables| Ok(tables.last_row()?.as_ref().map(EntryRow::head))).await
    }

    async fn append(&self, after: Option<StoreHead>, rows: Vec<EntryRow>) -> Result<u64> {
        self.with_tables(move |tables| tables.append(after.as_ref(), &rows)).await
    }

    async fn rows_after_head(&self, head: Option<StoreHead>, limit: usize) -> Result<Vec<EntryRow>> {
        self.with_tables(move |tables| tables.rows_after_head(head.as_ref(), limit)).await
    }

    async fn rows_after(&self, after: i64, limit: usize) -> Result<Vec<EntryRow>> {
        self.with_tables(move |tables| tables.rows_after(after, limit)).await
    }

    async fn pending_after(&self, after: u64, limit: usize) -> Result<Vec<FullRecord>> {
        self.with_tables(move |tables| {
            tables.select_pending("WHERE seq > ?1 ORDER BY seq LIMIT ?2", [to_i64(after), to_i64(limit)])
        })
        .await
    }

    async fn start_mark(&self) -> Result<Option<Vec<u8>>> {
        self.with_tables(|tables| tables.start_mark()).await
    }

    async fn read(
        &self,
        filter: &HistoryFilter,
        before: Option<HistoryOffset>,
        limit: usize,
    ) -> Result<Vec<(HistoryOffset, HistoryEntry)>> {
        let filter = filter.clone();
        let before = before.map_or(i64::MAX, |offset| to_i64(offset.0));
        self.with_tables(move |tables| {
            let entries = tables.query_entries(&filter, before, limit)?.into_iter().map(EntryRow::into_entry);
            Ok(entries.collect::<Result<_>>()?)
        })
        .await
    }

    async fn upsert_users(&self, users: Vec<CensusUser>) -> Result<()> {
        self.with_tables(move |tables| tables.upsert_users(&users)).await
    }

    async fn users_after(&self, after: Option<KeyedHash>, limit: usize) -> Result<Vec<CensusUser>> {
        let after = after.map(KeyedHash::to_hex).unwrap_or_default();
        self.with_tables(move |tables| {
            tables.select_users("WHERE subject > ?1 ORDER BY subject LIMIT ?2", params![after, to_i64(limit)])
        })
        .await
    }

    async fn find_user(&self, subject: KeyedHash) -> Result<Option<CensusUser>> {
        self.with_tables(move |tables| {
            Ok(tables.select_users("WHERE subject = ?1", [subject.to_hex()])?.pop())
        })
        .await
    }

    async fn last_census_at(&self) -> Result<Option<Timestamp>> {
        self.with_tables(|tables| tables.last_census_at()).await
    }

    async fn expire(&self, before: Timestamp) -> Result<u64> {
        self.with_tables(move |tables| tables.expire(to_millis(before))).await
    }

    async fn count_before(&self, until: Timestamp) -> Result<u64> {
        self.with_tables(move |tables| tables.count_before(to_millis(until))).await
    }

    async fn count_users(&self) -> Result<u64> {
        self.with_tables(|tables| tables.count_users()).await
    }

    async fn extent(&self) -> Result<StoreExtent> {
        self.with_tables(|tables| tables.extent()).await
    }
}
