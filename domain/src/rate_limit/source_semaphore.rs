//! Limits concurrent use per source. Only sources that hold a slot are remembered.

use super::NetworkSource;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// A fixed number of slots for each source.
#[derive(Debug)]
pub struct SourceSemaphore<S: Ord = NetworkSource> {
    max_per_source: usize,
    counts: Mutex<BTreeMap<S, usize>>,
}

/// A slot, released on drop.
#[derive(Debug)]
pub struct SourcePermit<S: Ord = NetworkSource> {
    semaphore: Arc<SourceSemaphore<S>>,
    source: S,
}

impl<S: Ord + Copy> SourceSemaphore<S> {
    /// Allows each source `max_per_source` slots.
    #[must_use]
    pub fn new(max_per_source: usize) -> Arc<Self> {
        Arc::new(Self { max_per_source, counts: Mutex::new(BTreeMap::new()) })
    }

    /// Takes a slot; `None` if the source has reached its limit.
    #[must_use]
    pub fn try_acquire(self: &Arc<Self>, source: S) -> Option<SourcePermit<S>> {
        let mut counts = self.lock_counts();
        let count = counts.get(&source).copied().unwrap_or(0);
        if count >= self.max_per_source {
            return None;
        }
        counts.insert(source, count + 1);
        drop(counts);
        Some(SourcePermit { semaphore: Arc::clone(self), source })
    }

    fn lock_counts(&self) -> MutexGuard<'_, BTreeMap<S, usize>> {
        self.counts.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl<S: Ord> Drop for SourcePermit<S> {
    fn drop(&mut self) {
        let mut counts = self.semaphore.counts.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(count) = counts.get_mut(&self.source) {
            *count -= 1;
            if *count == 0 {
                counts.remove(&self.source);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::net::IpAddr;

    fn source(last: u8) -> NetworkSource {
        IpAddr::from([192, 0, 2, last]).into()
    }

    #[test]
    fn a_source_gets_as_many_as_there_are_and_one_more_once_it_gave_one_back() {
        let semaphore = SourceSemaphore::new(2);
        let first = semaphore.try_acquire(source(1)).unwrap();
        let _second = semaphore.try_acquire(source(1)).unwrap();
        assert!(semaphore.try_acquire(source(1)).is_none());
        assert!(semaphore.try_acquire(source(2)).is_some(), "another source has its own");
        drop(first);
        assert!(semaphore.try_acquire(source(1)).is_some());
    }

    #[test]
    fn a_source_that_holds_nothing_is_forgotten() {
        let semaphore = SourceSemaphore::new(1);
        drop(semaphore.try_acquire(source(1)));
        assert!(semaphore.lock_counts().is_empty());
    }
}
