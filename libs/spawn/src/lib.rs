//! Starts tasks with their futures in a box.
//!
//! Tokio's code for a task is compiled again for each type of future. With a box, all tasks with the same output share one copy.
//! The box costs an allocation, so the listeners and the path of a proposal call tokio themselves.

use std::pin::Pin;
use tokio::task::{JoinHandle, JoinSet};

type BoxFuture<T> = Pin<Box<dyn Future<Output = T> + Send>>;

/// As [`tokio::spawn`].
pub fn spawn<T: Send + 'static>(task: impl Future<Output = T> + Send + 'static) -> JoinHandle<T> {
    tokio::spawn::<BoxFuture<T>>(Box::pin(task))
}

/// As [`JoinSet::spawn`].
pub fn spawn_in<T: Send + 'static>(set: &mut JoinSet<T>, task: impl Future<Output = T> + Send + 'static) {
    set.spawn::<BoxFuture<T>>(Box::pin(task));
}
