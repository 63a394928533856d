//! `demo --tour`: a guide and a load balancer at one `http://localhost` address, in front of the demo's nodes, with a mailbox and a wiki.
//!
//! Invariant: all of it runs in the process of the demo and listens on loopback only, but for the guide's port with `--listen-all`.
//! No node has a route of the tour.

mod guide;
pub(crate) mod mailbox;
mod proxy;
mod sample_history;
mod sample_realm;
mod wiki;

use crate::cli::client::LocalClient;
use crate::cli::commands::CliError;
use crate::cli::commands::fleet::balancer::LoadBalancer;
use crate::cli::commands::fleet::site::SiteClient;
use crate::cli::commands::fleet::{self, NodeFleet};
use crate::host::shutdown::{self, ShutdownTrigger};
use crate::http::connection;
use guide::TourGuide;
use mailbox::Mailbox;
use proxy::TourProxy;
use serde_json::{Value, json};
use std::io;
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Mutex;
use tokio::task::JoinSet;
use wiki::SampleWiki;

/// The file that marks the directory of a tour.
pub(super) const MARKER_FILE: &str = "tour";
/// The distance of the tour's port from that of the first node. The mailbox and the wiki have the next two.
const PORT_OFFSET: u16 = 10;
const COUNT_TIMEOUT: Duration = Duration::from_secs(30);

/// It stops listening when it is dropped.
pub(super) struct Tour {
    port: u16,
    proxy: Arc<TourProxy>,
    _listeners: JoinSet<()>,
    _connections: ShutdownTrigger,
}

impl Tour {
    /// Takes the ports, before any node starts.
    pub(super) async fn bind(
        dir: &Path,
        fleet: Arc<Mutex<NodeFleet>>,
        listen_all: bool,
    ) -> Result<Self, CliError> {
        let (first, nodes) = {
            let fleet = fleet.lock().await;
            (fleet.first().clone(), fleet.nodes())
        };
        if first.exists() && !dir.join(MARKER_FILE).exists() {
            let reason = "has a demo without the tour's sample data; choose an empty or new directory, or leave out --tour";
            return Err(CliError::usage(format!("{} {reason}", dir.display())));
        }
        let port =
            first.config.site_address.as_str().parse::<SocketAddr>()?.port().saturating_add(PORT_OFFSET);
        let http_address = if listen_all { Ipv4Addr::UNSPECIFIED } else { Ipv4Addr::LOCALHOST };
        let http_listeners = listen(http_address, port).await?;
        let smtp_listeners = listen(Ipv4Addr::LOCALHOST, smtp_port(port)).await?;
        let wiki_listeners = listen(Ipv4Addr::LOCALHOST, wiki_port(port)).await?;
        std::fs::write(dir.join(MARKER_FILE), "")?;

        let mailbox = Mailbox::default();
        let proxy = Arc::new(TourProxy::new(port));
        let wiki = SampleWiki::default();
        let guide =
            TourGuide { fleet, nodes, mailbox: mailbox.clone(), wiki: wiki.clone(), origin: proxy.origin() };
        let router = proxy::router(Arc::clone(&proxy), guide::routes(guide));
        let (connections, stop) = shutdown::channel();
        let mut listeners = JoinSet::new();
        for (sockets, router) in [(http_listeners, router), (wiki_listeners, wiki.routes())] {
            for listener in sockets {
                let router = router.clone();
                let stop = stop.clone();
                listeners.spawn(accept_loop(listener, move |stream| {
                    connection::serve(stream, router.clone(), (), stop.clone())
                }));
            }
        }
        for listener in smtp_listeners {
            let mailbox = mailbox.clone();
            listeners.spawn(accept_loop(listener, move |stream| mailbox.clone().serve_connection(stream)));
        }
        Ok(Self { port, proxy, _listeners: listeners, _connections: connections })
    }

    pub(super) fn address(&self) -> String {
        format!("{}/", self.proxy.origin())
    }

    /// Creates the realm with its sample data, unless it exists.
    pub(super) async fn create_realm(&self, fleet: &NodeFleet) -> Result<(), CliError> {
        if fleet.first().exists() {
            return Ok(());
        }
        sample_realm::create(fleet, self.port, smtp_port(self.port), wiki_port(self.port)).await
    }

    /// Passes requests to the running nodes from now on, and has the users counted for the dashboard.
    pub(super) async fn start(&self, fleet: &NodeFleet) -> Result<(), CliError> {
        let sites =
            fleet.nodes().iter().map(|node| SiteClient::for_node(&node.config)).collect::<Result<_, _>>()?;
        self.proxy.set_balancer(LoadBalancer::start(sites));
        let client = LocalClient::new(fleet.first().config.data.clone());
        client.post::<Value>("/api/v1/tasks/run", &json!({ "task": "statistics" })).await?;
        let counted = fleet::poll_until(COUNT_TIMEOUT, || async {
            client.get::<Value>("/api/v1/tasks").await.ok()?.get("statistics")?.is_object().then_some(())
        });
        counted.await.ok_or_else(|| CliError::unavailable("the sample users were not counted in time"))
    }
}

fn smtp_port(port: u16) -> u16 {
    port.saturating_add(1)
}

fn wiki_port(port: u16) -> u16 {
    port.saturating_add(2)
}

/// Also listens at the IPv6 address of `localhost`, so that no other program answers there. A host may lack IPv6.
async fn listen(address: Ipv4Addr, port: u16) -> Result<Vec<TcpListener>, CliError> {
    let bind_error = |error: io::Error| {
        CliError::unavailable(format!(
            "the tour cannot listen on port {port}: {error}; choose other ports with --base-port"
        ))
    };
    let first = TcpListener::bind((address, port)).await.map_err(bind_error)?;
    match TcpListener::bind((Ipv6Addr::LOCALHOST, port)).await {
        Err(error) if error.kind() == io::ErrorKind::AddrInUse => Err(bind_error(error)),
        second => Ok(std::iter::once(first).chain(second.ok()).collect()),
    }
}

async fn accept_loop<F: Future<Output = ()> + Send + 'static>(
    listener: TcpListener,
    serve: impl Fn(TcpStream) -> F,
) {
    let mut connections = JoinSet::new();
    loop {
        while connections.try_join_next().is_some() {}
        match listener.accept().await {
            Ok((stream, _)) => drop(connections.spawn(serve(stream))),
            // No file descriptor is free. Open connections get a moment to end.
            Err(_) => tokio::time::sleep(Duration::from_millis(100)).await,
        }
    }
}
