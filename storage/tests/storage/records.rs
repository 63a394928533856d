//! Tests the records that a member stores beside its log.

use openraft::storage::RaftLogStorage;
use passquorum_storage::engine::CrashMode;
use passquorum_storage::raft_types::Vote;
use passquorum_storage::{Durability, LogStore, MemoryDisk, PayloadKind, RaftStore, StoreError};
use std::assert_matches;

use crate::state_machine::{Config, Notes, append, notes};

const NUMBER: PayloadKind = PayloadKind::new(900, 1);

fn log(disk: &MemoryDisk) -> LogStore<Config> {
    RaftStore::<Config, Notes>::open_in_memory(disk).unwrap().log
}

#[tokio::test]
async fn a_record_is_durable_with_the_next_durable_write_or_at_once() {
    let disk = MemoryDisk::default();
    log(&disk).records().write(NUMBER, "lazy", &1_u64, Durability::Buffered).unwrap();
    disk.crash(CrashMode::LoseUnsynced);
    assert_eq!(log(&disk).records().read::<u64>(NUMBER, "lazy").unwrap(), None);

    let mut store = log(&disk);
    store.records().write(NUMBER, "lazy", &2_u64, Durability::Buffered).unwrap();
    store.save_vote(&Vote::new(1, 1)).await.unwrap();
    store.records().write(NUMBER, "now", &3_u64, Durability::Synced).unwrap();
    drop(store);
    disk.crash(CrashMode::LoseUnsynced);
    let records = log(&disk).records();
    assert_eq!(records.read(NUMBER, "lazy").unwrap(), Some(2_u64));
    assert_eq!(records.read(NUMBER, "now").unwrap(), Some(3_u64));
}

#[tokio::test]
async fn an_unfinished_file_of_a_start_on_a_full_disk_is_ignored() {
    let directory = tempfile::TempDir::new().unwrap();
    let open = || crate::state_machine::open(directory.path());
    let mut store = open().unwrap();
    append(&mut store.log, notes(0..3)).await.unwrap();
    drop(store);
    std::fs::write(directory.path().join("raft/snap.7FFFFFFFFFFFFFFF.generating"), "").unwrap();
    assert_eq!(open().unwrap().log.last_log_id(), Some(crate::state_machine::id(1, 2)));
}

#[tokio::test]
async fn records_are_separate_from_the_log_and_a_damaged_one_is_detected() {
    let disk = MemoryDisk::default();
    let mut store = log(&disk);
    store.records().write(NUMBER, "beside", &1_u64, Durability::Buffered).unwrap();
    append(&mut store, notes(0..3)).await.unwrap();
    store.truncate_after(Some(crate::state_machine::id(1, 0))).await.unwrap();
    assert_eq!(store.records().read(NUMBER, "beside").unwrap(), Some(1_u64));
    drop(store);
    assert!(disk.raft.flip_bit(b"Nbeside", 100));
    let refused = log(&disk).records().read::<u64>(NUMBER, "beside").unwrap_err();
    assert_matches!(refused, StoreError::Corrupt { component: "record", .. }, "{refused}");
}
