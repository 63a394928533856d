//! The CSRF token, which ties a form to the browser that got its page. It is a keyed hash of the browser's id: another site cannot
//! forge it, and any node can check it.

use crate::error::AppError;
use crate::ports::Ports;
use crate::visitor::session::BrowserId;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use passquorum_domain::ports::VaultError;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::sealed::KeyPurpose;
use subtle::ConstantTimeEq;

pub const TOKEN_FIELD: &str = "csrf";

pub fn token(ports: &Ports, browser: BrowserId) -> Result<String, VaultError> {
    let data = [b"passquorum csrf token: ".as_slice(), browser.as_bytes()].concat();
    ports.vault.keyed_hash(KeyPurpose::Session, &data).map(|hash| URL_SAFE_NO_PAD.encode(hash.0))
}

/// Refuses a form without this browser's token.
pub fn check(ports: &Ports, browser: BrowserId, submitted: Option<&str>) -> Result<(), AppError> {
    let expected = token(ports, browser)?;
    let is_valid = submitted.is_some_and(|submitted| submitted.as_bytes().ct_eq(expected.as_bytes()).into());
    if is_valid { Ok(()) } else { Err(AppError::new(ErrorCode::Csrf)) }
}
