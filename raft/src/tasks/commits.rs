//! Announces commits that the leader held back, as soon as its own disk has written them.

use crate::member::Member;
use crate::replication::network::DeferredCommit;
use passquorum_storage::DurabilityWatch;
use std::sync::{Arc, Weak};

/// Announces held-back commits once they are durable, as long as the member lives.
pub(crate) async fn run(
    deferred_commit: Arc<DeferredCommit>,
    member: Weak<Member>,
    mut durable: DurabilityWatch,
) {
    let mut newest = deferred_commit.subscribe();
    while newest.changed().await.is_ok() {
        let Some(commit) = *newest.borrow_and_update() else { continue };
        if durable.wait_for(commit).await.is_err() {
            return;
        }
        let Some(member) = member.upgrade() else { return };
        // A leader that is transferring leadership sends no heartbeats.
        if member.is_leader() && member.raft.trigger().heartbeat().await.is_err() {
            return;
        }
    }
}
