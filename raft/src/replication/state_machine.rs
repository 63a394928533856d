//! Applies the log to the domain's state.
//!
//! Each cell of the state is one cell of a snapshot. Its key and content each have an envelope of the storage codec.
//! The digest of all cells is updated with each change, and every member that has applied the same entries has the
//! same digest. This module contains no rules of the domain.

use crate::replication::checkpoints::CheckpointHistory;
use crate::types::{BatchOutcomes, CommandBatch};
use itertools::Itertools as _;
use passquorum_domain::state::{CellKey, RealmState, StateCell};
use passquorum_storage::codec::{self, CodecError, PayloadKind};
use passquorum_storage::state_machine::{CommandPosition, StateMachine, StateMachineError};
use passquorum_storage::{CellsDigest, digest};
use std::collections::BTreeSet;
use std::sync::Arc;

const KEY_KIND: PayloadKind = PayloadKind::new(100, 1);
const CELL_KIND: PayloadKind = PayloadKind::new(101, 1);

/// Digests can be compared only between members that encode keys and cells in the same way and sum them in the same
/// way.
pub(crate) const DIGEST_SCHEME: [u16; 3] = [KEY_KIND.version, CELL_KIND.version, digest::SCHEME_VERSION];

/// The state, shared with its readers until the next command changes it.
#[derive(Debug, Clone)]
pub struct Replica {
    state: Arc<RealmState>,
    sums: CellSums,
    /// The encoded bytes of all cells that commands have written since this process started.
    written_bytes: u64,
    checkpoints: CheckpointHistory,
    /// No later entry has an irreversible action. `None` until an entry follows a snapshot.
    last_irreversible: Option<u64>,
}

/// What is known of all cells together.
#[derive(Debug, Clone, Copy, Default)]
struct CellSums {
    digest: CellsDigest,
    bytes: u64,
}

impl CellSums {
    fn add(&mut self, key: &[u8], cell: &[u8]) {
        self.digest.add(key, cell);
        self.bytes += (key.len() + cell.len()) as u64;
    }

    fn remove(&mut self, key: &[u8], cell: &[u8]) {
        self.digest.remove(key, cell);
        self.bytes = self.bytes.saturating_sub((key.len() + cell.len()) as u64);
    }
}

impl Replica {
    #[must_use]
    pub fn state(&self) -> Arc<RealmState> {
        Arc::clone(&self.state)
    }

    /// A state that was not built from a log.
    pub(crate) fn from_state(state: RealmState) -> Self {
        let mut sums = CellSums::default();
        cells(&state).for_each(|(key, cell)| sums.add(&key, &cell));
        Self {
            state: Arc::new(state),
            sums,
            written_bytes: 0,
            checkpoints: CheckpointHistory::for_restored_state(),
            last_irreversible: None,
        }
    }

    /// The encoded size of the state.
    pub(crate) fn bytes(&self) -> u64 {
        self.sums.bytes
    }

    pub(crate) fn written_bytes(&self) -> u64 {
        self.written_bytes
    }

    pub(crate) fn last_irreversible(&self) -> Option<u64> {
        self.last_irreversible
    }

    pub(crate) fn view(&self) -> &RealmState {
        &self.state
    }

    pub(crate) fn checkpoints(&self) -> &CheckpointHistory {
        &self.checkpoints
    }
}

#[expect(
    clippy::expect_used,
    reason = "keys are a few bytes, and what a command may bring is bounded far below the codec's limit where it is \
              proposed; a cell that is left out would make this node differ from the others"
)]
fn expect_encoded<T>(result: Result<T, CodecError>) -> T {
    result.expect("a cell fits into an envelope")
}

/// The encoded size of a value as a cell. `None` if it does not fit into one.
pub(crate) fn cell_size(cell: &StateCell) -> Option<usize> {
    codec::encode(CELL_KIND, cell).ok().map(|bytes| bytes.len())
}

fn cell_bytes(state: &RealmState, key: &CellKey) -> Option<Vec<u8>> {
    state.cell(key).map(|cell| expect_encoded(codec::encode(CELL_KIND, &cell)))
}

fn with_encoded_key(key: CellKey) -> (Vec<u8>, CellKey) {
    (expect_encoded(codec::encode(KEY_KIND, &key)), key)
}

/// The keys of the users' cells, in the order of their bytes.
fn user_keys(state: &RealmState) -> impl Iterator<Item = (Vec<u8>, CellKey)> + Send + '_ {
    state.user_cell_keys().into_iter().map(|keys| keys.map(with_encoded_key)).kmerge()
}

fn cells(state: &RealmState) -> impl Iterator<Item = (Vec<u8>, Vec<u8>)> + Send + '_ {
    let mut others: Vec<_> =
        state.realm_cell_keys().map(with_encoded_key).update(|(bytes, _)| bytes.shrink_to_fit()).collect();
    others.sort();
    user_keys(state).merge(others).filter_map(|(bytes, key)| Some((bytes, cell_bytes(state, &key)?)))
}

impl StateMachine for Replica {
    type Command = CommandBatch;
    type Outcome = BatchOutcomes;

    fn empty() -> Self {
        Self { checkpoints: CheckpointHistory::for_empty_state(), ..Self::from_state(RealmState::default()) }
    }

    /// Users' cells that are the same in both states stay where they are. Otherwise a node that has fallen behind would need
    /// memory for two states.
    fn restore(&self, cells: impl Iterator<Item = (Vec<u8>, Vec<u8>)>) -> Result<Self, StateMachineError> {
        let mut state = self.state.users_only();
        let mut existing = user_keys(&self.state).peekable();
        // These cells exist even before anything was applied.
        let mut sums = Self::empty().sums;
        for (key_bytes, bytes) in cells {
            while let Some((_, removed)) = existing.next_if(|(existing_key, _)| *existing_key < key_bytes) {
                state.remove_cell(removed);
            }
            let is_present = existing.next_if(|(existing_key, _)| *existing_key == key_bytes).is_some();
            let key: CellKey =
                codec::decode(KEY_KIND, &key_bytes).map_err(|e| StateMachineError(format!("a key: {e}")))?;
            // A key must have only one encoding. Otherwise a cell could occur twice.
            if expect_encoded(codec::encode(KEY_KIND, &key)) != key_bytes {
                return Err(StateMachineError(format!(
                    "the cell {key:?} is stored under another form of its key"
                )));
            }
            let cell: StateCell = codec::decode(CELL_KIND, &bytes)
                .map_err(|e| StateMachineError(format!("the cell {key:?}: {e}")))?;
            let before = cell_bytes(&state, &key);
            if let Some(before) = before.as_ref().filter(|_| !is_present) {
                sums.remove(&key_bytes, before);
            }
            sums.add(&key_bytes, &bytes);
            if before != Some(bytes) {
                state.restore_cell(key, cell).map_err(|e| StateMachineError(e.to_string()))?;
            }
        }
        existing.for_each(|(_, removed)| state.remove_cell(removed));
        let checkpoints = CheckpointHistory::for_restored_state();
        Ok(Self {
            state: Arc::new(state),
            sums,
            written_bytes: self.written_bytes,
            checkpoints,
            last_irreversible: None,
        })
    }

    fn cells(&self) -> Box<dyn Iterator<Item = (Vec<u8>, Vec<u8>)> + Send + '_> {
        Box::new(cells(&self.state))
    }

    fn digest(&self) -> CellsDigest {
        self.sums.digest
    }

    fn format_version(&self) -> u32 {
        self.state.level().number()
    }

    fn apply(&mut self, position: CommandPosition, batch: CommandBatch) -> BatchOutcomes {
        self.checkpoints.advance_to(position.index, self.sums.digest);
        let before = Arc::clone(&self.state);
        let state = Arc::make_mut(&mut self.state);
        let mut outcomes = Vec::with_capacity(batch.0.len());
        let mut touched = BTreeSet::new();
        let last_irreversible = self.last_irreversible.get_or_insert(position.index.saturating_sub(1));
        for command in batch.0 {
            let is_irreversible = command.action.is_irreversible();
            let applied = state.apply(command);
            if is_irreversible && applied.outcome.is_ok() {
                *last_irreversible = position.index;
            }
            outcomes.push(applied.outcome);
            touched.extend(applied.touched);
        }
        for cell_key in touched {
            let key = expect_encoded(codec::encode(KEY_KIND, &cell_key));
            if let Some(old) = cell_bytes(&before, &cell_key) {
                self.sums.remove(&key, &old);
            }
            if let Some(new) = cell_bytes(state, &cell_key) {
                self.sums.add(&key, &new);
                self.written_bytes += (key.len() + new.len()) as u64;
            }
        }
        BatchOutcomes(outcomes)
    }

    fn blank_outcome() -> BatchOutcomes {
        BatchOutcomes(Vec::new())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::authentication::credential::{Credential, CredentialKind};
    use passquorum_domain::config::RealmConfig;
    use passquorum_domain::state::RealmCounters;
    use passquorum_domain::state::audit::{Actor, AuditEvent, Site};
    use passquorum_domain::state::command::{Action, Command, CreateRealm, NewNode};
    use passquorum_domain::state::instance::KeyWrap;
    use passquorum_domain::state::label::{LabelCondition, LabelKey};
    use passquorum_domain::types::blob::Blob;
    use passquorum_domain::types::ids::{CredentialId, KeyedHash, NodeId, RealmId, RequestId};
    use passquorum_domain::types::sealed::Sealed;
    use passquorum_domain::types::time::Timestamp;
    use uuid::Uuid;

    fn command(number: u64, action: Action) -> Command {
        let request = RequestId::Internal(Uuid::from_u128(u128::from(number)));
        // The times are far enough apart that requests are forgotten in between.
        Command { request, at: Timestamp(number * 10_000), actor: Actor::Realm, detail: None, action }
    }

    fn create() -> Action {
        let wrap = KeyWrap { generation: 1, wrapped: Blob::from(&b"wrapped"[..]) };
        let first = NewNode {
            name: "one".into(),
            cluster_address: "localhost:1".into(),
            site_url: "https://localhost".into(),
            wrap_key: [0; 32],
        };
        let sealed = Sealed(Blob::from(&b"sealed"[..]));
        Action::CreateRealm(Box::new(CreateRealm {
            realm: RealmId(Uuid::from_u128(1)),
            authority: String::new(),
            authority_key: sealed,
            first,
            wrap,
            config: RealmConfig::empty(),
        }))
    }

    fn some_action(number: u64) -> Action {
        let key = LabelKey::parse(&format!("label-{}", number % 5)).unwrap();
        let condition = LabelCondition::Always;
        match number % 4 {
            0 => Action::RemoveLabel { key, condition },
            1 => Action::Record { event: AuditEvent::NotServed(Site::SelfService), subject: None },
            2 => Action::RemoveNode(NodeId(77)),
            _ => Action::PutLabel { key, value: Blob::from(number.to_string().as_bytes()), condition },
        }
    }

    #[test]
    fn the_digest_is_that_of_the_cells_after_each_entry_and_after_a_restore() {
        let mut replica = Replica::empty();
        assert_eq!(replica.digest(), CellsDigest::from_cells(replica.cells()));
        for index in 1..200 {
            let commands = (0..index % 3 + 1).map(|n| {
                let number = index * 10 + n;
                command(number, if index == 1 { create() } else { some_action(number) })
            });
            replica.apply(CommandPosition { term: 1, index }, CommandBatch(commands.collect()));
            assert_eq!(replica.digest(), CellsDigest::from_cells(replica.cells()), "entry {index}");
        }
        let restored = Replica::empty().restore(replica.cells()).unwrap();
        assert_eq!(restored.digest(), replica.digest());
        assert_eq!(restored.state(), replica.state());
    }

    /// Users with a credential and earlier passwords each. Their subjects are not in the order of their numbers.
    fn with_users(users: impl Iterator<Item = u8>, keep: u32) -> Replica {
        let mut commands = vec![command(1, create())];
        for user in users {
            let subject = KeyedHash([user.wrapping_mul(101); 32]);
            let credential = Credential {
                id: CredentialId(Uuid::from_bytes([!user; 16])),
                kind: CredentialKind::App,
                content: Sealed(Blob::from(Sealed::header(1).as_slice())),
                added: Timestamp(0),
                last_used: None,
                counter: 0,
                drift: 0,
                codes: Default::default(),
            };
            let newest = vec![KeyedHash([1; 32]), KeyedHash([2; 32])];
            let number = u64::from(user) * 2 + 2;
            commands.push(command(number, Action::AddCredential { subject, credential }));
            commands
                .push(command(number + 1, Action::RememberPasswords { subject, newest, keep, long: None }));
        }
        let mut replica = Replica::empty();
        replica.apply(CommandPosition { term: 1, index: 1 }, CommandBatch(commands));
        replica
    }

    #[test]
    fn the_cells_of_users_are_in_key_order_among_the_others() {
        let replica = with_users(0..=255, 2);
        let keys: Vec<_> = replica.cells().map(|(key, _)| key).collect();
        assert!(keys.is_sorted());
        assert_eq!(keys.len(), replica.view().cell_keys().count());
        assert_eq!(
            replica.bytes(),
            replica.cells().map(|(key, cell)| (key.len() + cell.len()) as u64).sum::<u64>()
        );
    }

    #[test]
    fn a_restored_state_keeps_nothing_of_the_one_before_but_the_memory_of_equal_cells() {
        for (before, after) in [(0..200, 100..255), (100..255, 0..200), (0..50, 0..0), (0..0, 0..50)] {
            let before = with_users(before, 1);
            let after = with_users(after, 2);
            let restored = before.restore(after.cells()).unwrap();
            assert_eq!(restored.state(), after.state());
            assert_eq!((restored.digest(), restored.bytes()), (after.digest(), after.bytes()));
        }
        let before = with_users(0..1, 1);
        let restored = before.restore(with_users(0..2, 1).cells()).unwrap();
        let content = |replica: &Replica| {
            replica.view().credentials(KeyedHash([0; 32])).next().unwrap().content.0.as_bytes().as_ptr()
        };
        assert_eq!(content(&restored), content(&before));
    }

    #[test]
    fn a_key_in_another_form_than_its_own_is_no_state() {
        // bincode also accepts a longer encoding of a number: 251 means that two bytes follow.
        let longer = codec::encode(KEY_KIND, &(251_u8, 2_u8, 0_u8)).unwrap();
        assert_eq!(
            codec::decode::<CellKey>(KEY_KIND, &longer),
            Ok(CellKey::Totals),
            "else this tests nothing"
        );
        let cell = codec::encode(CELL_KIND, &StateCell::Totals(RealmCounters::default())).unwrap();
        let existing_key = codec::encode(KEY_KIND, &CellKey::Totals).unwrap();
        assert!(Replica::empty().restore([(existing_key, cell.clone())].into_iter()).is_ok());
        assert!(Replica::empty().restore([(longer, cell)].into_iter()).is_err());
    }
}
