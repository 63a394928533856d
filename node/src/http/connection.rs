//! One HTTP/1.1 connection over any byte stream, as a server and as a client.
//!
//! A served connection has three time limits: for the head of a request, for a whole request, and for a peer that
//! reads nothing of the answer. When the node stops, the connection ends after the current answer.

use crate::host::shutdown::ShutdownSignal;
use crate::http::retry_after::retry_after;
use crate::http::write_deadline::WriteDeadline;
use axum::Router;
use axum::body::Body;
use bytes::Bytes;
use futures::{Stream, StreamExt as _};
use http::{HeaderValue, Request, Response, StatusCode};
use http_body_util::{BodyExt, Full, Limited};
use hyper::body::{Body as _, Incoming};
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use passquorum_containment::{PanicError, contain_async};
use passquorum_sites::guard_headers;
use std::convert::Infallible;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::sync::Mutex;
use tokio::task::JoinHandle;
use tower::ServiceExt as _;

/// The time limit for the head of a request. It also limits how long a connection may be idle.
const HEADER_TIMEOUT: Duration = Duration::from_secs(30);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);
/// The time limit for a peer that reads nothing of an answer.
const WRITE_TIMEOUT: Duration = Duration::from_secs(30);
/// How long the rest of a refused body is read: in all, and for each part.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(30);
const DRAIN_PAUSE_TIMEOUT: Duration = Duration::from_secs(5);
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(5);
/// The largest Kerberos token of Windows takes 64,000 bytes in a header.
const MAX_HEADER_BYTES: usize = 72 * 1024;
const MAX_RESPONSE_BYTES: usize = 16 * 1024 * 1024;

/// Serves requests until the peer leaves or the node stops. Adds `caller` to the extensions of each request.
pub(crate) async fn serve<S, C>(stream: S, router: Router, caller: C, mut stop: ShutdownSignal)
where
    S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
    C: Clone + Send + Sync + 'static,
{
    let service = service_fn(move |mut request: Request<Incoming>| {
        request.extensions_mut().insert(caller.clone());
        let pending = respond(router.clone(), request);
        async move {
            let mut response = pending.await;
            guard_headers(response.headers_mut());
            Ok::<_, Infallible>(response)
        }
    });
    let connection = hyper::server::conn::http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(HEADER_TIMEOUT)
        .max_buf_size(MAX_HEADER_BYTES)
        .serve_connection(TokioIo::new(WriteDeadline::new(stream, WRITE_TIMEOUT)), service);
    tokio::pin!(connection);
    let result = tokio::select! {
        result = connection.as_mut() => result,
        () = stop.stopped() => {
            connection.as_mut().graceful_shutdown();
            tokio::time::timeout(SHUTDOWN_TIMEOUT, connection).await.unwrap_or(Ok(()))
        }
    };
    if let Err(error) = result {
        tracing::debug!(%error, "a connection ended early");
    }
}

/// Drops what the handler has left of the body while the answer goes out. Closing the connection on a client that still sends
/// would lose the answer, such as a 413.
async fn respond(router: Router, request: Request<Incoming>) -> Response<Body> {
    let (head, body) = request.into_parts();
    let kept = (!body.is_end_stream()).then(|| Arc::new(Mutex::new(body.into_data_stream().fuse())));
    let lent = match &kept {
        Some(body) => Body::from_stream(Pin::new(Arc::clone(body).lock_owned().await)),
        None => Body::empty(),
    };
    let pending = router.oneshot(Request::from_parts(head, lent));
    let Ok(Ok(response)) = tokio::time::timeout(REQUEST_TIMEOUT, pending).await else {
        return timeout_response();
    };
    // A handler that streams its answer may still have the body.
    if let Some(rest) = kept.and_then(|body| body.try_lock_owned().ok()).filter(|rest| !rest.is_done()) {
        tokio::spawn(tokio::time::timeout(DRAIN_TIMEOUT, drain(Pin::new(rest))));
    }
    response
}

async fn drain(mut body: impl Stream<Item = hyper::Result<Bytes>> + Unpin) {
    while let Ok(Some(Ok(_))) = tokio::time::timeout(DRAIN_PAUSE_TIMEOUT, body.next()).await {}
}

fn timeout_response() -> Response<Body> {
    let mut response = Response::new(Body::from("the request took too long\n"));
    *response.status_mut() = StatusCode::REQUEST_TIMEOUT;
    let headers = response.headers_mut();
    headers.insert(http::header::CONNECTION, HeaderValue::from_static("close"));
    headers.insert(http::header::CONTENT_TYPE, HeaderValue::from_static("text/plain; charset=utf-8"));
    response
}

/// Why no answer came.
#[derive(Debug, thiserror::Error)]
pub enum HttpRequestError {
    /// The connection broke, or the answer is not HTTP.
    #[error("the connection failed: {0}")]
    Http(#[from] hyper::Error),
    /// The answer is too large, or was cut off.
    #[error("the answer could not be read: {0}")]
    Body(Box<dyn std::error::Error + Send + Sync>),
}

/// Sends one request over a new stream and reads the whole answer. The caller sets the deadline.
pub(crate) async fn send_request<S>(
    stream: S,
    request: Request<Full<Bytes>>,
) -> Result<Response<Bytes>, HttpRequestError>
where
    S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    send_streaming(stream, request).await?.read_to_end().await
}

/// Sends one request over a new stream and reads the head of the answer. The caller sets the deadline.
pub(crate) async fn send_streaming<S>(
    stream: S,
    request: Request<Full<Bytes>>,
) -> Result<StreamingResponse, HttpRequestError>
where
    S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    let (mut sender, connection) = hyper::client::conn::http1::handshake(TokioIo::new(stream)).await?;
    // The library parses the server's answer. If it panics, the request fails.
    let driver = ConnectionTask(tokio::spawn(contain_async(connection)));
    let (head, body) = sender.send_request(request).await?.into_parts();
    Ok(StreamingResponse { head, unread: Bytes::new(), body, _driver: driver })
}

/// An answer whose body was not read yet.
pub(crate) struct StreamingResponse {
    head: http::response::Parts,
    /// What has come after the last line that was read.
    unread: Bytes,
    body: Incoming,
    _driver: ConnectionTask,
}

/// The task that drives a connection. It ends when this is dropped.
struct ConnectionTask(JoinHandle<Result<Result<(), hyper::Error>, PanicError>>);

impl Drop for ConnectionTask {
    fn drop(&mut self) {
        self.0.abort();
    }
}

impl StreamingResponse {
    pub(crate) fn status(&self) -> StatusCode {
        self.head.status
    }

    pub(crate) fn header(&self, name: &str) -> Option<&str> {
        self.head.headers.get(name)?.to_str().ok()
    }

    /// How long the server asks the client to wait, if it does.
    pub(crate) fn retry_after(&self) -> Option<Duration> {
        retry_after(&self.head.headers)
    }

    /// The next piece of the body, or `None` at its end.
    pub(crate) async fn next_chunk(&mut self) -> Result<Option<Bytes>, HttpRequestError> {
        if !self.unread.is_empty() {
            return Ok(Some(std::mem::take(&mut self.unread)));
        }
        loop {
            match self.body.frame().await.transpose()? {
                None => return Ok(None),
                Some(frame) => {
                    if let Ok(chunk) = frame.into_data() {
                        return Ok(Some(chunk));
                    }
                }
            }
        }
    }

    pub(crate) async fn next_line(&mut self, max_len: usize) -> Result<Vec<u8>, HttpRequestError> {
        let mut line = Vec::new();
        while line.len() <= max_len
            && let Some(mut chunk) = self.next_chunk().await?
        {
            if let Some(end) = chunk.iter().position(|byte| *byte == b'\n') {
                self.unread = chunk.split_off(end + 1);
                return Ok([&line, &chunk[..]].concat());
            }
            line.extend_from_slice(&chunk);
        }
        Err(HttpRequestError::Body("a line has no end".into()))
    }

    pub(crate) fn with_head(self, head: Response<()>) -> Self {
        Self { head: head.into_parts().0, ..self }
    }

    /// The answer with its whole body.
    pub(crate) async fn read_to_end(self) -> Result<Response<Bytes>, HttpRequestError> {
        let body =
            Limited::new(self.body, MAX_RESPONSE_BYTES).collect().await.map_err(HttpRequestError::Body)?;
        Ok(Response::from_parts(self.head, [self.unread, body.to_bytes()].concat().into()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::shutdown;
    use axum::routing::{get, post};
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
    use tokio::time::Instant;

    /// The answer to a connection that sends only these bytes, and how long it takes. The test clock advances only
    /// while all tasks wait.
    async fn answer_to(bytes: &str) -> (String, Duration) {
        answer_of(Router::new(), bytes).await
    }

    /// The same for a node with further routes.
    async fn answer_of(others: Router, bytes: &str) -> (String, Duration) {
        let (mut client, server) = tokio::io::duplex(1024);
        let (_stopper, stop) = shutdown::channel();
        let router = others.route("/", post(|body: Bytes| async move { body }));
        let started_at = Instant::now();
        let served = tokio::spawn(serve(server, router, (), stop));
        client.write_all(bytes.as_bytes()).await.unwrap();
        let mut pending = String::new();
        let answered = tokio::time::timeout(REQUEST_TIMEOUT * 10, client.read_to_string(&mut pending)).await;
        answered.expect("the connection is never ended").unwrap();
        served.await.unwrap();
        (pending, started_at.elapsed())
    }

    #[tokio::test(start_paused = true)]
    async fn a_head_that_does_not_come_ends_the_connection() {
        for head in ["", "POST / HTTP/1.1\r\nHost: x\r\nX: a"] {
            let (_, took) = answer_to(head).await;
            assert_eq!(took.as_secs(), HEADER_TIMEOUT.as_secs(), "{head}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn request_body_timeout_closes_the_connection() {
        let (pending, took) = answer_to("POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\nhalf").await;
        assert!(pending.starts_with("HTTP/1.1 408"), "{pending}");
        assert_eq!(took.as_secs(), REQUEST_TIMEOUT.as_secs());
    }

    #[tokio::test(start_paused = true)]
    async fn a_client_that_sends_its_whole_body_first_gets_each_refusal() {
        let body = "x".repeat(3 << 20);
        let sized = format!("Content-Length: {}\r\n\r\n{body}", body.len());
        let chunked = format!("Transfer-Encoding: chunked\r\n\r\n{:x}\r\n{body}\r\n0\r\n\r\n", body.len());
        for (target, status) in [("POST /", 413), ("POST /nothing", 404), ("PUT /", 405)] {
            for rest in [&sized, &chunked] {
                let (answer, _) = answer_to(&format!("{target} HTTP/1.1\r\nHost: x\r\n{rest}")).await;
                assert!(answer.starts_with(&format!("HTTP/1.1 {status}")), "{target}: {answer}");
            }
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_refusal_does_not_wait_for_the_body() {
        for rest in ["\r\nhalf", "Expect: 100-continue\r\n\r\n"] {
            let (mut client, server) = tokio::io::duplex(1024);
            let (_stopper, stop) = shutdown::channel();
            let started_at = Instant::now();
            let served = tokio::spawn(serve(server, Router::new(), (), stop));
            let request = format!("PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n{rest}");
            client.write_all(request.as_bytes()).await.unwrap();
            let mut status = [0; 12];
            client.read_exact(&mut status).await.unwrap();
            assert_eq!((&status, started_at.elapsed().as_secs()), (b"HTTP/1.1 404", 0), "{rest}");
            served.await.unwrap();
            assert_eq!(started_at.elapsed().as_secs(), DRAIN_PAUSE_TIMEOUT.as_secs(), "{rest}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn every_answer_has_the_guarding_headers_and_keeps_its_own() {
        let headers = [("content-security-policy", "script-src 'self'"), ("cache-control", "max-age=300")];
        let own = Router::new().route("/own", get(move || async move { headers }));
        for (request, expected) in [
            (
                "GET /nothing HTTP/1.1\r\nHost: x\r\n\r\n",
                ["default-src 'none'; frame-ancestors 'none'", "no-store"],
            ),
            (
                "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\nhalf",
                ["default-src 'none'; frame-ancestors 'none'", "no-store"],
            ),
            ("GET /own HTTP/1.1\r\nHost: x\r\n\r\n", ["script-src 'self'", "max-age=300"]),
        ] {
            let (pending, _) = answer_of(own.clone(), request).await;
            let [policy, caching] = expected;
            for line in [
                &format!("content-security-policy: {policy}"),
                &format!("cache-control: {caching}"),
                "x-content-type-options: nosniff",
                "strict-transport-security: max-age=31536000",
                "x-frame-options: DENY",
                "referrer-policy: no-referrer",
            ] {
                assert_eq!(pending.lines().filter(|given| *given == line).count(), 1, "{line} in {pending}");
            }
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_kept_connection_that_asks_nothing_more_is_ended() {
        let (pending, took) = answer_to("POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\nhi").await;
        assert!(pending.starts_with("HTTP/1.1 200") && pending.ends_with("hi"), "{pending}");
        assert_eq!(took.as_secs(), HEADER_TIMEOUT.as_secs());
    }
}
