//! Decides when this member takes a snapshot.
//!
//! A snapshot costs as much as the state is large. So a large state gets one only after commands have written a part of its size:
//! then the cost for each command does not grow with the realm, and a restart applies a log in proportion to the state.

use crate::member::Member;
use passquorum_domain::state::RealmState;
use std::sync::{Arc, Weak};
use tokio::sync::watch;

/// A snapshot of this many bytes is always worth taking.
const SMALL_STATE_BYTES: u64 = 16 << 20;
/// Beyond that, a snapshot waits until commands have written one byte for this many of the state.
const STATE_TO_WRITE_RATIO: u64 = 4;
/// Commands that wrote this many bytes count as enough entries: an entry can hold hundreds of commands.
const WRITTEN_BYTES_THRESHOLD: u64 = 256 << 20;

/// What was applied since the last snapshot.
#[derive(Debug, Clone, Copy)]
struct SnapshotBacklog {
    entries: u64,
    /// The encoded bytes of the cells that these entries wrote.
    written: u64,
}

impl SnapshotBacklog {
    fn is_due(self, state_bytes: u64, min_entries: u64) -> bool {
        let is_long =
            self.entries >= min_entries || (self.entries > 0 && self.written >= WRITTEN_BYTES_THRESHOLD);
        is_long && self.written >= state_bytes.saturating_sub(SMALL_STATE_BYTES) / STATE_TO_WRITE_RATIO
    }
}

/// Takes snapshots as long as the member lives.
pub(crate) async fn run(member: Weak<Member>, mut states: watch::Receiver<Arc<RealmState>>) {
    let mut written_before = 0;
    while states.changed().await.is_ok() {
        let Some(member) = member.upgrade() else { return };
        let mut metrics = member.metrics.clone();
        let newest = metrics.borrow().snapshot;
        let (applied, written, state_bytes) = {
            let published = member.published.borrow();
            (published.last_applied, published.machine.written_bytes(), published.machine.bytes())
        };
        let [applied, covered] = [applied, newest].map(|id| id.map_or(0, |id| id.index + 1));
        let backlog =
            SnapshotBacklog { entries: applied.saturating_sub(covered), written: written - written_before };
        if !backlog.is_due(state_bytes, member.tuning.snapshot_every) {
            continue;
        }
        written_before = written;
        if member.raft.trigger().snapshot().await.is_err() {
            return;
        }
        drop(member);
        if metrics.wait_for(|current| current.snapshot != newest).await.is_err() {
            return;
        }
        states.mark_changed();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIB: u64 = 1 << 20;

    #[test]
    fn a_small_state_goes_by_entries_and_a_large_one_by_what_they_wrote() {
        let is_due = |state, entries, written| SnapshotBacklog { entries, written }.is_due(state, 5_000);
        assert!(is_due(10 * MIB, 5_000, 1));
        assert!(!is_due(10 * MIB, 4_999, 100 * MIB));
        assert!(is_due(10 * MIB, 600, 256 * MIB), "large entries");
        assert!(!is_due(1_040 * MIB, 300_000, 255 * MIB));
        assert!(is_due(1_040 * MIB, 300_000, 256 * MIB));
        assert!(!is_due(4_000 * MIB, 2_000, 300 * MIB));
        assert!(!is_due(10 * MIB, 0, 300 * MIB), "a snapshot from the leader has covered them");
    }
}
