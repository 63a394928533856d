//! The errors with which a node of the cluster does not start.

use crate::integrity::superseded::SupersededError;
use crate::member::tuning::TuningError;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::NodeId;
use passquorum_storage::StoreError;
use std::io;

/// The stable code of a storage error, if it has one.
#[must_use]
pub fn storage_code(error: &StoreError) -> Option<ErrorCode> {
    match error {
        StoreError::Corrupt { .. } => Some(ErrorCode::Corrupt),
        StoreError::Io { .. } | StoreError::Stopped(_) => Some(ErrorCode::DiskFailed),
        StoreError::FormatTooNew { .. } => Some(ErrorCode::ProgramTooOld),
        StoreError::Locked { .. } | StoreError::Refused(_) => None,
    }
}

/// The text of a storage error after its code.
#[must_use]
pub fn format_with_code(error: &StoreError) -> String {
    storage_code(error).map_or_else(|| error.to_string(), |code| format!("{code}: {error}"))
}

/// Why a node did not start, or could not become a cluster.
#[derive(Debug, thiserror::Error)]
pub enum ClusterStartError {
    /// The configured times do not fit together.
    #[error(transparent)]
    Tuning(#[from] TuningError),
    /// The certificate belongs to another node.
    #[error(
        "this is node {node}, but its certificate names node {certified}; use the certificate that was issued for this node"
    )]
    OtherNode {
        node: NodeId,
        /// The node in the certificate.
        certified: NodeId,
    },
    #[error(
        "node {node} already runs at {address}, so this data directory is a copy; delete it, or make it a new node \
         with `passquorum node rejoin --force`. To move the node, stop the original and then copy its data again"
    )]
    OriginalRuns { node: NodeId, address: String },
    /// The address cannot be used for listening.
    #[error("cannot listen for peers on {address}: {source}; {remedy}", remedy = listen_remedy(.source))]
    Listen { address: String, source: io::Error },
    /// The node was removed from the realm, so its id can never be used again.
    #[error("node {0} was removed from the realm; run `passquorum node rejoin --force` with a new token")]
    Removed(NodeId),
    /// The node's state had diverged.
    #[error(
        "{code}: this node's state differed from the majority's at log entry {index}, so the node cannot start with \
         this data again; run `passquorum node rejoin` with a token from `passquorum node replace`",
        code = ErrorCode::Diverged
    )]
    Diverged {
        /// The log index at which the difference was found.
        index: u64,
    },
    /// The disk is an old copy.
    #[error(
        "{}: the data directory of this node is an old copy, as other nodes have found; run `passquorum node rejoin` \
         with a token from `passquorum node replace`",
        ErrorCode::OldDisk
    )]
    Outdated,
    #[error(transparent)]
    Superseded(#[from] SupersededError),
    /// The realm runs at a feature level that this program does not support.
    #[error(
        "{code}: the realm runs at feature level {level}, and this program supports {supported}; nothing was changed; start \
         the release that this node ran before, or a newer one",
        code = ErrorCode::ProgramTooOld, supported = FeatureLevel::CURRENT
    )]
    ProgramTooOld { level: FeatureLevel },
    /// The storage cannot be read.
    #[error("{}", format_with_code(.0))]
    Storage(#[from] StoreError),
    /// Raft does not start with this storage.
    #[error("cannot start Raft: {0}")]
    Raft(String),
    /// The node has already created or joined a cluster.
    #[error("this node is already part of a realm")]
    AlreadyInitialized,
}

/// A failed lookup has no error number.
fn listen_remedy(error: &io::Error) -> &'static str {
    if error.raw_os_error().is_some() {
        "free the address, or configure another"
    } else {
        "repair DNS, or set cluster.listen in node.toml to an IP address and port"
    }
}
