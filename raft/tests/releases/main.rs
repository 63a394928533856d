//! Tests that this release reads the data of each release, and writes the same bytes at that one's feature level. So a
//! node that goes back to the old program can read what the new one wrote.
//!
//! This test wrote the files itself, on the commit of each release; see `tests/golden/README.md`.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests, where a panic is a failed test")]

mod commands;
mod daily_tasks;
mod eighth;
mod eleventh;
mod mail_codes;
mod mails;
mod ninth;
mod refused;
mod seventh;
mod tenth;
mod webhooks;

use data_encoding::HEXLOWER;
use openraft::storage::{RaftLogStorageExt as _, RaftStateMachine as _};
use openraft::{RaftLogReader as _, RaftSnapshotBuilder as _};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::command::Command;
use passquorum_domain::state::outcome::{CommandOutcome, Rejection};
use passquorum_raft::MemberStore;
use passquorum_raft::types::{CommandBatch, NodeInfo};
use passquorum_storage::MemoryDisk;
use passquorum_storage::engine::{Durability, KvEngine, WriteBatch as Writes};
use passquorum_storage::raft_types::{Entry, EntryPayload, LogId, Membership, SnapshotMeta, log_id};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::PathBuf;
use std::sync::Arc;

fn golden(level: u32, name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(format!("tests/releases/golden/{name}-{level}.txt"))
}

fn hex(bytes: &[u8]) -> String {
    HEXLOWER.encode(bytes)
}

fn bytes(hex: &str) -> Vec<u8> {
    HEXLOWER.decode(hex.as_bytes()).unwrap()
}

fn id(index: u64) -> LogId {
    log_id(1, 1, index)
}

/// A membership, a blank entry, and one entry for every few commands.
fn entries(commands: &[Command]) -> Vec<Entry<CommandBatch>> {
    let member = (1, NodeInfo { cluster_address: "host:1".into() });
    let membership = Membership::new(vec![BTreeSet::from([1])], BTreeMap::from([member])).unwrap();
    let mut payloads = vec![EntryPayload::Membership(membership), EntryPayload::Blank];
    payloads.extend(commands.chunks(5).map(|some| EntryPayload::Normal(CommandBatch(some.to_vec()))));
    (0..).zip(payloads).map(|(index, payload)| Entry { log_id: id(index), payload }).collect()
}

struct Written {
    log: String,
    snapshot: String,
    meta: SnapshotMeta,
    outcomes: Vec<CommandOutcome>,
}

/// What this program writes for the commands.
async fn written(commands: &[Command]) -> Written {
    let disk = MemoryDisk::default();
    let MemberStore { mut log, mut state } = MemberStore::open_in_memory(&disk).unwrap();
    log.blocking_append(entries(commands)).await.unwrap();
    let outcomes = state
        .apply_entries(entries(commands))
        .await
        .unwrap()
        .into_iter()
        .flat_map(|answer| answer.0)
        .collect();
    let built = state.get_snapshot_builder().await.build_snapshot().await.unwrap();
    let mut text = String::new();
    let mut add = |key: &[u8], value: &[u8]| {
        writeln!(text, "{} {}", hex(key), hex(value)).unwrap();
        Ok(true)
    };
    disk.raft.scan(&[], &[u8::MAX], &mut add).unwrap();
    let snapshot = hex(&built.snapshot.read_at(0, usize::MAX).unwrap()) + "\n";
    Written { log: text, snapshot, meta: built.meta, outcomes }
}

/// Compares what this program writes with the files of a level, and returns the outcomes of the commands.
async fn write_as_released(level: u32, commands: &[Command]) -> Vec<CommandOutcome> {
    let Written { log, snapshot, outcomes, .. } = written(commands).await;
    for (name, text) in [("log", log), ("snapshot", snapshot)] {
        let path = golden(level, name);
        if std::env::var_os("PASSQUORUM_RELEASE").is_some() && !path.exists() {
            std::fs::write(&path, &text).unwrap();
        }
        assert!(std::fs::read_to_string(path).unwrap() == text, "the {name} of level {level} differs");
    }
    outcomes
}

/// Reads the log and the snapshot of a level. Both must give the same state, which this returns.
async fn read_released(level: u32, commands: &[Command]) -> Arc<RealmState> {
    let disk = MemoryDisk::default();
    let mut writes = Writes::default();
    let text = std::fs::read_to_string(golden(level, "log")).unwrap();
    for (key, value) in text.lines().map(|line| line.split_once(' ').unwrap()) {
        writes.put(bytes(key), bytes(value));
    }
    disk.raft.write(writes, Durability::Synced).unwrap();
    let MemberStore { mut log, mut state } = MemberStore::open_in_memory(&disk).unwrap();
    let read = log.try_get_log_entries(..).await.unwrap();
    assert_eq!(read, entries(commands));
    state.apply_entries(read).await.unwrap();
    let replayed = state.subscribe().borrow().machine.state();
    assert_eq!(replayed.level().number(), level);

    let MemberStore { mut state, .. } = MemberStore::open_in_memory(&MemoryDisk::default()).unwrap();
    let mut body = state.begin_receiving_snapshot().unwrap();
    let snapshot = std::fs::read_to_string(golden(level, "snapshot")).unwrap();
    body.append(0, &bytes(snapshot.trim_end())).unwrap();
    body.verify().unwrap();
    state.install_snapshot(&written(commands).await.meta, body).await.unwrap();
    assert_eq!(state.subscribe().borrow().machine.state(), replayed);
    replayed
}

#[tokio::test]
async fn at_the_level_of_the_first_release_this_one_writes_the_same_bytes() {
    let outcomes = write_as_released(6, &commands::all()).await;
    let done = outcomes.iter().filter(|outcome| outcome.is_ok()).count();
    let refused = outcomes.len() - done;
    assert!(done > 150 && refused > 30, "the commands meet one another: {done} done, {refused} refused");
    let sentences: BTreeSet<String> = outcomes
        .iter()
        .filter_map(|outcome| match outcome {
            Err(Rejection::InvalidConfig(problems)) => Some(problems),
            _ => None,
        })
        .flatten()
        .map(|problem| problem.message.clone())
        .collect();
    assert!(sentences.len() >= 100, "{} sentences: {sentences:#?}", sentences.len());
}

#[tokio::test]
async fn the_log_and_the_snapshot_of_the_first_release_are_read() {
    read_released(6, &commands::all()).await;
}

/// The commands of each level after the first release, with whether the realm accepts them.
fn later_levels() -> [(u32, Vec<(Command, bool)>); 5] {
    [(7, seventh::all()), (8, eighth::all()), (9, ninth::all()), (10, tenth::all()), (11, eleventh::all())]
}

#[tokio::test]
async fn at_each_later_level_this_release_writes_the_same_bytes() {
    for (level, steps) in later_levels() {
        let commands: Vec<_> = steps.iter().map(|(command, _)| command.clone()).collect();
        let all = steps.iter().zip(write_as_released(level, &commands).await);
        let wrong: Vec<_> = all.filter(|((_, accepted), outcome)| outcome.is_ok() != *accepted).collect();
        assert!(wrong.is_empty(), "level {level}: {wrong:?}");
    }
}

#[tokio::test]
async fn the_log_and_the_snapshot_of_each_later_level_are_read() {
    for (level, steps) in later_levels() {
        let commands: Vec<_> = steps.into_iter().map(|(command, _)| command).collect();
        read_released(level, &commands).await;
    }
}
