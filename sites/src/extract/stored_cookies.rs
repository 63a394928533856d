//! Swaps the cookies of staff for references to stored values and back, so that handlers see only whole values.

use super::cookies;
use cookie::Cookie;
use http::{HeaderMap, HeaderValue, header};
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::visitor::session::{STAFF_SESSION_TTL, SealedCookie, store};

/// None of them is valid for longer than a session.
const STAFF_COOKIES: [SealedCookie; 5] = [
    SealedCookie::Admin,
    SealedCookie::Helpdesk,
    SealedCookie::SignIn,
    SealedCookie::VerifiedCaller,
    SealedCookie::RevealedAnswers,
];

/// Whether pages at this path read or set such cookies.
pub(crate) fn is_staff_path(path: &str) -> bool {
    path.starts_with("/admin") || path.starts_with("/helpdesk")
}

/// The cookies of a request with the stored values in front, where they are found first.
pub(crate) async fn resolve_references(ports: &Ports, request: &HeaderMap) -> HeaderMap {
    let mut headers = HeaderMap::new();
    for name in STAFF_COOKIES.map(SealedCookie::name) {
        let Some(reference) = cookies::get(request, name) else { continue };
        match store::fetch(ports, reference).await {
            Ok(value) => {
                if let Some(pair) =
                    value.and_then(|value| HeaderValue::try_from(format!("{name}={value}")).ok())
                {
                    headers.append(header::COOKIE, pair);
                }
            }
            Err(error) => tracing::warn!(failure = %error, cookie = name, "could not read a stored cookie"),
        }
    }
    for line in request.get_all(header::COOKIE) {
        headers.append(header::COOKIE, line.clone());
    }
    headers
}

/// Stores the values that a response sets, and leaves references.
pub(crate) async fn store_values(ports: &Ports, response: &mut HeaderMap) {
    let header::Entry::Occupied(lines) = response.entry(header::SET_COOKIE) else { return };
    let lines: Vec<_> = lines.remove_entry_mult().1.collect();
    for mut line in lines {
        if let Some((kind, value)) = parse_staff_cookie(&line) {
            let expires_at = ports.now().plus(STAFF_SESSION_TTL);
            line = cookies::set_sealed(kind, store::store_if_long(ports, kind, value, expires_at).await);
        }
        response.append(header::SET_COOKIE, line);
    }
}

fn parse_staff_cookie(line: &HeaderValue) -> Option<(SealedCookie, String)> {
    let cookie = Cookie::parse(line.to_str().ok()?).ok().filter(|cookie| !cookie.value().is_empty())?;
    Some((STAFF_COOKIES.into_iter().find(|kind| kind.name() == cookie.name())?, cookie.value().to_owned()))
}
