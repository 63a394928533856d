//! Why a proposal or a linearizable read has failed.

use crate::types::error_code::ErrorCode;
use crate::types::feature_level::FeatureLevel;
use serde::{Deserialize, Serialize};

/// Why a proposal returned no outcome.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum ProposeError {
    /// Nothing was done: no leader could be reached, or it has no quorum.
    #[error("no leader with a quorum could be reached; nothing was changed")]
    NoQuorum,
    /// It was sent and may or may not have been committed.
    #[error("the change was sent, but its outcome is unknown")]
    Unknown,
    /// Nothing was done: this node's role may not propose it.
    #[error("a node of this role may not do that; nothing was changed; do it on a voter: {}", voters.join(", "))]
    Forbidden {
        /// The addresses of the nodes that may propose it.
        voters: Vec<String>,
    },
    /// Nothing was done: this node's clock is more than a minute off the leader's.
    #[error(
        "this node's clock is more than a minute off the leader's; nothing was changed; correct the clocks"
    )]
    ClockSkew,
    /// Nothing was done: too many changes are waiting.
    #[error("too many changes are waiting; nothing was changed; try again in a moment")]
    Busy,
    /// Nothing was done: the realm's feature level does not allow it yet.
    #[error(
        "this needs feature level {needs}, and the realm runs at {level}; nothing was changed; once every node runs a \
         program that supports it, finish the upgrade: passquorum upgrade finalise"
    )]
    LevelTooLow {
        needs: FeatureLevel,
        /// The realm's current level.
        level: FeatureLevel,
    },
    /// Nothing was done: a site learner has a newer copy, and no operator has chosen yet.
    #[error(
        "the voters were rolled back, and wait for an operator; nothing was changed; see passquorum status"
    )]
    RolledBack,
}

impl From<ReadError> for ProposeError {
    fn from(error: ReadError) -> Self {
        match error {
            ReadError::NoQuorum => Self::NoQuorum,
            ReadError::Busy => Self::Busy,
            ReadError::RolledBack => Self::RolledBack,
        }
    }
}

impl ProposeError {
    #[must_use]
    pub fn code(&self) -> ErrorCode {
        match self {
            Self::NoQuorum => ErrorCode::NoQuorum,
            Self::Unknown => ErrorCode::UnknownOutcome,
            Self::Forbidden { .. } => ErrorCode::NotThisNode,
            Self::ClockSkew => ErrorCode::ClockSkew,
            Self::Busy => ErrorCode::Busy,
            Self::LevelTooLow { .. } => ErrorCode::UpgradeUnfinished,
            Self::RolledBack => ErrorCode::RolledBack,
        }
    }
}

/// A linearizable read was not possible.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ReadError {
    /// The state cannot be known to be current.
    #[error("no leader with a quorum could be reached, so this node's data may be out of date")]
    NoQuorum,
    /// Too many readers wait already.
    #[error("too many reads are waiting; try again in a moment")]
    Busy,
    /// The state is known to be outdated.
    #[error("the voters were rolled back, and wait for an operator; see passquorum status")]
    RolledBack,
}

impl ReadError {
    #[must_use]
    pub fn code(self) -> ErrorCode {
        ProposeError::from(self).code()
    }
}
