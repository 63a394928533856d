//! What the controllers of a domain tell a client that has no account and trusts none of them yet.

use crate::directory::{ControllerAddress, DirectoryKind, DistinguishedName};
use data_encoding::HEXUPPER;
use sha2::{Digest as _, Sha256};

/// Nothing in it is verified. An administrator has to confirm it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DiscoveredDomain {
    pub kind: DirectoryKind,
    pub base: DistinguishedName,
    /// Those that answered. There is at least one.
    pub controllers: Vec<DiscoveredController>,
    /// Whether DNS lists the domain's controllers.
    pub is_in_dns: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DiscoveredController {
    pub address: ControllerAddress,
    /// The certificates that it presents, in DER, its own first.
    pub chain: Vec<Vec<u8>>,
    /// Whether its certificate has the domain's name too, as `dns://` entries need.
    pub is_certified_for_domain: bool,
}

/// The SHA-256 fingerprint of a certificate, in groups of four digits.
#[must_use]
pub fn certificate_fingerprint(der: &[u8]) -> String {
    Sha256::digest(der).chunks(2).map(|pair| HEXUPPER.encode(pair)).collect::<Vec<_>>().join(" ")
}
