//! Limits what one network source may use of a node's sites and API: concurrent requests, wrong API tokens, and started tasks.
//!
//! The source is the client's address, which a trusted proxy may report. Otherwise all clients behind a proxy are one source, so the
//! limits are generous. A right API token is accepted, however many wrong ones its source sent. The node's own operator, at the local
//! socket, has no limit.

use crate::error::AppError;
use crate::ports::SiteSettings;
use crate::visitor::origin::{Intermediary, VisitorOrigin};
use passquorum_domain::rate_limit::{NetworkSource, SourcePermit, SourceSemaphore, WindowLimiter};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::{Span, Timestamp};
use std::net::IpAddr;
use std::sync::Arc;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// How many wrong tokens a source may send within [`WRONG_TOKEN_WINDOW`]. After that further wrong tokens get
/// [`ErrorCode::TooManyRequests`].
const MAX_WRONG_TOKENS: u32 = 30;
const WRONG_TOKEN_WINDOW: Span = Span::minutes(1);

/// The time within which the started tasks of a source are counted.
const TASK_START_WINDOW: Span = Span::minutes(5);

/// How many counts of a policy's users a node runs at the same time. Each reads whole domains.
const MAX_CONCURRENT_COUNTS: usize = 2;

#[derive(Clone)]
pub struct SourceLimits(Arc<SourceLimitsInner>);

struct SourceLimitsInner {
    settings: Arc<SiteSettings>,
    requests: Arc<SourceSemaphore>,
    wrong_tokens: WindowLimiter,
    task_starts: WindowLimiter<(NetworkSource, Option<Intermediary>)>,
    user_counts: Arc<Semaphore>,
}

/// The source has reached its limit of concurrent requests.
pub struct SourceLimitError;

/// A request in progress. Dropping it frees its place.
pub struct RequestPermit {
    source: Option<NetworkSource>,
    _permit: Option<SourcePermit>,
}

impl SourceLimits {
    #[must_use]
    pub fn new(settings: Arc<SiteSettings>) -> Self {
        let requests = SourceSemaphore::new(settings.requests_per_source);
        Self(Arc::new(SourceLimitsInner {
            settings,
            requests,
            wrong_tokens: WindowLimiter::new(MAX_WRONG_TOKENS, WRONG_TOKEN_WINDOW),
            task_starts: WindowLimiter::new(u32::MAX, TASK_START_WINDOW),
            user_counts: Arc::new(Semaphore::new(MAX_CONCURRENT_COUNTS)),
        }))
    }

    pub fn settings(&self) -> &Arc<SiteSettings> {
        &self.0.settings
    }

    /// Admits a request until the returned value is dropped. The node's own operator has no address.
    pub fn admit_request(&self, address: Option<IpAddr>) -> Result<RequestPermit, SourceLimitError> {
        let Some(address) = address else { return Ok(RequestPermit { source: None, _permit: None }) };
        let source = NetworkSource::from(address);
        let permit = self.0.requests.try_acquire(source).ok_or(SourceLimitError)?;
        Ok(RequestPermit { source: Some(source), _permit: Some(permit) })
    }

    /// Reserves one of the places for counts of users. Fails if all are taken.
    pub fn reserve_user_count(&self) -> Result<OwnedSemaphorePermit, AppError> {
        let busy = || {
            AppError::new(ErrorCode::Busy)
                .with_cause(format!("{MAX_CONCURRENT_COUNTS} counts run on this node already"))
        };
        Arc::clone(&self.0.user_counts).try_acquire_owned().map_err(|_| busy())
    }

    /// Counts a started task, whatever name was typed: otherwise the limit would reveal which names belong to users. An origin may
    /// start `limit` tasks within five minutes. After that this fails with the time to wait.
    pub fn count_task_start(&self, origin: VisitorOrigin, limit: u32, now: Timestamp) -> Result<(), Span> {
        let source = (NetworkSource::from(origin.address), origin.via);
        match self.0.task_starts.retry_after_with_limit(limit, source, now) {
            Some(wait) => Err(wait),
            None => {
                self.0.task_starts.record_failure(source, now);
                Ok(())
            }
        }
    }

    pub fn count_wrong_token(&self, permit: &RequestPermit, now: Timestamp) {
        if let Some(source) = permit.source {
            self.0.wrong_tokens.record_failure(source, now);
        }
    }

    pub fn has_too_many_wrong_tokens(&self, permit: &RequestPermit, now: Timestamp) -> bool {
        permit.source.is_some_and(|source| self.0.wrong_tokens.retry_after(source, now).is_some())
    }
}
