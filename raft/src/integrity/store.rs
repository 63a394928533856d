//! Stores durably whether this member may start again, and reads the member's own log for evidence.
//!
//! Both release the storage when the member stops, so that the next process can use the data directory.

use crate::replication::witness::WitnessTable;
use crate::transport::address_overrides::AddressOverrides;
use crate::types::{CommandBatch, TypeConfig};
use crate::wire::WireMessage;
use crate::wire::incarnation::IncarnationHistory;
use crate::wire::member_list::MemberList;
use openraft::RaftLogReader;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Timestamp;
use passquorum_storage::codec::PayloadKind;
use passquorum_storage::log::LogReader;
use passquorum_storage::raft_format::Formatted;
use passquorum_storage::raft_types::Entry;
use passquorum_storage::{Durability, LogStore, MemberRecords, StoreError, spawn_if_blocking};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use tokio::sync::Mutex;

const EXPULSION_KIND: PayloadKind = PayloadKind::new(140, 1);
const EXPULSION_NAME: &str = "standing";
const INCARNATIONS_KIND: PayloadKind = PayloadKind::new(141, 1);
const INCARNATIONS_NAME: &str = "lives";
const MEMBER_LIST_KIND: PayloadKind = PayloadKind::new(143, 1);
const MEMBER_LIST_NAME: &str = "roster";
const SUPERSESSION_KIND: PayloadKind = PayloadKind::new(144, 1);
const SUPERSESSION_NAME: &str = "superseded";
const AHEAD_KIND: PayloadKind = PayloadKind::new(145, 1);
const AHEAD_NAME: &str = "ahead";
const OVERRIDES_KIND: PayloadKind = PayloadKind::new(149, 1);
const OVERRIDES_NAME: &str = "addresses";
const NEWER_COPIES_KIND: PayloadKind = PayloadKind::new(156, 1);
const NEWER_COPIES_NAME: &str = "newer-copies";
const SUCCESSOR_KIND: PayloadKind = PayloadKind::new(157, 1);
const SUCCESSOR_NAME: &str = "superseded-by";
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

/// The newer epochs that this member has met. Unlike an expulsion, an operator can override it.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct SupersessionRecord {
    pub(crate) stopped_by: Option<u32>,
    pub(crate) ignored: BTreeSet<u32>,
}

impl SupersessionRecord {
    pub(crate) fn load(records: &MemberRecords) -> Result<Self, StoreError> {
        Ok(records.read(SUPERSESSION_KIND, SUPERSESSION_NAME)?.unwrap_or_default())
    }

    pub(crate) fn save(&self, records: &MemberRecords) -> Result<(), StoreError> {
        records.write(SUPERSESSION_KIND, SUPERSESSION_NAME, self, Durability::Synced)
    }
}

/// Whether this learner has found that it holds entries that the voters have lost.
pub(crate) fn load_is_ahead(records: &MemberRecords) -> Result<bool, StoreError> {
    Ok(records.read(AHEAD_KIND, AHEAD_NAME)?.unwrap_or(false))
}

/// For each learner that was found ahead, the last accepted rollback that both copies have. A later one is the operator's choice.
pub(crate) type CommonRollbacks = BTreeMap<NodeId, Option<Timestamp>>;

/// Stands for the directory among the [`CommonRollbacks`]. It comes last, since only a learner has entries that can be kept.
pub(crate) const DIRECTORY: NodeId = NodeId(u64::MAX);

/// What has shown a voter that it has lost committed entries.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RollbackWitness {
    /// This site learner holds them.
    Learner(NodeId),
    /// The position that a leader has left there names one of them.
    Directory,
}

pub(crate) fn load_newer_copies(records: &MemberRecords) -> Result<CommonRollbacks, StoreError> {
    Ok(records.read(NEWER_COPIES_KIND, NEWER_COPIES_NAME)?.unwrap_or_default())
}

/// A witness of entries that the operator has not given up.
pub(crate) fn find_witness(found: &CommonRollbacks, state: &RealmState) -> Option<RollbackWitness> {
    let (node, _) = found.iter().find(|(_, common)| state.rollback_accepted_at() <= **common)?;
    Some(if *node == DIRECTORY { RollbackWitness::Directory } else { RollbackWitness::Learner(*node) })
}

/// The node of this epoch, if it has stopped this member and is known.
pub(crate) fn load_successor(records: &MemberRecords, epoch: u32) -> Result<Option<String>, StoreError> {
    let saved: Option<(u32, Option<String>)> = records.read(SUCCESSOR_KIND, SUCCESSOR_NAME)?;
    Ok(saved.filter(|saved| saved.0 == epoch).and_then(|(_, successor)| successor))
}

pub(crate) fn load_address_overrides(records: &MemberRecords) -> Result<AddressOverrides, StoreError> {
    Ok(records.read(OVERRIDES_KIND, OVERRIDES_NAME)?.unwrap_or_default())
}

pub(crate) fn save_address_overrides(
    records: &MemberRecords,
    overrides: &AddressOverrides,
) -> Result<(), StoreError> {
    records.write(OVERRIDES_KIND, OVERRIDES_NAME, overrides, Durability::Synced)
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
pub(crate) struct IntegrityStore {
    handles: Arc<Mutex<Option<StorageHandles>>>,
    is_blocking: bool,
}

impl IntegrityStore {
    pub(crate) async fn open(log: &mut LogStore<TypeConfig>) -> Self {
        let records = log.records();
        let is_blocking = log.is_blocking();
        let log = openraft::storage::RaftLogStorage::get_log_reader(log).await;
        Self { handles: Arc::new(Mutex::new(Some(StorageHandles { records, log }))), is_blocking }
    }

    /// Returns none once the member has stopped. A hung disk must not hold a thread of the runtime, which may be the one that polls
    /// all sockets.
    async fn write<T: Send + 'static>(
        &self,
        work: impl FnOnce(&MemberRecords) -> Result<T, StoreError> + Send + 'static,
    ) -> Result<Option<T>, StoreError> {
        let handles = Arc::clone(&self.handles).lock_owned().await;
        spawn_if_blocking(self.is_blocking, move || {
            handles.as_ref().map(|handles| work(&handles.records)).transpose()
        })
        .await
    }

    /// Stores durably that this member must not start again.
    pub(crate) async fn save_expulsion(&self, reason: ExpulsionReason) -> Result<(), StoreError> {
        self.write(move |records| records.write(EXPULSION_KIND, EXPULSION_NAME, &reason, Durability::Synced))
            .await?
            .ok_or_else(|| StoreError::Stopped("the member has stopped".into()))
    }

    /// Stores durably that a newer epoch has stopped this member. Returns false if the operator has overridden that epoch.
    pub(crate) async fn save_supersession(
        &self,
        epoch: u32,
        successor: Option<String>,
    ) -> Result<bool, StoreError> {
        let save = move |records: &MemberRecords| {
            let mut record = SupersessionRecord::load(records)?;
            if record.ignored.contains(&epoch) {
                return Ok(false);
            }
            records.write(SUCCESSOR_KIND, SUCCESSOR_NAME, &(epoch, successor), Durability::Buffered)?;
            record.stopped_by = Some(epoch);
            record.save(records).map(|()| true)
        };
        Ok(self.write(save).await?.unwrap_or(false))
    }

    /// Stores what [`load_is_ahead`] reads.
    pub(crate) async fn save_is_ahead(&self) -> Result<(), StoreError> {
        self.write(|records| records.write(AHEAD_KIND, AHEAD_NAME, &true, Durability::Synced)).await.map(drop)
    }

    pub(crate) async fn save_newer_copies(&self, found: CommonRollbacks) -> Result<(), StoreError> {
        self.write(move |records| {
            records.write(NEWER_COPIES_KIND, NEWER_COPIES_NAME, &found, Durability::Synced)
        })
        .await
        .map(drop)
    }

    /// An entry of the log. `None` if it is purged or unreadable.
    pub(crate) async fn read_entry(&self, index: u64) -> Option<Entry<CommandBatch>> {
        let mut handles = self.handles.lock().await;
        handles.as_mut()?.log.try_get_log_entries(index..=index).await.ok()?.pop()
    }

    /// Stores the list of members that this member has received. At its next start, the sender may be gone, and this
    /// member's own log may not contain other members.
    pub(crate) async fn save_member_list(&self, members: &MemberList) -> Result<(), StoreError> {
        let members = members.clone();
        self.write(move |records| {
            records.write(MEMBER_LIST_KIND, MEMBER_LIST_NAME, &members, Durability::Synced)
        })
        .await
        .map(drop)
    }

    pub(crate) async fn save_address_overrides(
        &self,
        overrides: &AddressOverrides,
    ) -> Result<(), StoreError> {
        let overrides = overrides.clone();
        self.write(move |records| save_address_overrides(records, &overrides)).await.map(drop)
    }

    /// The stored list of members.
    pub(crate) async fn load_member_list(&self) -> Result<Option<MemberList>, StoreError> {
        match &*self.handles.lock().await {
            Some(handles) => handles.records.read(MEMBER_LIST_KIND, MEMBER_LIST_NAME),
            None => Ok(None),
        }
    }

    /// Saves new observations about the other members.
    pub(crate) async fn save_witnesses(&self, witnesses: &WitnessTable) -> Result<(), StoreError> {
        let Some(save) = witnesses.prepare_save() else { return Ok(()) };
        self.write(save).await.map(drop)
    }

    /// The last entries of the log after an index, each encoded.
    pub(crate) async fn read_log_tail(&self, after: u64, last: u64) -> Vec<Vec<u8>> {
        let from = after.max(last.saturating_sub(MAX_EVIDENCE_ENTRIES));
        let Some(handles) = &mut *self.handles.lock().await else { return Vec::new() };
        match handles.log.try_get_log_entries(from..=last).await {
            Ok(entries) => entries
                .into_iter()
                .filter_map(|entry| Formatted(entry).encode().ok())
                .map(|bytes| bytes.to_vec())
                .collect(),
            Err(error) => {
                tracing::warn!(%error, "cannot read the log's last entries for the evidence folder");
                Vec::new()
            }
        }
    }

    /// Releases the storage.
    pub(crate) async fn close(&self) {
        drop(self.handles.lock().await.take());
    }
}
