//! Tests a power failure during a flush. Of the data that the database has written since its last sync, any sectors may
//! have reached the disk, in any order. After that, the engine's guarantees must still hold: all synced batches are
//! stored, and of the others only whole ones, none without the earlier ones.
//!
//! The simulation's disk gives exactly these guarantees. This test justifies that.

use std::fs::File;
use std::path::Path;
use std::sync::Arc;

use passquorum_storage::engine::{
    CrashMode, Durability, JournalEngine, KvEngine, MemoryEngine, SledEngine, WriteBatch,
};
use proptest::prelude::*;
use tempfile::TempDir;

/// The size of the unit that a disk writes atomically.
const SECTOR: usize = 512;

fn open(directory: &Path, is_sled: bool) -> Box<dyn KvEngine> {
    let path = directory.join("engine");
    let lock = Arc::new(File::create(directory.join("LOCK")).unwrap());
    match (is_sled, path.exists()) {
        (true, _) => Box::new(SledEngine::open(&path, lock).unwrap()),
        (false, true) => Box::new(JournalEngine::open(&path, lock).unwrap()),
        (false, false) => Box::new(JournalEngine::create(&path, lock).unwrap()),
    }
}

/// A batch with two keys that are far apart.
fn batch(number: usize, size: usize) -> WriteBatch {
    let mut batch = WriteBatch::default();
    for tag in *b"az" {
        batch.put([&[tag], number.to_be_bytes().as_slice()].concat(), vec![number as u8 + 1; size]);
    }
    batch
}

/// Checks that the stored batches are complete and are the oldest ones. Returns their number.
fn kept(engine: &dyn KvEngine, sizes: &[usize]) -> usize {
    let has = |tag: u8, number: usize| {
        let value = engine.get(&[&[tag], number.to_be_bytes().as_slice()].concat()).unwrap();
        assert!(value.as_ref().is_none_or(|value| *value == vec![number as u8 + 1; sizes[number]]));
        value.is_some()
    };
    let there: Vec<bool> = (0..sizes.len())
        .map(|number| {
            assert_eq!(has(b'a', number), has(b'z', number), "only half of batch {number} is stored");
            has(b'a', number)
        })
        .collect();
    let kept = there.iter().filter(|there| **there).count();
    assert!(there[..kept].iter().all(|there| *there), "a batch is stored without an earlier one: {there:?}");
    kept
}

/// Copies the present files of a database.
pub(crate) fn copy(from: &Path, to: &Path) {
    std::fs::create_dir_all(to).unwrap();
    for file in std::fs::read_dir(from).unwrap() {
        let file = file.unwrap();
        let target = to.join(file.file_name());
        if file.file_type().unwrap().is_dir() {
            copy(&file.path(), &target);
        } else {
            std::fs::copy(file.path(), target).unwrap();
        }
    }
}

/// Whether each sector reached the disk: half of them did, or all but a few.
fn reached() -> impl Strategy<Value = Vec<bool>> {
    let weighted_flags = |share| prop::collection::vec(prop::bool::weighted(share), 1..400);
    prop_oneof![weighted_flags(0.5), weighted_flags(0.95), weighted_flags(0.99)]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 96, ..ProptestConfig::default() })]

    #[test]
    fn a_power_failure_during_a_flush_leaves_whole_batches_and_the_oldest_ones(
        is_sled: bool,
        filler in 0_usize..160,
        synced in prop::collection::vec(1_usize..4000, 0..12),
        unsynced in prop::collection::vec(1_usize..4000, 1..12),
        reached in reached(),
    ) {
        let sizes: Vec<usize> = synced.iter().chain(&unsynced).copied().collect();
        let (live, torn) = (TempDir::new().unwrap(), TempDir::new().unwrap());
        let engine = open(live.path(), is_sled);
        // This data moves the damaged part to any place in the pieces by which the file grows.
        let mut fill = WriteBatch::default();
        (0..filler).for_each(|key| fill.put([b"f", key.to_be_bytes().as_slice()].concat(), vec![0; 4000]));
        engine.write(fill, Durability::Synced).unwrap();
        for (number, size) in sizes.iter().enumerate().take(synced.len()) {
            engine.write(batch(number, *size), Durability::Synced).unwrap();
        }
        copy(live.path(), torn.path());
        for (number, size) in sizes.iter().enumerate().skip(synced.len()) {
            engine.write(batch(number, *size), Durability::Buffered).unwrap();
        }
        engine.sync().unwrap();

        let name = if is_sled { "engine/db" } else { "engine/0000000001.segment" };
        let file = torn.path().join(name);
        let (before, after) = (std::fs::read(&file).unwrap(), std::fs::read(live.path().join(name)).unwrap());
        let mut bytes = after.clone();
        let mut changed = reached.iter().cycle();
        for (at, sector) in bytes.chunks_mut(SECTOR).enumerate() {
            let begin = (at * SECTOR).min(before.len());
            let mut old = before[begin..before.len().min(begin + sector.len())].to_vec();
            old.resize(sector.len(), 0);
            if old != sector && !*changed.next().unwrap() {
                sector.copy_from_slice(&old);
            }
        }
        std::fs::write(&file, bytes).unwrap();
        let kept = kept(&*open(torn.path(), is_sled), &sizes);
        prop_assert!(kept >= synced.len(), "{kept} of {} synced batches are left", synced.len());
    }

    #[test]
    fn the_disk_in_memory_behaves_the_same_in_a_power_failure(
        sizes in prop::collection::vec(1_usize..100, 1..12),
        last_sync in 0_usize..12,
        power in 0_usize..12,
    ) {
        let engine = MemoryEngine::default();
        for (number, size) in sizes.iter().enumerate() {
            engine.write(batch(number, *size), Durability::Buffered).unwrap();
            if number + 1 == last_sync {
                engine.sync().unwrap();
            }
        }
        let synced = if last_sync > sizes.len() { 0 } else { last_sync };
        prop_assert_eq!(engine.unsynced_count(), sizes.len() - synced);
        engine.crash(CrashMode::KeepFirst(power));
        prop_assert_eq!(kept(&engine, &sizes), sizes.len().min(synced + power));
        prop_assert_eq!(engine.unsynced_count(), 0);
    }
}
