//! The baseline for a reset: one persistent LDAPS connection, a bind, and the same modification that a node sends. The
//! messages are encoded directly (RFC 4511), so that only the domain controller takes time.

use crate::Failure;
use crate::ber::{ENUMERATED, INTEGER, OCTETS, SEQUENCE, SET, element, first};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, ServerName};
use std::sync::Arc;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;

pub(crate) const BIND_REQUEST: u8 = 0x60;
pub(crate) const MODIFY_REQUEST: u8 = 0x66;
const SIMPLE: u8 = 0x80;
const REPLACE: u8 = 2;

/// A domain controller, and the account that binds to it.
#[derive(Clone)]
pub(crate) struct Controller {
    pub(crate) host: String,
    pub(crate) ca_pem: String,
    pub(crate) user: String,
    pub(crate) password: String,
}

pub(crate) struct Ldaps {
    stream: TlsStream<TcpStream>,
}

impl Controller {
    /// Opens a connection and binds.
    pub(crate) async fn connect(&self) -> Result<Ldaps, Failure> {
        let mut ldaps = self.open().await?;
        match ldaps.bind(&self.user, &self.password).await? {
            0 => Ok(ldaps),
            code => Err(format!("the bind of {} ended with {code}", self.user).into()),
        }
    }

    /// Opens a connection without a bind.
    pub(crate) async fn open(&self) -> Result<Ldaps, Failure> {
        let mut roots = rustls::RootCertStore::empty();
        roots.add(CertificateDer::from_pem_file(&self.ca_pem)?)?;
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        let tls = rustls::ClientConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()?
            .with_root_certificates(roots)
            .with_no_client_auth();
        let stream = TcpStream::connect((self.host.as_str(), 636)).await?;
        stream.set_nodelay(true)?;
        let name = ServerName::try_from(self.host.clone())?;
        Ok(Ldaps { stream: TlsConnector::from(Arc::new(tls)).connect(name, stream).await? })
    }
}

impl Ldaps {
    /// Sends a simple bind and returns the result code.
    pub(crate) async fn bind(&mut self, user: &str, password: &str) -> Result<u8, Failure> {
        let version = element(INTEGER, &[3]);
        let request = [version, element(OCTETS, user.as_bytes()), element(SIMPLE, password.as_bytes())];
        self.exchange(&element(BIND_REQUEST, &request.concat())).await
    }

    /// Sets a password and ends a lockout, in one modification.
    pub(crate) async fn reset(&mut self, dn: &str, password: &str) -> Result<(), Failure> {
        let quoted: Vec<u8> = format!("\"{password}\"").encode_utf16().flat_map(u16::to_le_bytes).collect();
        self.replace(dn, &[("unicodePwd", &quoted), ("lockoutTime", b"0")]).await
    }

    /// Replaces attributes, each by one value.
    pub(crate) async fn replace(&mut self, dn: &str, attributes: &[(&str, &[u8])]) -> Result<(), Failure> {
        let change = |(name, value): &(&str, &[u8])| {
            let values = element(SET, &element(OCTETS, value));
            let attribute = element(SEQUENCE, &[element(OCTETS, name.as_bytes()), values].concat());
            element(SEQUENCE, &[element(ENUMERATED, &[REPLACE]), attribute].concat())
        };
        let changes: Vec<u8> = attributes.iter().flat_map(change).collect();
        let request = [element(OCTETS, dn.as_bytes()), element(SEQUENCE, &changes)].concat();
        match self.exchange(&element(MODIFY_REQUEST, &request)).await? {
            0 => Ok(()),
            code => Err(format!("the modification of {dn} ended with {code}").into()),
        }
    }

    /// Sends an operation and returns its result code.
    async fn exchange(&mut self, operation: &[u8]) -> Result<u8, Failure> {
        let message = element(SEQUENCE, &[element(INTEGER, &[1]), operation.to_vec()].concat());
        self.stream.write_all(&message).await?;
        self.stream.flush().await?;
        let mut answer = Vec::new();
        loop {
            if self.stream.read_buf(&mut answer).await? == 0 {
                return Err("the controller closed the connection".into());
            }
            if let Some((_, message, _)) = first(&answer) {
                let code =
                    first(message).and_then(|(_, _, rest)| first(rest)).and_then(|(_, body, _)| first(body));
                return code
                    .and_then(|(_, value, _)| value.last().copied())
                    .ok_or_else(|| "no result".into());
            }
        }
    }
}
