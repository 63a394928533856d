//! The digests that members compare to find one whose state differs.

use passquorum_domain::types::time::Timestamp;
use passquorum_storage::CellsDigest;
use serde::{Deserialize, Serialize};

/// The digest of the state after every entry up to an index was applied.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct DigestCheckpoint {
    pub(crate) index: u64,
    pub(crate) digest: CellsDigest,
}

/// The digests of a member's state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StateDigests {
    /// How the digests were computed. Only digests with the same scheme are compared.
    pub(crate) scheme: [u16; 3],
    /// The current state.
    pub(crate) tip: DigestCheckpoint,
    /// The state at indexes that every member passes.
    pub(crate) checkpoints: Vec<DigestCheckpoint>,
}

/// A member's answer in a comparison.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct DigestReport {
    /// The time by its clock.
    pub(crate) at: Timestamp,
    pub(crate) digests: StateDigests,
}
