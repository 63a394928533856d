//! Limits on what callers may use on a node: per name, per network source, and in total.
//!
//! Nothing of this is replicated: each node counts for itself, in memory. Invariants: memory is bounded, and the
//! time comes in from outside. The caller of this module refuses the request and chooses the answer.
//!
//! So a flood costs no log entries, and with three nodes a source can send three times its limit.

mod refusals;
mod source_semaphore;
mod window;

pub use refusals::{LimitKind, RefusalCounters};
pub use source_semaphore::{SourcePermit, SourceSemaphore};
pub use window::WindowLimiter;

use std::net::IpAddr;

/// The source that a network address counts as. A household or host with IPv6 has a whole /64 of addresses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NetworkSource(u128);

impl From<IpAddr> for NetworkSource {
    fn from(address: IpAddr) -> Self {
        match address.to_canonical() {
            IpAddr::V4(address) => Self(address.to_ipv6_mapped().to_bits()),
            IpAddr::V6(address) => Self(address.to_bits() >> 64 << 64),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn source(address: &str) -> NetworkSource {
        address.parse::<IpAddr>().unwrap().into()
    }

    #[test]
    fn a_network_of_64_bits_is_one_source_and_an_ipv4_address_is_one_in_either_form() {
        assert_eq!(source("2001:db8::1"), source("2001:db8::ffff:0:0:2"));
        assert_ne!(source("2001:db8::1"), source("2001:db8:0:1::1"));
        assert_eq!(source("192.0.2.1"), source("::ffff:192.0.2.1"));
        assert_ne!(source("192.0.2.1"), source("192.0.2.2"));
    }
}
