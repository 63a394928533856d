//! Serves the requests of peers.

use crate::integrity::store::ExpulsionReason;
use crate::member::Member;
use crate::membership::upgrade;
use crate::transport::client::PeerConnection;
use crate::transport::frame::PeerRefusal;
use crate::transport::identity::PeerIdentity;
use crate::transport::request::PeerRequestKind;
use crate::transport::server::PeerService;
use crate::wire::consensus::{
    AppendRequest, AppendResponse, TransferRequest, TransferVoteRequest, VoteRequest,
};
use crate::wire::introduction::{IntroductionRequest, IntroductionResponse};
use crate::wire::{
    AddressAnnouncement, CaConfirmation, EmptyMessage, GatewayResponse, LogPosition, MembershipChange,
    MembershipResponse, PreVoteRequest, ReachRequest, RenewalRequest, SnapshotBegin, SnapshotChunk,
    SnapshotInstall, WireMessage,
};
use openraft::rt::WatchReceiver as _;
use passquorum_async_methods::async_methods;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Command;
use passquorum_domain::state::instance::NodeRole;
use passquorum_storage::raft_types::Vote;
use std::io;
use zeroize::Zeroizing;

/// A peer may only send its own vote.
fn check_own_vote(peer: &PeerIdentity, vote: &Vote) -> Result<(), PeerRefusal> {
    if vote.leader_id.node_id == peer.node.0 { Ok(()) } else { Err(PeerRefusal::Malformed) }
}

/// Whether only the current leader may send this request.
fn is_leader_only(request: PeerRequestKind) -> bool {
    matches!(
        request,
        PeerRequestKind::Append
            | PeerRequestKind::SnapshotBegin
            | PeerRequestKind::SnapshotChunk
            | PeerRequestKind::SnapshotInstall
    )
}

#[async_methods]
impl PeerService for Member {
    fn admit(&self, peer: &PeerIdentity) -> Result<NodeRole, PeerRefusal> {
        let is_removed =
            self.published.borrow().machine.view().instance(peer.node).is_some_and(|node| node.is_removed());
        if is_removed { Err(PeerRefusal::Removed) } else { Ok(self.role_of(peer.node, peer.role)) }
    }

    fn role(&self) -> NodeRole {
        self.role()
    }

    fn report_other_epoch(&self, peer: &PeerIdentity, is_newer: bool) {
        if is_newer {
            self.report_newer_epoch(peer.node, peer.epoch);
        } else {
            self.report_older_epoch(peer);
        }
    }

    fn ping_response(&self) -> Vec<u8> {
        self.own_engine().map(|engine| engine.to_string().into_bytes()).unwrap_or_default()
    }

    async fn use_reverse_stream(&self, stream: PeerConnection) -> io::Result<()> {
        tracing::info!(lender = %stream.peer.node, "a voter connected; this node can now send it requests");
        self.peers.use_reverse_stream(stream).await
    }

    async fn serve(
        &self,
        peer: &PeerIdentity,
        role: NodeRole,
        request: PeerRequestKind,
        payload: Vec<u8>,
    ) -> Result<Vec<u8>, PeerRefusal> {
        let may_vote = request != PeerRequestKind::Vote || self.has_been_member();
        if !self.integrity.answers(request) || !self.integrity.gate().allows(peer.node, request) || !may_vote
        {
            return Err(PeerRefusal::NotRunning);
        }
        if is_leader_only(request) && self.leadership.borrow().leader == Some(peer.node) {
            // Recorded before the entries are written, because this node's disk may be slow.
            self.leader_contact.record();
        }
        match request {
            PeerRequestKind::Append => {
                let rpc = AppendRequest::decode_request(&payload)?;
                check_own_vote(peer, &rpc.vote)?;
                self.check_leader_log(rpc.vote, rpc.prev_log_id, &rpc.entries).await?;
                let vote = rpc.vote;
                let commit = rpc.leader_commit;
                let own_vote = self.metrics.borrow_watched().vote;
                // Recorded before the new leader's vote is written to this node's disk.
                if vote > own_vote {
                    self.leader_contact.record_new_term();
                } else if vote == own_vote {
                    self.leader_contact.record();
                }
                let result = self.raft.append_entries(rpc.into()).await;
                let response = AppendResponse::from(result.map_err(|_| PeerRefusal::NotRunning)?);
                if !matches!(response, AppendResponse::HigherVote(_)) {
                    self.leader_contact.record();
                }
                if response == AppendResponse::Success {
                    self.integrity.witnesses().record_leader(peer.node, vote, commit);
                }
                response.into_response()
            }
            PeerRequestKind::Vote => {
                let (request, transfer_from) = match TransferVoteRequest::decode(&payload) {
                    Ok(TransferVoteRequest { request, leader }) => (request, Some(leader)),
                    Err(_) => (VoteRequest::decode_request(&payload)?, None),
                };
                check_own_vote(peer, &request.vote)?;
                self.handle_vote(request, transfer_from).await?.into_response()
            }
            PeerRequestKind::PreVote => {
                self.handle_pre_vote(peer.node, &PreVoteRequest::decode_request(&payload)?).into_response()
            }
            PeerRequestKind::SnapshotBegin => {
                let begin = SnapshotBegin::decode_request(&payload)?;
                check_own_vote(peer, &begin.vote)?;
                self.check_leader_log(begin.vote, begin.meta.last_log_id, &[]).await?;
                self.snapshot_receiver.begin(&self.raft, peer.node, begin).await?.into_response()
            }
            PeerRequestKind::SnapshotChunk => {
                let chunk = SnapshotChunk::decode_request(&payload)?;
                self.snapshot_receiver.append_chunk(peer.node, chunk).await?.into_response()
            }
            PeerRequestKind::SnapshotInstall => {
                let install = SnapshotInstall::decode_request(&payload)?;
                check_own_vote(peer, &install.vote)?;
                self.snapshot_receiver.install(&self.raft, peer.node, install).await?.into_response()
            }
            PeerRequestKind::Elect => {
                self.handle_transfer(peer.node, TransferRequest::decode_request(&payload)?).await?;
                EmptyMessage.into_response()
            }
            PeerRequestKind::Membership => {
                let change = MembershipChange::decode_request(&payload)?;
                self.change_as_leader(change).await.into_response()
            }
            PeerRequestKind::Propose => {
                let command = Command::decode_request(&payload)?;
                self.propose_for_peer(peer.node, role, command, payload.len()).await.into_response()
            }
            PeerRequestKind::ReadIndex => self.read_index_for_peer(role).await.into_response(),
            PeerRequestKind::Report => self.leader_report().into_response(),
            PeerRequestKind::Level => upgrade::local_support().into_response(),
            PeerRequestKind::History => self.serve_history(&payload).await,
            PeerRequestKind::Health => self.serve_health(peer.node, &payload),
            PeerRequestKind::Renew => {
                if let Ok(CaConfirmation { version }) = CaConfirmation::decode(&payload) {
                    let result = self.record_ca_confirmation(peer.node, version).await;
                    result.map_err(|_| PeerRefusal::NotRunning)?;
                    return EmptyMessage.into_response();
                }
                let mut request = RenewalRequest::decode_request(&payload)?;
                // A DMZ node authenticates nobody, so it cannot act in another's name.
                if !role.holds_keys() && request.actor != Actor::Realm {
                    request.actor = Actor::LocalOperator(peer.node);
                }
                self.renew_as_leader(peer.node, &request).await.into_response()
            }
            // An empty step asks whether this voter is ready. Without a quorum it takes real steps to report that, but
            // declines them again between the quorum's return and its next passed probe.
            PeerRequestKind::Gateway if payload.is_empty() && !self.is_keeping_up() => {
                GatewayResponse::NotNow.into_response()
            }
            PeerRequestKind::Gateway | PeerRequestKind::ForwardStep => {
                self.dispatcher.dispatch(peer.node, request, Zeroizing::new(payload)).await.into_response()
            }
            // The transport handles these requests itself.
            PeerRequestKind::Ping | PeerRequestKind::ReverseStream => Ok(Vec::new()),
            PeerRequestKind::Members => {
                self.members_response().await.ok_or(PeerRefusal::NotRunning)?.into_response()
            }
            PeerRequestKind::Digests => self.digest_report().into_response(),
            PeerRequestKind::Introduce => {
                let introduction = IntroductionRequest::decode_request(&payload)?;
                let response: IntroductionResponse =
                    match self.integrity.witnesses().check_introduction(peer.node, &introduction) {
                        Ok(()) => Ok(self.member_list().await.ok_or(PeerRefusal::NotRunning)?),
                        Err(objection) => {
                            tracing::error!(
                                %peer, ?objection, "refused a node: it came back with an old copy of its disk"
                            );
                            Err(objection)
                        }
                    };
                response.into_response()
            }
            PeerRequestKind::Announce => {
                let AddressAnnouncement(to) = AddressAnnouncement::decode_request(&payload)?;
                // The node comes from the certificate, so no node can move another one.
                let change = MembershipChange::Move { node: peer.node, to, actor: Actor::Realm };
                match self.change_membership(change).await {
                    Ok(node) => MembershipResponse::Done(node),
                    Err(error) => MembershipResponse::Failed(error),
                }
                .into_response()
            }
            PeerRequestKind::Reach => {
                let request = ReachRequest::decode_request(&payload)?;
                self.handle_reach(request).await.into_response()
            }
            PeerRequestKind::Position => {
                self.exchange_position(LogPosition::decode_request(&payload)?).into_response()
            }
            PeerRequestKind::Expel => {
                self.expel_self(ExpulsionReason::Outdated).await;
                EmptyMessage.into_response()
            }
        }
    }
}
