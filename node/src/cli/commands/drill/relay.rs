//! A relay between the voters and a DMZ node that a drill can cut. While it is cut, it passes nothing
//! and reports no error, like a firewall that drops packets.

use std::io;
use std::net::SocketAddr;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinSet;

const BUFFER_BYTES: usize = 16 * 1024;

/// Stops when it is dropped.
pub(super) struct TcpRelay {
    pub(super) address: SocketAddr,
    open: watch::Sender<bool>,
    _listener: JoinSet<()>,
}

impl TcpRelay {
    /// Starts a relay to this address.
    pub(super) async fn start(target: SocketAddr) -> io::Result<Self> {
        let listener = TcpListener::bind(("127.0.0.1", 0)).await?;
        let address = listener.local_addr()?;
        let (open, gate) = watch::channel(true);
        let mut listening = JoinSet::new();
        listening.spawn(async move {
            let mut streams = JoinSet::new();
            while let Ok((client, _)) = listener.accept().await {
                while streams.try_join_next().is_some() {}
                let gate = gate.clone();
                streams.spawn(async move {
                    // The two ends notice a broken stream themselves.
                    let _ = relay_connection(client, target, gate).await;
                });
            }
        });
        Ok(Self { address, open, _listener: listening })
    }

    pub(super) fn cut(&self) {
        self.open.send_replace(false);
    }

    /// Passes everything again, including what arrived in the meantime.
    pub(super) fn restore(&self) {
        self.open.send_replace(true);
    }
}

async fn relay_connection(
    client: TcpStream,
    target: SocketAddr,
    mut gate: watch::Receiver<bool>,
) -> io::Result<()> {
    wait_until_open(&mut gate).await?;
    let server = TcpStream::connect(target).await?;
    client.set_nodelay(true)?;
    server.set_nodelay(true)?;
    let (client_read, client_write) = client.into_split();
    let (server_read, server_write) = server.into_split();
    tokio::try_join!(
        copy_when_open(client_read, server_write, gate.clone()),
        copy_when_open(server_read, client_write, gate)
    )?;
    Ok(())
}

async fn copy_when_open(
    mut reader: tokio::net::tcp::OwnedReadHalf,
    mut writer: tokio::net::tcp::OwnedWriteHalf,
    mut gate: watch::Receiver<bool>,
) -> io::Result<()> {
    let mut buffer = vec![0; BUFFER_BYTES];
    loop {
        let length = reader.read(&mut buffer).await?;
        wait_until_open(&mut gate).await?;
        match buffer.get(..length) {
            None | Some([]) => return writer.shutdown().await,
            Some(chunk) => writer.write_all(chunk).await?,
        }
    }
}

async fn wait_until_open(gate: &mut watch::Receiver<bool>) -> io::Result<()> {
    gate.wait_for(|open| *open).await.map(drop).map_err(io::Error::other)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    #[tokio::test]
    async fn cut_relay_blocks_traffic_until_restored() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let relay = TcpRelay::start(listener.local_addr().unwrap()).await.unwrap();
        let mut client = TcpStream::connect(relay.address).await.unwrap();
        let (mut server, _) = listener.accept().await.unwrap();
        client.write_all(b"a").await.unwrap();
        assert_eq!(server.read_u8().await.unwrap(), b'a');

        relay.cut();
        client.write_all(b"b").await.unwrap();
        let waited = tokio::time::timeout(Duration::from_millis(200), server.read_u8()).await;
        assert!(waited.is_err(), "something passed: {waited:?}");
        relay.restore();
        assert_eq!(server.read_u8().await.unwrap(), b'b');
        drop(client);
        assert!(server.read_u8().await.is_err(), "an end is passed on");
    }
}
