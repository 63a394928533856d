//! Decides what to log about members that do not answer: one line when a member is missing, occasional reminders, and
//! one line when it is back. Every single failure is logged only at `debug`.

use passquorum_domain::types::ids::NodeId;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::Instant;

/// A member that is silent for less time is busy or restarting.
const MISSING_THRESHOLD: Duration = Duration::from_secs(5);
/// The time between two reminders about the same member.
const REMINDER_INTERVAL: Duration = Duration::from_secs(6 * 60 * 60);

/// A change to log about a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AbsenceEvent {
    /// It no longer answers.
    Missing,
    /// It has not answered for this long.
    StillMissing(Duration),
    /// It answers again after this time.
    Recovered(Duration),
}

#[derive(Debug)]
struct MemberAbsence {
    since: Instant,
    logged_at: Option<Instant>,
}

#[derive(Debug, Default)]
pub(crate) struct AbsenceTracker(BTreeMap<NodeId, MemberAbsence>);

impl AbsenceTracker {
    /// Records which members answered, and returns the changes to log. Members that were not asked have left the
    /// cluster.
    pub(crate) fn record_round(
        &mut self,
        now: Instant,
        responsive: &BTreeMap<NodeId, bool>,
    ) -> Vec<(NodeId, AbsenceEvent)> {
        self.0.retain(|node, _| responsive.contains_key(node));
        responsive
            .iter()
            .filter_map(|(node, responded)| Some((*node, self.record_member(*node, now, *responded)?)))
            .collect()
    }

    fn record_member(&mut self, node: NodeId, now: Instant, responded: bool) -> Option<AbsenceEvent> {
        let absent_for = |absence: &MemberAbsence| now.saturating_duration_since(absence.since);
        if responded {
            let absence = self.0.remove(&node)?;
            return absence.logged_at.map(|_| AbsenceEvent::Recovered(absent_for(&absence)));
        }
        let absence = self.0.entry(node).or_insert(MemberAbsence { since: now, logged_at: None });
        let event = match absence.logged_at {
            None if absent_for(absence) >= MISSING_THRESHOLD => AbsenceEvent::Missing,
            Some(logged_at) if now.saturating_duration_since(logged_at) >= REMINDER_INTERVAL => {
                AbsenceEvent::StillMissing(absent_for(absence))
            }
            _ => return None,
        };
        absence.logged_at = Some(now);
        Some(event)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NODE: NodeId = NodeId(3);

    fn heard(responsive: bool) -> BTreeMap<NodeId, bool> {
        BTreeMap::from([(NodeId(1), true), (NODE, responsive)])
    }

    #[test]
    fn a_day_without_a_node_is_a_handful_of_lines_and_its_return_is_one() {
        let started_at = Instant::now();
        let mut absences = AbsenceTracker::default();
        let looks = (0..24 * 60 * 60).step_by(5).map(|second| started_at + Duration::from_secs(second));
        let reports: Vec<_> = looks.flat_map(|now| absences.record_round(now, &heard(false))).collect();
        let hours = |hours: u64| Duration::from_secs(hours * 60 * 60);
        assert_eq!(reports[0], (NODE, AbsenceEvent::Missing));
        assert_eq!(reports.len(), 4, "{reports:?}");
        let day = started_at + hours(24);
        assert_eq!(absences.record_round(day, &heard(true)), [(NODE, AbsenceEvent::Recovered(hours(24)))]);
        assert_eq!(absences.record_round(day, &heard(true)), []);
    }

    #[test]
    fn one_answer_that_came_late_and_a_node_that_was_removed_are_no_news() {
        let started_at = Instant::now();
        let mut absences = AbsenceTracker::default();
        assert_eq!(absences.record_round(started_at, &heard(false)), []);
        assert_eq!(absences.record_round(started_at + MISSING_THRESHOLD, &heard(true)), []);
        assert_eq!(
            absences.record_round(started_at + MISSING_THRESHOLD, &heard(false)),
            [],
            "it starts again"
        );
        assert_eq!(
            absences.record_round(started_at + 2 * MISSING_THRESHOLD, &heard(false)),
            [(NODE, AbsenceEvent::Missing)]
        );
        assert_eq!(absences.record_round(started_at + 3 * MISSING_THRESHOLD, &BTreeMap::new()), []);
        assert_eq!(absences.record_round(started_at + 4 * MISSING_THRESHOLD, &heard(true)), []);
    }
}
