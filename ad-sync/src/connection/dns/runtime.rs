//! The DNS resolver's runtime: tokio, with panics of the resolver's background tasks contained. These parse the name
//! servers' answers.

use hickory_resolver::net::runtime::{RuntimeProvider, Spawn, TokioHandle, TokioRuntimeProvider};
use passquorum_containment::contain_async;
use std::io;
use std::net::SocketAddr;
use std::pin::Pin;
use std::time::Duration;

type IoFuture<T> = Pin<Box<dyn Future<Output = io::Result<T>> + Send>>;

/// As [`TokioRuntimeProvider`], except that it spawns contained tasks.
#[derive(Clone, Default)]
pub(super) struct ContainedRuntime(TokioRuntimeProvider);

#[derive(Clone)]
pub(super) struct ContainedHandle(TokioHandle);

impl Spawn for ContainedHandle {
    fn spawn_bg(&mut self, task: impl Future<Output = ()> + Send + 'static) {
        let task = contain_async(task);
        self.0.spawn_bg(async move {
            if let Err(panicked) = task.await {
                tracing::warn!(%panicked, "the connection to a name server panicked");
            }
        });
    }
}

impl RuntimeProvider for ContainedRuntime {
    type Handle = ContainedHandle;
    type Timer = <TokioRuntimeProvider as RuntimeProvider>::Timer;
    type Udp = <TokioRuntimeProvider as RuntimeProvider>::Udp;
    type Tcp = <TokioRuntimeProvider as RuntimeProvider>::Tcp;

    fn create_handle(&self) -> Self::Handle {
        ContainedHandle(self.0.create_handle())
    }

    fn connect_tcp(
        &self,
        server: SocketAddr,
        local_address: Option<SocketAddr>,
        timeout: Option<Duration>,
    ) -> IoFuture<Self::Tcp> {
        self.0.connect_tcp(server, local_address, timeout)
    }

    fn bind_udp(&self, local_address: SocketAddr, server: SocketAddr) -> IoFuture<Self::Udp> {
        self.0.bind_udp(local_address, server)
    }
}
