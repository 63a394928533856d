//! A fake domain controller. It speaks TLS with a certificate of its own CA, and answers any bytes that a test's
//! script returns. [`honest`] returns the correct answers.

use rcgen::{BasicConstraints, CertificateParams, IsCa, Issuer, KeyPair};
use rustls::pki_types::PrivateKeyDer;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;
use tokio_rustls::server::TlsStream;

pub(crate) const BIND: u8 = 0x60;
pub(crate) const SEARCH: u8 = 0x63;
pub(crate) const MODIFY: u8 = 0x66;

/// A request to the fake controller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LdapRequest {
    pub(crate) id: u32,
    pub(crate) operation: u8,
    /// The base DN of a search.
    pub(crate) base: String,
    /// The message without its outermost header.
    pub(crate) raw: Vec<u8>,
}

impl LdapRequest {
    /// Whether the request contains these bytes.
    pub(crate) fn has(&self, bytes: &[u8]) -> bool {
        self.raw.windows(bytes.len()).any(|part| part == bytes)
    }
}

/// A step of a script.
#[derive(Clone, Debug)]
pub(crate) enum Act {
    Send(Vec<u8>),
    /// Sends one byte a second, and repeats them endlessly.
    Drip(Vec<u8>),
    /// Sends the bytes again and again, as fast as the other side reads.
    Flood(Vec<u8>),
    Wait(Duration),
    /// Sends nothing more, and keeps the connection open.
    Silence,
    Close,
}

type Script = Arc<dyn Fn(&LdapRequest) -> Vec<Act> + Send + Sync>;

pub(crate) struct FakeController {
    address: SocketAddr,
    ca_pem: String,
    sent: Arc<AtomicUsize>,
    accepting: tokio::task::JoinHandle<()>,
}

impl FakeController {
    /// Sends `greeting` before the first request.
    pub(crate) async fn start(
        greeting: Vec<Act>,
        script: impl Fn(&LdapRequest) -> Vec<Act> + Send + Sync + 'static,
    ) -> Self {
        let (ca_pem, acceptor) = identity();
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
        let address = listener.local_addr().unwrap();
        let sent = Arc::new(AtomicUsize::new(0));
        let script: Script = Arc::new(script);
        let count = Arc::clone(&sent);
        let accepting = tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                let serve = serve(acceptor.clone(), stream, greeting.clone(), script.clone(), count.clone());
                tokio::spawn(serve);
            }
        });
        Self { address, ca_pem, sent, accepting }
    }

    pub(crate) async fn honest() -> Self {
        Self::start(Vec::new(), |request| vec![Act::Send(honest(request))]).await
    }

    pub(crate) fn url(&self) -> String {
        format!("ldaps://{}", self.address)
    }

    /// The controller's name in a user's record.
    pub(crate) fn dc(&self) -> String {
        self.address.to_string()
    }

    pub(crate) fn ca_pem(&self) -> &str {
        &self.ca_pem
    }

    /// How many bytes the other side has accepted.
    pub(crate) fn sent(&self) -> usize {
        self.sent.load(Ordering::SeqCst)
    }
}

impl Drop for FakeController {
    fn drop(&mut self) {
        self.accepting.abort();
    }
}

fn identity() -> (String, TlsAcceptor) {
    let key = KeyPair::generate().unwrap();
    let mut authority = CertificateParams::new(Vec::new()).unwrap();
    authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    let pem = authority.self_signed(&key).unwrap().pem();
    let own = KeyPair::generate().unwrap();
    let certificate = CertificateParams::new(vec!["127.0.0.1".to_owned()]).unwrap();
    let certificate = certificate.signed_by(&own, &Issuer::new(authority, key)).unwrap();
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let config = rustls::ServerConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_no_client_auth()
        .with_single_cert(
            vec![certificate.der().clone()],
            PrivateKeyDer::try_from(own.serialize_der()).unwrap(),
        )
        .unwrap();
    (pem, TlsAcceptor::from(Arc::new(config)))
}

async fn serve(
    acceptor: TlsAcceptor,
    stream: TcpStream,
    greeting: Vec<Act>,
    script: Script,
    sent: Arc<AtomicUsize>,
) -> Option<()> {
    stream.set_nodelay(true).ok()?;
    let mut stream = acceptor.accept(stream).await.ok()?;
    perform(&mut stream, greeting, &sent).await?;
    loop {
        let request = read(&mut stream).await?;
        perform(&mut stream, script(&request), &sent).await?;
    }
}

async fn perform(stream: &mut TlsStream<TcpStream>, acts: Vec<Act>, sent: &AtomicUsize) -> Option<()> {
    for act in acts {
        match act {
            Act::Send(bytes) => send(stream, &bytes, sent).await?,
            Act::Drip(bytes) => {
                for byte in bytes.iter().cycle() {
                    tokio::time::sleep(Duration::from_secs(1)).await;
                    send(stream, &[*byte], sent).await?;
                }
            }
            Act::Flood(bytes) => loop {
                send(stream, &bytes, sent).await?;
            },
            Act::Wait(time) => tokio::time::sleep(time).await,
            Act::Silence => std::future::pending().await,
            Act::Close => return None,
        }
    }
    Some(())
}

async fn send(stream: &mut TlsStream<TcpStream>, bytes: &[u8], sent: &AtomicUsize) -> Option<()> {
    stream.write_all(bytes).await.ok()?;
    stream.flush().await.ok()?;
    sent.fetch_add(bytes.len(), Ordering::SeqCst);
    Some(())
}

/// Reads a request. It trusts the LDAP library to send well-formed ones, and the tests to keep them short.
async fn read(stream: &mut TlsStream<TcpStream>) -> Option<LdapRequest> {
    let mut head = [0; 2];
    stream.read_exact(&mut head).await.ok()?;
    let mut length = usize::from(head[1]);
    if length >= 0x80 {
        let mut digits = vec![0; length & 0x7f];
        stream.read_exact(&mut digits).await.ok()?;
        length = digits.iter().fold(0, |length, digit| (length << 8) | usize::from(*digit));
    }
    let mut body = vec![0; length];
    stream.read_exact(&mut body).await.ok()?;
    let at = 2 + usize::from(body[1]);
    let id = body[2..at].iter().fold(0, |id, digit| (id << 8) | u32::from(*digit));
    let operation = body[at];
    let operand = if body[at + 1] < 0x80 { at + 2 } else { at + 2 + usize::from(body[at + 1] & 0x7f) };
    let base = match operation {
        SEARCH => body[operand + 2..][..usize::from(body[operand + 1])].to_vec(),
        _ => Vec::new(),
    };
    Some(LdapRequest { id, operation, base: String::from_utf8(base).unwrap(), raw: body })
}

/// One BER element.
pub(crate) fn element(tag: u8, parts: &[Vec<u8>]) -> Vec<u8> {
    let content = parts.concat();
    let length = u32::try_from(content.len()).unwrap().to_be_bytes();
    [vec![tag, 0x84], length.to_vec(), content].concat()
}

pub(crate) fn text(bytes: impl AsRef<[u8]>) -> Vec<u8> {
    element(4, &[bytes.as_ref().to_vec()])
}

pub(crate) fn message(id: u32, operation: Vec<u8>) -> Vec<u8> {
    let digits: Vec<u8> = id.to_be_bytes().into_iter().skip_while(|digit| *digit == 0).collect();
    // With the high bit set, the number would be negative.
    let head = if digits.first().is_none_or(|digit| *digit >= 0x80) { vec![0] } else { Vec::new() };
    let length = u8::try_from(head.len() + digits.len()).unwrap();
    element(0x30, &[vec![2, length], head, digits, operation])
}

/// The end of an empty page with a cookie for the next one, in a paged results control (RFC 2696).
pub(crate) fn empty_page(id: u32) -> Vec<u8> {
    page_end(id, &id.to_string())
}

/// The last page has an empty cookie.
pub(crate) fn page_end(id: u32, cookie: &str) -> Vec<u8> {
    let value = element(0x30, &[vec![2, 1, 0], text(cookie)]);
    let control = element(0x30, &[text("1.2.840.113556.1.4.319"), text(value)]);
    let done = element(0x65, &[vec![10, 1, 0], text(""), text("")]);
    message(id, [done, element(0xa0, &[control])].concat())
}

/// An `LDAPResult` with this operation tag.
pub(crate) fn result(id: u32, operation: u8, code: u8, referral: Option<&str>) -> Vec<u8> {
    let mut parts = vec![vec![10, 1, code], text(""), text("")];
    parts.extend(referral.map(|url| element(0xa3, &[text(url)])));
    message(id, element(operation, &parts))
}

/// A `SearchResultEntry` with single-valued attributes.
pub(crate) fn entry(id: u32, dn: impl AsRef<[u8]>, attributes: &[(&str, &[u8])]) -> Vec<u8> {
    let attributes = attributes.iter().map(|(name, value)| {
        let values = element(0x31, &[text(value)]);
        element(0x30, &[text(name), values])
    });
    message(id, element(0x64, &[text(dn), element(0x30, &attributes.collect::<Vec<_>>())]))
}

pub(crate) const PERSON: &str = "CN=alice,OU=People,DC=corp,DC=example,DC=test";

/// The entry of alice, the only user.
pub(crate) fn person(id: u32) -> Vec<u8> {
    let attributes: [(&str, &[u8]); 4] = [
        ("objectGUID", &[7; 16]),
        ("sAMAccountName", b"alice"),
        ("userAccountControl", b"512"),
        ("objectSid", &[0xff; 28]),
    ];
    entry(id, PERSON, &attributes)
}

/// Answers every request with success, and every search for a user with alice.
pub(crate) fn honest(request: &LdapRequest) -> Vec<u8> {
    match request.operation {
        SEARCH if request.base.is_empty() => {
            let root = entry(request.id, "", &[("defaultNamingContext", b"DC=corp,DC=example,DC=test")]);
            [root, result(request.id, 0x65, 0, None)].concat()
        }
        SEARCH => [person(request.id), result(request.id, 0x65, 0, None)].concat(),
        operation => result(request.id, operation + 1, 0, None),
    }
}
