//! The part of the fuzz targets that calls this module's private parsers.

use super::auth::parse_bearer;
use super::request::{base_revision, parse_if_match, parse_if_none_match};
use http::header::{AUTHORIZATION, IF_MATCH, IF_NONE_MATCH};
use http::{HeaderMap, HeaderName};

/// Parses each header that `make_headers` creates.
pub(crate) fn headers(make_headers: &dyn Fn(HeaderName) -> HeaderMap) {
    let conditions = make_headers(IF_MATCH);
    drop(parse_if_match(&conditions));
    drop(base_revision(&conditions));
    drop(parse_if_none_match(&make_headers(IF_NONE_MATCH)));
    let authorization = make_headers(AUTHORIZATION);
    authorization.get(AUTHORIZATION).and_then(|value| value.to_str().ok()).and_then(parse_bearer);
}
