//! Warnings about changes of keys and nodes. They are headers, because most of these answers have no body.

use http::{HeaderMap, HeaderValue};

pub(super) fn warning_headers(warnings: impl IntoIterator<Item = String>) -> HeaderMap {
    let mut headers = HeaderMap::new();
    for warning in warnings {
        let text = warning.replace(|character: char| !matches!(character, ' '..='~'), "?");
        if let Ok(value) = HeaderValue::from_str(&text) {
            headers.append("passquorum-warning", value);
        }
    }
    headers
}
