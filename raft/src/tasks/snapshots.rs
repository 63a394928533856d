//! Decides when this member takes a snapshot: when one is due, and when the stored one is damaged.
//!
//! A snapshot costs as much as the state is large. So a large state gets one only after commands have written a part of its size:
//! then the cost for each command does not grow with the realm, and a restart applies a log in proportion to the state.

use crate::member::Member;
use openraft::rt::WatchReceiver as _;
use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::time::Span;
use passquorum_storage::StoreError;
use std::sync::{Arc, Weak};
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::{sleep, timeout};

/// A snapshot of this many bytes is always worth taking.
const SMALL_STATE_BYTES: u64 = 16 << 20;
/// Beyond that, a snapshot waits until commands have written one byte for this many of the state.
const STATE_TO_WRITE_RATIO: u64 = 4;
/// Commands that wrote this many bytes count as enough entries: an entry can hold hundreds of commands.
const WRITTEN_BYTES_THRESHOLD: u64 = 256 << 20;
/// The pause between two checks of a small snapshot.
const SCRUB_INTERVAL: Duration = Duration::from_secs(10);
/// The pause is a second longer for this many bytes.
const SCRUB_BYTES_PER_SEC: u64 = 128 << 10;
/// The seconds between the checks that follow a request for a new snapshot.
const REWRITE_PAUSES: [u64; 8] = [1, 1, 2, 4, 8, 15, 30, 60];
const FINDING_SOURCE: &str = "snapshots";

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
        let newest = metrics.borrow_watched().snapshot;
        let (applied, written, state_bytes) = {
            let published = member.published.borrow();
            (published.last_applied, published.machine.written_bytes(), published.machine.bytes())
        };
        let [applied, covered] = [applied, newest].map(|id| id.map_or(0, |id| id.index + 1));
        let backlog =
            SnapshotBacklog { entries: applied.saturating_sub(covered), written: written - written_before };
        // During a rewrite openraft would ignore the request, and the wait below might never end.
        if !backlog.is_due(state_bytes, member.tuning.snapshot_every) || *member.snapshot_damaged.borrow() {
            continue;
        }
        written_before = written;
        if member.raft.trigger().snapshot().await.is_err() {
            return;
        }
        drop(member);
        if metrics.wait_until(|current| current.snapshot != newest).await.is_err() {
            return;
        }
        states.mark_changed();
    }
}

/// Verifies the stored snapshot from time to time, and when a sender has found it damaged. Returns when Raft has stopped.
pub(crate) async fn scrub(member: &Member) {
    let mut damaged = member.snapshot_damaged.subscribe();
    loop {
        let bytes = member.published.borrow().machine.bytes();
        let pause = SCRUB_INTERVAL + Duration::from_secs(bytes / SCRUB_BYTES_PER_SEC);
        drop(timeout(pause, damaged.wait_for(|is_damaged| *is_damaged)).await);
        let Some(result) = verify(member).await else { return };
        if let Err(error) = result {
            let cause = error.without_remedy();
            tracing::error!(%cause, "this node's snapshot is damaged; writing a new one from memory");
            member.snapshot_damaged.send_replace(true);
            let node = member.node;
            let finding = |code, state: &str, remedy: &str| {
                let what = format!("The snapshot of node {node} {state}.");
                Finding::new(code, what, remedy).on(node).about("snapshot").with_diagnostic(&cause)
            };
            let remedy = "Do not restart the node: it is writing a new one. If this lasts, check its disk.";
            member.board.set(FINDING_SOURCE, vec![finding(FindingCode::FileDamaged, "is damaged", remedy)]);
            let Some(()) = rewrite(member).await else { return };
            member.board.set(FINDING_SOURCE, Vec::new());
            let state = "was damaged, and the node has written a new one";
            let notice = finding(FindingCode::SnapshotRewritten, state, "Check the disk of its host.");
            member.board.raise_for(notice, Span::days(1));
        }
        member.snapshot_damaged.send_replace(false);
    }
}

/// `None` if Raft has stopped.
async fn verify(member: &Member) -> Option<Result<(), StoreError>> {
    let Some(stored) = member.raft.get_snapshot().await.ok()? else { return Some(Ok(())) };
    Some(stored.snapshot.verify_async().await.map(drop))
}

/// Returns once the stored snapshot is sound, or `None` if Raft has stopped. It polls, because openraft does not report a
/// new snapshot that ends at the same entry as the old one.
async fn rewrite(member: &Member) -> Option<()> {
    let applied = member.published.borrow().last_applied;
    loop {
        member.raft.trigger().snapshot().await.ok()?;
        for seconds in REWRITE_PAUSES {
            sleep(Duration::from_secs(seconds)).await;
            let is_known = member.metrics.borrow_watched().snapshot >= applied;
            if is_known && verify(member).await?.is_ok() {
                return Some(());
            }
        }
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
