//! The engine for a Raft log: batches are appended to numbered segment files, and an index in memory finds the values. A synced batch
//! costs one write and one `fdatasync`, on the caller's thread.
//!
//! It suits data whose oldest part is deleted first. The oldest segment goes when little of it is in use, and that rest is appended again.
//!
//! Invariants: a segment is durable before the next one exists; records have consecutive numbers; the journal ends before the first
//! record that is not whole, and is refused if its [marker](super::sync_marker) shows that this record was durable.

mod index;
pub(crate) mod record;

use std::fs::{self, File};
use std::io::ErrorKind;
use std::os::unix::fs::FileExt as _;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

use super::sync_marker::SyncMarker;
use crate::engine::{Durability, KvEngine, ScanVisitor, WriteBatch};
use crate::error::StoreError;
use crate::format::sync_directory;
use index::{JournalIndex, ValueHandle};

/// A segment takes no more records once it has this size.
const SEGMENT_BYTES: u64 = 4 << 20;
/// A segment grows by this many zeros at a time. The syncs in between write no metadata.
const PREALLOCATE_BYTES: u64 = 64 << 10;
/// The most bytes in use that are moved out of the oldest segment.
const MAX_COMPACTION_BYTES: usize = 64 << 10;
/// How many keys a scan takes from the index at a time.
const SCAN_BATCH_SIZE: usize = 256;

type JournalChange = (Vec<u8>, Option<Vec<u8>>);

/// A journal in its own directory.
#[derive(Debug)]
pub struct JournalEngine {
    path: PathBuf,
    // Whoever needs several of these locks takes them in this order.
    tail: Mutex<JournalTail>,
    /// Held during a sync.
    mark: Mutex<SyncMarker>,
    index: Mutex<JournalIndex>,
    /// The first failure. The kernel reports a failed write once, so a later sync could succeed without the data.
    failure: OnceLock<String>,
    /// Keeps the data directory locked.
    _lock: Arc<File>,
}

/// The end of the journal.
#[derive(Debug)]
struct JournalTail {
    file: Arc<File>,
    segment: u32,
    /// The offset of the next record, and the size of the file.
    end: u64,
    size: u64,
    /// The number of the last record.
    last_record: u64,
    oldest_segment: u32,
}

fn lock_ignoring_poison<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

fn segment_path(directory: &Path, number: u32) -> PathBuf {
    directory.join(format!("{number:010}.segment"))
}

fn open_segment(directory: &Path, number: u32, is_new: bool) -> Result<Arc<File>, StoreError> {
    let path = segment_path(directory, number);
    let opened = File::options().read(true).write(true).create_new(is_new).open(&path);
    opened.map(Arc::new).map_err(StoreError::io("open", &path))
}

/// The numbers of the segments in a directory, in order.
fn list_segments(directory: &Path) -> Result<Vec<u32>, StoreError> {
    let mut numbers = Vec::new();
    for file in fs::read_dir(directory).map_err(StoreError::io("list", directory))? {
        let name = file.map_err(StoreError::io("list", directory))?.file_name();
        numbers.extend(name.to_str().and_then(|name| name.strip_suffix(".segment")?.parse::<u32>().ok()));
    }
    numbers.sort_unstable();
    Ok(numbers)
}

/// Where a journal begins and ends.
struct JournalScan {
    /// The first and the last segment that exist, and the first that is needed.
    first: u32,
    newest: u32,
    oldest_segment: u32,
    last_record: u64,
    /// The offset after the last record.
    end: u64,
    /// The records of the last segment that the marker does not count.
    unmarked: Vec<u8>,
}

/// Verifies a journal, and passes on each record with its segment and offset. Changes nothing.
fn scan_segments(
    path: &Path,
    mut visit: impl FnMut(&record::JournalRecord<'_>, u32, u64),
) -> Result<JournalScan, StoreError> {
    let corrupt = |detail: String| StoreError::corrupt("database", format!("{}: {detail}", path.display()));
    // The marker comes first, because a writer may be appending.
    let mark =
        path.join(SyncMarker::FILE_NAME).is_file().then(|| SyncMarker::open_read_only(path)).transpose()?;
    let numbers = list_segments(path)?;
    let (Some(&first), Some(&newest), Some(mark)) = (numbers.first(), numbers.last(), mark) else {
        return Err(corrupt("files are missing".to_owned()));
    };
    let mut last = None::<u64>;
    let mut oldest_segment = 1;
    let mut end = 0;
    let mut unmarked = Vec::new();
    for &segment in &numbers {
        let file = segment_path(path, segment);
        let bytes = fs::read(&file).map_err(StoreError::io("read", &file))?;
        (end, unmarked) = (0, Vec::new());
        // A power failure can leave an older record in a block that the file system has reused.
        while let Some(record) =
            bytes.get(end..).and_then(record::decode).filter(|record| Some(record.number) > last)
        {
            if let Some(previous) = last.filter(|previous| previous + 1 != record.number) {
                return Err(corrupt(format!("write {} follows write {previous}", record.number)));
            }
            visit(&record, segment, end as u64);
            if record.number > mark.number() {
                unmarked.extend(bytes.iter().skip(end).take(record.length));
            }
            (last, oldest_segment, end) = (Some(record.number), record.oldest_segment, end + record.length);
        }
        if segment != newest
            && ((end as u64) < SEGMENT_BYTES || bytes.iter().skip(end).any(|byte| *byte != 0))
        {
            return Err(corrupt(format!("segment {segment} is damaged at byte {end}")));
        }
    }
    if first > oldest_segment || oldest_segment > newest || (newest - first) as usize >= numbers.len() {
        return Err(corrupt(format!("one of the segments from {oldest_segment} on is missing")));
    }
    let last_record = last.unwrap_or(0);
    mark.verify_reached(last_record)?;
    Ok(JournalScan { first, newest, oldest_segment, last_record, end: end as u64, unmarked })
}

/// Verifies a journal that may be in use. Returns how many bytes it has read.
pub(crate) fn verify(path: &Path) -> Result<u64, StoreError> {
    let mut bytes = 0;
    match scan_segments(path, |record, _, _| bytes += record.length as u64) {
        // The writer has deleted a segment since it was listed.
        Err(StoreError::Io { source, .. }) if source.kind() == ErrorKind::NotFound => Ok(bytes),
        result => result.map(|_| bytes),
    }
}

impl JournalEngine {
    /// Creates an empty journal in a new directory. Keeps `lock` until it is dropped.
    ///
    /// # Errors
    /// [`StoreError::Io`].
    pub fn create(path: &Path, lock: Arc<File>) -> Result<Self, StoreError> {
        fs::create_dir(path).map_err(StoreError::io("create", path))?;
        open_segment(path, 1, true)?;
        SyncMarker::open(path)?;
        Self::open(path, lock)
    }

    /// Opens a journal. A damaged one is left as it is.
    ///
    /// # Errors
    /// [`StoreError::Corrupt`] if it has lost durable data, [`StoreError::Io`] otherwise.
    pub fn open(path: &Path, lock: Arc<File>) -> Result<Self, StoreError> {
        let mut index = JournalIndex::default();
        for segment in list_segments(path)? {
            index.add_segment(segment, open_segment(path, segment, false)?);
        }
        let JournalScan { first, newest, oldest_segment, last_record, end, unmarked } =
            scan_segments(path, |record, segment, offset| index.apply(record, segment, offset))?;
        let mark = SyncMarker::open(path)?;
        let file = open_segment(path, newest, false)?;
        // After a failed sync the kernel may still show records that it will never write. And later records of a torn write must not
        // come back to life behind new ones.
        let rewritten = file.write_all_at(&unmarked, end - unmarked.len() as u64);
        let shortened = rewritten.and_then(|()| file.set_len(end)).and_then(|()| file.sync_all());
        shortened.map_err(StoreError::io("settle the last segment of", path))?;
        let tail =
            Mutex::new(JournalTail { file, segment: newest, end, size: end, last_record, oldest_segment });
        let mark = Mutex::new(mark);
        let index = Mutex::new(index);
        let failure = OnceLock::new();
        let engine = Self { path: path.to_owned(), tail, mark, index, failure, _lock: lock };
        engine.sync()?;
        lock_ignoring_poison(&engine.mark).sync()?;
        sync_directory(path)?;
        (first..oldest_segment).try_for_each(|segment| engine.delete_segment(segment))?;
        Ok(engine)
    }

    /// Runs a step that changes files, unless an earlier one has failed.
    fn run_unless_failed(&self, step: impl FnOnce() -> Result<(), StoreError>) -> Result<(), StoreError> {
        if let Some(failure) = self.failure.get() {
            return Err(StoreError::Stopped(failure.clone()));
        }
        step().inspect_err(|error| drop(self.failure.set(error.to_string())))
    }

    fn append(&self, tail: &mut JournalTail, changes: &[JournalChange]) -> Result<(), StoreError> {
        let mut bytes = record::encode(tail.last_record + 1, tail.oldest_segment, changes)?;
        let end = tail.end + bytes.len() as u64;
        if end > tail.size {
            tail.size = end.next_multiple_of(PREALLOCATE_BYTES);
            bytes.resize(usize::try_from(tail.size - tail.end).unwrap_or(bytes.len()), 0);
        }
        tail.file.write_all_at(&bytes, tail.end).map_err(StoreError::io("write to", &self.path))?;
        let record =
            record::decode(&bytes).ok_or_else(|| StoreError::Refused("a batch is not readable".into()))?;
        lock_ignoring_poison(&self.index).apply(&record, tail.segment, tail.end);
        (tail.end, tail.last_record) = (end, record.number);
        Ok(())
    }

    /// Makes the records up to `last` durable. The last of them is in `file`.
    fn sync_to(&self, file: &File, last: u64) -> Result<(), StoreError> {
        let mut mark = lock_ignoring_poison(&self.mark);
        self.run_unless_failed(|| {
            file.sync_data().map_err(StoreError::io("sync", &self.path))?;
            let last = last.max(mark.number());
            mark.set(last)
        })
    }

    fn start_segment(&self, tail: &mut JournalTail) -> Result<(), StoreError> {
        self.sync_to(&tail.file, tail.last_record)?;
        let segment = tail.segment + 1;
        let file = open_segment(&self.path, tail.segment + 1, true)?;
        sync_directory(&self.path)?;
        lock_ignoring_poison(&self.index).add_segment(segment, Arc::clone(&file));
        *tail = JournalTail { file, segment, end: 0, size: 0, ..*tail };
        Ok(())
    }

    /// Deletes the oldest segment, if little of it is in use.
    fn reclaim_oldest_segment(&self, tail: &mut JournalTail) -> Result<(), StoreError> {
        let segment = tail.oldest_segment;
        if segment == tail.segment
            || lock_ignoring_poison(&self.index).live_bytes(segment) > MAX_COMPACTION_BYTES
        {
            return Ok(());
        }
        let live_entries = lock_ignoring_poison(&self.index).segment_entries(segment);
        let moved = live_entries
            .into_iter()
            .map(|entry| self.read_value(&entry).map(|value| (entry.key, Some(value))));
        let moved = moved.collect::<Result<Vec<_>, _>>()?;
        tail.oldest_segment += 1;
        self.append(tail, &moved)?;
        self.sync_to(&tail.file, tail.last_record)?;
        self.delete_segment(segment)
    }

    fn delete_segment(&self, segment: u32) -> Result<(), StoreError> {
        lock_ignoring_poison(&self.index).remove_segment(segment);
        let path = segment_path(&self.path, segment);
        fs::remove_file(&path).map_err(StoreError::io("remove", &path))?;
        sync_directory(&self.path)
    }

    fn read_value(&self, entry: &ValueHandle) -> Result<Vec<u8>, StoreError> {
        let mut value = vec![0; entry.length];
        entry.file.read_exact_at(&mut value, entry.offset).map_err(StoreError::io("read", &self.path))?;
        Ok(value)
    }
}

impl KvEngine for JournalEngine {
    fn write(&self, batch: WriteBatch, durability: Durability) -> Result<(), StoreError> {
        let mut tail = lock_ignoring_poison(&self.tail);
        self.run_unless_failed(|| {
            if tail.end >= SEGMENT_BYTES {
                self.start_segment(&mut tail)?;
            }
            let mut changes = Vec::new();
            for (from, to) in &batch.ranges {
                changes
                    .extend(lock_ignoring_poison(&self.index).range(from, to).map(|entry| (entry.key, None)));
            }
            changes.extend(batch.changes);
            self.append(&mut tail, &changes)?;
            self.reclaim_oldest_segment(&mut tail)
        })?;
        drop(tail);
        if durability == Durability::Synced { self.sync() } else { Ok(()) }
    }

    fn sync(&self) -> Result<(), StoreError> {
        let tail = lock_ignoring_poison(&self.tail);
        let file = Arc::clone(&tail.file);
        let last = tail.last_record;
        // Buffered writes of other threads do not wait for the disk.
        drop(tail);
        self.sync_to(&file, last)
    }

    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreError> {
        let entry = lock_ignoring_poison(&self.index).get(key);
        entry.map(|entry| self.read_value(&entry)).transpose()
    }

    fn scan(&self, from: &[u8], to: &[u8], visit: ScanVisitor<'_>) -> Result<(), StoreError> {
        let mut from = from.to_vec();
        loop {
            let entries: Vec<ValueHandle> =
                lock_ignoring_poison(&self.index).range(&from, to).take(SCAN_BATCH_SIZE).collect();
            let Some(last) = entries.last() else { return Ok(()) };
            from = [&last.key[..], &[0]].concat();
            for entry in &entries {
                if !visit(&entry.key, &self.read_value(entry)?)? {
                    return Ok(());
                }
            }
        }
    }
}
