//! Names the field of a JSON body that cannot be read. Serde's messages quote the body, so they are cut for one with a secret.

use super::problem::ApiError;
use axum::extract::rejection::JsonRejection;

const INVALID_VALUE: &str = "this value is not valid; see /api/v1/openapi.yaml";

pub(super) fn describe(rejection: &JsonRejection, has_secret: bool) -> ApiError {
    // Axum writes `summary: path: message`, and has no path for the outermost object.
    let text = rejection.body_text();
    let text = text.split_once(": ").map_or(text.as_str(), |(_, rest)| rest);
    let (path, message) = text.split_once(": ").filter(|(path, _)| !path.contains(' ')).unwrap_or(("", text));
    if let Some((name, _)) = message.strip_prefix("missing field `").and_then(|rest| rest.split_once('`')) {
        return refuse(&format!("{path}.{name}"), message);
    }
    // Syntax errors quote nothing.
    if has_secret && matches!(rejection, JsonRejection::JsonDataError(_)) {
        redact(path, message)
    } else {
        refuse(path, message)
    }
}

fn redact(path: &str, message: &str) -> ApiError {
    if let Some((_, rest)) = message.split_once("unknown field `") {
        let Some((name, expected)) = rest.rsplit_once("`, expected ") else {
            return refuse("", "a field is unknown");
        };
        // Any other name may be a secret in the wrong place.
        let is_misspelt = expected.split('`').any(|known| letters(known) == letters(name));
        let path = if is_misspelt { path } else { path.strip_suffix(name).unwrap_or_default() };
        return refuse(path, &format!("unknown field, expected {expected}"));
    }
    let kind = ["invalid type", "invalid value", "invalid length", "unknown variant"]
        .into_iter()
        .find(|kind| message.starts_with(*kind));
    match kind.zip(message.rsplit_once(", expected ")) {
        Some((kind, (_, expected))) => refuse(path, &format!("{kind}, expected {expected}")),
        None => refuse(path, INVALID_VALUE),
    }
}

fn letters(name: &str) -> String {
    name.replace(['_', '-'], "").to_lowercase()
}

fn refuse(path: &str, message: &str) -> ApiError {
    let path = path.trim_matches(['.', '?'].as_slice());
    ApiError::bad_input(if path.is_empty() { "body" } else { path }, message)
}
