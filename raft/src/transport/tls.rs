//! TLS between members: only version 1.3, certificates of the realm's CA on both sides, no resumption.
//!
//! rustls verifies the signatures, the validity, and that the server is the requested node. After that, the caller
//! reads realm, epoch and role from the certificate and compares them with the registry.

mod closable;
mod not_yet_valid;

use super::identity::{IdentityError, PeerIdentity, dns_name};
use crate::net::BoxStream;
use arc_swap::ArcSwap;
use closable::OpenStreams;
use not_yet_valid::{PeerClientVerifier, PeerServerVerifier};
use passquorum_domain::types::ids::{NodeId, RealmId};
use rustls::client::danger::ServerCertVerifier as _;
use rustls::client::{ResolvesClientCert, Resumption, WebPkiServerVerifier};
use rustls::crypto::CryptoProvider;
use rustls::server::{NoServerSessionStorage, WebPkiClientVerifier};
use rustls::sign::CertifiedKey;
use rustls::time_provider::{DefaultTimeProvider, TimeProvider};
use rustls::version::TLS13;
use rustls::{ClientConfig, RootCertStore, ServerConfig, SignatureScheme};
use rustls_pki_types::pem::PemObject;
use rustls_pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use std::cmp::Ordering;
use std::sync::Arc;
use std::{fmt, io};
use tokio_rustls::{TlsAcceptor, TlsConnector, TlsStream};
use zeroize::Zeroizing;

/// The name and version of the protocol in the handshake (ALPN).
const ALPN_PROTOCOL: &[u8] = b"passquorum-peer/1";

/// This node's certificate and key, and the CAs that it trusts. The caller makes one change of them at a time.
pub struct PeerTls {
    identity: PeerIdentity,
    streams: OpenStreams,
    provider: Arc<CryptoProvider>,
    time: Arc<dyn TimeProvider>,
    configs: ArcSwap<TlsConfigs>,
}

/// A renewed certificate that is ready for use.
pub struct RenewedCertificate(Arc<TlsConfigs>);

struct TlsConfigs {
    chain_pem: String,
    key_pem: Zeroizing<String>,
    roots: Arc<RootCertStore>,
    client: Arc<ClientConfig>,
    server: Arc<ServerConfig>,
}

/// Why certificates and keys cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum PeerTlsError {
    #[error("the {0} is not readable PEM: {1}")]
    Pem(&'static str, String),
    /// The certificate does not name a node.
    #[error(transparent)]
    Identity(#[from] IdentityError),
    /// The certificate belongs to another realm, epoch or node.
    #[error("the certificate names {found}, but this node needs one for {needed}")]
    OtherIdentity { found: PeerIdentity, needed: String },
    /// rustls refuses the certificate, the key or the CA.
    #[error("the certificate, its key or the CA cannot be used: {0}")]
    Unusable(String),
}

fn unusable_error(error: impl fmt::Display) -> PeerTlsError {
    PeerTlsError::Unusable(error.to_string())
}

impl PeerTls {
    /// Takes a certificate chain (this node's certificate first), its key and the CA's certificate, all in
    /// PEM.
    ///
    /// # Errors
    /// One of them cannot be used, or the certificate is not for this realm and epoch.
    pub fn new(
        chain: &str,
        key: &str,
        ca_pem: &str,
        realm: RealmId,
        epoch: u32,
    ) -> Result<Self, PeerTlsError> {
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        Self::with_provider(chain, key, ca_pem, realm, epoch, provider, Arc::new(DefaultTimeProvider))
    }

    /// Does the same as [`PeerTls::new`] with other sources of randomness and time, for the simulation.
    ///
    /// # Errors
    /// The same as for [`PeerTls::new`].
    pub fn with_provider(
        chain: &str,
        key: &str,
        ca_pem: &str,
        realm: RealmId,
        epoch: u32,
        provider: Arc<CryptoProvider>,
        time: Arc<dyn TimeProvider>,
    ) -> Result<Self, PeerTlsError> {
        let roots = parse_roots(ca_pem)?;
        let (identity, configs) = build_configs(chain, key, &roots, &provider, &time)?;
        if identity.realm != realm || identity.epoch != epoch {
            let needed = format!("realm {realm}, epoch {epoch}");
            return Err(PeerTlsError::OtherIdentity { found: identity, needed });
        }
        Ok(Self {
            identity,
            streams: OpenStreams::default(),
            provider,
            time,
            configs: ArcSwap::from_pointee(configs),
        })
    }

    /// Checks a renewed certificate chain and its key (PEM), and that peers will accept them.
    ///
    /// # Errors
    /// They cannot be used, the CA did not sign the certificate, it is not valid now, or it names another
    /// node.
    pub fn prepare_renewal(&self, chain: &str, key: &str) -> Result<RenewedCertificate, PeerTlsError> {
        let roots = Arc::clone(&self.configs.load().roots);
        let (found, configs) = build_configs(chain, key, &roots, &self.provider, &self.time)?;
        let expected = PeerIdentity { role: found.role, ..self.identity };
        if found != expected || found.role.holds_keys() != self.identity.role.holds_keys() {
            return Err(PeerTlsError::OtherIdentity { found, needed: self.identity.uri() });
        }
        let chain = parse_certificates("certificate", chain)?;
        let (leaf, intermediates) = chain.split_first().ok_or_else(|| unusable_error("it is empty"))?;
        let name = ServerName::try_from(found.dns_name()).map_err(unusable_error)?;
        let now = self.time.current_time().ok_or_else(|| unusable_error("the time is not known"))?;
        let verifier = WebPkiServerVerifier::builder_with_provider(roots, Arc::clone(&self.provider))
            .build()
            .map_err(unusable_error)?;
        verifier.verify_server_cert(leaf, intermediates, &name, &[], now).map_err(unusable_error)?;
        Ok(RenewedCertificate(Arc::new(configs)))
    }

    /// Uses a renewed certificate, starting with the next handshake. Open connections do not change.
    pub fn activate(&self, RenewedCertificate(configs): RenewedCertificate) {
        self.configs.store(configs);
    }

    /// Trusts exactly these CAs (PEM), starting with the next handshake.
    ///
    /// # Errors
    /// One of them cannot be used.
    pub fn set_trusted_cas(&self, ca_pem: &str) -> Result<(), PeerTlsError> {
        let roots = parse_roots(ca_pem)?;
        let current = self.configs.load_full();
        let (_, configs) =
            build_configs(&current.chain_pem, &current.key_pem, &roots, &self.provider, &self.time)?;
        self.configs.store(Arc::new(configs));
        Ok(())
    }

    /// Ends all connections and handshakes, so that every peer shows its certificate again.
    pub fn close_connections(&self) {
        self.streams.close_all();
    }

    /// Verifies a certificate of the realm's CA by the rule between nodes: at the current time or, if it is
    /// not valid yet, at the start of its validity.
    ///
    /// # Errors
    /// Returns the errors of the check.
    pub fn verify_ignoring_not_before<T>(
        now: UnixTime,
        check: impl Fn(UnixTime) -> Result<T, rustls::Error>,
    ) -> Result<T, rustls::Error> {
        not_yet_valid::verify_ignoring_not_before(now, check)
    }

    #[must_use]
    pub fn identity(&self) -> PeerIdentity {
        self.identity
    }

    /// Whether a peer belongs to this realm and epoch.
    pub(crate) fn is_same_realm(&self, peer: &PeerIdentity) -> bool {
        peer.realm == self.identity.realm && peer.epoch == self.identity.epoch
    }

    /// How a peer's epoch compares with this node's. `None` if it belongs to another realm.
    pub(crate) fn compare_epoch(&self, peer: &PeerIdentity) -> Option<Ordering> {
        (peer.realm == self.identity.realm).then_some(peer.epoch.cmp(&self.identity.epoch))
    }

    /// The client side of the handshake with a node.
    pub(crate) async fn connect(&self, node: NodeId, stream: BoxStream) -> io::Result<TlsStream<BoxStream>> {
        let name = ServerName::try_from(dns_name(node)).map_err(io::Error::other)?;
        let stream = self.streams.register(stream);
        let connector = TlsConnector::from(Arc::clone(&self.configs.load().client));
        Ok(TlsStream::Client(connector.connect(name, stream).await?))
    }

    /// Verifies the server's certificate for this name, and presents none. The server then ends the connection.
    pub(crate) async fn identify(&self, name: String, stream: BoxStream) -> io::Result<PeerIdentity> {
        let name = ServerName::try_from(name).map_err(io::Error::other)?;
        let mut config = ClientConfig::clone(&self.configs.load().client);
        config.client_auth_cert_resolver = Arc::new(NoClientCertificate);
        peer_identity(&TlsStream::Client(TlsConnector::from(Arc::new(config)).connect(name, stream).await?))
    }

    /// The server side of the handshake.
    pub(crate) async fn accept(&self, stream: BoxStream) -> io::Result<TlsStream<BoxStream>> {
        let stream = self.streams.register(stream);
        let acceptor = TlsAcceptor::from(Arc::clone(&self.configs.load().server));
        Ok(TlsStream::Server(acceptor.accept(stream).await?))
    }
}

#[derive(Debug)]
struct NoClientCertificate;

impl ResolvesClientCert for NoClientCertificate {
    fn resolve(&self, _issuers: &[&[u8]], _schemes: &[SignatureScheme]) -> Option<Arc<CertifiedKey>> {
        None
    }

    fn has_certs(&self) -> bool {
        false
    }
}

impl fmt::Debug for PeerTls {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "PeerTls({})", self.identity)
    }
}

/// The identity of the peer after a handshake.
pub(crate) fn peer_identity(stream: &TlsStream<BoxStream>) -> io::Result<PeerIdentity> {
    let (_, connection) = stream.get_ref();
    if connection.alpn_protocol() != Some(ALPN_PROTOCOL) {
        return Err(io::Error::other("the peer speaks another protocol"));
    }
    let certificate =
        peer_certificate(stream).ok_or_else(|| io::Error::other("the peer has no certificate"))?;
    PeerIdentity::from_certificate(certificate).map_err(io::Error::other)
}

/// The certificate that the peer has presented.
pub(crate) fn peer_certificate(stream: &TlsStream<BoxStream>) -> Option<&CertificateDer<'static>> {
    let (_, connection) = stream.get_ref();
    connection.peer_certificates()?.first()
}

fn parse_certificates(label: &'static str, pem: &str) -> Result<Vec<CertificateDer<'static>>, PeerTlsError> {
    let found: Vec<_> = CertificateDer::pem_slice_iter(pem.as_bytes())
        .collect::<Result<_, _>>()
        .map_err(|e| PeerTlsError::Pem(label, e.to_string()))?;
    if found.is_empty() {
        Err(PeerTlsError::Pem(label, "it contains no certificate".into()))
    } else {
        Ok(found)
    }
}

fn parse_roots(pem: &str) -> Result<Arc<RootCertStore>, PeerTlsError> {
    let mut roots = RootCertStore::empty();
    for root in parse_certificates("authority's certificate", pem)? {
        roots.add(root).map_err(unusable_error)?;
    }
    Ok(Arc::new(roots))
}

fn build_configs(
    chain: &str,
    key: &str,
    roots: &Arc<RootCertStore>,
    provider: &Arc<CryptoProvider>,
    time: &Arc<dyn TimeProvider>,
) -> Result<(PeerIdentity, TlsConfigs), PeerTlsError> {
    let chain_pem = chain.to_owned();
    let key_pem = Zeroizing::new(key.to_owned());
    let chain = parse_certificates("certificate", chain)?;
    let leaf = chain.first().ok_or_else(|| PeerTlsError::Pem("certificate", "it is empty".into()))?;
    let identity = PeerIdentity::from_certificate(leaf)?;
    // The parser's error could quote the key, so it is not passed on.
    let key = PrivateKeyDer::from_pem_slice(key.as_bytes())
        .map_err(|_| PeerTlsError::Pem("private key", "it contains no private key".into()))?;

    let servers = WebPkiServerVerifier::builder_with_provider(Arc::clone(roots), Arc::clone(provider))
        .build()
        .map_err(unusable_error)?;
    let mut client = ClientConfig::builder_with_details(Arc::clone(provider), Arc::clone(time))
        .with_protocol_versions(&[&TLS13])
        .map_err(unusable_error)?
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(PeerServerVerifier(servers)))
        .with_client_auth_cert(chain.clone(), key.clone_key())
        .map_err(unusable_error)?;
    client.alpn_protocols = vec![ALPN_PROTOCOL.to_vec()];
    client.resumption = Resumption::disabled();

    let clients = WebPkiClientVerifier::builder_with_provider(Arc::clone(roots), Arc::clone(provider))
        .build()
        .map_err(unusable_error)?;
    let mut server = ServerConfig::builder_with_details(Arc::clone(provider), Arc::clone(time))
        .with_protocol_versions(&[&TLS13])
        .map_err(unusable_error)?
        .with_client_cert_verifier(Arc::new(PeerClientVerifier(clients)))
        .with_single_cert(chain, key)
        .map_err(unusable_error)?;
    server.alpn_protocols = vec![ALPN_PROTOCOL.to_vec()];
    server.session_storage = Arc::new(NoServerSessionStorage {});
    server.send_tls13_tickets = 0;
    let roots = Arc::clone(roots);
    Ok((
        identity,
        TlsConfigs { chain_pem, key_pem, roots, client: Arc::new(client), server: Arc::new(server) },
    ))
}
