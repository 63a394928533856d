//! Answers candidates. A voter that still hears its leader supports only the successor whom that leader has chosen.

use crate::member::Member;
use crate::transport::frame::PeerRefusal;
use crate::wire::consensus::{VoteRequest, VoteResponse};
use crate::wire::{PreVoteRequest, PreVoteResponse};
use openraft::ServerState;
use openraft::rt::WatchReceiver as _;
use passquorum_storage::raft_types::Vote;
use std::sync::atomic::Ordering;
use tokio::time::Instant;

impl Member {
    fn misses_leader(&self) -> bool {
        if self.is_in_state(ServerState::Leader) {
            !self.has_quorum()
        } else {
            self.leader_contact.last() + self.tuning.lease() < Instant::now()
        }
    }

    /// Whether this node would vote for a peer that has lost contact with the leader.
    pub(crate) fn handle_pre_vote(&self, request: &PreVoteRequest) -> PreVoteResponse {
        // Another term would end the one that this node is starting.
        let is_campaigning = self.election_lock.try_lock().is_err();
        PreVoteResponse(
            self.misses_leader() && !is_campaigning && request.last >= self.durable.last_appended(),
        )
    }

    pub(crate) async fn handle_vote(
        &self,
        request: VoteRequest,
        transfer_from: Option<Vote>,
    ) -> Result<VoteResponse, PeerRefusal> {
        let VoteRequest { vote, last_log_id } = request;
        let last_vote = self.metrics.borrow_watched().vote;
        // openraft's lease is longer than ours, and it is waived for a transfer. No read relies on either.
        let is_lease_over = self.misses_leader() || self.is_transferring.load(Ordering::SeqCst);
        let leadership_transfer_from = if is_lease_over { Some(last_vote) } else { transfer_from };
        // The candidate that this node last voted for never became leader: this node's slow disk may make
        // every vote arrive too late. Then only this node can win an election.
        let was_wasted = !last_vote.committed && last_vote.leader_id.node_id == vote.leader_id.node_id;
        if !was_wasted && self.handle_pre_vote(&PreVoteRequest { last: last_log_id }).0 {
            // While the disk writes the vote, this node must not start an election against the candidate.
            self.leader_contact.record();
        }
        let request = openraft::raft::VoteRequest { vote, last_log_id, leadership_transfer_from };
        let openraft::raft::VoteResponse { vote, vote_granted, last_log_id } =
            self.raft.vote(request).await.map_err(|_| PeerRefusal::NotRunning)?;
        if vote_granted {
            self.leader_contact.record();
        }
        Ok(VoteResponse { vote, vote_granted, last_log_id })
    }
}
