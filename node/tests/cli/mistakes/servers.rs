//! A directory server, a mail server and a SCIM service on loopback, which accept only the right account and secret.

use axum::Router;
use data_encoding::BASE64;
use http::{HeaderMap, StatusCode, Uri};
use rcgen::{BasicConstraints, CertificateParams, IsCa, Issuer, KeyPair};
use rustls::pki_types::PrivateKeyDer;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufStream};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::server::TlsStream;

pub(super) const ACCOUNT: &str = "svc@corp.example";
pub(super) const SECRET: &str = "planted-Passw0rd";
pub(super) const BASE: &str = "DC=corp,DC=example";

type Stream = BufStream<TlsStream<TcpStream>>;

/// Dropping this stops them.
pub(super) struct Servers {
    pub(super) ca_pem: String,
    pub(super) ldap: SocketAddr,
    pub(super) mail: SocketAddr,
    pub(super) scim: SocketAddr,
    _tasks: JoinSet<io::Result<()>>,
}

impl Servers {
    pub(super) async fn start() -> Self {
        let listen = async || {
            let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
            (listener.local_addr().unwrap(), listener)
        };
        let (ca_pem, tls) = identity();
        let mut tasks = JoinSet::new();
        let (ldap, listener) = listen().await;
        tasks.spawn(serve(listener, tls.clone(), answer_ldap));
        let (mail, listener) = listen().await;
        tasks.spawn(serve(listener, tls, answer_smtp));
        let (scim, listener) = listen().await;
        tasks.spawn(axum::serve(listener, Router::new().fallback(answer_scim)).into_future());
        Self { ca_pem, ldap, mail, scim, _tasks: tasks }
    }
}

fn identity() -> (String, TlsAcceptor) {
    let (ca_key, key) = (KeyPair::generate().unwrap(), KeyPair::generate().unwrap());
    let mut ca = CertificateParams::new(Vec::new()).unwrap();
    ca.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    let ca_pem = ca.self_signed(&ca_key).unwrap().pem();
    let own = CertificateParams::new(["127.0.0.1".to_owned()]).unwrap();
    let own = own.signed_by(&key, &Issuer::new(ca, ca_key)).unwrap();
    let config =
        rustls::ServerConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()))
            .with_safe_default_protocol_versions()
            .unwrap()
            .with_no_client_auth()
            .with_single_cert(vec![own.der().clone()], PrivateKeyDer::try_from(key.serialize_der()).unwrap());
    (ca_pem, TlsAcceptor::from(Arc::new(config.unwrap())))
}

async fn serve<F: Future<Output = io::Result<()>> + Send + 'static>(
    listener: TcpListener,
    tls: TlsAcceptor,
    answer: fn(Stream) -> F,
) -> io::Result<()> {
    loop {
        let (stream, _) = listener.accept().await?;
        stream.set_nodelay(true)?;
        let handshake = tls.accept(stream);
        tokio::spawn(async move { answer(BufStream::new(handshake.await?)).await });
    }
}

async fn send(stream: &mut Stream, bytes: &[u8]) -> io::Result<()> {
    stream.write_all(bytes).await?;
    stream.flush().await
}

async fn answer_smtp(mut stream: Stream) -> io::Result<()> {
    let sign_in = format!("AUTH PLAIN {}", BASE64.encode(format!("\0{ACCOUNT}\0{SECRET}").as_bytes()));
    let (mut is_signed_in, mut is_in_text) = (false, false);
    send(&mut stream, b"220 mail\r\n").await?;
    let mut line = String::new();
    while stream.read_line(&mut line).await? > 0 {
        let command = line.trim_end();
        is_signed_in |= command == sign_in;
        let reply = match command.get(..4).unwrap_or(command) {
            verb if is_in_text && verb != "." => "",
            "EHLO" => "250-mail\r\n250 AUTH PLAIN\r\n",
            "AUTH" if is_signed_in => "235 welcome\r\n",
            "AUTH" => "535 wrong password\r\n",
            "MAIL" if !is_signed_in => "530 sign in first\r\n",
            "DATA" => "354 go on\r\n",
            _ => "250 ok\r\n",
        };
        is_in_text = reply.is_empty() || reply.starts_with("354");
        send(&mut stream, reply.as_bytes()).await?;
        line.clear();
    }
    Ok(())
}

async fn answer_scim(uri: Uri, headers: HeaderMap) -> (StatusCode, &'static str) {
    let has_token = headers.get("authorization").is_some_and(|value| *value == format!("Bearer {SECRET}"));
    let status =
        if has_token && uri.path().starts_with("/v2/") { StatusCode::OK } else { StatusCode::UNAUTHORIZED };
    (status, r#"{"totalResults":0}"#)
}

/// A short BER element.
fn element(tag: u8, content: &[u8]) -> Vec<u8> {
    [&[tag, u8::try_from(content.len()).unwrap()], content].concat()
}

async fn read_element(source: &mut (impl tokio::io::AsyncRead + Unpin)) -> io::Result<(u8, Vec<u8>)> {
    let (tag, first) = (source.read_u8().await?, source.read_u8().await?);
    let mut length = usize::from(first);
    if first >= 0x80 {
        length = 0;
        for _ in 0x80..first {
            length = (length << 8) | usize::from(source.read_u8().await?);
        }
    }
    let mut content = vec![0; length];
    source.read_exact(&mut content).await?;
    Ok((tag, content))
}

/// A domain without users.
async fn answer_ldap(mut stream: Stream) -> io::Result<()> {
    const BIND: u8 = 0x60;
    const SEARCH: u8 = 0x63;
    const NO_SUCH_OBJECT: u8 = 32;
    const INVALID_CREDENTIALS: u8 = 49;
    const UNWILLING: u8 = 53;
    let text = |text: &str| element(4, text.as_bytes());
    loop {
        let (_, message) = read_element(&mut stream).await?;
        let mut message = message.as_slice();
        let (_, id) = read_element(&mut message).await?;
        let (operation, request) = read_element(&mut message).await?;
        let reply = |tag, parts: &[Vec<u8>]| {
            element(0x30, &[element(2, &id), element(tag, &parts.concat())].concat())
        };
        let result = |tag, code| reply(tag, &[element(10, &[code]), text(""), text("")]);
        let answer = match operation {
            BIND => {
                let is_right = request.ends_with(&[text(ACCOUNT), element(0x80, SECRET.as_bytes())].concat());
                result(BIND + 1, if is_right { 0 } else { INVALID_CREDENTIALS })
            }
            SEARCH => {
                let mut request = request.as_slice();
                let base = String::from_utf8(read_element(&mut request).await?.1).unwrap();
                let is_one_entry = read_element(&mut request).await?.1 == [0];
                let naming =
                    element(0x30, &[text("defaultNamingContext"), element(0x31, &text(BASE))].concat());
                match ["", BASE].contains(&base.as_str()) {
                    true if is_one_entry => {
                        [reply(0x64, &[text(&base), element(0x30, &naming)]), result(0x65, 0)].concat()
                    }
                    true => result(0x65, 0),
                    false => result(0x65, NO_SUCH_OBJECT),
                }
            }
            _ => result(operation + 1, UNWILLING),
        };
        send(&mut stream, &answer).await?;
    }
}
