//! The requests that an attacker could send from a member that was taken over. The attacker has the member's
//! certificate, address book and connections, and skips all checks that the member would make.
//!
//! Only the simulation uses this. It tests the table of permitted [requests](crate::transport::request).

use crate::cluster::Cluster;
use crate::member::Member;
use crate::replication::peer::{Peer, PeerError};
use crate::transport::client::CallError;
use crate::transport::frame::Refusal;
use crate::transport::request::Request;
use crate::wire::{
    Change, Changed, Done, Message, PreVoteRequest, PreVoteResponse, Proposed, SnapshotBegin, SnapshotLength,
};
use openraft::raft::{AppendEntriesRequest, AppendEntriesResponse, VoteRequest, VoteResponse};
use openraft::{SnapshotMeta, Vote};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Command;
use passquorum_domain::types::ids::NodeId;
use std::fmt::Debug;
use std::time::Duration;

/// The time limit for an answer.
const ANSWER: Duration = Duration::from_secs(2);

/// What the attacker demands.
#[derive(Debug, Clone)]
pub enum Demand {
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
pub enum Reply {
    /// The role check refused it.
    Refused,
    /// The role check accepted it, and this was the answer.
    Served(String),
    Silence,
}

impl Cluster {
    /// Sends a demand to a peer in the name of this member.
    pub async fn demand(&self, of: NodeId, demand: Demand) -> Reply {
        let member = &self.member;
        let Some(address) = member.address_of(of) else { return Reply::Silence };
        let peer = member.peer(of, address);
        let term = member.metrics.borrow().current_term + 1;
        let candidate = Vote::new(term, member.node.0);
        let leader = Vote::new_committed(term, member.node.0);
        match demand {
            Demand::Vote => {
                let rpc = VoteRequest::new(candidate, member.durable.appended());
                ask::<_, VoteResponse<u64>>(&peer, Request::Vote, &rpc).await
            }
            Demand::Follow => {
                let rpc = AppendEntriesRequest {
                    vote: leader,
                    prev_log_id: None,
                    entries: Vec::new(),
                    leader_commit: None,
                };
                ask::<_, AppendEntriesResponse<u64>>(&peer, Request::Append, &rpc).await
            }
            Demand::Snapshot => {
                let begin = SnapshotBegin { vote: leader, meta: SnapshotMeta::default(), length: 1 };
                ask::<_, SnapshotLength>(&peer, Request::SnapshotBegin, &begin).await
            }
            Demand::PreVote => {
                let question = PreVoteRequest { last: member.durable.appended() };
                ask::<_, PreVoteResponse>(&peer, Request::PreVote, &question).await
            }
            Demand::Elect => ask::<_, Done>(&peer, Request::Elect, &Done).await,
            Demand::Leave => ask::<_, Done>(&peer, Request::Expel, &Done).await,
            Demand::Join(node, cluster_address) => {
                change(&peer, Change::AddLearner { node, cluster_address }).await
            }
            Demand::Promote(node) => change(&peer, Change::Promote { node, actor: member.actor() }).await,
            Demand::Remove(node) => change(&peer, Change::Remove { node, actor: member.actor() }).await,
            Demand::Lead(node) => {
                change(&peer, Change::Transfer { to: Some(node), actor: member.actor() }).await
            }
            Demand::Propose(command) => match peer.ask(Request::Propose, &*command, ANSWER).await {
                Ok(Proposed::Forbidden) => Reply::Refused,
                answer => reply(answer),
            },
        }
    }
}

impl Member {
    fn actor(&self) -> Actor {
        Actor::LocalOperator(self.node)
    }
}

async fn change(peer: &Peer, change: Change) -> Reply {
    ask::<_, Changed>(peer, Request::Membership, &change).await
}

async fn ask<Q: Message, A: Message + Debug>(peer: &Peer, request: Request, message: &Q) -> Reply {
    reply(peer.ask::<Q, A>(request, message, ANSWER).await)
}

fn reply<A: Debug>(answer: Result<A, PeerError>) -> Reply {
    match answer {
        Ok(answer) => Reply::Served(format!("{answer:?}")),
        Err(PeerError::Call(CallError::Refused(
            Refusal::Forbidden | Refusal::Removed | Refusal::Stranger,
        ))) => Reply::Refused,
        // The receiver decoded this request before it refused it, so the role check did not stop it.
        Err(PeerError::Call(CallError::Refused(refusal))) => Reply::Served(refusal.to_string()),
        Err(
            PeerError::Call(CallError::NotSent(_) | CallError::Busy | CallError::Lost) | PeerError::Codec(_),
        ) => Reply::Silence,
    }
}
