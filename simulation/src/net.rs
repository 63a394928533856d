//! Implements the peer transport's network port on the simulated network.

use passquorum_async_methods::async_methods;
use passquorum_raft::net::{BoxStream, Net, NetListener};
use std::collections::BTreeSet;
use std::io;
use std::net::IpAddr;
use std::sync::{Mutex, MutexGuard, PoisonError};
use turmoil::net::{TcpListener, TcpStream};

/// The network of one host.
#[derive(Debug, Default)]
pub struct SimulatedNet {
    /// The addresses to which a firewall drops new connections. Those hosts can still connect to this one.
    blocked: Mutex<BTreeSet<String>>,
}

impl SimulatedNet {
    pub(crate) fn blocked(&self) -> MutexGuard<'_, BTreeSet<String>> {
        self.blocked.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[async_methods]
impl Net for SimulatedNet {
    async fn dial(&self, address: &str) -> io::Result<BoxStream> {
        if self.blocked().contains(address) {
            std::future::pending::<()>().await;
        }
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
}
