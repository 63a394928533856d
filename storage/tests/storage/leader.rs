//! Tests a leader that writes its log and replicates it at the same time: which entries it may lose, and that no other
//! data depends on them.

use std::sync::Arc;
use std::time::Duration;

use openraft::RaftLogReader;
use openraft::storage::{IOFlushed, RaftLogStorage};
use passquorum_storage::engine::{CrashMode, WriteFault};
use passquorum_storage::raft_types::Vote;
use passquorum_storage::{LogStore, MemoryDisk, RaftStore};
use tokio::time::timeout;

use crate::state_machine::{Config, Notes, append, id, notes, open};

const NODE: u64 = 1;
const LATENCY: Duration = Duration::from_secs(30);
/// Less than the latency of the disk, on the paused clock.
const SOON: Duration = Duration::from_secs(10);

/// Node 1 as the leader of term 1 with five durable entries. From now on each sync takes [`LATENCY`].
async fn leader(disk: &MemoryDisk) -> RaftStore<Config, Notes> {
    let mut store = RaftStore::open_in_memory(disk).unwrap();
    store.log.save_vote(&Vote::new_committed(1, NODE)).await.unwrap();
    append(&mut store.log, notes(0..5)).await.unwrap();
    disk.raft.set_latency(LATENCY);
    store
}

#[tokio::test(start_paused = true)]
async fn entries_are_readable_but_not_applied_before_they_are_durable() {
    let disk = MemoryDisk::default();
    let RaftStore { mut log, mut state } = leader(&disk).await;
    let mut durable = log.watch_durability();
    timeout(SOON, log.append(notes(5..8), IOFlushed::noop()))
        .await
        .expect("the append does not wait for the disk")
        .unwrap();
    assert_eq!(log.try_get_log_entries(5..8).await.unwrap(), notes(5..8));
    assert_eq!(durable.last_durable(), Some(id(1, 4)));

    state.apply_entries(notes(0..5)).await.unwrap();
    assert!(timeout(SOON, state.apply_entries(notes(5..8))).await.is_err(), "the state waits for the disk");
    assert_eq!(state.last_applied(), Some(id(1, 4)));

    timeout(LATENCY, durable.wait_for(id(1, 7))).await.expect("the disk is done by then").unwrap();
    timeout(SOON, state.apply_entries(notes(5..8))).await.expect("the entries are durable").unwrap();
    assert_eq!(state.last_applied(), Some(id(1, 7)));
}

#[tokio::test(start_paused = true)]
async fn an_append_is_reported_only_once_it_is_durable() {
    let RaftStore { mut log, .. } = leader(&MemoryDisk::default()).await;
    assert!(timeout(SOON, append(&mut log, notes(5..6))).await.is_err());
}

#[tokio::test(start_paused = true)]
async fn a_vote_for_another_leader_is_durable_only_after_the_whole_log() {
    let disk = MemoryDisk::default();
    {
        let RaftStore { mut log, .. } = leader(&disk).await;
        log.append(notes(5..8), IOFlushed::noop()).await.unwrap();
        log.save_vote(&Vote::new(2, 7)).await.unwrap();
    }
    disk.crash(CrashMode::LoseUnsynced);
    let log = RaftStore::<Config, Notes>::open_in_memory(&disk).unwrap().log;
    assert_eq!(log.last_log_id(), Some(id(1, 7)));
}

#[tokio::test(start_paused = true)]
async fn the_commit_position_never_exceeds_the_entries_on_disk() {
    let disk = MemoryDisk::default();
    {
        let RaftStore { mut log, .. } = leader(&disk).await;
        log.append(notes(5..6), IOFlushed::noop()).await.unwrap();
        tokio::task::yield_now().await;
        log.append(notes(6..8), IOFlushed::noop()).await.unwrap();
        log.save_committed(Some(id(1, 7))).await.unwrap();
        log.append(notes(8..9), IOFlushed::noop()).await.unwrap();
        log.watch_durability().wait_for(id(1, 5)).await.unwrap();
        assert_eq!(
            log.watch_durability().last_durable(),
            Some(id(1, 5)),
            "otherwise this test proves nothing"
        );
    }
    disk.crash(CrashMode::LoseUnsynced);
    let mut log = RaftStore::<Config, Notes>::open_in_memory(&disk).unwrap().log;
    assert!(log.read_committed().await.unwrap() <= log.last_log_id());
}

#[tokio::test(start_paused = true)]
async fn the_commit_position_is_limited_to_the_entries_on_disk_and_follows_them() {
    let disk = MemoryDisk::default();
    let RaftStore { mut log, .. } = leader(&disk).await;
    // The commit position is set before the entries are written, and is beyond the first batch.
    log.append(notes(5..6), IOFlushed::noop()).await.unwrap();
    log.save_committed(Some(id(1, 9))).await.unwrap();
    log.watch_durability().wait_for(id(1, 5)).await.unwrap();
    let stored = |disk: &MemoryDisk| RaftStore::<Config, Notes>::open_in_memory(disk).unwrap().log;
    assert_eq!(stored(&disk).read_committed().await.unwrap(), Some(id(1, 5)));
    log.append(notes(6..10), IOFlushed::noop()).await.unwrap();
    log.watch_durability().wait_for(id(1, 9)).await.unwrap();
    assert_eq!(stored(&disk).read_committed().await.unwrap(), Some(id(1, 9)));
}

#[tokio::test(start_paused = true)]
async fn when_a_leaders_disk_fails_the_waiting_calls_end_with_an_error() {
    let disk = MemoryDisk::default();
    let RaftStore { mut log, mut state } = leader(&disk).await;
    state.apply_entries(notes(0..5)).await.unwrap();
    log.append(notes(5..6), IOFlushed::noop()).await.unwrap();
    tokio::task::yield_now().await;
    disk.raft.refuse_writes(Some(WriteFault::IoError));
    assert!(state.apply_entries(notes(5..6)).await.is_err());
    assert_eq!(state.last_applied(), Some(id(1, 4)));
    assert!(append(&mut log, notes(6..7)).await.is_err());
}

/// A leader that stops still replicates for a moment, and followers apply what it reports as durable.
#[tokio::test]
async fn entries_that_the_disk_refused_do_not_count_as_durable_when_the_log_is_closed() {
    let disk = MemoryDisk::default();
    let mut log = LogStore::<Config>::open_threaded(Arc::new(disk.raft.clone())).unwrap();
    log.save_vote(&Vote::new_committed(1, NODE)).await.unwrap();
    let mut durable = log.watch_durability();
    log.append(notes(0..5), IOFlushed::noop()).await.unwrap();
    durable.wait_for(id(1, 4)).await.unwrap();
    disk.raft.refuse_writes(Some(WriteFault::IoError));
    log.append(notes(5..8), IOFlushed::noop()).await.unwrap();
    drop(log);
    assert_eq!(durable.last_durable(), Some(id(1, 4)));
}

#[tokio::test]
async fn on_disk_too_a_leaders_proposals_become_durable_and_are_applied() {
    let directory = tempfile::tempdir().unwrap();
    {
        let RaftStore { mut log, mut state } = open(directory.path()).unwrap();
        log.save_vote(&Vote::new_committed(1, NODE)).await.unwrap();
        for index in 0..50 {
            log.append(notes(index..index + 1), IOFlushed::noop()).await.unwrap();
        }
        state.apply_entries(notes(0..30)).await.unwrap();
        assert!(log.watch_durability().last_durable() >= Some(id(1, 29)));
        log.watch_durability().wait_for(id(1, 49)).await.unwrap();
        assert_eq!(log.watch_durability().last_durable(), Some(id(1, 49)));
        log.truncate_after(Some(id(1, 29))).await.unwrap();
        assert_eq!(log.watch_durability().last_durable(), Some(id(1, 29)));
        assert_eq!(log.watch_durability().last_appended(), Some(id(1, 29)));
    }
    let RaftStore { mut log, .. } = open(directory.path()).unwrap();
    assert_eq!(log.read_vote().await.unwrap(), Some(Vote::new_committed(1, NODE)));
}
