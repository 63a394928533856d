//! The part of the fuzz targets that calls this module's private parsers.

use super::auth::parse_bearer;
use super::request::{RawBody, base_revision, parse_if_match, parse_if_none_match};
use super::single_object::{PREFER, is_preferred};
use http::header::{AUTHORIZATION, IF_MATCH, IF_NONE_MATCH};
use http::{HeaderMap, HeaderName};
use passquorum_sites_engine::helpdesk::api::TaskRequest;

/// Parses each header that `make_headers` creates, and its value as a body.
pub(crate) fn headers(make_headers: &dyn Fn(HeaderName) -> HeaderMap) {
    let conditions = make_headers(IF_MATCH);
    drop(parse_if_match(&conditions));
    drop(base_revision(&conditions));
    drop(parse_if_none_match(&make_headers(IF_NONE_MATCH)));
    if let Some(value) = conditions.get(IF_MATCH) {
        drop(RawBody(value.as_bytes().to_vec().into()).secret_json::<TaskRequest>());
    }
    is_preferred(&make_headers(PREFER), "single-object");
    let authorization = make_headers(AUTHORIZATION);
    authorization.get(AUTHORIZATION).and_then(|value| value.to_str().ok()).and_then(parse_bearer);
}
