//! Fuzzes the data that a peer sends: frames, messages and its certificate.

use super::enveloped;
use crate::transport::frame::{self, FrameTag, PeerRefusal};
use crate::transport::identity::PeerIdentity;
use crate::transport::request::{MAX_RESPONSE_BYTES, PeerRequestKind};
use crate::types::{NodeInfo, TypeConfig};
use crate::wire::digests::DigestReport;
use crate::wire::introduction::{IntroductionRequest, IntroductionResponse};
use crate::wire::{
    AddressAnnouncement, EmptyMessage, GatewayResponse, LeaderReport, LevelResponse, MembershipChange,
    MembershipResponse, PreVoteRequest, PreVoteResponse, ProposeResponse, ReadIndexResponse, RenewalOutcome,
    RenewalRequest, SnapshotBegin, SnapshotChunk, SnapshotInstall, SnapshotLength, WireMessage,
};
use futures::FutureExt;
use openraft::raft::{
    AppendEntriesRequest, AppendEntriesResponse, SnapshotResponse, VoteRequest, VoteResponse,
};
use openraft::{Entry, LogId, SnapshotMeta, StoredMembership, Vote};
use passquorum_domain::state::command::Command;
use passquorum_domain::state::{CellKey, StateCell};
use passquorum_storage::codec::{self, PayloadKind};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// Reads a stream of frames. Writing them again must give the same stream.
pub fn peer_frames(data: &[u8]) {
    let mut stream = data;
    let mut written = Vec::new();
    while let Some(Ok(head)) = frame::read_head(&mut stream).now_or_never() {
        let limit = match head.tag {
            FrameTag::Request(request) => request.limit(),
            FrameTag::Response | FrameTag::Refused | FrameTag::Welcome => MAX_RESPONSE_BYTES,
        };
        let Some(Ok(payload)) = frame::read_payload(&mut stream, head, limit).now_or_never() else { return };
        assert!(payload.len() <= limit);
        frame::put(&mut written, head.id, head.tag, &payload);
        assert!(data.starts_with(&written));
        match head.tag {
            FrameTag::Request(request) => request_of(request, &payload),
            FrameTag::Refused => assert!(PeerRefusal::of(&payload).payload().len() == 1),
            FrameTag::Response | FrameTag::Welcome => {}
        }
    }
}

/// Decodes a request like the service does.
fn request_of(request: PeerRequestKind, payload: &[u8]) {
    match request {
        PeerRequestKind::Append => drop(AppendEntriesRequest::<TypeConfig>::from_peer(payload)),
        PeerRequestKind::Vote => drop(VoteRequest::<u64>::from_peer(payload)),
        PeerRequestKind::SnapshotBegin => drop(SnapshotBegin::from_peer(payload)),
        PeerRequestKind::SnapshotChunk => drop(SnapshotChunk::from_peer(payload)),
        PeerRequestKind::SnapshotInstall => drop(SnapshotInstall::from_peer(payload)),
        PeerRequestKind::Membership => drop(MembershipChange::from_peer(payload)),
        PeerRequestKind::Propose => drop(Command::from_peer(payload)),
        PeerRequestKind::PreVote => drop(PreVoteRequest::from_peer(payload)),
        PeerRequestKind::Introduce => drop(IntroductionRequest::from_peer(payload)),
        PeerRequestKind::Announce => drop(AddressAnnouncement::from_peer(payload)),
        PeerRequestKind::Renew => drop(RenewalRequest::from_peer(payload)),
        PeerRequestKind::Elect
        | PeerRequestKind::ReadIndex
        | PeerRequestKind::Report
        | PeerRequestKind::Digests
        | PeerRequestKind::Expel
        | PeerRequestKind::Ping
        | PeerRequestKind::ReverseStream
        | PeerRequestKind::Gateway
        | PeerRequestKind::History
        | PeerRequestKind::Level => {}
    }
}

/// Decodes every type that is sent or stored. The first byte selects the type, and the rest is the payload.
pub fn peer_messages(data: &[u8]) {
    let Some((kind, payload)) = data.split_first() else { return };
    match kind {
        1 => stored::<Entry<TypeConfig>>(1, payload),
        2 => stored::<Vote<u64>>(2, payload),
        3 => stored::<LogId<u64>>(3, payload),
        4 => stored::<Option<LogId<u64>>>(4, payload),
        6 => stored::<SnapshotMeta<u64, NodeInfo>>(6, payload),
        7 => stored::<StoredMembership<u64, NodeInfo>>(7, payload),
        100 => stored::<CellKey>(100, payload),
        101 => stored::<StateCell>(101, payload),
        110 => message::<AppendEntriesRequest<TypeConfig>>(payload),
        111 => message::<AppendEntriesResponse<u64>>(payload),
        112 => message::<VoteRequest<u64>>(payload),
        113 => message::<VoteResponse<u64>>(payload),
        114 => message::<SnapshotBegin>(payload),
        115 => message::<SnapshotLength>(payload),
        116 => message::<SnapshotChunk>(payload),
        117 => message::<SnapshotInstall>(payload),
        118 => message::<SnapshotResponse<u64>>(payload),
        119 => message::<EmptyMessage>(payload),
        120 => message::<Command>(payload),
        121 => message::<ProposeResponse>(payload),
        122 => message::<ReadIndexResponse>(payload),
        123 => message::<Option<LeaderReport>>(payload),
        124 => message::<MembershipChange>(payload),
        125 => message::<MembershipResponse>(payload),
        126 => message::<DigestReport>(payload),
        128 => message::<IntroductionRequest>(payload),
        129 => message::<IntroductionResponse>(payload),
        130 => message::<PreVoteRequest>(payload),
        131 => message::<PreVoteResponse>(payload),
        132 => message::<AddressAnnouncement>(payload),
        133 => message::<RenewalRequest>(payload),
        134 => message::<RenewalOutcome>(payload),
        135 => message::<GatewayResponse>(payload),
        136 => message::<LevelResponse>(payload),
        _ => {}
    }
}

fn message<T: WireMessage>(payload: &[u8]) {
    value::<T>(T::KIND, payload);
}

fn stored<T: Serialize + DeserializeOwned>(id: u16, payload: &[u8]) {
    value::<T>(PayloadKind::new(id, 1), payload);
}

/// A value that can be decoded must have exactly one encoding.
fn value<T: Serialize + DeserializeOwned>(kind: PayloadKind, payload: &[u8]) {
    let Ok(first) = codec::decode::<T>(kind, &enveloped(kind, payload)) else { return };
    let once = codec::encode(kind, &first).expect("what was decoded can be encoded");
    let second: T = codec::decode(kind, &once).expect("what was encoded can be decoded");
    let twice = codec::encode(kind, &second).expect("what was decoded can be encoded");
    assert_eq!(once, twice);
}

/// Reads a certificate, and an identity as text.
pub fn identities(data: &[u8]) {
    let from_certificate = PeerIdentity::of_certificate(data);
    let text = String::from_utf8_lossy(data);
    for identity in [from_certificate, PeerIdentity::parse(&text)].into_iter().flatten() {
        assert_eq!(PeerIdentity::parse(&identity.uri()), Ok(identity));
    }
}
