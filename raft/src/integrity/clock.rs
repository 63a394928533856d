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
    pub(crate) fit: bool,
    /// Whether the clock was compared, or there is no other voter. Until then this member may not lead.
    pub(crate) compared: bool,
}

impl Default for ClockStatus {
    fn default() -> Self {
        Self { offset_ms: None, fit: true, compared: false }
    }
}

impl ClockStatus {
    pub(crate) fn lets_lead(self) -> bool {
        self.fit && self.compared
    }

    /// For the only voter, whose clock is the realm's.
    pub(crate) fn of_the_only_voter() -> Self {
        Self { compared: true, ..Self::default() }
    }

    /// The result of a round, from how far this clock is ahead of each voter that answered. If too few voters
    /// answered to decide which clock is wrong, the previous result stays.
    pub(crate) fn after(self, mut ahead: Vec<i64>) -> Self {
        ahead.sort_unstable();
        // Of two middle values the nearer one counts, as this clock is a vote too. Otherwise one wrong peer makes two right clocks look wrong.
        let middle = ahead.get(ahead.len().saturating_sub(1) / 2..=ahead.len() / 2).unwrap_or_default();
        let offset_ms = middle.iter().copied().min_by_key(|ahead| ahead.unsigned_abs());
        let clocks = ahead.len() + 1;
        let far = ahead.iter().filter(|ahead| ahead.unsigned_abs() > MAX_CLOCK_OFFSET.0).count();
        let fit = match far {
            far if far * 2 > clocks => false,
            far if far * 2 < clocks && !ahead.is_empty() => true,
            _ => self.fit,
        };
        Self { offset_ms, fit, compared: self.compared || !ahead.is_empty() }
    }
}

/// How far this clock is ahead of a peer's. The answer is assumed to come from the middle of the round trip that has
/// just ended.
pub(crate) fn ahead(now: Timestamp, round_trip: Duration, theirs: Timestamp) -> i64 {
    let half = Span(u64::try_from(round_trip.as_millis() / 2).unwrap_or(u64::MAX));
    let middle = now.minus(half);
    let distance = |later: Timestamp, earlier| i64::try_from(later.since(earlier).0).unwrap_or(i64::MAX);
    if middle >= theirs { distance(middle, theirs) } else { distance(theirs, middle).saturating_neg() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_round_trip_is_taken_into_account_and_both_directions_are_known() {
        let now = Timestamp(100_000);
        let trip = Duration::from_millis(2000);
        assert_eq!(ahead(now, trip, Timestamp(99_000)), 0);
        assert_eq!(ahead(now, trip, Timestamp(90_000)), 9_000);
        assert_eq!(ahead(now, trip, Timestamp(105_000)), -6_000);
        assert_eq!(ahead(Timestamp(0), trip, Timestamp(u64::MAX)), -i64::MAX);
    }

    #[test]
    fn what_was_wrong_stays_wrong_until_enough_clocks_say_otherwise() {
        let wrong = ClockStatus { fit: false, ..ClockStatus::default() };
        assert!(!wrong.after(vec![]).fit && !wrong.after(vec![90_000]).fit);
        assert!(wrong.after(vec![10]).fit && wrong.after(vec![10, 90_000]).fit);
    }

    #[test]
    fn nobody_leads_by_a_clock_that_was_never_compared() {
        let new = ClockStatus::default();
        assert!(!new.lets_lead() && !new.after(vec![]).lets_lead());
        assert!(new.after(vec![10]).lets_lead() && new.after(vec![10]).after(vec![]).lets_lead());
        assert!(!new.after(vec![90_000, 90_000]).lets_lead());
        assert!(ClockStatus::of_the_only_voter().lets_lead());
    }

    #[test]
    fn only_who_is_far_from_a_majority_may_not_lead() {
        let fit = |ahead: &[i64]| ClockStatus::default().after(ahead.to_vec()).fit;
        assert!(fit(&[]) && fit(&[0, 5]) && fit(&[30_000, -30_000]));
        assert!(!fit(&[90_000, 90_010]), "this clock is wrong");
        assert!(fit(&[0, -90_000]), "another clock is wrong");
        assert!(fit(&[90_000]), "with two voters neither clock counts as wrong");
        assert!(!fit(&[-40_000, -40_000, -40_000, 0]) && fit(&[-40_000, -40_000, 0, 0]));
        assert_eq!(ClockStatus::default().after(vec![7, 90_000, 8]).offset_ms, Some(8));
        for wrong in [120_000, -120_000] {
            assert_eq!(ClockStatus::default().after(vec![7, wrong]).offset_ms, Some(7));
        }
    }
}
