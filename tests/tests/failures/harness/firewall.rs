//! A relay in front of a node's cluster port. While it blocks, it passes nothing and reports no error.

use std::net::{Ipv4Addr, SocketAddr};
use tokio::net::{TcpListener, TcpStream};
use tokio::process::Command;
use tokio::sync::watch;
use tokio::task::JoinSet;

#[derive(Clone, Copy)]
pub(crate) enum BlockedCallers {
    None,
    All,
    /// The nodes share one address, so only the owner of a socket tells them apart.
    Process(i32),
}

impl BlockedCallers {
    async fn contains(self, caller: SocketAddr) -> bool {
        let Self::Process(pid) = self else { return matches!(self, Self::All) };
        let sockets = Command::new("ss").args(["-Htnp", "src", &caller.to_string()]).output().await.unwrap();
        String::from_utf8_lossy(&sockets.stdout).contains(&format!("pid={pid},"))
    }
}

/// Stops when it is dropped.
pub(super) struct Firewall {
    blocked: watch::Sender<BlockedCallers>,
    _listener: JoinSet<()>,
}

impl Firewall {
    pub(super) async fn start(port: u16, target: u16) -> Self {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await.unwrap();
        let (blocked, state) = watch::channel(BlockedCallers::None);
        let mut task = JoinSet::new();
        task.spawn(async move {
            let mut connections = JoinSet::new();
            while let Ok((client, _)) = listener.accept().await {
                connections.spawn(relay(client, target, state.clone()));
            }
        });
        Self { blocked, _listener: task }
    }

    pub(super) fn set_blocked(&self, blocked: BlockedCallers) {
        self.blocked.send_replace(blocked);
    }
}

async fn relay(
    mut client: TcpStream,
    target: u16,
    mut state: watch::Receiver<BlockedCallers>,
) -> std::io::Result<()> {
    let caller = client.peer_addr()?;
    await_state(&mut state, caller, false).await;
    let mut server = TcpStream::connect((Ipv4Addr::LOCALHOST, target)).await?;
    client.set_nodelay(true)?;
    server.set_nodelay(true)?;
    tokio::select! {
        () = await_state(&mut state, caller, true) => {}
        copied = tokio::io::copy_bidirectional(&mut client, &mut server) => return copied.map(drop),
    }
    await_state(&mut state, caller, false).await;
    Ok(())
}

async fn await_state(state: &mut watch::Receiver<BlockedCallers>, caller: SocketAddr, blocked: bool) {
    loop {
        let callers = *state.borrow_and_update();
        // An error means that the firewall is being dropped, and this task with it.
        if callers.contains(caller).await == blocked || state.changed().await.is_err() {
            return;
        }
    }
}
