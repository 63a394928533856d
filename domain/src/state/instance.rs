//! The registry of the realm's nodes, and how the realm key is wrapped for those that hold it.

use crate::types::blob::Blob;
use crate::types::ids::NodeId;
use crate::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::fmt;

/// What a node is in the realm.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum NodeRole {
    /// Votes, may lead, holds keys.
    Voter,
    /// Read-only, holds keys: for remote sites.
    SiteLearner,
    /// Read-only, holds no keys: for the DMZ.
    DmzLearner,
}

impl NodeRole {
    /// Whether a node of this role receives a wrap of the realm key.
    #[must_use]
    pub fn holds_keys(self) -> bool {
        matches!(self, Self::Voter | Self::SiteLearner)
    }

    /// The role as written in certificates, tokens and JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Voter => "voter",
            Self::SiteLearner => "site-learner",
            Self::DmzLearner => "dmz-learner",
        }
    }

    /// Reads [`NodeRole::as_str`] back.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        [Self::Voter, Self::SiteLearner, Self::DmzLearner].into_iter().find(|role| role.as_str() == text)
    }
}

impl fmt::Display for NodeRole {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// A node's status in the realm. Raft's membership follows it: the current leader completes any pending change.
///
/// Data from before two-step removal has an `Option<Timestamp>` here, the time of the removal. The first two variants
/// have the same encoding. So keep the order, and append new variants.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum InstanceStatus {
    /// The node belongs to the realm. If its role is voter, it should have a vote.
    Active,
    /// The node was removed at this time. Its id is kept, so that it is never reused.
    Removed(Timestamp),
    /// The removal was decided at this time. The node loses its vote, then its membership. It never votes again.
    Leaving(Timestamp),
}

/// A node of the realm (the guide's *instance*).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Instance {
    /// Its Raft id.
    pub id: NodeId,
    /// What the operator called it; at most 100 characters.
    pub name: String,
    pub role: NodeRole,
    /// `host:port` where peers reach it over mutual TLS.
    pub cluster_address: String,
    /// `https://host:port` where browsers and the API reach it.
    pub site_url: String,
    /// Its X25519 public key, to which the realm key is wrapped (RFC 9180).
    pub wrap_key: [u8; 32],
    /// When it was admitted.
    pub joined_at: Timestamp,
    #[serde(rename = "standing")]
    pub status: InstanceStatus,
}

impl Instance {
    /// Whether it is part of the realm and will stay.
    #[must_use]
    pub fn is_active(&self) -> bool {
        self.status == InstanceStatus::Active
    }

    /// Whether its removal was decided and is not complete. Until then it takes part.
    #[must_use]
    pub fn is_leaving(&self) -> bool {
        matches!(self.status, InstanceStatus::Leaving(_))
    }

    /// Whether it is no longer part of the realm.
    #[must_use]
    pub fn is_removed(&self) -> bool {
        self.removed_at().is_some()
    }

    /// When it was removed.
    #[must_use]
    pub fn removed_at(&self) -> Option<Timestamp> {
        match self.status {
            InstanceStatus::Removed(at) => Some(at),
            InstanceStatus::Active | InstanceStatus::Leaving(_) => None,
        }
    }
}

/// The realm key, sealed to one node's wrap key (HPKE base mode, RFC 9180: encapsulated key, then ciphertext).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyWrap {
    /// Which realm key; grows with rotation.
    pub generation: u32,
    /// Encapsulated key followed by ciphertext.
    pub wrapped: Blob,
}
