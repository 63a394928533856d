//! Limits concurrent use per source. Only sources that hold a slot are remembered.

use super::NetworkSource;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// A fixed number of slots for each source.
#[derive(Debug)]
pub struct SourceSemaphore<S: Ord = NetworkSource> {
    most: usize,
    held: Mutex<BTreeMap<S, usize>>,
}

/// A slot, released on drop.
#[derive(Debug)]
pub struct SourcePermit<S: Ord = NetworkSource> {
    places: Arc<SourceSemaphore<S>>,
    source: S,
}

impl<S: Ord + Copy> SourceSemaphore<S> {
    /// Allows each source `most` slots.
    #[must_use]
    pub fn of_each_source(most: usize) -> Arc<Self> {
        Arc::new(Self { most, held: Mutex::new(BTreeMap::new()) })
    }

    /// Takes a slot; `None` if the source has reached its limit.
    #[must_use]
    pub fn take(self: &Arc<Self>, source: S) -> Option<SourcePermit<S>> {
        let mut held = self.held();
        let count = held.get(&source).copied().unwrap_or(0);
        if count >= self.most {
            return None;
        }
        held.insert(source, count + 1);
        drop(held);
        Some(SourcePermit { places: Arc::clone(self), source })
    }

    fn held(&self) -> MutexGuard<'_, BTreeMap<S, usize>> {
        self.held.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl<S: Ord> Drop for SourcePermit<S> {
    fn drop(&mut self) {
        let mut held = self.places.held.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(count) = held.get_mut(&self.source) {
            *count -= 1;
            if *count == 0 {
                held.remove(&self.source);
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
        let places = SourceSemaphore::of_each_source(2);
        let first = places.take(source(1)).unwrap();
        let _second = places.take(source(1)).unwrap();
        assert!(places.take(source(1)).is_none());
        assert!(places.take(source(2)).is_some(), "another source has its own");
        drop(first);
        assert!(places.take(source(1)).is_some());
    }

    #[test]
    fn a_source_that_holds_nothing_is_forgotten() {
        let places = SourceSemaphore::of_each_source(1);
        drop(places.take(source(1)));
        assert!(places.held().is_empty());
    }
}
