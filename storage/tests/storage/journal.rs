//! Tests the journal beside the engine in memory, with damaged files, and the move of a log between the engines.

use std::assert_matches;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use openraft::RaftLogReader as _;
use openraft::storage::RaftLogStorage as _;
use passquorum_storage::engine::{Durability, JournalEngine, KeyValue, KvEngine, MemoryEngine, WriteBatch};
use passquorum_storage::raft_types::Vote;
use passquorum_storage::store::verify_log;
use passquorum_storage::{EngineKind, RaftStore, StoreError};
use proptest::prelude::*;
use tempfile::TempDir;

use crate::state_machine::{self, append, note};
use crate::torn::copy;

fn lock(directory: &Path) -> Arc<File> {
    Arc::new(File::create(directory.join("LOCK")).unwrap())
}

fn create(directory: &Path) -> JournalEngine {
    JournalEngine::create(&directory.join("log"), lock(directory)).unwrap()
}

fn open(directory: &Path) -> Result<JournalEngine, StoreError> {
    JournalEngine::open(&directory.join("log"), lock(directory))
}

fn pairs(engine: &dyn KvEngine) -> Vec<KeyValue> {
    let mut all = Vec::new();
    let mut take = |key: &[u8], value: &[u8]| {
        all.push((key.to_vec(), value.to_vec()));
        Ok(true)
    };
    engine.scan(&[], &[u8::MAX], &mut take).unwrap();
    all
}

fn segments(directory: &Path) -> Vec<PathBuf> {
    let files = fs::read_dir(directory.join("log")).unwrap().map(|file| file.unwrap().path());
    let mut segments: Vec<_> = files.filter(|path| path.extension().is_some()).collect();
    segments.sort();
    segments
}

fn put(key: impl Into<Vec<u8>>, value: &[u8]) -> WriteBatch {
    let mut batch = WriteBatch::default();
    batch.put(key, value.to_vec());
    batch
}

/// A megabyte under the keys of this number.
fn megabyte(number: u8) -> WriteBatch {
    let mut batch = WriteBatch::default();
    (0..=u8::MAX).for_each(|part| batch.put([b'L', number, part], vec![number ^ part; 4096]));
    batch
}

fn batches() -> impl Strategy<Value = WriteBatch> {
    let key = || prop::collection::vec(0_u8..4, 0..4);
    let changes =
        prop::collection::vec((key(), prop::option::of(prop::collection::vec(any::<u8>(), 0..9))), 0..6);
    let range = (key(), key()).prop_map(|(one, other)| (one.clone().min(other.clone()), one.max(other)));
    (prop::collection::vec(range, 0..2), changes).prop_map(|(ranges, changes)| WriteBatch { ranges, changes })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 48, rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn the_journal_holds_what_the_engine_in_memory_holds(steps in prop::collection::vec((batches(), 0_u8..6), 1..30)) {
        let (directory, model) = (TempDir::new().unwrap(), MemoryEngine::default());
        let mut journal = create(directory.path());
        for (batch, lot) in steps {
            model.write(batch.clone(), Durability::Buffered).unwrap();
            journal.write(batch, Durability::Buffered).unwrap();
            if lot == 0 {
                drop(journal);
                journal = open(directory.path()).unwrap();
            }
            prop_assert_eq!(pairs(&journal), pairs(&model));
            prop_assert_eq!(journal.get(&[lot]).unwrap(), model.get(&[lot]).unwrap());
        }
    }
}

#[test]
fn purged_segments_are_deleted_and_their_vote_stays() {
    let directory = TempDir::new().unwrap();
    let model = MemoryEngine::default();
    let journal = create(directory.path());
    let write = |batch: WriteBatch| {
        model.write(batch.clone(), Durability::Buffered).unwrap();
        journal.write(batch, Durability::Buffered).unwrap();
    };
    write(put(b"V", b"the vote"));
    let mut first = Vec::new();
    for number in 0..30_u8 {
        let mut batch = megabyte(number);
        batch.delete_range(*b"L", [b'L', number.saturating_sub(5)]);
        write(batch);
        assert!(segments(directory.path()).len() <= 3);
        if segments(directory.path())[0].ends_with("0000000001.segment") {
            first = fs::read(&segments(directory.path())[0]).unwrap();
        }
    }
    assert_eq!(pairs(&journal), pairs(&model));
    drop(journal);
    assert_eq!(pairs(&open(directory.path()).unwrap()), pairs(&model));
    fs::write(directory.path().join("log/0000000001.segment"), first).unwrap();
    assert_matches!(
        open(directory.path()),
        Err(StoreError::Corrupt { .. }),
        "an old segment is not mixed in"
    );
}

#[test]
fn a_segment_that_a_crash_left_is_deleted_at_the_next_start() {
    let directory = TempDir::new().unwrap();
    let journal = create(directory.path());
    (0..5).for_each(|number| journal.write(megabyte(number), Durability::Buffered).unwrap());
    let oldest = segments(directory.path()).remove(0);
    let bytes = fs::read(&oldest).unwrap();
    let purge = WriteBatch { ranges: vec![(vec![b'L', 0, 1], vec![b'L', 4])], changes: Vec::new() };
    journal.write(purge, Durability::Buffered).unwrap();
    let expected = pairs(&journal);
    drop(journal);
    assert!(!oldest.exists());
    fs::write(&oldest, bytes).unwrap();
    assert_eq!((pairs(&open(directory.path()).unwrap()), oldest.exists()), (expected, false));
}

#[test]
fn a_journal_without_any_one_of_its_files_or_with_an_empty_segment_is_refused() {
    let directory = TempDir::new().unwrap();
    let journal = create(directory.path());
    (0..9).for_each(|number| journal.write(megabyte(number), Durability::Synced).unwrap());
    drop(journal);
    let files = [segments(directory.path()), vec![directory.path().join("log/mark")]].concat();
    assert_eq!(files.len(), 4);
    for file in files {
        let moved = directory.path().join("aside");
        fs::rename(&file, &moved).unwrap();
        assert_matches!(open(directory.path()), Err(StoreError::Corrupt { .. }), "{}", file.display());
        if file.extension().is_some() {
            fs::write(&file, "").unwrap();
            assert_matches!(open(directory.path()), Err(StoreError::Corrupt { .. }), "{}", file.display());
        }
        fs::rename(&moved, &file).unwrap();
    }
    assert_eq!(pairs(&open(directory.path()).unwrap()).len(), 9 * 256);
}

#[test]
fn every_damaged_or_missing_byte_of_durable_data_is_detected_and_the_file_stays_as_it_is() {
    let directory = TempDir::new().unwrap();
    let journal = create(directory.path());
    (0..4).for_each(|key| journal.write(put([key], b"a value"), Durability::Synced).unwrap());
    drop(journal);
    let file = segments(directory.path()).remove(0);
    let good = fs::read(&file).unwrap();
    for at in 0..=good.iter().rposition(|byte| *byte != 0).unwrap() {
        let mut flipped = good.clone();
        flipped[at] ^= 0x20;
        for bad in [flipped, good[..at].to_vec()] {
            fs::write(&file, &bad).unwrap();
            assert_matches!(open(directory.path()), Err(StoreError::Corrupt { .. }), "byte {at}");
            assert_eq!(fs::read(&file).unwrap(), bad);
        }
    }
}

#[test]
fn a_batch_behind_a_torn_one_does_not_come_back_behind_a_new_one() {
    let directory = TempDir::new().unwrap();
    let journal = create(directory.path());
    journal.write(put(b"a", &[1; 64 << 6]), Durability::Synced).unwrap();
    journal.write(put(b"b", b"torn"), Durability::Buffered).unwrap();
    journal.write(put(b"c", b"late"), Durability::Buffered).unwrap();
    drop(journal);
    let file = segments(directory.path()).remove(0);
    let mut bytes = fs::read(&file).unwrap();
    let torn = bytes.windows(4).position(|bytes| bytes == b"torn").unwrap();
    bytes[torn] = 0;
    fs::write(&file, bytes).unwrap();
    let journal = open(directory.path()).unwrap();
    // A power failure during the next write may leave any of its sectors as they were.
    assert!(!fs::read(&file).unwrap().windows(4).any(|bytes| bytes == b"late"));
    assert_eq!(pairs(&journal).len(), 1);
}

/// After a failed sync the kernel shows bytes that it will never write. No test can make a disk fail so, but it can count the bytes.
#[test]
fn a_start_writes_again_what_no_sync_has_confirmed_and_only_that() {
    let written = || -> usize {
        let counters = fs::read_to_string("/proc/thread-self/io").unwrap();
        counters.lines().find_map(|line| line.strip_prefix("wchar: ")).unwrap().parse().unwrap()
    };
    let directory = TempDir::new().unwrap();
    let journal = create(directory.path());
    journal.write(put(b"a", &[1; 4000]), Durability::Synced).unwrap();
    journal.write(put(b"b", &[2; 2000]), Durability::Buffered).unwrap();
    let expected = pairs(&journal);
    drop(journal);
    let before = written();
    drop(open(directory.path()).unwrap());
    assert_eq!((written() - before) / 1000, 2);
    assert_eq!(pairs(&open(directory.path()).unwrap()), expected);
}

#[test]
fn an_older_record_in_a_reused_block_ends_the_journal() {
    let directory = TempDir::new().unwrap();
    let journal = create(directory.path());
    (1..3).for_each(|vote| journal.write(put(b"V", &[vote]), Durability::Synced).unwrap());
    drop(journal);
    let file = segments(directory.path()).remove(0);
    let mut bytes = fs::read(&file).unwrap();
    let both = bytes.iter().rposition(|byte| *byte != 0).unwrap() + 1;
    bytes.copy_within(..both / 2, both);
    fs::write(&file, bytes).unwrap();
    assert_eq!(pairs(&open(directory.path()).unwrap()), [(b"V".to_vec(), vec![2])]);
}

#[test]
fn after_a_failed_write_the_journal_confirms_nothing() {
    let directory = TempDir::new().unwrap();
    let journal = create(directory.path());
    (0..4).for_each(|number| journal.write(megabyte(number), Durability::Buffered).unwrap());
    let obstacle = directory.path().join("log/0000000002.segment");
    fs::create_dir(&obstacle).unwrap();
    assert_matches!(journal.write(put(b"V", b"1"), Durability::Synced), Err(StoreError::Io { .. }));
    fs::remove_dir(&obstacle).unwrap();
    assert_matches!(journal.write(put(b"V", b"2"), Durability::Synced), Err(StoreError::Stopped(_)));
    assert_matches!(journal.sync(), Err(StoreError::Stopped(_)));
}

#[tokio::test]
async fn the_log_moves_out_of_sled_at_the_new_format_whatever_a_crash_has_left() {
    let directory = TempDir::new().unwrap();
    let before = TempDir::new().unwrap();
    let has = |directory: &Path| ["raft", "log.part", "log"].map(|name| directory.join(name).exists());
    let mut entries: Vec<_> =
        (0..600).map(|index| note(index, "other", "x".repeat(index as usize * 10))).collect();
    entries.extend([note(600, "version", "6"), note(601, "more", "1"), note(602, "version", "7")]);
    let RaftStore { mut log, mut state } = state_machine::open(directory.path()).unwrap();
    log.save_vote(&Vote::new(3, 2)).await.unwrap();
    for some in [&entries[..601], &entries[601..]] {
        append(&mut log, some.to_vec()).await.unwrap();
        state.apply_entries(some.to_vec()).await.unwrap();
        assert_eq!(has(directory.path()), [true, false, false], "the release before reads only sled");
    }
    copy(directory.path(), before.path());
    let later = note(603, "after", "the move");
    append(&mut log, vec![later.clone()]).await.unwrap();
    assert_eq!(has(directory.path()), [false, false, true]);
    drop((log, state));

    copy(&before.path().join("raft"), &directory.path().join("raft"));
    fs::create_dir(before.path().join("log.part")).unwrap();
    fs::write(before.path().join("log.part/0000000001.segment"), "half a copy").unwrap();
    for (crashed, expected) in
        [(before.path(), entries.clone()), (directory.path(), [entries, vec![later]].concat())]
    {
        let RaftStore { mut log, .. } = state_machine::open(crashed).unwrap();
        assert_eq!(log.try_get_log_entries(..).await.unwrap(), expected);
        assert_eq!(
            (log.read_vote().await.unwrap(), has(crashed)),
            (Some(Vote::new(3, 2)), [false, false, true])
        );
    }
}

#[tokio::test]
async fn sled_goes_on_serving_if_the_log_cannot_be_moved() {
    let directory = TempDir::new().unwrap();
    let RaftStore { mut log, mut state } = state_machine::open(directory.path()).unwrap();
    let obstacle = directory.path().join("log.part");
    fs::write(&obstacle, "no folder").unwrap();
    let entries = vec![note(0, "version", "7"), note(1, "after", "the failure")];
    append(&mut log, entries[..1].to_vec()).await.unwrap();
    state.apply_entries(entries[..1].to_vec()).await.unwrap();
    append(&mut log, entries[1..].to_vec()).await.unwrap();
    drop((log, state));
    assert!(!directory.path().join("log").exists());
    fs::remove_file(obstacle).unwrap();
    let RaftStore { mut log, .. } = state_machine::open(directory.path()).unwrap();
    assert_eq!(log.try_get_log_entries(..).await.unwrap(), entries);
    assert!(directory.path().join("log").exists());
}

#[tokio::test]
async fn the_log_moves_to_sled_whatever_a_crash_has_left() {
    let [journal, sled] = [(); 2].map(|()| state_machine::directory_for_any_engine());
    let entries: Vec<_> =
        (0..600).map(|index| note(index, "other", "x".repeat(index as usize * 10))).collect();
    let RaftStore { mut log, .. } = state_machine::open(journal.path()).unwrap();
    log.save_vote(&Vote::new(3, 2)).await.unwrap();
    append(&mut log, entries.clone()).await.unwrap();
    drop(log);
    copy(journal.path(), sled.path());
    drop(state_machine::open_with(sled.path(), EngineKind::Sled).unwrap());

    let old = journal.path().join("log");
    let new = sled.path().join("raft");
    // Before the rename the copy may be torn. After it the old journal may be half removed.
    for (journal_at, torn) in [("log", "raft/db"), ("log.part", "log.part/0000000001.segment")] {
        for engine in state_machine::ENGINES {
            let crashed = state_machine::directory_for_any_engine();
            copy(&old, &crashed.path().join(journal_at));
            copy(&new, &crashed.path().join("raft"));
            fs::write(crashed.path().join(torn), "half a file").unwrap();
            let RaftStore { mut log, .. } = state_machine::open_with(crashed.path(), engine).unwrap();
            assert_eq!(log.try_get_log_entries(..).await.unwrap(), entries);
            assert_eq!(
                (log.read_vote().await.unwrap(), log.engine_probe().kind()),
                (Some(Vote::new(3, 2)), Some(engine))
            );
            let folders = ["raft", "log.part", "log"].map(|name| crashed.path().join(name).exists());
            assert_eq!(folders, [engine == EngineKind::Sled, false, engine == EngineKind::Journal]);
        }
    }
}

#[test]
fn damage_is_found_while_the_journal_is_open() {
    let directory = state_machine::directory_for_any_engine();
    let engine = create(directory.path());
    let mut batch = WriteBatch::default();
    batch.put("key", vec![7; 100]);
    engine.write(batch, Durability::Synced).unwrap();
    for file in ["log/0000000001.segment", "log/mark", "FORMAT"] {
        assert!(verify_log(directory.path()).unwrap() > 100);
        let path = directory.path().join(file);
        let sound = fs::read(&path).unwrap();
        let mut damaged = sound.clone();
        damaged[9] ^= 1;
        fs::write(&path, damaged).unwrap();
        assert_matches!(verify_log(directory.path()), Err(StoreError::Corrupt { .. }), "{file}");
        fs::write(&path, sound).unwrap();
    }
}
