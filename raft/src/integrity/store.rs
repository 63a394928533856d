//! Stores durably whether this member may start again, and reads the member's own log for evidence.
//!
//! Both release the storage when the member stops, so that the next process can use the data directory.

use crate::replication::witness::WitnessTable;
use crate::types::TypeConfig;
use crate::wire::WireMessage;
use crate::wire::incarnation::IncarnationHistory;
use crate::wire::member_list::MemberList;
use openraft::RaftLogReader;
use passquorum_storage::codec::PayloadKind;
use passquorum_storage::log::LogReader;
use passquorum_storage::{Durability, LogStore, MemberRecords, StoreError};
use serde::{Deserialize, Serialize};
use tokio::sync::Mutex;

const EXPULSION_KIND: PayloadKind = PayloadKind::new(140, 1);
const EXPULSION_NAME: &str = "standing";
const INCARNATIONS_KIND: PayloadKind = PayloadKind::new(141, 1);
const INCARNATIONS_NAME: &str = "lives";
const MEMBER_LIST_KIND: PayloadKind = PayloadKind::new(143, 1);
const MEMBER_LIST_NAME: &str = "roster";
/// The most entries of the log that are kept as evidence.
const MAX_EVIDENCE_ENTRIES: u64 = 2000;

/// Why a member must not start again with its data.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ExpulsionReason {
    /// Its state differed from the others' at this log index.
    Diverged(u64),
    Outdated,
}

/// Reads the reason, or `None` if the member may start.
pub(crate) fn load_expulsion(records: &MemberRecords) -> Result<Option<ExpulsionReason>, StoreError> {
    records.read(EXPULSION_KIND, EXPULSION_NAME)
}

/// Starts a new incarnation of this member and stores it durably.
pub(crate) fn begin_incarnation(records: &MemberRecords) -> Result<IncarnationHistory, StoreError> {
    let mut incarnations: IncarnationHistory =
        records.read(INCARNATIONS_KIND, INCARNATIONS_NAME)?.unwrap_or_default();
    incarnations.add();
    records.write(INCARNATIONS_KIND, INCARNATIONS_NAME, &incarnations, Durability::Synced)?;
    Ok(incarnations)
}

struct StorageHandles {
    records: MemberRecords,
    log: LogReader<TypeConfig>,
}

/// The records of a running member.
pub(crate) struct IntegrityStore(Mutex<Option<StorageHandles>>);

impl IntegrityStore {
    pub(crate) async fn open(log: &mut LogStore<TypeConfig>) -> Self {
        let records = log.records();
        let log = openraft::storage::RaftLogStorage::get_log_reader(log).await;
        Self(Mutex::new(Some(StorageHandles { records, log })))
    }

    /// Stores durably that this member must not start again.
    pub(crate) async fn save_expulsion(&self, reason: ExpulsionReason) -> Result<(), StoreError> {
        match &*self.0.lock().await {
            Some(handles) => {
                handles.records.write(EXPULSION_KIND, EXPULSION_NAME, &reason, Durability::Synced)
            }
            None => Err(StoreError::Stopped("the member has stopped".into())),
        }
    }

    /// Stores the list of members that this member has received. At its next start, the sender may be gone, and this
    /// member's own log may not contain other members.
    pub(crate) async fn save_member_list(&self, members: &MemberList) -> Result<(), StoreError> {
        match &*self.0.lock().await {
            Some(handles) => {
                handles.records.write(MEMBER_LIST_KIND, MEMBER_LIST_NAME, members, Durability::Synced)
            }
            None => Ok(()),
        }
    }

    /// The stored list of members.
    pub(crate) async fn load_member_list(&self) -> Result<Option<MemberList>, StoreError> {
        match &*self.0.lock().await {
            Some(handles) => handles.records.read(MEMBER_LIST_KIND, MEMBER_LIST_NAME),
            None => Ok(None),
        }
    }

    /// Saves new observations about the other members.
    pub(crate) async fn save_witnesses(&self, witnesses: &WitnessTable) -> Result<(), StoreError> {
        match &*self.0.lock().await {
            Some(handles) => witnesses.save(&handles.records),
            None => Ok(()),
        }
    }

    /// The last entries of the log after an index, each encoded.
    pub(crate) async fn read_log_tail(&self, after: u64, last: u64) -> Vec<Vec<u8>> {
        let from = after.max(last.saturating_sub(MAX_EVIDENCE_ENTRIES));
        let Some(handles) = &mut *self.0.lock().await else { return Vec::new() };
        match handles.log.try_get_log_entries(from..=last).await {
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
