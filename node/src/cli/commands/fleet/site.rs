//! A client of a node's HTTPS sites, as on another host. It accepts only certificates of the realm's CA.

use crate::cli::commands::CliError;
use crate::config::{NodeConfig, SiteUrl};
use crate::http::connection::{HttpRequestError, send_request};
use bytes::Bytes;
use http::{HeaderValue, Request, Response, header};
use http_body_util::Full;
use rustls::RootCertStore;
use rustls::crypto::ring;
use rustls::pki_types::{CertificateDer, ServerName};
use rustls_pki_types::pem::PemObject as _;
use std::io;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;

pub(in crate::cli::commands) const RESPONSE_TIMEOUT: Duration = Duration::from_secs(10);

#[derive(Debug, thiserror::Error)]
pub(in crate::cli::commands) enum SiteClientError {
    #[error("no connection: {0}")]
    Connect(#[from] io::Error),
    /// The connection broke.
    #[error(transparent)]
    Http(#[from] HttpRequestError),
    /// The request is not valid HTTP.
    #[error(transparent)]
    Request(#[from] http::Error),
    #[error("no answer within {} seconds", .0.as_secs())]
    Timeout(Duration),
}

#[derive(Clone)]
pub(in crate::cli::commands) struct SiteClient {
    address: String,
    name: ServerName<'static>,
    tls: TlsConnector,
}

impl SiteClient {
    pub(in crate::cli::commands) fn for_node(node: &NodeConfig) -> Result<Self, CliError> {
        Self::new(&node.site_url, &node.data.keys_dir().join("authority.crt"))
    }

    fn new(url: &SiteUrl, ca_file: &Path) -> Result<Self, CliError> {
        let mut roots = RootCertStore::empty();
        let certificates = CertificateDer::pem_file_iter(ca_file)
            .and_then(|certificates| certificates.collect::<Result<Vec<_>, _>>())
            .map_err(|error| CliError::unavailable(format!("{}: {error}", ca_file.display())))?;
        for certificate in certificates {
            roots.add(certificate)?;
        }
        let mut tls = rustls::ClientConfig::builder_with_provider(Arc::new(ring::default_provider()))
            .with_protocol_versions(&[&rustls::version::TLS13])?
            .with_root_certificates(roots)
            .with_no_client_auth();
        tls.alpn_protocols = vec![b"http/1.1".to_vec()];
        let address = url.authority();
        let host = address.rsplit_once(':').map_or(address.as_str(), |(host, _)| host);
        let name = ServerName::try_from(host.trim_matches(['[', ']']).to_owned())?;
        Ok(Self { address, name, tls: TlsConnector::from(Arc::new(tls)) })
    }

    pub(in crate::cli::commands) async fn get(&self, path: &str) -> Result<Response<Bytes>, SiteClientError> {
        self.send(Request::get(path).body(Bytes::new())?, RESPONSE_TIMEOUT).await
    }

    /// Sends a request over a new connection, like a first-time visitor.
    pub(super) async fn send(
        &self,
        mut request: Request<Bytes>,
        timeout: Duration,
    ) -> Result<Response<Bytes>, SiteClientError> {
        let host = HeaderValue::try_from(&self.address).map_err(http::Error::from)?;
        request.headers_mut().entry(header::HOST).or_insert(host);
        let exchange = async {
            let stream = TcpStream::connect(&self.address).await?;
            stream.set_nodelay(true)?;
            let stream = self.tls.connect(self.name.clone(), stream).await?;
            Ok(send_request(stream, request.map(Full::new)).await?)
        };
        tokio::time::timeout(timeout, exchange).await.unwrap_or(Err(SiteClientError::Timeout(timeout)))
    }
}
