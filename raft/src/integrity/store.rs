//! Stores durably whether this member may start again, and reads the member's own log for evidence.
//!
//! Both release the storage when the member stops, so that the next process can use the data directory.

use crate::replication::witness::Witnesses;
use crate::types::TypeConfig;
use crate::wire::Message;
use crate::wire::incarnation::Incarnations;
use crate::wire::member_list::MemberList;
use openraft::RaftLogReader;
use passquorum_storage::codec::Kind;
use passquorum_storage::log::LogReader;
use passquorum_storage::{Durability, LogStore, Records, StoreError};
use serde::{Deserialize, Serialize};
use tokio::sync::Mutex;

const STANDING: Kind = Kind::new(140, 1);
const STANDING_NAME: &str = "standing";
const INCARNATIONS: Kind = Kind::new(141, 1);
const INCARNATIONS_NAME: &str = "lives";
const ROSTER: Kind = Kind::new(143, 1);
const ROSTER_NAME: &str = "roster";
/// The most entries of the log that are kept as evidence.
const TAIL: u64 = 2000;

/// Why a member must not start again with its data.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ExpulsionReason {
    /// Its state differed from the others' at this log index.
    Diverged(u64),
    Outdated,
}

/// Reads the reason, or `None` if the member may start.
pub(crate) fn standing(records: &Records) -> Result<Option<ExpulsionReason>, StoreError> {
    records.read(STANDING, STANDING_NAME)
}

/// Starts a new incarnation of this member and stores it durably.
pub(crate) fn begin_incarnation(records: &Records) -> Result<Incarnations, StoreError> {
    let mut incarnations: Incarnations = records.read(INCARNATIONS, INCARNATIONS_NAME)?.unwrap_or_default();
    incarnations.add();
    records.write(INCARNATIONS, INCARNATIONS_NAME, &incarnations, Durability::Synced)?;
    Ok(incarnations)
}

struct Open {
    records: Records,
    log: LogReader<TypeConfig>,
}

/// The records of a running member.
pub(crate) struct IntegrityStore(Mutex<Option<Open>>);

impl IntegrityStore {
    pub(crate) async fn open(log: &mut LogStore<TypeConfig>) -> Self {
        let records = log.records();
        let log = openraft::storage::RaftLogStorage::get_log_reader(log).await;
        Self(Mutex::new(Some(Open { records, log })))
    }

    /// Stores durably that this member must not start again.
    pub(crate) async fn condemn(&self, standing: ExpulsionReason) -> Result<(), StoreError> {
        match &*self.0.lock().await {
            Some(open) => open.records.write(STANDING, STANDING_NAME, &standing, Durability::Synced),
            None => Err(StoreError::Stopped("the member has stopped".into())),
        }
    }

    /// Stores the list of members that this member has received. At its next start, the sender may be gone, and this
    /// member's own log may not contain other members.
    pub(crate) async fn keep_roster(&self, told: &MemberList) -> Result<(), StoreError> {
        match &*self.0.lock().await {
            Some(open) => open.records.write(ROSTER, ROSTER_NAME, told, Durability::Synced),
            None => Ok(()),
        }
    }

    /// The stored list of members.
    pub(crate) async fn roster(&self) -> Result<Option<MemberList>, StoreError> {
        match &*self.0.lock().await {
            Some(open) => open.records.read(ROSTER, ROSTER_NAME),
            None => Ok(None),
        }
    }

    /// Saves new observations about the other members.
    pub(crate) async fn note(&self, witnesses: &Witnesses) -> Result<(), StoreError> {
        match &*self.0.lock().await {
            Some(open) => witnesses.save(&open.records),
            None => Ok(()),
        }
    }

    /// The last entries of the log after an index, each encoded.
    pub(crate) async fn tail(&self, behind: u64, last: u64) -> Vec<Vec<u8>> {
        let from = behind.max(last.saturating_sub(TAIL));
        let Some(open) = &mut *self.0.lock().await else { return Vec::new() };
        match open.log.try_get_log_entries(from..=last).await {
            Ok(entries) => {
                entries.iter().filter_map(|entry| entry.encode().ok()).map(|bytes| bytes.to_vec()).collect()
            }
            Err(error) => {
                tracing::warn!(%error, "cannot read the log's last entries for the evidence folder");
                Vec::new()
            }
        }
    }

    /// Releases the storage.
    pub(crate) async fn close(&self) {
        drop(self.0.lock().await.take());
    }
}
