//! Stands before a Samba domain controller, and counts the LDAP requests and the entries of the answers.

use super::samba::Samba;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::{ClientConfig, RootCertStore, ServerConfig};
use std::io;
use std::net::IpAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _, BufReader, split};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinHandle;
use tokio_rustls::{TlsAcceptor, TlsConnector};

const SEARCH_RESULT_ENTRY: u8 = 0x64;

#[derive(Default)]
struct Counters {
    requests: AtomicUsize,
    entries: AtomicUsize,
}

pub struct LdapMeter {
    pub url: String,
    counters: Arc<Counters>,
    task: JoinHandle<()>,
}

impl LdapMeter {
    /// Listens on a free port of the controller's address, with its certificate.
    ///
    /// # Errors
    /// The certificate cannot be read, or no port is free.
    pub async fn start(domain: &Samba) -> Result<Self, Box<dyn std::error::Error>> {
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        let certificate = CertificateDer::from_pem_file(domain.dir().join("tls/dc.crt"))?;
        let server = ServerConfig::builder_with_provider(Arc::clone(&provider))
            .with_safe_default_protocol_versions()?
            .with_no_client_auth()
            .with_single_cert(
                vec![certificate],
                PrivateKeyDer::from_pem_file(domain.dir().join("tls/dc.key"))?,
            )?;
        let mut roots = RootCertStore::empty();
        roots.add(CertificateDer::from_pem_file(domain.ca_file())?)?;
        let client = ClientConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()?
            .with_root_certificates(roots)
            .with_no_client_auth();
        let (acceptor, connector) =
            (TlsAcceptor::from(Arc::new(server)), TlsConnector::from(Arc::new(client)));
        let address = IpAddr::from(domain.address());
        let listener = TcpListener::bind((address, 0)).await?;
        let url = format!("ldaps://{}", listener.local_addr()?);
        let counters = Arc::<Counters>::default();
        let shared = Arc::clone(&counters);
        let task = tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(relay(
                    stream,
                    acceptor.clone(),
                    connector.clone(),
                    address,
                    Arc::clone(&shared),
                ));
            }
        });
        Ok(Self { url, counters, task })
    }

    /// The requests and the entries so far.
    #[must_use]
    pub fn read(&self) -> [usize; 2] {
        [&self.counters.requests, &self.counters.entries].map(|counter| counter.load(Ordering::SeqCst))
    }
}

impl Drop for LdapMeter {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn relay(
    client: TcpStream,
    acceptor: TlsAcceptor,
    connector: TlsConnector,
    address: IpAddr,
    counters: Arc<Counters>,
) -> io::Result<()> {
    let server = TcpStream::connect((address, 636)).await?;
    client.set_nodelay(true)?;
    server.set_nodelay(true)?;
    let (from_client, to_client) = split(acceptor.accept(client).await?);
    let (from_server, to_server) = split(connector.connect(ServerName::from(address), server).await?);
    tokio::select! {
        result = forward(from_client, to_server, &counters.requests, |_| true) => result,
        result = forward(from_server, to_client, &counters.entries, |tag| tag == SEARCH_RESULT_ENTRY) => result,
    }
}

/// Passes messages on until either side closes, and counts those whose operation `is_counted`.
async fn forward(
    from: impl AsyncRead + Unpin,
    mut to: impl AsyncWrite + Unpin,
    counter: &AtomicUsize,
    is_counted: fn(u8) -> bool,
) -> io::Result<()> {
    let mut from = BufReader::new(from);
    loop {
        let (tag, first) = (from.read_u8().await?, from.read_u8().await?);
        let (mut message, mut length) = (vec![tag, first], usize::from(first));
        if length > 0x80 {
            for _ in 0..std::mem::take(&mut length) - 0x80 {
                let byte = from.read_u8().await?;
                length = (length << 8) | usize::from(byte);
                message.push(byte);
            }
        }
        let mut content = vec![0; length];
        from.read_exact(&mut content).await?;
        // The operation follows the message's id.
        let operation = content.get(1).and_then(|id_length| content.get(2 + usize::from(*id_length)));
        counter.fetch_add(usize::from(operation.copied().is_some_and(is_counted)), Ordering::SeqCst);
        message.extend(content);
        to.write_all(&message).await?;
        to.flush().await?;
    }
}
