//! The contract of a store.

use crate::row::{EntryRow, StoreHead};
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::history::{
    CensusUser, FullRecord, HistoryEntry, HistoryError, HistoryFilter, HistoryOffset,
};
use passquorum_domain::ports::history_admin::StoreExtent;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;

pub(crate) type Result<T> = std::result::Result<T, HistoryError>;

/// The version of new tables. A store with an unknown version is left as it is.
pub(crate) const SCHEMA_VERSION: i64 = 1;
/// The most entries that one call of [`HistoryStore::expire`] removes.
pub(crate) const EXPIRY_BATCH_SIZE: i64 = 5_000;

/// Each call is one transaction, and may be cancelled.
#[async_methods]
pub trait HistoryStore: Send + Sync {
    /// The file, or the server and the database.
    fn location(&self) -> String;

    async fn head(&self) -> Result<Option<StoreHead>>;

    /// Appends the rows that the store lacks, and returns how many. It appends none unless the store ends with `after`.
    async fn append(&self, after: Option<StoreHead>, rows: Vec<EntryRow>) -> Result<u64>;

    /// The rows that another store with this head lacks, oldest first. If this store does not have the head, they begin
    /// with the first later record or with a later restore.
    async fn rows_after_head(&self, head: Option<StoreHead>, limit: usize) -> Result<Vec<EntryRow>>;

    /// The rows after a place, oldest first.
    async fn rows_after(&self, after: i64, limit: usize) -> Result<Vec<EntryRow>>;

    /// The records after a number that it keeps whole for webhooks, oldest first. Only an embedded store has any.
    async fn pending_after(&self, _after: u64, _limit: usize) -> Result<Vec<FullRecord>> {
        Ok(Vec::new())
    }

    /// The keyed hash that says why the store begins where it does.
    async fn start_mark(&self) -> Result<Option<Vec<u8>>>;

    /// Entries from before a place, latest first.
    async fn read(
        &self,
        filter: &HistoryFilter,
        before: Option<HistoryOffset>,
        limit: usize,
    ) -> Result<Vec<(HistoryOffset, HistoryEntry)>>;

    /// Stores users, unless the store has a later census of them or has erased them since.
    async fn upsert_users(&self, users: Vec<CensusUser>) -> Result<()>;

    /// The users after a subject, in the order of their subjects.
    async fn users_after(&self, after: Option<KeyedHash>, limit: usize) -> Result<Vec<CensusUser>>;

    async fn find_user(&self, subject: KeyedHash) -> Result<Option<CensusUser>>;

    async fn last_census_at(&self) -> Result<Option<Timestamp>>;

    /// Removes the users and some of the entries from before this time, and returns how many entries. The last entry
    /// stays, since it says where to go on.
    async fn expire(&self, before: Timestamp) -> Result<u64>;

    async fn count_before(&self, until: Timestamp) -> Result<u64>;

    async fn count_users(&self) -> Result<u64>;

    async fn extent(&self) -> Result<StoreExtent>;
}

pub(crate) fn unknown_format_message(found: i64, newest: i64) -> String {
    format!(
        "it has format {found}, and this program knows none after {newest}; run the release that wrote it"
    )
}
