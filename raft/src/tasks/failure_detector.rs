//! Tracks how long each member has kept up or has been silent, as one leader saw it in one term. This code neither acts
//! nor reads a clock; the caller passes the observations and the time.
//!
//! A new leader starts from nothing. So does a leader that was delayed itself, because it must not blame other members
//! for its own absence.

use passquorum_domain::types::ids::NodeId;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::Instant;

/// After a gap of this length, the leader has not observed anything in between.
const MAX_OBSERVATION_GAP: Duration = Duration::from_secs(10);

/// Since when each member has been in one state without interruption.
#[derive(Debug, Default)]
struct MemberTimers {
    observed_at: Option<Instant>,
    members: BTreeMap<NodeId, Instant>,
}

impl MemberTimers {
    fn observe(&mut self, now: Instant, nodes: &BTreeSet<NodeId>) {
        if self
            .observed_at
            .is_none_or(|observed_at| now.saturating_duration_since(observed_at) > MAX_OBSERVATION_GAP)
        {
            self.members.clear();
        }
        self.observed_at = Some(now);
        self.members.retain(|member, _| nodes.contains(member));
        for member in nodes {
            self.members.entry(*member).or_insert(now);
        }
    }

    fn elapsed(&self, member: NodeId, now: Instant) -> Option<Duration> {
        self.members.get(&member).map(|since| now.saturating_duration_since(*since))
    }
}

/// The observations of a leader.
#[derive(Debug, Default)]
pub(crate) struct FailureDetector {
    term: u64,
    caught_up: MemberTimers,
    silent: MemberTimers,
}

impl FailureDetector {
    /// Starts again for a new term.
    pub(crate) fn set_term(&mut self, term: u64) {
        if self.term != term {
            *self = Self { term, ..Self::default() };
        }
    }

    /// Records the members that are close to the leader's log now.
    pub(crate) fn record_caught_up(&mut self, now: Instant, nodes: &BTreeSet<NodeId>) {
        self.caught_up.observe(now, nodes);
    }

    /// Records the members that do not answer now.
    pub(crate) fn record_silent(&mut self, now: Instant, nodes: &BTreeSet<NodeId>) {
        self.silent.observe(now, nodes);
    }

    /// Whether a member has been close to the log without interruption for at least this long.
    pub(crate) fn is_stable(&self, member: NodeId, now: Instant, min_duration: Duration) -> bool {
        self.caught_up.elapsed(member, now).is_some_and(|span| span >= min_duration)
    }

    /// The one of these members that has been silent longest, if that is at least this long.
    pub(crate) fn find_dead(
        &self,
        now: Instant,
        min_duration: Duration,
        candidates: &BTreeSet<NodeId>,
    ) -> Option<NodeId> {
        let silent = candidates.iter().filter_map(|node| Some((self.silent.elapsed(*node, now)?, *node)));
        silent.max().filter(|(span, _)| *span >= min_duration).map(|(_, node)| node)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIN_DURATION: Duration = Duration::from_secs(5);

    fn nodes(ids: &[u64]) -> BTreeSet<NodeId> {
        ids.iter().copied().map(NodeId).collect()
    }

    fn seconds(count: u64) -> Duration {
        Duration::from_secs(count)
    }

    #[test]
    fn only_continuously_current_nodes_are_stable() {
        let started_at = Instant::now();
        let mut detector = FailureDetector::default();
        for (at, seen) in [(0, &[4, 5][..]), (2, &[4]), (4, &[4, 5]), (5, &[4, 5])] {
            detector.record_caught_up(started_at + seconds(at), &nodes(seen));
        }
        let stable = |node, at| detector.is_stable(NodeId(node), started_at + seconds(at), MIN_DURATION);
        assert!(stable(4, 5) && !stable(4, 4), "counted from the first observation");
        assert!(!stable(5, 5) && stable(5, 9), "it fell behind in between");
        assert!(!stable(6, 9), "it was never seen to keep up");
    }

    #[test]
    fn a_new_term_and_a_leader_that_was_held_up_begin_anew() {
        let started_at = Instant::now();
        let mut detector = FailureDetector::default();
        detector.set_term(1);
        detector.record_caught_up(started_at, &nodes(&[4]));
        detector.set_term(1);
        assert!(detector.is_stable(NodeId(4), started_at + MIN_DURATION, MIN_DURATION));
        detector.set_term(2);
        assert!(!detector.is_stable(NodeId(4), started_at + MIN_DURATION, MIN_DURATION));
        detector.record_silent(started_at, &nodes(&[4]));
        let late = started_at + MAX_OBSERVATION_GAP + seconds(1);
        detector.record_silent(late, &nodes(&[4]));
        assert_eq!(
            detector.find_dead(late, MIN_DURATION, &nodes(&[3, 4])),
            None,
            "nothing was observed in between"
        );
        assert_eq!(detector.find_dead(late + MIN_DURATION, MIN_DURATION, &nodes(&[3, 4])), Some(NodeId(4)));
    }

    #[test]
    fn first_silent_node_is_dead_after_the_timeout() {
        let started_at = Instant::now();
        let mut detector = FailureDetector::default();
        detector.record_silent(started_at, &nodes(&[4]));
        detector.record_silent(started_at + seconds(1), &nodes(&[2, 4]));
        let dead = |at, candidates: &[u64]| {
            detector.find_dead(started_at + seconds(at), MIN_DURATION, &nodes(candidates))
        };
        assert_eq!(dead(4, &[1, 2, 3, 4]), None);
        assert_eq!(dead(9, &[1, 2, 3, 4]), Some(NodeId(4)));
        assert_eq!(dead(9, &[1, 2, 3, 5]), Some(NodeId(2)));
        assert_eq!(dead(9, &[1, 3, 5, 6]), None);
    }
}
