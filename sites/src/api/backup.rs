//! Exports a backup of the whole realm as one stream, or the configuration for another realm. Both are already sealed to the recipient
//! that the caller names when they arrive here.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::RawBody;
use super::warnings::warning_headers;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse as _, Response};
use futures::stream;
use http::HeaderValue;
use http::header::{CACHE_CONTROL, CONTENT_TYPE};
use passquorum_domain::ports::Consistency;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::backups::normalize_recipient;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct BackupRequest {
    /// The public key of the recipient, who alone can open it.
    recipient: String,
    history: Option<bool>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ConfigExportRequest {
    recipient: String,
}

/// `POST /api/v1/backups`. If the backup fails midway, the connection ends before the end of the body.
pub(super) async fn create_backup(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Response, ApiError> {
    let BackupRequest { recipient, history } = body.json()?;
    let recipient = check_recipient(&*ports.consensus.read(Consistency::Local).await?, &recipient)?;
    let file = ports.backups.start_backup(caller.actor, &recipient, history.unwrap_or(true)).await?;
    let warnings = warning_headers(file.warning());
    let chunks =
        stream::unfold(file, |mut file| async move { file.next_chunk().await.map(|chunk| (chunk, file)) });
    Ok((warnings, binary_response(axum::body::Body::from_stream(chunks))).into_response())
}

/// `POST /api/v1/config/portable`.
pub(super) async fn export_config(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Response, ApiError> {
    let ConfigExportRequest { recipient } = body.json()?;
    let recipient = check_recipient(&*ports.consensus.read(Consistency::Local).await?, &recipient)?;
    let file = ports.backups.export_config(caller.actor, &recipient).await?;
    Ok(binary_response(axum::body::Body::from(file)))
}

/// Returns the stored form of the recipient.
pub(super) fn check_recipient(state: &RealmState, recipient: &str) -> Result<String, ApiError> {
    let recipient = normalize_recipient(recipient)
        .map_err(|error| ApiError::bad_input("recipient", error.to_string()))?;
    if state.is_backup_recipient_exposed(&recipient) {
        let remedy = "the schedule had this recipient when the CA was reported as stolen, so the thief may have its key; create a new one: passquorum backup keygen FILE";
        return Err(ApiError::bad_input("recipient", remedy));
    }
    Ok(recipient)
}

fn binary_response(body: axum::body::Body) -> Response {
    let mut response = Response::new(body);
    let headers = response.headers_mut();
    headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/octet-stream"));
    headers.insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}
