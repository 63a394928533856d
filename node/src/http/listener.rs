//! The HTTPS listener for browsers, operators, joining nodes and health checks.
//!
//! Each handshake runs in its own task with a deadline. The number of connections is limited, in total and for each
//! source. So slow peers do not delay other clients.

use crate::config::{HostPort, NodeConfig};
use crate::host::stop::Stop;
use crate::http::connection;
use crate::http::connection_limiter::ConnectionLimiter;
use axum::Router;
use passquorum_sites::PeerAddress;
use socket2::SockRef;
use std::io;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream, lookup_host};
use tokio_rustls::TlsAcceptor;

const HANDSHAKE_TIME: Duration = Duration::from_secs(10);
/// How many new connections the kernel holds. Beyond the library's 128, a rush of visitors would lose packets and wait a second.
const BACKLOG: i32 = 4096;

#[derive(Debug, thiserror::Error)]
pub enum ListenError {
    #[error("cannot listen on {address}: {source}")]
    Bind { address: String, source: io::Error },
}

pub async fn bind(address: &str) -> Result<TcpListener, ListenError> {
    let bound = async {
        let listener = TcpListener::bind(address).await?;
        SockRef::from(&listener).listen(BACKLOG)?;
        Ok(listener)
    };
    bound.await.map_err(|source| ListenError::Bind { address: address.to_owned(), source })
}

/// Logs a warning if a configured name resolves to loopback, where other hosts cannot connect. On many hosts
/// `/etc/hosts` maps the host's own name to such an address.
pub(crate) async fn warn_of_loopback(config: &NodeConfig) {
    let peers = config.cluster_listen.as_ref().unwrap_or(&config.cluster_address);
    for (setting, address) in [("site.address", &config.site_address), ("cluster.listen", peers)] {
        let found = lookup_host(address.as_str()).await.ok().and_then(|mut found| found.next());
        let Some(found) = found.filter(|found| is_hidden(address, found.ip())) else { continue };
        let port = found.port();
        tracing::warn!(
            %address,
            "other hosts cannot reach this node here: on this host, /etc/hosts maps the name to {}; write \
             {setting} = \"0.0.0.0:{port}\" in node.toml, or correct /etc/hosts",
            found.ip()
        );
    }
}

fn is_hidden(address: &HostPort, found: IpAddr) -> bool {
    let is_name = address.ip().is_none() && !address.as_str().starts_with("localhost:");
    is_name && found.is_loopback()
}

/// Serves until the signal to stop, then lets open requests finish.
pub async fn serve(
    listener: TcpListener,
    limiter: ConnectionLimiter,
    tls: Arc<rustls::ServerConfig>,
    router: Router,
    mut stop: Stop,
) {
    let acceptor = TlsAcceptor::from(tls);
    let mut connections = tokio::task::JoinSet::new();
    loop {
        let next = async {
            let room = limiter.room().await?;
            Some((room, listener.accept().await))
        };
        let (room, accepted) = tokio::select! {
            next = next => match next {
                Some(next) => next,
                None => break,
            },
            () = stop.stopped() => break,
        };
        while connections.try_join_next().is_some() {}
        match accepted {
            Ok((stream, peer)) => {
                let Some(admitted) = limiter.admit(room, peer.ip()) else { continue };
                let (acceptor, router, stop) = (acceptor.clone(), router.clone(), stop.clone());
                connections.spawn(async move {
                    connection(stream, PeerAddress(peer.ip()), &acceptor, router, stop).await;
                    drop(admitted);
                });
            }
            Err(error) => {
                tracing::warn!(%error, "cannot accept a connection");
                // The process has no free file descriptors. Open connections get a moment to end.
                tokio::time::sleep(Duration::from_millis(50)).await;
            }
        }
    }
    drop(listener);
    while connections.join_next().await.is_some() {}
}

async fn connection(
    stream: TcpStream,
    peer: PeerAddress,
    acceptor: &TlsAcceptor,
    router: Router,
    mut stop: Stop,
) {
    if let Err(error) = stream.set_nodelay(true) {
        tracing::debug!(%error, "a connection ended immediately");
        return;
    }
    let handshake = tokio::time::timeout(HANDSHAKE_TIME, acceptor.accept(stream));
    let accepted = tokio::select! {
        accepted = handshake => accepted,
        () = stop.stopped() => return,
    };
    match accepted {
        Ok(Ok(stream)) => connection::serve(stream, router, peer, stop).await,
        Ok(Err(error)) => tracing::debug!(%error, "a TLS handshake failed"),
        Err(_) => tracing::debug!("a TLS handshake took too long"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::SiteCertificate;
    use crate::config::SiteConnections;
    use crate::host::env::SystemClock;
    use crate::host::secret_file;
    use crate::host::stop;
    use crate::keys::authority::{Authority, NewAuthority, Validity, signing_request};
    use crate::keys::site_tls::{JOIN_SERVER_NAME, SiteTls};
    use axum::Extension;
    use axum::routing::get;
    use passquorum_domain::rate_limit::{Limit, Refusals};
    use passquorum_domain::state::instance::Role;
    use passquorum_domain::types::ids::{NodeId, RealmId};
    use passquorum_domain::types::time::{Span, Timestamp};
    use passquorum_raft::PeerIdentity;
    use rustls::crypto::ring;
    use rustls::pki_types::ServerName;
    use rustls_pki_types::CertificateDer;
    use rustls_pki_types::pem::PemObject as _;
    use std::time::{SystemTime, UNIX_EPOCH};
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio_rustls::TlsConnector;

    const TRUSTED: [u8; 4] = [127, 0, 0, 3];

    struct Issued {
        chain: String,
        key: String,
        authority: String,
    }

    fn issue(hosts: &[&str]) -> Issued {
        let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap();
        let now = Timestamp(u64::try_from(since.as_millis()).unwrap());
        let realm = RealmId(uuid::Uuid::from_u128(1));
        let new = NewAuthority::create(realm, now).unwrap();
        let authority = Authority::open(&new.certificate, &new.key).unwrap();
        let key = rcgen::KeyPair::generate().unwrap();
        let identity = PeerIdentity { realm, epoch: 1, node: NodeId(1), role: Role::Voter };
        let hosts: Vec<String> = hosts.iter().map(|host| (*host).to_owned()).collect();
        let csr = signing_request(&key).unwrap();
        let chain = authority
            .sign(&csr, &identity, &hosts, [1; 16], Validity::lasting(now, Span::hours(24)))
            .unwrap();
        Issued { chain, key: key.serialize_pem(), authority: new.certificate }
    }

    fn limiter(most: SiteConnections) -> ConnectionLimiter {
        ConnectionLimiter::new(most, [TRUSTED.into()].into(), Refusals::new(Arc::new(SystemClock)))
    }

    /// The answer to `GET /` for a client that trusts one authority, or `None` if the handshake fails.
    async fn get_from(address: std::net::SocketAddr, name: &'static str, authority: &str) -> Option<String> {
        let mut roots = rustls::RootCertStore::empty();
        roots.add(CertificateDer::from_pem_slice(authority.as_bytes()).unwrap()).unwrap();
        let config = rustls::ClientConfig::builder_with_provider(Arc::new(ring::default_provider()))
            .with_safe_default_protocol_versions()
            .unwrap()
            .with_root_certificates(roots)
            .with_no_client_auth();
        let tcp = TcpStream::connect(address).await.unwrap();
        let name = ServerName::try_from(name).unwrap();
        let mut stream = TlsConnector::from(Arc::new(config)).connect(name, tcp).await.ok()?;
        stream.write_all(b"GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n").await.unwrap();
        let mut answer = String::new();
        stream.read_to_string(&mut answer).await.unwrap();
        Some(answer)
    }

    #[tokio::test]
    async fn browsers_get_the_site_certificate_joining_nodes_the_nodes_and_a_silent_peer_holds_up_nobody() {
        let folder = tempfile::tempdir().unwrap();
        let (node, site) = (issue(&[JOIN_SERVER_NAME]), issue(&["pw.example.com"]));
        let files = SiteCertificate {
            certificate: folder.path().join("site.crt"),
            key: folder.path().join("site.key"),
            key_password_file: None,
        };
        secret_file::write(&files.certificate, site.chain.as_bytes()).unwrap();
        secret_file::write(&files.key, site.key.as_bytes()).unwrap();
        let certificates = SiteTls::open(&node.chain, &node.key, Some(&files)).unwrap();
        let config = certificates.config().unwrap();
        let listener = bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let show = |Extension(PeerAddress(ip)): Extension<PeerAddress>| async move { ip.to_string() };
        let (stopper, stop) = stop::channel();
        let limiter = limiter(SiteConnections::default());
        let served =
            tokio::spawn(serve(listener, limiter, config, Router::new().route("/", get(show)), stop));
        let silent = TcpStream::connect(address).await.unwrap();

        let browser = get_from(address, "pw.example.com", &site.authority).await.unwrap();
        assert!(browser.starts_with("HTTP/1.1 200 OK") && browser.ends_with("127.0.0.1"), "{browser}");
        assert!(get_from(address, JOIN_SERVER_NAME, &node.authority).await.is_some());
        assert_eq!(get_from(address, "pw.example.com", &node.authority).await, None);

        stopper.stop();
        served.await.unwrap();
        drop(silent);
    }

    #[test]
    fn a_name_that_stands_for_this_host_alone_is_told_of() {
        let found = |address: &str, ip: [u8; 4]| is_hidden(&address.parse().unwrap(), ip.into());
        assert!(found("n1.example:7400", [127, 0, 1, 1]));
        assert!(!found("n1.example:7400", [10, 0, 0, 1]));
        assert!(!found("localhost:7400", [127, 0, 0, 1]), "as it says");
        assert!(!found("127.0.0.1:7400", [127, 0, 0, 1]), "as it says");
    }

    /// A connection from an address of this host that sends nothing.
    async fn silent_from(address: [u8; 4], to: std::net::SocketAddr) -> TcpStream {
        let socket = tokio::net::TcpSocket::new_v4().unwrap();
        socket.bind((address, 0).into()).unwrap();
        socket.connect(to).await.unwrap()
    }

    /// Waits until the other side closes a silent connection.
    async fn is_closed(stream: &mut TcpStream) {
        assert_eq!(stream.read(&mut [0; 1]).await.unwrap_or(0), 0);
    }

    #[tokio::test]
    async fn one_address_gets_its_share_of_connections_and_a_trusted_proxy_more() {
        let node = issue(&["pw.example.com"]);
        let config = SiteTls::open(&node.chain, &node.key, None).unwrap().config().unwrap();
        let listener = bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let limiter = limiter(SiteConnections { in_all: 100, per_source: 2 });
        let refusals = limiter.refusals();
        let (stopper, stop) = stop::channel();
        let router = Router::new().route("/", get(|| async { "here" }));
        let served = tokio::spawn(serve(listener, limiter, config, router, stop));

        let mut greedy = Vec::new();
        for _ in 0..3 {
            greedy.push(silent_from([127, 0, 0, 2], address).await);
        }
        is_closed(&mut greedy[2]).await;
        assert_eq!(refusals.count(Limit::SourceConnections), 1);
        let mut trusted = Vec::new();
        for _ in 0..3 {
            trusted.push(silent_from(TRUSTED, address).await);
        }
        assert!(get_from(address, "pw.example.com", &node.authority).await.is_some(), "another address");
        assert_eq!(refusals.count(Limit::SourceConnections), 1);

        stopper.stop();
        served.await.unwrap();
    }

    #[tokio::test]
    async fn when_every_place_is_taken_a_connection_waits_for_one_and_that_is_counted() {
        let node = issue(&["pw.example.com"]);
        let config = SiteTls::open(&node.chain, &node.key, None).unwrap().config().unwrap();
        let listener = bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let limiter = limiter(SiteConnections { in_all: 1, per_source: 1 });
        let refusals = limiter.refusals();
        let (stopper, stop) = stop::channel();
        let router = Router::new().route("/", get(|| async { "here" }));
        let served = tokio::spawn(serve(listener, limiter, config, router, stop));

        let first = silent_from([127, 0, 0, 2], address).await;
        let waiting = tokio::spawn(async move { get_from(address, "pw.example.com", &node.authority).await });
        let counted = async {
            while refusals.count(Limit::Connections) == 0 {
                tokio::task::yield_now().await;
            }
        };
        tokio::time::timeout(Duration::from_secs(60), counted).await.expect("the refusal was not counted");
        drop(first);
        assert!(waiting.await.unwrap().is_some());

        stopper.stop();
        served.await.unwrap();
    }
}
