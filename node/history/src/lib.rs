//! The history: audit records beyond the window of the state, and the users of the censuses.
//!
//! Read `row` (an entry as it is stored) and `keys` first, then the contract in `store`. `embedded` (SQLite) and
//! `postgres` fulfil it. `copy`, `export`, `peer` and `verify` work on any store.
//!
//! Guarantees:
//! - A store only appends, and only after the entry that the caller saw last. So two writers double nothing.
//! - Each row has a keyed hash, and names the hash of the record before it. So a changed, added or removed row shows.
//! - An entry `history.erase` destroys the earlier notes of its subject in the transaction that appends it.
//!
//! This crate does not know the cluster, the directory or HTTP, and reads no clock.

mod copy;
mod embedded;
mod export;
mod keys;
pub mod peer;
mod postgres;
mod row;
mod store;
mod verify;

pub use copy::{GapPolicy, copy_entries, copy_users};
pub use embedded::EmbeddedStore;
pub use export::HistoryExport;
pub use keys::HistoryKeys;
pub use postgres::{PostgresConnector, PostgresStore};
pub use row::{EntryRow, StoreHead};
pub use store::HistoryStore;
pub use verify::verify;
