//! Publishes the current leader and its term. The term protects actions outside the cluster that only the leader may
//! take.

use crate::replication::Raft;
use crate::types::TypeConfig;
use openraft::RaftMetrics;
use openraft::rt::WatchReceiver as _;
use passquorum_domain::ports::Leadership;
use passquorum_domain::types::ids::NodeId;
use tokio::sync::watch;

/// `None` if Raft has failed. Its last metrics may describe something that never reached its disk.
fn from_metrics(metrics: &RaftMetrics<TypeConfig>) -> Option<Leadership> {
    metrics
        .running_state
        .is_ok()
        .then(|| Leadership { leader: metrics.current_leader.map(NodeId), term: metrics.current_term })
}

/// Follows Raft's metrics until Raft stops.
pub(crate) async fn publish(raft: Raft, leadership: watch::Sender<Leadership>) {
    let mut metrics = raft.metrics();
    loop {
        let current = from_metrics(&metrics.borrow_and_update());
        let Some(current) = current else { return leadership.send_modify(|last| last.leader = None) };
        leadership.send_if_modified(|previous| std::mem::replace(previous, current) != current);
        if metrics.changed().await.is_err() {
            return;
        }
    }
}
