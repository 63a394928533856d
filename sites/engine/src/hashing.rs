//! Runs Argon2 on blocking threads. Their number is limited, so that a flood of answers cannot take all memory and cores. A
//! simulation, which must not have threads, hashes in place.

use crate::error::AppError;
use std::sync::Arc;
use tokio::sync::Semaphore;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HashingMode {
    /// On blocking threads, this many checks at once.
    Threads(usize),
    /// In the calling task.
    Inline,
}

impl HashingMode {
    /// As many checks at once as there are cores.
    #[must_use]
    pub fn threads() -> Self {
        Self::Threads(std::thread::available_parallelism().map_or(2, usize::from))
    }
}

#[derive(Debug, Clone)]
pub struct HashingPool(Option<Arc<Semaphore>>);

impl HashingPool {
    pub fn new(mode: HashingMode) -> Self {
        match mode {
            HashingMode::Threads(permits) => Self(Some(Arc::new(Semaphore::new(permits.max(1))))),
            HashingMode::Inline => Self(None),
        }
    }

    /// Waits for a free thread and runs `work`.
    pub async fn run<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, AppError> {
        let Some(semaphore) = &self.0 else { return Ok(work()) };
        let permit = semaphore.clone().acquire_owned().await.map_err(AppError::internal)?;
        tokio::task::spawn_blocking(move || {
            let result = work();
            drop(permit);
            result
        })
        .await
        .map_err(AppError::internal)
    }
}
