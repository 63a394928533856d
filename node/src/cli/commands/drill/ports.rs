//! Reserves the ports of a drill's nodes on loopback.

use crate::cli::commands::CliError;
use crate::cli::commands::fleet::PEER_PORT_OFFSET;
use socket2::{Domain, Socket, Type};
use std::io::{self, ErrorKind};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::ops::Range;
use std::time::Duration;

const PORTS: Range<u16> = 10_000..30_000;
const BLOCK_SIZE: usize = 2 * PEER_PORT_OFFSET as usize;
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);

/// A block of ports that stays reserved before a node starts and while it is down.
pub(super) struct PortReservation {
    pub(super) base_port: u16,
    /// Listens on the block's first port, which keeps other drills out.
    listener: TcpListener,
    /// Bound to the nodes' ports without listening. A node can still listen there, but Linux gives such a port to no
    /// outgoing connection.
    _sockets: Vec<Socket>,
}

impl PortReservation {
    pub(super) fn acquire(nodes: u16) -> Result<Self, CliError> {
        for first_port in PORTS.step_by(BLOCK_SIZE) {
            match Self::reserve_block(first_port, nodes).and_then(Self::check_connection) {
                Ok(reservation) => return Ok(reservation),
                Err(error) if error.kind() == ErrorKind::AddrInUse => {}
                Err(error) => return Err(loopback_error(&error)),
            }
        }
        let Range { start, end } = PORTS;
        Err(CliError::unavailable(format!(
            "other programs or drills use too many ports from {start} to {end} on 127.0.0.1; \
             `ss -tanp` names them. Free some, or run the drill on another host"
        )))
    }

    fn reserve_block(first_port: u16, nodes: u16) -> io::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, first_port))?;
        let base_port = first_port + 1;
        let ports = (base_port..base_port + nodes).flat_map(|port| [port, port + PEER_PORT_OFFSET]);
        Ok(Self { base_port, listener, _sockets: ports.map(bind_shared).collect::<io::Result<_>>()? })
    }

    /// Binding succeeds even while the interface is down.
    fn check_connection(self) -> io::Result<Self> {
        TcpStream::connect_timeout(&self.listener.local_addr()?, CONNECT_TIMEOUT).map(|_| self)
    }
}

fn bind_shared(port: u16) -> io::Result<Socket> {
    let socket = Socket::new(Domain::IPV4, Type::STREAM, None)?;
    socket.set_reuse_address(true)?;
    socket.bind(&SocketAddr::from((Ipv4Addr::LOCALHOST, port)).into())?;
    Ok(socket)
}

fn loopback_error(error: &io::Error) -> CliError {
    let remedy = match error.kind() {
        ErrorKind::AddrNotAvailable | ErrorKind::NetworkUnreachable | ErrorKind::TimedOut => {
            "check that `ip address show lo` is up with this address, and that no firewall blocks it"
        }
        _ => "check the limits of this process, such as `ulimit -n`",
    };
    CliError::failed(format!("the drill cannot use 127.0.0.1: {error}; {remedy}"))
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

    #[test]
    fn a_nodes_port_is_kept_from_a_client_socket_and_open_to_the_node() {
        let reservation = PortReservation::acquire(2).unwrap();
        for offset in [0, 1, PEER_PORT_OFFSET, PEER_PORT_OFFSET + 1] {
            let address = SocketAddr::from((Ipv4Addr::LOCALHOST, reservation.base_port + offset));
            let client = Socket::new(Domain::IPV4, Type::STREAM, None).unwrap();
            assert_eq!(client.bind(&address.into()).unwrap_err().kind(), ErrorKind::AddrInUse, "{address}");
            TcpListener::bind(address).unwrap();
        }
    }
}
