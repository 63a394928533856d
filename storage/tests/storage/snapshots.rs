//! Tests how snapshots are built, transferred and installed, and how damaged and interrupted ones are handled.

use openraft::RaftSnapshotBuilder;
use openraft::storage::{RaftLogStorage, RaftStateMachine};
use passquorum_storage::engine::CrashMode;
use passquorum_storage::snapshot::Snapshot;
use passquorum_storage::{CellsDigest, MemoryDisk, RaftStore, SnapshotBody, StateStore, StoreError};
use sha2::{Digest, Sha256};
use std::assert_matches;
use tempfile::TempDir;

use crate::state_machine::{Config, Notes, append, id, note, notes, open};

type State = StateStore<Config, Notes>;

async fn build(state: &mut State) -> Snapshot {
    state.get_snapshot_builder().await.build_snapshot().await.unwrap()
}

/// Sends a snapshot in pieces, as a network does.
async fn transfer(from: &SnapshotBody, to: &mut State) -> SnapshotBody {
    let mut received = to.begin_receiving_snapshot().unwrap();
    while received.len() < from.len() {
        let chunk = from.read_at(received.len(), 1000).unwrap();
        received.append(received.len(), &chunk).unwrap();
    }
    received
}

fn files(directory: &TempDir) -> Vec<String> {
    let entries = std::fs::read_dir(directory.path().join("snapshots")).unwrap();
    let mut names: Vec<_> = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
    names.sort();
    names
}

fn contents(state: &State) -> Notes {
    state.subscribe().borrow().machine.clone()
}

#[tokio::test]
async fn a_snapshot_travels_between_disks_and_memory_unchanged() {
    let directories = [TempDir::new().unwrap(), TempDir::new().unwrap()];
    let RaftStore { state: mut first, .. } = open(directories[0].path()).unwrap();
    let RaftStore { state: mut second, .. } = open(directories[1].path()).unwrap();
    let RaftStore { state: mut third, .. } = RaftStore::open_in_memory(&MemoryDisk::default()).unwrap();
    first.apply_entries(notes(0..30)).await.unwrap();
    first.apply_entries(vec![note(30, "large", vec![5; 700_000])]).await.unwrap();
    second.apply_entries(vec![note(0, "other", "to be replaced")]).await.unwrap();
    let built = build(&mut first).await;

    let body = transfer(&built.snapshot, &mut second).await;
    body.verify().unwrap();
    second.install_snapshot(&built.meta, body).await.unwrap();
    let passed_on = second.get_current_snapshot().await.unwrap().unwrap();
    let body = transfer(&passed_on.snapshot, &mut third).await;
    third.install_snapshot(&passed_on.meta, body).await.unwrap();

    for state in [&mut second, &mut third] {
        assert_eq!(state.applied_state().await.unwrap().0, Some(id(1, 30)));
        assert_eq!(contents(state), contents(&first));
    }
    assert_eq!(files(&directories[1]).len(), 1, "only the newest is kept");
    drop(second);
    let RaftStore { state: second, .. } = open(directories[1].path()).unwrap();
    assert_eq!(contents(&second), contents(&first));
}

#[tokio::test]
async fn equal_states_have_equal_snapshots() {
    let mut bodies = Vec::new();
    for batch in [1, 7] {
        let RaftStore { mut state, .. } = RaftStore::open_in_memory(&MemoryDisk::default()).unwrap();
        for part in notes(0..50).chunks(batch) {
            state.apply_entries(part.to_vec()).await.unwrap();
        }
        bodies.push(build(&mut state).await.snapshot.read_at(0, usize::MAX).unwrap());
    }
    assert_eq!(bodies[0], bodies[1]);
}

#[tokio::test]
async fn only_the_newest_snapshot_is_kept_and_unfinished_ones_are_removed() {
    let directory = TempDir::new().unwrap();
    {
        let RaftStore { mut log, mut state } = open(directory.path()).unwrap();
        append(&mut log, notes(0..9)).await.unwrap();
        state.apply_entries(notes(0..5)).await.unwrap();
        let mut earlier = state.get_snapshot_builder().await;
        state.apply_entries(notes(5..9)).await.unwrap();
        let newest = build(&mut state).await.meta;
        let late = earlier.build_snapshot().await.unwrap();
        assert_eq!(late.meta, newest, "a snapshot that is finished late never replaces a newer one");
    }
    let kept = files(&directory);
    assert_eq!(kept.len(), 1);
    std::fs::write(directory.path().join("snapshots/3.part"), "half").unwrap();
    drop(open(directory.path()).unwrap());
    assert_eq!(files(&directory), kept);
}

#[tokio::test]
async fn a_damaged_snapshot_replaces_nothing() {
    let RaftStore { state: mut from, .. } = RaftStore::open_in_memory(&MemoryDisk::default()).unwrap();
    from.apply_entries(notes(0..20)).await.unwrap();
    let built = build(&mut from).await;
    let good = built.snapshot.read_at(0, usize::MAX).unwrap();
    let RaftStore { state: mut to, .. } = RaftStore::open_in_memory(&MemoryDisk::default()).unwrap();
    to.apply_entries(notes(0..3)).await.unwrap();
    let before = contents(&to);

    for bit in (0..good.len() * 8).step_by(37) {
        let mut bad = good.clone();
        bad[bit / 8] ^= 1 << (bit % 8);
        let mut body = to.begin_receiving_snapshot().unwrap();
        body.append(0, &bad).unwrap();
        assert!(body.verify().is_err(), "bit {bit}");
        assert!(to.install_snapshot(&built.meta, body).await.is_err(), "bit {bit}");
    }
    for length in [0, 3, good.len() / 2, good.len() - 1] {
        let mut body = to.begin_receiving_snapshot().unwrap();
        body.append(0, &good[..length]).unwrap();
        assert_matches!(body.verify(), Err(StoreError::Corrupt { .. }), "{length} bytes");
    }
    let mut longer = to.begin_receiving_snapshot().unwrap();
    longer.append(0, &good).unwrap();
    longer.append(good.len() as u64, b"x").unwrap();
    assert!(longer.verify().is_err());
    assert_eq!(contents(&to), before);
    assert!(to.get_current_snapshot().await.unwrap().is_none());
}

#[tokio::test]
async fn a_snapshot_that_is_not_the_announced_one_is_refused() {
    let RaftStore { mut state, .. } =
        RaftStore::<Config, Notes>::open_in_memory(&MemoryDisk::default()).unwrap();
    state.apply_entries(notes(0..4)).await.unwrap();
    let Snapshot { mut meta, snapshot } = build(&mut state).await;
    meta.last_log_id = Some(id(1, 9));
    assert!(state.install_snapshot(&meta, snapshot).await.is_err());
}

#[tokio::test]
async fn pieces_must_arrive_in_order() {
    let RaftStore { state, .. } = RaftStore::<Config, Notes>::open_in_memory(&MemoryDisk::default()).unwrap();
    let mut body = state.begin_receiving_snapshot().unwrap();
    body.append(0, b"abc").unwrap();
    assert_matches!(body.append(0, b"abc"), Err(StoreError::Refused(_)));
    assert_matches!(body.append(4, b"e"), Err(StoreError::Refused(_)));
    assert_eq!(
        (body.len(), body.read_at(1, 9).unwrap(), body.read_at(9, 9).unwrap()),
        (3, b"bc".to_vec(), vec![])
    );
}

#[tokio::test]
async fn an_installed_snapshot_survives_a_crash() {
    let RaftStore { state: mut from, .. } = RaftStore::open_in_memory(&MemoryDisk::default()).unwrap();
    from.apply_entries(notes(0..40)).await.unwrap();
    let built = build(&mut from).await;
    for crash in [CrashMode::LoseUnsynced, CrashMode::KeepUnsynced] {
        let disk = MemoryDisk::default();
        {
            let RaftStore { mut state, .. } = RaftStore::<Config, Notes>::open_in_memory(&disk).unwrap();
            state.apply_entries(notes(0..3)).await.unwrap();
            let body = transfer(&built.snapshot, &mut state).await;
            state.install_snapshot(&built.meta, body).await.unwrap();
        }
        disk.crash(crash);
        let RaftStore { mut state, .. } = RaftStore::<Config, Notes>::open_in_memory(&disk).unwrap();
        assert_eq!(state.applied_state().await.unwrap().0, Some(id(1, 39)));
        assert_eq!(contents(&state), contents(&from));
    }
}

#[tokio::test]
async fn a_purged_log_never_needs_state_that_a_crash_has_lost() {
    let disk = MemoryDisk::default();
    let expected = {
        let RaftStore { mut log, mut state } = RaftStore::<Config, Notes>::open_in_memory(&disk).unwrap();
        append(&mut log, notes(0..30)).await.unwrap();
        state.apply_entries(notes(0..30)).await.unwrap();
        build(&mut state).await;
        log.purge(id(1, 29)).await.unwrap();
        append(&mut log, notes(30..31)).await.unwrap();
        contents(&state)
    };
    disk.crash(CrashMode::LoseUnsynced);
    let RaftStore { mut log, state } = RaftStore::<Config, Notes>::open_in_memory(&disk).unwrap();
    assert_eq!(contents(&state), expected);
    assert_eq!(log.get_log_state().await.unwrap().last_purged_log_id, Some(id(1, 29)));
}

#[tokio::test]
async fn a_crash_between_a_snapshot_and_its_purge_leaves_a_usable_log() {
    let RaftStore { state: mut from, .. } = RaftStore::open_in_memory(&MemoryDisk::default()).unwrap();
    from.apply_entries(notes(0..40)).await.unwrap();
    let built = build(&mut from).await;
    for installed in [false, true] {
        let disk = MemoryDisk::default();
        // This entry has a later term than the snapshot's last one, and was never committed.
        let mut stale = note(2, "stale", "text");
        stale.log_id = id(5, 2);
        {
            let RaftStore { mut log, mut state } = RaftStore::<Config, Notes>::open_in_memory(&disk).unwrap();
            append(&mut log, notes(0..2)).await.unwrap();
            append(&mut log, vec![stale.clone()]).await.unwrap();

            if installed {
                let body = transfer(&built.snapshot, &mut state).await;
                state.install_snapshot(&built.meta, body).await.unwrap();
            }
        }
        disk.crash(CrashMode::KeepUnsynced);
        let RaftStore { mut log, state } = RaftStore::<Config, Notes>::open_in_memory(&disk).unwrap();
        assert_eq!(state.last_applied(), installed.then_some(id(1, 39)));
        let last = if installed { id(1, 39) } else { stale.log_id };
        assert_eq!(log.last_log_id(), Some(last));
        append(&mut log, notes(last.index + 1..last.index + 3)).await.unwrap();
        drop((log, state));
        let RaftStore { log, .. } = RaftStore::<Config, Notes>::open_in_memory(&disk).unwrap();
        assert_eq!(log.last_log_id(), Some(id(1, last.index + 2)));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn there_is_always_a_newest_snapshot_while_others_replace_it() {
    let directory = TempDir::new().unwrap();
    let RaftStore { mut state, .. } = open(directory.path()).unwrap();
    state.apply_entries(notes(0..1)).await.unwrap();
    build(&mut state).await;
    let mut builders = Vec::new();
    for index in 1..60 {
        state.apply_entries(notes(index..index + 1)).await.unwrap();
        builders.push(state.get_snapshot_builder().await);
    }
    let building = tokio::spawn(async move {
        for mut builder in builders {
            builder.build_snapshot().await.unwrap();
        }
    });
    while !building.is_finished() {
        assert!(state.get_current_snapshot().await.unwrap().is_some());
    }
    building.await.unwrap();
}

#[tokio::test]
async fn a_snapshot_that_was_damaged_on_disk_is_detected_at_opening() {
    let disk = MemoryDisk::default();
    {
        let RaftStore { mut state, .. } = RaftStore::<Config, Notes>::open_in_memory(&disk).unwrap();
        state.apply_entries(notes(0..3)).await.unwrap();
        build(&mut state).await;
    }
    assert!(disk.snapshots.flip_bit(900));
    let refused = RaftStore::<Config, Notes>::open_in_memory(&disk).err().unwrap();
    assert_matches!(refused, StoreError::Corrupt { component: "snapshot", .. }, "{refused}");
}

#[tokio::test]
async fn a_snapshot_with_another_digest_than_its_writers_is_refused() {
    let RaftStore { mut state, .. } =
        RaftStore::<Config, Notes>::open_in_memory(&MemoryDisk::default()).unwrap();
    state.apply_entries(notes(0..9)).await.unwrap();
    let Snapshot { meta, snapshot } = build(&mut state).await;
    let mut bytes = snapshot.read_at(0, usize::MAX).unwrap();
    let checksum = bytes.len() - 32;
    bytes[checksum - 1] ^= 1;
    let right = Sha256::digest(&bytes[..checksum]);
    bytes[checksum..].copy_from_slice(&right);
    let mut body = state.begin_receiving_snapshot().unwrap();
    body.append(0, &bytes).unwrap();
    body.verify().unwrap();
    let refused = state.install_snapshot(&meta, body).await.unwrap_err();
    assert!(refused.to_string().contains("its writer had"), "{refused}");
}

/// Builds a snapshot with these cells and the header of `empty`.
fn with_cells(empty: &SnapshotBody, cells: &[(&[u8], &[u8])]) -> Vec<u8> {
    let all = empty.read_at(0, usize::MAX).unwrap();
    let header = u32::from_be_bytes([all[0], all[1], all[2], all[3]]) as usize;
    let mut bytes = all[..4 + header].to_vec();
    let length = |part: &[u8]| u32::try_from(part.len()).unwrap().to_be_bytes();
    for (key, value) in cells {
        bytes.extend_from_slice(&[length(key).as_slice(), &length(value), key, value].concat());
    }
    bytes.extend_from_slice(&u32::MAX.to_be_bytes());
    bytes.extend_from_slice(&(cells.len() as u64).to_be_bytes());
    let cells = cells.iter().map(|(key, value)| (key.to_vec(), value.to_vec()));
    bytes.extend_from_slice(&CellsDigest::from_cells(cells).to_bytes());
    let digest = Sha256::digest(&bytes);
    bytes.extend_from_slice(&digest);
    bytes
}

#[tokio::test]
async fn duplicate_cells_and_cells_out_of_order_are_refused() {
    let RaftStore { mut state, .. } = RaftStore::open_in_memory(&MemoryDisk::default()).unwrap();
    let empty = build(&mut state).await;
    let a = (&b"a"[..], &b"1"[..]);
    let b = (&b"b"[..], &b"2"[..]);
    for (cells, right) in [([a, b], true), ([a, a], false), ([b, a], false)] {
        let mut body = state.begin_receiving_snapshot().unwrap();
        body.append(0, &with_cells(&empty.snapshot, &cells)).unwrap();
        assert_eq!(body.verify().is_ok(), right);
        assert_eq!(state.install_snapshot(&empty.meta, body).await.is_ok(), right);
    }
}

#[tokio::test]
async fn a_damaged_or_deleted_snapshot_is_replaced_at_the_same_entry() {
    let directory = TempDir::new().unwrap();
    let RaftStore { mut state, .. } = open(directory.path()).unwrap();
    state.apply_entries(notes(0..9)).await.unwrap();
    let meta = build(&mut state).await.meta;
    let path = directory.path().join("snapshots").join(&files(&directory)[0]);
    let sound = std::fs::read(&path).unwrap();
    for length in [None, Some(2), Some(sound.len() - 1)] {
        std::fs::remove_file(&path).unwrap();
        if let Some(length) = length {
            std::fs::write(&path, &sound[..length]).unwrap();
            assert!(passquorum_storage::snapshot::verify_snapshots(directory.path()).is_err());
        }
        assert!(state.get_current_snapshot().await.unwrap().unwrap().snapshot.verify().is_err());
        assert_eq!(build(&mut state).await.meta, meta);
        assert_eq!(std::fs::read(&path).unwrap(), sound);
    }
}
