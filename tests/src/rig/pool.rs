//! Running programs that one test leaves for the next.

use std::sync::{Arc, Mutex, PoisonError, Weak};

/// Idle items. A static is never dropped, so they belong to the pool's handles and are dropped with the last one.
#[derive(Debug)]
pub struct Pool<T>(Mutex<Weak<Mutex<Vec<T>>>>);

impl<T> Pool<T> {
    /// A pool without items or handles.
    pub const fn empty() -> Self {
        Self(Mutex::new(Weak::new()))
    }

    /// Keeps the idle items for as long as the handle lives.
    pub fn open(&self) -> PoolHandle<T> {
        let mut current = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let items = current.upgrade().unwrap_or_default();
        *current = Arc::downgrade(&items);
        PoolHandle(items)
    }
}

/// A share in the idle items of a [`Pool`].
#[derive(Debug)]
pub struct PoolHandle<T>(Arc<Mutex<Vec<T>>>);

impl<T> PoolHandle<T> {
    /// Takes an idle item for the caller alone.
    pub fn take(&self) -> Option<T> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).pop()
    }

    /// Leaves an item for the next caller.
    pub fn put(&self, item: T) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).push(item);
    }

    /// Whether the pool has another handle.
    pub fn is_shared(&self) -> bool {
        Arc::strong_count(&self.0) > 1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn idle_items_are_dropped_with_the_last_handle() {
        let pool = Pool::empty();
        let item = Arc::new(());
        let last = pool.open();
        pool.open().put(Arc::clone(&item));
        assert_eq!(Arc::strong_count(&item), 2);
        drop(last);
        assert_eq!(Arc::strong_count(&item), 1);
    }
}
