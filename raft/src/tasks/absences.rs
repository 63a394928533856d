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
    told: Option<Instant>,
}

#[derive(Debug, Default)]
pub(crate) struct AbsenceTracker(BTreeMap<NodeId, MemberAbsence>);

impl AbsenceTracker {
    /// Records which members answered, and returns the changes to log. Members that were not asked have left the
    /// cluster.
    pub(crate) fn note(
        &mut self,
        now: Instant,
        answers: &BTreeMap<NodeId, bool>,
    ) -> Vec<(NodeId, AbsenceEvent)> {
        self.0.retain(|node, _| answers.contains_key(node));
        answers
            .iter()
            .filter_map(|(node, answered)| Some((*node, self.news(*node, now, *answered)?)))
            .collect()
    }

    fn news(&mut self, node: NodeId, now: Instant, answered: bool) -> Option<AbsenceEvent> {
        let away = |absence: &MemberAbsence| now.saturating_duration_since(absence.since);
        if answered {
            let absence = self.0.remove(&node)?;
            return absence.told.map(|_| AbsenceEvent::Recovered(away(&absence)));
        }
        let absence = self.0.entry(node).or_insert(MemberAbsence { since: now, told: None });
        let news = match absence.told {
            None if away(absence) >= MISSING_THRESHOLD => AbsenceEvent::Missing,
            Some(told) if now.saturating_duration_since(told) >= REMINDER_INTERVAL => {
                AbsenceEvent::StillMissing(away(absence))
            }
            _ => return None,
        };
        absence.told = Some(now);
        Some(news)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NODE: NodeId = NodeId(3);

    fn heard(answers: bool) -> BTreeMap<NodeId, bool> {
        BTreeMap::from([(NodeId(1), true), (NODE, answers)])
    }

    #[test]
    fn a_day_without_a_node_is_a_handful_of_lines_and_its_return_is_one() {
        let begun = Instant::now();
        let mut absences = AbsenceTracker::default();
        let looks = (0..24 * 60 * 60).step_by(5).map(|second| begun + Duration::from_secs(second));
        let told: Vec<_> = looks.flat_map(|now| absences.note(now, &heard(false))).collect();
        let hours = |hours: u64| Duration::from_secs(hours * 60 * 60);
        assert_eq!(told[0], (NODE, AbsenceEvent::Missing));
        assert_eq!(told.len(), 4, "{told:?}");
        let day = begun + hours(24);
        assert_eq!(absences.note(day, &heard(true)), [(NODE, AbsenceEvent::Recovered(hours(24)))]);
        assert_eq!(absences.note(day, &heard(true)), []);
    }

    #[test]
    fn one_answer_that_came_late_and_a_node_that_was_removed_are_no_news() {
        let begun = Instant::now();
        let mut absences = AbsenceTracker::default();
        assert_eq!(absences.note(begun, &heard(false)), []);
        assert_eq!(absences.note(begun + MISSING_THRESHOLD, &heard(true)), []);
        assert_eq!(absences.note(begun + MISSING_THRESHOLD, &heard(false)), [], "it starts again");
        assert_eq!(
            absences.note(begun + 2 * MISSING_THRESHOLD, &heard(false)),
            [(NODE, AbsenceEvent::Missing)]
        );
        assert_eq!(absences.note(begun + 3 * MISSING_THRESHOLD, &BTreeMap::new()), []);
        assert_eq!(absences.note(begun + 4 * MISSING_THRESHOLD, &heard(true)), []);
    }
}
