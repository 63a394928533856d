//! The identity of a peer in its certificate. It is the URI `pq://<realm>/<epoch>/node/<id>/<role>` in the subject's
//! alternative names, together with the DNS name `node-<id>.passquorum`.
//!
//! Another DNS name is the same for all internal nodes, and a different one is the same for all DMZ
//! nodes. Load balancers identify nodes by it, since a replacement node has a new id. A DMZ node
//! never has the name of the internal nodes.

use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::{NodeId, RealmId};
use std::fmt;
use x509_parser::extensions::GeneralName;
use x509_parser::prelude::{FromDer, X509Certificate};

/// The identity of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PeerIdentity {
    pub realm: RealmId,
    /// The realm's epoch when the certificate was issued.
    pub epoch: u32,
    pub node: NodeId,
    /// Its role when the certificate was issued.
    pub role: NodeRole,
}

/// Why a certificate does not identify a node.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum IdentityError {
    #[error("the certificate cannot be read: {0}")]
    Unreadable(String),
    /// The certificate has no identity, or several.
    #[error("the certificate has {0} alternative names that begin with pq://; one is needed")]
    WrongNameCount(usize),
    #[error("{0:?} is not of the form pq://<realm>/<epoch>/node/<id>/<role>")]
    Malformed(String),
}

const URI_SCHEME: &str = "pq://";
const DNS_SUFFIX: &str = ".passquorum";
const INTERNAL_DNS_NAME: &str = "node.passquorum";
const DMZ_DNS_NAME: &str = "perimeter.passquorum";

impl PeerIdentity {
    /// The URI in the certificate.
    #[must_use]
    pub fn uri(&self) -> String {
        format!("{URI_SCHEME}{}/{}/node/{}/{}", self.realm, self.epoch, self.node, self.role)
    }

    /// The DNS name in the certificate.
    #[must_use]
    pub fn dns_name(&self) -> String {
        dns_name(self.node)
    }

    /// The DNS name that it shares with the other nodes in its network (internal or DMZ).
    #[must_use]
    pub fn shared_name(role: NodeRole) -> &'static str {
        match role {
            NodeRole::Voter | NodeRole::SiteLearner => INTERNAL_DNS_NAME,
            NodeRole::DmzLearner => DMZ_DNS_NAME,
        }
    }

    /// Whether a certificate has the [shared name](Self::shared_name) of its node. Certificates from earlier releases
    /// do not.
    #[must_use]
    pub fn has_shared_name(der: &[u8]) -> bool {
        let Ok(identity) = Self::from_certificate(der) else { return false };
        let Ok((_, certificate)) = X509Certificate::from_der(der) else { return false };
        let expected = GeneralName::DNSName(Self::shared_name(identity.role));
        let names = certificate.subject_alternative_name().ok().flatten();
        names.is_some_and(|names| names.value.general_names.contains(&expected))
    }

    /// Whether the certificate may also contain this host name. A DMZ node reports its host name itself,
    /// and must not use one that belongs to an internal node.
    #[must_use]
    pub fn may_use_host(&self, host: &str) -> bool {
        let host = host.trim_end_matches('.').to_ascii_lowercase();
        let is_node_name = host.strip_suffix(DNS_SUFFIX).is_some_and(|name| name.starts_with("node"));
        self.role != NodeRole::DmzLearner || !is_node_name || host == self.dns_name()
    }

    /// Reads the form that [`PeerIdentity::uri`] returns.
    ///
    /// # Errors
    /// Returns [`IdentityError::Malformed`].
    pub fn parse(uri: &str) -> Result<Self, IdentityError> {
        let malformed = || IdentityError::Malformed(uri.chars().take(200).collect());
        let parts: Vec<&str> = uri.strip_prefix(URI_SCHEME).ok_or_else(malformed)?.split('/').collect();
        let [realm, epoch, "node", node, role] = parts.as_slice() else { return Err(malformed()) };
        let identity = Self {
            realm: realm.parse().map_err(|_| malformed())?,
            epoch: epoch.parse().map_err(|_| malformed())?,
            node: NodeId(node.parse().map_err(|_| malformed())?),
            role: NodeRole::parse(role).ok_or_else(malformed)?,
        };
        if identity.uri() == uri { Ok(identity) } else { Err(malformed()) }
    }

    /// The identity in a certificate. The caller has verified the signature.
    ///
    /// # Errors
    /// The certificate names no node, or several.
    pub fn from_certificate(der: &[u8]) -> Result<Self, IdentityError> {
        let (_, certificate) =
            X509Certificate::from_der(der).map_err(|e| IdentityError::Unreadable(e.to_string()))?;
        let names = certificate
            .subject_alternative_name()
            .map_err(|e| IdentityError::Unreadable(e.to_string()))?
            .map(|extension| extension.value.general_names.as_slice())
            .unwrap_or_default();
        let uris: Vec<&str> = names
            .iter()
            .filter_map(|name| match name {
                GeneralName::URI(uri) if uri.starts_with(URI_SCHEME) => Some(*uri),
                _ => None,
            })
            .collect();
        match uris.as_slice() {
            [uri] => Self::parse(uri),
            other => Err(IdentityError::WrongNameCount(other.len())),
        }
    }
}

impl fmt::Display for PeerIdentity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.uri())
    }
}

pub(crate) fn dns_name(node: NodeId) -> String {
    format!("node-{node}{DNS_SUFFIX}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use uuid::Uuid;

    #[test]
    fn an_identity_has_one_spelling() {
        let identity = PeerIdentity {
            realm: RealmId(Uuid::from_u128(9)),
            epoch: 2,
            node: NodeId(7),
            role: NodeRole::DmzLearner,
        };
        let uri = "pq://00000000-0000-0000-0000-000000000009/2/node/7/dmz-learner";
        assert_eq!(identity.uri(), uri);
        assert_eq!(PeerIdentity::parse(uri), Ok(identity));
        for wrong in [
            "http://00000000-0000-0000-0000-000000000009/2/node/7/voter",
            "pq://00000000-0000-0000-0000-000000000009/02/node/7/voter",
            "pq://00000000-0000-0000-0000-000000000009/2/node/+7/voter",
            "pq://00000000-0000-0000-0000-000000000009/2/node/7/voter/",
            "pq://00000000-0000-0000-0000-000000000009/2/node/7/king",
        ] {
            assert!(PeerIdentity::parse(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn dmz_and_internal_node_names_differ() {
        let of = |role| PeerIdentity { realm: RealmId(Uuid::from_u128(9)), epoch: 1, node: NodeId(4), role };
        for host in ["node.passquorum", "Node-1.Passquorum", "node-1.passquorum."] {
            assert!(!of(NodeRole::DmzLearner).may_use_host(host), "{host}");
            assert!(of(NodeRole::Voter).may_use_host(host), "{host}");
        }
        for host in ["pw.example.com", "10.0.0.1", "node-4.passquorum", "node-1.example.com"] {
            assert!(of(NodeRole::DmzLearner).may_use_host(host), "{host}");
        }
    }
}
