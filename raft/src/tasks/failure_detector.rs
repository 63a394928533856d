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
    looked: Option<Instant>,
    members: BTreeMap<NodeId, Instant>,
}

impl MemberTimers {
    fn observe(&mut self, now: Instant, seen: &BTreeSet<NodeId>) {
        if self.looked.is_none_or(|looked| now.saturating_duration_since(looked) > MAX_OBSERVATION_GAP) {
            self.members.clear();
        }
        self.looked = Some(now);
        self.members.retain(|member, _| seen.contains(member));
        for member in seen {
            self.members.entry(*member).or_insert(now);
        }
    }

    fn span(&self, member: NodeId, now: Instant) -> Option<Duration> {
        self.members.get(&member).map(|since| now.saturating_duration_since(*since))
    }
}

/// The observations of a leader.
#[derive(Debug, Default)]
pub(crate) struct FailureDetector {
    term: u64,
    kept_up: MemberTimers,
    silent: MemberTimers,
}

impl FailureDetector {
    /// Starts again for a new term.
    pub(crate) fn lead(&mut self, term: u64) {
        if self.term != term {
            *self = Self { term, ..Self::default() };
        }
    }

    /// Records the members that are close to the leader's log now.
    pub(crate) fn keep_up(&mut self, now: Instant, seen: &BTreeSet<NodeId>) {
        self.kept_up.observe(now, seen);
    }

    /// Records the members that do not answer now.
    pub(crate) fn fall_silent(&mut self, now: Instant, seen: &BTreeSet<NodeId>) {
        self.silent.observe(now, seen);
    }

    /// Whether a member has been close to the log without interruption for at least this long.
    pub(crate) fn is_stable(&self, member: NodeId, now: Instant, least: Duration) -> bool {
        self.kept_up.span(member, now).is_some_and(|span| span >= least)
    }

    /// The one of these members that has been silent longest, if that is at least this long.
    pub(crate) fn dead(&self, now: Instant, least: Duration, of: &BTreeSet<NodeId>) -> Option<NodeId> {
        let silent = of.iter().filter_map(|node| Some((self.silent.span(*node, now)?, *node)));
        silent.max().filter(|(span, _)| *span >= least).map(|(_, node)| node)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LEAST: Duration = Duration::from_secs(5);

    fn nodes(ids: &[u64]) -> BTreeSet<NodeId> {
        ids.iter().copied().map(NodeId).collect()
    }

    fn seconds(count: u64) -> Duration {
        Duration::from_secs(count)
    }

    #[test]
    fn only_who_keeps_up_all_the_time_is_stable() {
        let begun = Instant::now();
        let mut detector = FailureDetector::default();
        for (at, seen) in [(0, &[4, 5][..]), (2, &[4]), (4, &[4, 5]), (5, &[4, 5])] {
            detector.keep_up(begun + seconds(at), &nodes(seen));
        }
        let stable = |node, at| detector.is_stable(NodeId(node), begun + seconds(at), LEAST);
        assert!(stable(4, 5) && !stable(4, 4), "counted from the first observation");
        assert!(!stable(5, 5) && stable(5, 9), "it fell behind in between");
        assert!(!stable(6, 9), "it was never seen to keep up");
    }

    #[test]
    fn a_new_term_and_a_leader_that_was_held_up_begin_anew() {
        let begun = Instant::now();
        let mut detector = FailureDetector::default();
        detector.lead(1);
        detector.keep_up(begun, &nodes(&[4]));
        detector.lead(1);
        assert!(detector.is_stable(NodeId(4), begun + LEAST, LEAST));
        detector.lead(2);
        assert!(!detector.is_stable(NodeId(4), begun + LEAST, LEAST));
        detector.fall_silent(begun, &nodes(&[4]));
        let late = begun + MAX_OBSERVATION_GAP + seconds(1);
        detector.fall_silent(late, &nodes(&[4]));
        assert_eq!(detector.dead(late, LEAST, &nodes(&[3, 4])), None, "nothing was observed in between");
        assert_eq!(detector.dead(late + LEAST, LEAST, &nodes(&[3, 4])), Some(NodeId(4)));
    }

    #[test]
    fn the_one_that_is_silent_longest_is_dead_after_its_time() {
        let begun = Instant::now();
        let mut detector = FailureDetector::default();
        detector.fall_silent(begun, &nodes(&[4]));
        detector.fall_silent(begun + seconds(1), &nodes(&[2, 4]));
        let dead = |at, of: &[u64]| detector.dead(begun + seconds(at), LEAST, &nodes(of));
        assert_eq!(dead(4, &[1, 2, 3, 4]), None);
        assert_eq!(dead(9, &[1, 2, 3, 4]), Some(NodeId(4)));
        assert_eq!(dead(9, &[1, 2, 3, 5]), Some(NodeId(2)));
        assert_eq!(dead(9, &[1, 3, 5, 6]), None);
    }
}
