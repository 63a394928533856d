//! Lets the parts of one request share what they read. Nothing outlasts the request. A task that it spawns takes part only through [`scope`].

use std::any::Any;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use tokio::sync::OnceCell;

/// A request about many users starts again after this many.
const MAX_VALUES: usize = 1_000;

type Values = BTreeMap<String, Arc<dyn Any + Send + Sync>>;

tokio::task_local! {
    static CACHE: Arc<Mutex<Values>>;
}

/// Does the work of one request, or a part of the request that is under way.
pub fn scope<F: Future>(work: F) -> impl Future<Output = F::Output> {
    CACHE.scope(CACHE.try_with(Arc::clone).unwrap_or_default(), work)
}

#[must_use]
pub fn is_active() -> bool {
    CACHE.try_with(|_| ()).is_ok()
}

fn with_values<T>(access: impl FnOnce(&mut Values) -> T) -> Option<T> {
    CACHE.try_with(|values| access(&mut values.lock().unwrap_or_else(PoisonError::into_inner))).ok()
}

/// For a request that has let somebody else change what it has read.
pub fn clear() {
    with_values(Values::clear);
}

/// Awaits `read` unless the request has read this key, or is reading it.
///
/// # Errors
/// Those of `read`. They are not kept.
pub async fn get_or_read<V, E>(key: String, read: impl Future<Output = Result<V, E>>) -> Result<V, E>
where
    V: Clone + Send + Sync + 'static,
{
    let cell = with_values(|values| {
        if values.len() >= MAX_VALUES {
            values.clear();
        }
        Arc::clone(values.entry(key).or_insert_with(|| Arc::new(OnceCell::<V>::new())))
    });
    match cell.and_then(|cell| cell.downcast::<OnceCell<V>>().ok()) {
        Some(cell) => cell.get_or_try_init(|| read).await.cloned(),
        None => read.await,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    async fn read(key: &str, answer: Result<u8, ()>) -> Result<u8, ()> {
        get_or_read(key.to_owned(), async { answer }).await
    }

    #[tokio::test]
    async fn only_a_success_is_shared_and_only_within_its_request() {
        let request = async {
            let reads = [read("a", Err(())).await, read("a", Ok(1)).await, read("b", Ok(2)).await];
            assert_eq!(reads, [Err(()), Ok(1), Ok(2)]);
            assert_eq!(scope(read("a", Ok(3))).await, Ok(1));
            clear();
            assert_eq!(read("a", Ok(4)).await, Ok(4));
        };
        scope(request).await;
        assert_eq!([scope(read("a", Ok(5))).await, read("a", Ok(6)).await], [Ok(5), Ok(6)]);
    }
}
