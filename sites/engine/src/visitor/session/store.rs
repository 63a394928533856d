//! Sealed values that the realm stores, so that a browser's cookies together stay below the limits of proxies. The cookie then holds
//! a reference: the time at which the realm forgets the value, and its id.
//!
//! The cookies of staff are always stored, and that of a run if it is longer than usual. A stored value still opens only for its own
//! browser. If it cannot be stored, the cookie carries it whole.

use super::{SealedCookie, decode_sealed};
use crate::error::AppError;
use crate::ports::Ports;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use passquorum_domain::authentication::session::{CookieId, StoredCookie};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;

/// More than sealing adds to a value, in bytes.
const SEAL_OVERHEAD_BYTES: usize = 48;

/// What the cookie is to carry for a sealed value that expires at `until` or earlier.
pub async fn store_if_long(
    ports: &Ports,
    kind: SealedCookie,
    sealed_value: String,
    until: Timestamp,
) -> String {
    let is_long = |length| length > kind.padded_len() + SEAL_OVERHEAD_BYTES;
    let Some(content) = decode_sealed(&sealed_value).filter(|content| is_long(content.0.as_bytes().len()))
    else {
        return sealed_value;
    };
    store(ports, StoredCookie { content, until }).await.unwrap_or_else(|error| {
        tracing::warn!(failure = %error, cookie = kind.name(), "could not store a cookie, so the browser gets it whole");
        sealed_value
    })
}

async fn store(ports: &Ports, cookie: StoredCookie) -> Result<String, AppError> {
    let hash = ports
        .vault
        .keyed_hash(KeyPurpose::Session, &[b"passquorum cookie: ", cookie.content.0.as_bytes()].concat())?;
    let id = CookieId(hash.0.first_chunk().copied().unwrap_or_default());
    let reference = URL_SAFE_NO_PAD.encode([cookie.until.0.to_be_bytes().as_slice(), &id.0].concat());
    ports.commit(Actor::Realm, Action::StoreCookie { id, cookie }).await.map(|_| reference)
}

/// The sealed value that a cookie refers to. None if it is no reference, or if the realm has no such value.
pub async fn fetch(ports: &Ports, cookie_value: &str) -> Result<Option<String>, AppError> {
    let Some((_, id)) = parse_reference(cookie_value).filter(|(until, _)| ports.now() < *until) else {
        return Ok(None);
    };
    let find = |state: &RealmState| {
        state.stored_cookie(id).map(|cookie| URL_SAFE_NO_PAD.encode(cookie.content.0.as_bytes()))
    };
    match find(&ports.consensus.local_state()) {
        // Another node may have stored it a moment ago.
        None => Ok(find(&*ports.current_state().await?)),
        found => Ok(found),
    }
}

/// Reads a reference. Every sealed value is longer.
pub fn parse_reference(cookie_value: &str) -> Option<(Timestamp, CookieId)> {
    let bytes = URL_SAFE_NO_PAD.decode(cookie_value).ok()?;
    let (until, id) = bytes.split_first_chunk()?;
    Some((Timestamp(u64::from_be_bytes(*until)), CookieId(id.try_into().ok()?)))
}
