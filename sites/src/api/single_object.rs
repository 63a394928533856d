//! `Prefer: single-object`: turns an answer in JSON lines into one object, whose status says whether the whole task succeeded.

use super::ndjson::MEDIA_TYPE;
use super::problem::ApiError;
use axum::Json;
use axum::response::{IntoResponse as _, Response};
use futures::StreamExt as _;
use http::header::{CACHE_CONTROL, CONTENT_TYPE};
use http::{HeaderMap, HeaderName, StatusCode};
use passquorum_domain::types::error_code::ErrorCode;
use serde_json::{Map, Value};
use std::time::Duration;

pub(super) const PREFER: HeaderName = HeaderName::from_static("prefer");
/// The node drops a request that has no answer after a minute.
const TIME_LIMIT: Duration = Duration::from_secs(50);
/// In these lists a line has only the new items. Any other field replaces that of the line before.
const GROWING_LISTS: [&str; 5] = ["problems", "warnings", "people", "users", "results"];

/// Other preferences and all parameters are ignored, as RFC 7240 demands.
pub(super) fn is_preferred(headers: &HeaderMap, preference: &str) -> bool {
    let values = headers.get_all(PREFER).into_iter().filter_map(|value| value.to_str().ok());
    let mut names = values.flat_map(|value| value.split(',')).filter_map(|item| item.split(';').next());
    names.any(|name| name.trim().eq_ignore_ascii_case(preference))
}

pub(super) async fn collect(response: Response) -> Response {
    if response.headers().get(CONTENT_TYPE).is_none_or(|kind| kind != MEDIA_TYPE) {
        return response;
    }
    // Each chunk is one line.
    let mut lines =
        Box::pin(response.into_body().into_data_stream().take_until(tokio::time::sleep(TIME_LIMIT)));
    let mut total = Map::new();
    while let Some(Ok(line)) = lines.next().await {
        merge(&mut total, serde_json::from_slice(&line).unwrap_or_default());
    }
    let problem = match total.remove("problem") {
        Some(problem) => Some(ApiError::new(code_of(&problem), text_of(&problem, "detail"))),
        None => find_failure(&total),
    };
    match problem {
        Some(problem) => problem.into_response_with(Some(Value::Object(total))),
        None => ([(CACHE_CONTROL, "no-store")], Json(total)).into_response(),
    }
}

fn merge(total: &mut Map<String, Value>, mut line: Map<String, Value>) {
    if let Some(result) = line.remove("result") {
        line.insert("results".to_owned(), Value::Array(vec![result]));
    }
    for (name, value) in line {
        let is_growing = GROWING_LISTS.contains(&name.as_str());
        match (total.entry(name).or_insert(Value::Null), value) {
            (Value::Array(items), Value::Array(more)) if is_growing => items.extend(more),
            (field, value) => *field = value,
        }
    }
}

/// The first user, domain or check that failed.
fn find_failure(total: &Map<String, Value>) -> Option<ApiError> {
    if total.get("done") != Some(&Value::Bool(true)) {
        let detail = format!(
            "the task did not finish within {} seconds and is stopped; split it, or leave out Prefer",
            TIME_LIMIT.as_secs()
        );
        return Some(ApiError::new(ErrorCode::UnknownOutcome, detail));
    }
    let (code, name, reason) = if let Some(user) = list_of(total, "problems").first() {
        (code_of(user), text_of(user, "user"), text_of(user, "why"))
    } else if let Some(domain) = list_of(total, "left_out").first() {
        (code_of(domain), text_of(domain, "domain"), text_of(domain, "why"))
    } else {
        let check = list_of(total, "results").iter().find(|check| text_of(check, "outcome") == "failed")?;
        (ErrorCode::DirectoryRefused, text_of(check, "check"), text_of(check, "observed"))
    };
    Some(ApiError::new(code, format!("{name}: {reason}")).with_status(StatusCode::UNPROCESSABLE_ENTITY))
}

fn list_of<'a>(total: &'a Map<String, Value>, name: &str) -> &'a [Value] {
    total.get(name).and_then(Value::as_array).map(Vec::as_slice).unwrap_or_default()
}

fn text_of<'a>(object: &'a Value, name: &str) -> &'a str {
    object.get(name).and_then(Value::as_str).unwrap_or_default()
}

fn code_of(problem: &Value) -> ErrorCode {
    let name = text_of(problem, "code");
    ErrorCode::ALL.iter().copied().find(|code| code.as_str() == name).unwrap_or(ErrorCode::Internal)
}
