//! Transfers leadership on request.
//!
//! The leader pauses proposals and reads until its successor has the whole log. openraft then holds the election, in which no voter
//! waits for the lease. Its own trigger is not used, because a transfer that it has begun cannot be called off when the successor refuses.

use crate::member::Member;
use crate::member::internal::silence_error;
use crate::replication::peer::PeerError;
use crate::transport::client::CallError;
use crate::transport::frame::PeerRefusal;
use crate::transport::request::PeerRequestKind;
use crate::wire::EmptyMessage;
use crate::wire::consensus::TransferRequest;
use openraft::raft::TransferLeaderRequest;
use openraft::rt::WatchReceiver as _;
use passquorum_domain::ports::MembershipError;
use passquorum_domain::types::ids::NodeId;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::time::{Instant, timeout};

/// The time limit for the target to receive the rest of the log.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(2);
/// The pause between two requests to start an election.
const ELECTION_RETRY_DELAY: Duration = Duration::from_millis(300);
/// How often the target is asked to start an election.
const MAX_ELECTION_ATTEMPTS: u32 = 5;

/// Ends the transfer in every case, even if its caller has gone.
struct TransferGuard<'a>(&'a AtomicBool);

impl<'a> TransferGuard<'a> {
    fn try_acquire(is_transferring: &'a AtomicBool) -> Option<Self> {
        // No guard may be built here: dropping it would end the transfer of another caller.
        if is_transferring.swap(true, Ordering::SeqCst) {
            return None;
        }
        Some(Self(is_transferring))
    }
}

impl Drop for TransferGuard<'_> {
    fn drop(&mut self) {
        self.0.store(false, Ordering::SeqCst);
    }
}

impl Member {
    pub(crate) async fn transfer_leadership(&self, to: Option<NodeId>) -> Result<NodeId, MembershipError> {
        let target = self.choose_successor(to)?;
        let target = if to.is_some() { target } else { self.avoid_tie_breaker(target).await };
        let address = self.address_of(target).ok_or(MembershipError::NoSuchNode(target))?;
        // A named successor may have just died. Finding that out must not pause writes.
        if to.is_some() {
            self.check_answers(target).await?;
            if !self.has_caught_up(target) {
                return Err(MembershipError::NotCaughtUp(target));
            }
            self.wait_for_log(target).await?;
        }
        let Some(guard) = TransferGuard::try_acquire(&self.is_transferring) else {
            return Err(MembershipError::Refused("leadership is already being transferred".into()));
        };
        let vote = self.metrics.borrow_watched().vote;
        self.wait_for_log(target).await?;
        let peer = self.peer(target, address);
        for _ in 0..MAX_ELECTION_ATTEMPTS {
            let request = TransferRequest { leader: vote, last_log_id: self.durable.last_appended() };
            match peer.send(PeerRequestKind::Elect, &request, ELECTION_RETRY_DELAY).await {
                // Without an immediate heartbeat, another voter would soon become leader.
                Err(PeerError::Call(CallError::Refused(refusal))) if to.is_some() => {
                    tracing::warn!(node = %target, %refusal, "the next leader refuses to start an election");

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
        self.check_answers(target).await?;
        Err(MembershipError::Refused(format!("node {target} was not elected; this node remains the leader")))
    }

    /// Stands for election at the request of a peer.
    pub(crate) async fn handle_transfer(
        &self,
        from: NodeId,
        TransferRequest { leader, last_log_id }: TransferRequest,
    ) -> Result<(), PeerRefusal> {
        // A node that has just started compares its clock in a moment.
        let mut clock = self.integrity.clock.subscribe();
        drop(timeout(self.tuning.lease(), clock.wait_for(|clock| clock.compared)).await);
        if !self.integrity.clock_allows_leading() {
            return Err(PeerRefusal::Malformed);
        }
        // A former leader will notice by itself that it was replaced.
        if self.leadership.borrow().leader != Some(from) {
            return Ok(());
        }
        // Neither another voter nor this node's timer may start the next term before this election is decided.
        self.leader_contact.record_new_term();
        let Ok(_one_at_a_time) = self.election_lock.try_lock() else { return Ok(()) };
        let request = TransferLeaderRequest::new(leader, self.node.0, last_log_id);
        let Ok(Ok(())) = self.raft.handle_transfer_leader(request).await else {
            return Err(PeerRefusal::NotRunning);
        };
        // Waits until the vote is on disk.
        self.raft.with_raft_state(|_| ()).await.map_err(|_| PeerRefusal::NotRunning)
    }

    /// The given voter, or the one with the most complete log.
    fn choose_successor(&self, to: Option<NodeId>) -> Result<NodeId, MembershipError> {
        let mut voters = self.voters().into_iter().filter(|voter| *voter != self.node.0);
        if let Some(target) = to {
            return voters
                .find(|voter| *voter == target.0)
                .map(NodeId)
                .ok_or(MembershipError::NoSuchNode(target));
        }
        let metrics = self.metrics.borrow_watched();
        let matched =
            |voter: &u64| metrics.replication.as_ref().and_then(|all| all.get(voter)).copied().flatten();
        let state = self.state();
        let is_active =
            |voter: &u64| state.instance(NodeId(*voter)).is_none_or(|instance| instance.is_active());
        let unwritable = self.board.unwritable_nodes();
        // In an idle realm a dead voter has the whole log too.
        let rank = |voter: &u64| {
            let has_answered = self.has_answered_within(NodeId(*voter), self.tuning.election_min);
            (!unwritable.contains(&NodeId(*voter)), matched(voter), has_answered)
        };
        let best = voters.filter(is_active).max_by_key(rank).map(NodeId);
        best.ok_or_else(|| MembershipError::QuorumAtRisk("there is no other voter".into()))
    }

    async fn wait_for_log(&self, target: NodeId) -> Result<(), MembershipError> {
        // Entries that were proposed just before may not be in the metrics yet.
        let last = self.raft.with_raft_state(|state| state.log_ids.last().copied()).await.ok().flatten();
        let mut metrics = self.metrics.clone();
        let complete = metrics.wait_until(|current| {
            let matched = current.replication.as_ref().and_then(|all| all.get(&target.0)).copied().flatten();
            let is_paused = self.is_transferring.load(Ordering::SeqCst);
            matched >= last && (!is_paused || matched.map(|log| log.index) >= current.last_log_index)
        });
        match timeout(CATCH_UP_TIMEOUT, complete).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(_)) => Err(MembershipError::Refused("this node is stopping".into())),
            Err(_) if self.has_answered_within(target, CATCH_UP_TIMEOUT / 2) => {
                Err(MembershipError::NotCaughtUp(target))
            }
            Err(_) => Err(silence_error(target)),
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
        let running = TransferGuard::try_acquire(&is_transferring);
        assert!(TransferGuard::try_acquire(&is_transferring).is_none());
        assert!(is_transferring.load(Ordering::SeqCst));
        drop(running);
        assert!(!is_transferring.load(Ordering::SeqCst));
    }
}
