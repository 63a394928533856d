//! Answers candidates. A voter that still hears and trusts its leader supports only the successor whom that leader has chosen.

use crate::member::Member;
use crate::transport::frame::PeerRefusal;
use crate::wire::consensus::{VoteRequest, VoteResponse};
use crate::wire::{PreVoteRequest, PreVoteResponse};
use openraft::ServerState;
use openraft::rt::WatchReceiver as _;
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::raft_types::Vote;
use std::sync::atomic::Ordering;
use tokio::time::Instant;

impl Member {
    /// Whether this node would hold an election with a peer, as its candidate or its voter.
    pub(super) fn would_replace_leader_with(&self, peer: NodeId) -> bool {
        if self.is_in_state(ServerState::Leader) {
            return !self.has_quorum();
        }
        let is_over = |contact: Instant| contact + self.tuning.lease() < Instant::now();
        // A leader that is heard gives way only to a pair that would do better. Otherwise each successor would be deposed too.
        is_over(self.leader_contact.last())
            || is_over(self.leader_contact.last_trusted()) && self.can_commit_with(peer)
    }

    fn can_commit_with(&self, peer: NodeId) -> bool {
        let unwritable = self.board.unwritable_nodes();
        self.board.is_linked(self.node, peer)
            && !unwritable.contains(&self.node)
            && !unwritable.contains(&peer)
    }

    /// Whether this node would vote for a peer that has lost contact with the leader.
    pub(crate) fn handle_pre_vote(&self, candidate: NodeId, request: &PreVoteRequest) -> PreVoteResponse {
        // Another term would end the one that this node is starting.
        let is_campaigning = self.election_lock.try_lock().is_err();
        PreVoteResponse(
            self.would_replace_leader_with(candidate)
                && !is_campaigning
                && request.last >= self.durable.last_appended(),
        )
    }

    pub(crate) async fn handle_vote(
        &self,
        request: VoteRequest,
        transfer_from: Option<Vote>,
    ) -> Result<VoteResponse, PeerRefusal> {
        let VoteRequest { vote, last_log_id } = request;
        let candidate = NodeId(vote.leader_id.node_id);
        let last_vote = self.metrics.borrow_watched().vote;
        // openraft's lease is longer than ours, and it is waived for a transfer. No read relies on either.
        let is_lease_over =
            self.would_replace_leader_with(candidate) || self.is_transferring.load(Ordering::SeqCst);
        let leadership_transfer_from = if is_lease_over { Some(last_vote) } else { transfer_from };
        // The candidate that this node last voted for never became leader: this node's slow disk may make
        // every vote arrive too late. Then only this node can win an election.
        let was_wasted = !last_vote.committed && last_vote.leader_id.node_id == candidate.0;
        if !was_wasted && self.handle_pre_vote(candidate, &PreVoteRequest { last: last_log_id }).0 {
            // While the disk writes the vote, this node must not start an election against the candidate.
            self.leader_contact.record_new_term();
        }
        let request = openraft::raft::VoteRequest { vote, last_log_id, leadership_transfer_from };
        let openraft::raft::VoteResponse { vote, vote_granted, last_log_id } =
            self.raft.vote(request).await.map_err(|_| PeerRefusal::NotRunning)?;
        if vote_granted {
            self.leader_contact.record_new_term();
        }
        Ok(VoteResponse { vote, vote_granted, last_log_id })
    }
}
