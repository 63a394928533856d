//! Decides whether this member's clock is close enough to the others' for it to lead.
//!
//! The leader's clock decides which commands are accepted, so a leader with a wrong clock would refuse all of them. Each round
//! measures the difference to every other voter's clock. A member is wrong if its clock is too far from a majority of the
//! voters that answered. If only two voters differ, neither counts as wrong, since neither is a majority.

use passquorum_domain::types::time::{Span, Timestamp};
use std::time::Duration;

/// A member does not lead if its clock differs from the majority's by more than this. It is half of the tolerance for
/// the time of a command, so a leader within this limit accepts the commands of every member within it.
pub(crate) const MAX_CLOCK_OFFSET: Span = Span::seconds(30);

/// The result of the last clock comparison.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct ClockStatus {
    /// How far this clock is ahead of the median of the other voters, in milliseconds. `None` if no voter answered.
    pub(crate) offset_ms: Option<i64>,
    /// False if the clock differs too much from a majority of the voters that answered.
    pub(crate) is_in_sync: bool,
    /// Whether the clock was compared, or there is no other voter. Until then this member may not lead.
    pub(crate) compared: bool,
}

impl Default for ClockStatus {
    fn default() -> Self {
        Self { offset_ms: None, is_in_sync: true, compared: false }
    }
}

impl ClockStatus {
    pub(crate) fn allows_leading(self) -> bool {
        self.is_in_sync && self.compared
    }

    /// For the only voter, whose clock is the realm's.
    pub(crate) fn for_only_voter() -> Self {
        Self { compared: true, ..Self::default() }
    }

    /// The result of a round, from how far this clock is ahead of each voter that answered. If too few voters
    /// answered to decide which clock is wrong, the previous result stays.
    pub(crate) fn after_round(self, mut offsets: Vec<i64>) -> Self {
        offsets.sort_unstable();
        // Of two middle values the nearer one counts, as this clock is a vote too. Otherwise one wrong peer makes two right clocks look wrong.
        let middle = offsets.get(offsets.len().saturating_sub(1) / 2..=offsets.len() / 2).unwrap_or_default();
        let offset_ms = middle.iter().copied().min_by_key(|offset| offset.unsigned_abs());
        let clocks = offsets.len() + 1;
        let far = offsets.iter().filter(|offset| offset.unsigned_abs() > MAX_CLOCK_OFFSET.0).count();
        let is_in_sync = match far {
            far if far * 2 > clocks => false,
            far if far * 2 < clocks && !offsets.is_empty() => true,
            _ => self.is_in_sync,
        };
        Self { offset_ms, is_in_sync, compared: self.compared || !offsets.is_empty() }
    }
}

/// How far this clock is ahead of a peer's. The answer is assumed to come from the middle of the round trip that has
/// just ended.
pub(crate) fn estimate_offset_ms(now: Timestamp, rtt: Duration, peer_time: Timestamp) -> i64 {
    let half = Span(u64::try_from(rtt.as_millis() / 2).unwrap_or(u64::MAX));
    let middle = now.minus(half);
    let distance = |later: Timestamp, earlier| i64::try_from(later.since(earlier).0).unwrap_or(i64::MAX);
    if middle >= peer_time {
        distance(middle, peer_time)
    } else {
        distance(peer_time, middle).saturating_neg()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn signed_clock_offset_accounts_for_latency() {
        let now = Timestamp(100_000);
        let rtt = Duration::from_millis(2000);
        assert_eq!(estimate_offset_ms(now, rtt, Timestamp(99_000)), 0);
        assert_eq!(estimate_offset_ms(now, rtt, Timestamp(90_000)), 9_000);
        assert_eq!(estimate_offset_ms(now, rtt, Timestamp(105_000)), -6_000);
        assert_eq!(estimate_offset_ms(Timestamp(0), rtt, Timestamp(u64::MAX)), -i64::MAX);
    }

    #[test]
    fn clock_stays_unfit_until_enough_peers_agree() {
        let wrong = ClockStatus { is_in_sync: false, ..ClockStatus::default() };
        assert!(!wrong.after_round(vec![]).is_in_sync && !wrong.after_round(vec![90_000]).is_in_sync);
        assert!(wrong.after_round(vec![10]).is_in_sync && wrong.after_round(vec![10, 90_000]).is_in_sync);
    }

    #[test]
    fn unchecked_clock_prevents_leadership() {
        let new = ClockStatus::default();
        assert!(!new.allows_leading() && !new.after_round(vec![]).allows_leading());
        assert!(
            new.after_round(vec![10]).allows_leading()
                && new.after_round(vec![10]).after_round(vec![]).allows_leading()
        );
        assert!(!new.after_round(vec![90_000, 90_000]).allows_leading());
        assert!(ClockStatus::for_only_voter().allows_leading());
    }

    #[test]
    fn clock_is_unfit_only_far_from_the_majority() {
        let fit = |ahead: &[i64]| ClockStatus::default().after_round(ahead.to_vec()).is_in_sync;
        assert!(fit(&[]) && fit(&[0, 5]) && fit(&[30_000, -30_000]));
        assert!(!fit(&[90_000, 90_010]), "this clock is wrong");
        assert!(fit(&[0, -90_000]), "another clock is wrong");
        assert!(fit(&[90_000]), "with two voters neither clock counts as wrong");
        assert!(!fit(&[-40_000, -40_000, -40_000, 0]) && fit(&[-40_000, -40_000, 0, 0]));
        assert_eq!(ClockStatus::default().after_round(vec![7, 90_000, 8]).offset_ms, Some(8));
        for wrong in [120_000, -120_000] {
            assert_eq!(ClockStatus::default().after_round(vec![7, wrong]).offset_ms, Some(7));
        }
    }
}
