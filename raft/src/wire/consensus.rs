//! The messages of Raft itself, and their conversions to openraft's.

use crate::types::{CommandBatch, TypeConfig};
use openraft::raft::{AppendEntriesRequest, AppendError, AppendResult};
use passquorum_storage::raft_format::RaftFormat;
use passquorum_storage::raft_types::{Entry, LogId, Vote};
use serde::{Deserialize, Serialize};

/// Entries, or a heartbeat.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct AppendRequest {
    #[serde(with = "RaftFormat")]
    pub(crate) vote: Vote,
    #[serde(with = "RaftFormat")]
    pub(crate) prev_log_id: Option<LogId>,
    #[serde(with = "RaftFormat")]
    pub(crate) entries: Vec<Entry<CommandBatch>>,
    #[serde(with = "RaftFormat")]
    pub(crate) leader_commit: Option<LogId>,
}

impl AppendRequest {
    /// A heartbeat that says nothing about the log.
    pub(crate) fn empty(vote: Vote) -> Self {
        Self { vote, prev_log_id: None, entries: Vec::new(), leader_commit: None }
    }
}

impl From<AppendEntriesRequest<TypeConfig>> for AppendRequest {
    fn from(request: AppendEntriesRequest<TypeConfig>) -> Self {
        let AppendEntriesRequest { vote, prev_log_id, entries, leader_commit } = request;
        Self { vote, prev_log_id, entries, leader_commit }
    }
}

impl From<AppendRequest> for AppendEntriesRequest<TypeConfig> {
    fn from(request: AppendRequest) -> Self {
        let AppendRequest { vote, prev_log_id, entries, leader_commit } = request;
        Self { vote, prev_log_id, entries, leader_commit }
    }
}

#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum AppendResponse {
    Success,
    /// No release sends it. It keeps the numbers of the later variants.
    Reserved,
    /// The receiver lacks the entry before those of the request.
    Conflict,
    HigherVote(#[serde(with = "RaftFormat")] Vote),
}

impl From<AppendResult<TypeConfig>> for AppendResponse {
    fn from(result: AppendResult<TypeConfig>) -> Self {
        match result {
            Ok(_) => Self::Success,
            Err(AppendError::Conflict { .. }) => Self::Conflict,
            Err(AppendError::HigherVote(vote)) => Self::HigherVote(vote),
        }
    }
}

#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct VoteRequest {
    #[serde(with = "RaftFormat")]
    pub(crate) vote: Vote,
    #[serde(with = "RaftFormat")]
    pub(crate) last_log_id: Option<LogId>,
}

#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct VoteResponse {
    #[serde(with = "RaftFormat")]
    pub(crate) vote: Vote,
    pub(crate) vote_granted: bool,
    #[serde(with = "RaftFormat")]
    pub(crate) last_log_id: Option<LogId>,
}

/// The leader asks the receiver to succeed it.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct TransferRequest {
    #[serde(with = "RaftFormat")]
    pub(crate) leader: Vote,
    #[serde(with = "RaftFormat")]
    pub(crate) last_log_id: Option<LogId>,
}

/// A successor asks for a vote, which need not wait for the end of this leader's lease.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct TransferVoteRequest {
    pub(crate) request: VoteRequest,
    #[serde(with = "RaftFormat")]
    pub(crate) leader: Vote,
}

/// The receiver's vote after it has installed a snapshot, or refused it.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct SnapshotResponse(#[serde(with = "RaftFormat")] pub(crate) Vote);
