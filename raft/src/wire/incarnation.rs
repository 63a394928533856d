//! Identifies each start of a member by an incarnation: a number and a random id. It is written to disk before any
//! peer learns of it.
//!
//! A disk that was restored from an older copy does not contain later incarnations. A member sends its recent ones.
//! If a peer remembers a later one, or a different one with the same number, the disk is an old copy.

use crate::types::random;
use serde::{Deserialize, Serialize};

/// The most incarnations that a member sends.
const MAX_SENT_INCARNATIONS: usize = 100;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Incarnation {
    pub(crate) number: u64,
    pub(crate) id: [u8; 16],
}

/// The recent incarnations of a member, the latest one last.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct IncarnationHistory(Vec<Incarnation>);

impl IncarnationHistory {
    /// Adds a new incarnation.
    pub(crate) fn add(&mut self) {
        let id = random();
        let number = self.last().map_or(1, |incarnation| incarnation.number.saturating_add(1));
        self.0.push(Incarnation { number, id });
        let surplus = self.0.len().saturating_sub(MAX_SENT_INCARNATIONS);
        self.0.drain(..surplus);
    }

    pub(crate) fn last(&self) -> Option<Incarnation> {
        self.0.last().copied()
    }

    /// Whether an incarnation that a peer remembers is in this list, or older than the whole list.
    pub(crate) fn descends_from(&self, remembered: Incarnation) -> bool {
        let same_number = self.0.iter().find(|incarnation| incarnation.number == remembered.number);
        match same_number {
            Some(incarnation) => incarnation.id == remembered.id,
            None => self.last().is_some_and(|last| remembered.number < last.number),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn incarnations_follow_those_that_came_before_and_no_others() {
        let mut incarnations = IncarnationHistory::default();
        incarnations.add();
        let copy = incarnations.clone();
        incarnations.add();
        let second = incarnations.last().unwrap();
        incarnations.add();
        assert!(incarnations.descends_from(second) && incarnations.descends_from(copy.last().unwrap()));
        assert!(!copy.descends_from(second), "the copy ends before it");
        let mut other = copy.clone();
        other.add();
        assert!(!other.descends_from(second), "the copy was started separately");
        assert!(!IncarnationHistory::default().descends_from(second), "an empty disk");
    }

    #[test]
    fn incarnations_older_than_the_reported_history_are_accepted() {
        let mut incarnations = IncarnationHistory::default();
        incarnations.add();
        let first = incarnations.last().unwrap();
        (0..2 * MAX_SENT_INCARNATIONS).for_each(|_| incarnations.add());
        assert_eq!(incarnations.0.len(), MAX_SENT_INCARNATIONS);
        assert!(incarnations.descends_from(first));
    }
}
