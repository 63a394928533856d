//! Fuzzes the data that a peer sends: frames, messages and its certificate.

use super::wrap_in_envelope;
use crate::transport::frame::{self, FrameTag, PeerRefusal};
use crate::transport::identity::PeerIdentity;
use crate::transport::request::{MAX_RESPONSE_BYTES, PeerRequestKind};
use crate::types::CommandBatch;
use crate::wire::consensus::{
    AppendRequest, AppendResponse, SnapshotResponse, TransferRequest, TransferVoteRequest, VoteRequest,
    VoteResponse,
};
use crate::wire::digests::DigestReport;
use crate::wire::introduction::{IntroductionRequest, IntroductionResponse};
use crate::wire::member_list::MembersResponse;
use crate::wire::{
    AddressAnnouncement, CaConfirmation, EmptyMessage, GatewayResponse, LeaderReport, LevelResponse,
    LogPosition, MembershipChange, MembershipResponse, PreVoteRequest, PreVoteResponse, ProposeResponse,
    ReachRequest, ReachResponse, ReadIndexResponse, RenewalOutcome, RenewalRequest, SnapshotBegin,
    SnapshotChunk, SnapshotInstall, SnapshotLength, WireMessage,
};
use futures::FutureExt;
use passquorum_domain::state::command::Command;
use passquorum_domain::state::{CellKey, StateCell};
use passquorum_domain::types::health_report::HealthMessage;
use passquorum_storage::codec::{self, PayloadKind};
use passquorum_storage::raft_format::Formatted;
use passquorum_storage::raft_types::{Entry, LogId, SnapshotMeta, Vote};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// Reads a stream of frames. Writing them again must give the same stream.
pub fn peer_frames(data: &[u8]) {
    let mut stream = data;
    let mut written = Vec::new();
    while let Some(Ok(head)) = frame::read_header(&mut stream).now_or_never() {
        let limit = match head.tag {
            FrameTag::Request(request) => request.max_payload_bytes(),
            FrameTag::Response | FrameTag::Refused | FrameTag::Welcome => MAX_RESPONSE_BYTES,
        };
        let Some(Ok(payload)) = frame::read_payload(&mut stream, head, limit).now_or_never() else { return };
        assert!(payload.len() <= limit);
        frame::encode(&mut written, head.id, head.tag, &payload);
        assert!(data.starts_with(&written));
        match head.tag {
            FrameTag::Request(request) => decode_request(request, &payload),
            FrameTag::Refused => assert!(PeerRefusal::from_payload(&payload).payload().len() == 1),
            FrameTag::Response | FrameTag::Welcome => {}
        }
    }
}

/// Decodes a request like the service does.
fn decode_request(request: PeerRequestKind, payload: &[u8]) {
    match request {
        PeerRequestKind::Append => drop(AppendRequest::decode_request(payload)),
        PeerRequestKind::Vote => drop(VoteRequest::decode_request(payload)),
        PeerRequestKind::SnapshotBegin => drop(SnapshotBegin::decode_request(payload)),
        PeerRequestKind::SnapshotChunk => drop(SnapshotChunk::decode_request(payload)),
        PeerRequestKind::SnapshotInstall => drop(SnapshotInstall::decode_request(payload)),
        PeerRequestKind::Membership => drop(MembershipChange::decode_request(payload)),
        PeerRequestKind::Propose => drop(Command::decode_request(payload)),
        PeerRequestKind::PreVote => drop(PreVoteRequest::decode_request(payload)),
        PeerRequestKind::Introduce => drop(IntroductionRequest::decode_request(payload)),
        PeerRequestKind::Announce => drop(AddressAnnouncement::decode_request(payload)),
        PeerRequestKind::Reach => drop(ReachRequest::decode_request(payload)),
        PeerRequestKind::Position => drop(LogPosition::decode_request(payload)),
        PeerRequestKind::Renew => drop(RenewalRequest::decode_request(payload)),
        PeerRequestKind::Health => drop(HealthMessage::decode(payload)),
        PeerRequestKind::Elect => drop(TransferRequest::decode_request(payload)),
        PeerRequestKind::ReadIndex
        | PeerRequestKind::Report
        | PeerRequestKind::Digests
        | PeerRequestKind::Members
        | PeerRequestKind::Expel
        | PeerRequestKind::Ping
        | PeerRequestKind::ReverseStream
        | PeerRequestKind::Gateway
        | PeerRequestKind::ForwardStep
        | PeerRequestKind::History
        | PeerRequestKind::Level => {}
    }
}

/// Decodes every type that is sent or stored. The first byte selects the type, and the rest is the payload.
pub fn peer_messages(data: &[u8]) {
    let Some((kind, payload)) = data.split_first() else { return };
    match kind {
        1 => roundtrip_stored::<Formatted<Entry<CommandBatch>>>(1, payload),
        2 => roundtrip_stored::<Formatted<Vote>>(2, payload),
        3 => roundtrip_stored::<Formatted<LogId>>(3, payload),
        4 => roundtrip_stored::<Formatted<Option<LogId>>>(4, payload),
        6 => roundtrip_stored::<Formatted<SnapshotMeta>>(6, payload),
        100 => roundtrip_stored::<CellKey>(100, payload),
        101 => roundtrip_stored::<StateCell>(101, payload),
        110 => roundtrip_message::<AppendRequest>(payload),
        111 => roundtrip_message::<AppendResponse>(payload),
        112 => roundtrip_message::<VoteRequest>(payload),
        113 => roundtrip_message::<VoteResponse>(payload),
        114 => roundtrip_message::<SnapshotBegin>(payload),
        115 => roundtrip_message::<SnapshotLength>(payload),
        116 => roundtrip_message::<SnapshotChunk>(payload),
        117 => roundtrip_message::<SnapshotInstall>(payload),
        118 => roundtrip_message::<SnapshotResponse>(payload),
        119 => roundtrip_message::<EmptyMessage>(payload),
        120 => roundtrip_message::<Command>(payload),
        121 => roundtrip_message::<ProposeResponse>(payload),
        122 => roundtrip_message::<ReadIndexResponse>(payload),
        123 => roundtrip_message::<Option<LeaderReport>>(payload),
        124 => roundtrip_message::<MembershipChange>(payload),
        125 => roundtrip_message::<MembershipResponse>(payload),
        126 => roundtrip_message::<DigestReport>(payload),
        128 => roundtrip_message::<IntroductionRequest>(payload),
        129 => roundtrip_message::<IntroductionResponse>(payload),
        130 => roundtrip_message::<PreVoteRequest>(payload),
        131 => roundtrip_message::<PreVoteResponse>(payload),
        132 => roundtrip_message::<AddressAnnouncement>(payload),
        133 => roundtrip_message::<RenewalRequest>(payload),
        134 => roundtrip_message::<RenewalOutcome>(payload),
        135 => roundtrip_message::<GatewayResponse>(payload),
        136 => roundtrip_message::<LevelResponse>(payload),
        137 => roundtrip_message::<CaConfirmation>(payload),
        139 => roundtrip_message::<MembersResponse>(payload),
        146 => roundtrip_message::<TransferRequest>(payload),
        147 => roundtrip_message::<TransferVoteRequest>(payload),
        153 => roundtrip_message::<ReachRequest>(payload),
        154 => roundtrip_message::<ReachResponse>(payload),
        155 => roundtrip_message::<LogPosition>(payload),
        _ => {}
    }
}

fn roundtrip_message<T: WireMessage>(payload: &[u8]) {
    roundtrip::<T>(T::KIND, payload);
}

fn roundtrip_stored<T: Serialize + DeserializeOwned>(id: u16, payload: &[u8]) {
    roundtrip::<T>(PayloadKind::new(id, 1), payload);
}

/// A value that can be decoded must have exactly one encoding.
fn roundtrip<T: Serialize + DeserializeOwned>(kind: PayloadKind, payload: &[u8]) {
    let Ok(first) = codec::decode::<T>(kind, &wrap_in_envelope(kind, payload)) else { return };
    let once = codec::encode(kind, &first).expect("what was decoded can be encoded");
    let second: T = codec::decode(kind, &once).expect("what was encoded can be decoded");
    let twice = codec::encode(kind, &second).expect("what was decoded can be encoded");
    assert_eq!(once, twice);
}

/// Reads a certificate, and an identity as text.
pub fn identities(data: &[u8]) {
    let from_certificate = PeerIdentity::from_certificate(data);
    let text = String::from_utf8_lossy(data);
    for identity in [from_certificate, PeerIdentity::parse(&text)].into_iter().flatten() {
        assert_eq!(PeerIdentity::parse(&identity.uri()), Ok(identity));
    }
}
