//! The applied state: the machine in memory, and its newest snapshot in the snapshot store.
//!
//! On disk, the state is the snapshot and the log after it. Applying an entry writes nothing; after a restart openraft
//! applies the entries after the snapshot again. Readers get a consistent copy of the machine, which is replaced after
//! each applied batch. This module must not know the meaning of a command.
//!
//! Writing the state at every command would take half of the processor time, and make nothing more durable.

use std::io;
use std::marker::PhantomData;
use std::sync::Arc;

use futures::{Stream, TryStreamExt as _};
use openraft::storage::{EntryResponder, RaftStateMachine};
use openraft::{OptionalSend, RaftSnapshotBuilder};
use tokio::sync::watch;

use crate::RaftConfig;
use crate::blocking::spawn_if_blocking;
use crate::error::StoreError;
use crate::format::StorageFormat;
use crate::log::DurabilityWatch;
use crate::planted::{self, StorageBug};
use crate::raft_types::{Entry, EntryPayload, LogId, SnapshotMeta, StoredMembership};
use crate::snapshot::format::{self as snapshot_format, SnapshotContents};
use crate::snapshot::{Snapshot, SnapshotBody, SnapshotStore};
use crate::state_machine::{CommandPosition, StateMachine};

/// A copy of the state at one moment.
#[derive(Debug, Clone)]
pub struct PublishedState<M> {
    pub machine: M,
    /// The last applied entry.
    pub last_applied: Option<LogId>,
    /// The membership after that entry.
    pub membership: StoredMembership,
}

/// The last applied entry, with the membership after it.
struct LastApplied {
    last: Option<LogId>,
    membership: StoredMembership,
}

/// The applied state of one member.
pub struct StateStore<C, M> {
    snapshots: Arc<SnapshotStore>,
    format: Arc<StorageFormat>,
    applied: LastApplied,
    machine: M,
    published: watch::Sender<Arc<PublishedState<M>>>,
    durable: DurabilityWatch,
    config: PhantomData<C>,
}

impl<M: StateMachine> PublishedState<M> {
    /// Stores a snapshot of this state durably.
    fn save_snapshot(&self, snapshots: &SnapshotStore) -> Result<(), StoreError> {
        let meta = SnapshotMeta {
            last_log_id: self.last_applied,
            last_membership: if planted::is_active(StorageBug::SnapshotWithoutMembership) {
                StoredMembership::default()
            } else {
                self.membership.clone()
            },
        };
        let mut body = snapshots.create_partial()?;
        snapshot_format::write(&mut body, &meta, self.machine.cells(), self.machine.digest())?;
        snapshots.persist(body)
    }
}

/// Builds a snapshot of the state at the moment when the builder was created.
pub struct SnapshotBuilder<C, M> {
    snapshots: Arc<SnapshotStore>,
    state: Arc<PublishedState<M>>,
    config: PhantomData<C>,
}

impl<C, M: StateMachine> StateStore<C, M> {
    /// Restores the machine from the newest snapshot, if there is one. It applies only entries that are durable in the
    /// log.
    pub(crate) fn open(
        snapshots: SnapshotStore,
        format: Arc<StorageFormat>,
        durable: DurabilityWatch,
    ) -> Result<Self, StoreError> {
        let (machine, applied) = match snapshots.newest()? {
            None => (M::empty(), LastApplied { last: None, membership: StoredMembership::default() }),
            Some(body) => {
                let (machine, meta) = restore(&M::empty(), &body)?;
                (machine, LastApplied { last: meta.last_log_id, membership: meta.last_membership })
            }
        };
        format.raise_to(machine.format_version())?;
        *snapshots.lock_last_log_id() = applied.last;
        let (published, _) = watch::channel(Arc::new(copy_state(&machine, &applied)));
        Ok(Self {
            snapshots: Arc::new(snapshots),
            format,
            applied,
            machine,
            published,
            durable,
            config: PhantomData,
        })
    }

    /// Returns a receiver that always has the newest copy of the state.
    #[must_use]
    pub fn subscribe(&self) -> watch::Receiver<Arc<PublishedState<M>>> {
        self.published.subscribe()
    }

    #[must_use]
    pub fn last_applied(&self) -> Option<LogId> {
        self.applied.last
    }

    /// Replaces the empty state by this one. Its snapshot is durable when this returns.
    pub(crate) fn replace_empty(&mut self, state: PublishedState<M>) -> Result<(), StoreError> {
        self.format.raise_to(state.machine.format_version())?;
        state.save_snapshot(&self.snapshots)?;
        let PublishedState { machine, last_applied, membership } = state;
        self.applied = LastApplied { last: last_applied, membership };
        self.machine = machine;
        self.publish();
        Ok(())
    }

    /// An empty file for a snapshot from a peer.
    ///
    /// # Errors
    /// The disk refuses it.
    pub fn begin_receiving_snapshot(&self) -> Result<SnapshotBody, StoreError> {
        self.snapshots.create_partial()
    }

    /// Applies entries once they are durable in this member's log. Peers take a member that has lost an applied entry for an old disk.
    /// A leader's slow disk therefore slows every write.
    ///
    /// # Errors
    /// The log cannot be written, or an entry is applied already.
    pub async fn apply_entries(
        &mut self,
        entries: Vec<Entry<M::Command>>,
    ) -> Result<Vec<M::Outcome>, StoreError> {
        if let Some(last) = entries.last() {
            self.durable.wait_for(last.log_id).await?;
        }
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

fn copy_state<M: Clone>(machine: &M, applied: &LastApplied) -> PublishedState<M> {
    PublishedState {
        machine: machine.clone(),
        last_applied: applied.last,
        membership: applied.membership.clone(),
    }
}

/// The machine in a snapshot. It must have the same digest as the machine that wrote the snapshot.
fn restore<M: StateMachine>(current: &M, body: &SnapshotBody) -> Result<(M, SnapshotMeta), StoreError> {
    let SnapshotContents { meta, value: restored, digest } =
        snapshot_format::read(body, |cells| current.restore(cells))?;
    let machine = restored.map_err(|e| StoreError::corrupt("applied state", e.to_string()))?;
    match digest {
        Some(expected) if expected != machine.digest() => {
            let detail = format!("its cells have digest {}, its writer had {expected}", machine.digest());
            Err(StoreError::corrupt("snapshot", detail))
        }
        _ => Ok((machine, meta)),
    }
}

fn to_raft_snapshot(body: SnapshotBody) -> Result<Snapshot, StoreError> {
    Ok(Snapshot { meta: snapshot_format::read_meta(&body)?, snapshot: body })
}

/// The stored snapshot. An error would stop Raft, although the state in memory is sound. So a file that is gone or has no
/// readable header gives an empty body, which fails its verification like any other damage.
fn current_snapshot(snapshots: &SnapshotStore) -> Result<Option<Snapshot>, StoreError> {
    let read = || snapshots.newest().and_then(|body| body.map(to_raft_snapshot).transpose());
    if let Ok(Some(snapshot)) = read() {
        return Ok(Some(snapshot));
    }
    // Under the lock no new snapshot is on its way into place.
    let last_log_id = snapshots.lock_last_log_id();
    match read() {
        Ok(None) | Err(_) if last_log_id.is_some() => {
            let meta =
                SnapshotMeta { last_log_id: *last_log_id, last_membership: StoredMembership::default() };
            Ok(Some(Snapshot { meta, snapshot: snapshots.create_partial()? }))
        }
        result => result,
    }
}

impl<C, M> RaftStateMachine<C> for StateStore<C, M>
where
    C: RaftConfig + openraft::RaftTypeConfig<D = M::Command, R = M::Outcome>,
    M: StateMachine,
{
    type SnapshotData = SnapshotBody;
    type SnapshotBuilder = SnapshotBuilder<C, M>;

    async fn applied_state(&mut self) -> io::Result<(Option<LogId>, StoredMembership)> {
        Ok((self.applied.last, self.applied.membership.clone()))
    }

    async fn apply<S>(&mut self, entries: S) -> io::Result<()>
    where
        S: Stream<Item = io::Result<EntryResponder<C>>> + Unpin + OptionalSend,
    {
        let (entries, responders): (Vec<_>, Vec<_>) = entries.try_collect().await?;
        for (outcome, responder) in self.apply_entries(entries).await?.into_iter().zip(responders) {
            if let Some(responder) = responder {
                responder.send(outcome);
            }
        }
        Ok(())
    }

    async fn get_snapshot_builder(&mut self) -> SnapshotBuilder<C, M> {
        SnapshotBuilder {
            snapshots: Arc::clone(&self.snapshots),
            state: Arc::clone(&self.published.borrow()),
            config: PhantomData,
        }
    }

    async fn install_snapshot(&mut self, meta: &SnapshotMeta, snapshot: SnapshotBody) -> io::Result<()> {
        let meta = meta.clone();
        let snapshots = Arc::clone(&self.snapshots);
        let format = Arc::clone(&self.format);
        let current = self.machine.clone();
        let installed = spawn_if_blocking(self.snapshots.is_blocking(), move || {
            let found = snapshot_format::read_meta(&snapshot)?;
            if found != meta {
                return Err(StoreError::corrupt("snapshot", format!("it is {found}, announced as {meta}")));
            }
            let (machine, _) = restore(&current, &snapshot)?;
            // The format rises before the snapshot is stored. Otherwise an older release would report a damaged
            // snapshot.
            format.raise_to(machine.format_version())?;
            snapshots.persist(snapshot)?;
            Ok((machine, LastApplied { last: meta.last_log_id, membership: meta.last_membership }))
        });
        (self.machine, self.applied) = installed.await?;
        self.publish();
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> io::Result<Option<Snapshot>> {
        current_snapshot(&self.snapshots).map_err(io::Error::from)
    }
}

impl<C: RaftConfig, M: StateMachine> RaftSnapshotBuilder<C> for SnapshotBuilder<C, M> {
    type SnapshotData = SnapshotBody;

    async fn build_snapshot(&mut self) -> io::Result<Snapshot> {
        let snapshots = Arc::clone(&self.snapshots);
        let state = Arc::clone(&self.state);
        let built = spawn_if_blocking(self.snapshots.is_blocking(), move || {
            state.save_snapshot(&snapshots)?;
            let newest = snapshots.newest()?;
            newest
                .ok_or_else(|| StoreError::corrupt("snapshot", "it is gone just after it was written"))
                .and_then(to_raft_snapshot)
        });
        built.await.map_err(io::Error::from)
    }
}
