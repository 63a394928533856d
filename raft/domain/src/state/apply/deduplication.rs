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
use crate::state::{CellKey, RealmState, StoredOutcome};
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
    fn of(request: RequestId) -> Self {
        match request {
            RequestId::Internal(_) => Self::Internal,
            RequestId::Client(_) => Self::Client,
        }
    }

    fn span(self) -> Span {
        match self {
            Self::Internal => INTERNAL_RETENTION,
            Self::Client => CLIENT_RETENTION,
        }
    }
}

impl RealmState {
    /// The oldest expired requests of one kind. Examines at most `most`, so a command's cost does not
    /// depend on how many are remembered.
    ///
    /// Internal request ids begin with their time, so the oldest sort first. A request whose id has an earlier time
    /// delays the others until it expires.
    fn overdue(&self, memory: RetentionClass, now: Timestamp, most: usize) -> Vec<(Timestamp, RequestId)> {
        let past = |at: &Timestamp| now.since(*at) > memory.span();
        match memory {
            RetentionClass::Internal => self
                .requests
                .range(RequestId::Internal(Uuid::nil())..RequestId::Client(Uuid::nil()))
                .map(|(request, remembered)| (remembered.at, *request))
                .take(most)
                .take_while(|(at, request)| past(&self.kept_from(*request, *at)))
                .collect(),
            RetentionClass::Client => {
                let first = self.client_requests.iter().take(most);
                first.take_while(|(at, _)| past(at)).copied().collect()
            }
        }
    }

    /// When the span of an internal request begins. A form that may be repeated until its run ends has that end in its
    /// id. The release before ignores this, so every node must until the upgrade is finished.
    fn kept_from(&self, request: RequestId, at: Timestamp) -> Timestamp {
        let named = request.time().filter(|_| self.level >= FeatureLevel::SEVENTH);
        named.map_or(at, |named| named.max(at))
    }

    /// Whether a sweep at this time would evict requests. The release before does not, so no node may until the upgrade is finished.
    pub(super) fn has_needless_requests(&self, at: Timestamp) -> bool {
        self.level >= FeatureLevel::SEVENTH
            && self.requests.len().saturating_sub(self.client_requests.len()) > SWEEP_THRESHOLD
            && !self.overdue(RetentionClass::Internal, at, 1).is_empty()
    }

    /// Continues from a command's time if clocks were set back before it. Returns the cells that this
    /// changes.
    pub(super) fn follow_clocks_back(&mut self, at: Timestamp) -> Vec<CellKey> {
        if self.totals.latest.since(at) <= CLOCK_ROLLBACK_THRESHOLD {
            return Vec::new();
        }
        self.go_on_from(at, at.plus(INTERNAL_RETENTION))
    }

    /// Sets the state's time back to `at`. Requests from `known_from` on no longer count as forgotten. Stored requests
    /// with later times are still recognised, and expire once the clock passes them again. Returns the changed cells.
    pub(super) fn go_on_from(&mut self, at: Timestamp, known_from: Timestamp) -> Vec<CellKey> {
        let totals = &mut self.totals;
        totals.latest = totals.latest.min(at);
        totals.forgotten_before = totals.forgotten_before.min(known_from);
        let mut touched = self.end_as_of(at);
        touched.push(CellKey::Totals);
        touched
    }

    /// Stores a request, and indexes it by time if it came from a client.
    pub(crate) fn keep_request(&mut self, request: RequestId, remembered: StoredOutcome) {
        if RetentionClass::of(request) == RetentionClass::Client {
            self.client_requests.insert((remembered.at, request));
        }
        self.requests.insert(request, remembered);
    }

    /// The answer to a request, as long as it is remembered.
    #[must_use]
    pub fn answered(&self, request: RequestId) -> Option<&CommandOutcome> {
        self.requests.get(&request).map(|remembered| &remembered.outcome)
    }

    /// The earlier answer, or the refusal of a request that is too old.
    pub(super) fn recall(&self, request: RequestId, at: Timestamp) -> Option<CommandOutcome> {
        if let Some(remembered) = self.requests.get(&request)
            && !planted::on(PlantedBug::NoRequestDedup)
        {
            return Some(remembered.outcome.clone());
        }
        (RetentionClass::of(request) == RetentionClass::Internal && at < self.totals.forgotten_before)
            .then_some(Err(Rejection::TooOld))
    }
}

impl ApplyContext<'_> {
    pub(super) fn remember(&mut self, request: RequestId, outcome: &CommandOutcome) {
        let at = self.at;
        self.state.totals.latest = self.state.totals.latest.max(at);
        self.state.keep_request(request, StoredOutcome { at, outcome: outcome.clone() });
        self.touch(CellKey::Request(request));
        for memory in [RetentionClass::Internal, RetentionClass::Client] {
            self.forget(memory, self.state.totals.latest, MAX_EVICTIONS_PER_REQUEST);
        }
    }

    pub(super) fn sweep_requests(&mut self) {
        if self.state.has_needless_requests(self.at) {
            self.forget(RetentionClass::Internal, self.at, MAX_EVICTIONS_PER_SWEEP);
        }
    }

    fn forget(&mut self, memory: RetentionClass, now: Timestamp, most: usize) {
        for (at, request) in self.state.overdue(memory, now, most) {
            self.state.requests.remove(&request);
            match memory {
                RetentionClass::Internal => {
                    let horizon = &mut self.state.totals.forgotten_before;
                    *horizon = (*horizon).max(Timestamp(at.0.saturating_add(1)));
                }
                RetentionClass::Client => drop(self.state.client_requests.remove(&(at, request))),
            }
            self.touch(CellKey::Request(request));
        }
    }
}
