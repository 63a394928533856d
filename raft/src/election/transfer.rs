//! Transfers leadership on request. openraft 0.9 has no message for this, so it is done in these steps:
//!
//! 1. The leader accepts no proposals and no reads, and waits until the target has its whole log.
//! 2. It sends a last heartbeat and waits until its lease has expired on all voters.
//! 3. It asks the target to start an election, which the target wins before any other voter starts one.
//! 4. If the target does not become leader soon, the old leader resumes its heartbeats and keeps leading.
//!
//! The cluster accepts no writes for about the longest election time. A crash during the transfer leads to a normal
//! election.

use crate::member::Member;
use crate::replication::peer::PeerError;
use crate::transport::client::CallError;
use crate::transport::request::PeerRequestKind;
use crate::wire::EmptyMessage;
use passquorum_domain::ports::MembershipError;
use passquorum_domain::types::ids::NodeId;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

/// The time limit for the target to receive the rest of the log.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(2);
/// The pause between two requests to start an election.
const ELECTION_RETRY_DELAY: Duration = Duration::from_millis(300);
/// How often the target is asked to start an election.
const MAX_ELECTION_ATTEMPTS: u32 = 5;

/// Ends the transfer in every case, even if its caller has gone.
struct TransferGuard<'a, F: Fn()> {
    is_transferring: &'a AtomicBool,
    resume_heartbeats: F,
}

impl<'a, F: Fn()> TransferGuard<'a, F> {
    fn try_acquire(is_transferring: &'a AtomicBool, resume_heartbeats: F) -> Option<Self> {
        // No guard may be built here: dropping it would end the transfer of another caller.
        if is_transferring.swap(true, Ordering::SeqCst) {
            return None;
        }
        Some(Self { is_transferring, resume_heartbeats })
    }
}

impl<F: Fn()> Drop for TransferGuard<'_, F> {
    fn drop(&mut self) {
        (self.resume_heartbeats)();
        self.is_transferring.store(false, Ordering::SeqCst);
    }
}

impl Member {
    pub(crate) async fn transfer_leadership(&self, to: Option<NodeId>) -> Result<NodeId, MembershipError> {
        let target = self.choose_successor(to)?;
        let target = if to.is_some() { target } else { self.avoid_tie_breaker(target).await };
        let address = self.address_of(target).ok_or(MembershipError::NoSuchNode(target))?;
        let resume_heartbeats = || self.raft.runtime_config().heartbeat(true);
        let Some(guard) = TransferGuard::try_acquire(&self.is_transferring, resume_heartbeats) else {
            return Err(MembershipError::Refused("leadership is already being transferred".into()));
        };
        self.wait_for_log(target).await?;
        self.raft.runtime_config().heartbeat(false);
        // The previous heartbeat may be almost a whole interval old. Without this last one, another voter could start
        // an election before the target is asked.
        if self.raft.trigger().heartbeat().await.is_err() {
            return Err(MembershipError::Refused("this node is stopping".into()));
        }
        // Waits for the end of the lease, but not until other voters miss the leader.
        sleep(self.tuning.lease() + self.tuning.heartbeat / 4).await;
        let peer = self.peer(target, address);
        for _ in 0..MAX_ELECTION_ATTEMPTS {
            match peer
                .send::<EmptyMessage, EmptyMessage>(
                    PeerRequestKind::Elect,
                    &EmptyMessage,
                    ELECTION_RETRY_DELAY,
                )
                .await
            {
                // Without an immediate heartbeat, another voter would soon become leader. The next regular one is up
                // to one and a half intervals away.
                Err(PeerError::Call(CallError::Refused(_))) if to.is_some() => {
                    drop(self.raft.trigger().heartbeat().await);
                    let reason =
                        format!("node {target} cannot start an election now; this node remains the leader");
                    return Err(MembershipError::Refused(reason));
                }
                Err(error) => {
                    tracing::warn!(node = %target, %error, "the next leader has not started an election yet")
                }
                Ok(EmptyMessage) => {}
            }
            if let Some(leader) = self.wait_for_other_leader(ELECTION_RETRY_DELAY).await {
                return Ok(leader);
            }
        }
        drop(guard);
        // A successor may be unable to connect to this node, which then learns of it only from the answer to a heartbeat.
        if to.is_some()
            && let Some(leader) = self.wait_for_other_leader(self.tuning.lease()).await
        {
            return Ok(leader);
        }
        Err(MembershipError::Refused(format!("node {target} was not elected; this node remains the leader")))
    }

    /// The given voter, or the one with the most complete log.
    fn choose_successor(&self, to: Option<NodeId>) -> Result<NodeId, MembershipError> {
        let metrics = self.metrics.borrow();
        let mut voters = metrics.membership_config.voter_ids().filter(|voter| *voter != self.node.0);
        if let Some(target) = to {
            if !voters.any(|voter| voter == target.0) {
                return Err(MembershipError::NoSuchNode(target));
            }
            drop(metrics);
            return if self.has_caught_up(target) {
                Ok(target)
            } else {
                Err(MembershipError::NotCaughtUp(target))
            };
        }
        let matched =
            |voter: &u64| metrics.replication.as_ref().and_then(|all| all.get(voter)).copied().flatten();
        let state = self.state();
        let is_active =
            |voter: &u64| state.instance(NodeId(*voter)).is_none_or(|instance| instance.is_active());
        let best = voters.filter(is_active).max_by_key(matched).map(NodeId);
        best.ok_or_else(|| MembershipError::QuorumAtRisk("there is no other voter".into()))
    }

    async fn wait_for_log(&self, target: NodeId) -> Result<(), MembershipError> {
        let mut metrics = self.metrics.clone();
        let complete = metrics.wait_for(|current| {
            let matched = current.replication.as_ref().and_then(|all| all.get(&target.0)).copied().flatten();
            matched.map(|log| log.index) >= current.last_log_index
        });
        match timeout(CATCH_UP_TIMEOUT, complete).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(_)) => Err(MembershipError::Refused("this node is stopping".into())),
            Err(_) => Err(MembershipError::NotCaughtUp(target)),
        }
    }

    async fn wait_for_other_leader(&self, time_limit: Duration) -> Option<NodeId> {
        let deadline = Instant::now() + time_limit;
        let mut leadership = self.leadership.clone();
        let moved = leadership.wait_for(|current| current.leader.is_some_and(|leader| leader != self.node));
        let found = tokio::time::timeout_at(deadline, moved).await.ok()?.ok()?;
        found.leader
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_refused_transfer_does_not_end_the_running_one() {
        let is_transferring = AtomicBool::new(false);
        let running = TransferGuard::try_acquire(&is_transferring, || {});
        assert!(TransferGuard::try_acquire(&is_transferring, || {}).is_none());
        assert!(is_transferring.load(Ordering::SeqCst));
        drop(running);
        assert!(!is_transferring.load(Ordering::SeqCst));
    }
}
