//! A small state machine for the tests. It stores named notes.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::RwLock;

use openraft::storage::RaftLogStorageExt;
use passquorum_storage::raft_types::{Entry, EntryPayload, LogId, NodeInfo, log_id};
use passquorum_storage::{
    CommandPosition, EngineKind, LogStore, RaftConfig, RaftStore, StateMachine, StateMachineError,
    StoreError, format,
};
use serde::{Deserialize, Serialize};

/// Writes a note, or deletes it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Note {
    pub(crate) name: String,
    pub(crate) text: Option<Vec<u8>>,
}

/// The former text of the note.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Before(pub(crate) Option<Vec<u8>>);

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Notes(pub(crate) BTreeMap<Vec<u8>, Vec<u8>>);

openraft::declare_raft_types!(
    pub(crate) Config:
        D = Note,
        R = Before,
        NodeId = u64,
        Node = NodeInfo,
);

impl RaftConfig for Config {}

impl std::fmt::Display for Note {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(&self.name)
    }
}

impl StateMachine for Notes {
    type Command = Note;
    type Outcome = Before;

    fn empty() -> Self {
        Self::default()
    }

    fn restore(&self, cells: impl Iterator<Item = (Vec<u8>, Vec<u8>)>) -> Result<Self, StateMachineError> {
        Ok(Self(cells.collect()))
    }

    fn cells(&self) -> Box<dyn Iterator<Item = (Vec<u8>, Vec<u8>)> + Send + '_> {
        Box::new(self.0.iter().map(|(key, value)| (key.clone(), value.clone())))
    }

    /// The text of the note `version` is the storage format that this state needs.
    fn format_version(&self) -> u32 {
        let version = self.0.get(b"version".as_slice()).and_then(|text| String::from_utf8(text.clone()).ok());
        version.and_then(|text| text.parse().ok()).unwrap_or(format::INITIAL_VERSION)
    }

    fn apply(&mut self, _: CommandPosition, note: Note) -> Before {
        let key = note.name.into_bytes();
        let before = match note.text {
            Some(text) => self.0.insert(key, text),
            None => self.0.remove(&key),
        };
        Before(before)
    }

    fn blank_outcome() -> Before {
        Before(None)
    }
}

/// Held while a test starts a process. Until the new process runs its program, it shares this process's open files, and
/// with them the lock of a directory that another test has just closed.
pub(crate) static SPAWNING: RwLock<()> = RwLock::new(());

pub(crate) const ENGINES: [EngineKind; 2] = [EngineKind::Journal, EngineKind::Sled];

/// Opens a directory as a node without the setting does.
pub(crate) fn open(directory: &Path) -> Result<RaftStore<Config, Notes>, StoreError> {
    open_with(directory, EngineKind::Journal)
}

/// An empty directory at the first format that allows both engines.
pub(crate) fn directory_for_any_engine() -> tempfile::TempDir {
    let directory = tempfile::TempDir::new().unwrap();
    std::fs::write(directory.path().join("FORMAT"), "passquorum storage format 7\n").unwrap();
    directory
}

pub(crate) fn open_with(
    directory: &Path,
    engine: EngineKind,
) -> Result<RaftStore<Config, Notes>, StoreError> {
    let _no_process_is_starting = SPAWNING.read().unwrap();
    RaftStore::open(directory, engine)
}

pub(crate) fn id(term: u64, index: u64) -> LogId {
    log_id(term, 1, index)
}

pub(crate) fn note(index: u64, name: &str, text: impl Into<Vec<u8>>) -> Entry<Note> {
    let note = Note { name: name.into(), text: Some(text.into()) };
    Entry { log_id: id(1, index), payload: EntryPayload::Normal(note) }
}

/// Notes with these indexes, each with a different text.
pub(crate) fn notes(indexes: std::ops::Range<u64>) -> Vec<Entry<Note>> {
    indexes.map(|index| note(index, &format!("note {}", index % 7), format!("text {index}"))).collect()
}

/// Appends entries and waits until they are durable.
pub(crate) async fn append(
    log: &mut LogStore<Config>,
    entries: Vec<Entry<Note>>,
) -> Result<(), openraft::StorageError<Config>> {
    log.blocking_append(entries).await
}
