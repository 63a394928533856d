//! A network in memory. Sending takes no time, so a test can run on tokio's paused clock. That clock stands still while
//! any task has work, so a busy machine is never mistaken for a silent peer.

use async_trait::async_trait;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::net::{BoxStream, NetListener};
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex};
use tokio::io::{DuplexStream, duplex};
use tokio::net::TcpListener;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::time::Instant;

/// The most bytes in flight in one direction of a stream.
const UNDER_WAY: usize = 64 * 1024;

#[derive(Clone, Default)]
pub(crate) struct Wires(Arc<Mutex<Network>>);

#[derive(Default)]
struct Network {
    /// By address.
    listeners: BTreeMap<String, UnboundedSender<DuplexStream>>,
    blocked: BTreeSet<(NodeId, String)>,
    last_dialed: BTreeMap<(NodeId, String), Instant>,
}

impl Wires {
    pub(crate) fn dial(&self, from: NodeId, address: &str) -> io::Result<BoxStream> {
        let (near, far) = duplex(UNDER_WAY);
        let mut network = self.0.lock().unwrap();
        network.last_dialed.insert((from, address.to_owned()), Instant::now());
        let is_taken = !network.blocked.contains(&(from, address.to_owned()))
            && network.listeners.get(address).is_some_and(|listener| listener.send(far).is_ok());
        if is_taken { Ok(Box::new(near)) } else { Err(io::ErrorKind::ConnectionRefused.into()) }
    }

    /// Refuses a node's new connections to an address, as a firewall would.
    pub(crate) fn block(&self, from: NodeId, address: &str) {
        self.0.lock().unwrap().blocked.insert((from, address.to_owned()));
    }

    /// When a node last dialed an address, by the paused clock.
    pub(crate) fn last_dialed(&self, from: NodeId, address: &str) -> Option<Instant> {
        self.0.lock().unwrap().last_dialed.get(&(from, address.to_owned())).copied()
    }

    /// Listens at the address of a socket. Keeps the socket open to reserve the address.
    pub(crate) fn listen(&self, socket: TcpListener) -> io::Result<Box<dyn NetListener>> {
        let (listener, streams) = unbounded_channel();
        self.0.lock().unwrap().listeners.insert(socket.local_addr()?.to_string(), listener);
        Ok(Box::new(End { socket, streams }))
    }
}

struct End {
    socket: TcpListener,
    streams: UnboundedReceiver<DuplexStream>,
}

#[async_trait]
impl NetListener for End {
    async fn accept(&mut self) -> io::Result<(BoxStream, IpAddr)> {
        let stream = self.streams.recv().await.ok_or(io::ErrorKind::ConnectionAborted)?;
        Ok((Box::new(stream), Ipv4Addr::LOCALHOST.into()))
    }

    fn local_address(&self) -> io::Result<SocketAddr> {
        self.socket.local_addr()
    }
}
