//! Users' requests at which the node looks again by itself. Visitors fill these queues, so they are short.

use crate::error::AppError;
use passquorum_domain::directory::{LoginName, UserRef};
use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tokio::time::Instant;

const MAX_WAITING: usize = 16;

pub(crate) enum Requester {
    Found(UserRef),
    Typed(LoginName),
    Unknown,
}

pub(crate) struct FailedRequest {
    pub(crate) step: &'static str,
    pub(crate) user: Requester,
    pub(crate) error: AppError,
    pub(crate) has_proof: bool,
}

pub(crate) struct Queue<T>(Arc<Mutex<VecDeque<T>>>);

impl<T> Clone for Queue<T> {
    fn clone(&self) -> Self {
        Self(Arc::clone(&self.0))
    }
}

impl<T> Default for Queue<T> {
    fn default() -> Self {
        Self(Arc::default())
    }
}

impl<T> Queue<T> {
    pub(crate) fn lock(&self) -> MutexGuard<'_, VecDeque<T>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Drops the oldest if it is full.
    pub(crate) fn push(&self, item: T) {
        let mut items = self.lock();
        if items.len() >= MAX_WAITING {
            items.pop_front();
        }
        items.push_back(item);
    }
}

#[derive(Clone, Default)]
pub(crate) struct FollowUps {
    pub(crate) failed: Queue<FailedRequest>,
    /// Resets of users who could reset at the last count, until they succeed.
    pub(crate) begun: Queue<(Instant, UserRef)>,
}
