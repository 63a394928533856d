//! Where a visitor comes from.

use passquorum_domain::types::ids::{ApiTokenId, NodeId};
use std::fmt;
use std::net::IpAddr;

/// The address of a visitor: as this node saw it, or as a perimeter node or a program reported it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Origin {
    pub address: IpAddr,
    pub by_way_of: Option<Intermediary>,
}

/// Who reported the address of a visitor.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Intermediary {
    /// A node in the perimeter.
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

impl From<IpAddr> for Origin {
    fn from(address: IpAddr) -> Self {
        Self { address, by_way_of: None }
    }
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.by_way_of {
            None => self.address.fmt(f),
            Some(way) => write!(f, "{} by way of {way}", self.address),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use uuid::Uuid;

    #[test]
    fn an_origin_names_who_tells_of_it() {
        let address: IpAddr = [192, 0, 2, 1].into();
        assert_eq!(Origin::from(address).to_string(), "192.0.2.1");
        let told = |way| Origin { address, by_way_of: Some(way) }.to_string();
        assert_eq!(told(Intermediary::Node(NodeId(4))), "192.0.2.1 by way of node 4");
        let token = ApiTokenId(Uuid::nil());
        assert_eq!(
            told(Intermediary::Program(token)),
            "192.0.2.1 by way of API token 00000000-0000-0000-0000-000000000000"
        );
    }
}
