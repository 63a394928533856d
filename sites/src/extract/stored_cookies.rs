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
pub(crate) fn apply_to(path: &str) -> bool {
    path.starts_with("/admin") || path.starts_with("/helpdesk")
}

/// The cookies of a request with the stored values in front, where they are found first.
pub(crate) async fn fetched(ports: &Ports, request: &HeaderMap) -> HeaderMap {
    let mut all = HeaderMap::new();
    for name in STAFF_COOKIES.map(SealedCookie::name) {
        let Some(held) = cookies::value(request, name) else { continue };
        match store::fetch(ports, held).await {
            Ok(whole) => {
                if let Some(pair) =
                    whole.and_then(|whole| HeaderValue::try_from(format!("{name}={whole}")).ok())
                {
                    all.append(header::COOKIE, pair);
                }
            }
            Err(failure) => tracing::warn!(%failure, cookie = name, "could not read a stored cookie"),
        }
    }
    for line in request.get_all(header::COOKIE) {
        all.append(header::COOKIE, line.clone());
    }
    all
}

/// Stores the values that a response sets, and leaves references.
pub(crate) async fn store(ports: &Ports, response: &mut HeaderMap) {
    let header::Entry::Occupied(lines) = response.entry(header::SET_COOKIE) else { return };
    let lines: Vec<_> = lines.remove_entry_mult().1.collect();
    for mut line in lines {
        if let Some((kind, whole)) = sealed_in(&line) {
            let until = ports.now().plus(STAFF_SESSION_TTL);
            line = cookies::set_sealed(kind, store::shorten(ports, kind, whole, until).await);
        }
        response.append(header::SET_COOKIE, line);
    }
}

fn sealed_in(line: &HeaderValue) -> Option<(SealedCookie, String)> {
    let cookie = Cookie::parse(line.to_str().ok()?).ok().filter(|cookie| !cookie.value().is_empty())?;
    Some((STAFF_COOKIES.into_iter().find(|kind| kind.name() == cookie.name())?, cookie.value().to_owned()))
}
