//! Reserves the ports of a drill's nodes on loopback.

use crate::cli::commands::CliError;
use crate::cli::commands::fleet::PEER_PORT_OFFSET;
use std::net::{Ipv4Addr, TcpListener};
use std::ops::Range;

/// Below the ports that the system gives to outgoing connections: one of those could take a port while its node is down.
const PORTS: Range<u16> = 10_000..20_000;
const BLOCK_SIZE: usize = 2 * PEER_PORT_OFFSET as usize;

/// A block of ports. It listens on the first, so no other drill takes the rest before a node starts, or while it is down.
pub(super) struct PortReservation {
    pub(super) base_port: u16,
    _listener: TcpListener,
}

impl PortReservation {
    pub(super) fn acquire(nodes: u16) -> Result<Self, CliError> {
        let listen = |port: u16| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok();
        let reserve = |first: u16| {
            let listener = listen(first)?;
            let base_port = first + 1;
            let is_free = |port: u16| listen(port).is_some() && listen(port + PEER_PORT_OFFSET).is_some();
            (base_port..base_port + nodes).all(is_free).then_some(Self { base_port, _listener: listener })
        };
        PORTS.step_by(BLOCK_SIZE).find_map(reserve).ok_or_else(|| {
            let Range { start, end } = PORTS;
            CliError::unavailable(format!(
                "no block of ports from {start} to {end} is free on loopback; wait until another drill has ended"
            ))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_drills_share_no_port_although_no_node_has_started() {
        let one = PortReservation::acquire(9).unwrap();
        let other = PortReservation::acquire(9).unwrap();
        assert!(usize::from(one.base_port.abs_diff(other.base_port)) >= BLOCK_SIZE);
    }
}
