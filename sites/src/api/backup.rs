//! Exports a backup of the whole realm as one stream, or the configuration for another realm. Both are already sealed to the recipient
//! that the caller names when they arrive here.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::RawBody;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use futures::stream;
use http::HeaderValue;
use http::header::{CACHE_CONTROL, CONTENT_TYPE};
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct BackupRequest {
    /// The public key of the recipient, who alone can open it.
    recipient: String,
}

/// `POST /api/v1/backups`. If the backup fails midway, the connection ends before the end of the body.
pub(super) async fn make(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Response, ApiError> {
    let BackupRequest { recipient } = body.json()?;
    let file = ports.backups.begin(caller.actor, &recipient).await?;
    let pieces = stream::unfold(file, |mut file| async move { file.next().await.map(|piece| (piece, file)) });
    Ok(sealed(axum::body::Body::from_stream(pieces)))
}

/// `POST /api/v1/config/portable`.
pub(super) async fn configuration(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Response, ApiError> {
    let BackupRequest { recipient } = body.json()?;
    let file = ports.backups.configuration(caller.actor, &recipient).await?;
    Ok(sealed(axum::body::Body::from(file)))
}

fn sealed(body: axum::body::Body) -> Response {
    let mut response = Response::new(body);
    let headers = response.headers_mut();
    headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/octet-stream"));
    headers.insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}
