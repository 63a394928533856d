//! Realm labels: raw bytes under a name, with conditional and repeatable requests. This is the API's busiest path, so it avoids JSON
//! values and copies a body only once.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::{
    PathParam, RawBody, ReadConsistency, commit_with_id, parse_if_match, parse_if_none_match, request_id,
    unexpected_effect,
};
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use http::header::{CACHE_CONTROL, CONTENT_TYPE, ETAG, X_CONTENT_TYPE_OPTIONS};
use http::{HeaderMap, HeaderValue};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::label::{LabelCondition, LabelKey};
use passquorum_domain::state::outcome::CommandEffect;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::error_code::ErrorCode;

/// `GET`: returns the value unchanged.
pub(super) async fn get_label(
    State(ports): State<ApiState>,
    PathParam(key): PathParam<LabelKey>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Response, ApiError> {
    let state = ports.consensus.read(consistency).await?;
    let label = state
        .label(&key)
        .ok_or_else(|| ApiError::new(ErrorCode::NotFound, "there is no label with this key"))?;
    let mut response = Bytes::copy_from_slice(label.value.as_bytes()).into_response();
    set_headers(response.headers_mut(), label.revision, "application/octet-stream");
    Ok(response)
}

/// `PUT`: writes the value if the condition holds.
pub(super) async fn put_label(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(key): PathParam<LabelKey>,
    headers: HeaderMap,
    RawBody(value): RawBody,
) -> Result<Response, ApiError> {
    let condition = match (parse_if_match(&headers)?, parse_if_none_match(&headers)?) {
        (None, false) => LabelCondition::Always,
        (Some(revision), false) => LabelCondition::Revision(revision),
        (None, true) => LabelCondition::Absent,
        (Some(_), true) => {
            return Err(ApiError::bad_input("If-None-Match", "a label cannot both exist and be absent"));
        }
    };
    let request = request_id(&ports, &caller, "PUT", key.as_str(), &headers)?;
    let action = Action::PutLabel { key, value: Blob::from(value.as_ref()), condition };
    revision_response(commit_with_id(&ports, request, caller.actor, action).await?)
}

/// `DELETE`: removes the label if the condition holds.
pub(super) async fn delete_label(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(key): PathParam<LabelKey>,
    headers: HeaderMap,
) -> Result<Response, ApiError> {
    if parse_if_none_match(&headers)? {
        return Err(ApiError::bad_input("If-None-Match", "an absent label cannot be removed"));
    }
    let condition = parse_if_match(&headers)?.map_or(LabelCondition::Always, LabelCondition::Revision);
    let request = request_id(&ports, &caller, "DELETE", key.as_str(), &headers)?;
    revision_response(
        commit_with_id(&ports, request, caller.actor, Action::RemoveLabel { key, condition }).await?,
    )
}

fn revision_response(effect: CommandEffect) -> Result<Response, ApiError> {
    let CommandEffect::Label(revision) = effect else { return Err(unexpected_effect(&effect)) };
    let mut response = format!("{{\"revision\":{revision}}}").into_response();
    set_headers(response.headers_mut(), revision, "application/json");
    Ok(response)
}

fn set_headers(headers: &mut HeaderMap, revision: u64, content_type: &'static str) {
    headers.insert(CONTENT_TYPE, HeaderValue::from_static(content_type));
    headers.insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    headers.insert(X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    if let Ok(tag) = HeaderValue::try_from(format!("\"{revision}\"")) {
        headers.insert(ETAG, tag);
    }
}
