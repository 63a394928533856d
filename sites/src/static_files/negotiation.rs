//! Reads which form of a file a client wants: `Accept-Encoding` and `If-None-Match` of RFC 9110.

use http::{HeaderMap, HeaderName, header};

pub(crate) enum ContentCoding {
    Identity,
    Gzip,
    Brotli,
}

/// The coding with the highest weight, and of equal ones the smallest. A client that accepts none gets the file as it is.
pub(crate) fn preferred_coding(headers: &HeaderMap) -> ContentCoding {
    let listed_weight = |names: &[&str]| {
        list_elements(headers, header::ACCEPT_ENCODING).find_map(|element| {
            let (name, parameter) = element.split_once(';').unwrap_or((element, "q=1"));
            names
                .iter()
                .any(|candidate| candidate.eq_ignore_ascii_case(name.trim()))
                .then(|| parse_weight(parameter))
        })
    };
    let weight_of = |names: &[&str]| listed_weight(names).or_else(|| listed_weight(&["*"])).unwrap_or(0.0);
    let brotli = weight_of(&["br"]);
    let gzip = weight_of(&["gzip", "x-gzip"]);
    let identity = weight_of(&["identity"]);
    if brotli > 0.0 && brotli >= gzip.max(identity) {
        ContentCoding::Brotli
    } else if gzip > 0.0 && gzip >= identity {
        ContentCoding::Gzip
    } else {
        ContentCoding::Identity
    }
}

/// Whether the client has the file with this entity tag, which includes its quotation marks.
pub(crate) fn is_cached(headers: &HeaderMap, tag: &str) -> bool {
    list_elements(headers, header::IF_NONE_MATCH)
        .any(|cached_tag| cached_tag == "*" || cached_tag.strip_prefix("W/").unwrap_or(cached_tag) == tag)
}

/// The elements of a list, which may be spread over several header lines.
fn list_elements(headers: &HeaderMap, name: HeaderName) -> impl Iterator<Item = &str> {
    let lines = headers.get_all(name).into_iter().filter_map(|line| line.to_str().ok());
    lines.flat_map(|line| line.split(',')).map(str::trim)
}

/// A malformed weight counts as a refusal.
fn parse_weight(parameter: &str) -> f32 {
    let number = parameter.trim().strip_prefix(['q', 'Q']).and_then(|rest| rest.strip_prefix('='));
    number
        .and_then(|number| number.parse::<f32>().ok())
        .filter(|weight| (0.0..=1.0).contains(weight))
        .unwrap_or(0.0)
}
