//! Remembers the answer to each request, so that a repetition changes nothing and gets the same answer.
//!
//! A repetition carries the time of the first try. A command older than all that is remembered may be a repetition,
//! and is refused.
//!
//! Time can go back when fast clocks are corrected. A leader accepts no command that is over a minute off its own
//! clock. So a command far older than the latest one shows that clocks ran ahead, and the state continues from its
//! time. But that command may repeat one from just before the clocks jumped, which the jump made the state forget. So
//! commands near that time are refused as possibly forgotten, for as long as internal requests are remembered.

use super::ApplyContext;
use crate::planted::{self, PlantedBug};
use crate::state::outcome::{CommandOutcome, Rejection};
use crate::state::{RealmState, StoredOutcome};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::RequestId;
use crate::types::time::{Span, Timestamp};
use uuid::Uuid;

/// A node's own retries end long before this.
const INTERNAL_RETENTION: Span = Span::minutes(2);
/// How long an `Idempotency-Key` is valid.
const CLIENT_RETENTION: Span = Span::hours(24);
/// A command that is older than the latest one by more than this shows that clocks were set back.
const CLOCK_ROLLBACK_THRESHOLD: Span = Span::minutes(5);
/// The maximum number of old requests that each new one evicts, so that a command stays cheap.
const MAX_EVICTIONS_PER_REQUEST: usize = 2;
/// The same for a sweep. After a burst of writes no further commands may come to evict them.
const MAX_EVICTIONS_PER_SWEEP: usize = 50_000;
/// Up to this many internal requests are not worth a sweep.
const SWEEP_THRESHOLD: usize = 1_000;

/// How long a request is remembered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum RetentionClass {
    Internal,
    Client,
}

impl RetentionClass {
    fn for_request(request: RequestId) -> Self {
        match request {
            RequestId::Internal(_) => Self::Internal,
            RequestId::Client(_) => Self::Client,
        }
    }

    fn retention(self) -> Span {
        match self {
            Self::Internal => INTERNAL_RETENTION,
            Self::Client => CLIENT_RETENTION,
        }
    }
}

impl RealmState {
    /// The oldest expired requests of one kind. Examines at most `limit`, so a command's cost does not
    /// depend on how many are remembered.
    ///
    /// Internal request ids begin with their time, so the oldest sort first. A request whose id has an earlier time
    /// delays the others until it expires.
    fn expired_requests(
        &self,
        class: RetentionClass,
        now: Timestamp,
        limit: usize,
    ) -> Vec<(Timestamp, RequestId)> {
        let is_expired = |at: &Timestamp| now.since(*at) > class.retention();
        match class {
            RetentionClass::Internal => self
                .requests
                .range(RequestId::Internal(Uuid::nil())..RequestId::Client(Uuid::nil()))
                .map(|(request, stored)| (stored.at, *request))
                .take(limit)
                .take_while(|(at, request)| is_expired(&self.retention_start(*request, *at)))
                .collect(),
            RetentionClass::Client => {
                let first = self.client_requests.iter().take(limit);
                first.take_while(|(at, _)| is_expired(at)).copied().collect()
            }
        }
    }

    /// When the span of an internal request begins. A form that may be repeated until its run ends has that end in its
    /// id. Feature level 6 ignores this, so every node must until the upgrade is finished.
    fn retention_start(&self, request: RequestId, at: Timestamp) -> Timestamp {
        let id_time = request.time().filter(|_| self.level >= FeatureLevel::SEVENTH);
        id_time.map_or(at, |id_time| id_time.max(at))
    }

    /// Whether a sweep at this time would evict requests. Feature level 6 does not, so no node may until the upgrade is finished.
    pub(super) fn has_evictable_requests(&self, at: Timestamp) -> bool {
        self.level >= FeatureLevel::SEVENTH
            && self.requests.len().saturating_sub(self.client_requests.len()) > SWEEP_THRESHOLD
            && !self.expired_requests(RetentionClass::Internal, at, 1).is_empty()
    }

    /// The answer to a request, as long as it is remembered.
    #[must_use]
    pub fn stored_outcome(&self, request: RequestId) -> Option<&CommandOutcome> {
        self.requests.get(&request).map(|stored| &stored.outcome)
    }

    /// Whether this state is at least as new as a committed request of a node.
    #[must_use]
    pub fn has_applied(&self, request: RequestId) -> bool {
        self.requests.contains_key(&request)
            || request.time().is_some_and(|at| at < self.totals.forgotten_before)
    }

    /// The earlier answer, or the refusal of a request that is too old.
    pub(super) fn replay_outcome(&self, request: RequestId, at: Timestamp) -> Option<CommandOutcome> {
        if let Some(stored) = self.requests.get(&request)
            && !planted::is_active(PlantedBug::NoRequestDedup)
        {
            return Some(stored.outcome.clone());
        }
        (RetentionClass::for_request(request) == RetentionClass::Internal
            && at < self.totals.forgotten_before)
            .then_some(Err(Rejection::TooOld))
    }
}

impl ApplyContext<'_> {
    /// Continues from the command's time if clocks were set back before it.
    pub(super) fn handle_clock_rollback(&mut self) {
        if self.state.totals.latest.since(self.at) > CLOCK_ROLLBACK_THRESHOLD {
            self.rewind_time(self.at.plus(INTERNAL_RETENTION));
        }
    }

    /// Sets the state's time back to now. Requests from `known_from` on no longer count as forgotten. Stored requests
    /// with later times are still recognised, and expire once the clock passes them again.
    pub(super) fn rewind_time(&mut self, known_from: Timestamp) {
        let totals = self.state.edit().totals();
        totals.latest = totals.latest.min(self.at);
        totals.forgotten_before = totals.forgotten_before.min(known_from);
        self.clamp_future_times();
    }

    pub(super) fn store_outcome(&mut self, request: RequestId, outcome: &CommandOutcome) {
        let at = self.at;
        self.state.edit().totals().latest = self.state.totals.latest.max(at);
        self.state.edit().requests().insert(request, StoredOutcome { at, outcome: outcome.clone() });
        for class in [RetentionClass::Internal, RetentionClass::Client] {
            self.evict_requests(class, self.state.totals.latest, MAX_EVICTIONS_PER_REQUEST);
        }
    }

    pub(super) fn sweep_requests(&mut self) {
        if self.state.has_evictable_requests(self.at) {
            self.evict_requests(RetentionClass::Internal, self.at, MAX_EVICTIONS_PER_SWEEP);
        }
    }

    fn evict_requests(&mut self, class: RetentionClass, now: Timestamp, limit: usize) {
        for (at, request) in self.state.expired_requests(class, now, limit) {
            self.state.edit().requests().remove(&request);
            if class == RetentionClass::Internal {
                let horizon = &mut self.state.edit().totals().forgotten_before;
                *horizon = (*horizon).max(Timestamp(at.0.saturating_add(1)));
            }
        }
    }
}
