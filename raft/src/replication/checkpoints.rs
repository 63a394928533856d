//! Digests of the state at log indexes that every member passes.
//!
//! The digest at an index is known when the next command arrives, because the entries between the two do not change
//! the state. A member that was restored from cells does not know its earlier digests and reports none.

use crate::wire::digests::DigestCheckpoint;
use passquorum_storage::CellsDigest;
use std::collections::VecDeque;
use std::sync::Arc;

/// The number of log entries between two checkpoints.
pub(crate) const ENTRIES_PER_CHECKPOINT: u64 = 256;
/// How many checkpoints are kept.
const MAX_CHECKPOINTS: usize = 64;

/// The checkpoints of one member, oldest first.
#[derive(Debug, Clone)]
pub(crate) struct CheckpointHistory {
    /// The last command that was applied. `None` if the state was restored.
    last_index: Option<u64>,
    checkpoints: Arc<VecDeque<DigestCheckpoint>>,
}

impl CheckpointHistory {
    /// For a state that has applied nothing yet.
    pub(crate) fn for_empty_state() -> Self {
        Self { last_index: Some(0), checkpoints: Arc::default() }
    }

    /// For a state that was restored.
    pub(crate) fn for_restored_state() -> Self {
        Self { last_index: None, checkpoints: Arc::default() }
    }

    /// Call this before the command at `index` is applied to a state with this digest.
    pub(crate) fn advance_to(&mut self, index: u64, digest: CellsDigest) {
        let mark = index.saturating_sub(1) / ENTRIES_PER_CHECKPOINT * ENTRIES_PER_CHECKPOINT;
        let passed = self.last_index.is_some_and(|last_index| last_index <= mark);
        self.last_index = Some(index);
        if mark == 0 || !passed {
            return;
        }
        let checkpoints = Arc::make_mut(&mut self.checkpoints);
        if checkpoints.len() == MAX_CHECKPOINTS {
            checkpoints.pop_front();
        }
        checkpoints.push_back(DigestCheckpoint { index: mark, digest });
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = DigestCheckpoint> + '_ {
        self.checkpoints.iter().copied()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn digest(number: u64) -> CellsDigest {
        let mut digest = CellsDigest::default();
        digest.add(b"number", &number.to_be_bytes());
        digest
    }

    fn indexes(checkpoints: &CheckpointHistory) -> Vec<u64> {
        checkpoints.iter().map(|checkpoint| checkpoint.index).collect()
    }

    #[test]
    fn a_checkpoint_is_the_state_before_the_first_command_behind_it() {
        let mut all = CheckpointHistory::for_empty_state();
        for index in (1..=ENTRIES_PER_CHECKPOINT).chain([
            ENTRIES_PER_CHECKPOINT + 9,
            3 * ENTRIES_PER_CHECKPOINT,
            3 * ENTRIES_PER_CHECKPOINT + 1,
        ]) {
            all.advance_to(index, digest(index));
        }
        let expected = [
            (ENTRIES_PER_CHECKPOINT, ENTRIES_PER_CHECKPOINT + 9),
            (2 * ENTRIES_PER_CHECKPOINT, 3 * ENTRIES_PER_CHECKPOINT),
            (3 * ENTRIES_PER_CHECKPOINT, 3 * ENTRIES_PER_CHECKPOINT + 1),
        ];
        let expected = expected.map(|(index, command)| DigestCheckpoint { index, digest: digest(command) });
        assert_eq!(all.iter().collect::<Vec<_>>(), expected);
    }

    #[test]
    fn a_restored_state_claims_nothing_about_what_it_did_not_see() {
        let mut all = CheckpointHistory::for_restored_state();
        all.advance_to(ENTRIES_PER_CHECKPOINT + 5, digest(1));
        assert!(indexes(&all).is_empty());
        all.advance_to(2 * ENTRIES_PER_CHECKPOINT + 1, digest(2));
        assert_eq!(indexes(&all), [2 * ENTRIES_PER_CHECKPOINT]);
    }

    #[test]
    fn checkpoint_count_is_bounded() {
        let mut all = CheckpointHistory::for_empty_state();
        (1..200).for_each(|n| all.advance_to(n * ENTRIES_PER_CHECKPOINT + 1, digest(n)));
        assert_eq!(
            (indexes(&all).len(), indexes(&all).last()),
            (MAX_CHECKPOINTS, Some(&(199 * ENTRIES_PER_CHECKPOINT)))
        );
    }
}
