//! Serves the requests of peers.

use crate::integrity::store::ExpulsionReason;
use crate::member::{Member, served_as};
use crate::membership::upgrade;
use crate::transport::client::Connected;
use crate::transport::frame::Refusal;
use crate::transport::identity::PeerIdentity;
use crate::transport::request::Request;
use crate::transport::server::Service;
use crate::types::TypeConfig;
use crate::wire::introduction::{Introduction, Recognition};
use crate::wire::{
    Announcement, Change, Changed, Done, Message, PreVoteRequest, Renew, SnapshotBegin, SnapshotChunk,
    SnapshotInstall,
};
use async_trait::async_trait;
use openraft::Vote;
use openraft::raft::{AppendEntriesRequest, AppendEntriesResponse, VoteRequest};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Command;
use passquorum_domain::state::instance::Role;
use std::io;
use zeroize::Zeroizing;

/// A peer may only send its own vote.
fn own_vote(peer: &PeerIdentity, vote: &Vote<u64>) -> Result<(), Refusal> {
    match vote.leader_id().voted_for() {
        Some(node) if node == peer.node.0 => Ok(()),
        _ => Err(Refusal::Malformed),
    }
}

/// Whether only the current leader may send this request.
fn is_leaders(request: Request) -> bool {
    matches!(
        request,
        Request::Append | Request::SnapshotBegin | Request::SnapshotChunk | Request::SnapshotInstall
    )
}

#[async_trait]
impl Service for Member {
    fn admit(&self, peer: &PeerIdentity) -> Result<Role, Refusal> {
        let published = self.published.borrow();
        match published.machine.view().instance(peer.node) {
            Some(instance) if !instance.is_removed() => Ok(served_as(instance.role)),
            Some(_) => Err(Refusal::Removed),
            // This node may be new or behind. The authority signed the peer's certificate, so its role is accepted.
            None => Ok(served_as(peer.role)),
        }
    }

    fn role(&self) -> Role {
        self.role()
    }

    fn ping_answer(&self) -> Vec<u8> {
        self.own_engine().map(|engine| engine.to_string().into_bytes()).unwrap_or_default()
    }

    async fn borrow(&self, stream: Connected) -> io::Result<()> {
        tracing::info!(lender = %stream.peer.node, "a voter connected; this node can now send it requests");
        self.peers.borrow(stream).await
    }

    async fn serve(
        &self,
        peer: &PeerIdentity,
        role: Role,
        request: Request,
        payload: Vec<u8>,
    ) -> Result<Vec<u8>, Refusal> {
        let may_vote = request != Request::Vote || self.has_been_member();
        if !self.integrity.serves() || !self.integrity.gate().lets(peer.node, request) || !may_vote {
            return Err(Refusal::NotRunning);
        }
        if is_leaders(request) && self.leadership.borrow().leader == Some(peer.node) {
            // Recorded before the entries are written, because this node's disk may be slow.
            self.leader_contact.note();
        }
        match request {
            Request::Append => {
                let rpc = AppendEntriesRequest::<TypeConfig>::from_peer(&payload)?;
                own_vote(peer, &rpc.vote)?;
                let vote = rpc.vote;
                let commit = rpc.leader_commit;
                if vote >= self.metrics.borrow().vote {
                    // Recorded before the new leader's vote is written to this node's disk.
                    self.leader_contact.note();
                }
                let answer = self.raft.append_entries(rpc).await.map_err(|_| Refusal::NotRunning)?;
                if !matches!(answer, AppendEntriesResponse::HigherVote(_)) {
                    self.leader_contact.note();
                }
                if answer.is_success() {
                    self.integrity.witnesses().led(peer.node, vote, commit);
                }
                answer.into_answer()
            }
            Request::Vote => {
                let rpc = VoteRequest::<u64>::from_peer(&payload)?;
                own_vote(peer, &rpc.vote)?;
                // The candidate that this node last voted for never became leader: this node's slow disk may make
                // every vote arrive too late. Then only this node can win an election.
                let given = self.metrics.borrow().vote;
                let in_vain = !given.is_committed() && own_vote(peer, &given).is_ok();
                if !in_vain && self.pre_vote(&PreVoteRequest { last: rpc.last_log_id }).0 {
                    // While the disk writes the vote, this node must not start an election against the candidate.
                    self.leader_contact.note();
                }
                let answer = self.raft.vote(rpc).await.map_err(|_| Refusal::NotRunning)?;
                if answer.vote_granted {
                    self.leader_contact.note();
                }
                answer.into_answer()
            }
            Request::PreVote => self.pre_vote(&PreVoteRequest::from_peer(&payload)?).into_answer(),
            Request::SnapshotBegin => {
                let begin = SnapshotBegin::from_peer(&payload)?;
                own_vote(peer, &begin.vote)?;
                self.arriving.begin(&self.raft, peer.node, begin).await?.into_answer()
            }
            Request::SnapshotChunk => {
                let chunk = SnapshotChunk::from_peer(&payload)?;
                self.arriving.take(peer.node, chunk).await?.into_answer()
            }
            Request::SnapshotInstall => {
                let install = SnapshotInstall::from_peer(&payload)?;
                own_vote(peer, &install.vote)?;
                self.arriving.install(&self.raft, peer.node, install).await?.into_answer()
            }
            Request::Elect => {
                if !self.elections || !self.integrity.clock_lets_lead() {
                    return Err(Refusal::Malformed);
                }
                // Only the leader may transfer its leadership. A former leader will notice by itself that it was
                // replaced.
                if self.leadership.borrow().leader == Some(peer.node) {
                    // Neither another voter nor this node's timer may start the next term before this election is
                    // decided.
                    self.leader_contact.note();
                    if !self.open_term().await {
                        return Err(Refusal::NotRunning);
                    }
                }
                Done.into_answer()
            }
            Request::Membership => {
                let change = Change::from_peer(&payload)?;
                self.change_here(change).await.into_answer()
            }
            Request::Propose => {
                let command = Command::from_peer(&payload)?;
                self.propose_for(role, command, payload.len()).await.into_answer()
            }
            Request::ReadIndex => self.read_point_for_peer().await.into_answer(),
            Request::Report => self.report().into_answer(),
            Request::Level => upgrade::supported().into_answer(),
            Request::History => self.serve_history(&payload).await,
            Request::Renew => {
                let renew = Renew::from_peer(&payload)?;
                self.renew_here(peer.node, &renew).await.into_answer()
            }
            Request::Gateway => self.dispatcher.pass(peer.node, Zeroizing::new(payload)).await.into_answer(),
            // The transport handles these requests itself.
            Request::Ping | Request::Lend => Ok(Vec::new()),
            Request::Digests => self.digest_report().into_answer(),
            Request::Introduce => {
                let introduction = Introduction::from_peer(&payload)?;
                let recognition: Recognition =
                    match self.integrity.witnesses().recognise(peer.node, &introduction) {
                        Ok(()) => Ok(self.roster().await.ok_or(Refusal::NotRunning)?),
                        Err(objection) => {
                            tracing::error!(
                                %peer, ?objection, "refused a node: it came back with an old copy of its disk"
                            );
                            Err(objection)
                        }
                    };
                recognition.into_answer()
            }
            Request::Announce => {
                let Announcement(to) = Announcement::from_peer(&payload)?;
                // The node comes from the certificate, so no node can move another one.
                let change = Change::Move { node: peer.node, to, actor: Actor::Realm };
                match self.change(change).await {
                    Ok(node) => Changed::Done(node),
                    Err(error) => Changed::Failed(error),
                }
                .into_answer()
            }
            Request::Expel => {
                self.condemn(ExpulsionReason::Outdated).await;
                Done.into_answer()
            }
        }
    }
}
