//! Serves the requests of peers.

use crate::integrity::store::ExpulsionReason;
use crate::member::{Member, served_as};
use crate::membership::upgrade;
use crate::transport::client::PeerConnection;
use crate::transport::frame::PeerRefusal;
use crate::transport::identity::PeerIdentity;
use crate::transport::request::PeerRequestKind;
use crate::transport::server::PeerService;
use crate::types::TypeConfig;
use crate::wire::introduction::{IntroductionRequest, IntroductionResponse};
use crate::wire::{
    AddressAnnouncement, EmptyMessage, MembershipChange, MembershipResponse, PreVoteRequest, RenewalRequest,
    SnapshotBegin, SnapshotChunk, SnapshotInstall, WireMessage,
};
use async_trait::async_trait;
use openraft::Vote;
use openraft::raft::{AppendEntriesRequest, AppendEntriesResponse, VoteRequest};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Command;
use passquorum_domain::state::instance::NodeRole;
use std::io;
use zeroize::Zeroizing;

/// A peer may only send its own vote.
fn own_vote(peer: &PeerIdentity, vote: &Vote<u64>) -> Result<(), PeerRefusal> {
    match vote.leader_id().voted_for() {
        Some(node) if node == peer.node.0 => Ok(()),
        _ => Err(PeerRefusal::Malformed),
    }
}

/// Whether only the current leader may send this request.
fn is_leaders(request: PeerRequestKind) -> bool {
    matches!(
        request,
        PeerRequestKind::Append
            | PeerRequestKind::SnapshotBegin
            | PeerRequestKind::SnapshotChunk
            | PeerRequestKind::SnapshotInstall
    )
}

#[async_trait]
impl PeerService for Member {
    fn admit(&self, peer: &PeerIdentity) -> Result<NodeRole, PeerRefusal> {
        let published = self.published.borrow();
        match published.machine.view().instance(peer.node) {
            Some(instance) if !instance.is_removed() => Ok(served_as(instance.role)),
            Some(_) => Err(PeerRefusal::Removed),
            // This node may be new or behind. The authority signed the peer's certificate, so its role is accepted.
            None => Ok(served_as(peer.role)),
        }
    }

    fn role(&self) -> NodeRole {
        self.role()
    }

    fn ping_answer(&self) -> Vec<u8> {
        self.own_engine().map(|engine| engine.to_string().into_bytes()).unwrap_or_default()
    }

    async fn borrow(&self, stream: PeerConnection) -> io::Result<()> {
        tracing::info!(lender = %stream.peer.node, "a voter connected; this node can now send it requests");
        self.peers.borrow(stream).await
    }

    async fn serve(
        &self,
        peer: &PeerIdentity,
        role: NodeRole,
        request: PeerRequestKind,
        payload: Vec<u8>,
    ) -> Result<Vec<u8>, PeerRefusal> {
        let may_vote = request != PeerRequestKind::Vote || self.has_been_member();
        if !self.integrity.serves() || !self.integrity.gate().lets(peer.node, request) || !may_vote {
            return Err(PeerRefusal::NotRunning);
        }
        if is_leaders(request) && self.leadership.borrow().leader == Some(peer.node) {
            // Recorded before the entries are written, because this node's disk may be slow.
            self.leader_contact.note();
        }
        match request {
            PeerRequestKind::Append => {
                let rpc = AppendEntriesRequest::<TypeConfig>::from_peer(&payload)?;
                own_vote(peer, &rpc.vote)?;
                let vote = rpc.vote;
                let commit = rpc.leader_commit;
                if vote >= self.metrics.borrow().vote {
                    // Recorded before the new leader's vote is written to this node's disk.
                    self.leader_contact.note();
                }
                let answer = self.raft.append_entries(rpc).await.map_err(|_| PeerRefusal::NotRunning)?;
                if !matches!(answer, AppendEntriesResponse::HigherVote(_)) {
                    self.leader_contact.note();
                }
                if answer.is_success() {
                    self.integrity.witnesses().led(peer.node, vote, commit);
                }
                answer.into_answer()
            }
            PeerRequestKind::Vote => {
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
                let answer = self.raft.vote(rpc).await.map_err(|_| PeerRefusal::NotRunning)?;
                if answer.vote_granted {
                    self.leader_contact.note();
                }
                answer.into_answer()
            }
            PeerRequestKind::PreVote => self.pre_vote(&PreVoteRequest::from_peer(&payload)?).into_answer(),
            PeerRequestKind::SnapshotBegin => {
                let begin = SnapshotBegin::from_peer(&payload)?;
                own_vote(peer, &begin.vote)?;
                self.arriving.begin(&self.raft, peer.node, begin).await?.into_answer()
            }
            PeerRequestKind::SnapshotChunk => {
                let chunk = SnapshotChunk::from_peer(&payload)?;
                self.arriving.take(peer.node, chunk).await?.into_answer()
            }
            PeerRequestKind::SnapshotInstall => {
                let install = SnapshotInstall::from_peer(&payload)?;
                own_vote(peer, &install.vote)?;
                self.arriving.install(&self.raft, peer.node, install).await?.into_answer()
            }
            PeerRequestKind::Elect => {
                if !self.elections || !self.integrity.clock_lets_lead() {
                    return Err(PeerRefusal::Malformed);
                }
                // Only the leader may transfer its leadership. A former leader will notice by itself that it was
                // replaced.
                if self.leadership.borrow().leader == Some(peer.node) {
                    // Neither another voter nor this node's timer may start the next term before this election is
                    // decided.
                    self.leader_contact.note();
                    if !self.open_term().await {
                        return Err(PeerRefusal::NotRunning);
                    }
                }
                EmptyMessage.into_answer()
            }
            PeerRequestKind::Membership => {
                let change = MembershipChange::from_peer(&payload)?;
                self.change_here(change).await.into_answer()
            }
            PeerRequestKind::Propose => {
                let command = Command::from_peer(&payload)?;
                self.propose_for(role, command, payload.len()).await.into_answer()
            }
            PeerRequestKind::ReadIndex => self.read_point_for_peer().await.into_answer(),
            PeerRequestKind::Report => self.report().into_answer(),
            PeerRequestKind::Level => upgrade::supported().into_answer(),
            PeerRequestKind::History => self.serve_history(&payload).await,
            PeerRequestKind::Renew => {
                let renew = RenewalRequest::from_peer(&payload)?;
                self.renew_here(peer.node, &renew).await.into_answer()
            }
            PeerRequestKind::Gateway => {
                self.dispatcher.pass(peer.node, Zeroizing::new(payload)).await.into_answer()
            }
            // The transport handles these requests itself.
            PeerRequestKind::Ping | PeerRequestKind::ReverseStream => Ok(Vec::new()),
            PeerRequestKind::Digests => self.digest_report().into_answer(),
            PeerRequestKind::Introduce => {
                let introduction = IntroductionRequest::from_peer(&payload)?;
                let recognition: IntroductionResponse =
                    match self.integrity.witnesses().recognise(peer.node, &introduction) {
                        Ok(()) => Ok(self.roster().await.ok_or(PeerRefusal::NotRunning)?),
                        Err(objection) => {
                            tracing::error!(
                                %peer, ?objection, "refused a node: it came back with an old copy of its disk"
                            );
                            Err(objection)
                        }
                    };
                recognition.into_answer()
            }
            PeerRequestKind::Announce => {
                let AddressAnnouncement(to) = AddressAnnouncement::from_peer(&payload)?;
                // The node comes from the certificate, so no node can move another one.
                let change = MembershipChange::Move { node: peer.node, to, actor: Actor::Realm };
                match self.change(change).await {
                    Ok(node) => MembershipResponse::Done(node),
                    Err(error) => MembershipResponse::Failed(error),
                }
                .into_answer()
            }
            PeerRequestKind::Expel => {
                self.condemn(ExpulsionReason::Outdated).await;
                EmptyMessage.into_answer()
            }
        }
    }
}
