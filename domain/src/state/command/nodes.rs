//! The content of the commands that create a realm, admit a node and hand out keys.

use crate::config::RealmConfig;
use crate::state::instance::KeyWrap;
use crate::types::ids::{JoinTokenId, KeyedHash, NodeId, RealmId};
use crate::types::sealed::Sealed;
use serde::{Deserialize, Serialize};

/// Replacement wraps for all remaining key holders.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewWraps {
    /// The newest generation that the proposing node saw; refused if there is a newer one.
    pub seen: u32,
    /// The wraps, one for each such node.
    pub wraps: Vec<(NodeId, KeyWrap)>,
}

/// A new realm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateRealm {
    pub realm: RealmId,
    /// PEM certificate of the realm's CA.
    pub authority: String,
    /// The CA's private key (PKCS#8 DER), sealed under [`crate::types::sealed::KeyPurpose::AuthorityKey`].
    pub authority_key: Sealed,
    /// The first node; its id is 1.
    pub first: NewNode,
    /// The realm key for the first node.
    pub wrap: KeyWrap,
    /// The initial configuration.
    pub config: RealmConfig,
}

/// A node's description of itself.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NewNode {
    /// What the operator called it.
    pub name: String,
    /// `host:port` for peers.
    pub cluster_address: String,
    /// `https://host:port` for browsers and the API.
    pub site_url: String,
    /// Its X25519 public key.
    pub wrap_key: [u8; 32],
}

/// A node that brings a join token.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdmitNode {
    /// Public part of the token.
    pub token: JoinTokenId,
    /// Keyed hash of the secret it brought.
    pub secret: KeyedHash,
    pub node: NewNode,
    /// The realm key, wrapped for the node; `None` if its role holds no keys.
    pub wrap: Option<KeyWrap>,
}
