//! The command line's client of the node's API over the local socket or HTTPS, and the errors that it reports.

mod progress;
mod remote;

pub(crate) use remote::RemoteNode;

use crate::host::data_dir::DataDir;
use crate::http::connection::{HttpRequestError, StreamingResponse, send_streaming};
use bytes::Bytes;
use http::{Method, Request, Response, StatusCode};
use http_body_util::Full;
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::types::error_code::ErrorCode;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::path::PathBuf;
use std::time::Duration;
use std::{fmt, io};
use tokio::net::UnixStream;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);

const LIST_NODES_HINT: &str = "See the nodes' numbers with: passquorum node list";
const LIST_REVISIONS_HINT: &str = "See the stored revisions with: passquorum config revisions";

/// The remedies of `PQ-NOT-FOUND` on the command line, by the start of the path. The first match counts.
const NOT_FOUND_HINTS: [(&str, &str); 9] = [
    ("nodes/", LIST_NODES_HINT),
    ("leader/", LIST_NODES_HINT),
    ("join-tokens/", "See the tokens' ids with: passquorum token list"),
    ("join-tokens", LIST_NODES_HINT),
    ("config/revisions/", LIST_REVISIONS_HINT),
    ("config/rollback", LIST_REVISIONS_HINT),
    ("keys/", "See the keys with: passquorum key status"),
    ("mail/test", "Set one with: passquorum mail set --server HOST --sender ADDRESS"),
    ("mail/queue/", "See the emails' IDs with: passquorum mail queue"),
];

/// An error answer of the API (`application/problem+json`, RFC 9457).
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub struct ApiProblem {
    pub status: u16,
    #[serde(default)]
    pub code: String,
    #[serde(default)]
    pub detail: String,
    #[serde(default)]
    pub remedy: String,
    #[serde(default)]
    pub problems: Vec<passquorum_domain::config::ConfigProblem>,
}

impl ApiProblem {
    /// Reads an error answer. An unreadable one still gives a text to show.
    #[must_use]
    pub fn from_response(status: StatusCode, body: &[u8]) -> Self {
        serde_json::from_slice(body).unwrap_or_else(|_| Self {
            status: status.as_u16(),
            code: String::new(),
            detail: format!("the node answered {status}"),
            remedy: match RemoteNode::selected() {
                Some(node) => format!("Check that {} leads to a node that serves the API.", node.url),
                None => String::new(),
            },
            problems: Vec::new(),
        })
    }

    /// Names the command that shows what there is, if the request to this path found nothing.
    fn with_not_found_hint(self, path: &str) -> Self {
        let path = path.trim_start_matches("/api/v1/");
        match NOT_FOUND_HINTS.iter().find(|(prefix, _)| path.starts_with(prefix)) {
            Some((_, remedy)) if self.code == ErrorCode::NotFound.as_str() => {
                Self { remedy: (*remedy).to_owned(), ..self }
            }
            _ => self,
        }
    }

    /// Only the remedy tells a read-only directory from one that cannot be reached.
    #[must_use]
    pub fn is_directory_read_only(&self) -> bool {
        self.remedy == DirectoryErrorKind::ReadOnly.remedy()
    }

    /// Whether the request itself is fine, so that it can be tried again later.
    #[must_use]
    pub fn is_temporary(&self) -> bool {
        matches!(self.status, 408 | 429 | 502..=504)
    }
}

impl fmt::Display for ApiProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.code.as_str() {
            "" => f.write_str(&self.detail)?,
            code => write!(f, "{code}: {}", self.detail)?,
        }
        for problem in &self.problems {
            if self.detail != problem.to_string() {
                write!(f, "\n  {problem}")?;
            }
        }
        if !self.remedy.is_empty() {
            write!(f, "\n{}", self.remedy)?;
        }
        Ok(())
    }
}

/// Why a request to the node failed.
#[derive(Debug, thiserror::Error)]
pub enum ClientError {
    /// The directory has never contained a node.
    #[error(
        "{} contains no node; name the data directory of this host's node with --dir, or create one with passquorum init or join",
        dir.display()
    )]
    NoNode { dir: PathBuf },
    /// This user may not use the socket.
    #[error("only root and the node's own user may use the node in {}; use sudo, or ask an administrator of this host", dir.display())]
    NotAllowed { dir: PathBuf },
    /// No process listens on the socket.
    #[error("no node answers at {socket} ({source}); start it with: {start}")]
    NotRunning {
        socket: PathBuf,
        /// The command that starts the node.
        start: String,
        source: io::Error,
    },
    #[error("{url}: {reason}")]
    Remote { url: String, reason: String },
    #[error("{0}")]
    Refused(ApiProblem),
    #[error(transparent)]
    Http(#[from] HttpRequestError),
    #[error(
        "the node did not answer within {seconds} seconds; it may be frozen or overloaded, or its disk may hang. Read its log, and run passquorum status on another node"
    )]
    Timeout { seconds: u64 },
    /// The request cannot be written, or the answer cannot be read.
    #[error("the node's answer does not match this program ({0}); use the release that the node runs")]
    Mismatch(String),
}

impl ClientError {
    /// Whether a node is there and fails. Otherwise this command cannot find out how the node is.
    #[must_use]
    pub fn is_outage(&self) -> bool {
        match self {
            Self::NoNode { .. } | Self::NotAllowed { .. } | Self::Mismatch(_) => false,
            Self::Refused(problem) => RemoteNode::selected().is_none() || problem.status >= 500,
            Self::NotRunning { .. } | Self::Remote { .. } | Self::Http(_) | Self::Timeout { .. } => true,
        }
    }
}

/// The client of the node in one data directory, or of the one that `--api-url` names.
#[derive(Debug, Clone)]
pub struct LocalClient {
    data: DataDir,
}

impl LocalClient {
    /// Does not connect yet.
    #[must_use]
    pub fn new(data: DataDir) -> Self {
        Self { data }
    }

    pub async fn get<T: DeserializeOwned>(&self, path: &str) -> Result<T, ClientError> {
        parse_json(&self.send(Method::GET, path, &[], Vec::new()).await?)
    }

    pub async fn post<T: DeserializeOwned>(
        &self,
        path: &str,
        body: &serde_json::Value,
    ) -> Result<T, ClientError> {
        parse_json(&self.send(Method::POST, path, &[], body.to_string().into_bytes()).await?)
    }

    /// Sends a request. An error answer becomes an error.
    pub async fn send(
        &self,
        method: Method,
        path: &str,
        headers: &[(http::HeaderName, &str)],
        body: Vec<u8>,
    ) -> Result<Response<Bytes>, ClientError> {
        let response = self.send_raw(method, path, headers, body).await?;
        if response.status().is_success() {
            Ok(response)
        } else {
            Err(ClientError::Refused(
                ApiProblem::from_response(response.status(), response.body()).with_not_found_hint(path),
            ))
        }
    }

    /// Sends a request and returns the answer, whatever its status is.
    pub async fn send_raw(
        &self,
        method: Method,
        path: &str,
        headers: &[(http::HeaderName, &str)],
        body: Vec<u8>,
    ) -> Result<Response<Bytes>, ClientError> {
        let response = self.await_answer(method, path, headers, body).await?;
        with_timeout(async { Ok(response.read_to_end().await?) }).await
    }

    /// Sends a request with a JSON body and returns the answer as a stream, for answers of any length. An error
    /// answer becomes an error.
    pub async fn stream_post(
        &self,
        path: &str,
        body: &serde_json::Value,
    ) -> Result<DownloadStream, ClientError> {
        self.download(Method::POST, path, body.to_string().into_bytes()).await
    }

    /// Does the same without a request body.
    pub async fn stream_get(&self, path: &str) -> Result<DownloadStream, ClientError> {
        self.download(Method::GET, path, Vec::new()).await
    }

    async fn download(
        &self,
        method: Method,
        path: &str,
        body: Vec<u8>,
    ) -> Result<DownloadStream, ClientError> {
        let response = self.await_answer(method, path, &[], body).await?;
        if response.status().is_success() {
            return Ok(DownloadStream(response));
        }
        let response = with_timeout(async { Ok(response.read_to_end().await?) }).await?;
        Err(ClientError::Refused(ApiProblem::from_response(response.status(), response.body())))
    }

    /// Finds out why no node answers on the socket.
    fn connect_error(&self, source: io::Error) -> ClientError {
        let dir = self.data.path().to_owned();
        let settings = self.data.config_file().symlink_metadata();
        let has_error_kind = |kind| settings.as_ref().is_err_and(|error| error.kind() == kind);
        if source.kind() == io::ErrorKind::PermissionDenied || has_error_kind(io::ErrorKind::PermissionDenied)
        {
            ClientError::NotAllowed { dir }
        } else if has_error_kind(io::ErrorKind::NotFound) || has_error_kind(io::ErrorKind::NotADirectory) {
            ClientError::NoNode { dir }
        } else {
            ClientError::NotRunning {
                socket: self.data.socket_path(),
                start: self.data.start_command(),
                source,
            }
        }
    }

    async fn await_answer(
        &self,
        method: Method,
        path: &str,
        headers: &[(http::HeaderName, &str)],
        body: Vec<u8>,
    ) -> Result<StreamingResponse, ClientError> {
        progress::print_until_answer(with_timeout(self.start_request(method, path, headers, body)).await?)
            .await
    }

    async fn start_request(
        &self,
        method: Method,
        path: &str,
        headers: &[(http::HeaderName, &str)],
        body: Vec<u8>,
    ) -> Result<StreamingResponse, ClientError> {
        let mut request = Request::builder()
            .method(method)
            .uri(path)
            .header(http::header::HOST, "localhost")
            .header("prefer", passquorum_sites::api::progress::PREFERENCE);
        if !body.is_empty() {
            request = request.header(http::header::CONTENT_TYPE, "application/json");
        }
        for (name, value) in headers {
            request = request.header(name, value.as_bytes());
        }
        let request = request.body(body).map_err(|error| ClientError::Mismatch(error.to_string()))?;
        if let Some(node) = RemoteNode::selected() {
            return node.send(request).await;
        }
        let stream = UnixStream::connect(self.data.socket_path()).await;
        let stream = stream.map_err(|source| self.connect_error(source))?;
        Ok(send_streaming(stream, request.map(|body| Full::new(Bytes::from(body)))).await?)
    }
}

/// A body that arrives in pieces.
pub struct DownloadStream(StreamingResponse);

impl DownloadStream {
    #[must_use]
    pub fn header(&self, name: &str) -> Option<&str> {
        self.0.header(name)
    }

    /// The next piece, or `None` at the end. An interrupted body is an error.
    pub async fn next_chunk(&mut self) -> Result<Option<Bytes>, ClientError> {
        with_timeout(async { Ok(self.0.next_chunk().await?) }).await
    }
}

async fn with_timeout<T>(future: impl Future<Output = Result<T, ClientError>>) -> Result<T, ClientError> {
    within(REQUEST_TIMEOUT, future).await
}

pub(crate) async fn within<T>(
    limit: Duration,
    future: impl Future<Output = Result<T, ClientError>>,
) -> Result<T, ClientError> {
    tokio::time::timeout(limit, future)
        .await
        .map_err(|_| ClientError::Timeout { seconds: limit.as_secs() })?
}

fn parse_json<T: DeserializeOwned>(response: &Response<Bytes>) -> Result<T, ClientError> {
    serde_json::from_slice(response.body()).map_err(|error| ClientError::Mismatch(error.to_string()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    #[test]
    fn uninitialised_inaccessible_and_stopped_nodes_are_distinguished() {
        let folder = tempfile::tempdir().unwrap();
        let client = |dir: &str| LocalClient::new(DataDir::new(&folder.path().join(dir)));
        let silence = |dir: &str, kind: io::ErrorKind| client(dir).connect_error(kind.into());
        std::fs::create_dir(folder.path().join("made")).unwrap();
        std::fs::write(folder.path().join("made/node.toml"), "").unwrap();
        for nothing in ["", "nowhere", "made/node.toml"] {
            assert_matches!(
                silence(nothing, io::ErrorKind::NotFound),
                ClientError::NoNode { .. },
                "{nothing}"
            );
        }
        let stopped = silence("made", io::ErrorKind::ConnectionRefused);
        assert!(stopped.to_string().contains("start it with: passquorum run --dir"), "{stopped}");
        let closed = silence("made", io::ErrorKind::PermissionDenied).to_string();
        assert!(closed.contains("sudo") && !closed.contains("start it"), "{closed}");
    }

    #[test]
    fn a_problem_is_shown_with_its_code_fields_and_remedy() {
        let body =
            br#"{"type":"urn:x","title":"t","status":422,"detail":"2 fields","code":"PQ-INVALID-CONFIG",
            "remedy":"Correct it.","problems":[{"field":"a.b","message":"use 1"}]}"#;
        let problem = ApiProblem::from_response(StatusCode::UNPROCESSABLE_ENTITY, body);
        assert_eq!(problem.to_string(), "PQ-INVALID-CONFIG: 2 fields\n  a.b: use 1\nCorrect it.");
        assert!(!problem.is_temporary());
        let other = ApiProblem::from_response(StatusCode::SERVICE_UNAVAILABLE, b"<html>");
        assert!(other.is_temporary());
        assert_eq!(other.to_string(), "the node answered 503 Service Unavailable");
    }
}
