//! Remembers when this member last heard from a leader, and how long it trusts that leader to commit.
//!
//! A leader without a quorum still sends heartbeats, so hearing it is not enough. Its reports of a quorum renew the trust.

use crate::planted::{self, RaftBug};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::time::Instant;

pub(crate) struct LeaderContact {
    times: Mutex<ContactTimes>,
    trust_life: Duration,
}

struct ContactTimes {
    heard_at: Instant,
    trusted_until: Instant,
}

impl LeaderContact {
    pub(crate) fn new(trust_life: Duration) -> Self {
        let now = Instant::now();
        Self {
            times: Mutex::new(ContactTimes { heard_at: now, trusted_until: now + trust_life }),
            trust_life,
        }
    }

    fn lock(&self) -> MutexGuard<'_, ContactTimes> {
        self.times.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Records a contact now.
    pub(crate) fn record(&self) {
        self.lock().heard_at = Instant::now();
    }

    /// Records a contact with a candidate or a new leader, which has had no time to find its quorum.
    pub(crate) fn record_new_term(&self) {
        self.record();
        self.renew_trust();
    }

    pub(crate) fn renew_trust(&self) {
        self.lock().trusted_until = Instant::now() + self.trust_life;
    }

    pub(crate) fn end_trust(&self) {
        let mut times = self.lock();
        times.trusted_until = times.trusted_until.min(Instant::now());
    }

    /// The time of the last message from a leader, or of this node's last vote for a candidate.
    pub(crate) fn last(&self) -> Instant {
        self.lock().heard_at
    }

    /// The same, without the messages that came after the trust had ended.
    pub(crate) fn last_trusted(&self) -> Instant {
        let times = self.lock();
        if planted::is_active(RaftBug::FollowLeaderWithoutQuorum) {
            return times.heard_at;
        }
        times.heard_at.min(times.trusted_until)
    }
}
