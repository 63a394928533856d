//! A relay in front of a node's cluster port. While it blocks, it passes nothing and reports no error.

use std::net::Ipv4Addr;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinSet;

/// Stops when it is dropped.
pub(super) struct Firewall {
    blocked: watch::Sender<bool>,
    _listener: JoinSet<()>,
}

impl Firewall {
    pub(super) async fn start(port: u16, target: u16) -> Self {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await.unwrap();
        let (blocked, state) = watch::channel(false);
        let mut task = JoinSet::new();
        task.spawn(async move {
            let mut connections = JoinSet::new();
            while let Ok((client, _)) = listener.accept().await {
                connections.spawn(relay(client, target, state.clone()));
            }
        });
        Self { blocked, _listener: task }
    }

    pub(super) fn set_blocked(&self, blocked: bool) {
        self.blocked.send_replace(blocked);
    }
}

async fn relay(mut client: TcpStream, target: u16, mut state: watch::Receiver<bool>) -> std::io::Result<()> {
    await_state(&mut state, false).await;
    let mut server = TcpStream::connect((Ipv4Addr::LOCALHOST, target)).await?;
    client.set_nodelay(true)?;
    server.set_nodelay(true)?;
    tokio::select! {
        () = await_state(&mut state, true) => {}
        copied = tokio::io::copy_bidirectional(&mut client, &mut server) => return copied.map(drop),
    }
    await_state(&mut state, false).await;
    Ok(())
}

async fn await_state(state: &mut watch::Receiver<bool>, blocked: bool) {
    // An error means that the firewall is being dropped, and this task with it.
    drop(state.wait_for(|now| *now == blocked).await);
}
