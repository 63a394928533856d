//! The messages between peers. Each has an envelope of the storage codec with its own kind.

pub(crate) mod consensus;
pub(crate) mod digests;
pub(crate) mod incarnation;
pub(crate) mod introduction;
pub(crate) mod member_list;

use crate::transport::frame::PeerRefusal;
use crate::types::CommandBatch;
use crate::wire::consensus::{
    AppendRequest, AppendResponse, SnapshotResponse, TransferRequest, TransferVoteRequest, VoteRequest,
    VoteResponse,
};
use crate::wire::digests::DigestReport;
use crate::wire::introduction::{IntroductionRequest, IntroductionResponse};
use crate::wire::member_list::MembersResponse;
use bytes::Bytes;
use passquorum_domain::ports::{MembershipError, RemovalMode, RoleChange};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Command;
use passquorum_domain::state::outcome::CommandOutcome;
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Timestamp;
use passquorum_storage::codec::{self, CodecError, PayloadKind};
use passquorum_storage::raft_format::{Formatted, RaftFormat};
use passquorum_storage::raft_types::{Entry, LogId, SnapshotMeta, Vote};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// A message with the kind in its envelope.
pub(crate) trait WireMessage: Serialize + DeserializeOwned {
    const KIND: PayloadKind;

    fn encode(&self) -> Result<Bytes, CodecError> {
        codec::encode(Self::KIND, self).map(Bytes::from)
    }

    fn decode(bytes: &[u8]) -> Result<Self, CodecError> {
        codec::decode(Self::KIND, bytes)
    }

    /// Decodes a peer's request.
    fn decode_request(bytes: &[u8]) -> Result<Self, PeerRefusal> {
        Self::decode(bytes).map_err(|error| {
            tracing::warn!(%error, "cannot decode a peer's request");
            PeerRefusal::Malformed
        })
    }

    /// Encodes the answer for a peer.
    fn into_response(self) -> Result<Vec<u8>, PeerRefusal> {
        codec::encode(Self::KIND, &self).map_err(|error| {
            tracing::error!(%error, "cannot encode an answer to a peer");
            PeerRefusal::NotRunning
        })
    }
}

macro_rules! messages {
    ($($number:literal $type:ty;)*) => {
        $(impl WireMessage for $type {
            const KIND: PayloadKind = PayloadKind::new($number, 1);
        })*
    };
}

messages! {
    110 AppendRequest;
    111 AppendResponse;
    112 VoteRequest;
    113 VoteResponse;
    114 SnapshotBegin;
    115 SnapshotLength;
    116 SnapshotChunk;
    117 SnapshotInstall;
    118 SnapshotResponse;
    119 EmptyMessage;
    120 Command;
    121 ProposeResponse;
    122 ReadIndexResponse;
    123 Option<LeaderReport>;
    124 MembershipChange;
    125 MembershipResponse;
    126 DigestReport;
    127 Formatted<Entry<CommandBatch>>;
    128 IntroductionRequest;
    129 IntroductionResponse;
    130 PreVoteRequest;
    131 PreVoteResponse;
    132 AddressAnnouncement;
    133 RenewalRequest;
    134 RenewalOutcome;
    135 GatewayResponse;
    136 LevelResponse;
    137 CaConfirmation;
    139 MembersResponse;
    146 TransferRequest;
    147 TransferVoteRequest;
    153 ReachRequest;
    154 ReachResponse;
    155 LogPosition;
}

/// How far a node has come. A voter sends its own, and a site learner answers with its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LogPosition {
    #[serde(with = "RaftFormat")]
    pub(crate) applied: Option<LogId>,
    /// Whether it has found that the voters lack an entry that it has applied.
    pub(crate) is_ahead: bool,
    pub(crate) rollback_accepted_at: Option<Timestamp>,
}

/// Starts a snapshot, or resumes an interrupted one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SnapshotBegin {
    #[serde(with = "RaftFormat")]
    pub(crate) vote: Vote,
    #[serde(with = "RaftFormat")]
    pub(crate) meta: SnapshotMeta,
    pub(crate) length: u64,
}

/// How much of the snapshot has arrived.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SnapshotLength(pub(crate) u64);

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SnapshotChunk {
    pub(crate) offset: u64,
    pub(crate) bytes: Blob,
}

/// Installs the snapshot after all of it was sent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SnapshotInstall {
    #[serde(with = "RaftFormat")]
    pub(crate) vote: Vote,
    pub(crate) snapshot_id: String,
}

/// An empty message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct EmptyMessage;

/// The result of a proposal at the leader.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ProposeResponse {
    Committed(CommandOutcome),
    /// Nothing was done: another node leads, or there is no leader.
    NotLeader,
    /// Nothing was done: the leader has no quorum.
    NoQuorum,
    /// Nothing was done: the proposing node's clock differs too much from the leader's.
    ClockSkew,
    /// Nothing was done: the proposing node's role does not allow it.
    Forbidden,
    /// The command may be in the leader's log, but it is not known whether it was committed.
    Unknown,
    /// Nothing was done: too many proposals are waiting for the leader.
    Busy,
    /// Nothing was done: the realm's current feature level, which is given, does not allow it.
    LevelTooLow(FeatureLevel),
    /// Nothing was done: the voters have lost entries.
    RolledBack,
}

/// A voter's answer to the step of a user.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum GatewayResponse {
    /// The voter has handled the step.
    #[serde(rename = "Dealt")]
    Handled(Vec<u8>),
    /// Nothing was done: the node sends too many requests.
    Busy,
    /// Nothing was done: the voter cannot serve now.
    NotNow,
    /// The step has run, but its answer cannot be sent.
    TooLarge,
}

/// What the receiver's program supports.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LevelResponse {
    pub(crate) level: FeatureLevel,
    pub(crate) version: String,
}

/// The log index that a linearizable read must have applied.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ReadIndexResponse {
    /// The index, or `None` for an empty log.
    At(Option<u64>),
    /// The node does not lead, or has no quorum.
    NotHere,
    /// As `At`, from a leader that the directory has shown to be rolled back. Sent from feature level 12 on.
    AtAfterRollback { index: Option<u64>, accepted_at: Option<Timestamp> },
}

/// Asks whether the receiver has also lost contact with the leader and would vote for the sender.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PreVoteRequest {
    #[serde(with = "RaftFormat")]
    pub(crate) last: Option<LogId>,
}

/// Whether the receiver would vote for the sender.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PreVoteResponse(pub(crate) bool);

/// The address at which peers reach the sender from now on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AddressAnnouncement(pub(crate) HostPort);

/// The nodes that the receiver is to dial, with their addresses.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ReachRequest(pub(crate) Vec<(NodeId, String)>);

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ReachResponse {
    pub(crate) unreached: Vec<NodeId>,
    pub(crate) is_stopping: bool,
}

/// The leader's view of the cluster.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LeaderReport {
    pub(crate) term: u64,
    pub(crate) quorum: bool,
    pub(crate) last_log: u64,
    /// For each member, the last index that it is known to have.
    pub(crate) members: Vec<(NodeId, Option<u64>)>,
}

/// Asks for a new certificate. The sender's current certificate and the registry determine its names.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct RenewalRequest {
    /// The signing request (PKCS#10, PEM).
    pub(crate) csr: String,
    /// The actor for the audit record.
    pub(crate) actor: Actor,
}

/// The sender has completed this phase of the CA's replacement.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CaConfirmation {
    pub(crate) version: u64,
}

/// The result of a renewal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum RenewalOutcome {
    /// The certificate (PEM).
    Certified(String),
    Failed(MembershipError),
    /// The node does not lead.
    NotLeader,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum MembershipChange {
    /// Adds a member without a vote, or updates the address of an existing member from the registry.
    AddLearner {
        node: NodeId,
        cluster_address: String,
    },
    /// Gives a node its vote.
    Promote {
        node: NodeId,
        actor: Actor,
    },
    /// Removes a node for good.
    Remove {
        node: NodeId,
        actor: Actor,
    },
    Transfer {
        to: Option<NodeId>,
        actor: Actor,
    },
    /// Removes a node for good, even if the realm then has no spare voter.
    ForceRemove {
        node: NodeId,
        actor: Actor,
    },
    /// Changes the address at which peers reach a node.
    Move {
        node: NodeId,
        to: HostPort,
        actor: Actor,
    },
    /// Raises the realm's feature level to the next one.
    RaiseLevel {
        to: FeatureLevel,
        actor: Actor,
    },
    Roles {
        change: RoleChange,
        removal: RemovalMode,
        actor: Actor,
    },
}

impl MembershipChange {
    /// The node that this change removes, if any.
    pub(crate) fn removed_node(&self) -> Option<NodeId> {
        match self {
            Self::Remove { node, .. } | Self::ForceRemove { node, .. } => Some(*node),
            Self::AddLearner { .. }
            | Self::Promote { .. }
            | Self::Transfer { .. }
            | Self::Move { .. }
            | Self::Roles { .. }
            | Self::RaiseLevel { .. } => None,
        }
    }
}

/// The result of a change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum MembershipResponse {
    /// Done. The node is the changed one, or the new leader.
    Done(NodeId),
    Failed(MembershipError),
    /// The node does not lead, or no longer leads. The leader will finish a started change, and the request may be
    /// repeated.
    NotLeader,
}
