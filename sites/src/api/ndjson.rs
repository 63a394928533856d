//! Answers of long tasks as newline-delimited JSON, one line for each report. The last line has `"done": true` or a `problem`. An
//! answer without either is incomplete. A client that closes the connection stops the task.

use super::problem::ApiError;
use axum::response::Response;
use bytes::Bytes;
use futures::stream;
use http::HeaderValue;
use http::header::{CACHE_CONTROL, CONTENT_TYPE};
use passquorum_sites_engine::profile_tasks::ProfileTaskError;
use passquorum_sites_engine::users::listing::Job;
use serde::Serialize;
use serde_json::{Value, json};
use std::convert::Infallible;
use tokio::sync::{mpsc, oneshot};
use tracing::Instrument as _;

pub(super) const MEDIA_TYPE: &str = "application/x-ndjson";
/// How many lines may wait for a slow client.
const BUFFERED_LINES: usize = 4;

/// Runs a task and returns its reports as the lines of the answer.
pub(super) fn stream_ndjson<T, F, Fut>(task: F) -> Response
where
    T: Serialize + Send + 'static,
    F: FnOnce(mpsc::Sender<T>) -> Fut,
    Fut: Future<Output = Result<(), ProfileTaskError>> + Send + 'static,
{
    let (sender, reports) = mpsc::channel(BUFFERED_LINES);
    let work = Job::current().run(task(sender)).in_current_span();
    let (error_sender, error_receiver) = oneshot::channel();
    passquorum_spawn::spawn(async move {
        if let Err(ProfileTaskError::Failed(error)) = work.await {
            // If the receiver is gone, so is the client.
            let _ = error_sender.send(ApiError::from(error));
        }
    });
    let body =
        stream::unfold((reports, Some(error_receiver)), |(mut reports, mut error_receiver)| async move {
            let line = match reports.recv().await {
                Some(line) => json!(line),
                None => problem_json(&error_receiver.take()?.await.ok()?),
            };
            Some((Ok::<_, Infallible>(Bytes::from(format!("{line}\n"))), (reports, error_receiver)))
        });
    let mut response = Response::new(axum::body::Body::from_stream(body));
    let headers = response.headers_mut();
    headers.insert(CONTENT_TYPE, HeaderValue::from_static(MEDIA_TYPE));
    headers.insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}

fn problem_json(problem: &ApiError) -> Value {
    json!({ "problem": { "code": problem.code.as_str(), "detail": problem.detail, "remedy": problem.remedy() } })
}
