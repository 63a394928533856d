//! Compares the stored bytes with files of this and earlier releases. This release must write the newest form byte for
//! byte, and read the older ones too.

use data_encoding::HEXLOWER;
use openraft::storage::{RaftLogStorage, RaftStateMachine};
use openraft::{RaftLogReader, RaftSnapshotBuilder};
use passquorum_storage::engine::{Durability, KvEngine, WriteBatch};
use passquorum_storage::raft_types::{Entry, EntryPayload, Membership, NodeInfo, Vote};
use passquorum_storage::snapshot::Snapshot;
use passquorum_storage::{MemoryDisk, RaftStore};

use crate::state_machine::{Config, Note, Notes, append, id, note};

const RAFT: &str = include_str!("golden/raft-1.txt");
const SNAPSHOT_1: &str = include_str!("golden/snapshot-1.txt");
const SNAPSHOT: &str = include_str!("golden/snapshot-2.txt");

fn entries() -> Vec<Entry<Note>> {
    let member = (7, NodeInfo { cluster_address: "node7.example.test:9000".into() });
    let membership = Membership::new(vec![[7].into()], std::collections::BTreeMap::from([member])).unwrap();
    let mut entries = vec![
        Entry { log_id: id(0, 0), payload: EntryPayload::Membership(membership) },
        Entry { log_id: id(1, 1), payload: EntryPayload::Blank },
    ];
    entries.push(note(2, "first", "text"));
    entries.push(note(3, "large", vec![b'z'; 5000]));
    entries
}

async fn written() -> (MemoryDisk, Snapshot) {
    let disk = MemoryDisk::default();
    let RaftStore { mut log, mut state } = RaftStore::<Config, Notes>::open_in_memory(&disk).unwrap();
    append(&mut log, entries()).await.unwrap();
    log.save_committed(Some(id(1, 3))).await.unwrap();
    state.apply_entries(entries()).await.unwrap();
    let built = state.get_snapshot_builder().await.build_snapshot().await.unwrap();
    log.purge(id(0, 0)).await.unwrap();
    // The purge becomes durable with the vote.
    log.save_vote(&Vote::new_committed(1, 7)).await.unwrap();
    (disk, built)
}

fn hex(bytes: &[u8]) -> String {
    HEXLOWER.encode(bytes)
}

fn bytes(hex: &str) -> Vec<u8> {
    HEXLOWER.decode(hex.as_bytes()).unwrap()
}

fn dump(engine: &dyn KvEngine) -> String {
    let mut text = String::new();
    let mut add = |key: &[u8], value: &[u8]| {
        text.push_str(&format!("{} {}\n", hex(key), hex(value)));
        Ok(true)
    };
    engine.scan(&[], &[u8::MAX], &mut add).unwrap();
    text
}

fn load(engine: &dyn KvEngine, text: &str) {
    let mut batch = WriteBatch::default();
    for (key, value) in text.lines().map(|line| line.split_once(' ').unwrap()) {
        batch.put(bytes(key), bytes(value));
    }
    engine.write(batch, Durability::Synced).unwrap();
}

#[tokio::test]
async fn written_bytes_match_the_golden_files() {
    let (disk, snapshot) = written().await;
    assert_eq!(dump(&disk.raft), RAFT);
    let snapshot = snapshot.snapshot.read_at(0, usize::MAX).unwrap();
    assert_eq!(format!("{}\n", hex(&snapshot)), SNAPSHOT);
}

#[tokio::test]
async fn every_format_version_is_readable() {
    let disk = MemoryDisk::default();
    let meta = written().await.1.meta;
    for snapshot in [SNAPSHOT_1, SNAPSHOT] {
        let RaftStore { mut state, .. } = RaftStore::<Config, Notes>::open_in_memory(&disk).unwrap();
        let mut body = state.begin_receiving_snapshot().unwrap();
        body.append(0, &bytes(snapshot.trim_end())).unwrap();
        body.verify().unwrap();
        state.install_snapshot(&meta, body).await.unwrap();
    }
    load(&disk.raft, RAFT);
    let RaftStore { mut log, mut state } = RaftStore::<Config, Notes>::open_in_memory(&disk).unwrap();
    assert_eq!(log.try_get_log_entries(..).await.unwrap(), entries()[1..]);
    assert_eq!(log.read_vote().await.unwrap(), Some(Vote::new_committed(1, 7)));
    assert_eq!(log.read_committed().await.unwrap(), Some(id(1, 3)));
    let (last, membership) = state.applied_state().await.unwrap();
    assert_eq!(last, Some(id(1, 3)));
    assert!(membership.membership().get_node(&7).is_some());
}
