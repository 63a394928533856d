//! The embedded store: one SQLite file of one node. Notes and users are encrypted in it.

mod file;
mod tables;

use crate::keys::HistoryKeys;
use crate::row::{EntryRow, StoreHead, millis, signed};
use crate::store::{HistoryStore, Result};
use async_trait::async_trait;
use file::SqliteError;
use passquorum_domain::ports::history::{
    CensusUser, HistoryEntry, HistoryError, HistoryFilter, HistoryOffset,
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
    pub fn at(path: PathBuf, keys: HistoryKeys) -> Self {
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
    pub async fn append_made<M>(&self, after: Option<StoreHead>, make: M) -> Result<(usize, u64)>
    where
        M: FnOnce(&HistoryKeys) -> Result<Vec<EntryRow>> + Send + 'static,
    {
        self.run(move |tables| {
            let rows = make(tables.keys)?;
            Ok((rows.len(), tables.append(after.as_ref(), &rows)?))
        })
        .await
    }

    /// Gives the store the format of feature level 8, which the release before does not open.
    ///
    /// # Errors
    /// The store cannot be written.
    pub async fn raise_format(&self) -> Result<()> {
        self.run(|tables| file::raise_format(tables.connection)).await
    }

    /// Runs blocking work on its own thread. A damaged file is set aside, and the next call finds an empty store.
    async fn run<T, W>(&self, work: W) -> Result<T>
    where
        T: Send + 'static,
        W: FnOnce(&SqliteTables<'_>) -> std::result::Result<T, SqliteError> + Send + 'static,
    {
        let mut held = Arc::clone(&self.connection).lock_owned().await;
        let path = self.path.clone();
        let keys = self.keys.clone();
        let job = move || {
            let path = path.as_deref();
            let open = || path.map_or_else(|| file::in_memory(&keys), |path| file::open(path, &keys));
            let done = held.take().map_or_else(open, Ok).and_then(|connection| {
                let result = work(&SqliteTables { connection: &connection, keys: &keys, path })?;
                *held = Some(connection);
                Ok(result)
            });
            done.map_err(|trouble| match (trouble, path) {
                (SqliteError::Damaged(why), Some(path)) => match file::set_aside(path) {
                    Ok(aside) => {
                        format!("{why}; it was renamed to {}, and the node fills a new one", aside.display())
                    }
                    Err(error) => format!("{why}; it cannot be renamed: {error}"),
                },
                (SqliteError::Damaged(why) | SqliteError::Other(why), _) => why,
            })
        };
        let done = match self.path {
            Some(_) => tokio::task::spawn_blocking(job).await.unwrap_or_else(|error| Err(error.to_string())),
            None => job(),
        };
        done.map_err(|why| HistoryError(format!("{}: {why}", self.location())))
    }
}

#[async_trait]
impl HistoryStore for EmbeddedStore {
    fn location(&self) -> String {
        self.path.as_ref().map_or_else(|| "memory".to_owned(), |path| path.display().to_string())
    }

    async fn head(&self) -> Result<Option<StoreHead>> {
        self.run(|tables| Ok(tables.last()?.as_ref().map(EntryRow::head))).await
    }

    async fn append(&self, after: Option<StoreHead>, rows: Vec<EntryRow>) -> Result<u64> {
        self.run(move |tables| tables.append(after.as_ref(), &rows)).await
    }

    async fn following(&self, head: Option<StoreHead>, most: usize) -> Result<Vec<EntryRow>> {
        self.run(move |tables| tables.following(head.as_ref(), most)).await
    }

    async fn rows(&self, after: i64, most: usize) -> Result<Vec<EntryRow>> {
        self.run(move |tables| tables.rows(after, most)).await
    }

    async fn start_mark(&self) -> Result<Option<Vec<u8>>> {
        self.run(|tables| tables.start_mark()).await
    }

    async fn read(
        &self,
        selection: &HistoryFilter,
        before: Option<HistoryOffset>,
        most: usize,
    ) -> Result<Vec<(HistoryOffset, HistoryEntry)>> {
        let selection = selection.clone();
        let before = before.map_or(i64::MAX, |place| signed(place.0));
        self.run(move |tables| {
            let entries = tables.read(&selection, before, most)?.into_iter().map(EntryRow::into_entry);
            Ok(entries.collect::<Result<_>>()?)
        })
        .await
    }

    async fn keep_users(&self, users: Vec<CensusUser>) -> Result<()> {
        self.run(move |tables| tables.keep_users(&users)).await
    }

    async fn users(&self, after: Option<KeyedHash>, most: usize) -> Result<Vec<CensusUser>> {
        let after = after.map(KeyedHash::to_hex).unwrap_or_default();
        self.run(move |tables| {
            tables.users("WHERE subject > ?1 ORDER BY subject LIMIT ?2", params![after, signed(most)])
        })
        .await
    }

    async fn user(&self, subject: KeyedHash) -> Result<Option<CensusUser>> {
        self.run(move |tables| Ok(tables.users("WHERE subject = ?1", [subject.to_hex()])?.pop())).await
    }

    async fn counted_at(&self) -> Result<Option<Timestamp>> {
        self.run(|tables| tables.counted_at()).await
    }

    async fn expire(&self, before: Timestamp) -> Result<u64> {
        self.run(move |tables| tables.expire(millis(before))).await
    }

    async fn extent(&self) -> Result<StoreExtent> {
        self.run(|tables| tables.extent()).await
    }
}
