//! A network in memory. It uses no sockets, so a test can run on tokio's paused clock. That clock stands still while
//! any task has work, so a busy machine is never mistaken for a silent peer.

use passquorum_async_methods::async_methods;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::net::{BoxStream, NetListener};
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::net::{IpAddr, Ipv4Addr};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt, DuplexStream, ReadHalf, WriteHalf, duplex, split};
use tokio::net::TcpListener;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::time::{Instant, sleep_until};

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
    /// Between a distant node and any other.
    round_trip: Option<Duration>,
    /// With their addresses.
    distant_nodes: BTreeMap<NodeId, String>,
}

impl Wires {
    pub(crate) fn with_round_trip(round_trip: Duration) -> Self {
        Self(Arc::new(Mutex::new(Network { round_trip: Some(round_trip), ..Network::default() })))
    }

    /// Delays all streams from and to a node, the open ones too.
    pub(crate) fn move_away(&self, node: NodeId, address: &str) {
        self.0.lock().unwrap().distant_nodes.insert(node, address.to_owned());
    }

    fn delay(&self, from: NodeId, to: &str) -> Option<Duration> {
        let network = self.0.lock().unwrap();
        let is_distant = network.distant_nodes.iter().any(|(node, address)| *node == from || address == to);
        network.round_trip.filter(|_| is_distant).map(|round_trip| round_trip / 2)
    }

    fn behind_relay(&self, stream: DuplexStream, from: NodeId, to: &str) -> DuplexStream {
        let (inner, outer) = duplex(UNDER_WAY);
        let (stream_reader, stream_writer) = split(stream);
        let (inner_reader, inner_writer) = split(inner);
        tokio::spawn(self.clone().relay(stream_reader, inner_writer, from, to.to_owned()));
        tokio::spawn(self.clone().relay(inner_reader, stream_writer, from, to.to_owned()));
        outer
    }

    async fn relay(
        self,
        mut reader: ReadHalf<DuplexStream>,
        mut writer: WriteHalf<DuplexStream>,
        from: NodeId,
        to: String,
    ) {
        let (sender, mut chunks) = unbounded_channel::<(Option<Instant>, Vec<u8>)>();
        tokio::spawn(async move {
            while let Some((arrival, chunk)) = chunks.recv().await {
                if let Some(arrival) = arrival {
                    sleep_until(arrival).await;
                }
                writer.write_all(&chunk).await?;
            }
            writer.shutdown().await
        });
        let mut buffer = vec![0; UNDER_WAY];
        while let Ok(length @ 1..) = reader.read(&mut buffer).await {
            let arrival = self.delay(from, &to).map(|delay| Instant::now() + delay);
            if sender.send((arrival, buffer[..length].to_vec())).is_err() {
                return;
            }
        }
    }

    pub(crate) fn dial(&self, from: NodeId, address: &str) -> io::Result<BoxStream> {
        let (near, far) = duplex(UNDER_WAY);
        let mut network = self.0.lock().unwrap();
        let far = if network.round_trip.is_some() { self.behind_relay(far, from, address) } else { far };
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
        Ok(Box::new(End { _socket: socket, streams }))
    }
}

struct End {
    _socket: TcpListener,
    streams: UnboundedReceiver<DuplexStream>,
}

#[async_methods]
impl NetListener for End {
    async fn accept(&mut self) -> io::Result<(BoxStream, IpAddr)> {
        let stream = self.streams.recv().await.ok_or(io::ErrorKind::ConnectionAborted)?;
        Ok((Box::new(stream), Ipv4Addr::LOCALHOST.into()))
    }
}
