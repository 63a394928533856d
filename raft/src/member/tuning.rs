//! The times and sizes of the cluster, which are checked together.

use std::time::Duration;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RaftTuning {
    /// The time between two heartbeats of the leader.
    pub heartbeat: Duration,
    /// A follower without contact to the leader starts an election after a random time. This is the shortest one. If
    /// the leader is known to be dead, the time may be a bit shorter.
    pub election_min: Duration,
    /// The longest such time.
    pub election_max: Duration,
    /// The number of entries between two snapshots of a small state.
    pub snapshot_every: u64,
    /// How many entries stay in the log after a snapshot, so that a member that was away for a short time needs no
    /// snapshot.
    pub keep_entries: u64,
    /// The most entries in one append request.
    pub append_entries: u64,
    /// The time limit for a proposal or a linearizable read, including changes of leadership.
    pub request_timeout: Duration,
    /// A learner has caught up when it is at most this many entries behind the leader.
    pub max_lag: u64,
    /// How long a learner must stay that close before it gets its vote.
    pub stabilisation: Duration,
    /// After this time without contact the leader removes a voter. Without a value, it never does.
    pub dead_voter_after: Option<Duration>,
    /// The same for a member without a vote.
    pub dead_learner_after: Option<Duration>,
    /// The fewest voters that a removal for silence may leave.
    pub min_voters: usize,
}

impl Default for RaftTuning {
    fn default() -> Self {
        Self {
            heartbeat: Duration::from_millis(150),
            election_min: Duration::from_millis(500),
            election_max: Duration::from_millis(1000),
            snapshot_every: 5000,
            keep_entries: 10_000,
            append_entries: 300,
            request_timeout: Duration::from_secs(5),
            max_lag: 100,
            stabilisation: Duration::ZERO,
            dead_voter_after: None,
            dead_learner_after: None,
            min_voters: 3,
        }
    }
}

/// Why the times cannot be used.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum TuningError {
    /// An election could start although the leader is alive.
    #[error(
        "the shortest election time ({election_min:?}) must be at least three heartbeats ({heartbeat:?})"
    )]
    ElectionTooShort { election_min: Duration, heartbeat: Duration },
    /// Without a range there is no random delay, and votes are split.
    #[error("the longest election time ({election_max:?}) must be over the shortest ({election_min:?})")]
    NoJitter { election_min: Duration, election_max: Duration },
    /// Proposals would fail before a new leader can be elected.
    #[error(
        "the time limit for requests ({request_timeout:?}) must be at least three times the longest election time ({election_max:?})"
    )]
    RequestTimeoutTooShort { request_timeout: Duration, election_max: Duration },
    /// A number is zero or out of range.
    #[error("{0} is out of range")]
    OutOfRange(&'static str),
}

impl RaftTuning {
    /// For this long after the last contact with the leader, no voter grants a vote.
    pub(crate) fn lease(&self) -> Duration {
        self.election_min * 3 / 4
    }

    pub(crate) fn to_openraft_config(&self) -> Result<openraft::Config, TuningError> {
        let min = self.election_min;
        let max = self.election_max;
        if self.heartbeat < Duration::from_millis(10) {
            return Err(TuningError::OutOfRange("the heartbeat"));
        }
        if min < self.heartbeat * 3 {
            return Err(TuningError::ElectionTooShort { election_min: min, heartbeat: self.heartbeat });
        }
        if max <= min {
            return Err(TuningError::NoJitter { election_min: min, election_max: max });
        }
        if self.request_timeout < max * 3 {
            return Err(TuningError::RequestTimeoutTooShort {
                request_timeout: self.request_timeout,
                election_max: max,
            });
        }
        if self.snapshot_every == 0 || self.append_entries == 0 {
            return Err(TuningError::OutOfRange("a number of entries"));
        }
        // `election` decides when a node starts an election, so openraft uses its election times only as a lease. It refuses writes
        // outside that lease, which must therefore cover the slowest quorum that `has_quorum` accepts.
        let lease = millis(max * 2);
        let config = openraft::Config {
            cluster_name: "passquorum".into(),
            enable_elect: false,
            enable_leader_restore: Some(false),
            // With this the leader announces only commits that it has applied, which are on its own disk: `WitnessTable::record_leader`
            // relies on that. No read is relaxed.
            enable_relaxed_read: Some(true),
            heartbeat_interval: millis(self.heartbeat),
            // A recent write or read replaces a heartbeat.
            heartbeat_min_interval: Some(millis(self.heartbeat / 2)),
            election_timeout_min: lease - 1,
            election_timeout_max: lease,
            install_snapshot_timeout: 30_000,
            max_payload_entries: self.append_entries,

            // `tasks::snapshots` decides.
            snapshot_policy: openraft::SnapshotPolicy::Never,
            max_in_snapshot_log_to_keep: self.keep_entries,
            ..openraft::Config::default()
        };
        config.validate().map_err(|_| TuningError::OutOfRange("the set of times as a whole"))
    }
}

fn millis(span: Duration) -> u64 {
    u64::try_from(span.as_millis()).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    #[test]
    fn the_default_is_valid_and_each_contradiction_is_named() {
        assert!(RaftTuning::default().to_openraft_config().is_ok());
        let with = |change: fn(&mut RaftTuning)| {
            let mut tuning = RaftTuning::default();
            change(&mut tuning);
            tuning.to_openraft_config().unwrap_err()
        };
        let short = with(|t| t.election_min = Duration::from_millis(400));
        assert_matches!(short, TuningError::ElectionTooShort { .. });
        assert_matches!(with(|t| t.election_max = t.election_min), TuningError::NoJitter { .. });
        assert_matches!(
            with(|t| t.request_timeout = Duration::from_secs(1)),
            TuningError::RequestTimeoutTooShort { .. }
        );
        assert_matches!(with(|t| t.snapshot_every = 0), TuningError::OutOfRange(_));
    }
}
