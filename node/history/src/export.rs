//! Reads a whole history for a backup, one batch at a time. The embedded store comes first, since a database may have
//! no notes and masked names. The database adds what that store lacks.

use crate::row::{EntryRow, StoreHead};
use crate::store::{HistoryStore, Result};
use passquorum_domain::ports::history::{CensusUser, HistoryError};
use passquorum_domain::state::audit::ChainHash;
use passquorum_domain::types::ids::KeyedHash;
use std::sync::Arc;

const BATCH_SIZE: usize = 1_000;

pub struct HistoryExport {
    embedded: Arc<dyn HistoryStore>,
    database: Option<Arc<dyn HistoryStore>>,
    last_hash: ChainHash,
    head: Option<StoreHead>,
    last_embedded_user: Option<KeyedHash>,
    last_database_user: Option<KeyedHash>,
}

impl HistoryExport {
    /// The entries end with the record of `last_hash`, so that a restored realm continues their chain.
    #[must_use]
    pub fn new(
        embedded: Arc<dyn HistoryStore>,
        database: Option<Arc<dyn HistoryStore>>,
        last_hash: ChainHash,
    ) -> Self {
        Self { embedded, database, last_hash, head: None, last_embedded_user: None, last_database_user: None }
    }

    /// The next entries, oldest first; `None` after the last.
    ///
    /// # Errors
    /// A store cannot be read, or lacks the last record.
    pub async fn next_entries(&mut self) -> Result<Option<Vec<EntryRow>>> {
        if self.head.as_ref().is_some_and(|head| head.hash == self.last_hash) {
            return Ok(None);
        }
        let own = self.embedded.rows_after_head(self.head.clone(), BATCH_SIZE).await?;
        let Some(next) = own.first() else {
            return Err(HistoryError(format!("{} lacks the latest records", self.embedded.location())));
        };
        let missing = self.read_missing_before(next).await?;
        let mut rows = Vec::new();
        for row in if missing.is_empty() { own } else { missing } {
            // A batch ends at a gap, so that the other store can fill it.
            if !rows.is_empty() && !row.follows(self.head.as_ref()) {
                break;
            }
            let is_last = row.hash == self.last_hash;
            self.head = Some(row.head());
            rows.push(row);
            if is_last {
                break;
            }
        }
        Ok(Some(rows))
    }

    async fn read_missing_before(&self, next: &EntryRow) -> Result<Vec<EntryRow>> {
        let Some(database) = self.database.as_ref().filter(|_| !next.follows(self.head.as_ref())) else {
            return Ok(Vec::new());
        };
        let rows = database.rows_after_head(self.head.clone(), BATCH_SIZE).await?;
        // A restore uses numbers again, so an earlier row can have a higher one.
        let earliest = next.head().earliest_successor();
        Ok(rows.into_iter().take_while(|row| row.seq < next.seq || row.at < earliest).collect())
    }

    /// The next users; `None` after the last.
    ///
    /// # Errors
    /// A store cannot be read.
    pub async fn next_users(&mut self) -> Result<Option<Vec<CensusUser>>> {
        let users = self.embedded.users_after(self.last_embedded_user, BATCH_SIZE).await?;
        if let Some(last) = users.last() {
            self.last_embedded_user = Some(last.subject);
            return Ok(Some(users));
        }
        let Some(database) = &self.database else { return Ok(None) };
        let users = database.users_after(self.last_database_user, BATCH_SIZE).await?;
        let Some(last) = users.last() else { return Ok(None) };
        self.last_database_user = Some(last.subject);
        let mut missing = Vec::new();
        for user in users {
            if self.embedded.find_user(user.subject).await?.is_none() {
                missing.push(user);
            }
        }
        Ok(Some(missing))
    }
}
