//! Sends one request to the collector, and interprets the answer.

use super::queue::OtlpSignal;
use crate::config::OtlpSettings;
use crate::host::bounded_file;
use crate::host::secret_file::{self, SecretFileError};
use crate::http::client::{self, HttpEndpoint, SendError, TrustError};
use crate::http::connection::{HttpRequestError, StreamingResponse};
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use passquorum_text::{DecodeTextError, decode_commented};
use rustls::RootCertStore;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;
use zeroize::Zeroizing;

/// The time limit from connecting to the end of the answer.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
/// The most bytes that are read of an answer.
const MAX_RESPONSE_BYTES: usize = 64 * 1024;
/// Headers that the client sets itself.
const RESERVED_HEADERS: [HeaderName; 4] =
    [header::HOST, header::CONTENT_TYPE, header::CONTENT_LENGTH, header::TRANSFER_ENCODING];

/// Why the settings cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum CollectorError {
    /// Other users can read the file with headers, or it cannot be read.
    #[error("otlp.headers: {0}")]
    HeadersFile(#[from] SecretFileError),
    #[error("otlp.headers: {path}: {reason}")]
    NotText { path: PathBuf, reason: DecodeTextError },
    /// A line of the file is not a header. The error does not quote it, because it may contain a secret.
    #[error("otlp.headers: {path}, line {line}: {reason}")]
    Header {
        path: PathBuf,
        /// The line, counted from 1.
        line: usize,
        /// What the line should look like.
        reason: &'static str,
    },
    #[error("otlp.ca: {path}: {reason}")]
    CaFile { path: PathBuf, reason: String },
    /// The host has no CAs.
    #[error(
        "otlp.endpoint: this host has no certificate authorities to check the server's certificate ({0}); name a file in otlp.ca"
    )]
    NoSystemRoots(String),
    /// The host name is not valid, or TLS cannot be set up.
    #[error("otlp.endpoint: {0}")]
    Tls(String),
    /// The thread cannot be started.
    #[error("cannot start the thread that sends to the OTLP collector: {0}")]
    Thread(io::Error),
}

/// Why a batch was not delivered.
#[derive(Debug, thiserror::Error)]
pub(super) enum PostError {
    #[error("{0}")]
    Send(#[from] SendError),
    #[error("it did not answer within {} s", REQUEST_TIMEOUT.as_secs())]
    Timeout,
    /// The collector does not accept records at the moment.
    #[error("it answered {0}")]
    Busy(StatusCode, Option<Duration>),
    /// The collector will never accept this batch.
    #[error("it refused the records with {0}; check otlp.endpoint and otlp.headers in node.toml")]
    Refused(StatusCode),
}

impl PostError {
    /// Whether the collector may accept the same batch later.
    pub(super) fn is_temporary(&self) -> bool {
        !matches!(self, Self::Refused(_))
    }

    /// How long the collector asks the node to wait, if it does.
    pub(super) fn retry_after(&self) -> Option<Duration> {
        match self {
            Self::Busy(_, delay) => *delay,
            _ => None,
        }
    }
}

pub(super) struct CollectorClient {
    settings: OtlpSettings,
    headers: HeaderMap,
    server: HttpEndpoint,
}

impl CollectorClient {
    /// Reads the files in the settings.
    pub(super) fn new(settings: &OtlpSettings) -> Result<Self, CollectorError> {
        let headers = settings.headers.as_deref().map(read_headers).transpose()?.unwrap_or_default();
        let roots = settings.endpoint.is_secure().then(|| load_roots(settings)).transpose()?;
        let (host, port) = settings.endpoint.address();
        let server = HttpEndpoint::new(host, port, roots);
        let server = server.map_err(|error| CollectorError::Tls(error.to_string()))?;
        Ok(Self { settings: settings.clone(), headers, server })
    }

    pub(super) fn url(&self) -> &str {
        self.settings.endpoint.as_str()
    }

    /// Sends a batch and returns the collector's answer in protobuf.
    pub(super) async fn post(&self, signal: OtlpSignal, batch: Vec<u8>) -> Result<Vec<u8>, PostError> {
        tokio::time::timeout(REQUEST_TIMEOUT, self.send_batch(signal, batch))
            .await
            .unwrap_or(Err(PostError::Timeout))
    }

    async fn send_batch(&self, signal: OtlpSignal, batch: Vec<u8>) -> Result<Vec<u8>, PostError> {
        let (host, path) = self.settings.endpoint.host_and_path(&format!("/v1/{}", signal.as_str()));
        let mut headers = self.headers.clone();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/x-protobuf"));
        let response = self.server.post(&host, &path, headers, batch).await?;
        match response.status() {
            status if status.is_success() => {
                Ok(read_limited_body(response).await.map_err(SendError::from)?)
            }
            // The protocol requires another attempt for these statuses. For all others, the same batch would get the
            // same answer.
            status @ (StatusCode::TOO_MANY_REQUESTS
            | StatusCode::BAD_GATEWAY
            | StatusCode::SERVICE_UNAVAILABLE
            | StatusCode::GATEWAY_TIMEOUT) => Err(PostError::Busy(status, response.retry_after())),
            status => Err(PostError::Refused(status)),
        }
    }
}

async fn read_limited_body(mut response: StreamingResponse) -> Result<Vec<u8>, HttpRequestError> {
    let mut body = Vec::new();
    while let Some(chunk) = response.next_chunk().await? {
        body.extend(chunk);
        if body.len() > MAX_RESPONSE_BYTES {
            break;
        }
    }
    Ok(body)
}

fn read_headers(path: &Path) -> Result<HeaderMap, CollectorError> {
    parse_headers(&secret_file::read(path)?, path)
}

/// Reads `Name: value` from each line. Empty lines and lines that begin with `#` are ignored.
pub(crate) fn parse_headers(content: &[u8], path: &Path) -> Result<HeaderMap, CollectorError> {
    let no_text = |reason| CollectorError::NotText { path: path.to_owned(), reason };
    let content = Zeroizing::new(decode_commented(content).map_err(no_text)?);
    let mut headers = HeaderMap::new();
    for (index, line) in content.split('\n').enumerate() {
        let line = line.as_bytes().trim_ascii();
        if line.is_empty() || line.starts_with(b"#") {
            continue;
        }
        let header_error = |reason| CollectorError::Header { path: path.to_owned(), line: index + 1, reason };
        let (name, value) = parse_header(line).map_err(header_error)?;
        headers.try_append(name, value).map_err(|_| header_error("no request can have so many headers"))?;
    }
    Ok(headers)
}

fn parse_header(line: &[u8]) -> Result<(HeaderName, HeaderValue), &'static str> {
    let hint = "write it as NAME: VALUE, such as Authorization: Bearer …";
    let colon = line.iter().position(|byte| *byte == b':').ok_or(hint)?;
    let (name, value) = line.split_at_checked(colon).ok_or(hint)?;
    let name = HeaderName::from_bytes(name.trim_ascii()).map_err(|_| hint)?;
    let value = value.strip_prefix(b":").unwrap_or(value).trim_ascii();
    let mut value = HeaderValue::from_bytes(value).map_err(|_| hint)?;
    if RESERVED_HEADERS.contains(&name) {
        return Err("the node sets this header itself");
    }
    value.set_sensitive(true);
    Ok((name, value))
}

/// The CAs that may sign the collector's certificate.
fn load_roots(settings: &OtlpSettings) -> Result<RootCertStore, CollectorError> {
    let Some(path) = &settings.ca else {
        return client::system_roots().map_err(|error| match error {
            TrustError::NoSystemRoots(reason) => CollectorError::NoSystemRoots(reason),
            other => CollectorError::Tls(other.to_string()),
        });
    };
    let to_error = |reason: String| CollectorError::CaFile { path: path.clone(), reason };
    let pem = bounded_file::read(path).map_err(|error| to_error(error.to_string()))?;
    client::parse_roots(&pem).map_err(|error| to_error(error.to_string()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::OtlpSignals;
    use crate::http::client::tests::server_of;
    use std::assert_matches;
    use std::os::unix::fs::PermissionsExt as _;
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
    use tokio::net::TcpListener;
    use tokio_rustls::TlsAcceptor;

    fn settings(endpoint: &str) -> OtlpSettings {
        OtlpSettings {
            endpoint: endpoint.parse().unwrap(),
            ca: None,
            headers: None,
            signals: OtlpSignals::default(),
        }
    }

    fn file(folder: &Path, name: &str, mode: u32, text: &str) -> Option<PathBuf> {
        let path = folder.join(name);
        std::fs::write(&path, text).unwrap();
        std::fs::set_permissions(&path, std::fs::Permissions::from_mode(mode)).unwrap();
        Some(path)
    }

    #[test]
    fn headers_come_from_a_file_that_others_cannot_read_and_an_error_tells_none_of_it() {
        let folder = tempfile::tempdir().unwrap();
        let mut settings = settings("http://collector");
        settings.headers = file(folder.path(), "open", 0o640, "Authorization: Bearer s3cret");
        assert!(matches!(CollectorClient::new(&settings), Err(CollectorError::HeadersFile(_))));
        settings.headers =
            file(folder.path(), "good", 0o600, "# ours\n\nAuthorization:  Bearer a:b \r\nX-Scope: 7\n");
        let collector = CollectorClient::new(&settings).ok().unwrap();
        assert_eq!(collector.headers["authorization"], "Bearer a:b");
        assert_eq!(collector.headers["x-scope"], "7");
        assert!(!format!("{:?}", collector.headers).contains("Bearer"));
        for text in ["X: 1\ns3cret", "X: 1\nHost: s3cret", "X: 1\ns3 cret: s3cret", "X: 1\n: s3cret"] {
            settings.headers = file(folder.path(), "bad", 0o600, text);
            let error = CollectorClient::new(&settings).err().unwrap().to_string();
            assert!(error.contains("line 2") && !error.contains("s3cret"), "{error}");
        }
    }

    #[test]
    fn ca_file_without_certificates_is_rejected() {
        let folder = tempfile::tempdir().unwrap();
        let mut settings = settings("https://collector");
        settings.ca = file(folder.path(), "ca.pem", 0o644, "no certificate");
        assert!(matches!(CollectorClient::new(&settings), Err(CollectorError::CaFile { .. })));
        settings.ca = Some("/nowhere/ca.pem".into());
        assert!(matches!(CollectorClient::new(&settings), Err(CollectorError::CaFile { .. })));
    }

    /// Answers one request over TLS, if the client trusts the certificate, and returns the request.
    async fn answer_once(listener: TcpListener, tls: TlsAcceptor, response: &'static str) -> Option<String> {
        let (stream, _) = listener.accept().await.unwrap();
        let mut stream = tls.accept(stream).await.ok()?;
        let mut request = Vec::new();
        while !request.ends_with(b"the batch") {
            stream.read_buf(&mut request).await.unwrap();
        }
        stream.write_all(response.as_bytes()).await.unwrap();
        Some(String::from_utf8(request).unwrap())
    }

    /// Sends a batch to a server on this host whose certificate is for `name`. Returns the result and the received
    /// request.
    async fn post(name: &str, response: &'static str) -> (Result<Vec<u8>, PostError>, Option<String>) {
        let (tls, certificate) = server_of(name);
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let served = tokio::spawn(answer_once(listener, tls, response));
        let folder = tempfile::tempdir().unwrap();
        let mut settings = settings(&format!("https://127.0.0.1:{port}/base"));
        settings.ca = file(folder.path(), "ca.pem", 0o644, &certificate);
        let collector = CollectorClient::new(&settings).ok().unwrap();
        let answered = collector.post(OtlpSignal::Traces, b"the batch".to_vec()).await;
        (answered, served.await.unwrap())
    }

    #[tokio::test]
    async fn a_collector_is_sent_to_over_tls_if_its_certificate_is_right() {
        let (answered, request) = post("127.0.0.1", "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok").await;
        assert_eq!(answered.unwrap(), b"ok");
        let request = request.unwrap().to_lowercase();
        assert!(request.starts_with("post /base/v1/traces http/1.1\r\n"), "{request}");
        assert!(request.contains("content-type: application/x-protobuf\r\n"), "{request}");
        let (answered, request) = post("another.example", "").await;
        assert_matches!(answered, Err(PostError::Send(SendError::Untrusted(_))));
        assert_eq!(request, None, "nothing was sent");
    }

    #[tokio::test]
    async fn response_status_decides_whether_to_retry() {
        for (response, again) in [
            ("HTTP/1.1 500 Broken\r\nContent-Length: 0\r\n\r\n", false),
            ("HTTP/1.1 503 Busy\r\nContent-Length: 0\r\n\r\n", true),
            ("HTTP/1.1 429 Slow Down\r\nContent-Length: 0\r\n\r\n", true),
            ("HTTP/1.1 408 Too Slow\r\nContent-Length: 0\r\n\r\n", false),
            ("HTTP/1.1 401 Who\r\nContent-Length: 0\r\n\r\n", false),
            ("HTTP/1.1 302 There\r\nLocation: /x\r\nContent-Length: 0\r\n\r\n", false),
            ("nonsense\r\n\r\n", true),
            ("", true),
        ] {
            let (answered, _) = post("127.0.0.1", response).await;
            assert_eq!(answered.unwrap_err().is_temporary(), again, "{response}");
        }
    }

    #[test]
    fn more_headers_than_a_request_can_have_are_refused() {
        let lines: Vec<_> = (0..40_000).map(|number| format!("x-{number}: a")).collect();
        let refusal =
            parse_headers(lines.join("\n").as_bytes(), Path::new("headers")).unwrap_err().to_string();
        assert!(refusal.ends_with("no request can have so many headers"), "{refusal}");
    }

    #[tokio::test]
    async fn a_collector_says_how_long_it_is_to_be_left_alone() {
        let busy = "HTTP/1.1 503 Busy\r\nRetry-After: 120\r\nContent-Length: 0\r\n\r\n";
        let (answered, _) = post("127.0.0.1", busy).await;
        assert_eq!(answered.unwrap_err().retry_after(), Some(Duration::from_secs(120)));
    }
}
