//! `Prefer: progress`, which the command line sends: while a request waits for a listing, its answer begins with lines that say how far
//! that has come. A last line has the real status and headers, and the real body follows it. So no time limit on the way ends the wait.

use super::ndjson;
use axum::body::Body;
use axum::response::{IntoResponse as _, Response};
use bytes::Bytes;
use futures::{StreamExt as _, stream};
use http::header::CONTENT_TYPE;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::users::listing::Job;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::pin::Pin;
use std::time::Duration;
use tokio::time::timeout;

pub const PREFERENCE: &str = "progress";
pub const MEDIA_TYPE: &str = "application/vnd.passquorum.progress";
const INTERVAL: Duration = Duration::from_secs(5);

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ProgressLine {
    Progress(String),
    Head { status: u16, headers: Vec<(String, String)> },
}

impl ProgressLine {
    fn into_chunk(self) -> Result<Bytes, axum::Error> {
        Ok(format!("{}\n", json!(self)).into())
    }
}

struct Wait {
    ports: Ports,
    job: Job,
    work: Pin<Box<dyn Future<Output = Response> + Send>>,
}

impl Wait {
    /// The answer, or else the next line about a listing. A request that hangs for another reason gets neither.
    async fn next(&mut self) -> Result<Response, String> {
        loop {
            if let Ok(response) = timeout(INTERVAL, &mut self.work).await {
                return Ok(response);
            }
            self.job.describe_progress(&self.ports).map_or(Ok(()), Err)?;
        }
    }
}

/// A task that answers in lines waits for its listing before the first.
async fn with_first_line(response: Response) -> Response {
    if response.headers().get(CONTENT_TYPE).is_none_or(|kind| kind != ndjson::MEDIA_TYPE) {
        return response;
    }
    let (head, body) = response.into_parts();
    let mut lines = body.into_data_stream();
    Response::from_parts(head, Body::from_stream(stream::iter(lines.next().await).chain(lines)))
}

pub(super) async fn show(ports: Ports, work: impl Future<Output = Response> + Send + 'static) -> Response {
    let mut job = Job::start();
    job.shows_progress = true;
    let work = job.clone().share_reads(async { with_first_line(work.await).await });
    let mut wait = Wait { ports, job, work: Box::pin(tracing::Instrument::in_current_span(work)) };
    let first = match wait.next().await {
        Ok(response) => return response,
        Err(progress) => ProgressLine::Progress(progress),
    };
    let rest = stream::unfold(Some(wait), |wait| async move {
        let mut wait = wait?;
        let (line, body, wait) = match wait.next().await {
            Err(progress) => (ProgressLine::Progress(progress), Body::empty(), Some(wait)),
            Ok(response) => {
                let (head, body) = response.into_parts();
                let headers = head
                    .headers
                    .iter()
                    .filter_map(|(name, value)| Some((name.to_string(), value.to_str().ok()?.to_owned())));
                (ProgressLine::Head { status: head.status.as_u16(), headers: headers.collect() }, body, None)
            }
        };
        Some((stream::iter([line.into_chunk()]).chain(body.into_data_stream()), wait))
    });
    // nginx would hold the lines back.
    let headers = [("content-type", MEDIA_TYPE), ("cache-control", "no-store"), ("x-accel-buffering", "no")];
    (headers, Body::from_stream(stream::iter([first.into_chunk()]).chain(rest.flatten()))).into_response()
}
