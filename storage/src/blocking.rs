//! Runs long work on disks outside the async tasks, so that it delays no heartbeat. Work in memory runs directly in the
//! task, so that a simulation with its single thread is repeatable.

use crate::error::StoreError;

/// Runs the work on a blocking thread if it blocks, and otherwise in place.
///
/// # Errors
/// That of the work, or [`StoreError::Stopped`] if its thread ends early.
pub async fn spawn_if_blocking<T: Send + 'static>(
    is_blocking: bool,
    work: impl FnOnce() -> Result<T, StoreError> + Send + 'static,
) -> Result<T, StoreError> {
    if !is_blocking {
        return work();
    }
    tokio::task::spawn_blocking(work)
        .await
        .unwrap_or_else(|e| Err(StoreError::Stopped(format!("storage work ended early: {e}"))))
}
