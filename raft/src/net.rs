//! The network as an interface: TCP in production, a simulated network in the simulation.

use passquorum_async_methods::async_methods;
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream, lookup_host};
use tokio::task::JoinSet;
use tokio::time::timeout;

/// After this time without an answer, the next address of a host is tried in parallel (RFC 8305, section 5).
const CONNECTION_ATTEMPT_DELAY: Duration = Duration::from_millis(250);

pub trait NetStream: AsyncRead + AsyncWrite + Unpin + Send + Sync {}

impl<T: AsyncRead + AsyncWrite + Unpin + Send + Sync> NetStream for T {}

pub type BoxStream = Box<dyn NetStream>;

/// Opens and accepts connections.
#[async_methods]
pub trait Net: Send + Sync {
    /// Connects to `host:port`. The caller sets the deadline.
    async fn dial(&self, address: &str) -> io::Result<BoxStream>;

    async fn listen(&self, address: &str) -> io::Result<Box<dyn NetListener>>;
}

/// Accepts connections.
#[async_methods]
pub trait NetListener: Send {
    /// The next connection, and the address of its peer.
    async fn accept(&mut self) -> io::Result<(BoxStream, IpAddr)>;
}

/// TCP without delays for small writes.
#[derive(Debug, Clone, Copy, Default)]
pub struct TcpNet;

#[async_methods]
impl Net for TcpNet {
    async fn dial(&self, address: &str) -> io::Result<BoxStream> {
        let found: Vec<SocketAddr> = lookup_host(address).await?.collect();
        let stream = connect_to_any(&found, TcpStream::connect).await?;
        stream.set_nodelay(true)?;
        Ok(Box::new(stream))
    }

    async fn listen(&self, address: &str) -> io::Result<Box<dyn NetListener>> {
        Ok(Box::new(TcpListener::bind(address).await?))
    }
}

/// Connects to the first address that accepts. An address that refuses or is silent does not delay the others. If
/// none accepts, the first error is returned: a refusal proves that the host is up, even if its other addresses
/// cannot be reached from here.
async fn connect_to_any<S, F>(addresses: &[SocketAddr], dial: impl Fn(SocketAddr) -> F) -> io::Result<S>
where
    S: Send + 'static,
    F: Future<Output = io::Result<S>> + Send + 'static,
{
    let mut rest = addresses.iter();
    let mut dials = JoinSet::new();
    let mut first_error = None;
    loop {
        let delay = match rest.next() {
            Some(address) => {
                dials.spawn(dial(*address));
                CONNECTION_ATTEMPT_DELAY
            }
            None => Duration::MAX,
        };
        match timeout(delay, dials.join_next()).await {
            Ok(Some(ended)) => match ended? {
                Ok(stream) => return Ok(stream),
                Err(error) => first_error = first_error.or(Some(error)),
            },
            Ok(None) => {
                return Err(first_error.unwrap_or_else(|| io::Error::other("the host has no address")));
            }
            Err(_) => {}
        }
    }
}

#[async_methods]
impl NetListener for TcpListener {
    async fn accept(&mut self) -> io::Result<(BoxStream, IpAddr)> {
        let (stream, peer) = TcpListener::accept(self).await?;
        stream.set_nodelay(true)?;
        Ok((Box::new(stream), peer.ip()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::future::pending;

    /// The time that the peer transport allows for connecting, including the handshake.
    const LIMIT: Duration = Duration::from_secs(3);

    #[derive(Clone, Copy, Debug)]
    enum First {
        Refuses,
        IsSilent,
    }

    #[tokio::test(start_paused = true)]
    async fn the_second_address_of_a_host_is_dialled_when_the_first_refuses_or_is_silent() {
        let addresses = [1, 2].map(|host| SocketAddr::from(([192, 0, 2, host], 7400)));
        for first in [First::Refuses, First::IsSilent] {
            let dial = move |address: SocketAddr| async move {
                match first {
                    _ if address != addresses[0] => Ok(address),
                    First::Refuses => Err(io::Error::from(io::ErrorKind::ConnectionRefused)),
                    First::IsSilent => pending().await,
                }
            };
            let reached = timeout(LIMIT, connect_to_any(&addresses, dial)).await;
            assert_eq!(reached.unwrap().unwrap(), addresses[1], "{first:?}");
        }
    }

    /// The leader's host behaves like this in a network without IPv6 if its name also has an IPv6 address.
    #[tokio::test]
    async fn a_host_that_refuses_does_so_though_another_address_of_it_is_out_of_reach() {
        let addresses = [1, 2].map(|host| SocketAddr::from(([192, 0, 2, host], 7400)));
        let dial = move |address: SocketAddr| async move {
            let is_first = address == addresses[0];
            let first_error =
                if is_first { io::ErrorKind::ConnectionRefused } else { io::ErrorKind::NetworkUnreachable };
            Err::<(), _>(io::Error::from(first_error))
        };
        let error = connect_to_any(&addresses, dial).await.unwrap_err();
        assert_eq!(error.kind(), io::ErrorKind::ConnectionRefused, "this identifies a dead leader");
    }
}
