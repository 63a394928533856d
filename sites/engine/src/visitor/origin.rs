//! Where a visitor comes from.

use passquorum_domain::config::GeneralSettings;
use passquorum_domain::types::ids::{ApiTokenId, NodeId};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::net::{IpAddr, Ipv6Addr};

/// Stands for a visitor whose address a proxy did not report in a readable form. It is outside, and no monitor.
pub const UNKNOWN_ADDRESS: IpAddr = IpAddr::V6(Ipv6Addr::UNSPECIFIED);

/// The address of a visitor: as this node saw it, or as a DMZ node or a program reported it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct VisitorOrigin {
    pub address: IpAddr,
    pub via: Option<Intermediary>,
}

/// Who reported the address of a visitor.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Intermediary {
    /// A DMZ node.
    Node(NodeId),
    /// A program that users talk to, by its API token.
    Program(ApiTokenId),
}

impl fmt::Display for Intermediary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(node) => write!(f, "node {node}"),
            Self::Program(token) => write!(f, "API token {token}"),
        }
    }
}

impl VisitorOrigin {
    /// The address that a DMZ node reports does not count, since that node is not trusted. Without safe defaults, every program is
    /// inside, and so is every address while no company network is listed.
    pub fn is_inside(self, general: &GeneralSettings, has_safe_defaults: bool) -> bool {
        let counts_all = !has_safe_defaults && general.inside_networks.is_empty();
        match self.via {
            Some(Intermediary::Node(_)) => false,
            Some(Intermediary::Program(_)) if !has_safe_defaults => true,
            _ => self.address != UNKNOWN_ADDRESS && (counts_all || general.is_inside(self.address)),
        }
    }
}

impl From<IpAddr> for VisitorOrigin {
    fn from(address: IpAddr) -> Self {
        Self { address, via: None }
    }
}

impl fmt::Display for VisitorOrigin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.via {
            None => self.address.fmt(f),
            Some(intermediary) => write!(f, "{} by way of {intermediary}", self.address),
        }
    }
}
