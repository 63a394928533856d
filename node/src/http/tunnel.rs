//! Opens a tunnel through an HTTP proxy (RFC 9110, 9.3.6).

use crate::config::{OutgoingProxy, ProxyAccount};
use crate::host::secret_file;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use secrecy::ExposeSecret as _;
use std::io;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use zeroize::Zeroizing;

/// The limit for the proxy's answer, which is short.
const MAX_RESPONSE_BYTES: usize = 16 * 1024;

/// Asks the proxy at the other end of `tcp` to connect to `HOST:PORT`. The caller sets the deadline.
pub(super) async fn open(tcp: &mut TcpStream, proxy: &OutgoingProxy, destination: &str) -> io::Result<()> {
    let account = proxy.account.as_ref().map(authorization_header).transpose()?.unwrap_or_default();
    let head = send_connect(tcp, destination, &account).await?;
    let advice = match head.split_whitespace().nth(1).and_then(|status| status.parse().ok()) {
        Some(200..=299_u16) => return Ok(()),
        Some(401 | 407) if proxy.account.as_ref().is_some_and(|account| account.user.contains(char::is_control)) => {
            "it refused proxy.user, which has a control character; put a name with a backslash in single quotation marks".to_owned()
        }
        // tinyproxy answers a wrong password with 401.
        Some(status @ (401 | 407)) => format!(
            "it answered {status}; check proxy.user and proxy.password_file, and allow basic authentication there"
        ),
        Some(status) => {
            format!("it answered {status}; allow {destination} there, or name the host in proxy.except")
        }
        None => "its answer is not that of a proxy; check proxy.url".to_owned(),
    };
    Err(io::Error::other(advice))
}

fn authorization_header(
    ProxyAccount { user, password_file }: &ProxyAccount,
) -> io::Result<Zeroizing<String>> {
    let password = secret_file::read(password_file).map_err(io::Error::other)?;
    let password = secret_file::first_line(&password)
        .map_err(|error| io::Error::other(format!("proxy.password_file: {error}")))?;
    let pair = Zeroizing::new(format!("{user}:{}", password.expose_secret()));
    Ok(format!("Proxy-Authorization: Basic {}\r\n", *Zeroizing::new(STANDARD.encode(&*pair))).into())
}

/// Sends `CONNECT` with further header lines, and returns the head of the answer. That is read byte by byte, because the bytes after it
/// belong to the server behind the proxy.
pub(crate) async fn send_connect(
    tcp: &mut TcpStream,
    destination: &str,
    headers: &str,
) -> io::Result<String> {
    let request =
        Zeroizing::new(format!("CONNECT {destination} HTTP/1.1\r\nHost: {destination}\r\n{headers}\r\n"));
    tcp.write_all(request.as_bytes()).await?;
    let mut head = Vec::new();
    while !head.ends_with(b"\r\n\r\n") {
        if head.len() >= MAX_RESPONSE_BYTES {
            return Err(io::Error::other("its answer is too long"));
        }
        head.push(tcp.read_u8().await?);
    }
    Ok(String::from_utf8_lossy(&head).into_owned())
}
