//! Implements the peer transport's network port on the simulated network.

use passquorum_async_methods::async_methods;
use passquorum_raft::net::{BoxStream, Net, NetListener};
use std::io;
use std::net::{IpAddr, SocketAddr};
use turmoil::net::{TcpListener, TcpStream};

#[derive(Debug, Clone, Copy)]
pub struct SimulatedNet;

#[async_methods]
impl Net for SimulatedNet {
    async fn dial(&self, address: &str) -> io::Result<BoxStream> {
        Ok(Box::new(TcpStream::connect(address).await?))
    }

    async fn listen(&self, address: &str) -> io::Result<Box<dyn NetListener>> {
        Ok(Box::new(SimulatedListener(TcpListener::bind(address).await?)))
    }
}

struct SimulatedListener(TcpListener);

#[async_methods]
impl NetListener for SimulatedListener {
    async fn accept(&mut self) -> io::Result<(BoxStream, IpAddr)> {
        let (stream, peer) = self.0.accept().await?;
        Ok((Box::new(stream), peer.ip()))
    }

    fn local_address(&self) -> io::Result<SocketAddr> {
        self.0.local_addr()
    }
}
