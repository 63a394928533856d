//! The requests that an attacker could send from a member that was taken over. The attacker has the member's
//! certificate, address book and connections, and skips all checks that the member would make.
//!
//! Only the simulation uses this. It tests the table of permitted [requests](crate::transport::request).

use crate::cluster::Cluster;
use crate::member::Member;
use crate::replication::peer::{PeerClient, PeerError};
use crate::transport::client::CallError;
use crate::transport::frame::PeerRefusal;
use crate::transport::request::PeerRequestKind;
use crate::wire::consensus::{AppendRequest, AppendResponse, TransferRequest, VoteRequest, VoteResponse};
use crate::wire::{
    EmptyMessage, MembershipChange, MembershipResponse, PreVoteRequest, PreVoteResponse, ProposeResponse,
    SnapshotBegin, SnapshotLength, WireMessage,
};
use openraft::rt::WatchReceiver as _;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Command;
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::raft_types::{SnapshotMeta, Vote};
use std::fmt::Debug;
use std::time::Duration;

/// The time limit for an answer.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(2);

/// What the attacker demands.
#[derive(Debug, Clone)]
pub enum RogueRequest {
    /// A vote in a new term.
    Vote,
    /// That the receiver accepts the attacker as the leader of a new term.
    Follow,
    /// That the receiver installs the attacker's snapshot.
    Snapshot,
    /// A pre-vote.
    PreVote,
    /// That the receiver starts an election now.
    Elect,
    /// That the receiver leaves because its disk is allegedly an old copy.
    Leave,
    /// That a node at this address becomes a member.
    Join(NodeId, String),
    /// That a member gets a vote.
    Promote(NodeId),
    /// That a member is removed.
    Remove(NodeId),
    /// That this member becomes the leader.
    Lead(NodeId),
    /// That this command is committed.
    Propose(Box<Command>),
}

/// The result of a demand.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RogueResponse {
    /// The role check refused it.
    Refused,
    /// The role check accepted it, and this was the answer.
    Served(String),
    NoResponse,
}

impl Cluster {
    /// Sends a demand to a peer in the name of this member.
    pub async fn send_rogue_request(&self, target: NodeId, request: RogueRequest) -> RogueResponse {
        let member = &self.member;
        let Some(address) = member.address_of(target) else { return RogueResponse::NoResponse };
        let peer = member.peer(target, address);
        let term = member.metrics.borrow_watched().current_term + 1;
        let candidate = Vote::new(term, member.node.0);
        let leader = Vote::new_committed(term, member.node.0);
        match request {
            RogueRequest::Vote => {
                let rpc = VoteRequest { vote: candidate, last_log_id: member.durable.last_appended() };
                send::<_, VoteResponse>(&peer, PeerRequestKind::Vote, &rpc).await
            }
            RogueRequest::Follow => {
                let rpc = AppendRequest::empty(leader);
                send::<_, AppendResponse>(&peer, PeerRequestKind::Append, &rpc).await
            }
            RogueRequest::Snapshot => {
                let begin = SnapshotBegin { vote: leader, meta: SnapshotMeta::default(), length: 1 };
                send::<_, SnapshotLength>(&peer, PeerRequestKind::SnapshotBegin, &begin).await
            }
            RogueRequest::PreVote => {
                let rpc = PreVoteRequest { last: member.durable.last_appended() };
                send::<_, PreVoteResponse>(&peer, PeerRequestKind::PreVote, &rpc).await
            }
            RogueRequest::Elect => {
                let transfer = TransferRequest { leader, last_log_id: member.durable.last_appended() };
                send::<_, EmptyMessage>(&peer, PeerRequestKind::Elect, &transfer).await
            }
            RogueRequest::Leave => {
                send::<_, EmptyMessage>(&peer, PeerRequestKind::Expel, &EmptyMessage).await
            }
            RogueRequest::Join(node, cluster_address) => {
                send_change(&peer, MembershipChange::AddLearner { node, cluster_address }).await
            }
            RogueRequest::Promote(node) => {
                send_change(&peer, MembershipChange::Promote { node, actor: member.actor() }).await
            }
            RogueRequest::Remove(node) => {
                send_change(&peer, MembershipChange::Remove { node, actor: member.actor() }).await
            }
            RogueRequest::Lead(node) => {
                send_change(&peer, MembershipChange::Transfer { to: Some(node), actor: member.actor() }).await
            }
            RogueRequest::Propose(command) => {
                match peer.send(PeerRequestKind::Propose, &*command, RESPONSE_TIMEOUT).await {
                    Ok(ProposeResponse::Forbidden) => RogueResponse::Refused,
                    response => to_rogue_response(response),
                }
            }
        }
    }
}

impl Member {
    fn actor(&self) -> Actor {
        Actor::LocalOperator(self.node)
    }
}

async fn send_change(peer: &PeerClient, change: MembershipChange) -> RogueResponse {
    send::<_, MembershipResponse>(peer, PeerRequestKind::Membership, &change).await
}

async fn send<Q: WireMessage, A: WireMessage + Debug>(
    peer: &PeerClient,
    kind: PeerRequestKind,
    message: &Q,
) -> RogueResponse {
    to_rogue_response(peer.send::<Q, A>(kind, message, RESPONSE_TIMEOUT).await)
}

fn to_rogue_response<A: Debug>(response: Result<A, PeerError>) -> RogueResponse {
    match response {
        Ok(response) => RogueResponse::Served(format!("{response:?}")),
        Err(PeerError::Call(CallError::Refused(
            PeerRefusal::Forbidden | PeerRefusal::Removed | PeerRefusal::ForeignRealm,
        ))) => RogueResponse::Refused,
        // The receiver decoded this request before it refused it, so the role check did not stop it.
        Err(PeerError::Call(CallError::Refused(refusal))) => RogueResponse::Served(refusal.to_string()),
        Err(
            PeerError::Call(CallError::NotSent(_) | CallError::Busy | CallError::Lost) | PeerError::Codec(_),
        ) => RogueResponse::NoResponse,
    }
}
