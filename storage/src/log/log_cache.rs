//! The log in memory: its bounds and its newest entries.
//!
//! An entry is readable here as soon as it is appended, and stays at least until the engine has it. The entries in
//! memory are consecutive and end with the last entry of the log. A read returns consecutive entries or an error, never
//! a gap.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use tokio::sync::watch;

use crate::RaftConfig;
use crate::engine::KvEngine;
use crate::error::StoreError;
use crate::log::durable::LogProgress;
use crate::log::layout::{self, decode_entry, scan_entries};
use crate::planted::{self, StorageBug};
use crate::raft_types::{Entry, LogId, Vote};

/// The encoded size above which the oldest entries leave the memory.
const MAX_CACHED_BYTES: usize = 4 << 20;
/// The most entries in memory.
const MAX_CACHED_ENTRIES: usize = 8192;

pub(crate) struct LogCache<C: RaftConfig> {
    pub(crate) vote: Option<Vote>,
    pub(crate) committed: Option<LogId>,
    /// Whether `committed` must still be written, with the next batch.
    pub(crate) is_commit_dirty: bool,
    pub(crate) purged: Option<LogId>,
    pub(crate) last: Option<LogId>,
    /// The index of the oldest entry, if there is one.
    first_index: u64,
    /// The engine has all entries below this index.
    pub(crate) written_end: u64,
    /// The number of removals, by which a reader detects one that happened during its read.
    removals: u64,
    entries: VecDeque<(Entry<C::D>, usize)>,
    bytes: usize,
    /// The error after which the log acknowledges no more writes.
    pub(crate) failure: Option<String>,
}

/// The state that the log store, its readers and its writer share.
pub(crate) struct SharedLog<C: RaftConfig> {
    pub(crate) engine: Arc<dyn KvEngine>,
    /// Reports how far the log is durable.
    pub(crate) progress: watch::Sender<LogProgress>,
    cache: Mutex<LogCache<C>>,
}

impl<C: RaftConfig> SharedLog<C> {
    /// Reads the log's bounds from the engine, and checks that every entry is intact and none is missing.
    pub(crate) fn open(engine: Arc<dyn KvEngine>) -> Result<Self, StoreError> {
        // A killed process may have left unsynced data. This process could read that data and then lose it in a power
        // failure, so it syncs first.
        engine.sync()?;
        let read = |component, kind, key| layout::read_record(&*engine, component, kind, key);
        let purged: Option<LogId> = read("purge record", layout::PURGED_KIND, layout::PURGED_KEY)?;
        let committed = read("commit record", layout::COMMITTED_KIND, layout::COMMITTED_KEY)?;
        let vote = layout::read_record(&*engine, "vote", layout::VOTE_KIND, layout::VOTE_KEY)?;
        let first_index = purged.map_or(0, |id| id.index + 1);
        let mut last = purged;
        let mut before_last = purged;
        let mut written_end = scan_entries(&*engine, first_index, u64::MAX, |index, bytes| {
            before_last = last.replace(decode_entry::<C>(index, bytes)?.log_id);
            Ok(true)
        })?;
        if planted::is_active(StorageBug::LoseLogTail) && written_end > first_index {
            last = before_last;
            written_end -= 1;
        }
        let (progress, _) = watch::channel(LogProgress { appended: last, durable: last, failure: None });
        let cache = LogCache {
            vote,
            committed,
            is_commit_dirty: false,
            purged,
            last,
            first_index,
            written_end,
            removals: 0,
            entries: VecDeque::new(),
            bytes: 0,
            failure: None,
        };
        Ok(Self { engine, progress, cache: Mutex::new(cache) })
    }

    pub(crate) fn cache(&self) -> MutexGuard<'_, LogCache<C>> {
        self.cache.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Publishes the new end of the log.
    pub(crate) fn publish_appended(&self, last: Option<LogId>) {
        self.progress.send_if_modified(|progress| std::mem::replace(&mut progress.appended, last) != last);
    }

    /// Publishes that the entries up to `upto` are purged, and count as durable.
    pub(crate) fn publish_purged(&self, upto: LogId, last: Option<LogId>) {
        self.progress.send_modify(|progress| {
            progress.appended = last;
            if progress.durable.is_none_or(|durable| durable.index < upto.index) {
                progress.durable = Some(upto);
            }
        });
    }

    /// The existing entries in `start..end`, up to `max_bytes` encoded bytes.
    pub(crate) fn read(
        &self,
        start: u64,
        end: u64,
        max_bytes: usize,
    ) -> Result<Vec<Entry<C::D>>, StoreError> {
        let mut entries: Vec<Entry<C::D>> = Vec::new();
        let mut used_bytes = 0;
        loop {
            let (from, to, removals) = {
                let cache = self.cache();
                let from =
                    entries.last().map_or(start.max(cache.first_index), |entry| entry.log_id.index + 1);
                let to = end.min(cache.next_index());
                if from >= to || used_bytes >= max_bytes {
                    return Ok(entries);
                }
                let cached = cache.first_cached_index();
                if from >= cached {
                    let skip = usize::try_from(from - cached).unwrap_or(usize::MAX);
                    for (entry, size) in cache.entries.iter().skip(skip) {
                        if entry.log_id.index >= to || used_bytes >= max_bytes {
                            break;
                        }
                        used_bytes += size;
                        entries.push(entry.clone());
                    }
                    return Ok(entries);
                }
                (from, to.min(cached), cache.removals)
            };
            let scanned = scan_entries(&*self.engine, from, to, |index, bytes| {
                used_bytes += bytes.len();
                entries.push(decode_entry::<C>(index, bytes)?);
                Ok(used_bytes < max_bytes)
            });
            if self.cache().removals != removals {
                entries.clear();
                used_bytes = 0;
                continue;
            }
            let next = scanned?;
            if next < to && used_bytes < max_bytes {
                return Err(StoreError::corrupt("log", format!("entry {next} is missing")));
            }
        }
    }
}

impl<C: RaftConfig> LogCache<C> {
    /// The index of the next entry.
    fn next_index(&self) -> u64 {
        self.last.map_or(self.first_index, |id| id.index + 1)
    }

    fn first_cached_index(&self) -> u64 {
        self.entries.front().map_or(self.next_index(), |(entry, _)| entry.log_id.index)
    }

    /// Adds an entry after the last one. A log that was always empty may start at any index.
    pub(crate) fn push(&mut self, entry: Entry<C::D>, size: usize) -> Result<(), StoreError> {
        let index = entry.log_id.index;
        if self.last.is_none() {
            self.first_index = index;
        } else if index != self.next_index() {
            return Err(StoreError::Refused(format!(
                "log entry {index} would leave a hole after {}",
                self.next_index().saturating_sub(1)
            )));
        }
        self.last = Some(entry.log_id);
        self.bytes += size;
        self.entries.push_back((entry, size));
        Ok(())
    }

    /// Removes the oldest entries from memory while there are too many. An entry stays until the engine has it.
    pub(crate) fn evict(&mut self) {
        while self.bytes > MAX_CACHED_BYTES || self.entries.len() > MAX_CACHED_ENTRIES {
            match self.entries.front() {
                Some((entry, size)) if entry.log_id.index < self.written_end => {
                    self.bytes = self.bytes.saturating_sub(*size);
                    self.entries.pop_front();
                }
                _ => break,
            }
        }
    }

    /// Removes the entries from `index` on. `new_last` is the id of the entry before it.
    pub(crate) fn truncate(&mut self, index: u64, new_last: Option<LogId>) {
        while let Some((entry, size)) = self.entries.pop_back() {
            if entry.log_id.index < index {
                self.entries.push_back((entry, size));
                break;
            }
            self.bytes = self.bytes.saturating_sub(size);
        }
        self.last = new_last;
        self.removals += 1;
    }

    /// Removes the entries up to and including `upto`.
    pub(crate) fn purge(&mut self, upto: LogId) {
        while let Some((entry, size)) = self.entries.front() {
            if entry.log_id.index > upto.index {
                break;
            }
            self.bytes = self.bytes.saturating_sub(*size);
            self.entries.pop_front();
        }
        self.first_index = upto.index + 1;
        self.purged = Some(upto);
        if self.last.is_none_or(|last| last.index < upto.index) {
            self.last = Some(upto);
        }
        self.removals += 1;
    }
}
