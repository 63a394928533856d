//! The applied state: the machine in memory, and its newest snapshot in the snapshot store.
//!
//! On disk, the state is the snapshot and the log after it. Applying an entry writes nothing; after a restart openraft
//! applies the entries after the snapshot again. Readers get a consistent copy of the machine, which is replaced after
//! each applied batch. This module must not know the meaning of a command.

use std::sync::Arc;

use openraft::storage::RaftStateMachine;
use openraft::{
    Entry, EntryPayload, ErrorSubject, ErrorVerb, LogId, OptionalSend, RaftSnapshotBuilder, Snapshot,
    SnapshotMeta, StorageError, StoredMembership,
};
use tokio::sync::watch;

use crate::RaftConfig;
use crate::blocking::spawn_if_blocking;
use crate::error::StoreError;
use crate::format::StorageFormat;
use crate::log::DurabilityWatch;
use crate::planted::{self, StorageBug};
use crate::snapshot::format::{self as snapshot_format, SnapshotContents};
use crate::snapshot::{SnapshotBody, SnapshotStore};
use crate::state_machine::{CommandPosition, StateMachine};

/// A copy of the state at one moment.
#[derive(Debug, Clone)]
pub struct PublishedState<C: RaftConfig, M> {
    pub machine: M,
    /// The last applied entry.
    pub last_applied: Option<LogId<u64>>,
    /// The membership after that entry.
    pub membership: StoredMembership<u64, C::Node>,
}

/// The last applied entry, with the membership after it.
struct LastApplied<C: RaftConfig> {
    last: Option<LogId<u64>>,
    membership: StoredMembership<u64, C::Node>,
}

/// The applied state of one member.
pub struct StateStore<C: RaftConfig, M> {
    snapshots: Arc<SnapshotStore>,
    format: Arc<StorageFormat>,
    applied: LastApplied<C>,
    machine: M,
    published: watch::Sender<Arc<PublishedState<C, M>>>,
    durable: DurabilityWatch,
}

impl<C: RaftConfig, M: StateMachine> PublishedState<C, M> {
    /// Stores a snapshot of this state durably.
    fn save_snapshot(&self, snapshots: &SnapshotStore) -> Result<(), StoreError> {
        let meta = SnapshotMeta {
            last_log_id: self.last_applied,
            last_membership: if planted::is_active(StorageBug::SnapshotWithoutMembership) {
                StoredMembership::default()
            } else {
                self.membership.clone()
            },
            snapshot_id: self.last_applied.map_or_else(|| "empty".into(), |id| id.to_string()),
        };
        let mut body = snapshots.create_partial()?;
        snapshot_format::write::<C>(&mut body, &meta, self.machine.cells(), self.machine.digest())?;
        snapshots.persist::<C>(body)
    }
}

/// Builds a snapshot of the state at the moment when the builder was created.
pub struct SnapshotBuilder<C: RaftConfig, M> {
    snapshots: Arc<SnapshotStore>,
    state: Arc<PublishedState<C, M>>,
}

impl<C, M> StateStore<C, M>
where
    C: RaftConfig + openraft::RaftTypeConfig<D = M::Command, R = M::Outcome>,
    M: StateMachine,
{
    /// Restores the machine from the newest snapshot, if there is one. It applies only entries that are durable in the
    /// log.
    pub(crate) fn open(
        snapshots: SnapshotStore,
        format: Arc<StorageFormat>,
        durable: DurabilityWatch,
    ) -> Result<Self, StoreError> {
        let (machine, applied) = match snapshots.newest::<C>()? {
            None => (M::empty(), LastApplied { last: None, membership: StoredMembership::default() }),
            Some(body) => {
                let (machine, meta) = restore::<C, M>(&M::empty(), &body)?;
                (machine, LastApplied { last: meta.last_log_id, membership: meta.last_membership })
            }
        };
        format.raise_to(machine.format_version())?;
        *snapshots.lock_last_log_id() = applied.last;
        let (published, _) = watch::channel(Arc::new(copy_state(&machine, &applied)));
        Ok(Self { snapshots: Arc::new(snapshots), format, applied, machine, published, durable })
    }

    /// Returns a receiver that always has the newest copy of the state.
    #[must_use]
    pub fn subscribe(&self) -> watch::Receiver<Arc<PublishedState<C, M>>> {
        self.published.subscribe()
    }

    #[must_use]
    pub fn last_applied(&self) -> Option<LogId<u64>> {
        self.applied.last
    }

    /// Replaces the empty state by this one. Its snapshot is durable when this returns.
    pub(crate) fn replace_empty(&mut self, state: PublishedState<C, M>) -> Result<(), StoreError> {
        self.format.raise_to(state.machine.format_version())?;
        state.save_snapshot(&self.snapshots)?;
        let PublishedState { machine, last_applied, membership } = state;
        self.applied = LastApplied { last: last_applied, membership };
        self.machine = machine;
        self.publish();
        Ok(())
    }

    fn apply_all(&mut self, entries: impl IntoIterator<Item = Entry<C>>) -> Result<Vec<C::R>, StoreError> {
        let mut outcomes = Vec::new();
        for entry in entries {
            let id = entry.log_id;
            if self.applied.last.is_some_and(|last| last.index >= id.index) {
                return Err(StoreError::Refused(format!("entry {} is applied already", id.index)));
            }
            outcomes.push(match entry.payload {
                EntryPayload::Blank => M::blank_outcome(),
                EntryPayload::Normal(command) => {
                    let position = CommandPosition { term: id.leader_id.term, index: id.index };
                    self.machine.apply(position, command)
                }
                EntryPayload::Membership(membership) => {
                    self.applied.membership = StoredMembership::new(Some(id), membership);
                    M::blank_outcome()
                }
            });
            self.applied.last = Some(id);
        }
        self.format.raise_to(self.machine.format_version())?;
        self.publish();
        Ok(outcomes)
    }

    fn publish(&self) {
        self.published.send_replace(Arc::new(copy_state(&self.machine, &self.applied)));
    }
}

fn copy_state<C: RaftConfig, M: Clone>(machine: &M, applied: &LastApplied<C>) -> PublishedState<C, M> {
    PublishedState {
        machine: machine.clone(),
        last_applied: applied.last,
        membership: applied.membership.clone(),
    }
}

/// The machine in a snapshot. It must have the same digest as the machine that wrote the snapshot.
fn restore<C: RaftConfig, M: StateMachine>(
    current: &M,
    body: &SnapshotBody,
) -> Result<(M, SnapshotMeta<u64, C::Node>), StoreError> {
    let SnapshotContents { meta, value: restored, digest } =
        snapshot_format::read::<C, _>(body, |cells| current.restore(cells))?;
    let machine = restored.map_err(|e| StoreError::corrupt("applied state", e.to_string()))?;
    match digest {
        Some(expected) if expected != machine.digest() => {
            let detail = format!("its cells have digest {}, its writer had {expected}", machine.digest());
            Err(StoreError::corrupt("snapshot", detail))
        }
        _ => Ok((machine, meta)),
    }
}

fn to_raft_snapshot<C: RaftConfig>(body: SnapshotBody) -> Result<Snapshot<C>, StoreError> {
    Ok(Snapshot { meta: snapshot_format::read_meta::<C>(&body)?, snapshot: Box::new(body) })
}

/// The stored snapshot. An error would stop Raft, although the state in memory is sound. So a file that is gone or has no
/// readable header gives an empty body, which fails its verification like any other damage.
fn current_snapshot<C: RaftConfig>(snapshots: &SnapshotStore) -> Result<Option<Snapshot<C>>, StoreError> {
    let read = || snapshots.newest::<C>().and_then(|body| body.map(to_raft_snapshot::<C>).transpose());
    if let Ok(Some(snapshot)) = read() {
        return Ok(Some(snapshot));
    }
    // Under the lock no new snapshot is on its way into place.
    let last_log_id = snapshots.lock_last_log_id();
    match read() {
        Ok(None) | Err(_) if last_log_id.is_some() => {
            let meta = SnapshotMeta {
                last_log_id: *last_log_id,
                last_membership: StoredMembership::default(),
                snapshot_id: "unreadable".into(),
            };
            Ok(Some(Snapshot { meta, snapshot: Box::new(snapshots.create_partial()?) }))
        }
        result => result,
    }
}

fn snapshot_error(error: &StoreError, verb: ErrorVerb) -> StorageError<u64> {
    error.to_raft_error(ErrorSubject::Snapshot(None), verb)
}

impl<C, M> RaftStateMachine<C> for StateStore<C, M>
where
    C: RaftConfig + openraft::RaftTypeConfig<D = M::Command, R = M::Outcome>,
    M: StateMachine,
{
    type SnapshotBuilder = SnapshotBuilder<C, M>;

    async fn applied_state(
        &mut self,
    ) -> Result<(Option<LogId<u64>>, StoredMembership<u64, C::Node>), StorageError<u64>> {
        Ok((self.applied.last, self.applied.membership.clone()))
    }

    async fn apply<I>(&mut self, entries: I) -> Result<Vec<C::R>, StorageError<u64>>
    where
        I: IntoIterator<Item = Entry<C>> + OptionalSend,
        I::IntoIter: OptionalSend,
    {
        let map_error = |e: StoreError| e.to_raft_error(ErrorSubject::StateMachine, ErrorVerb::Write);
        let entries: Vec<Entry<C>> = entries.into_iter().collect();
        if let Some(last) = entries.last() {
            self.durable.wait_for(last.log_id).await.map_err(map_error)?;
        }
        self.apply_all(entries).map_err(map_error)
    }

    async fn get_snapshot_builder(&mut self) -> SnapshotBuilder<C, M> {
        SnapshotBuilder {
            snapshots: Arc::clone(&self.snapshots),
            state: Arc::clone(&self.published.borrow()),
        }
    }

    async fn begin_receiving_snapshot(&mut self) -> Result<Box<SnapshotBody>, StorageError<u64>> {
        self.snapshots.create_partial().map(Box::new).map_err(|e| snapshot_error(&e, ErrorVerb::Write))
    }

    async fn install_snapshot(
        &mut self,
        meta: &SnapshotMeta<u64, C::Node>,
        snapshot: Box<SnapshotBody>,
    ) -> Result<(), StorageError<u64>> {
        let meta = meta.clone();
        let snapshots = Arc::clone(&self.snapshots);
        let format = Arc::clone(&self.format);
        let current = self.machine.clone();
        let installed = spawn_if_blocking(self.snapshots.is_blocking(), move || {
            let found = snapshot_format::read_meta::<C>(&snapshot)?;
            if found != meta {
                return Err(StoreError::corrupt("snapshot", format!("it is {found}, announced as {meta}")));
            }
            let (machine, _) = restore::<C, M>(&current, &snapshot)?;
            // The format rises before the snapshot is stored. Otherwise an older release would report a damaged
            // snapshot.
            format.raise_to(machine.format_version())?;
            snapshots.persist::<C>(*snapshot)?;
            Ok((machine, LastApplied { last: meta.last_log_id, membership: meta.last_membership }))
        });
        (self.machine, self.applied) = installed.await.map_err(|e| snapshot_error(&e, ErrorVerb::Write))?;
        self.publish();
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> Result<Option<Snapshot<C>>, StorageError<u64>> {
        current_snapshot::<C>(&self.snapshots).map_err(|e| snapshot_error(&e, ErrorVerb::Read))
    }
}

impl<C: RaftConfig, M: StateMachine> RaftSnapshotBuilder<C> for SnapshotBuilder<C, M> {
    async fn build_snapshot(&mut self) -> Result<Snapshot<C>, StorageError<u64>> {
        let snapshots = Arc::clone(&self.snapshots);
        let state = Arc::clone(&self.state);
        let built = spawn_if_blocking(self.snapshots.is_blocking(), move || {
            state.save_snapshot(&snapshots)?;
            let newest = snapshots.newest::<C>()?;
            newest
                .ok_or_else(|| StoreError::corrupt("snapshot", "it is gone just after it was written"))
                .and_then(to_raft_snapshot::<C>)
        });
        built.await.map_err(|e| snapshot_error(&e, ErrorVerb::Write))
    }
}
