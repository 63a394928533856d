//! Creates a cluster from an existing state by writing the storage of its first node before that node runs. Also
//! reads such a state from the disk of a stopped member, and lets a superseded member start again.

use crate::cluster::error::ClusterStartError;
use crate::integrity::store;
use crate::integrity::store::{ExpulsionReason, RollbackWitness, SupersessionRecord};
use crate::replication::state_machine::Replica;
use crate::transport::address_overrides::AddressOverrides;
use crate::types::{NodeInfo, TypeConfig};
use openraft::RaftLogReader as _;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::raft_types::{LogId, Membership, log_id};
use passquorum_storage::{EngineKind, MemberRecords, RaftStore, StoreError};
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

/// The number of terms in an epoch, as a power of two. So every term of a new epoch is higher than all terms of the
/// epoch before, and everything that the new cluster does counts as newer than what the lost cluster did.
pub const EPOCH_TERM_BITS: u32 = 20;

/// The end of a log. The log with the higher value has everything that was acknowledged in the other one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogEnd {
    pub term: u64,
    pub index: u64,
}

/// The contents of a stopped member's disk.
#[derive(Debug, Clone)]
pub struct RecoveredState {
    /// The state with every entry of the log applied. The last entries may never have been acknowledged, but may have been committed.
    pub state: Arc<RealmState>,
    /// The end of the log.
    pub log_end: LogEnd,
    /// Set if this voter has found that it has lost entries, unless an operator has given them up.
    pub rollback: Option<RollbackWitness>,
    /// Whether this learner has found that it holds entries that the voters have lost.
    is_ahead: bool,
    pub(super) overrides: AddressOverrides,
}

impl RecoveredState {
    #[must_use]
    pub fn from_backup(state: RealmState, log_end: LogEnd) -> Self {
        let overrides = AddressOverrides::default();
        Self { state: Arc::new(state), log_end, rollback: None, is_ahead: false, overrides }
    }

    /// Whether this copy has acknowledged writes that `other` lacks. Voters that were rolled back go on to later terms, so the
    /// ends of the logs decide last.
    #[must_use]
    pub fn is_newer_than(&self, other: &Self) -> bool {
        let rank = |copy: &Self| {
            let epoch = copy.state.realm().map(|realm| realm.epoch);
            let is_ahead = copy.is_ahead && copy.state.records_accepted_rollbacks();
            (epoch, copy.state.rollback_accepted_at(), copy.rollback.is_none(), is_ahead, copy.log_end)
        };
        rank(self) > rank(other)
    }
}

fn to_store_error(error: std::io::Error) -> StoreError {
    StoreError::Stopped(error.to_string())
}

pub(super) fn check_not_expelled(records: &MemberRecords) -> Result<(), ClusterStartError> {
    match store::load_expulsion(records)? {
        None => Ok(()),
        Some(ExpulsionReason::Diverged(index)) => Err(ClusterStartError::Diverged { index }),
        Some(ExpulsionReason::Outdated) => Err(ClusterStartError::Outdated),
    }
}

/// Lets a stopped member ignore for good the epoch that has superseded it. Returns that epoch, if there is one.
///
/// # Errors
/// The storage is damaged or in use.
pub fn resume_superseded(directory: &Path) -> Result<Option<u32>, StoreError> {
    let store = RaftStore::<TypeConfig, Replica>::open(directory, EngineKind::detect(directory)?)?;
    let records = store.log.records();
    let mut record = SupersessionRecord::load(&records)?;
    let Some(epoch) = record.stopped_by.take() else { return Ok(None) };
    record.ignored.insert(epoch);
    record.save(&records)?;
    Ok(Some(epoch))
}

/// Reads a member's storage without changing it.
///
/// # Errors
/// Returns [`ClusterStartError`] if the storage is damaged, in use, or must not be used.
pub async fn recover_state(directory: &Path) -> Result<RecoveredState, ClusterStartError> {
    let store = RaftStore::<TypeConfig, Replica>::open(directory, EngineKind::detect(directory)?)?;
    recover_store(store).await
}

/// Does the same as [`recover_state`] with a store that is open.
///
/// # Errors
/// The same as for [`recover_state`].
pub async fn recover_store(
    store: RaftStore<TypeConfig, Replica>,
) -> Result<RecoveredState, ClusterStartError> {
    let RaftStore { mut log, mut state } = store;
    check_not_expelled(&log.records())?;
    let last = log.last_log_id().max(state.last_applied());
    while state.last_applied() < last {
        let next = state.last_applied().map_or(0, |applied| applied.index.saturating_add(1));
        let entries = log.limited_get_log_entries(next, u64::MAX).await.map_err(to_store_error)?;
        if entries.is_empty() {
            return Err(StoreError::Refused(format!("the log has no entry {next}")).into());
        }
        state.apply_entries(entries).await?;
    }
    let log_end = last
        .map_or(LogEnd { term: 0, index: 0 }, |last| LogEnd { term: last.leader_id.term, index: last.index });
    let published = state.subscribe();
    let state = published.borrow().machine.state();
    // Damage to these records must not prevent a recovery.
    let records = log.records();
    let overrides = store::load_address_overrides(&records).unwrap_or_default();
    let rollback = store::find_witness(&store::load_newer_copies(&records).unwrap_or_default(), &state);
    let is_ahead = store::load_is_ahead(&records).unwrap_or_default();
    Ok(RecoveredState { state, log_end, rollback, is_ahead, overrides })
}

/// Writes the storage of a node that forms a cluster by itself, from a state with a new epoch. `log_end` is the end
/// of the log before.
///
/// # Errors
/// Returns [`StoreError::Refused`] if the storage already exists, or another error of the disk.
pub async fn create_storage(
    directory: &Path,
    state: RealmState,
    node: NodeId,
    cluster_address: &str,
    log_end: LogEnd,
) -> Result<(), StoreError> {
    let last = first_log_id(&state, node, log_end);
    let members = sole_voter(node, cluster_address);
    RaftStore::<TypeConfig, Replica>::create_with_state(
        directory,
        node.0,
        last,
        Replica::from_state(state),
        members,
    )
    .await
}

/// Does the same as [`create_storage`] in an empty store, for the simulation.
///
/// # Errors
/// The disk refuses a write.
pub async fn fill_store(
    store: RaftStore<TypeConfig, Replica>,
    state: RealmState,
    node: NodeId,
    cluster_address: &str,
    log_end: LogEnd,
) -> Result<(), StoreError> {
    let last = first_log_id(&state, node, log_end);
    store.fill(node.0, last, Replica::from_state(state), sole_voter(node, cluster_address)).await
}

fn first_log_id(state: &RealmState, node: NodeId, log_end: LogEnd) -> LogId {
    let epoch = state.realm().map_or(0, |realm| realm.epoch);
    let term = (u64::from(epoch) << EPOCH_TERM_BITS).max(log_end.term.saturating_add(1));
    log_id(term, node.0, log_end.index.saturating_add(1))
}

fn sole_voter(node: NodeId, cluster_address: &str) -> Membership {
    let info = NodeInfo { cluster_address: cluster_address.to_owned() };
    Membership::from(BTreeMap::from([(node.0, info)]))
}
