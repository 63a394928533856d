//! What operators can do about the history: look at its stores, check them, and move to another database.

use super::history::{HistoryError, NoHistory};
use crate::config::{HistoryDatabase, RetentionHold};
use crate::types::time::Timestamp;
use passquorum_async_methods::async_methods;
use serde::{Deserialize, Serialize};

/// The stores that one node uses.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HistoryStatus {
    pub retention_days: u16,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hold: Option<RetentionHold>,
    /// The number of the last audit record that this node has applied.
    pub last_record: u64,
    /// How many entries this node has copied from voters since it started.
    pub copied: u64,
    pub embedded: StoreStatus,
    pub database: Option<StoreStatus>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoreStatus {
    /// The file, or the server and the database.
    pub location: String,
    /// `None` if the store cannot be read.
    pub extent: Option<StoreExtent>,
    /// Why the store cannot be read or filled now.
    pub problem: Option<String>,
}

/// How much a store holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoreExtent {
    pub entries: u64,
    pub users: u64,
    pub first: Option<RecordMark>,
    pub last: Option<RecordMark>,
}

/// The number and the time of a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordMark {
    pub seq: u64,
    pub at: Timestamp,
}

/// The result of checking every entry of one store.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoreVerification {
    pub location: String,
    pub entries: u64,
    /// How many findings show a changed, added or missing entry.
    pub faults: u64,
    /// The first findings, in the order of the store.
    pub findings: Vec<ChainFinding>,
}

/// Something to know about the entry with this number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChainFinding {
    pub kind: ChainFindingKind,
    pub seq: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ChainFindingKind {
    /// The store began with this entry: the records before it are older than the store.
    #[serde(rename = "begun")]
    Started,
    /// The entries before it have expired.
    Expired,
    /// The realm was restored or recovered here, and went on from an earlier record.
    Fork,
    /// Entries before it are missing.
    Gap,
    /// The realm did not write the entry as it is: it was changed or added.
    Changed,
}

impl ChainFindingKind {
    #[must_use]
    pub fn is_error(self) -> bool {
        matches!(self, Self::Gap | Self::Changed)
    }
}

/// One step of a move.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveStep {
    /// The entries that this step has copied.
    pub copied: u64,
    /// Whether the target has everything now.
    pub done: bool,
}

/// What a move does about entries that only the current database has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CurrentDatabase {
    /// The move fails unless it can take them along.
    Needed,
    Abandoned,
}

#[async_methods]
pub trait HistoryAdmin: Send + Sync {
    async fn status(&self) -> Result<HistoryStatus, HistoryError>;

    /// Checks this node's embedded store, and then the database if there is one.
    async fn verify(&self) -> Result<Vec<StoreVerification>, HistoryError>;

    /// Copies to the target for some seconds, from where the target ends. No target means the embedded stores alone.
    async fn copy_to(
        &self,
        target: Option<&HistoryDatabase>,
        current: CurrentDatabase,
    ) -> Result<MoveStep, HistoryError>;
}

#[async_methods]
impl HistoryAdmin for NoHistory {
    async fn status(&self) -> Result<HistoryStatus, HistoryError> {
        Self::unavailable()
    }

    async fn verify(&self) -> Result<Vec<StoreVerification>, HistoryError> {
        Self::unavailable()
    }

    async fn copy_to(
        &self,
        _: Option<&HistoryDatabase>,
        _: CurrentDatabase,
    ) -> Result<MoveStep, HistoryError> {
        Self::unavailable()
    }
}
